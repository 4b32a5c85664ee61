package io.gavel.engine;

import io.gavel.engine.account.Payments;
import io.gavel.engine.funding.Forgetting;
import io.gavel.engine.id.Restores;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.snapshot.FrozenSnapshot;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.PaymentReplyDecoder;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ReportDepositEncoder;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.gavel.engine.participant.StaffLogons.BY_PASSWORD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Finished payments don't fill a venue. Its clock stands still. */
class ManyPaymentsTest implements EngineOutput
{
    // A participant's id is its session's too.
    private static final int OPERATOR = 0;
    private static final int TRADER = 1;
    private static final int BANK = 2;
    private static final int VAULT = 3;
    private static final int NEWEST = Behaviour.NEWEST;
    private static final int WITHDRAWALS_PER_DAY = 250;
    private static final String NO_LIMITS = " dayLimitMinor=-1 approvalAboveMinor=-1 custodianDayLimitMinor=-1";

    private final CommandEncoder encoder = new CommandEncoder();
    private Exchange exchange = new Exchange(this, NEWEST);
    private RejectReason reason;
    private int listed;

    @Override
    public void onCommandResult(final boolean isAdmin, final int templateId, final RejectReason result)
    {
        reason = result;
    }

    @Override
    public void onSessionMessage(final long sessionId, final DirectBuffer buffer, final int offset, final int length)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset);
        if (PaymentReplyDecoder.SCHEMA_ID == header.schemaId() &&
            PaymentReplyDecoder.TEMPLATE_ID == header.templateId())
        {
            listed = new PaymentReplyDecoder().wrapAndApplyHeader(buffer, offset, header).payments().count();
        }
    }

    @Test
    void shouldForgetAnUpgradedVenuesPaymentsInSlices()
    {
        setUp(17);
        final int count = Forgetting.KEPT_MAX + 3 * Forgetting.SLICE;
        deposit(0, count, PaymentStatus.CREDITED);
        assertEquals(count, payments().wholeCount());
        exchange.onNewLeadershipTerm(1, NEWEST, Restores.NONE);
        done(OPERATOR, "ActivateBehaviour behaviourVersion=18 knownUpTo=" + NEWEST);

        deposit(0, 1, PaymentStatus.CREDITED);
        assertEquals(count - Forgetting.SLICE, payments().wholeCount());
        deposit(0, 1_000, PaymentStatus.CREDITED);
        assertEquals(Forgetting.KEPT_MAX, payments().wholeCount());
        assertEquals(count, balance());
    }

    @Test
    void shouldWriteWhatWasFrozenWhilePaymentsGoOn()
    {
        setUp(NEWEST);
        deposit(0, 200, PaymentStatus.CREDITED);
        new Forgetting(exchange.venue()).forgetBeyond(100);
        final long hash = exchange.stateHash();
        final FrozenSnapshot frozen = new FrozenSnapshot(exchange.venue());
        exchange.freezeSnapshot(frozen);

        deposit(50, 150, PaymentStatus.REVERSED);
        new Forgetting(exchange.venue()).forgetBeyond(0);
        done(TRADER, "AddDestination assetId=1 address=b keyId=k");
        withdraw("w");

        assertEquals(hash, RecordedOutput.restore(RecordedOutput.records(frozen::write), this).stateHash());
    }

    @Test
    void shouldFindACustodiansOpenPaymentsInOnePage()
    {
        setUp(NEWEST);
        deposit(0, 5_000, PaymentStatus.PENDING);
        done(OPERATOR, "SetFundingTerms assetId=1 custodianId=" + VAULT + NO_LIMITS);
        done(VAULT, "ReportDeposit accountId=1 assetId=1 amountMinor=1 status=PENDING reference=own");

        done(VAULT, "PaymentQuery view=OPEN kind=DEPOSIT");

        assertEquals(1, listed);
    }

    /** {@code -Dpayments=20000000} needs a heap of 2 GB, as the venue is loaded beside the first. */
    @Test
    @Tag("long")
    @Timeout(3_600)
    void shouldTakeAtMost32BytesForEachOfTwentyMillion()
    {
        final int count = Integer.getInteger("payments", 1_000_000);
        final int first = 3 * Forgetting.KEPT_MAX;
        setUp(NEWEST);
        final FrozenSnapshot frozen = new FrozenSnapshot(exchange.venue());
        final long emptyBytes = heapWith(frozen);
        deposit(0, 1_000, PaymentStatus.CREDITED);
        IntStream.range(0, WITHDRAWALS_PER_DAY).forEach((i) -> withdraw("w" + i));
        deposit(1_000, first, PaymentStatus.CREDITED);
        final long firstBytes = heapWith(frozen);
        deposit(first, count, PaymentStatus.CREDITED);

        final double further = (double)(heapWith(frozen) - firstBytes) / (count - first);
        final double each = (firstBytes - emptyBytes + further * (20_000_000 - first)) / 20_000_000;
        System.out.printf("%d payments: %.2f bytes for a further one, %.2f each at 20 million%n", count, further, each);
        assertTrue(each <= 32, each + " bytes");
        final long hash = exchange.stateHash();
        exchange = new Exchange(this, NEWEST);
        frozen.write(exchange::onSnapshotRecord);
        assertEquals(hash, exchange.stateHash());
        deposit(0, 2_000, PaymentStatus.CREDITED);
        deposit(0, 1, PaymentStatus.REVERSED);
        request("w0");
        withdraw("last");
        assertEquals(count - WITHDRAWALS_PER_DAY - 2, balance());
    }

    private long heapWith(final FrozenSnapshot frozen)
    {
        exchange.freezeSnapshot(frozen);
        // The serial collector compacts all only at every fourth time.
        IntStream.range(0, 4).forEach((i) -> System.gc());
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    private void setUp(final int behaviour)
    {
        exchange.onNewLeadershipTerm(1, behaviour, Restores.NONE);
        for (int id = OPERATOR; id <= VAULT; id++)
        {
            exchange.onSessionOpened(id, id, BY_PASSWORD, 1);
            exchange.onMessage(id, encoder.buffer, 0, encoder.resume(0, 0), 1);
            done(OPERATOR,
                "AddParticipant iterations=4096 name=p" + id + " role=" + (0 == id ? "TRADER" : "CUSTODIAN"));
        }
        done(OPERATOR, "AddAsset symbol=USD");
        done(OPERATOR, "AddAccount status=VERIFIED participantId=" + TRADER);
        done(OPERATOR, "SetFundingTerms assetId=1 custodianId=" + BANK + NO_LIMITS);
        done(OPERATOR, "AddApiKey participantId=1 keyId=k kind=ED25519 rights=TRADE mayWithdraw=1");
        done(TRADER, "AddDestination assetId=1 address=a keyId=k");
    }

    private void deposit(final int from, final int end, final PaymentStatus status)
    {
        final int length = SchemaMessage.named("ReportDeposit")
            .encode(encoder, 0, Map.of("accountId", "1", "assetId", "1", "amountMinor", "1", "status", status.name()));
        final var report = new ReportDepositEncoder().wrap(encoder.buffer, MessageHeaderDecoder.ENCODED_LENGTH);
        for (int i = from; i < end; i++)
        {
            report.clientSeq(nextSeq(BANK)).reference("a-reference-as-long-as-a-uuid-" + i);
            exchange.onMessage(BANK, encoder.buffer, 0, length, 1);
            assertEquals(RejectReason.NONE, reason);
        }
    }

    private void request(final String clientId)
    {
        done(TRADER, "RequestWithdrawal accountId=1 amountMinor=1 assetId=1 address=a keyId=k clientId=" + clientId);
    }

    private void withdraw(final String clientId)
    {
        request(clientId);
        final long id = payments().withdrawal(TRADER, clientId).paymentId();
        done(BANK, "ReportWithdrawal status=TAKEN paymentId=" + id);
        done(BANK, "ReportWithdrawal status=COMPLETED reference=p paymentId=" + id);
    }

    private void done(final int sender, final String line)
    {
        final String[] words = line.split(" ");
        final Map<String, String> fields = new HashMap<>();
        Stream.of(words).skip(1).forEach((word) -> fields.put(word.split("=")[0], word.split("=")[1]));
        final int length = SchemaMessage.named(words[0]).encode(encoder, nextSeq(sender), fields);
        exchange.onMessage(sender, encoder.buffer, 0, length, 1);
        assertEquals(RejectReason.NONE, reason, line);
    }

    private long nextSeq(final int sender)
    {
        return exchange.venue().participants().get(sender).connection(0).outcomes().last() + 1;
    }

    private long balance()
    {
        return exchange.venue().accounts().balances().available(exchange.venue().accounts().balances().find(1, 1));
    }

    private Payments payments()
    {
        return exchange.venue().custody().payments();
    }
}

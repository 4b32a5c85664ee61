package io.gavel.cluster;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.logbuffer.Header;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.ActivateBehaviourEncoder;
import io.gavel.schema.AddAccountEncoder;
import io.gavel.schema.AddAssetEncoder;
import io.gavel.schema.AddInstrumentEncoder;
import io.gavel.schema.AddParticipantEncoder;
import io.gavel.schema.AdjustBalanceEncoder;
import io.gavel.schema.AdminReportDecoder;
import io.gavel.schema.CommandOutcomeDecoder;
import io.gavel.schema.CommandRejectDecoder;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.HashStateEncoder;
import io.gavel.schema.LimitType;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.NewOrderSingleEncoder;
import io.gavel.schema.OrdType;
import io.gavel.schema.PostOnly;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ReportBatchDecoder;
import io.gavel.schema.ResumeAckDecoder;
import io.gavel.schema.ResumeEncoder;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.schema.SelfTradePrevention;
import io.gavel.schema.SelfTradeScope;
import io.gavel.schema.SetLimitEncoder;
import io.gavel.schema.SetStrictEncoder;
import io.gavel.schema.Side;
import io.gavel.schema.TakeSnapshotEncoder;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.Members;
import io.gavel.venue.PackedEvents;
import io.gavel.venue.SchemaVersion;
import io.gavel.venue.ScramSha256;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** A client that speaks the venue's protocol, one command at a time or a window of them, on the calling thread. */
final class VenueClient implements AutoCloseable, EgressListener
{
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long PASSWORD_SALT = 0x5A17;
    private static final int USD = 1;

    private final MutableDirectBuffer buffer = new UnsafeBuffer(new byte[512]);
    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final IdleStrategy idle = new BackoffIdleStrategy(0, 2, 100_000, 1_000_000);
    private final ClusterClient client;
    private long nextClientSeq = -1;
    private long answeredSeq;
    private long resultId;
    private long answerEventSeq;
    private RejectReason reason;
    private long commandRejects;
    private long longestWaitNs;
    private final Map<RejectReason, Long> answers = new EnumMap<>(RejectReason.class);

    VenueClient(final Members members, final String name, final String password)
    {
        client = ClusterClient.connect(members, name, password, this);
        try
        {
            new ResumeEncoder().wrapAndApplyHeader(buffer, 0, headerEncoder)
                .lastReportSeq(0).correlationId(1).connectionId(0).sdkVersion(1);
            offer(MessageHeaderEncoder.ENCODED_LENGTH + ResumeEncoder.BLOCK_LENGTH);
            await("ResumeAck", () -> nextClientSeq >= 0);
            answeredSeq = nextClientSeq - 1;
        }
        catch (final RuntimeException e)
        {
            client.close();
            throw e;
        }
    }

    /** Offers a message in version 1, without listening. */
    boolean offerDeaf(final MutableDirectBuffer message, final int length)
    {
        return client.offer(message, SchemaVersion.FIRST.rewrite(message, 0, length));
    }

    AeronCluster cluster()
    {
        return client.cluster();
    }

    /** Lists what is traded for USD, which is asset 1; what instrument n trades is asset n + 1. */
    long addInstrument(final String symbol)
    {
        addAsset("USD", 4);
        addAsset(symbol, 0);
        new AddInstrumentEncoder().wrapAndApplyHeader(buffer, 0, headerEncoder)
            .clientSeq(nextClientSeq).tickSize(10_000_000_000L).lotSize(1).baseAssetId((int)resultId)
            .quoteAssetId(USD).symbol(symbol).why("test")
            .referencePriceTicks(0).pauseNs(0).staticBandBps(0).dynamicBandBps(0);
        return command(AddInstrumentEncoder.BLOCK_LENGTH);
    }

    private RejectReason addAsset(final String symbol, final int decimals)
    {
        new AddAssetEncoder().wrapAndApplyHeader(buffer, 0, headerEncoder)
            .clientSeq(nextClientSeq).decimals((short)decimals).symbol(symbol).why("test");
        return answer(AddAssetEncoder.BLOCK_LENGTH);
    }

    RejectReason activateBehaviour(final int version, final int knownUpTo)
    {
        new ActivateBehaviourEncoder().wrapAndApplyHeader(buffer, 0, headerEncoder)
            .clientSeq(nextClientSeq).behaviourVersion(version).knownUpTo(knownUpTo).why("test");
        return answer(ActivateBehaviourEncoder.BLOCK_LENGTH);
    }

    long addParticipant(final String name, final String password)
    {
        final byte[] salt = new byte[ScramSha256.SALT_LENGTH];
        salt[0] = (byte)PASSWORD_SALT;
        final ScramSha256.Verifier verifier =
            ScramSha256.verifier(password.toCharArray(), salt, ScramSha256.ITERATIONS);
        final AddParticipantEncoder encoder = new AddParticipantEncoder();
        encoder.wrapAndApplyHeader(buffer, 0, headerEncoder)
            .clientSeq(nextClientSeq).iterations(verifier.iterations()).role(Role.TRADER).name(name)
            .ofParticipantId(-1).why("test");
        for (int i = 0; i < salt.length; i++)
        {
            encoder.salt(i, (short)(salt[i] & 0xFF));
        }
        for (int i = 0; i < verifier.storedKey().length; i++)
        {
            encoder.storedKey(i, (short)(verifier.storedKey()[i] & 0xFF));
            encoder.serverKey(i, (short)(verifier.serverKey()[i] & 0xFF));
        }
        return command(AddParticipantEncoder.BLOCK_LENGTH);
    }

    long addAccount(final int participantId)
    {
        new AddAccountEncoder().wrapAndApplyHeader(buffer, 0, headerEncoder)
            .clientSeq(nextClientSeq).participantId(participantId).status(AccountStatus.VERIFIED).why("test");
        return command(AddAccountEncoder.BLOCK_LENGTH);
    }

    long adjustCash(final long accountId, final long deltaMinor)
    {
        return adjustBalance(accountId, USD, deltaMinor);
    }

    long adjustHolding(final long accountId, final int instrumentId, final long deltaLots)
    {
        return adjustBalance(accountId, USD + instrumentId, deltaLots);
    }

    private long adjustBalance(final long accountId, final int assetId, final long deltaMinor)
    {
        new AdjustBalanceEncoder().wrapAndApplyHeader(buffer, 0, headerEncoder)
            .clientSeq(nextClientSeq).accountId(accountId).deltaMinor(deltaMinor).assetId(assetId)
            .requestKey(0).why("test");
        return command(AdjustBalanceEncoder.BLOCK_LENGTH);
    }

    /** How many orders a second a participant may send, and how many at once. */
    void limitRate(final int participantId, final int ordersPerSecond, final int burst)
    {
        new SetLimitEncoder().wrapAndApplyHeader(buffer, 0, headerEncoder)
            .clientSeq(nextClientSeq).value(ordersPerSecond).ownerId(participantId).instrumentId(0).burst(burst)
            .scope(Scope.PARTICIPANT).limitType(LimitType.ORDER_RATE).why("test").assetId(0);
        command(SetLimitEncoder.BLOCK_LENGTH);
    }

    /** Answers with a reason so far; NONE for those that were accepted. */
    long answers(final RejectReason answer)
    {
        return answers.getOrDefault(answer, 0L);
    }

    /** The longest time between two answers while some were awaited. */
    long longestWaitNs()
    {
        return longestWaitNs;
    }

    /** The event that carries the hash. */
    long hashState()
    {
        new HashStateEncoder().wrapAndApplyHeader(buffer, 0, headerEncoder).clientSeq(nextClientSeq).why("test")
            .background((short)0);
        command(HashStateEncoder.BLOCK_LENGTH);
        return answerEventSeq;
    }

    /** Sends an order without waiting for its answer. */
    void sendOrder(final long accountId, final int instrumentId, final Side side, final long ticks, final long lots)
    {
        final NewOrderSingleEncoder order = new NewOrderSingleEncoder();
        order.wrapAndApplyHeader(buffer, 0, headerEncoder)
            .clientSeq(nextClientSeq).accountId(accountId).priceTicks(ticks)
            .quantityLots(lots).instrumentId(instrumentId).side(side).ordType(OrdType.LIMIT)
            .timeInForce(TimeInForce.GTC).stopPriceTicks(0).displayQtyLots(0).minQtyLots(0).expireTimeNs(0)
            .selfTradePrevention(SelfTradePrevention.NONE).selfTradeScope(SelfTradeScope.ACCOUNT)
            .postOnly(PostOnly.NONE).amountMinor(0).trailTicks(0).stopLimitTicks(0).trailBps(0)
            .reusedOrderId(0).amountBeforeFee((short)0).fundsRequired((short)0).stopMustWait((short)0)
            .nextActionId(0)
            .clOrdId(Long.toString(nextClientSeq));
        offer(MessageHeaderEncoder.ENCODED_LENGTH + order.encodedLength());
        nextClientSeq++;
    }

    /** Waits until all that was sent is answered but for a window. */
    void awaitAnswers(final long window)
    {
        final long startNs = System.nanoTime();
        await("answers up to " + (nextClientSeq - 1 - window), () -> answeredSeq >= nextClientSeq - 1 - window);
        longestWaitNs = Math.max(longestWaitNs, System.nanoTime() - startNs);
    }

    RejectReason setStrict(final boolean isStrict)
    {
        new SetStrictEncoder().wrapAndApplyHeader(buffer, 0, headerEncoder).clientSeq(nextClientSeq)
            .strict((short)(isStrict ? 1 : 0)).why("test");
        return answer(SetStrictEncoder.BLOCK_LENGTH);
    }

    private long command(final int blockLength)
    {
        if (RejectReason.NONE != answer(blockLength))
        {
            throw new IllegalStateException("command " + (nextClientSeq - 1) + " was rejected: " + reason);
        }
        return resultId;
    }

    private RejectReason answer(final int blockLength)
    {
        offer(MessageHeaderEncoder.ENCODED_LENGTH + blockLength);
        final long clientSeq = nextClientSeq++;
        await("answer to " + clientSeq, () -> answeredSeq >= clientSeq);
        return reason;
    }

    /** Sends any bytes. */
    void sendRaw(final DirectBuffer bytes, final int length)
    {
        await("offer", () -> client.offer(bytes, length));
    }

    private void offer(final int length)
    {
        final int bytes = SchemaVersion.rewriteAsOldest(buffer, 0, length);
        await("offer", () -> client.offer(buffer, bytes));
        buffer.setMemory(0, length, (byte)0);
    }

    /** Tells the venue that this client is there, while the test does something else. */
    void keepAlive()
    {
        client.poll();
    }

    private void await(final String what, final BooleanSupplier condition)
    {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        idle.reset();
        while (!condition.getAsBoolean())
        {
            if (client.cluster().isClosed() || System.nanoTime() > deadlineNs)
            {
                throw new IllegalStateException(what + " did not come, " +
                    (client.cluster().isClosed() ? "the session is closed" : "timed out") +
                    "; command rejects: " + commandRejects);
            }
            idle.idle(client.poll());
        }
    }

    @Override
    public void onMessage(
        final long clusterSessionId,
        final long timestamp,
        final DirectBuffer message,
        final int offset,
        final int length,
        final Header frame)
    {
        header.wrap(message, offset);
        if (ReportBatchDecoder.TEMPLATE_ID == header.templateId())
        {
            new PackedEvents().forEachEvent(message, offset + header.encodedLength(), length - header.encodedLength(),
                (templateId, report, at, bytes, eventSeq) ->
                {
                    header.wrap(report, at);
                    onReport(report, at);
                });
        }
        else if (ResumeAckDecoder.TEMPLATE_ID == header.templateId())
        {
            nextClientSeq = new ResumeAckDecoder().wrapAndApplyHeader(message, offset, header).nextClientSeq();
        }
        else if (CommandOutcomeDecoder.TEMPLATE_ID == header.templateId())
        {
            final CommandOutcomeDecoder outcome =
                new CommandOutcomeDecoder().wrapAndApplyHeader(message, offset, header);
            answered(outcome.clientSeq(), outcome.resultId(), outcome.eventSeq(), outcome.reason());
        }
        else if (CommandRejectDecoder.TEMPLATE_ID == header.templateId())
        {
            commandRejects++;
        }
    }

    private void onReport(final DirectBuffer message, final int offset)
    {
        if (AdminReportDecoder.TEMPLATE_ID == header.templateId())
        {
            final AdminReportDecoder report = new AdminReportDecoder().wrapAndApplyHeader(message, offset, header);
            answered(report.clientSeq(), report.resultId(), report.eventSeq(), report.rejectReason());
        }
        else if (ExecutionReportDecoder.TEMPLATE_ID == header.templateId())
        {
            final ExecutionReportDecoder report =
                new ExecutionReportDecoder().wrapAndApplyHeader(message, offset, header);
            if (report.clientSeq() > 0)
            {
                answered(report.clientSeq(), report.orderId(), report.eventSeq(), report.rejectReason());
            }
        }
    }

    private void answered(final long clientSeq, final long result, final long eventSeq, final RejectReason rejectReason)
    {
        if (clientSeq >= answeredSeq)
        {
            answeredSeq = clientSeq;
            answers.merge(rejectReason, 1L, Long::sum);
            resultId = result;
            answerEventSeq = eventSeq;
            reason = rejectReason;
        }
    }

    /** Asks for a snapshot, and waits for the answer, not for the snapshot. */
    RejectReason takeSnapshot()
    {
        new TakeSnapshotEncoder().wrapAndApplyHeader(buffer, 0, headerEncoder).clientSeq(nextClientSeq).why("test");
        return answer(TakeSnapshotEncoder.BLOCK_LENGTH);
    }

    @Override
    public void close()
    {
        client.close();
    }
}

package io.gavel.ops.custodian;

import io.gavel.client.AdminReport;
import io.gavel.client.FundedAsset;
import io.gavel.client.GavelClient;
import io.gavel.client.Payment;
import io.gavel.client.PaymentPage;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

import static io.gavel.schema.RejectReason.NONE;

/** A custodian's program. It may die at any step, as it keeps only the {@link BankFiles} and repeats are safe. */
public final class PretendBank
{
    private final Map<String, Answer> answers = new HashMap<>();        // by step
    private final Map<Long, Payment> open = new TreeMap<>();
    private final Set<String> waitsSeen = new HashSet<>();
    private final GavelClient client;
    private final BankFiles files;
    private final Consumer<String> log;
    private long cursor;

    private record Answer(RejectReason reason, Instant nextTry)
    {
    }

    public PretendBank(final GavelClient client, final Path folder, final Consumer<String> log)
    {
        this.client = client;
        this.files = new BankFiles(folder, client.funding());
        this.log = log;
    }

    /** The client of a custodian. It outlasts a restore, of which {@link #work()} learns by itself. */
    public static GavelClient connect(final GavelClient.Context logon)
    {
        return GavelClient.connect(logon.allShards().restoreListener((restore) -> {}));
    }

    /** Does what is due. Call it some times a second, from one thread. */
    public void work() throws IOException
    {
        final List<FundedAsset> waiting =
            client.funding().assets().join().stream().filter(FundedAsset::isUnreconciled).toList();
        // A restore may have lost any step, so begin again. Do so too when staff has repeated a lost corporate action.
        if (waitsSeen.addAll(waiting.stream()
            .map((each) -> each.unreconciledEpoch() + " " + each.asset() + " " + each.assetVersion()).toList()))
        {
            answers.clear();
            open.clear();
            cursor = 0;
        }
        // Deposits come first, or a restated withdrawal could make a debt.
        files.deposits().forEach((row) -> step("report " + String.join(" ", row), () -> files.report(row)));
        for (final FundedAsset each : waiting)
        {
            reconcile(each);
        }
        // It needs no archive, as the venue forgets no withdrawal that is still to be paid.
        final PaymentPage page =
            client.funding().lists(null).changes(PaymentKind.WITHDRAWAL, null, cursor).join().page();
        cursor = page.nextCursor();
        page.payments().forEach((each) -> open.put(each.paymentId(), each));
        open.values().removeIf((it) -> it.status() != PaymentStatus.REQUESTED && !isTakenHere(it));
        for (final Payment it : open.values())
        {
            if (waiting.stream().noneMatch((each) -> each.asset().assetId() == it.asset().assetId()))
            {
                pay(it.paymentId(), it);
            }
        }
    }

    private boolean isTakenHere(final Payment withdrawal)
    {
        return withdrawal.status() == PaymentStatus.TAKEN && withdrawal.custodianId() == client.participantId();
    }

    private void reconcile(final FundedAsset funded) throws IOException
    {
        final String asset = funded.asset().symbol();
        // Staff can repeat a lost corporate action only after this end, so the payments that follow one don't delay it.
        final boolean isWhole = files.paidIn(funded.asset()).stream()
            .map((row) -> step("restate " + row[0], () -> files.restate(row)))
            .allMatch((reason) -> reason == NONE || reason == RejectReason.NOT_RECONCILED);
        if (isWhole && (funded.isAskerDue() || funded.terms().custodianId() == client.participantId()))
        {
            step("reconcile " + asset, () -> client.funding().endReconciliation(asset, funded.unreconciledEpoch()));
        }
    }

    // What is paid needs no new take, which a debt of the trader would hold back.
    private void pay(final long id, final Payment withdrawal) throws IOException
    {
        final boolean isPaid = files.paid(id).isPresent();
        if (isPaid && isTakenHere(withdrawal) || step("take " + id, () -> client.funding().take(id)) == NONE)
        {
            if (!isPaid)
            {
                files.pay(withdrawal);
                log.accept("pay " + id + ": done");
            }
            files.paid(id).ifPresent((row) -> step("complete " + id, () -> files.complete(row)));
        }
    }

    /** Gives NONE once the venue has accepted a step. One that it refuses, as under a kill switch, is tried later. */
    private RejectReason step(final String name, final Supplier<CompletableFuture<AdminReport>> command)
    {
        if (!answers.containsKey(name) || answers.get(name).nextTry.isBefore(Instant.now()))
        {
            try
            {
                final RejectReason reason = command.get().join().rejectReason();
                answers.put(name, new Answer(reason, reason == NONE ? Instant.MAX : Instant.now().plusSeconds(10)));
                log.accept(name + ": " + (reason == NONE ? "done" : reason));
            }
            catch (final IllegalArgumentException e)
            {
                answers.put(name, new Answer(RejectReason.MALFORMED_COMMAND, Instant.now().plusSeconds(60)));
                log.accept(name + ": " + e.getMessage());
            }
        }
        return answers.get(name).reason;
    }
}

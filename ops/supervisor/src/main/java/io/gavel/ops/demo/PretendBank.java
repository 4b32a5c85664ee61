package io.gavel.ops.demo;

import io.gavel.client.AdminReport;
import io.gavel.client.FundedAsset;
import io.gavel.client.GavelClient;
import io.gavel.client.Payment;
import io.gavel.client.PaymentPage;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;

/** A custodian whose bank is two files. It may die at any step, as it keeps nothing else and repeats are safe. */
public final class PretendBank
{
    private final Map<String, Instant> nextTries = new HashMap<>();     // by step; MAX for one that is done
    private final Map<Long, Payment> open = new TreeMap<>();
    private final GavelClient client;
    private final Path folder;
    private final Consumer<String> log;
    private long cursor;
    private int epoch;

    public PretendBank(final GavelClient client, final Path folder, final Consumer<String> log)
    {
        this.client = client;
        this.folder = folder;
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
        final List<FundedAsset> waiting = client.funding().assets().join().stream()
            .filter((each) -> each.isUnreconciled() && each.terms().custodianId() == client.participantId()).toList();
        if (!waiting.isEmpty() && waiting.get(0).unreconciledEpoch() != epoch)
        {
            epoch = waiting.get(0).unreconciledEpoch();     // a restore may have lost any step, so begin again
            nextTries.clear();
            open.clear();
            cursor = 0;
        }
        // Deposits come first, or a restated withdrawal could make a debt.
        rows("deposits.txt").forEach((row) -> step("report " + String.join(" ", row), () -> report(row)));
        for (final FundedAsset each : waiting)
        {
            final String asset = each.asset().symbol();
            if (rows("paid.txt").stream().filter((row) -> row[2].equals(asset)).allMatch((row) -> restate(row, each)))
            {
                step("reconcile " + asset, () -> client.funding().endReconciliation(asset, epoch));
            }
        }
        final PaymentPage page = client.funding().changes(PaymentKind.WITHDRAWAL, null, cursor).join();
        cursor = page.nextCursor();
        page.payments().forEach((each) -> open.put(each.paymentId(), each));
        open.values().removeIf((it) -> it.status() != PaymentStatus.REQUESTED && it.status() != PaymentStatus.TAKEN);
        for (final long id : open.keySet())
        {
            if (step("take " + id, () -> client.funding().take(id)))    // only now the trader can't cancel
            {
                payOnce(Long.toString(id), open.get(id));
                step("complete " + id, () -> client.funding().complete(id, "wire-" + id));
            }
        }
    }

    private CompletableFuture<AdminReport> report(final String[] row)
    {
        if (row.length < 5 || row.length > 6 || !row[4].matches("PENDING|CREDITED|REVERSED"))
        {
            throw new IllegalArgumentException(
                "expected reference account asset amount PENDING|CREDITED|REVERSED, and perhaps the trader's name");
        }
        return client.funding().ofTrader(row.length == 6 ? row[5] : null).reportDeposit(
            row[0], Long.parseLong(row[1]), row[2], new BigDecimal(row[3]), PaymentStatus.valueOf(row[4]));
    }

    // The line is the payment. A real bank gets the id as its key against double payments.
    private void payOnce(final String id, final Payment it) throws IOException
    {
        if (rows("paid.txt").stream().noneMatch((row) -> row[0].equals(id)))
        {
            Files.writeString(folder.resolve("paid.txt"), String.join(" ", id, Long.toString(it.accountId()),
                it.asset().symbol(), it.amount().toPlainString(), it.fee().toPlainString(), it.clientId(),
                it.address(), it.tag()) + "\n", CREATE, APPEND, SYNC);
            log.accept("pay " + id + ": done");
        }
    }

    private boolean restate(final String[] row, final FundedAsset funded)
    {
        final Payment paid = new Payment(Long.parseLong(row[0]), 0, 0, 0, PaymentKind.WITHDRAWAL,
            PaymentStatus.COMPLETED, 0, Long.parseLong(row[1]), funded.asset(), new BigDecimal(row[3]),
            new BigDecimal(row[4]), 0, "wire-" + row[0], row[5], row[6], row.length > 7 ? row[7] : "");
        return step("restate " + row[0], () -> client.funding().restate(paid, paid.status(), paid.reference()));
    }

    /** Whether the venue has accepted a step. One that it refuses, as under a kill switch, is tried again later. */
    private boolean step(final String name, final Supplier<CompletableFuture<AdminReport>> command)
    {
        if (nextTries.getOrDefault(name, Instant.MIN).isBefore(Instant.now()))
        {
            try
            {
                final AdminReport report = command.get().join();
                nextTries.put(name, report.isRejected() ? Instant.now().plusSeconds(10) : Instant.MAX);
                log.accept(name + ": " + (report.isRejected() ? report.rejectReason() : "done"));
            }
            catch (final IllegalArgumentException e)
            {
                nextTries.put(name, Instant.now().plusSeconds(60));
                log.accept(name + ": " + e.getMessage());
            }
        }
        return nextTries.get(name).equals(Instant.MAX);
    }

    /** The words of each whole line of a file. */
    private List<String[]> rows(final String file) throws IOException
    {
        final Path path = folder.resolve(file);
        final String text = Files.exists(path) ? Files.readString(path, ISO_8859_1) : "";
        return text.substring(0, text.lastIndexOf('\n') + 1).lines().filter((line) -> !line.isBlank())
            .map((line) -> line.strip().split("\\s+")).toList();
    }
}

package io.gavel.ops.custodian;

import io.gavel.client.AdminReport;
import io.gavel.client.FundedAsset;
import io.gavel.client.FundingDesk;
import io.gavel.client.Payment;
import io.gavel.client.UnknownSymbolException;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.venue.Asset;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;

/**
 * The two files that stand for the bank of a {@link PretendBank}, and the command that each of their lines makes. An
 * amount may end in the asset's version at the time, as in {@code 500@2}.
 */
record BankFiles(Path folder, FundingDesk desk)
{
    private static final String PAID = "paid.txt";
    // The places of the words that both files have.
    private static final int ACCOUNT = 1;
    private static final int SYMBOL = 2;
    private static final int AMOUNT = 3;

    List<String[]> deposits() throws IOException
    {
        return rows("deposits.txt");
    }

    CompletableFuture<AdminReport> report(final String[] row)
    {
        if (row.length < 5 || row.length > 6 || !row[4].matches("PENDING|CREDITED|REVERSED"))
        {
            throw new IllegalArgumentException(
                "expected reference account asset amount PENDING|CREDITED|REVERSED, and perhaps the trader's name");
        }
        return desk.atAssetVersion(version(row)).ofTrader(row.length == 6 ? row[5] : null).reportDeposit(
            row[0], Long.parseLong(row[ACCOUNT]), row[SYMBOL], amount(row), PaymentStatus.valueOf(row[4]));
    }

    Optional<String[]> paid(final long paymentId) throws IOException
    {
        return rows(PAID).stream().filter((row) -> row[0].equals(Long.toString(paymentId))).findFirst();
    }

    /** Completes a withdrawal that is paid. */
    CompletableFuture<AdminReport> complete(final String[] row)
    {
        return desk.atAssetVersion(version(row)).complete(Long.parseLong(row[0]), "wire-" + row[0]);
    }

    /** The line is the payment. A real bank gets the id as its key against double payments. */
    void pay(final Payment it) throws IOException
    {
        final FundedAsset now = desk.assets().join().stream()
            .filter((each) -> each.asset().assetId() == it.asset().assetId()).findAny().orElseThrow();
        final String amount = it.amount().toPlainString() + (now.assetVersion() == 0 ? "" : "@" + now.assetVersion());
        final String line = String.join(" ", Long.toString(it.paymentId()), Long.toString(it.accountId()),
            now.asset().symbol(), amount, it.fee().toPlainString(), it.clientId(), it.address(), it.tag());
        Files.writeString(folder.resolve(PAID), line + "\n", CREATE, APPEND, SYNC);
    }

    /** What was paid of an asset, also under its former symbols. */
    List<String[]> paidIn(final Asset asset) throws IOException
    {
        final Map<String, Boolean> asked = new HashMap<>();
        return rows(PAID).stream()
            .filter((row) -> asked.computeIfAbsent(row[SYMBOL] + " " + version(row), (key) -> isIn(row, asset)))
            .toList();
    }

    private boolean isIn(final String[] row, final Asset asset)
    {
        // A symbol that a restore has lost is no asset's, until staff has repeated the rename.
        return desk.atAssetVersion(version(row)).resolve(row[SYMBOL]).thenApply((meant) -> meant.asset().equals(asset))
            .exceptionallyCompose((failure) -> failure.getCause() instanceof UnknownSymbolException ?
            CompletableFuture.completedFuture(false) : CompletableFuture.failedFuture(failure)).join();
    }

    CompletableFuture<AdminReport> restate(final String[] row)
    {
        final FundingDesk.Resolved meant = desk.atAssetVersion(version(row)).resolve(row[SYMBOL]).join();
        final Payment paid = new Payment(Long.parseLong(row[0]), 0, 0, 0, PaymentKind.WITHDRAWAL,
            PaymentStatus.COMPLETED, 0, Long.parseLong(row[ACCOUNT]), meant.asset(), amount(row),
            new BigDecimal(row[4]), 0, "wire-" + row[0], row[5], row[6], row.length > 7 ? row[7] : "");
        return meant.desk().restate(paid, paid.status(), paid.reference());
    }

    private static BigDecimal amount(final String[] row)
    {
        return new BigDecimal(row[AMOUNT].split("@", 2)[0]);
    }

    private static int version(final String[] row)
    {
        final String[] parts = row[AMOUNT].split("@", 2);
        return parts.length == 1 ? 0 : Integer.parseInt(parts[1]);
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

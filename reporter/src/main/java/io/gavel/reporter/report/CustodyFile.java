package io.gavel.reporter.report;

import io.gavel.ops.csv.CsvFile;
import io.gavel.ops.csv.CsvRow;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.text.TextException;
import io.gavel.text.TextFile;
import io.gavel.venue.Asset;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What a bank's or a custodian's CSV file says. A row that can't be read is a {@link TextException}. */
final class CustodyFile
{
    static final int ROWS_MAX = 500_000;

    private static final List<String> OPTIONAL = List.of("kind", "status", "payment_id", "account");
    private static final List<PaymentStatus> OF_DEPOSITS =
        List.of(PaymentStatus.PENDING, PaymentStatus.CREDITED, PaymentStatus.REVERSED);
    private static final List<PaymentStatus> OF_WITHDRAWALS = List.of(PaymentStatus.AWAITING_APPROVAL,
        PaymentStatus.REQUESTED, PaymentStatus.TAKEN, PaymentStatus.COMPLETED, PaymentStatus.FAILED,
        PaymentStatus.CANCELED, PaymentStatus.DECLINED);

    final List<Line> payments = new ArrayList<>();
    /** The assets that it is about. */
    final Set<Integer> assetIds = new TreeSet<>();
    /** By asset id: what the custodian holds at the end. */
    final Map<Integer, BigDecimal> balances = new HashMap<>();
    /** By asset id: the sum of the rows that an operator is said to have booked by hand. */
    final Map<Integer, BigDecimal> manual = new HashMap<>();
    final List<String> otherColumns;

    private final Selection selection;
    // Null for all.
    private final Asset onlyAsset;

    /**
     * A row that names a payment. An id is 0 where the row has none.
     *
     * @param amount      above 0.
     * @param isBareDebit whether only its sign makes it a withdrawal, so that it may be a deposit's reversal too.
     */
    record Line(
        long number, Asset asset, PaymentKind kind, PaymentStatus status, BigDecimal amount, String reference,
        long paymentId, long accountId, boolean isBareDebit)
    {
        Line asReversal()
        {
            return new Line(
                number, asset, PaymentKind.DEPOSIT, PaymentStatus.REVERSED, amount, reference, 0, accountId, false);
        }
    }

    CustodyFile(final Path file, final Selection selection)
    {
        this.selection = selection;
        onlyAsset = selection.asset("asset").orElse(null);
        // A bank's file is often of one currency, and does not name it.
        final List<String> required =
            null == onlyAsset ? List.of("reference", "asset", "amount") : List.of("reference", "amount");
        final List<String> optional = Stream.concat(OPTIONAL.stream(), Stream.of("asset")).toList();
        try (Reader text = TextFile.open(file); CsvFile csv = new CsvFile(text, file.toString(), required, optional))
        {
            otherColumns = csv.otherColumns();
            long count = 0;
            for (CsvRow row = csv.next(); null != row; row = csv.next())
            {
                if (++count > ROWS_MAX)
                {
                    throw row.problem("more than " + ROWS_MAX + " rows: compare fewer days at a time");
                }
                read(row);
            }
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
        if (null != onlyAsset)
        {
            assetIds.add(onlyAsset.assetId());
        }
        if (assetIds.isEmpty())
        {
            throw ReportException.wrong(file + " has no row below its header: if nothing has moved, give --asset");
        }
    }

    private void read(final CsvRow row) throws TextException
    {
        final Asset asset = asset(row);
        if (null != onlyAsset && onlyAsset.assetId() != asset.assetId())
        {
            return;
        }
        assetIds.add(asset.assetId());
        final BigDecimal amount = row.decimal("amount");
        if (null == amount)
        {
            throw row.wrong("amount", "a number");
        }
        switch (word(row, "kind"))
        {
            case "" -> add(row, asset, amount.signum() < 0 ? PaymentKind.WITHDRAWAL : PaymentKind.DEPOSIT, amount);
            case "DEPOSIT" -> add(row, asset, PaymentKind.DEPOSIT, amount);
            case "WITHDRAWAL" -> add(row, asset, PaymentKind.WITHDRAWAL, amount);
            case "MANUAL" -> manual.merge(asset.assetId(), amount, BigDecimal::add);
            case "BALANCE" ->
            {
                if (null != balances.put(asset.assetId(), amount))
                {
                    throw row.problem("a second balance of " + asset.symbol() + ": keep only the closing one");
                }
            }
            default -> throw row.wrong("kind", "deposit, withdrawal, manual or balance");
        }
    }

    private Asset asset(final CsvRow row) throws TextException
    {
        final String symbol = TextFile.strip(row.text("asset"));
        final Asset asset = symbol.isEmpty() ? onlyAsset : selection.catalog().asset(symbol)
            .or(() -> selection.catalog().asset(symbol.toUpperCase(Locale.ROOT))).orElse(null);
        if (null == asset)
        {
            throw row.wrong("asset", "an asset that the venue had by the end of these days");
        }
        return asset;
    }

    private void add(final CsvRow row, final Asset asset, final PaymentKind said, final BigDecimal amount)
        throws TextException
    {
        final String status = word(row, "status");
        final boolean hasKind = !word(row, "kind").isEmpty();
        final PaymentKind kind = !hasKind && "REVERSED".equals(status) ? PaymentKind.DEPOSIT : said;
        final String reference = TextFile.strip(row.text("reference"));
        final long paymentId = id(row, "payment_id");
        if (0 == amount.signum())
        {
            throw row.wrong("amount", "one that is not 0");
        }
        if (reference.isEmpty() && 0 == paymentId)
        {
            throw row.problem("a payment needs its reference or its payment_id. If the row is a total, remove it");
        }
        if (reference.matches("[0-9][.,][0-9]+[eE]\\+[0-9]+"))
        {
            throw row.wrong("reference", "all its digits: a spreadsheet may have rounded it");
        }
        payments.add(new Line(row.line(), asset, kind, status(row, kind, amount), amount.abs(), reference, paymentId,
            id(row, "account"), amount.signum() < 0 && !hasKind && status.isEmpty() && 0 == paymentId));
    }

    private static PaymentStatus status(final CsvRow row, final PaymentKind kind, final BigDecimal amount)
        throws TextException
    {
        final String word = word(row, "status");
        final boolean isDeposit = PaymentKind.DEPOSIT == kind;
        if (word.isEmpty() || "COMPLETED".equals(word))
        {
            return !isDeposit ? PaymentStatus.COMPLETED :
                amount.signum() < 0 ? PaymentStatus.REVERSED : PaymentStatus.CREDITED;
        }
        // To a custodian, a withdrawal that it has taken and not paid yet is pending.
        if (!isDeposit && "PENDING".equals(word))
        {
            return PaymentStatus.TAKEN;
        }
        final PaymentStatus status = (isDeposit ? OF_DEPOSITS : OF_WITHDRAWALS).stream()
            .filter(each -> each.name().equals(word)).findAny().orElseThrow(() -> row.wrong("status", isDeposit ?
            "pending, credited or reversed for a deposit" : "taken, completed or failed for a withdrawal"));
        if (isDeposit && amount.signum() < 0 && PaymentStatus.REVERSED != status)
        {
            throw row.wrong("amount", "one above 0 for a deposit that is not reversed");
        }
        return status;
    }

    private static long id(final CsvRow row, final String column) throws TextException
    {
        return TextFile.strip(row.text(column)).isEmpty() ? 0 : row.whole(column);
    }

    private static String word(final CsvRow row, final String column)
    {
        return TextFile.strip(row.text(column)).toUpperCase(Locale.ROOT);
    }
}

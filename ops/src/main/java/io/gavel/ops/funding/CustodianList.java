package io.gavel.ops.funding;

import io.gavel.client.Payment;
import io.gavel.ops.csv.CsvFile;
import io.gavel.ops.csv.CsvRow;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.text.TextException;
import io.gavel.venue.Asset;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static io.gavel.schema.PaymentStatus.COMPLETED;
import static io.gavel.schema.PaymentStatus.CREDITED;
import static io.gavel.schema.PaymentStatus.FAILED;
import static io.gavel.schema.PaymentStatus.PENDING;
import static io.gavel.schema.PaymentStatus.REVERSED;
import static io.gavel.schema.PaymentStatus.TAKEN;
import static io.gavel.schema.RestateWithdrawalEncoder.addressLength;
import static io.gavel.schema.RestateWithdrawalEncoder.clientIdLength;
import static io.gavel.schema.RestateWithdrawalEncoder.referenceLength;
import static io.gavel.schema.RestateWithdrawalEncoder.tagLength;

/** Reads a custodian's own list of one asset's payments from CSV. A row's status tells its kind. */
final class CustodianList
{
    // What brings money to an account comes first, so that it gets no debt for money that it has.
    private static final List<PaymentStatus> ORDER = List.of(PENDING, CREDITED, FAILED, REVERSED, TAKEN, COMPLETED);
    private static final List<PaymentStatus> OF_DEPOSITS = List.of(PENDING, CREDITED, REVERSED);
    private static final int ROWS_MAX = 1_000_000;

    /**
     * A deposit has no id, as the venue knows it by its reference.
     *
     * @param trader whose account it must be; null where the row names nobody.
     */
    record Row(long line, Payment payment, String trader)
    {
    }

    private CustodianList()
    {
    }

    /** In the order in which the venue is to be told. */
    static List<Row> read(final Path file, final Asset asset) throws IOException
    {
        final List<Row> rows = new ArrayList<>();
        final Map<String, Long> lines = new HashMap<>();
        try (CsvFile csv = CsvFile.open(file, List.of("status", "account", "amount"),
            List.of("reference", "paymentId", "fee", "clientId", "address", "tag", "asset", "trader")))
        {
            for (CsvRow row = csv.next(); row != null; row = csv.next())
            {
                final Payment payment = payment(row, asset);
                final String name = payment.kind() == PaymentKind.DEPOSIT ?
                    "the deposit " + payment.reference() : "the withdrawal " + payment.paymentId();
                final Long first = lines.putIfAbsent(name, row.line());
                if (first != null || rows.size() == ROWS_MAX)
                {
                    throw row.problem(first != null ? name + " is in line " + first + " too: keep its newest status" :
                        "more than " + ROWS_MAX + " payments: give them in parts, the deposits first");
                }
                rows.add(new Row(row.line(), payment, trader(row)));
            }
        }
        rows.sort(Comparator.comparingInt(row -> ORDER.indexOf(row.payment.status())));
        return rows;
    }

    private static Payment payment(final CsvRow row, final Asset asset) throws TextException
    {
        final PaymentStatus status = ORDER.stream().filter(each -> each.name().equalsIgnoreCase(cell(row, "status")))
            .findAny().orElseThrow(() -> row.wrong("status", "one of " + ORDER));
        if (!cell(row, "asset").isEmpty() && !cell(row, "asset").equals(asset.symbol()))
        {
            throw row.wrong("asset", asset.symbol() + ": give each asset a file of its own");
        }
        final long accountId = row.whole("account");
        if (accountId <= 0)
        {
            throw row.wrong("account", "an account's id");
        }
        final BigDecimal amount = amount(row, "amount", asset, 1);
        if (OF_DEPOSITS.contains(status))
        {
            return new Payment(0, 0, 0, 0, PaymentKind.DEPOSIT, status, 0, accountId, asset, amount, BigDecimal.ZERO, 0,
                text(row, "reference", 1, referenceLength()), "", "", "");
        }
        // A spreadsheet would round a long id, and write it with an exponent.
        if (!cell(row, "paymentId").matches("[1-9]\\d*"))
        {
            throw row.wrong("paymentId", "all digits of the withdrawal's id");
        }
        return new Payment(row.whole("paymentId"), 0, 0, 0, PaymentKind.WITHDRAWAL, status, 0,
            accountId, asset, amount, amount(row, "fee", asset, 0), 0,
            text(row, "reference", status == COMPLETED ? 1 : 0, referenceLength()),
            text(row, "clientId", 1, clientIdLength()),
            text(row, "address", 1, addressLength()), text(row, "tag", 0, tagLength()));
    }

    private static String trader(final CsvRow row) throws TextException
    {
        if (!cell(row, "trader").matches("[a-zA-Z0-9._-]{0,32}"))
        {
            throw row.wrong("trader", "a participant's name");
        }
        return cell(row, "trader").isEmpty() ? null : cell(row, "trader");
    }

    private static String cell(final CsvRow row, final String column)
    {
        return row.text(column).strip();
    }

    private static String text(final CsvRow row, final String column, final int lengthMin, final int lengthMax)
        throws TextException
    {
        if (!cell(row, column).matches("[!-~]{" + lengthMin + "," + lengthMax + "}"))
        {
            throw row.wrong(column, lengthMin + " to " + lengthMax + " printable ASCII characters without spaces");
        }
        return cell(row, column);
    }

    private static BigDecimal amount(final CsvRow row, final String column, final Asset asset, final long leastMinor)
        throws TextException
    {
        final BigDecimal amount = row.decimal(column);
        try
        {
            if (amount == null || asset.toMinor(amount, column) < leastMinor)
            {
                throw row.wrong(column, leastMinor == 0 ? "0 or more" : "more than 0");
            }
            return amount;
        }
        catch (final IllegalArgumentException e)
        {
            throw row.problem(e.getMessage());
        }
    }
}

package io.gavel.ops.funding;

import io.gavel.bank.BankStatement;
import io.gavel.bank.PaymentLine;
import io.gavel.bank.PaymentLines;
import io.gavel.client.Payment;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.text.TextException;
import io.gavel.venue.Asset;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import static io.gavel.schema.PaymentStatus.COMPLETED;
import static io.gavel.schema.PaymentStatus.CREDITED;
import static io.gavel.schema.PaymentStatus.DECLINED;
import static io.gavel.schema.PaymentStatus.FAILED;
import static io.gavel.schema.PaymentStatus.PENDING;
import static io.gavel.schema.PaymentStatus.REVERSED;
import static io.gavel.schema.PaymentStatus.TAKEN;
import static io.gavel.schema.RestateWithdrawalEncoder.addressLength;
import static io.gavel.schema.RestateWithdrawalEncoder.clientIdLength;
import static io.gavel.schema.RestateWithdrawalEncoder.referenceLength;
import static io.gavel.schema.RestateWithdrawalEncoder.tagLength;

/** Turns a {@link BankStatement} into one asset's payments, with all that the venue needs to book them. */
final class CustodianList
{
    // What brings money to an account comes first, so that it gets no debt for money that it has.
    private static final List<PaymentStatus> ORDER =
        List.of(PENDING, CREDITED, FAILED, DECLINED, REVERSED, TAKEN, COMPLETED);
    private static final int ROWS_MAX = 1_000_000;

    private final Path file;
    private final Asset asset;

    /**
     * A deposit has no id, as the venue knows it by its reference.
     *
     * @param trader       whose account it must be; null where the row names nobody.
     * @param assetVersion when the payment was made; 0 for not given.
     */
    record Row(long line, Payment payment, String trader, int assetVersion)
    {
    }

    CustodianList(final Path file, final Asset asset)
    {
        this.file = file;
        this.asset = asset;
    }

    /**
     * One row for each payment, in the order in which the venue is to be told.
     *
     * @param assets all that the venue has.
     * @param notes  is told what the file has that is not booked.
     */
    List<Row> read(final String ignoredColumns, final List<Asset> assets, final Consumer<String> notes)
        throws IOException
    {
        final Set<String> symbols = assets.stream().map(Asset::symbol).collect(Collectors.toSet());
        final UnaryOperator<String> spelt = text -> symbols.contains(text) ? text : text.toUpperCase(Locale.ROOT);
        final BankStatement statement = BankStatement.read(file, new BankStatement.Options(
            asset.symbol(), text -> asset.symbol().equals(spelt.apply(text)), ignoredColumns, ROWS_MAX));
        for (final BankStatement.OtherRow row : statement.otherRows())
        {
            // It may be the wrong file, or a payment of this asset under an earlier symbol.
            final boolean isForeign = row.isOfCurrency() && row.account().isEmpty() && row.paymentId().isEmpty();
            if (statement.sums().isEmpty() || !isForeign && !symbols.contains(spelt.apply(row.symbol())))
            {
                throw new TextException(file.toString(), row.number(), "asset is \"" + row.symbol() + "\", expected " +
                    asset.symbol() + ": write the symbol that it has today, or remove the row");
            }
        }
        final List<Row> rows = new ArrayList<>();
        for (final List<PaymentLine> lines : byPayment(statement))
        {
            rows.add(row(lines));
        }
        rows.sort(Comparator.comparingInt(row -> ORDER.indexOf(row.payment.status())));
        statement.noteOfOtherRows().ifPresent(notes);
        if (statement.sums().values().stream().anyMatch(sums -> sums.charges() != null || sums.manual() != null))
        {
            notes.accept("Charges, interest and manual rows are not booked: ./gavel report custody compares them.");
        }
        return rows;
    }

    private Collection<List<PaymentLine>> byPayment(final BankStatement statement) throws TextException
    {
        final List<PaymentLine> lines = statement.payments();
        final Set<String> depositReferences = lines.stream().filter(CustodianList::isDeposit)
            .map(line -> line.names().reference()).collect(Collectors.toSet());
        final Set<String> paidReferences = lines.stream().filter(line -> !isDeposit(line) && hasId(line))
            .map(line -> line.names().reference()).collect(Collectors.toSet());
        final Map<String, List<PaymentLine>> payments = new LinkedHashMap<>();
        for (final PaymentLine written : lines)
        {
            final String reference = written.names().reference();
            final boolean takesBack = isDeposit(written) ? paidReferences.contains(reference) :
                !hasId(written) && depositReferences.contains(reference);
            final PaymentLine line = takesBack ? written.asTakenBack().orElse(written) : written;
            // A withdrawal that was taken for a deposit would be paid to the trader once more.
            final boolean isGuessed = line.isPaid() && line.meaning().evidence() == PaymentLine.Evidence.NO_SIGN;
            check(!isGuessed || statement.marksDebits() && !hasId(line), line,
                "this may be a deposit or a withdrawal: give it a kind, or a deposit the status CREDITED");
            check(isDeposit(line) || hasId(line), line, "paymentId is missing: each withdrawal needs a row with its " +
                "id, also in a batch. If this takes back a deposit, give it the status REVERSED");
            payments.computeIfAbsent(name(line), key -> new ArrayList<>(1)).add(line);
        }
        return payments.values();
    }

    private Row row(final List<PaymentLine> all) throws TextException
    {
        final PaymentLines lines = new PaymentLines(all);
        final PaymentLine line = lines.furthest();
        if (!lines.doubles().isEmpty())
        {
            final PaymentLine twice = lines.doubles().get(0);
            throw problem(twice, "this payment is in line " + lines.first(twice.status()).number() +
                " too, with the same status: find out whether it was paid twice");
        }
        if (lines.contradiction().isPresent())
        {
            throw problem(line, "this withdrawal is " + lines.contradiction().get() + ": keep the row that is true");
        }
        for (final PaymentLine other : all)
        {
            final boolean isSame = other.amount().compareTo(line.amount()) == 0 &&
                other.names().accountId() == line.names().accountId() &&
                other.names().trader().equals(line.names().trader());
            check(isSame, line, "line " + other.number() + " has this payment with another amount, account or trader");
        }
        check(!line.isPaid() || line.doubt().isEmpty(), line,
            "the row says " + line.doubt() + ": give it the true status, or name that column in --ignore-columns");
        final String trader = line.names().trader();
        check(trader.matches("[a-zA-Z0-9._-]{0,32}"), line, "trader is wrong, expected a participant's name");
        final long version =
            all.stream().mapToLong(each -> each.names().assetVersion()).filter(given -> given > 0).min().orElse(0);
        check(version <= Integer.MAX_VALUE, line, "assetVersion is too high: see ./gavel funding terms");
        return new Row(line.number(), payment(line), trader.isEmpty() ? null : trader, (int)version);
    }

    private Payment payment(final PaymentLine line) throws TextException
    {
        final PaymentStatus status = line.status();
        final PaymentLine.Names names = line.names();
        final PaymentLine.Instruction told = names.instruction();
        check(ORDER.contains(status), line, "status is " + status + ", expected one of " + ORDER);
        check(names.accountId() > 0, line, "account is missing, expected the id of the account to book it on");
        final BigDecimal amount = amount(line, "amount", line.amount());
        if (isDeposit(line))
        {
            check(told.fee() == null || told.fee().signum() == 0, line,
                "a deposit has no fee at the venue: put the bank's into a column charge");
            return new Payment(0, 0, 0, 0, PaymentKind.DEPOSIT, status, 0, names.accountId(), asset, amount,
                BigDecimal.ZERO, 0, text(line, "reference", names.reference(), 1, referenceLength()), "", "", "");
        }
        return new Payment(names.paymentId(), 0, 0, 0, PaymentKind.WITHDRAWAL, status, 0,
            names.accountId(), asset, amount, amount(line, "fee", told.fee()), 0,
            text(line, "reference", names.reference(), status == COMPLETED ? 1 : 0, referenceLength()),
            text(line, "clientId", told.clientId(), 1, clientIdLength()),
            text(line, "address", told.address(), 1, addressLength()), text(line, "tag", told.tag(), 0, tagLength()));
    }

    private static boolean isDeposit(final PaymentLine line)
    {
        return line.kind() == PaymentKind.DEPOSIT;
    }

    private static boolean hasId(final PaymentLine line)
    {
        return line.names().paymentId() != 0;
    }

    private static String name(final PaymentLine line)
    {
        return isDeposit(line) ? "deposit " + line.names().reference() : "withdrawal " + line.names().paymentId();
    }

    private String text(
        final PaymentLine line, final String column, final String text, final int lengthMin, final int lengthMax)
        throws TextException
    {
        check(text.matches("[!-~]{" + lengthMin + "," + lengthMax + "}"), line,
            column + " is not " + lengthMin + " to " + lengthMax + " printable ASCII characters without spaces");
        return text;
    }

    private BigDecimal amount(final PaymentLine line, final String column, final BigDecimal amount)
        throws TextException
    {
        try
        {
            check(amount != null && asset.toMinor(amount, column) >= 0, line, column + " is missing, or below 0");
            return amount;
        }
        catch (final IllegalArgumentException e)
        {
            throw problem(line, e.getMessage());
        }
    }

    private void check(final boolean holds, final PaymentLine line, final String problem) throws TextException
    {
        if (!holds)
        {
            throw problem(line, problem);
        }
    }

    private TextException problem(final PaymentLine line, final String problem)
    {
        return new TextException(file.toString(), line.number(), problem);
    }
}

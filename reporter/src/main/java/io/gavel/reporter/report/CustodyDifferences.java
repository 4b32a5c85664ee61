package io.gavel.reporter.report;

import io.gavel.bank.BankStatement;
import io.gavel.bank.PaymentLine;
import io.gavel.bank.PaymentLines;
import io.gavel.reporter.ledger.Day;
import io.gavel.reporter.ledger.LedgerReader;
import io.gavel.reporter.ledger.PaymentHistory;
import io.gavel.reporter.ledger.PaymentState;
import io.gavel.reporter.report.CustodyMatches.Match;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.venue.Asset;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Compares a payment or a sum with what the custodian's file says of it, and writes a row for each difference. */
final class CustodyDifferences
{
    private final Selection selection;
    private final Rows rows;
    private final Predicate<LocalDate> isInDays;
    private long count;

    enum What
    {
        MISSING_AT_VENUE, MISSING_IN_FILE, DOUBLED, OTHER_AMOUNT, OTHER_STATUS, OTHER_ACCOUNT, OTHER_REFERENCE,
        OTHER_INSTRUCTION, OTHER_ASSET, OTHER_DAY, OTHER_SUM, UNCLEAR, OTHER_MANUAL_SUM, OTHER_CHARGES, OTHER_BALANCE
    }

    CustodyDifferences(final Selection selection, final Rows rows)
    {
        this.selection = selection;
        this.rows = rows;
        // A bank goes by the calendar, and a trading day may touch two dates.
        final Set<LocalDate> touched = new HashSet<>();
        final LedgerReader ledger = selection.view().parts().get(0);
        for (int id = selection.range().firstDayId(); id < selection.range().endDayId(); id++)
        {
            final Day day = selection.day(id);
            touched.add(ledger.calendarDate(day, day.beginNs()));
            touched.add(ledger.calendarDate(day, ledger.catalog(Integer.MAX_VALUE).dayEndNs(day.beginNs()) - 1));
        }
        isInDays = date -> selection.hasDate(date) || touched.contains(date);
    }

    long count()
    {
        return count;
    }

    /** Gives what the file's lines of the payment add to the custodian's holding. */
    BigDecimal compare(final Match match)
    {
        if (match.lines().isEmpty())
        {
            add(What.MISSING_IN_FILE, match, null, null);
            return BigDecimal.ZERO;
        }
        final long countBefore = count;
        final PaymentLines lines = new PaymentLines(match.lines());
        final PaymentLine furthest = lines.furthest();
        lines.doubles().forEach(line -> add(What.DOUBLED, match, line, alsoIn(lines, line)));
        if (furthest.status() != match.ours().status() || lines.contradiction().isPresent())
        {
            add(What.OTHER_STATUS, match, furthest, lines.contradiction().orElse(null));
        }
        else if (furthest.isPaid() && !furthest.doubt().isEmpty())
        {
            add(What.UNCLEAR, match, furthest, "the row says " + furthest.doubt());
        }
        for (final PaymentLine line : match.lines())
        {
            compareCells(match, line);
            compareDay(match, line);
        }
        final BigDecimal ours = match.asset().toDecimal(match.history().netInDaysMinor());
        final BigDecimal theirs = isMarkedReversed(furthest) ? ours.min(BigDecimal.ZERO) : net(match.lines());
        if (count == countBefore && 0 != ours.compareTo(theirs))
        {
            add(What.OTHER_SUM, match, furthest, "in these days it adds up to " + ours.toPlainString() +
                " here, and to " + scaled(match.asset(), theirs).toPlainString() + " in the file");
        }
        return theirs;
    }

    /** The same for a payment that the venue lacks. */
    BigDecimal addUnknown(final Asset asset, final List<PaymentLine> all)
    {
        final PaymentLines lines = new PaymentLines(all);
        lines.doubles().forEach(line -> addUnknown(What.DOUBLED, asset, line, alsoIn(lines, line)));
        addUnknown(What.MISSING_AT_VENUE, asset, lines.furthest(), lines.contradiction().orElse(null));
        return isMarkedReversed(lines.furthest()) ? BigDecimal.ZERO : net(all);
    }

    // Such a row is no debit. It says that nothing is left of the deposit, whenever that was credited.
    private static boolean isMarkedReversed(final PaymentLine line)
    {
        return PaymentStatus.REVERSED == line.status() && 0 == line.meaning().sign();
    }

    private static BigDecimal net(final List<PaymentLine> lines)
    {
        return lines.stream().map(PaymentLine::net).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static String alsoIn(final PaymentLines lines, final PaymentLine line)
    {
        return "also in line " + lines.first(line.status()).number();
    }

    private void compareCells(final Match match, final PaymentLine line)
    {
        final PaymentState ours = match.ours();
        final PaymentLine.Names names = line.names();
        if (0 != match.amount().compareTo(line.amount()))
        {
            add(What.OTHER_AMOUNT, match, line, null);
        }
        if (0 != names.accountId() && names.accountId() != ours.accountId())
        {
            add(What.OTHER_ACCOUNT, match, line, "the file has account " + names.accountId());
        }
        if (!names.trader().isEmpty())
        {
            compareText(What.OTHER_ACCOUNT, match, line, selection.owner(ours.accountId()), names.trader());
        }
        if (!ours.reference().isEmpty())
        {
            compareText(What.OTHER_REFERENCE, match, line, ours.reference(), names.reference());
        }
        final PaymentHistory.Instruction told = match.history().instruction();
        final PaymentLine.Instruction theirs = names.instruction();
        if (null != theirs.fee() && 0 != theirs.fee().compareTo(match.asset().toDecimal(told.feeMinor())))
        {
            add(What.OTHER_INSTRUCTION, match, line, "the file has a fee of " + theirs.fee().toPlainString());
        }
        if (PaymentKind.WITHDRAWAL == ours.kind())
        {
            compareText(What.OTHER_INSTRUCTION, match, line, told.clientId(), theirs.clientId());
            compareText(What.OTHER_INSTRUCTION, match, line, told.address(), theirs.address());
            compareText(What.OTHER_INSTRUCTION, match, line, told.tag(), theirs.tag());
        }
    }

    private void compareText(
        final What what, final Match match, final PaymentLine line, final String ours, final String theirs)
    {
        if (!theirs.isEmpty() && !theirs.equals(ours))
        {
            add(what, match, line, "the file has " + shown(theirs));
        }
    }

    private void compareDay(final Match match, final PaymentLine line)
    {
        final boolean movesMoney = 0 != line.meaning().sign();
        if ((movesMoney || isMarkedReversed(line)) && line.status() == match.history().earlierStatus())
        {
            add(What.OTHER_DAY, match, line, "the venue booked it before these days");
        }
        else if (movesMoney && !line.dates().isEmpty() && Custody.hasFirstDay(selection.query()))
        {
            final List<LocalDate> dates = line.possibleDates();
            if (dates.stream().noneMatch(isInDays))
            {
                add(dates.isEmpty() ? What.UNCLEAR : What.OTHER_DAY, match, line,
                    "the file has the date " + shown(line.dates().get(0)));
            }
        }
    }

    /** Theirs is null where the file does not say it. */
    void compareSum(final What what, final Asset asset, final long oursMinor, final BigDecimal theirs)
    {
        final BigDecimal ours = asset.toDecimal(oursMinor);
        if (null != theirs && 0 != ours.compareTo(theirs))
        {
            write(what, asset.symbol(), null, null, null, null, ours, scaled(asset, theirs), null, null, null,
                "the file has " + scaled(asset, theirs.subtract(ours).abs()).toPlainString() +
                (theirs.compareTo(ours) > 0 ? " more" : " less"));
        }
    }

    void addOtherAsset(final Match match, final BankStatement.OtherRow row)
    {
        final PaymentState ours = match.ours();
        write(What.OTHER_ASSET, match.asset().symbol(), ours.kind(), shown(ours.reference()), ours.paymentId(),
            ours.accountId(), match.amount(), null, ours.status(), null, row.number(), "the file has " + row.symbol());
    }

    private void addUnknown(final What what, final Asset asset, final PaymentLine line, final String detail)
    {
        final PaymentLine.Names names = line.names();
        write(what, asset.symbol(), line.kind(), shown(names.reference()), given(names.paymentId()),
            given(names.accountId()), null, scaled(asset, line.amount()), null, line.status(), line.number(), detail);
    }

    /** The line may be null. */
    private void add(final What what, final Match match, final PaymentLine line, final String detail)
    {
        final PaymentState ours = match.ours();
        write(what, match.asset().symbol(), ours.kind(), shown(ours.reference()), ours.paymentId(), ours.accountId(),
            match.amount(), null == line ? null : scaled(match.asset(), line.amount()), ours.status(),
            null == line ? null : line.status(), null == line ? null : line.number(), detail);
    }

    private void write(final Object... cells)
    {
        count++;
        rows.add(cells);
    }

    private static Long given(final long id)
    {
        return 0 == id ? null : id;
    }

    static String shown(final String text)
    {
        return text.isEmpty() ? null : text.replaceAll("\\p{Cc}", "?");
    }

    /** With the asset's decimals, or more where the number needs them. */
    static BigDecimal scaled(final Asset asset, final BigDecimal amount)
    {
        return amount.setScale(Math.max(asset.decimals(), amount.stripTrailingZeros().scale()));
    }
}

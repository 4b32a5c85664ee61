package io.gavel.bank;

import io.gavel.ops.csv.CsvRow;
import io.gavel.text.TextException;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Adds up a statement's rows of one asset, and checks them against the statement's own totals and balances. */
public final class StatementSums
{
    private static final int TOTALS_MAX = 10_000;

    private final List<Total> totals = new ArrayList<>();
    // A bank lists either its oldest row first, or its newest. The balances have to fit one of the two.
    private final Chain oldestFirst = new Chain();
    private final Chain newestFirst = new Chain();
    private final Map<Word, Cells> balances = new EnumMap<>(Word.class);
    private Turnover whole = Turnover.NONE;
    // The rows between the last totals and the next.
    private Turnover section = Turnover.NONE;
    private boolean isSectionOver;
    private Cells first;
    private Cells last;
    private BigDecimal manual;
    private BigDecimal charges;
    private BigDecimal closing;

    /** @param written the sum of the column of amounts, which may have no signs. */
    private record Turnover(BigDecimal debits, BigDecimal credits, BigDecimal charges, BigDecimal written)
    {
        static final Turnover NONE = new Turnover(BigDecimal.ZERO, BigDecimal.ZERO, BigDecimal.ZERO, BigDecimal.ZERO);

        Turnover plus(final BigDecimal amount, final BigDecimal charge, final BigDecimal cell)
        {
            return new Turnover(debits.subtract(amount.min(BigDecimal.ZERO)), credits.add(amount.max(BigDecimal.ZERO)),
                charges.add(charge), written.add(cell));
        }

        BigDecimal net()
        {
            return credits.subtract(debits).subtract(charges);
        }
    }

    private record Total(Cells cells, Word word, Turnover section)
    {
    }

    /** Each balance tells what was held at the top of the file, and all must tell the same. */
    private static final class Chain
    {
        private BigDecimal atTop;
        private CsvRow firstMisfit;

        void add(final Cells cells, final BigDecimal told)
        {
            atTop = null == atTop ? told : atTop;
            if (null == firstMisfit && 0 != atTop.compareTo(told))
            {
                firstMisfit = cells.row();
            }
        }
    }

    StatementSums()
    {
    }

    /** What operators are said to have booked by hand; null where no row says so. */
    public BigDecimal manual()
    {
        return manual;
    }

    /** The bank's interest less its charges; null where there are none. */
    public BigDecimal charges()
    {
        return charges;
    }

    /** What the custodian holds at the end; null where the file has no balance. */
    public BigDecimal closing()
    {
        return closing;
    }

    void addManual(final BigDecimal amount)
    {
        manual = null == manual ? amount : manual.add(amount);
    }

    void addCharge(final BigDecimal amount)
    {
        if (0 != amount.signum())
        {
            charges = null == charges ? amount : charges.add(amount);
        }
    }

    /** Any row but a summary, with what it has moved apart from its column of charges. */
    void addRow(final Cells cells, final BigDecimal amount) throws TextException
    {
        final BigDecimal charge = cells.amountOrZero(Column.CHARGE).abs();
        if (0 != amount.signum() && !hasSize(cells.amount(Column.NET), amount.subtract(charge)))
        {
            throw cells.wrong(Column.NET, amount.subtract(charge).toPlainString() + ", the amount less its charge");
        }
        addCharge(charge.negate());
        final BigDecimal above = whole.net();
        whole = whole.plus(amount, charge, cells.amountOrZero(Column.AMOUNT));
        section = (isSectionOver ? Turnover.NONE : section).plus(amount, charge, cells.amountOrZero(Column.AMOUNT));
        isSectionOver = false;
        first = null == first ? cells : first;
        last = cells;
        final BigDecimal balance = cells.amount(Column.BALANCE);
        if (null != balance)
        {
            oldestFirst.add(cells, balance.subtract(whole.net()));
            newestFirst.add(cells, balance.add(above));
        }
    }

    void addSummary(final Cells cells, final Word word) throws TextException
    {
        if (Word.OPENING != word && Word.CLOSING != word)
        {
            totals.add(new Total(cells, word, section));
            isSectionOver = true;
        }
        else if (null != balances.put(word, cells))
        {
            throw cells.row().problem("a second balance of its asset: keep only the opening and the closing one");
        }
        if (totals.size() > TOTALS_MAX)
        {
            throw cells.row().problem("more than " + TOTALS_MAX + " totals: give fewer days at a time");
        }
    }

    /** Refuses a file that contradicts itself, as it may have lost a row. */
    void end() throws TextException
    {
        for (final Total total : totals)
        {
            if (!fits(total, whole) && !fits(total, total.section))
            {
                throw total.cells.row().problem("the total does not fit the rows, which have credits of " +
                    whole.credits.toPlainString() + " and debits of " + whole.debits.toPlainString());
            }
            if (fits(total, whole) && null != total.cells.amount(Column.BALANCE))
            {
                addClosing(total.cells, total.cells.amount(Column.BALANCE));
            }
        }
        for (final Map.Entry<Word, Cells> each : balances.entrySet())
        {
            final BigDecimal balance = balance(each.getValue());
            addClosing(each.getValue(), Word.OPENING == each.getKey() ? balance.add(whole.net()) : balance);
        }
        if (null != oldestFirst.firstMisfit && null != newestFirst.firstMisfit)
        {
            throw Collections.max(List.of(oldestFirst.firstMisfit, newestFirst.firstMisfit),
                Comparator.comparingLong(CsvRow::line))
                .problem("the balance does not follow from the other rows: see that none is missing");
        }
        if (null != oldestFirst.atTop)
        {
            closing = isNewestFirst() ? newestFirst.atTop : oldestFirst.atTop.add(whole.net());
        }
    }

    private boolean isNewestFirst()
    {
        final boolean doDatesFall = null != first && Dates.isBefore(last.texts(Column.DATE), first.texts(Column.DATE));
        return null != oldestFirst.firstMisfit || null == newestFirst.firstMisfit && doDatesFall;
    }

    private void addClosing(final Cells cells, final BigDecimal balance)
    {
        oldestFirst.add(cells, balance.subtract(whole.net()));
        newestFirst.add(cells, balance);
    }

    private static BigDecimal balance(final Cells cells) throws TextException
    {
        final BigDecimal balance = cells.amount(Column.BALANCE);
        return null != balance ? balance : signed(cells);
    }

    private static BigDecimal signed(final Cells cells) throws TextException
    {
        return new Movement(cells, cells.texts(Column.KIND).stream().map(Word::of).collect(Collectors.toSet()))
            .signed();
    }

    private static boolean fits(final Total total, final Turnover rows) throws TextException
    {
        final Cells cells = total.cells;
        final BigDecimal amount = cells.amount(Column.AMOUNT);
        final boolean fitsAmount = switch (total.word)
        {
            case TOTAL_DEBITS -> hasSize(amount, rows.debits);
            case TOTAL_CREDITS -> hasSize(amount, rows.credits);
            default -> null == amount || 0 == signed(cells).compareTo(rows.written) ||
                0 == signed(cells).compareTo(rows.credits.subtract(rows.debits));
        };
        return fitsAmount && hasSize(cells.amount(Column.DEBIT), rows.debits) &&
            hasSize(cells.amount(Column.CREDIT), rows.credits) && hasSize(cells.amount(Column.CHARGE), rows.charges) &&
            hasSize(cells.amount(Column.NET), rows.net());
    }

    /** True too for an empty cell. */
    private static boolean hasSize(final BigDecimal cell, final BigDecimal expected)
    {
        return null == cell || 0 == cell.abs().compareTo(expected.abs());
    }
}

package io.gavel.bank;

import io.gavel.ops.csv.CsvRow;
import io.gavel.text.TextException;
import io.gavel.text.TextFile;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A row's cells by what they say.
 *
 * @param decimalMarks those that the file's first amounts are known to have.
 */
record Cells(CsvRow row, Header header, Set<Character> decimalMarks)
{
    private static final int SHOWN_MAX = 40;

    static String shown(final String text)
    {
        return (text.length() > SHOWN_MAX ? text.substring(0, SHOWN_MAX) + "..." : text).replaceAll("\\p{Cc}", "?");
    }

    String cell(final String name)
    {
        return TextFile.strip(row.text(name));
    }

    /** The names of the columns that are not empty here. */
    List<String> filled(final Column column)
    {
        final List<String> names = header.names(column);
        return names.isEmpty() ? names : names.stream().filter(name -> !cell(name).isEmpty()).toList();
    }

    List<String> texts(final Column... columns)
    {
        return Stream.of(columns).flatMap(column -> filled(column).stream()).map(this::cell).toList();
    }

    /** Empty for none. Several columns of one meaning must agree. */
    String text(final Column column) throws TextException
    {
        final List<String> names = filled(column);
        for (final String name : names)
        {
            if (!cell(name).equals(cell(names.get(0))))
            {
                throw row.problem(shown(names.get(0)) + " and " + shown(name) +
                    " differ: name the one that does not count in --ignore-columns");
            }
        }
        return names.isEmpty() ? "" : cell(names.get(0));
    }

    /** 0 for none. */
    long id(final Column column, final String expected) throws TextException
    {
        final String text = text(column);
        if (text.isEmpty())
        {
            return 0;
        }
        final long id = text.chars().anyMatch(Character::isLetter) ? -1 : row.whole(filled(column).get(0));
        if (id < 0)
        {
            throw wrong(column, expected);
        }
        return id;
    }

    /** The codes and signs of currencies at its amounts. */
    List<String> currencies()
    {
        return Column.OF_MONEY.stream().flatMap(column -> filled(column).stream())
            .flatMap(name -> Stream.of(Money.of(cell(name)).currency(), header.currency(name)))
            .filter(mark -> !mark.isEmpty()).toList();
    }

    /** Below 0 behind DR; null for none. */
    BigDecimal amount(final Column column) throws TextException
    {
        final String text = text(column);
        final Money money = text.isEmpty() ? null : Money.of(text);
        if (null == money || money.isBlank())
        {
            return null;
        }
        final BigDecimal number =
            money.number().equals(text) ? row.decimal(filled(column).get(0)) : number(column, money);
        if (0 != money.side() && number.signum() < 0)
        {
            throw wrong(column, "either a minus, or CR or DR");
        }
        return money.side() < 0 ? number.negate() : number;
    }

    BigDecimal amountOrZero(final Column column) throws TextException
    {
        return Objects.requireNonNullElse(amount(column), BigDecimal.ZERO);
    }

    private BigDecimal number(final Column column, final Money money) throws TextException
    {
        final List<BigDecimal> meanings = money.decimalMarks().stream().map(money::read).distinct().toList();
        if (meanings.isEmpty())
        {
            throw wrong(column, "a number such as 0.01");
        }
        if (meanings.size() > 1 && 1 != decimalMarks.size())
        {
            throw wrong(column, "a clear decimal mark: write it without a thousands separator, or with four decimals");
        }
        return 1 == meanings.size() ? meanings.get(0) : money.read(decimalMarks.iterator().next());
    }

    TextException wrong(final Column column, final String expected)
    {
        final List<String> names = filled(column).isEmpty() ? header.names(column) : filled(column);
        return names.isEmpty() ? row.problem("expected " + expected) : row.wrong(names.get(0), expected);
    }
}

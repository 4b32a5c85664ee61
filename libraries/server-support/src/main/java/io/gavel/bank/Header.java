package io.gavel.bank;

import io.gavel.text.TextException;
import io.gavel.text.TextFile;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The columns of a statement, and the currencies that their names or the lines above them give. */
final class Header
{
    private static final int LINES_MAX = 50;
    private static final Pattern WITH_CURRENCY = Pattern.compile(
        "(.{1,40}?)(?:(?<=(?i:amount|balance)) in)?[\\h_(\\[]+(" + Currencies.MARK + "|[a-z]{3})[)\\]]?");

    private final Map<Column, List<String>> names = new EnumMap<>(Column.class);
    private final Map<String, String> currencies = new HashMap<>();
    private final List<String> titles;

    private Header(final String line, final List<String> titles, final List<String> ignored)
    {
        this.titles = titles;
        for (final String cell : line.split("[,;\t|]"))
        {
            final String name = TextFile.strip(cell.replace("\"", ""));
            if (!name.isEmpty())
            {
                final boolean isIgnored = ignored.stream().map(Column::key).anyMatch(Column.key(name)::equals);
                add(isIgnored ? Column.IGNORED : read(name), name);
            }
        }
        move(Column.OTHER_REFERENCE, has(Column.REFERENCE) ? Column.HARMLESS : Column.REFERENCE);
        if (!has(Column.PAYMENT_ID))
        {
            move(Column.FEE, Column.CHARGE);
        }
    }

    /** Finds the first line of a file's beginning that names an amount, and a way to tell payments apart. */
    static Header find(final Path file, final String head, final List<String> ignored) throws TextException
    {
        final List<String> lines = head.lines().limit(LINES_MAX).toList();
        for (int i = 0; i < lines.size(); i++)
        {
            final Header header = new Header(lines.get(i), lines.subList(0, i), ignored);
            if (header.has(Column.AMOUNT, Column.DEBIT, Column.CREDIT) &&
                header.has(Column.REFERENCE, Column.PAYMENT_ID, Column.STATUS) && !lines.get(i).startsWith("# "))
            {
                return header;
            }
        }
        throw new TextException(file.toString(), 1,
            "expected a header with the columns reference and amount, or reference, debit and credit");
    }

    private Column read(final String name)
    {
        final Matcher parts = WITH_CURRENCY.matcher(name);
        if (Column.UNKNOWN == Column.of(name) && parts.matches() &&
            Column.OF_MONEY.contains(Column.of(parts.group(1))))
        {
            final String mark = parts.group(2).toUpperCase(Locale.ROOT);
            if (name.endsWith(")") || Currencies.isKnown(mark))
            {
                currencies.put(name, mark);
                return Column.of(parts.group(1));
            }
        }
        return Column.of(name);
    }

    private void add(final Column column, final String name)
    {
        names.computeIfAbsent(column, key -> new ArrayList<>()).add(name);
    }

    private void move(final Column from, final Column to)
    {
        names(from).forEach(name -> add(to, name));
        names.remove(from);
    }

    /** Whether it has one of them. */
    boolean has(final Column... columns)
    {
        return Stream.of(columns).anyMatch(names::containsKey);
    }

    /** As the file has them. */
    List<String> names(final Column column)
    {
        return names.getOrDefault(column, List.of());
    }

    List<String> names(final List<Column> columns)
    {
        return columns.stream().flatMap(column -> names(column).stream()).toList();
    }

    /** As in "Amount (EUR)"; empty where the name has none. */
    String currency(final String name)
    {
        return currencies.getOrDefault(name, "");
    }

    /** The lines above it. */
    List<String> titles()
    {
        return titles;
    }
}

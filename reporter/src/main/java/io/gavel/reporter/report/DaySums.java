package io.gavel.reporter.report;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds amounts up by date and by some names. It holds one date at a time, so they must come in order. */
final class DaySums implements AutoCloseable
{
    private static final int HELD_MAX = 20_000;

    private final Rows rows;
    private final int columns;
    private Map<List<String>, BigDecimal[]> sums = new HashMap<>();
    // A value is the names and the sums, a line for each.
    private final DiskSort spilled = new DiskSort();
    private LocalDate date;

    /** A row is the date, the names, and so many sums. */
    DaySums(final Rows rows, final int columns)
    {
        this.rows = rows;
        this.columns = columns;
    }

    void add(final LocalDate day, final List<String> names, final int column, final BigDecimal amount)
    {
        if (!day.equals(date))
        {
            flush();
            date = day;
        }
        final BigDecimal[] row = sums.computeIfAbsent(names, key ->
            Collections.nCopies(columns, BigDecimal.ZERO.setScale(amount.scale())).toArray(BigDecimal[]::new));
        row[column] = row[column].add(amount);
        if (sums.size() >= HELD_MAX)
        {
            spill();
        }
    }

    private void spill()
    {
        sums.forEach((names, row) -> spilled.add(String.join("\n", names), Stream.concat(names.stream(), Stream.of(row))
            .map(cell -> Objects.toString(cell, "")).collect(Collectors.joining("\n"))));
        sums = new HashMap<>();
    }

    private void takeBack(final String value)
    {
        final List<String> cells = Stream.of(value.split("\n")).map(cell -> cell.isEmpty() ? null : cell).toList();
        final List<String> names = cells.subList(0, cells.size() - columns);
        for (int column = 0; column < columns; column++)
        {
            add(date, names, column, new BigDecimal(cells.get(names.size() + column)));
        }
    }

    void flush()
    {
        if (spilled.isEmpty())
        {
            writeHeld();
            return;
        }
        spill();
        final DiskSort.Cursor<Map.Entry<String, String>> parts =
            spilled.sorted(row -> Map.entry(row.getString(1), row.getString(2)));
        while (null != parts.peek())
        {
            final String key = parts.peek().getKey();
            parts.takeWhile(part -> part.getKey().equals(key), part -> takeBack(part.getValue()));
            writeHeld();
        }
        spilled.close();
    }

    @Override
    public void close()
    {
        spilled.close();
    }

    private void writeHeld()
    {
        sums.keySet().stream().sorted(Comparator.comparing(names -> String.join("\n", names))).forEach(names ->
            rows.add(Stream.of(List.of(date), names, List.of(sums.get(names))).flatMap(List::stream).toArray()));
        sums = new HashMap<>();
    }
}

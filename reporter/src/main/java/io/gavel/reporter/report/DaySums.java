package io.gavel.reporter.report;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Adds amounts up by date and by some names. It holds one date at a time, so they must come in order. */
final class DaySums
{
    private final Rows rows;
    private final int columns;
    private final Map<List<String>, BigDecimal[]> sums = new HashMap<>();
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
    }

    void flush()
    {
        sums.keySet().stream().sorted(Comparator.comparing(names -> String.join("\n", names))).forEach(names ->
            rows.add(Stream.of(List.of(date), names, List.of(sums.get(names))).flatMap(List::stream).toArray()));
        sums.clear();
    }
}

package io.gavel.reporter.report;

import java.util.List;

/** One kind of report, which a row of {@link io.gavel.reporter.Kind} offers. An instance answers one query. */
public interface Report
{
    /** In lower case, with underscores. One that begins with {@code >} holds numbers, and is named without it. */
    List<String> columns();

    /** How many columns it had at first. On shards, {@code shard} follows these, so that no newer column moves it. */
    default int originalColumnCount()
    {
        return columns().size();
    }

    /** Checks what is asked before the first row, and then gives the rows. Throws a {@link ReportException}. */
    void write(Selection selection, Rows rows);
}

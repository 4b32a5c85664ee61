package io.gavel.reporter.report;

import java.io.UncheckedIOException;

/** Takes a report's rows. A failure to write them is an {@link UncheckedIOException}. */
public interface Rows
{
    /** One cell for each column: text, a number, a date, an instant, an enum's constant, or null for nothing. */
    void add(Object... cells);

    /** A sentence for the reader of the whole report. It is no row. */
    void note(String sentence);
}

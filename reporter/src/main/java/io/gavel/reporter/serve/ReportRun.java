package io.gavel.reporter.serve;

import io.gavel.reporter.report.Rows;
import io.gavel.reporter.report.Sheet;

import java.util.function.Function;

/** A report that is asked for, and waits to be told where its rows go. */
public interface ReportRun
{
    void writeTo(Function<Sheet.Heading, Rows> sink) throws InterruptedException;

    /** The same report, which ends with a note where it has more rows than these. */
    default ReportRun first(final int rows)
    {
        return sink ->
        {
            try
            {
                writeTo(heading -> new FirstRows(sink.apply(heading), rows));
            }
            catch (final FirstRows.Enough enough)
            {
                enough.rows().note("These are only the first " + rows + " rows.");
            }
        };
    }
}

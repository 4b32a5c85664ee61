package io.gavel.reporter.report;

import io.gavel.ops.csv.CsvOutput;

import java.io.IOException;
import java.io.Writer;

/** A header and the rows, and nothing else. */
final class CsvSheet extends Sheet
{
    private final CsvOutput csv;

    CsvSheet(final Heading heading, final Writer out)
    {
        super(heading, out);
        csv = new CsvOutput(out);
    }

    @Override
    void writeHead() throws IOException
    {
        csv.row(heading.names());
    }

    @Override
    void writeRow(final String[] cells) throws IOException
    {
        csv.row(cells);
    }

    @Override
    void writeFoot() throws IOException
    {
        csv.flush();
    }
}

package io.gavel.reporter.report;

import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** Columns for a terminal, as wide as the first rows need. A report of one column is a text, and is written as such. */
final class TableSheet extends Sheet
{
    private static final int MEASURED_ROWS = 2_000;
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    private final int[] widths = new int[heading.columns().size()];
    private final List<String[]> waiting = new ArrayList<>();
    private int measured;

    TableSheet(final Heading heading, final Writer out)
    {
        super(heading, out);
    }

    private boolean isText()
    {
        return 1 == widths.length;
    }

    @Override
    void writeHead() throws IOException
    {
        if (!isText())
        {
            writeRow(heading.names().toArray(String[]::new));
        }
    }

    @Override
    void writeRow(final String[] cells) throws IOException
    {
        Arrays.setAll(cells, i -> null == cells[i] ? "-" : CONTROL.matcher(cells[i]).replaceAll("?"));
        Arrays.setAll(widths, i -> Math.max(widths[i], cells[i].length()));
        waiting.add(cells);
        measured = Math.min(MEASURED_ROWS, measured + 1);
        if (MEASURED_ROWS == measured)
        {
            writeWaiting();
        }
    }

    private void writeWaiting() throws IOException
    {
        for (final String[] cells : waiting)
        {
            final StringBuilder line = new StringBuilder();
            for (int i = 0; i < cells.length; i++)
            {
                final String space = " ".repeat(widths[i] - cells[i].length());
                line.append(heading.isNumber(i) ? space + cells[i] : cells[i] + space).append("  ");
            }
            out.write(line.toString().stripTrailing() + "\n");
        }
        waiting.clear();
    }

    @Override
    void writeFoot() throws IOException
    {
        writeWaiting();
        for (final String note : notes)
        {
            out.write((isText() ? "; " : "") + note + "\n");
        }
    }
}

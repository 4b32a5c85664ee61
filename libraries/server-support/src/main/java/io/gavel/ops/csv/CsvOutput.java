package io.gavel.ops.csv;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import de.siegmar.fastcsv.writer.QuoteStrategy;
import io.gavel.text.TextFile;

import java.io.Closeable;
import java.io.Flushable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Writes CSV with commas and line feeds. A cell that a spreadsheet would take for a formula gets an apostrophe in
 * front, which {@link CsvFile} takes off again. A negative number stays a number.
 */
public final class CsvOutput implements Closeable, Flushable
{
    private static final Pattern NEGATIVE_NUMBER = Pattern.compile("-[0-9]+(\\.[0-9]+)?");

    // With their full-width forms, which some spreadsheets take too.
    private static final String FORMULA_STARTS = "=+-@\uFF1D\uFF0B\uFF0D\uFF20";

    private final CsvWriter writer;
    private boolean isClosed;

    /**
     * Begins to write.
     *
     * @param out closed with this.
     */
    public CsvOutput(final Writer out)
    {
        writer = CsvWriter.builder().lineDelimiter(LineDelimiter.LF).quoteStrategy(new QuoteStrategy()
        {
            // Many spreadsheets split at semicolons and tabs, and readers strip what is not quoted.
            @Override
            public boolean quoteValue(final int line, final int index, final String value)
            {
                return value.indexOf(';') >= 0 || value.indexOf('\t') >= 0 ||
                    TextFile.strip(value).length() != value.length();
            }
        }).build(out);
    }

    /** Writes one row. Null is an empty cell. */
    public void row(final String... cells) throws IOException
    {
        final String[] guarded = new String[cells.length];
        for (int i = 0; i < cells.length; i++)
        {
            guarded[i] = null != cells[i] && isFormula(cells[i]) ? "'" + cells[i] : cells[i];
        }
        try
        {
            writer.writeRecord(guarded);
        }
        catch (final UncheckedIOException e)
        {
            throw e.getCause();
        }
    }

    /** Writes one row. */
    public void row(final List<String> cells) throws IOException
    {
        row(cells.toArray(String[]::new));
    }

    @Override
    public void flush() throws IOException
    {
        writer.flush();
    }

    @Override
    public void close() throws IOException
    {
        if (!isClosed)
        {
            isClosed = true;
            writer.close();
        }
    }

    /** The text that was written as this cell. */
    static String unguarded(final String cell)
    {
        return cell.startsWith("'") && isFormula(cell.substring(1)) ? cell.substring(1) : cell;
    }

    // Text that only looks guarded is guarded too, so that no two texts are written alike.
    private static boolean isFormula(final String cell)
    {
        for (int i = 0; i < cell.length(); i++)
        {
            final char c = cell.charAt(i);
            if (c > ' ' && '\'' != c)
            {
                return FORMULA_STARTS.indexOf(c) >= 0 && !NEGATIVE_NUMBER.matcher(cell).matches();
            }
        }
        return false;
    }
}

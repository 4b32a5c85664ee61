package io.gavel.ops.csv;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import io.gavel.text.TextException;
import io.gavel.text.TextFile;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.CharBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a table, one row at a time. Its header shows the separator (comma, semicolon, tab or bar) and the order of the
 * columns. Case, spaces, hyphens and underscores in a column's name do not count. Blank rows, comments and repeated
 * headers are no rows. What is wrong or ambiguous fails with a {@link TextException}.
 */
public final class CsvFile implements Closeable
{
    private static final int HEAD_LENGTH = 64 * 1024;
    private static final int COLUMNS_MAX = 16_384;

    private final BufferedReader reader;
    private final String name;
    private final String head;
    private final CsvHeader header;
    private final Cells cells = new Cells();
    private final Iterator<String[]> rows;
    private CsvNumbers numbers;

    /**
     * Reads the header. The file may have columns of its own, which {@link #otherColumns()} names.
     *
     * @param text closed with this.
     * @param name of the file in messages.
     */
    public CsvFile(final Reader text, final String name, final List<String> required, final List<String> optional)
        throws IOException
    {
        this.name = name;
        reader = new BufferedReader(text);
        reader.mark(HEAD_LENGTH + 1);
        final CharBuffer start = CharBuffer.allocate(HEAD_LENGTH);
        int count = 0;
        while (count >= 0 && start.hasRemaining())
        {
            count = reader.read(start);
        }
        reader.reset();
        head = start.flip().toString();
        header = CsvHeader.find(name, head, required, Stream.concat(required.stream(), optional.stream()).toList());
        for (int i = 0; i < header.line(); i++)
        {
            reader.readLine();
        }
        rows = CsvHeader.parser(header.separator()).build(cells, reader).iterator();
    }

    /** Opens a file, and refuses a column that is neither required nor optional. */
    public static CsvFile open(final Path file, final List<String> required, final List<String> optional)
        throws IOException
    {
        final Reader text = TextFile.open(file);
        try
        {
            final CsvFile csv = new CsvFile(text, file.toString(), required, optional);
            if (!csv.otherColumns().isEmpty())
            {
                throw new TextException(csv.name, csv.header.line(), "unknown column " +
                    CsvRow.shown(csv.otherColumns().get(0)) + ", expected one of " +
                    String.join(", ", Stream.concat(required.stream(), optional.stream()).toList()));
            }
            return csv;
        }
        catch (final IOException e)
        {
            text.close();
            throw e;
        }
    }

    /** The columns that are neither required nor optional. */
    public List<String> otherColumns()
    {
        return header.others();
    }

    /** The next row, or null at the end. */
    public CsvRow next() throws IOException
    {
        try
        {
            while (rows.hasNext())
            {
                final String[] row = rows.next();
                if (isRow(row))
                {
                    checkWidth(row);
                    return new CsvRow(this, cells.line(), row);
                }
            }
            return null;
        }
        catch (final UncheckedIOException e)
        {
            throw e.getCause();
        }
        catch (final CsvParseException e)
        {
            throw new TextException(name, cells.line(), cells.isTooWide ? "more than " + COLUMNS_MAX + " columns" :
                "a cell does not end: close its quotes, and write a quote within quotes twice");
        }
    }

    @Override
    public void close() throws IOException
    {
        reader.close();
    }

    String name()
    {
        return name;
    }

    CsvHeader header()
    {
        return header;
    }

    CsvNumbers numbers()
    {
        if (null == numbers)
        {
            // The head may end in the middle of a number.
            final String whole = head.length() < HEAD_LENGTH ? head : head.substring(0, head.lastIndexOf('\n') + 1);
            numbers = new CsvNumbers(header.separator(), CsvHeader.cells(header.separator(),
                whole.lines().skip(header.line()).collect(Collectors.joining("\n"))));
        }
        return numbers;
    }

    private boolean isRow(final String[] row)
    {
        int filled = 0;
        for (final String cell : row)
        {
            filled += cell.isEmpty() ? 0 : 1;
        }
        final boolean isComment = 1 == filled && row[0].startsWith("#") && header.names().size() > 1;
        return filled > 0 && !isComment && !header.names().equals(Arrays.asList(row));
    }

    private void checkWidth(final String[] row) throws TextException
    {
        final List<String> names = header.names();
        for (int i = 0; i < row.length; i++)
        {
            if (!row[i].isEmpty() && (i >= names.size() || names.get(i).isEmpty()))
            {
                throw new TextException(name, cells.line(), CsvRow.shown(row[i]) + " is in column " + (i + 1) +
                    ", which has no name: name it, or put quotes around a cell that holds the separator");
            }
        }
    }

    /** Collects a row's cells. Spaces count only within quotes. */
    private final class Cells extends AbstractBaseCsvCallbackHandler<String[]>
    {
        private final String[] row = new String[COLUMNS_MAX];
        private boolean isTooWide;

        long line()
        {
            return header.line() + getStartingLineNumber();
        }

        @Override
        protected void handleField(
            final int index, final char[] buffer, final int offset, final int length, final boolean isQuoted)
        {
            isTooWide = index == COLUMNS_MAX;
            if (isTooWide)
            {
                throw new CsvParseException("too many columns");
            }
            final String cell = new String(buffer, offset, length);
            final String stripped = TextFile.strip(cell);
            row[index] = isQuoted && !stripped.isEmpty() ? cell : stripped;
        }

        @Override
        protected void handleEmpty()
        {
            row[0] = "";
        }

        @Override
        protected String[] buildRecord()
        {
            return Arrays.copyOf(row, getFieldCount());
        }
    }
}

package io.gavel.ops.csv;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import io.gavel.text.TextException;
import io.gavel.text.TextFile;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The line of a CSV file that names its columns.
 *
 * @param line    counted from 1.
 * @param names   as the file has them.
 * @param indexes of each column that the reader knows; -1 where the file does not have it.
 */
record CsvHeader(int line, char separator, List<String> names, Map<String, Integer> indexes)
{
    private static final String SEPARATORS = ",;\t|";
    private static final int LINES_MAX = 50;
    private static final int CELL_LENGTH_MAX = 64 * 1024;

    /** Finds the first line that has all required columns. Titles, comments and blank lines may stand above it. */
    static CsvHeader find(final String file, final String head, final List<String> required, final List<String> all)
        throws TextException
    {
        final List<String> lines = head.lines().limit(LINES_MAX).toList();
        CsvHeader best = null;
        for (int i = 0; i < lines.size(); i++)
        {
            CsvHeader ofLine = null;
            for (final char separator : SEPARATORS.toCharArray())
            {
                ofLine = better(ofLine, of(i + 1, separator, lines.get(i), all));
            }
            if (ofLine.known() > 0 && ofLine.missing(required).isEmpty())
            {
                ofLine.check(file, lines, all);
                return ofLine;
            }
            best = better(best, ofLine);
        }
        final String expected = "expected the header " + String.join(",", required);
        if (null == best || 0 == best.known())
        {
            throw new TextException(file, 1, expected + ", actual=" +
                CsvRow.shown(lines.isEmpty() ? "" : lines.get(0)));
        }
        throw new TextException(file, best.line, expected + ", actual=one without " +
            String.join(", ", best.missing(required)));
    }

    static CsvReader.CsvReaderBuilder parser(final char separator)
    {
        return CsvReader.builder().fieldSeparator(separator).trimWhitespacesAroundQuotes(true)
            .allowUnclosedQuote(false).maxBufferSize(CELL_LENGTH_MAX)
            .extraFieldStrategy(FieldMismatchStrategy.IGNORE).missingFieldStrategy(FieldMismatchStrategy.IGNORE);
    }

    /** The stripped cells of a text, up to a stray quote. */
    static List<String> cells(final char separator, final String text)
    {
        final List<String> cells = new ArrayList<>();
        try
        {
            parser(separator).ofCsvRecord(text)
                .forEach(row -> row.getFields().forEach(cell -> cells.add(TextFile.strip(cell))));
            return cells;
        }
        catch (final CsvParseException e)
        {
            // A title may have one. In a row it is refused when the row is read.
            return cells;
        }
    }

    private static CsvHeader of(final int line, final char separator, final String text, final List<String> columns)
    {
        final List<String> names = cells(separator, text);
        final List<String> keys = names.stream().map(CsvHeader::key).toList();
        final Map<String, Integer> indexes = new HashMap<>();
        columns.forEach(column -> indexes.put(column, keys.indexOf(key(column))));
        return new CsvHeader(line, separator, names, indexes);
    }

    private static CsvHeader better(final CsvHeader first, final CsvHeader second)
    {
        return null == first || second.known() > first.known() ? second : first;
    }

    private static String key(final String name)
    {
        return name.toLowerCase(Locale.ROOT).replaceAll("[\\h_-]", "");
    }

    /** The named columns that the reader does not know. */
    List<String> others()
    {
        return IntStream.range(0, names.size()).filter(i -> !indexes.containsValue(i)).mapToObj(names::get)
            .filter(name -> !name.isEmpty()).toList();
    }

    private long known()
    {
        return indexes.values().stream().filter(index -> index >= 0).count();
    }

    private List<String> missing(final List<String> required)
    {
        return required.stream().filter(column -> indexes.get(column) < 0).toList();
    }

    private void check(final String file, final List<String> lines, final List<String> columns) throws TextException
    {
        for (final String other : others())
        {
            if (columns.stream().anyMatch(column -> key(column).equals(key(other))))
            {
                throw new TextException(file, line, "the column " + other + " is there twice");
            }
        }
        // A sheet that was sorted with its header has rows above it, and none of them may be lost.
        for (int i = 0; i < line - 1; i++)
        {
            final long filled = cells(separator, lines.get(i)).stream().filter(cell -> !cell.isEmpty()).count();
            if (filled >= Math.max(2, Math.min(3, known())) && !lines.get(i).startsWith("#"))
            {
                throw new TextException(file, i + 1, "this looks like a row, but the header is in line " + line +
                    ": move it below the header, or begin it with #");
            }
        }
    }
}

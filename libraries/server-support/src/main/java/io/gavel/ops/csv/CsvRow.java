package io.gavel.ops.csv;

import io.gavel.text.TextException;
import io.gavel.text.TextFile;

import java.math.BigDecimal;
import java.util.List;

/** One row of a {@link CsvFile}. A column is named as it was when the file was opened. */
public final class CsvRow
{
    private static final int SHOWN_MAX = 40;
    private static final String WHOLE = "a whole number of at most 18 digits";

    private final CsvFile file;
    private final long line;
    private final String[] cells;

    CsvRow(final CsvFile file, final long line, final String[] cells)
    {
        this.file = file;
        this.line = line;
        this.cells = cells;
    }

    /** Where the row begins in the file, counted from 1. */
    public long line()
    {
        return line;
    }

    /** A cell's text. It is empty where the row or the file does not have the column. */
    public String text(final String column)
    {
        return CsvOutput.unguarded(cell(file.header().indexes().get(column)));
    }

    /** A cell's number, with a decimal point or comma, or null where the cell is empty. */
    public BigDecimal decimal(final String column) throws TextException
    {
        if (text(column).isEmpty())
        {
            return null;
        }
        final boolean mayBeSplit = ',' == file.header().separator() && cells.length > file.header().names().size();
        final String next = cell(file.header().indexes().get(column) + 1);
        if (mayBeSplit && (text(column) + "," + next).matches("-?[0-9]+,[0-9]+"))
        {
            throw problem("the row is wider than the header, so " + column + " may be " + text(column) + "," + next +
                ": write it with a point, or remove the last comma");
        }
        return number(column, false);
    }

    /** A cell's whole number. */
    public long whole(final String column) throws TextException
    {
        try
        {
            return Long.parseLong(text(column));
        }
        catch (final NumberFormatException e)
        {
            final BigDecimal number = number(column, true);
            if (number.stripTrailingZeros().scale() > 0 || number.toBigInteger().bitLength() >= Long.SIZE)
            {
                throw wrong(column, WHOLE);
            }
            return number.longValue();
        }
    }

    /** Says that a cell is not what was expected. */
    public TextException wrong(final String column, final String expected)
    {
        return problem(column + " is " + shown(text(column)) + ", expected " + expected);
    }

    /** Says what is wrong with this row. */
    public TextException problem(final String problem)
    {
        return new TextException(file.name(), line, problem);
    }

    static String shown(final String text)
    {
        final String start = text.length() > SHOWN_MAX ? text.substring(0, SHOWN_MAX) + "..." : text;
        return "\"" + start.replaceAll("\\p{Cc}", "?") + "\"";
    }

    private String cell(final int index)
    {
        return index < 0 || index >= cells.length ? "" : cells[index];
    }

    private BigDecimal number(final String column, final boolean isWhole) throws TextException
    {
        final String text = TextFile.strip(text(column));
        final List<BigDecimal> meanings = file.numbers().meanings(text, isWhole);
        if (meanings.size() > 1)
        {
            throw problem(column + " is " + shown(text) + ", which may be " + meanings.get(0) + " or " +
                meanings.get(1) + ": write it without a thousands separator, or with a fourth decimal");
        }
        if (meanings.isEmpty())
        {
            throw wrong(column, text.matches("[0-9.,]+[eE]\\+?[0-9]+") ?
                "all its digits: a spreadsheet may have rounded it" : isWhole ? WHOLE : "a number such as 0.01");
        }
        return meanings.get(0);
    }
}

package io.gavel.ops.csv;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the numbers of one file. Most can mean one thing only: 0,01 and 1.234,5 and 1,234.5. For one such as 1,234 the
 * file's other numbers have to show the decimal mark.
 */
final class CsvNumbers
{
    private static final int LENGTH_MAX = 64;
    private static final Pattern WITH_POINT = form("\\.", ",");
    private static final Pattern WITH_COMMA = form(",", ".");

    private final char separator;
    private boolean hasPoints;
    private boolean hasCommas;

    /** Learns the decimal mark from the file's first cells. */
    CsvNumbers(final char separator, final List<String> cells)
    {
        this.separator = separator;
        cells.forEach(cell ->
        {
            final boolean isPoint = null != read(cell, '.');
            final boolean isComma = null != read(cell, ',');
            hasPoints |= isPoint && !isComma;
            hasCommas |= isComma && !isPoint;
        });
    }

    /** What a text can mean: nothing, one number, or two. */
    List<BigDecimal> meanings(final String text, final boolean isWhole)
    {
        final BigDecimal byPoint = read(text, '.');
        final BigDecimal byComma = read(text, ',');
        if (null == byPoint || null == byComma || byPoint.equals(byComma))
        {
            return Stream.ofNullable(null == byPoint ? byComma : byPoint).toList();
        }
        if (hasPoints != hasCommas)
        {
            return List.of(hasPoints ? byPoint : byComma);
        }
        // Where the comma is the decimal mark, spreadsheets separate by semicolons.
        final boolean isPointUsual = ',' == separator && !hasCommas && (isWhole || text.indexOf(',') < 0);
        return isPointUsual ? List.of(byPoint) : List.of(byPoint.min(byComma), byPoint.max(byComma));
    }

    private static BigDecimal read(final String cell, final char mark)
    {
        // Banks and accountants write a debit as (12.50) or as 12.50-.
        final String text = cell.startsWith("(") && cell.endsWith(")") ? "-" + cell.substring(1, cell.length() - 1) :
            cell.endsWith("-") ? "-" + cell.substring(0, cell.length() - 1) : cell;
        if (text.length() > LENGTH_MAX || !('.' == mark ? WITH_POINT : WITH_COMMA).matcher(text).matches())
        {
            return null;
        }
        return new BigDecimal(text.replace('\u2212', '-').replaceAll("[^-0-9eE" + mark + "]", "").replace(',', '.'));
    }

    // A spreadsheet writes a small number with an exponent, and exactly. A large one with an exponent has lost digits.
    private static Pattern form(final String mark, final String group)
    {
        return Pattern.compile("[-+\u2212]?(?=" + mark + "?[0-9])([0-9]*|[1-9][0-9]{0,2}([" + group +
            "'\u2019\\h][0-9]{3})+)(" + mark + "[0-9]+)?([eE]-[0-9]{1,2})?");
    }
}

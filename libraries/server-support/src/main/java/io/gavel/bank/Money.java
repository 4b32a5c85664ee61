package io.gavel.bank;

import io.gavel.text.TextFile;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A cell such as "-$1,200.50" or "12,00 EUR DR", taken apart.
 *
 * @param number   with its minus or its brackets.
 * @param currency a sign or a code; empty for none.
 * @param side     1 behind CR, -1 behind DR, else 0.
 */
record Money(String number, String currency, int side)
{
    private static final int LENGTH_MAX = 64;
    private static final Pattern SIDE = Pattern.compile("(?i)(?<![a-z])(CR|DR|DB)\\.?$");
    private static final Pattern CURRENCY =
        Pattern.compile("(?:[-+\u2212(\\h]*(" + Currencies.MARK + ").*)|(?:.*?(" + Currencies.MARK + ")[-)\\h]*)");
    private static final Pattern NEGATIVE = Pattern.compile("[-\u2212](.*)|(.*)-|\\((.*)\\)");
    private static final Pattern WITH_POINT = form('.', ',');
    private static final Pattern WITH_COMMA = form(',', '.');

    static Money of(final String cell)
    {
        if (cell.length() > LENGTH_MAX)
        {
            return new Money(cell, "", 0);
        }
        final Matcher suffix = SIDE.matcher(cell);
        final int side = !suffix.find() ? 0 : "CR".equalsIgnoreCase(suffix.group(1)) ? 1 : -1;
        final String rest = suffix.replaceFirst("");
        final Matcher mark = CURRENCY.matcher(rest);
        if (!mark.matches())
        {
            return new Money(TextFile.strip(rest), "", side);
        }
        final int group = null == mark.group(1) ? 2 : 1;
        return new Money(TextFile.strip(rest.substring(0, mark.start(group))) +
            TextFile.strip(rest.substring(mark.end(group))), mark.group(group), side);
    }

    // India groups by two digits above the thousands.
    private static Pattern form(final char decimalMark, final char groupMark)
    {
        return Pattern.compile("\\+?(\\d+|[1-9]\\d{0,2}(%2$s\\d{2,3})*%2$s\\d{3})([%1$s]\\d+)?"
            .formatted(decimalMark, "[" + groupMark + "'\u2019\\h]"));
    }

    /** Accountants write a dash for nothing. */
    boolean isBlank()
    {
        return number.isEmpty() || "-".equals(number);
    }

    /** Null where it is no number with this decimal mark. */
    BigDecimal read(final char decimalMark)
    {
        final Matcher negative = NEGATIVE.matcher(number);
        final boolean isNegative = negative.matches();
        final String digits = isNegative ? negative.replaceFirst("$1$2$3") : number;
        if (digits.length() > LENGTH_MAX || !('.' == decimalMark ? WITH_POINT : WITH_COMMA).matcher(digits).matches())
        {
            return null;
        }
        final BigDecimal size = new BigDecimal(digits.replaceAll("[^\\d" + decimalMark + "]", "").replace(',', '.'));
        return isNegative ? size.negate() : size;
    }

    /** The decimal marks that it can have. Nobody writes thousandths of a dollar, a pound or a yen behind a comma. */
    List<Character> decimalMarks()
    {
        final List<Character> marks = Stream.of('.', ',').filter(mark -> null != read(mark)).toList();
        final boolean isGrouped = number.contains(",") && List.of("$", "£", "¥").contains(currency);
        return isGrouped && marks.size() > 1 ? List.of('.') : marks;
    }
}

package io.gavel.settings;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a whole number with a unit. Each caller says which units, and how many digits up to 18, it takes. */
public final class Units
{
    /** The result for a text of another form. What is too large for a long gives {@link Long#MAX_VALUE}. */
    public static final long MALFORMED = -1;

    private static final Pattern AMOUNT = Pattern.compile("([0-9]+)([a-z]*)");
    private static final List<String> SIZES = List.of("", "k", "m", "g", "t");
    private static final Map<String, TimeUnit> TIMES = Map.of("ns", TimeUnit.NANOSECONDS, "us", TimeUnit.MICROSECONDS,
        "ms", TimeUnit.MILLISECONDS, "s", TimeUnit.SECONDS, "m", TimeUnit.MINUTES, "h", TimeUnit.HOURS,
        "d", TimeUnit.DAYS);

    private Units()
    {
    }

    /** Reads a size such as 64g or 64G. Units are powers of 1,024, and the empty one is a byte. */
    public static long bytes(final String text, final int digitsMax, final String... units)
    {
        final Matcher amount = AMOUNT.matcher(text.toLowerCase(Locale.ROOT));
        if (!fits(amount, digitsMax, units))
        {
            return MALFORMED;
        }
        final long count = Long.parseLong(amount.group(1));
        final int shift = 10 * SIZES.indexOf(amount.group(2));
        return count > Long.MAX_VALUE >> shift ? Long.MAX_VALUE : count << shift;
    }

    /** Reads a time such as 500ms or 30d, and gives it in the unit of the result. */
    public static long time(final String text, final TimeUnit result, final int digitsMax, final String... units)
    {
        final Matcher amount = AMOUNT.matcher(text);
        return fits(amount, digitsMax, units) ?
            result.convert(Long.parseLong(amount.group(1)), TIMES.get(amount.group(2))) : MALFORMED;
    }

    private static boolean fits(final Matcher amount, final int digitsMax, final String... units)
    {
        return amount.matches() && amount.group(1).length() <= digitsMax && List.of(units).contains(amount.group(2));
    }
}

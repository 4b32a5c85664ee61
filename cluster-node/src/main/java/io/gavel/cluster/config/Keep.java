package io.gavel.cluster.config;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How much of something is kept. The limit that is reached first counts; {@link #UNLIMITED} is none. */
public record Keep(long ageMs, long bytes)
{
    /** An age or a size that is never reached. */
    public static final long UNLIMITED = Long.MAX_VALUE;

    private static final Map<String, Long> AGES =
        Map.of("ms", 1L, "s", 1_000L, "m", 60_000L, "h", 3_600_000L, "d", 86_400_000L);
    private static final Map<String, Long> SIZES =
        Map.of("", 1L, "k", 1L << 10, "m", 1L << 20, "g", 1L << 30, "t", 1L << 40);
    private static final Pattern AMOUNT = Pattern.compile("([0-9]{1,18})([a-z]{0,2})");

    /**
     * Reads an age such as {@code 30d}, and returns milliseconds.
     *
     * @throws IllegalArgumentException that says what was expected.
     */
    public static long parseAge(final String text)
    {
        return parse(text.strip(), AGES, "expected an age such as 90s, 30m, 12h or 30d, or unlimited");
    }

    /**
     * Reads a size such as {@code 64g}, and returns bytes.
     *
     * @throws IllegalArgumentException that says what was expected.
     */
    public static long parseSize(final String text)
    {
        return parse(text.strip().toLowerCase(Locale.ROOT), SIZES,
            "expected a size such as 512m, 64g or 2t, or unlimited");
    }

    private static long parse(final String text, final Map<String, Long> units, final String expected)
    {
        if ("unlimited".equals(text))
        {
            return UNLIMITED;
        }
        final Matcher matcher = AMOUNT.matcher(text);
        final Long unit = matcher.matches() ? units.get(matcher.group(2)) : null;
        if (null == unit || Long.parseLong(matcher.group(1)) > UNLIMITED / unit)
        {
            throw new IllegalArgumentException(expected);
        }
        return Long.parseLong(matcher.group(1)) * unit;
    }
}

package io.gavel.cluster.config;

import io.gavel.settings.Units;

import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** How much of something is kept. The limit that is reached first counts; {@link #UNLIMITED} is none. */
public record Keep(long ageMs, long bytes)
{
    /** An age or a size that is never reached. */
    public static final long UNLIMITED = Long.MAX_VALUE;

    private static final int DIGITS_MAX = 18;

    /**
     * Reads an age such as {@code 30d}, and returns milliseconds.
     *
     * @throws IllegalArgumentException that says what was expected.
     */
    public static long parseAge(final String text)
    {
        return checked(text.strip(),
            Units.time(text.strip(), TimeUnit.MILLISECONDS, DIGITS_MAX, "ms", "s", "m", "h", "d"),
            "expected an age such as 90s, 30m, 12h or 30d, or unlimited");
    }

    /**
     * Reads a size such as {@code 64g}, and returns bytes.
     *
     * @throws IllegalArgumentException that says what was expected.
     */
    public static long parseSize(final String text)
    {
        final String size = text.strip().toLowerCase(Locale.ROOT);
        return checked(size, Units.bytes(size, DIGITS_MAX, "", "k", "m", "g", "t"),
            "expected a size such as 512m, 64g or 2t, or unlimited");
    }

    private static long checked(final String text, final long amount, final String expected)
    {
        if ("unlimited".equals(text))
        {
            return UNLIMITED;
        }
        if (Units.MALFORMED == amount || UNLIMITED == amount)
        {
            throw new IllegalArgumentException(expected);
        }
        return amount;
    }
}

package io.gavel.itch;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The names of Gavel's sessions: the UTC date as {@code yyMMdd}, and four letters or digits. A session that began in a
 * later second has a name that sorts later.
 */
public final class ItchSession
{
    /** So many sessions that begin in one second can have different names. */
    public static final int VARIANTS = 171;

    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("uuMMdd");
    private static final int DATE_LENGTH = 6;
    private static final String DIGITS = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
    private static final long DAY_SECONDS = TimeUnit.DAYS.toSeconds(1);

    private ItchSession()
    {
    }

    /**
     * Names a session.
     *
     * @param beginNs since 1970.
     * @param variant from 0, below {@link #VARIANTS}.
     */
    public static String name(final long beginNs, final int variant)
    {
        final long second = TimeUnit.NANOSECONDS.toSeconds(beginNs);
        final StringBuilder name = new StringBuilder(DATE.format(LocalDate.ofEpochDay(second / DAY_SECONDS)));
        for (long rest = second % DAY_SECONDS * VARIANTS + variant; name.length() < MoldUdp64.SESSION_LENGTH;
            rest /= DIGITS.length())
        {
            name.insert(DATE_LENGTH, DIGITS.charAt((int)(rest % DIGITS.length())));
        }
        return name.toString();
    }

    /** The day from whose midnight, in UTC, a session's timestamps count. Empty if the name begins with no date. */
    public static Optional<LocalDate> date(final String name)
    {
        try
        {
            return Optional.of(LocalDate.parse(name.substring(0, Math.min(DATE_LENGTH, name.length())), DATE));
        }
        catch (final DateTimeParseException e)
        {
            return Optional.empty();
        }
    }
}

package io.gavel.candle;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** How long a candle is. Those of a day and more are made of whole trading days. */
public enum CandleInterval
{
    SECOND("1s", 1),
    MINUTE("1m", 60),
    FIVE_MINUTES("5m", 300),
    QUARTER_HOUR("15m", 900),
    HOUR("1h", 3_600),
    DAY("1d", 86_400),
    WEEK("1w", 7 * 86_400),

    /** Its length differs: this is the longest. */
    MONTH("1mo", 31 * 86_400);

    private static final long DAY_SECONDS = TimeUnit.DAYS.toSeconds(1);

    private final String text;
    private final int seconds;

    CandleInterval(final String text, final int seconds)
    {
        this.text = text;
        this.seconds = seconds;
    }

    /** The name in requests and channels. */
    public String text()
    {
        return text;
    }

    /** How long it is, or at the longest. */
    public int seconds()
    {
        return seconds;
    }

    /** Whether trading days are its parts, and not hours of the clock. */
    public boolean isOfDays()
    {
        return seconds >= DAY_SECONDS;
    }

    /**
     * Where the candle of a time starts.
     *
     * @param time epoch seconds; where {@link #isOfDays()} that of the trading date at 00:00 UTC.
     */
    public long startOf(final long time)
    {
        return switch (this)
        {
            case WEEK -> seconds(date(time).with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY)));
            case MONTH -> seconds(date(time).withDayOfMonth(1));
            default -> time - Math.floorMod(time, seconds);
        };
    }

    /** Where the candle begins that follows the one that starts there. */
    public long next(final long start)
    {
        return startOf(start + seconds);
    }

    private static LocalDate date(final long time)
    {
        return LocalDate.ofEpochDay(Math.floorDiv(time, DAY_SECONDS));
    }

    private static long seconds(final LocalDate date)
    {
        return date.toEpochDay() * DAY_SECONDS;
    }

    /** An interval by its name, or by its seconds as text; null where there is none. */
    public static CandleInterval of(final String text)
    {
        return Arrays.stream(values()).filter(interval -> interval.text.equals(text) ||
            MONTH != interval && Integer.toString(interval.seconds).equals(text)).findFirst().orElse(null);
    }

    /** All names, as in "1s, 1m". */
    public static String names()
    {
        return Arrays.stream(values()).map(CandleInterval::text).collect(Collectors.joining(", "));
    }
}

package io.gavel.engine.calendar;

/**
 * What a time zone's clocks show, by the instants at which they are moved. Local time is counted in seconds since
 * 1970-01-01T00:00 local.
 *
 * <p>Where clocks are moved back, an hour is shown twice. What counts here is when a local time is reached for the
 * first time: {@link #latestLocal(long)} stands still until the clocks show something new, and so never goes back; and
 * a local time that clocks skip is reached when they are moved.
 */
final class UtcOffsets
{
    // Beyond every instant that fits into nanoseconds, and small enough to be added to.
    private static final long FAR_SECOND = 100_000_000_000L;

    // When each offset begins, the first of them before all time, and when the last one ends.
    private final long[] atSeconds;
    private final int[] offsetSeconds;

    UtcOffsets(final long[] atUtcSeconds, final int[] offsetSeconds)
    {
        this.offsetSeconds = offsetSeconds;
        atSeconds = new long[atUtcSeconds.length + 1];
        for (int i = 1; i < atUtcSeconds.length; i++)
        {
            atSeconds[i] = Math.max(-FAR_SECOND, Math.min(FAR_SECOND, atUtcSeconds[i]));
        }
        atSeconds[0] = -FAR_SECOND;
        atSeconds[atUtcSeconds.length] = FAR_SECOND;
    }

    /** The latest local second that clocks have shown up to a second of UTC. */
    long latestLocal(final long utcSecond)
    {
        long latest = Long.MIN_VALUE;
        for (int i = 0; i < offsetSeconds.length && atSeconds[i] <= utcSecond; i++)
        {
            latest = Math.max(latest, Math.min(utcSecond, atSeconds[i + 1] - 1) + offsetSeconds[i]);
        }
        return latest;
    }

    /** The first second of UTC at which clocks show a local second or a later one. */
    long firstInstant(final long localSecond)
    {
        int i = 0;
        while (i < offsetSeconds.length - 1 && atSeconds[i + 1] - 1 + offsetSeconds[i] < localSecond)
        {
            i++;
        }
        return Math.max(localSecond - offsetSeconds[i], atSeconds[i]);
    }
}

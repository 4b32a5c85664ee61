package io.gavel.cluster.metrics;

import java.time.Duration;

/** How fast a figure has grown over a sliding span of time. */
final class Trend
{
    private static final int STEPS = 48;
    private static final long SPAN_MIN_NS = Duration.ofSeconds(10).toNanos();
    private static final double NS_PER_SECOND = 1e9;

    private final long[] values = new long[STEPS + 1];
    private final long[] timesNs = new long[STEPS + 1];
    private final long stepNs;
    private long samples;
    private long spanNs;
    private long growth;

    Trend(final Duration span)
    {
        stepNs = span.toNanos() / STEPS;
    }

    void note(final long value, final long nowNs)
    {
        if (0 == samples || nowNs - timesNs[place(samples - 1)] >= stepNs)
        {
            values[place(samples)] = value;
            timesNs[place(samples++)] = nowNs;
        }
        final int oldest = place(Math.max(0, samples - values.length));
        spanNs = nowNs - timesNs[oldest];
        growth = value - values[oldest];
    }

    private int place(final long sample)
    {
        return (int)(sample % values.length);
    }

    /** For how long the figure has been watched, up to the span. */
    double spanSeconds()
    {
        return spanNs / NS_PER_SECOND;
    }

    /** Until it has grown by so much more: NaN while that is unknown, and infinite if it does not grow. */
    double secondsUntil(final long more)
    {
        return spanNs < SPAN_MIN_NS ? Double.NaN :
            growth <= 0 ? Double.POSITIVE_INFINITY : spanSeconds() * more / growth;
    }
}

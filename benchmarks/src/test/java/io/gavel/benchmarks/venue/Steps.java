package io.gavel.benchmarks.venue;

import io.gavel.benchmarks.load.StepStats;
import org.HdrHistogram.Histogram;

import java.util.Map;
import java.util.TreeMap;

/** Made-up figures. */
final class Steps
{
    private Steps()
    {
    }

    /** A rate of two a second that was sustained. The p99 is twice the median. */
    static StepStats stats(final int medianMs)
    {
        final Histogram latencyNs = new Histogram(4);
        latencyNs.recordValue(medianMs * 1_000_000L);
        latencyNs.recordValue(medianMs * 2_000_000L);
        return new StepStats(2, 2, 0, 1_000_000_000, latencyNs);
    }

    /** A step that was carried, with a slow load, a quick SDK member, and a FIX member of this median. */
    static VenueDay.Step withFixMember(final int medianMs)
    {
        return new VenueDay.Step(Map.of("SDK", stats(50)),
            new TreeMap<>(Map.of("SDK", stats(1), "FIX", stats(medianMs))), Map.of(), Map.of());
    }
}

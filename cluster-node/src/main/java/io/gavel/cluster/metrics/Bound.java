package io.gavel.cluster.metrics;

import io.gavel.engine.Venue;
import io.gavel.engine.capacity.Capacity;
import io.gavel.monitoring.Meters;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.util.function.ToLongFunction;

/** How near a venue is to one of its bounds. The service's thread notes it, and any thread reads it. */
final class Bound
{
    // A trend warns of no more than so many times the span over which it was seen.
    private static final int SPANS_AHEAD = 7;

    private final Trend lately = new Trend(Duration.ofMinutes(10));
    private final Trend daily = new Trend(Duration.ofDays(1));
    private final String name;
    private final ToLongFunction<Venue> usedOf;
    private final ToLongFunction<Venue> maxOf;

    private volatile long used;
    private volatile long max;
    private volatile double secondsLeft = Double.NaN;
    private volatile boolean isNear;

    /** @param maxOf gives 0 where the venue's behaviour has no such bound. */
    Bound(final String name, final ToLongFunction<Venue> usedOf, final ToLongFunction<Venue> maxOf)
    {
        this.name = name;
        this.usedOf = usedOf;
        this.maxOf = maxOf;
    }

    void look(final Venue venue)
    {
        used = usedOf.applyAsLong(venue);
        max = maxOf.applyAsLong(venue);
    }

    /** Works out the time left, by the faster of both trends. */
    void sample(final long nowNs)
    {
        lately.note(used, nowNs);
        daily.note(used, nowNs);
        final long free = max - used;
        secondsLeft = 0 == max ? Double.POSITIVE_INFINITY :
            free <= 0 ? 0 : Math.min(lately.secondsUntil(free), daily.secondsUntil(free));
        isNear = 100 * ratio() >= Capacity.TIGHT_PERCENT || ratio() >= 0.5 && (isSoon(lately) || isSoon(daily));
    }

    private boolean isSoon(final Trend trend)
    {
        return trend.secondsUntil(max - used) < SPANS_AHEAD * trend.spanSeconds();
    }

    private double ratio()
    {
        return 0 == max ? 0 : (double)used / max;
    }

    long used()
    {
        return used;
    }

    long max()
    {
        return max;
    }

    ObjectNode json()
    {
        final double seconds = secondsLeft;

        return JsonNodeFactory.instance.objectNode().put("bound", name).put("used", used).put("max", max)
            .put("near", isNear).put("rateKnown", !Double.isNaN(seconds))
            .put("secondsLeft", Double.isFinite(seconds) ? (long)Math.ceil(seconds) : -1);
    }

    void register(final Meters meters)
    {
        meters.gauge("gavel_bound_used_ratio", "How much of a bound is used, where 1 is all.", this::ratio,
            "bound", name);
        meters.gauge("gavel_bound_left_seconds", "Time left at the present rate; -1 if unknown or not growing.",
            () -> Double.isFinite(secondsLeft) ? secondsLeft : -1, "bound", name);
        meters.flag("gavel_bound_near", "1 while status warns of a bound.", () -> isNear, "bound", name);
    }
}

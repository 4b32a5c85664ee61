package io.gavel.broker.web;

import io.github.bucket4j.Bandwidth;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.ConsumptionProbe;
import io.github.bucket4j.TimeMeter;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Bounds how often each name may do something at this instance. It forgets the names that were longest unused. */
final class Throttle
{
    private static final int NAMES_MAX = 100_000;
    private static final int NAME_LENGTH_MAX = 128;

    private final Map<String, Bucket> buckets = new LinkedHashMap<>(16, 0.75f, true);
    private final Bandwidth allowance;
    private final TimeMeter time;
    private final String what;
    private long lastMs;
    private long setBackMs;

    /** Allows a burst, and then one more in each interval. */
    Throttle(final String what, final long burst, final Duration interval, final ServerSettings settings)
    {
        this.what = what;
        allowance = Bandwidth.builder().capacity(burst).refillGreedy(1, interval).build();
        time = new TimeMeter()
        {
            @Override
            public long currentTimeNanos()
            {
                return TimeUnit.MILLISECONDS.toNanos(runningMs(settings.clock));
            }

            @Override
            public boolean isWallClockBased()
            {
                return true;
            }
        };
    }

    /** For requests of any kind, at the rate of the settings. */
    static Throttle ofRequests(final ServerSettings settings)
    {
        return new Throttle("requests", 10L * settings.requestsPerSecond,
            Duration.ofSeconds(1).dividedBy(settings.requestsPerSecond), settings);
    }

    /** Counts one, or refuses. */
    void take(final String name)
    {
        final ConsumptionProbe probe = bucket(name).tryConsumeAndReturnRemaining(1);
        if (!probe.isConsumed())
        {
            final long seconds = TimeUnit.NANOSECONDS.toSeconds(probe.getNanosToWaitForRefill() - 1) + 1;
            throw new Problem(429, "TOO_MANY_REQUESTS", "too many " + what + ": try again in " + seconds + " s");
        }
    }

    void giveBack(final String name)
    {
        bucket(name).addTokens(1);
    }

    // A bucket would not refill until a clock that was set back has caught up.
    private synchronized long runningMs(final Clock clock)
    {
        final long nowMs = clock.millis();
        setBackMs += Math.max(0, lastMs - nowMs);
        lastMs = nowMs;
        return nowMs + setBackMs;
    }

    private synchronized Bucket bucket(final String name)
    {
        if (buckets.size() > NAMES_MAX)
        {
            buckets.remove(buckets.keySet().iterator().next());
        }
        return buckets.computeIfAbsent(name.substring(0, Math.min(name.length(), NAME_LENGTH_MAX)),
            key -> Bucket.builder().addLimit(allowance).withCustomTimePrecision(time).build());
    }
}

package io.gavel.broker.web;

import io.github.bucket4j.Bandwidth;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.ConsumptionProbe;
import io.github.bucket4j.TimeMeter;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Bounds how often each name may do something at this instance. Its memory is fixed, and no flood of names makes it
 * forget one: names are spread over slots, by a secret salt, and those of one slot share an allowance.
 */
final class Throttle
{
    private static final int SLOTS = 1 << 16;

    private final AtomicReferenceArray<Bucket> slots = new AtomicReferenceArray<>(SLOTS);
    private final String salt;
    private final Bandwidth allowance;
    private final TimeMeter time;
    private final String what;

    /** Allows a burst, and then one more in each interval. */
    Throttle(final String what, final long burst, final Duration interval, final ServerSettings settings)
    {
        this.what = what;
        salt = settings.staffSecret;
        allowance = Bandwidth.builder().capacity(burst).refillGreedy(1, interval).build();
        time = new TimeMeter()
        {
            @Override
            public long currentTimeNanos()
            {
                return TimeUnit.MILLISECONDS.toNanos(settings.clock.millis());
            }

            @Override
            public boolean isWallClockBased()
            {
                return true;
            }
        };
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

    private Bucket bucket(final String name)
    {
        final int slot = ByteBuffer.wrap(Secrets.sha256(salt + name)).getInt() & (SLOTS - 1);
        return slots.updateAndGet(slot, bucket ->
            bucket != null ? bucket : Bucket.builder().addLimit(allowance).withCustomTimePrecision(time).build());
    }
}

package io.gavel.client.transport;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** The pause before the next attempt to open a session. */
final class Backoff
{
    private static final long PAUSE_MIN_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long PAUSE_MAX_NS = TimeUnit.SECONDS.toNanos(2);

    private Backoff()
    {
    }

    /** Random, so that the clients of a venue don't come back all at once. */
    static long pauseNs(final int failedAttempts)
    {
        final long ceiling = Math.min(PAUSE_MAX_NS, PAUSE_MIN_NS << Math.min(failedAttempts, 10));
        return ThreadLocalRandom.current().nextLong(ceiling / 2, ceiling);
    }
}

package io.gavel.sandbox;

import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Waits for other threads, in real time. */
final class Waiting
{
    private static final int TIMEOUT_SECONDS = 30;
    private static final int YIELDS = 50;
    private static final long PARK_MIN_NS = 1_000;
    private static final long PARK_MAX_NS = 1_000_000;

    private Waiting()
    {
    }

    /** Returns once nothing is missing, which the supplier says by null. */
    static void until(final Supplier<String> missing)
    {
        final IdleStrategy idle = new BackoffIdleStrategy(0, YIELDS, PARK_MIN_NS, PARK_MAX_NS);
        final long startNs = System.nanoTime();
        for (String what = missing.get(); what != null; what = missing.get())
        {
            if (System.nanoTime() - startNs > TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS))
            {
                throw new IllegalStateException("the sandbox has waited " + TIMEOUT_SECONDS + " s for " + what);
            }
            idle.idle();
        }
    }
}

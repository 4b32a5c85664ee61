package io.gavel.gateway.republish;

import java.util.List;

/** How often a client is told of a state that keeps changing. */
public final class StreamInterval
{
    /** The intervals that there are, milliseconds: 0 is with each change. Who asks for another gets the next longer. */
    public static final List<Integer> ALL_MS = List.of(0, 50, 100, 250, 500, 1_000);

    /** Where nothing is asked for. */
    public static final int DEFAULT_MS = 100;

    /** How many times as long all wait at the most where the gateway cannot keep up. */
    static final int WIDENED_MAX = 5;

    private StreamInterval()
    {
    }

    /** The interval that a client gets who asks for one of 0 to 1,000 ms. */
    public static int ofAtLeast(final int wantedMs)
    {
        return ALL_MS.stream().filter(intervalMs -> intervalMs >= wantedMs).findFirst().orElseThrow();
    }

    /** The next tick of an interval. The ticks of all intervals and the heartbeat coincide, and so share a write. */
    static long nextTickNs(final long nowNs, final long intervalNs)
    {
        return 0 == intervalNs ? nowNs : nowNs + intervalNs - Math.floorMod(nowNs, intervalNs);
    }
}

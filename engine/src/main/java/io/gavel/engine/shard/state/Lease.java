package io.gavel.engine.shard.state;

/**
 * How long a shard may trade without the stops of all others. A courier reads this shard's time before it fetches
 * them, and the lease counts from that time. So no delay lengthens it, and the shards' clocks need not agree.
 */
public final class Lease
{
    private static final long DURATION_NS_MIN = 5_000_000_000L;
    private static final long DURATION_NS_MAX = 3_600_000_000_000L;

    /** 0 for no limit. */
    public long durationNs;
    public long renewedNs;
    /** Whether an operator lets the shard trade regardless, until the next renewal. */
    public boolean isLifted;

    public static boolean isValid(final long durationNs)
    {
        return 0 == durationNs || durationNs >= DURATION_NS_MIN && durationNs <= DURATION_NS_MAX;
    }

    public boolean binds()
    {
        return 0 != durationNs && !isLifted;
    }

    /** The shard has all stops from before this time. */
    public void renew(final long fromNs)
    {
        if (fromNs > renewedNs)
        {
            renewedNs = fromNs;
            isLifted = false;
        }
    }
}

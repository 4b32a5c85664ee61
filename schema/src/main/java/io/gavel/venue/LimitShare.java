package io.gavel.venue;

/** One shard's part of a limit that counts over all instruments. The parts of all shards add up to the limit. */
public record LimitShare(int shardId, int shardCount)
{
    public static final LimitShare WHOLE = new LimitShare(0, 1);

    // Above the longest time between two orders, and no divisor of the periods at which programs tend to try again.
    // It is the same for all limits, so that an account's turn always overlaps its participant's.
    private static final long TURN_NS = 1_700_000_000L;
    private static final long CLOCK_MARGIN_NS = 100_000_000L;

    /** The first shards get the remainder. A value below 0 is no limit, and stays as it is. */
    public long of(final long limit)
    {
        return limit < 0 ? limit : limit / shardCount + (shardId < limit % shardCount ? 1 : 0);
    }

    /** At least one order, or the shard could not use its part of the rate. See {@link #hasTurn}. */
    public long ofBurst(final int burst)
    {
        return Math.max(1, of(burst));
    }

    /**
     * Whether this shard may use a burst that is below the number of shards. Each order of the burst goes round the
     * shards. A shard stops using it early enough for the next one to use it at once.
     *
     * @param intervalNs between two orders on one shard: the burst divided by the rate.
     */
    public boolean hasTurn(final int burst, final long intervalNs, final long nowNs)
    {
        final long sinceNs = Math.floorMod(nowNs - shardId * TURN_NS, shardCount * TURN_NS);

        return sinceNs + intervalNs + CLOCK_MARGIN_NS < burst * TURN_NS;
    }
}

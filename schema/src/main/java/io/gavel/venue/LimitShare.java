package io.gavel.venue;

/** One shard's part of a limit that counts over all instruments. The parts of all shards add up to the limit. */
public record LimitShare(int shardId, int shardCount)
{
    public static final LimitShare WHOLE = new LimitShare(0, 1);

    /** The first shards get the remainder. A value below 0 is no limit, and stays as it is. */
    public long of(final long limit)
    {
        return limit < 0 ? limit : limit / shardCount + (shardId < limit % shardCount ? 1 : 0);
    }

    /** At least one order, or the shard could not use its part of the rate. So these parts may add up to more. */
    public long ofBurst(final int burst)
    {
        return Math.max(1, of(burst));
    }
}

package io.gavel.http;

/**
 * Ids that each shard counts by itself, made unique over a venue. Shard 0 keeps its own, and all stay below 2^53, which
 * JavaScript holds exactly.
 */
public final class ShardIds
{
    /** How many ids each shard has. */
    public static final long PER_SHARD = 1_000_000_000_000L;

    private ShardIds()
    {
    }

    /** The venue's id for one that a shard has counted. */
    public static long of(final int shardId, final long counted)
    {
        return shardId * PER_SHARD + counted;
    }

    /** The shard that has given an id, which need not exist. */
    public static int shardOf(final long id)
    {
        return (int)(id / PER_SHARD);
    }
}

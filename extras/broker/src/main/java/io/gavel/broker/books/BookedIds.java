package io.gavel.broker.books;

import io.gavel.venue.ShardMap;

/**
 * Each shard counts its own events and trades, so the books add the shard to their ids. Those of shard 0 stay as they
 * are. Only the ids of one shard tell an order.
 */
public final class BookedIds
{
    /** Stands for the one sequence of all shards' events, by which a client gateway numbers transfers. */
    public static final int MERGED = ShardMap.SHARDS_MAX;

    // More than the id of any event of any epoch.
    private static final long IDS_PER_SHARD = 100_000_000_000_000_000L;

    private BookedIds()
    {
    }

    /** The books' id for one that a shard has given out. */
    public static long of(final int shardId, final long ownId)
    {
        return shardId * IDS_PER_SHARD + ownId;
    }

    public static int shardOf(final long id)
    {
        return (int)(id / IDS_PER_SHARD);
    }

    /** Above all ids of an id's shard. */
    public static long end(final long id)
    {
        return of(shardOf(id) + 1, 0);
    }
}

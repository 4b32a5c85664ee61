package io.gavel.events;

import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.projection.Projection;
import io.gavel.venue.ShardMap;

/** What a {@link MergedFeed} needs of a venue. No call may block. */
public interface ShardSources
{
    /** The newest map that is known; null while none is. It has to follow the venue by itself. */
    ShardMap map();

    /**
     * Opens one shard's events, as an {@link EventSource} does.
     *
     * @param wantsSnapshot whether to begin with the newest snapshot, however few events there are.
     */
    Projection.Stream open(int shardId, Checkpoint from, EventListener listener, boolean wantsSnapshot);

    /** A shard has events without a place. Whoever can have shard 0 merge them now does; a courier does so anyway. */
    default void onUnmerged(final int shardId)
    {
    }

    /** A further shard's events up to this one are in memory. With Long.MAX_VALUE, there is no room for more. */
    default void onRead(final int shardId, final long eventSeq)
    {
    }
}

package io.gavel.gateway;

import io.gavel.events.MemoryEvents;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.projection.Projection;
import java.util.List;

/** Batches of events for a projection, as they are added to a list. Their positions are their numbers. */
public final class ReplayedBatches implements Projection.Stream
{
    private final Projection.Stream stream;

    /** Begins behind a place. */
    public ReplayedBatches(final List<byte[]> batches, final Checkpoint from, final EventListener listener)
    {
        stream = new MemoryEvents(batches).apply(from, listener);
    }

    @Override
    public int poll()
    {
        return stream.poll();
    }

    @Override
    public Checkpoint reached()
    {
        return stream.reached();
    }

    @Override
    public void close()
    {
    }
}

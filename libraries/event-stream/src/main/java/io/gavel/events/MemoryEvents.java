package io.gavel.events;

import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.EventSearch;
import io.gavel.gateway.projection.Projection;
import io.gavel.venue.PackedEvents;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;

/**
 * Events of an engine in the same process. A position is the number of batches before it.
 *
 * @param batches as the engine emits them. Their owner adds to the list, and bounds it.
 */
public record MemoryEvents(List<byte[]> batches) implements EventSource
{
    @Override
    public Projection.Stream apply(final Checkpoint from, final EventListener listener)
    {
        listener.onBegin(from);
        return new Projection.Stream()
        {
            private final PackedEvents events = new PackedEvents();
            private Checkpoint reached = from;
            private long lastSeq;
            private long lastTimeNs;

            @Override
            public int poll()
            {
                if (reached.position() == batches.size())
                {
                    return 0;
                }
                final byte[] batch = batches.get((int)reached.position());
                events.forEachEvent(new UnsafeBuffer(batch), 0, batch.length, (template, buffer, offset, length, seq) ->
                {
                    listener.onEvent(template, buffer, offset, length, seq);
                    lastSeq = seq;
                    lastTimeNs = EventSearch.timeNs(buffer, offset);
                });
                // The time is negated because the position is where the batch ends.
                reached = new Checkpoint(lastSeq, reached.position() + 1, -lastTimeNs);
                return 1;
            }

            @Override
            public Checkpoint reached()
            {
                return reached;
            }

            @Override
            public void close()
            {
            }
        };
    }
}

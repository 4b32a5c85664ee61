package io.gavel.events;

import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.projection.Projection;
import io.gavel.venue.Sleeper;
import java.util.function.BiFunction;

/**
 * Where events come from: a venue's archives, or memory. It opens a stream behind a place. The stream delivers to the
 * listener when it is polled, and its poll throws what the listener threw, or a {@link LostEventsException}.
 */
public interface EventSource extends BiFunction<Checkpoint, EventListener, Projection.Stream>
{
    /** Wakes a follower's thread whenever there are new events. By default the thread finds them at its next poll. */
    default void wakes(final Sleeper follower)
    {
    }
}

package io.gavel.sandbox;

import io.gavel.events.EventSource;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.projection.Projection;
import io.gavel.venue.Sleeper;

/** A sandbox's events for one gateway. The clock waits for each stream while it is open. */
record FollowedEvents(Sandbox sandbox, int shardId, String follower) implements EventSource
{
    @Override
    public Projection.Stream apply(final Checkpoint from, final EventListener listener)
    {
        return new AwaitedStream(this, sandbox.events(shardId).apply(from, listener));
    }

    @Override
    public void wakes(final Sleeper sleeper)
    {
        sandbox.onEvents(sleeper::wake);
    }

    private static final class AwaitedStream implements Projection.Stream
    {
        private final Projection.Stream stream;
        private final Runnable endOfWaiting;
        private volatile long eventSeq;

        AwaitedStream(final FollowedEvents events, final Projection.Stream stream)
        {
            this.stream = stream;
            endOfWaiting = events.sandbox.clock().waitFor(events.follower, events.shardId, () -> eventSeq);
        }

        @Override
        public int poll()
        {
            final int work = stream.poll();
            eventSeq = stream.reached().eventSeq();
            return work;
        }

        @Override
        public Checkpoint reached()
        {
            return stream.reached();
        }

        @Override
        public void close()
        {
            endOfWaiting.run();
            stream.close();
        }
    }
}

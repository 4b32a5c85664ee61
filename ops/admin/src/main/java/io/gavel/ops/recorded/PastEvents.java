package io.gavel.ops.recorded;

import io.gavel.gateway.feed.Checkpoint;
import io.gavel.venue.EventStream;

import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/** Reads stretches of a venue's events. For one thread. */
public interface PastEvents extends AutoCloseable
{
    /** A place before an event. */
    Checkpoint before(long eventSeq);

    /** A place before a log time. */
    Checkpoint before(Instant time);

    /**
     * Reads up to the newest event, or until the time is up or the consumer has enough. Purged events are skipped.
     * After a restore it goes on behind the last event that the venue has kept.
     *
     * @param knownSeq an event that is known to exist, for which a node that is behind is waited for; or 0.
     */
    RecordedEvents.End read(Checkpoint from, long knownSeq, Duration patience, EventStream.EventConsumer consumer,
        BooleanSupplier isEnough);

    @Override
    void close();
}

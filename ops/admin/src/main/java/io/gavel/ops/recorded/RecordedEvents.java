package io.gavel.ops.recorded;

import io.gavel.events.RestorePolicy;
import io.gavel.events.VenueEvents;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventFeed;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.EventStream;
import io.gavel.venue.Members;

import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Reads a stretch of the events from a running node's archive. It needs no quorum. For one thread. */
public final class RecordedEvents implements PastEvents
{
    // A feed tells of each start, and a logger forgets its level where nobody holds it.
    private static final Logger FEED_LOGGER = Logger.getLogger(EventFeed.class.getPackageName());

    static
    {
        FEED_LOGGER.setLevel(Level.WARNING);
    }

    private final VenueEvents venue;

    /** Where a read ended, and whether that is the newest event. */
    public record End(Checkpoint place, boolean isNewest)
    {
    }

    public RecordedEvents(final Members members, final ArchiveCredentials credentials)
    {
        venue = new VenueEvents(members, credentials);
    }

    @Override
    public Checkpoint before(final long eventSeq)
    {
        return found(() -> venue.before(eventSeq));
    }

    @Override
    public Checkpoint before(final Instant time)
    {
        return found(() -> venue.before(time));
    }

    private static Checkpoint found(final Supplier<Checkpoint> search)
    {
        try
        {
            return search.get();
        }
        catch (final VenueEvents.UnreachableException e)
        {
            throw new CommandFailure(e.getMessage(), e);
        }
    }

    @Override
    public End read(final Checkpoint from, final long knownSeq, final Duration patience,
        final EventStream.EventConsumer consumer, final BooleanSupplier isEnough)
    {
        final long deadlineNs = System.nanoTime() + patience.toNanos();
        final Predicate<EventFeed> isNewest = feed -> feed.isLive() && feed.checkpoint().eventSeq() >= knownSeq;
        final EventFeed ended = venue.follow(venue.feed().from(from).skipPurged().nodesMax(1)
            .onRestore(RestorePolicy.GO_BACK).listener(consumer::onEvent),
            isNewest.or(feed -> isEnough.getAsBoolean() || System.nanoTime() - deadlineNs >= 0));
        return new End(ended.checkpoint(), isNewest.test(ended));
    }

    @Override
    public void close()
    {
        venue.close();
    }
}

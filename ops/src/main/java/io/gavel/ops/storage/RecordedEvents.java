package io.gavel.ops.storage;

import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventFeed;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.EventSearch;
import io.gavel.gateway.feed.FeedDriver;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.projection.Projection;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.EventStream;
import io.gavel.venue.Members;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Reads a stretch of the events from a running node's archive. It needs no quorum. For one thread. */
public final class RecordedEvents implements AutoCloseable
{
    // A feed tells of each start, and a logger forgets its level where nobody holds it.
    private static final Logger FEED_LOGGER = Logger.getLogger(EventFeed.class.getPackageName());

    static
    {
        FEED_LOGGER.setLevel(Level.WARNING);
    }

    private final FeedDriver driver = new FeedDriver(DriverDirectory.create(), "gavel-events");
    private final Members members;
    private final ArchiveCredentials credentials;
    private final EventSearch search;

    /** Where a read ended, and whether that is the newest event. */
    public record End(Checkpoint place, boolean isNewest)
    {
    }

    public RecordedEvents(final Members members, final ArchiveCredentials credentials)
    {
        this.members = members;
        this.credentials = credentials;
        search = new EventSearch(driver.aeron(), members, credentials, TimeUnit.SECONDS.toNanos(2), () -> true);
    }

    /** A place shortly before an event. */
    public Checkpoint before(final long eventSeq)
    {
        return eventSeq <= 1 ? Checkpoint.BEGINNING :
            Optional.ofNullable(search.find(eventSeq)).orElseThrow(RecordedEvents::noArchive);
    }

    /** A place shortly before a log time. */
    public Checkpoint before(final Instant time)
    {
        return Optional.ofNullable(search.findTime(TimeUnit.SECONDS.toNanos(time.getEpochSecond()) - 1))
            .orElseThrow(RecordedEvents::noArchive);
    }

    /**
     * Reads up to the newest event, or until the time is up or the consumer has enough. Purged events are skipped.
     *
     * @param knownSeq an event that is known to exist, for which a node that is behind is waited for; or 0.
     */
    public End read(final Checkpoint from, final long knownSeq, final Duration patience,
        final EventStream.EventConsumer consumer, final BooleanSupplier isEnough)
    {
        final Delivery delivery = new Delivery(consumer);
        final long deadlineNs = System.nanoTime() + patience.toNanos();
        final IdleStrategy idle = new BackoffIdleStrategy();
        try (Projection.Stream stream =
            Projection.Stream.of(driver.aeron(), members, credentials).apply(from, delivery))
        {
            boolean isNewest = false;
            while (!isNewest && !isEnough.getAsBoolean() && System.nanoTime() - deadlineNs < 0 &&
                !Thread.currentThread().isInterrupted())
            {
                idle.idle(stream.poll());
                if (delivery.failure != null)
                {
                    throw delivery.failure;
                }
                isNewest = delivery.state == FeedState.LIVE && stream.reached().eventSeq() >= knownSeq;
            }
            return new End(stream.reached(), isNewest);
        }
    }

    private static CommandFailure noArchive()
    {
        return new CommandFailure("no node's archive answers: see ./gavel status");
    }

    /** Keeps a failure, which a feed would only log. */
    private static final class Delivery implements EventListener
    {
        private final EventStream.EventConsumer consumer;
        private FeedState state;
        private RuntimeException failure;

        Delivery(final EventStream.EventConsumer consumer)
        {
            this.consumer = consumer;
        }

        @Override
        public void onEvent(
            final int templateId, final DirectBuffer buffer, final int offset, final int length, final long eventSeq)
        {
            try
            {
                consumer.onEvent(templateId, buffer, offset, length, eventSeq);
            }
            catch (final RuntimeException e)
            {
                failure = e;
            }
        }

        @Override
        public void onStateChange(final FeedState newState, final int node)
        {
            state = newState;
        }
    }

    @Override
    public void close()
    {
        driver.close();
    }
}

package io.gavel.events;

import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventFeed;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.EventSearch;
import io.gavel.gateway.feed.FeedDriver;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.projection.Projection;
import io.gavel.venue.AeronNeeds;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.ConsumerPlace;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.Members;
import io.gavel.venue.NamedConsumer;
import io.gavel.venue.Sleeper;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Reads the events of a running venue from its nodes' archives. It needs no quorum. */
public final class VenueEvents implements EventSource, AutoCloseable
{
    private static final long ANSWER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    private final FeedDriver driver;
    private final Sleeper sleeper;
    private final List<NamedConsumer> consumers = new CopyOnWriteArrayList<>();
    private final Members members;
    private final ArchiveCredentials credentials;
    private final EventSearch search;

    /** No node gives its events. The log has each node's reason. */
    public static final class UnreachableException extends RuntimeException
    {
        private static final long serialVersionUID = 1L;

        UnreachableException()
        {
            super("no node's archive answers: check the members and the follower key, and see ./gavel status");
        }
    }

    /** Starts a media driver, and connects to nothing yet. */
    public VenueEvents(final Members members, final ArchiveCredentials credentials)
    {
        AeronNeeds.checkForEvents();
        driver = new FeedDriver(DriverDirectory.create(), "gavel-events");
        sleeper = driver.feeds(new Sleeper());
        this.members = members;
        this.credentials = credentials;
        search = new EventSearch(driver.aeron(), members, credentials, ANSWER_TIMEOUT_NS, () -> true);
    }

    /** A place before an event, and at most 16 MiB of events before it. {@link Long#MAX_VALUE} is the newest one. */
    public Checkpoint before(final long eventSeq)
    {
        return eventSeq <= 1 ? Checkpoint.BEGINNING : found(search.find(eventSeq));
    }

    /** The same for a log time. */
    public Checkpoint before(final Instant time)
    {
        return found(search.findTime(ChronoUnit.NANOS.between(Instant.EPOCH, time) - 1));
    }

    private static Checkpoint found(final Checkpoint place)
    {
        if (null == place)
        {
            throw new UnreachableException();
        }
        return place;
    }

    /** What the venue lists now, by its newest snapshot and the events since. */
    public Listings listings()
    {
        final Listings listings = new Listings();
        final EventFeed.Context context = feed().beginWithSnapshot(0).listener(listings.listener());
        if (!follow(context, feed -> FeedState.CATCHING_UP != feed.counters().state()).isLive())
        {
            throw new UnreachableException();
        }
        return listings;
    }

    /**
     * Has the nodes keep the events that this program has not stored, also after it has ended.
     *
     * @param stored the position that it would go on from after a crash, such as {@link Projection#position()}.
     *               Another thread asks for it, until this is closed.
     * @throws IllegalArgumentException where no consumer may have that name.
     */
    public void consumer(final String name, final LongSupplier stored)
    {
        consumers.add(
            NamedConsumer.ofEvents(driver.aeron(), members, credentials, ConsumerPlace.checkName(name), stored));
    }

    /** A feed that stops at a failure of its listener and at a restore, and waits at a gap. Give it a listener. */
    public EventFeed.Context feed()
    {
        return new EventFeed.Context().aeron(driver.aeron()).members(members).credentials(credentials)
            .stopOnFailure().onRestore(RestorePolicy.STOP);
    }

    /**
     * Delivers events on the calling thread, which is the only one that follows by this object. It changes nodes by
     * itself, and waits while there is none. It throws what the listener threw, or a {@link LostEventsException}.
     *
     * @param isDone is asked between batches, and while nothing comes. An interrupt ends the call too.
     * @return the feed, closed: its checkpoint is where to go on.
     */
    public EventFeed follow(final EventFeed.Context context, final Predicate<EventFeed> isDone)
    {
        final EventFeed feed = new EventFeed(context);
        try
        {
            feed.onStart();
            do
            {
                sleeper.idle(feed.doWork());
            }
            while (!isDone.test(feed) && !Thread.currentThread().isInterrupted());
            return feed;
        }
        finally
        {
            undisturbed(feed::onClose);
        }
    }

    @Override
    public Projection.Stream apply(final Checkpoint from, final EventListener listener)
    {
        return Projection.Stream.of(driver.aeron(), members, credentials).apply(from, listener);
    }

    @Override
    public void close()
    {
        consumers.forEach(consumer -> undisturbed(consumer::close));
        undisturbed(driver::close);
    }

    // On an interrupted thread, closing would not wait for the threads that it ends.
    private static void undisturbed(final Runnable closing)
    {
        final boolean isInterrupted = Thread.interrupted();
        try
        {
            closing.run();
        }
        finally
        {
            if (isInterrupted)
            {
                Thread.currentThread().interrupt();
            }
        }
    }
}

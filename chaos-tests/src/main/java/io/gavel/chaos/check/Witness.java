package io.gavel.chaos.check;

import io.gavel.events.RestorePolicy;
import io.gavel.gateway.feed.EventFeed;
import io.gavel.gateway.feed.FeedDriver;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.process.Threads;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.Members;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Follows a venue's events as they happen, and holds them against its later history. It reads as a gateway does, but
 * from every node of every shard, as a gateway might have heard any of them. That includes former members.
 */
public final class Witness implements AutoCloseable
{
    private static final Logger FEED_LOG = Logger.getLogger(EventFeed.class.getPackageName());
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final long POLL_MS = 10;

    private final LocalVenue venue;
    private final Map<Integer, Shard> shards = new ConcurrentHashMap<>();
    private final Thread thread = Threads.daemons("witness").newThread(this::follow);
    // Null until the start.
    private FeedDriver driver;
    private volatile boolean isClosed;
    private volatile RuntimeException failure;

    /** @param feeds by the address of their node. */
    private record Shard(ToldEvents told, Map<String, EventFeed> feeds)
    {
    }

    /** A witness that follows nothing yet. */
    public Witness(final LocalVenue venue)
    {
        this.venue = venue;
        // That a feed leaves a node which a drill has broken is no news to a person.
        FEED_LOG.setLevel(Level.SEVERE);
    }

    /** Begins to follow, from the first event, unless it does already. */
    public void start()
    {
        if (driver == null)
        {
            driver = new FeedDriver(DriverDirectory.create(), "witness");
            thread.start();
        }
    }

    private Shard shard(final int shardId)
    {
        return shards.computeIfAbsent(shardId, id -> new Shard(new ToldEvents(), new ConcurrentHashMap<>()));
    }

    private void follow()
    {
        try
        {
            while (!isClosed)
            {
                int work = 0;
                for (int shardId = 0; shardId < venue.shardCount(); shardId++)
                {
                    work += poll(shard(shardId), venue.shard(shardId).members());
                }
                if (work == 0)
                {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MS));
                }
            }
        }
        catch (final RuntimeException e)
        {
            failure = e;
        }
    }

    private int poll(final Shard shard, final Members members)
    {
        for (final Members.Node node : members.nodes())
        {
            shard.feeds.computeIfAbsent(node.address(), address ->
                open(NodeRecordings.alone(node), shard.told.reader("the node at " + address)));
        }
        return shard.feeds.values().stream().mapToInt(EventFeed::doWork).sum();
    }

    private EventFeed open(final Members members, final ToldEvents.Reader reader)
    {
        final EventFeed feed = new EventFeed(new EventFeed.Context().aeron(driver.aeron()).members(members)
            .credentials(venue.follower()).nodesMax(1).onRestore(RestorePolicy.GO_BACK).skipPurged()
            .resumeWhenPurged().stopOnFailure().listener(reader));
        feed.onStart();
        return feed;
    }

    /** Takes what a check reads of a shard's history. */
    ToldEvents.Reader history(final int shardId)
    {
        return shard(shardId).told.reader("the history");
    }

    /** Fails if the witness was started and has not heard of an event, as a deaf one would prove nothing. */
    void awaitEvent(final int shardId, final long eventSeq) throws InterruptedException
    {
        final boolean hasHeard = driver == null || new Patience(PATIENCE, POLL_MS).await(() ->
            shard(shardId).feeds.values().stream().anyMatch(feed -> feed.counters().eventSeq() >= eventSeq));
        if (!hasHeard || failure != null)
        {
            throw new IllegalStateException("the witness did not follow shard " + shardId + " up to event " +
                eventSeq + (failure == null ? "" : ": " + failure), failure);
        }
    }

    /** Reads all events that the running venue still has, and holds all that the witness has heard against them. */
    public void readFinalHistory() throws InterruptedException
    {
        for (int shardId = 0; driver != null && shardId < venue.shardCount(); shardId++)
        {
            final ToldEvents told = shard(shardId).told;
            final List<ToldEvents.Span> spans = told.spans();
            final ToldEvents.Reader history = history(shardId);
            final EventFeed feed = open(venue.shard(shardId).members(), history);
            try
            {
                final Patience patience = new Patience(PATIENCE, 1);
                while (!(feed.isLive() && history.lacks(spans).isEmpty()) && !patience.isOver())
                {
                    if (feed.doWork() == 0)
                    {
                        patience.pause();
                    }
                    else if (!feed.isLive())
                    {
                        patience.renew();
                    }
                }
            }
            finally
            {
                feed.onClose();
            }
            history.lacks(spans).forEach(told::countVanished);
            awaitEvent(shardId, feed.counters().eventSeq());
        }
    }

    /** The events that were found lost since the last call. */
    public Violations takeLost()
    {
        final Violations lost = new Violations();
        shards.forEach((id, shard) ->
            lost.addAll(shard.told.takeLost(), shards.size() == 1 ? "" : "shard " + id + ": "));
        return lost;
    }

    @Override
    public void close()
    {
        isClosed = true;
        if (driver != null)
        {
            Threads.await(() -> thread.join(PATIENCE.toMillis()));
            shards.values().forEach(shard -> shard.feeds.values().forEach(EventFeed::onClose));
            driver.close();
        }
    }
}

package io.gavel.gateway.itch;

import io.gavel.format.UnknownFormatException;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventFeed;
import io.gavel.gateway.feed.FeedDriver;
import io.gavel.gateway.http.RestRequest;
import io.gavel.gateway.http.Route;
import io.gavel.gateway.republish.Json;
import io.gavel.http.ApiException;
import io.gavel.monitoring.Meters;
import io.gavel.process.AgentThread;
import io.gavel.settings.GatewayConfigurationException;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;
import io.netty.util.concurrent.DefaultThreadFactory;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.SystemNanoClock;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * A gateway's line of the ITCH feed. It follows the venue on a thread of its own, from a checkpoint of its own, so that
 * its pace holds no other client up. A line that is not configured does nothing, and its metrics stay 0.
 */
public final class ItchLine implements AutoCloseable
{
    private static final System.Logger LOGGER = System.getLogger(ItchLine.class.getName());

    // Only a replay gives the session that other lines have, so it is worth a minute or so.
    private static final long REPLAY_MAX_BYTES = 1L << 30;
    private static final long CHECKPOINT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final ThreadFactory WRITERS = new DefaultThreadFactory("itch-checkpoint", true);

    private final ItchCounters counters = new ItchCounters();
    private final ItchSettings settings;
    private final Path directory;
    private ItchCheckpoint from;
    private ItchPublisher publisher;
    private AgentThread runner;
    private volatile Checkpoint stored;
    private volatile long checkpointDueNs;

    /**
     * Reads the checkpoint, if there is to be a feed. It writes and sends nothing yet.
     *
     * @throws UnknownFormatException where the checkpoint has another format version.
     */
    public ItchLine(final ItchSettings settings, final Path directory)
    {
        this.settings = settings;
        this.directory = directory;
        if (settings.isEnabled())
        {
            from = ItchCheckpoint.read(directory);
            stored = from.place();
        }
    }

    /**
     * Opens the sockets, and begins to follow the venue.
     *
     * @throws GatewayConfigurationException where a socket cannot be had.
     */
    public void start(
        final FeedDriver driver,
        final Members members,
        final ArchiveCredentials credentials,
        final BooleanSupplier isLeaderless)
    {
        if (settings.isEnabled())
        {
            if (!settings.hasRecovery())
            {
                LOGGER.log(Level.WARNING, "ITCH: a receiver that misses a message must wait for the next day: set " +
                    ItchSettings.REQUEST_PORT + " and " + ItchSettings.SNAPSHOT_PORT);
            }
            publisher = new ItchPublisher(settings, SystemNanoClock.INSTANCE, from, counters);
            publisher.leaderless(isLeaderless);
            final EventFeed feed = new EventFeed(new EventFeed.Context()
                .aeron(driver.aeron()).members(members).credentials(credentials).listener(publisher).from(stored)
                .beginWithSnapshot(REPLAY_MAX_BYTES).resumeWhenPurged().stopOnFailure());
            from = null;
            checkpointDueNs = System.nanoTime() + CHECKPOINT_INTERVAL_NS;
            runner = new AgentThread(driver.feedsReader(publisher.sleeper()).sleepMinMs(1),
                (error) -> LOGGER.log(Level.ERROR, "ITCH thread", error), new LineAgent(feed));
            runner.start();
        }
    }

    /** Where in the events a restart would go on. It is the largest long where there is no feed. */
    public long position()
    {
        return settings.isEnabled() ? stored.position() : Long.MAX_VALUE;
    }

    /** False once its thread has ended. */
    public boolean isAlive()
    {
        return null == runner || !runner.isClosed();
    }

    /** A clause for an operator, if its thread has ended or is blocked. */
    public Optional<String> problem()
    {
        return Optional.ofNullable(runner).flatMap(AgentThread::problem);
    }

    /** The route of the directory, with the feed's addresses. */
    public Route route()
    {
        return Route.get("/v1/itch", this::answer);
    }

    private CompletableFuture<String> answer(final RestRequest request)
    {
        if (!isAlive())
        {
            throw new ApiException(503, "ITCH_FEED_ENDED", "the ITCH feed has ended: use another gateway");
        }
        return null == publisher ?
            CompletableFuture.completedFuture(Json.object((json) -> json.writeBooleanProperty("enabled", false))) :
            publisher.directory().thenApplyAsync(Json::object, request.eventLoop());
    }

    /** Adds its metrics. */
    public void register(final Meters meters)
    {
        counters.register(meters);
    }

    /** Writes no last checkpoint: the replay from the one before fills the store for retransmission again. */
    @Override
    public void close()
    {
        CloseHelper.quietClose(null == runner ? publisher : runner);
    }

    private void store(final ItchCheckpoint checkpoint)
    {
        final long startNs = System.nanoTime();
        try
        {
            checkpoint.write(directory);
            stored = checkpoint.place();
        }
        catch (final IOException | RuntimeException e)
        {
            counters.checkpointFailures.incrementAndGet();
            LOGGER.log(Level.WARNING, directory.resolve(ItchCheckpoint.FILE_NAME) + " cannot be written (" +
                e.getMessage() + "): a restart takes longer until it can; make room on its disk");
        }
        // A tenth of the time at most, however large the books are.
        checkpointDueNs = System.nanoTime() + Math.max(CHECKPOINT_INTERVAL_NS, 9 * (System.nanoTime() - startNs));
    }

    private final class LineAgent implements Agent
    {
        private final EventFeed feed;
        private CompletableFuture<Void> storing = CompletableFuture.completedFuture(null);

        LineAgent(final EventFeed feed)
        {
            this.feed = feed;
        }

        @Override
        public void onStart()
        {
            feed.onStart();
        }

        // A checkpoint waits until all its messages are sent, as nobody could ask for them after a restart.
        @Override
        public int doWork()
        {
            final boolean isCheckpointDue = storing.isDone() && System.nanoTime() - checkpointDueNs >= 0;
            if (isCheckpointDue && !publisher.hasUnsent())
            {
                beginCheckpoint();
            }
            return (isCheckpointDue || publisher.isBackPressured() ? 0 : pollEvents()) + publisher.doWork();
        }

        // A half-translated event must reach neither the wire nor a checkpoint.
        private int pollEvents()
        {
            try
            {
                return feed.doWork();
            }
            catch (final RuntimeException e)
            {
                throw 0 == feed.counters().listenerErrors() ? e :
                    new AgentTerminationException("the ITCH feed ends, as an event could not be translated", e);
            }
        }

        private void beginCheckpoint()
        {
            checkpointDueNs = System.nanoTime() + CHECKPOINT_INTERVAL_NS;
            if (null != publisher.state().name && !feed.checkpoint().equals(stored))
            {
                final ItchCheckpoint copy = new ItchCheckpoint(feed.checkpoint(), new SessionState(publisher.state()));
                storing = CompletableFuture.runAsync(() -> store(copy), (task) -> WRITERS.newThread(task).start());
            }
        }

        @Override
        public void onClose()
        {
            feed.onClose();
            publisher.close();
            storing.join();
        }

        @Override
        public String roleName()
        {
            return publisher.roleName();
        }
    }
}

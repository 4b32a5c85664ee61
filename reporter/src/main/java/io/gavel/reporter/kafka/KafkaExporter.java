package io.gavel.reporter.kafka;

import io.gavel.events.EventSource;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.monitoring.Meters;
import io.gavel.monitoring.Monitored;
import io.gavel.process.Threads;
import io.gavel.venue.Sleeper;
import org.apache.kafka.common.KafkaException;

import java.lang.System.Logger.Level;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Writes each event to Kafka exactly once, on a thread of its own. All of its state is in Kafka, so any process can
 * take over, which fences the one before. It waits for a broker or a venue that is away.
 */
public final class KafkaExporter implements Monitored, AutoCloseable
{
    private static final System.Logger LOGGER = System.getLogger(KafkaExporter.class.getName());
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long CLOSE_TIMEOUT_MS = 3_000;

    private final Context context;
    private final Topics topics;
    private final ExportProgress progress = new ExportProgress(InstantSource.system());
    private final Thread thread = new Thread(this::run, "kafka-export");
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private volatile boolean isRunning = true;

    /** What an export needs. A source and brokers are required. */
    public static final class Context
    {
        EventSource source;
        String bootstrap;
        Properties clientProperties = new Properties();
        String prefix = "gavel";
        int partitions;
        int replicas;
        long skipAfterSeq = -1;
        LongSupplier venueId = () -> 0;
        // Negative where the topics may have any shard's events.
        int shardId = -1;
        IntSupplier shardOfSource = () -> -1;

        /** Must stop at a restore. To allow a skip, it gives a snapshot to a listener that bridges a purge. */
        public Context source(final EventSource events)
        {
            source = events;
            return this;
        }

        /** Tells whose events the source has, before anybody is fenced. It may wait, and gives 0 for no id. */
        public Context venueId(final LongSupplier ofSource)
        {
            venueId = ofSource;
            return this;
        }

        /**
         * Keeps the topics for one shard. The export stops before it touches them where the source is another shard,
         * and at any event that says so.
         *
         * @param ofSource may wait.
         */
        public Context shard(final int id, final IntSupplier ofSource)
        {
            shardId = id;
            shardOfSource = ofSource;
            return this;
        }

        void checkShard(final int actualId)
        {
            if (shardId >= 0 && actualId != shardId)
            {
                throw new ExportException("the topics of " + prefix + " are for shard " + shardId + ", and these " +
                    "nodes " +
                    "are shard " + actualId + ": start the exporter again, and it takes that shard's topics");
            }
        }

        /** Brokers, as {@code host:port,host:port}. */
        public Context bootstrap(final String servers)
        {
            bootstrap = servers;
            return this;
        }

        /** Properties of Kafka's clients, such as those of TLS and SASL. */
        public Context clientProperties(final Properties properties)
        {
            clientProperties = properties;
            return this;
        }

        /** Names the topics and the transactional id. */
        public Context prefix(final String name)
        {
            prefix = name;
            return this;
        }

        /** Of each topic of events. 0 takes a topic as it is, and gives a new one 8. */
        public Context partitions(final int count)
        {
            partitions = count;
            return this;
        }

        /** Of each partition. 0 takes a topic as it is, and gives a new one 3, or the brokers' default if more. */
        public Context replicas(final int count)
        {
            replicas = count;
            return this;
        }

        /** Allows one gap: where the events right after this one are purged. Negative allows none. */
        public Context skipAfter(final long eventSeq)
        {
            skipAfterSeq = eventSeq;
            return this;
        }
    }

    /**
     * An exporter that has not started.
     *
     * @throws IllegalArgumentException where brokers or properties are wrong.
     */
    public KafkaExporter(final Context context)
    {
        Objects.requireNonNull(context.source, "source");
        Objects.requireNonNull(context.bootstrap, "bootstrap");
        this.context = context;
        topics = new Topics(context);
        thread.setDaemon(true);
    }

    /**
     * Takes the export over.
     *
     * @return completes once this is closed. Where it stops by itself, it fails with an {@link ExportException}, or
     *     with what the source threw.
     */
    public CompletableFuture<Void> start()
    {
        thread.start();
        return end;
    }

    private void run()
    {
        try
        {
            while (isRunning)
            {
                exportUntilFailure();
            }
            end.complete(null);
        }
        catch (final RuntimeException | Error e)
        {
            end.completeExceptionally(e);
        }
    }

    private void exportUntilFailure()
    {
        try (ExportSession session = new ExportSession(context, topics, progress))
        {
            session.open();
            final Sleeper sleeper = new Sleeper();
            while (isRunning)
            {
                sleeper.idle(session.doWork());
            }
            session.commitWholeBatches();
        }
        catch (final KafkaException e)
        {
            progress.onFailure();
            final String cause = KafkaFailures.describe(e);
            if (KafkaFailures.isRefusal(e))
            {
                throw new ExportException("Kafka at " + context.bootstrap + " refuses the export: " + cause);
            }
            if (isRunning)
            {
                LOGGER.log(Level.WARNING, "kafka export: waiting for Kafka at " + context.bootstrap + ": " + cause);
                LockSupport.parkNanos(RETRY_NS);
            }
        }
    }

    /** Of the last event that is committed in Kafka; -1 until Kafka has told it. */
    public long eventSeq()
    {
        final Checkpoint committed = progress.committed;
        return null == committed ? -1 : committed.eventSeq();
    }

    /** Where the next exporter would go on in the venue's recording; -1 until Kafka has told it. */
    public long position()
    {
        final Checkpoint committed = progress.committed;
        return null == committed ? -1 : committed.position();
    }

    @Override
    public boolean isLive()
    {
        return !end.isDone();
    }

    @Override
    public boolean isReady()
    {
        return isLive() && progress.isLive;
    }

    @Override
    public void register(final Meters meters)
    {
        progress.register(meters);
    }

    /** Commits what it has. A broker that does not answer is waited for three seconds. */
    @Override
    public synchronized void close()
    {
        isRunning = false;
        LockSupport.unpark(thread);
        Threads.await(() ->
        {
            thread.join(CLOSE_TIMEOUT_MS);
            thread.interrupt();
            thread.join(CLOSE_TIMEOUT_MS);
        });
        topics.close();
    }
}

package io.gavel.reporter;

import io.gavel.database.Database;
import io.gavel.events.EventSource;
import io.gavel.events.LostEventsException;
import io.gavel.events.PurgedEventsException;
import io.gavel.events.RestorePolicy;
import io.gavel.format.Directories;
import io.gavel.format.Disks;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventFeed;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.FeedCounters;
import io.gavel.gateway.feed.FeedDriver;
import io.gavel.gateway.feed.FeedPace;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.projection.Projection;
import io.gavel.gateway.projection.Retention;
import io.gavel.monitoring.Meters;
import io.gavel.monitoring.Monitored;
import io.gavel.process.Threads;
import io.gavel.reporter.ledger.Ledger;
import io.gavel.threads.VitalThreads;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.ConsumerPlace;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.Members;
import io.gavel.venue.NamedConsumer;
import org.agrona.CloseHelper;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Follows a venue's events into a ledger, and writes each day's files. It only reads the nodes' archives, so trading
 * never waits for it. It skips no event: where it can't have the next one, it stops.
 */
public final class Reporter implements Monitored, AutoCloseable
{
    /** The folder of the days' files, in the reporter's directory. */
    public static final String DAYS = "days";

    private static final System.Logger LOGGER = System.getLogger(Reporter.class.getName());
    private static final Retention EVENTS_KEPT = new Retention(30, 16L << 30);
    private static final long FILING_INTERVAL_MS = 500;
    private static final long FILING_RETRY_NS = TimeUnit.SECONDS.toNanos(30);

    private final Context context;
    private final CompletableFuture<String> stopped = new CompletableFuture<>();
    private final ScheduledExecutorService filing =
        Executors.newSingleThreadScheduledExecutor(Threads.daemons("day-files"));
    private FileChannel lock;
    private DayFiles dayFiles;
    private FeedDriver driver;
    private Ledger ledger;
    private NamedConsumer consumer;
    private volatile FeedCounters counters = new FeedCounters();
    private volatile boolean isFilingFailed;
    private long filedSeq = -1;
    private long filingTriedNs;

    /** What a reporter needs: a directory, and a venue or another source of events. */
    public static final class Context
    {
        private Path directory;
        private Reports reports;
        private Members members;
        private ArchiveCredentials credentials;
        private EventSource source;
        private String consumer;
        private Retention eventsKept = Retention.DEFAULT;
        private long freeBytesMin;
        private Duration commitInterval = Duration.ofMillis(500);

        /** Has the days' files, and by default the ledger. One reporter at a time may use it. */
        public Context directory(final Path path)
        {
            directory = path;
            return this;
        }

        /** Keeps the ledger in PostgreSQL: see {@link Reports#at}. */
        public Context database(final String url)
        {
            reports = Reports.at(url);
            return this;
        }

        Context database(final Database database)
        {
            reports = new Reports(database, null);
            return this;
        }

        public Context venue(final Members nodes, final ArchiveCredentials follower)
        {
            members = nodes;
            credentials = follower;
            return this;
        }

        /** In place of a venue. */
        public Context source(final EventSource events)
        {
            source = events;
            return this;
        }

        /** The name under which the nodes keep what it has not stored; null for one from machine and directory. */
        public Context consumer(final String name)
        {
            consumer = name;
            return this;
        }

        /** How long the events behind {@code orders} and {@code surveillance} stay; by default 30 days and 16 GiB. */
        public Context eventsKept(final Retention limits)
        {
            eventsKept = limits;
            return this;
        }

        /** How far reports may be behind the events that have come. */
        public Context commitInterval(final Duration interval)
        {
            commitInterval = interval;
            return this;
        }

        /** It waits while its directory's disk has less room, which a node on that disk may need. */
        public Context freeBytesMin(final long bytes)
        {
            freeBytesMin = bytes;
            return this;
        }
    }

    private Reporter(final Context context)
    {
        this.context = context;
    }

    /** Starts one, which waits for a venue or a database that is away. */
    public static Reporter launch(final Context context) throws IOException
    {
        final Reporter reporter = new Reporter(context);
        try
        {
            reporter.start();
            return reporter;
        }
        catch (final IOException | RuntimeException e)
        {
            reporter.close();
            throw e;
        }
    }

    private void start() throws IOException
    {
        final Path directory = Directories.createForData(context.directory);
        lock = FileChannel.open(directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (null == lock.tryLock())
        {
            throw new IOException("another reporter uses " + directory);
        }
        Ledger.prepare(reports().database());
        dayFiles = new DayFiles(reports(), directory.resolve(DAYS), this::checkRoom);
        driver = null == context.source ? new FeedDriver(DriverDirectory.create(), "gavel-reporter") : null;
        final EventSource source = null == driver ? context.source : this::follow;
        ledger = new Ledger(reports().database(), (from, listener) -> withoutGaps(source.apply(from, listener)),
            context.commitInterval, new Surroundings());
        ledger.refusal().thenAccept(refusal -> stopped.complete(refusal.getMessage()));
        if (null != driver)
        {
            driver.feedsUnhurried(ledger.sleeper());
            consumer = NamedConsumer.ofEvents(driver.aeron(), context.members, context.credentials,
                ConsumerPlace.nameOf(context.consumer, "reporter", directory), ledger::position);
        }
        if (null != consumer)
        {
            consumer.watchDisk(this::isDiskLow);
        }
        VitalThreads.repeat(filing, this::file, 0, FILING_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    /** Only a blank ledger takes a snapshot, and only in place of events that are purged. */
    private Projection.Stream follow(final Checkpoint from, final EventListener listener)
    {
        final EventFeed.Context feed = new EventFeed.Context().aeron(driver.aeron()).members(context.members)
            .credentials(context.credentials).from(from).nodesMax(1).onRestore(RestorePolicy.STOP).listener(listener)
            .stopWhenPurged().pace(FeedPace.UNHURRIED);
        final EventFeed events =
            new EventFeed(listener.takesSnapshot() ? feed.beginWithPrivateSnapshot(Long.MAX_VALUE) : feed);
        counters = events.counters();
        return Projection.Stream.of(events);
    }

    /** The same stream, which stops the reporter where it can't give the next event. */
    private Projection.Stream withoutGaps(final Projection.Stream stream)
    {
        return new Projection.Stream()
        {
            @Override
            public int poll()
            {
                try
                {
                    return stream.poll();
                }
                catch (final PurgedEventsException e)
                {
                    throw stop("the nodes have purged the events behind " + e.place().eventSeq());
                }
                catch (final LostEventsException e)
                {
                    // Only a restore tells its epoch.
                    throw 0 == e.lost().epoch() ? stop("the nodes have other events than the ledger") : e;
                }
            }

            @Override
            public Checkpoint reached()
            {
                return stream.reached();
            }

            @Override
            public void close()
            {
                counters = new FeedCounters();
                stream.close();
            }
        };
    }

    private RuntimeException stop(final String cause)
    {
        final String sentence = cause + ". The reporter skips nothing, so it stops. What it has stays readable. " +
            "To go on from the venue's balances, start it with a new directory and database";
        stopped.complete(sentence);
        return new CancellationException(sentence);
    }

    private void file()
    {
        final long eventSeq = ledger.eventSeq();
        final boolean isDue = isFilingFailed ? System.nanoTime() - filingTriedNs > FILING_RETRY_NS :
            eventSeq > 0 && eventSeq != filedSeq;
        try
        {
            if (isDue)
            {
                checkRoom();
                dayFiles.writeDue();
                filedSeq = eventSeq;
                isFilingFailed = false;
            }
        }
        catch (final IOException | RuntimeException e)
        {
            isFilingFailed = true;
            filingTriedNs = System.nanoTime();
            LOGGER.log(filing.isShutdown() ? System.Logger.Level.DEBUG : System.Logger.Level.ERROR,
                "a day's files are not written yet: " + e.getMessage());
        }
    }

    // Below 5%, as for a node, or some time before it has to wait.
    private boolean isDiskLow()
    {
        final File disk = context.directory.toFile();
        return disk.getUsableSpace() < Math.max(0.05 * disk.getTotalSpace(), 1.5 * context.freeBytesMin);
    }

    private void checkRoom()
    {
        final Optional<String> lack = lackOfRoom();
        if (lack.isPresent())
        {
            throw new IllegalStateException(lack.get());
        }
    }

    private Optional<String> lackOfRoom()
    {
        return context.directory.toFile().getUsableSpace() >= context.freeBytesMin ? Optional.empty() : Optional.of(
            "the disk of " + context.directory + " has less than " + (context.freeBytesMin >> 20) + " MiB free");
    }

    /** Reads what this one writes. */
    public Reports reports()
    {
        return null == context.reports ? Reports.at(context.directory.toAbsolutePath().toString()) : context.reports;
    }

    /** Of the last event that is committed. */
    public long eventSeq()
    {
        return ledger.eventSeq();
    }

    /** Of the last event that is committed. */
    public int epoch()
    {
        return ledger.epoch();
    }

    /** How many days have their files. */
    public int filedDays()
    {
        return dayFiles.filedDayId();
    }

    /** Completes with the reason once it can never go on. The process should end then. */
    public CompletionStage<String> stopped()
    {
        return stopped;
    }

    /** One that waits for another to stop writing to their database is not ready. */
    @Override
    public boolean isReady()
    {
        return (null == driver || FeedState.LIVE == counters.state()) && problems().isEmpty();
    }

    @Override
    public List<String> problems()
    {
        final List<String> problems = new ArrayList<>();
        if (stopped.isDone())
        {
            problems.add("it has stopped, and its log says why");
        }
        Disks.problem(context.directory).or(this::lackOfRoom).ifPresent(problems::add);
        ledger.problem().ifPresent(problems::add);
        if (isFilingFailed)
        {
            problems.add("a day's files are not written yet");
        }
        if (null != driver && !ledger.isStandingBy())
        {
            counters.problem().ifPresent(problems::add);
        }

        return problems;
    }

    @Override
    public void register(final Meters meters)
    {
        ledger.register(meters);
        FeedCounters.register(meters, () -> counters);
        meters.disk(context.directory.toFile());
        meters.gauge("gavel_reporter_filed_folders", "Days whose files are written.", this::filedDays);
    }

    @Override
    public void close()
    {
        filing.shutdownNow();
        // The lock must outlast the thread that writes into the directory.
        Threads.await(() -> filing.awaitTermination(10, TimeUnit.SECONDS));
        CloseHelper.quietCloseAll(ledger, consumer, driver, lock);
    }

    private final class Surroundings implements Ledger.Surroundings
    {
        @Override
        public Retention eventsKept()
        {
            return context.eventsKept.orElse(EVENTS_KEPT, true);
        }

        @Override
        public int filedDayId()
        {
            return filedDays();
        }

        @Override
        public void checkRoom()
        {
            Reporter.this.checkRoom();
        }

        @Override
        public RuntimeException stop(final String cause)
        {
            return Reporter.this.stop(cause);
        }
    }
}

package io.gavel.cluster.retention;

import io.aeron.Aeron;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.MediaDriver;
import io.aeron.exceptions.AeronException;
import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeRetention;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.cluster.duty.DriverCounters;
import io.gavel.cluster.duty.MappedClient;
import io.gavel.cluster.logon.ArchiveAdditions;
import io.gavel.cluster.storage.NodeFormat;
import io.gavel.cluster.storage.NodeStorage;
import io.gavel.cluster.storage.Recording;
import io.gavel.cluster.storage.StorageException;
import io.gavel.monitoring.Meters;
import io.gavel.process.Threads;
import io.gavel.threads.VitalThreads;
import io.gavel.venue.ConsumerCalls;
import io.gavel.venue.ConsumerPlace;
import io.gavel.venue.LogProgress;
import org.agrona.CloseHelper;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Keeps a node's disk within its limits. Three duties run beside the node, so that none waits for another: asking for
 * snapshots, deleting, and copying to the cold directory. Each node decides for itself, and nothing is replicated.
 */
public final class Retention implements ArchiveAdditions, AutoCloseable
{
    private static final long TICK_MS = 250;
    private static final long ASK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long ASK_ORIGIN_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    // Consumers get so long to report to a venue that was down for longer than they may be silent.
    private static final long GRACE_MS = TimeUnit.MINUTES.toMillis(10);
    // The archive may be amid a change of its catalog, or of the very recording.
    private static final int FAILURES_TOLERATED = 8;

    /** What retention reads of its node, and tells it. */
    public record Node(MediaDriver.Context driver, ConsensusModule.Context module, BooleanSupplier isElected,
        LongSupplier eventsRecorded, LongSupplier logServed, Runnable onSnapshotsDropped)
    {
    }

    private interface Duty
    {
        void run() throws IOException;
    }

    private final NodeContext context;
    private final NodeRetention settings;
    private final NodeFormat format;
    private final Consumer<String> warnings;
    private final ConsumerTable consumers;
    private final boolean hadConsumers;
    private final Peers peers;
    private final ArchivePurge purge;
    private final SnapshotTrigger snapshots;
    private final ColdEvents cold;
    private final Map<String, String> failures = new ConcurrentHashMap<>();
    private final Set<String> warned = new HashSet<>();
    private final long startMs = System.currentTimeMillis();
    private LongSupplier logTimeMs = System::currentTimeMillis;
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(3, Threads.daemons("retention"));
    private AtomicCounter commitPosition;
    private AtomicCounter controlToggle;
    private volatile Node node;
    private volatile NodeStorage storage;
    private volatile RetentionPlan plan = new RetentionPlan(0, 0, 0);
    private volatile boolean isNewVenue;
    private MappedClient client;
    private long askedNs = System.nanoTime();
    private boolean isIdleTold;

    /**
     * Reads what the directories know of consumers and cold events, and does nothing yet.
     *
     * @throws StorageException where one can't be read.
     */
    public Retention(final NodeContext context, final NodeFormat format, final Consumer<String> warnings)
    {
        this.context = context;
        this.format = format;
        this.warnings = warnings;
        settings = context.retention();
        format.openOriginIfBlank();
        isNewVenue = format.isNewVenue();
        consumers = new ConsumerTable(context.dataDir().toPath().resolve("consumers"));
        hadConsumers = !consumers.consumers().isEmpty();
        peers = new Peers(context, consumers);
        purge = new ArchivePurge(context.dataDir().toPath(), settings.limits(), this::aeron, warnings);
        snapshots = new SnapshotTrigger(settings.snapshots(), startMs);
        cold = null == settings.coldDir() ? null : new ColdEvents(context, this::aeron, warnings);
    }

    /** Before the start: gives the clock that stamps snapshots, in milliseconds. */
    public void timeSnapshotsBy(final LongSupplier clockMs)
    {
        logTimeMs = clockMs;
    }

    /** Begins the duties. */
    public void start(final Node launched)
    {
        commitPosition = DriverCounters.of(launched.driver, launched.module.commitPositionCounter());
        controlToggle = DriverCounters.of(launched.driver, launched.module.controlToggleCounter());
        node = launched;
        // So that its first status does not show an empty log.
        storage = purge.readIfPossible();
        schedule("snapshots can't be asked for", this::askForSnapshot);
        schedule("nothing is deleted", this::delete);
        if (null != cold)
        {
            schedule("old events stay in the data directory",
                () -> cold.poll(() -> consumers.needed(ConsumerPlace::eventPosition)));
        }
    }

    private void schedule(final String harm, final Duty duty)
    {
        final int[] failed = {0};
        VitalThreads.repeat(threads, () ->
        {
            try
            {
                duty.run();
                failed[0] = 0;
                failures.remove(harm);
            }
            catch (final IOException | RuntimeException | OutOfMemoryError e)
            {
                final String sentence = harm + ": " + (e instanceof StorageException ? e.getMessage() : e.toString());
                if (++failed[0] > FAILURES_TOLERATED && null == failures.put(harm, sentence))
                {
                    warnings.accept(sentence);
                }
            }
        }, TICK_MS, TICK_MS, TimeUnit.MILLISECONDS);
    }

    // Most nodes never need a client of their own, and it has a thread.
    private synchronized Aeron aeron()
    {
        if (null == node || threads.isShutdown())
        {
            throw new AeronException("the node starts or stops");
        }
        if (null == client)
        {
            client = new MappedClient(new Aeron.Context().aeronDirectoryName(node.module.aeronDirectoryName())
                .clientName("retention").epochClock(node.module.epochClock()),
                (error) -> warnings.accept("retention: " + error));
        }
        return client.aeron();
    }

    private boolean isOn()
    {
        return settings.limits().isOn(isNewVenue);
    }

    private void askForSnapshot()
    {
        if (null != storage && (isOn() || settings.namesSnapshots()))
        {
            snapshots.poll(controlToggle, commitPosition.get(), logTimeMs.getAsLong());
        }
    }

    private void delete() throws IOException
    {
        final long nowMs = System.currentTimeMillis();
        consumers.save(nowMs, false);
        final NodeStorage found = purge.read();
        if (null != found && null != found.newestSnapshot())
        {
            snapshots.onSnapshot(found.newestSnapshot().logPosition(), ArchivePurge.timeMs(found.newestSnapshot()));
        }
        storage = found;
        learnOrigin();
        // An election cuts and replays the log.
        if (null == found || !node.isElected.getAsBoolean() || !isOn())
        {
            return;
        }
        if (nowMs - startMs > Math.min(GRACE_MS, settings.holdAgeMs()))
        {
            consumers.expire(settings.holdAgeMs(), nowMs).forEach((name) ->
                warnings.accept("consumer " + name + " is forgotten after " + NodeSetting.HOLD_AGE.key()));
        }
        plan = purge.plan(commitPosition.get(), node.eventsRecorded.getAsLong());
        apply(found);
        warnOfConsumers();
    }

    private void apply(final NodeStorage found) throws IOException
    {
        final Recording events = found.catalog().events();
        final long eventsFrom = null == cold ? plan.eventsFrom() : cold.save(events, plan.eventsFrom());
        if (plan.logFrom() > found.log().startPosition() || eventsFrom > events.startPosition() ||
            null != cold && cold.wanted() > firstEventPosition(events.startPosition()))
        {
            askPeers(ASK_INTERVAL_NS);
        }
        final long holdBytes = settings.limits().holdBytes();
        final long logNeeded = Math.min(peers.logNeeded(), consumers.needed(ConsumerPlace::logPosition));
        // Consumers read the cold files, and hold those.
        final long eventsNeeded = Math.min(
            peers.eventsNeeded(), null == cold ? consumers.needed(ConsumerPlace::eventPosition) : Long.MAX_VALUE);
        if (node.isElected.getAsBoolean() && purge.apply(plan, RetentionPlan.held(plan.logFrom(), logNeeded, holdBytes),
            Math.min(eventsFrom, RetentionPlan.held(plan.eventsFrom(), eventsNeeded, holdBytes))))
        {
            node.onSnapshotsDropped.run();
        }
    }

    private void askPeers(final long intervalNs)
    {
        if (System.nanoTime() - askedNs >= intervalNs)
        {
            peers.ask(this::aeron, () -> !threads.isShutdown());
            askedNs = System.nanoTime();
        }
    }

    // The nodes that saw the venue begin know that it is new, and one that came later asks them.
    private void learnOrigin()
    {
        isNewVenue = isNewVenue || format.isNewVenue();
        // One of its consumers may have been forgotten while it was down.
        if ((!isNewVenue || hadConsumers) && !peers.haveAllAnswered())
        {
            askPeers(ASK_ORIGIN_INTERVAL_NS);
        }
        if (!isNewVenue && format.isOriginOpen())
        {
            if (peers.isNewVenue())
            {
                format.markNewVenue();
                isNewVenue = true;
            }
            else if (peers.haveAllAnswered() && node.eventsRecorded.getAsLong() > 0)
            {
                format.closeOrigin();
            }
        }
        if (!isOn() && !isIdleTold && !settings.idleKeys().isEmpty() && peers.haveAllAnswered() &&
            commitPosition.get() > 0 && node.eventsRecorded.getAsLong() > 0)
        {
            isIdleTold = true;
            warnings.accept("nothing is deleted by " + String.join(", ", settings.idleKeys()) + " until " +
                NodeSetting.RETENTION.key() + "=on");
        }
    }

    private void warnOfConsumers()
    {
        final Set<String> now = new HashSet<>();
        for (final RetentionStatus.Reader reader : status().consumers())
        {
            final String warning = reader.warning(settings.limits().holdBytes());
            final String key = reader.place().name() + " " + reader.isLost();
            if (!warning.isEmpty() && now.add(key) && warned.add(key))
            {
                warnings.accept(warning);
            }
        }
        warned.retainAll(now);
    }

    private RetentionStatus status()
    {
        final NodeStorage found = storage;
        // The service may have written the mark a moment ago.
        final boolean isOn = settings.limits().isOn(isNewVenue || format.isNewVenue());
        if (null == found)
        {
            return new RetentionStatus(isOn, 0, 0, 0, 0, 0, "", List.of());
        }
        final long logStart = found.log().startPosition();
        final long eventsStart = found.catalog().events().startPosition();
        final long first = firstEventPosition(eventsStart);
        final long eventsWanted = null == cold ? plan.eventsFrom() : cold.wanted();
        final List<RetentionStatus.Reader> readers = new ArrayList<>();
        for (final ConsumerTable.Row row : consumers.consumers())
        {
            final long events = row.place().eventPosition();
            final long log = row.place().logPosition();
            final long heldLog = ConsumerPlace.NO_LOG == log ? 0 : plan.logFrom() - Math.max(log, logStart);
            readers.add(new RetentionStatus.Reader(row.place(), Math.max(0, System.currentTimeMillis() - row.seenMs()),
                Math.max(0, node.eventsRecorded.getAsLong() - events),
                Math.max(0, Math.max(heldLog, eventsWanted - Math.max(events, first))),
                events > 0 && events < first || log > 0 && log < logStart, consumers.isDiskLow(row)));
        }
        return new RetentionStatus(isOn, logStart,
            Math.max(found.log().stopPosition(), commitPosition.get()), eventsStart, first,
            null == cold ? 0 : cold.directory().bytes(),
            failures.values().stream().findFirst().orElse(null == cold ? "" : cold.damage()), readers);
    }

    /** What the node keeps, and for whom, as a JSON object. */
    public ObjectNode jsonObject()
    {
        return status().json(settings.limits().holdBytes());
    }

    /** Adds the same as metrics. */
    public void register(final Meters meters)
    {
        RetentionStatus.register(meters, meters.perScrape(this::status));
    }

    @Override
    public String onConsumerCall(final String call, final boolean isOperator)
    {
        final String[] words = call.split(" ");
        final String origin = isNewVenue ? ConsumerCalls.NEW_VENUE : "upgraded";
        if (4 == words.length && ConsumerCalls.REPORT.equals(words[0]))
        {
            final ConsumerPlace place = new ConsumerPlace(words[1], Long.parseLong(words[2]), Long.parseLong(words[3]));
            final long nowMs = System.currentTimeMillis();
            if (!(isOperator ? consumers.report(place, nowMs) : consumers.reportAsFollower(place, nowMs)))
            {
                throw new IllegalArgumentException("it has " + consumers.consumers().size() +
                    " consumers already: drop one by ./gavel consumer forget");
            }
            return origin;
        }
        if (2 == words.length && ConsumerCalls.LOW_DISK.equals(words[0]))
        {
            consumers.onLowDisk(words[1]);
            return origin;
        }
        if (ConsumerCalls.PROGRESS.equals(call))
        {
            return origin + progress().map((found) -> "\n" + found.line()).orElse("");
        }
        if (!isOperator)
        {
            throw new IllegalArgumentException("only an operator may do that");
        }
        if (2 == words.length && ConsumerCalls.FORGET.equals(words[0]))
        {
            consumers.forget(words[1], System.currentTimeMillis());
            return origin;
        }
        if (ConsumerCalls.LIST.equals(call))
        {
            return origin + "\n" + String.join("\n", consumers.lines());
        }
        throw new IllegalArgumentException("expected a report, forget or list");
    }

    // Empty while the log is not being recorded, as in an election.
    private Optional<LogProgress> progress()
    {
        final NodeStorage found = storage;
        if (null == found || null == found.log())
        {
            return Optional.empty();
        }
        final CountersReader counters = node.driver.countersManager();
        final int id = RecordingPos.findCounterIdByRecording(counters, found.log().recordingId(), Aeron.NULL_VALUE);
        return CountersReader.NULL_COUNTER_ID == id ? Optional.empty() :
            Optional.of(new LogProgress(counters.getCounterValue(id), node.logServed.getAsLong()));
    }

    @Override
    public long firstEventPosition(final long recordingStart)
    {
        return null == cold ? recordingStart : cold.firstPosition(recordingStart);
    }

    @Override
    public Replay replay(final Request request)
    {
        return cold.replay(request);
    }

    /** Must come before the close of the node's driver. */
    @Override
    public void close()
    {
        // An interrupt would close the files that a duty is writing.
        threads.shutdown();
        CloseHelper.close(cold);
        try
        {
            if (threads.awaitTermination(10, TimeUnit.SECONDS))
            {
                consumers.save(System.currentTimeMillis(), true);
            }
        }
        catch (final IOException e)
        {
            warnings.accept("the newest places of the consumers are not saved: " + e);
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
        }
        synchronized (this)
        {
            CloseHelper.close(client);
        }
    }
}

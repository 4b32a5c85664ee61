package io.gavel.cluster.backup;

import io.aeron.Aeron;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterBackup;
import io.aeron.cluster.ClusterBackupMediaDriver;
import io.aeron.cluster.RecordingLog;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.gavel.cluster.CrashRecovery;
import io.gavel.cluster.NodeBuild;
import io.gavel.cluster.NodeException;
import io.gavel.cluster.config.BoundedEndpoint;
import io.gavel.cluster.config.DataDirectory;
import io.gavel.cluster.duty.DriverCounters;
import io.gavel.cluster.events.EventCopy;
import io.gavel.cluster.storage.BootMark;
import io.gavel.cluster.storage.DirectorySync;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeFormat;
import io.gavel.cluster.storage.StorageException;
import io.gavel.cluster.storage.TailRepair;
import io.gavel.engine.rule.Behaviour;
import io.gavel.packet.Packets;
import io.gavel.packet.Stalls;
import io.gavel.process.Startup;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.DriverFiles;
import io.gavel.venue.KnownMembers;
import io.gavel.venue.Members;
import java.io.File;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * A running copy of a venue: Aeron's {@link ClusterBackup} follows the Raft log and fetches the snapshots, and an
 * {@link EventCopy} follows the events. It copies what is committed only. After its own death it goes on where it was,
 * and after that of the node that it follows, from another one.
 *
 * <p>The directory has the form of a node's, and is locked like one. Each write is synced before it counts, so a power
 * cut takes nothing that the status has shown, that the nodes were told of, or that retention has relied on.
 *
 * <p>If the venue has gone back, it sets the copy aside and begins a new one: see {@link HistoryGuard}.
 */
public final class Backup implements AutoCloseable
{
    private static final int CONSENSUS_TERM_LENGTH = 64 * 1024;
    private static final long IMAGE_LIVENESS_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long COOL_DOWN_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long RESPONSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long PROGRESS_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long PARK_FIRST_NS = 100_000;
    private static final long PARK_MAX_NS = 1_000_000;
    private static final long RETENTION_MS = 250;
    private static final long WATCH_MS = 100;
    private static final int SYNC_DATA = 1;
    private static final String ANY_PORT = ":0";
    // The alias makes the recording look like a node's own.
    private static final String LOG_CHANNEL =
        "aeron:udp?alias=log|cc=cubic|so-sndbuf=512k|so-rcvbuf=512k|rcv-wnd=512k";

    private final BackupContext context;
    private final KnownMembers knownMembers;
    private final NodeFiles files;
    private final SetAsideCopies setAside;
    private final Stalls stalls = new Stalls();
    private final AtomicLong refusedFrames = new AtomicLong();
    private DataDirectory directory;
    private AgentRunner watchRunner;
    // From here on, the parts of one run. A copy that is set aside or mended gets a new run.
    private BootMark mark;
    private volatile BackupProgress progress;
    private HistoryGuard guard;
    private DriverDirectory driverDirectory;
    private ClusterBackupMediaDriver driver;
    private Aeron aeron;
    private EventCopy events;
    private AgentRunner eventsRunner;
    private volatile BackupRetention retention;
    private AgentRunner retentionRunner;
    private BackupStatus lastStatus;
    private volatile Throwable failure;
    private boolean isClosed;

    private Backup(final BackupContext context)
    {
        this.context = context;
        knownMembers = new KnownMembers(context.members());
        files = NodeFiles.ofLocked(context.dir().toPath());
        setAside = new SetAsideCopies(files.dir());
    }

    /**
     * Begins to copy, or goes on.
     *
     * @param context of the copy.
     * @return a copy that follows the venue as soon as it has found it.
     * @throws BackupException where the directory is in use, or this process cannot be reached.
     */
    public static Backup launch(final BackupContext context)
    {
        return Startup.orClose(new Backup(context.conclude()), Backup::start);
    }

    private void start()
    {
        final File dir = context.dir();
        if (!dir.isDirectory() && !dir.mkdirs())
        {
            throw new BackupException(dir + " cannot be made: name a directory that this user may write to");
        }
        new NodeFormat(dir.toPath(), NodeBuild.newestBehaviour()).check();
        try
        {
            directory = DataDirectory.lock(dir);
        }
        catch (final NodeException e)
        {
            throw new BackupException(dir + " is in use by a node or another backup: stop it, or name another " +
                "directory", e);
        }
        try
        {
            setAside.finishInterrupted();
            run();
        }
        catch (final IOException | StorageException e)
        {
            throw new BackupException("the copy in " + dir + " cannot be opened: " + e.getMessage(), e);
        }
        watchRunner = new AgentRunner(new SleepingMillisIdleStrategy(WATCH_MS), this::onEnd, null, new Watch());
        AgentRunner.startOnThread(watchRunner);
    }

    private void run() throws IOException
    {
        final NodeFormat format = new NodeFormat(files.dir(), NodeBuild.newestBehaviour());
        format.mark(Behaviour.FIRST);
        format.openOriginIfBlank();
        final CrashRecovery recovery = new CrashRecovery(directory, context.out());
        recovery.removeTraces();
        repairAfterPowerCut();
        driverDirectory = DriverDirectory.create();
        final String aeronDir = driverDirectory.path();
        driver = recovery.launch(() -> ClusterBackupMediaDriver.launch(
            driver(aeronDir), archive(aeronDir), clusterBackup(aeronDir)));
        DriverCounters.keepMapped(driver.mediaDriver().context(), driver.archive().context());
        sync();
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(aeronDir).errorHandler(this::onError));
        readPositions();
        final HistoryGuard runGuard = new HistoryGuard(context, aeron, progress::fail);
        guard = runGuard;
        progress.guardBy(guard);
        events = new EventCopy(localArchive().aeron(aeron).ownsAeronClient(false), idle(), context.members(),
            context.credentials(), progress::followedNode, context.host(), progress::fail)
            .admitting((archiveEndpoint) -> runGuard.admit(archiveEndpoint, false));
        eventsRunner = new AgentRunner(idle(), this::onEnd, null, events);
        retention = new BackupRetention(context, format, aeron, this::copied);
        retentionRunner =
            new AgentRunner(new SleepingMillisIdleStrategy(RETENTION_MS), this::onEnd, null, retention);
        AgentRunner.startOnThread(eventsRunner);
        AgentRunner.startOnThread(retentionRunner);
    }

    private void repairAfterPowerCut() throws IOException
    {
        final BootMark found = BootMark.read(files.dir());
        if (found.isAfterPowerCut())
        {
            context.out().println("the machine has booted since the backup last ran: it goes on behind what is whole");
            TailRepair.ofBackup(files);
        }
        // A process that was killed, or one of an older release, has left writes that are not synced.
        sync();
        found.begin(true);
        mark = found;
    }

    private void sync()
    {
        new DirectorySync(files.dir(), this::onEnd).now();
    }

    private void stop()
    {
        if (null != progress)
        {
            progress.guardBy(null);
        }
        // Aeron's backup goes first, as its thread may be comparing the copy by our client.
        CloseHelper.closeAll(retentionRunner, eventsRunner, null == driver ? null : driver.clusterBackup(), aeron,
            driver, driverDirectory);
        driver = null;
        driverDirectory = null;
        if (null != mark)
        {
            sync();
            mark.end();
            mark = null;
        }
    }

    /** Ends the run if its copy can't go on as it is, and starts the next one. Also notes the venue's time. */
    private final class Watch implements Agent
    {
        private final BackupClock clock = new BackupClock(files.dir());

        @Override
        public int doWork() throws IOException
        {
            final boolean isLost = null == failure && guard.hasVenueGoneBack();
            final Members members = knownMembers.get();
            if (isLost || null == failure && (guard.hasUnprovenSnapshot() || !members.equals(context.members())))
            {
                restart(isLost, members);
            }
            else if (null == failure && !DriverFiles.areWhole(driverDirectory))
            {
                context.out().println("the backup's shared memory was deleted: it goes on with new buffers");
                restart(false, members);
            }
            clock.poll(members, progress.followedNode());
            return 0;
        }

        @Override
        public String roleName()
        {
            return "backup-watch";
        }
    }

    private synchronized void restart(final boolean isLost, final Members members) throws IOException
    {
        lastStatus = copied();
        stop();
        context.members(members);
        if (isLost)
        {
            context.out().println("the venue has gone back: a new copy begins, and the old one is " + setAside.add());
        }
        else
        {
            TailRepair.dropUnreachedSnapshots(files);
        }
        run();
        lastStatus = null;
    }

    /** A driver of one thread, as a backup and the tools for copies have it. */
    static MediaDriver.Context driver(final String aeronDir, final IdleStrategy idle)
    {
        return Packets.ofReader(new MediaDriver.Context())
            .aeronDirectoryName(aeronDir)
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true)
            .threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(idle)
            .termBufferSparseFile(true);
    }

    /** An archive of one thread that serves only this process. */
    static Archive.Context archive(final String aeronDir, final DataDirectory directory)
    {
        return new Archive.Context()
            .aeronDirectoryName(aeronDir)
            .archiveDir(directory.makePrivate().archive())
            .controlChannelEnabled(false)
            .recordingEventsEnabled(false)
            .recordChecksum(Checksums.crc32c())
            .replayChecksum(Checksums.crc32c())
            .threadingMode(ArchiveThreadingMode.SHARED);
    }

    private MediaDriver.Context driver(final String aeronDir)
    {
        return driver(aeronDir, idle())
            .imageLivenessTimeoutNs(IMAGE_LIVENESS_NS)
            .receiveChannelEndpointSupplier(BoundedEndpoint.ofBackup(refusedFrames::incrementAndGet, stalls))
            .errorHandler(this::onError);
    }

    private Archive.Context archive(final String aeronDir)
    {
        final String anyPort = "aeron:udp?endpoint=" + context.host() + ANY_PORT;
        return archive(aeronDir, directory)
            .fileSyncLevel(SYNC_DATA)
            .catalogFileSyncLevel(SYNC_DATA)
            .archiveClientContext(
                new AeronArchive.Context().credentialsSupplier(context.credentials()).controlResponseChannel(anyPort))
            .replicationChannel(anyPort)
            .idleStrategySupplier(Backup::idle)
            .errorHandler(this::onError);
    }

    private ClusterBackup.Context clusterBackup(final String aeronDir)
    {
        final StringBuilder endpoints = new StringBuilder();
        context.members().nodes().forEach((node) -> endpoints.append(endpoints.isEmpty() ? "" : ",")
            .append(node.consensusEndpoint()));
        final ClusterBackup.Context backup = new ClusterBackup.Context();
        progress = new BackupProgress(() -> ClusterBackup.State.get(backup.stateCounter()));
        return backup
            .aeronDirectoryName(aeronDir)
            .clusterDir(directory.cluster())
            .clusterConsensusEndpoints(endpoints.toString())
            .consensusChannel("aeron:udp?term-length=" + CONSENSUS_TERM_LENGTH + "|endpoint=" + context.host() + ":" +
                context.port())
            .catchupChannel(LOG_CHANNEL)
            .catchupEndpoint(context.host() + ANY_PORT)
            .archiveContext(localArchive())
            .clusterArchiveContext(new AeronArchive.Context()
                .credentialsSupplier(context.credentials())
                .controlRequestChannel("aeron:udp")
                .controlResponseChannel("aeron:udp?endpoint=" + context.host() + ANY_PORT))
            .sourceType(context.followsAnyNode() ? ClusterBackup.SourceType.ANY : ClusterBackup.SourceType.FOLLOWER)
            .initialReplayStart(ClusterBackup.Configuration.ReplayStart.BEGINNING)
            .clusterBackupIntervalNs(context.queryInterval().toNanos())
            .clusterBackupCoolDownIntervalNs(COOL_DOWN_NS)
            .clusterBackupResponseTimeoutNs(RESPONSE_TIMEOUT_NS)
            .clusterBackupProgressTimeoutNs(PROGRESS_TIMEOUT_NS)
            .credentialsSupplier(context.logon())
            .eventsListener(progress)
            .idleStrategySupplier(Backup::idle)
            .terminationHook(() -> onEnd(null))
            .errorHandler(this::onError);
    }

    static AeronArchive.Context localArchive()
    {
        return new AeronArchive.Context()
            .controlRequestChannel(AeronArchive.Configuration.localControlChannel())
            .controlRequestStreamId(AeronArchive.Configuration.localControlStreamId())
            .controlResponseChannel(AeronArchive.Configuration.localControlChannel());
    }

    private static IdleStrategy idle()
    {
        return new BackoffIdleStrategy(1, 1, PARK_FIRST_NS, PARK_MAX_NS);
    }

    // What an older run left: the copy shows it before it has found the venue.
    private void readPositions()
    {
        if (!new File(directory.cluster(), RecordingLog.RECORDING_LOG_FILE_NAME).isFile())
        {
            return;
        }
        try (RecordingLog log = new RecordingLog(directory.cluster(), false);
            AeronArchive archive = AeronArchive.connect(localArchive().aeron(aeron).ownsAeronClient(false)))
        {
            progress.read(log);
            final long recordingId = log.findLastTermRecordingId();
            if (Aeron.NULL_VALUE != recordingId)
            {
                progress.logPosition(archive.getMaxRecordedPosition(recordingId));
            }
        }
    }

    private void onError(final Throwable error)
    {
        progress.fail(error.getMessage());
    }

    private void onEnd(final Throwable error)
    {
        failure = null != error ? error : new BackupException(progress.lastFailure());
    }

    /** How far it is. */
    public synchronized BackupStatus status()
    {
        return null == lastStatus ? copied() : lastStatus;
    }

    /** Whether it has lately asked a node for the same bytes again and again. */
    public boolean isPathStalled()
    {
        return !stalls.hosts(System.nanoTime()).isEmpty();
    }

    /** How many malformed datagrams it has dropped. */
    public long refusedFrames()
    {
        return refusedFrames.get();
    }

    /** Whether it deletes by itself. */
    public boolean isRetentionOn()
    {
        return retention.isOn();
    }

    /** Why something that should be deleted stays; empty where all is well. */
    public String retentionProblem()
    {
        return retention.problem();
    }

    // Without the lock for the threads that a close waits for.
    private BackupStatus copied()
    {
        final ClusterBackup.Context counters = driver.clusterBackup().context();
        final MediaDriver.Context memory = driver.mediaDriver().context();
        final ClusterBackup.State state = counters.stateCounter().isClosed() ? ClusterBackup.State.CLOSED :
            ClusterBackup.State.get(DriverCounters.of(memory, counters.stateCounter()).get());
        if (ClusterBackup.State.BACKING_UP == state)
        {
            // Aeron tells its listener only of what arrives after it has found the recording. On a quiet venue the
            // whole log may be there by then, and only the counter shows it.
            progress.logPosition(DriverCounters.of(memory, counters.liveLogPositionCounter()).get());
        }
        return new BackupStatus(state.name(), progress.followedNode(), progress.logPosition(), events.position(),
            events.node(),
            progress.snapshotPositions().stream().filter((each) -> each >= retention.snapshotsFrom()).toList(),
            progress.lastFailure(), setAside.list());
    }

    /** Why it ended by itself: null while it runs. */
    public Throwable failure()
    {
        return failure;
    }

    /** Ends it; what was copied stays, and a later one goes on from there. May be called more than once. */
    @Override
    public void close()
    {
        // Without the lock, which a restart takes.
        CloseHelper.close(watchRunner);
        synchronized (this)
        {
            if (!isClosed)
            {
                isClosed = true;
                // Another thread may still ask. Without the watch, the start has failed and nobody has this backup.
                lastStatus = null == watchRunner ? null : status();
                CloseHelper.closeAll(this::stop, directory);
            }
        }
    }
}

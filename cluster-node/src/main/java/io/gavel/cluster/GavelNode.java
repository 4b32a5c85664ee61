package io.gavel.cluster;

import io.aeron.archive.Archive;
import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.ClusteredMediaDriver;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.gavel.cluster.config.DataDirectory;
import io.gavel.cluster.config.LogClock;
import io.gavel.cluster.config.Membership;
import io.gavel.cluster.config.MovedNodes;
import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeContexts;
import io.gavel.cluster.config.Seat;
import io.gavel.cluster.consensus.AnnouncedMembers;
import io.gavel.cluster.consensus.ConsensusModulePatch;
import io.gavel.cluster.consensus.LogJoin;
import io.gavel.cluster.consensus.MissedLog;
import io.gavel.cluster.consensus.ProgressHooks;
import io.gavel.cluster.consensus.SnapshotListing;
import io.gavel.cluster.duty.DriverCounters;
import io.gavel.cluster.duty.MappedClient;
import io.gavel.cluster.logon.CallerNotes;
import io.gavel.cluster.logon.CredentialDirectory;
import io.gavel.cluster.logon.LockedOut;
import io.gavel.cluster.logon.OpenSessions;
import io.gavel.cluster.logon.VenueAuthenticator;
import io.gavel.cluster.retention.Retention;
import io.gavel.cluster.storage.FaultException;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeFormat;
import io.gavel.cluster.storage.StartCheck;
import io.gavel.cluster.storage.StorageException;
import io.gavel.cluster.upgrade.Readiness;
import io.gavel.cluster.warmup.WarmUp;
import io.gavel.monitoring.MonitorServer;
import io.gavel.process.Startup;
import io.gavel.process.Threads;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.Feature;
import org.agrona.CloseHelper;

import java.io.PrintStream;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One node of the venue: media driver, archive, consensus module and matching service in this process, and the status
 * over HTTP. A node that fails ends: {@link #awaitTermination()} returns, {@link #failure()} says why, and whoever
 * launched it closes it.
 */
public final class GavelNode implements AutoCloseable
{
    // Some fifty thousand commands.
    private static final long LOG_THAT_WARMS_UP = 8L << 20;

    // Some hundred thousand orders.
    private static final long SNAPSHOT_THAT_IS_WAITED_FOR = 16L << 20;

    private final CountDownLatch terminated = new CountDownLatch(1);
    private final LogJoin logJoin = new LogJoin();
    private final MissedLog missedLog = new MissedLog();
    private final NodeStats figures;
    private final NodeContext context;
    private final NodeBuild build;
    private final NodeErrors errors;
    private final Function<ServiceParts, NodeService> services;
    private DataDirectory directory;
    private PowerCutRecovery powerCuts;
    private DriverDirectory driverDirectory;
    private ClusteredMediaDriver driver;
    private MappedClient serviceClient;
    private ClusteredServiceContainer container;
    private MachineWatch machine;
    private NodeStatus status;
    private Retention retention;
    private SnapshotTaker snapshots;
    private MonitorServer statusServer;
    private NodeUpgrade upgrade;
    private boolean closed;

    private GavelNode(
        final NodeContext context,
        final NodeBuild build,
        final Function<ServiceParts, NodeService> services,
        final long processMs,
        final PrintStream out)
    {
        figures = new NodeStats(new StartTimes(processMs));
        this.context = context;
        this.build = build;
        this.services = services;
        errors = new NodeErrors("node " + context.node().nodeId(), out, terminated::countDown,
            () -> context.dataDir().exists() ? context.dataDisk().getUsableSpace() : Long.MAX_VALUE);
    }

    /**
     * Starts a node.
     *
     * @return the node, which takes part in elections.
     * @throws NodeException where its ports or its directory are taken, or it cannot start.
     */
    public static GavelNode launch(final NodeContext context)
    {
        return launch(context, 0, System.err);
    }

    static GavelNode launch(final NodeContext context, final long processMs, final PrintStream out)
    {
        return launch(context, NodeBuild.read(), processMs, out);
    }

    static GavelNode launch(
        final NodeContext context, final NodeBuild build, final long processMs, final PrintStream out)
    {
        final Seat seat = Seat.of(context);
        return launch(context, build, MatchingService::new, () -> seat, processMs, out);
    }

    /**
     * Starts a node around another service than the exchange: the same driver, archive, consensus module, logon and
     * status, so that what they cost can be told from what the exchange costs.
     *
     * @param processMs age of the process that is there for this node alone, 0 in any other.
     * @return the node, which takes part in elections.
     */
    static GavelNode launch(
        final NodeContext context,
        final NodeBuild build,
        final Function<ServiceParts, NodeService> services,
        final NodeHost host,
        final long processMs,
        final PrintStream out)
    {
        return Startup.orClose(new GavelNode(context, build, services, processMs, out), node -> node.start(host, out));
    }

    private void start(final NodeHost host, final PrintStream out)
    {
        ConsensusModulePatch.install();
        final NodeFormat format = new NodeFormat(context.dataDir().toPath(), build.behaviourVersionMax());
        if (Feature.ACTION_LOG.isIn(format.check()))
        {
            figures.hideOlderHashes();
        }
        directory = DataDirectory.lock(context.dataDir());
        NodePorts.check(context.node());
        // Only its mark file tells a backup, which is removed next.
        if (NodeFiles.ofLocked(context.dataDir().toPath()).isBackup())
        {
            throw new NodeException(context.dataDir() + " is a backup, whose recording log may lack terms: make the " +
                "directories of nodes from it by ./gavel restore");
        }
        Membership.admit(context);
        final CrashRecovery recovery = new CrashRecovery(directory, out);
        recovery.removeTraces();
        powerCuts = new PowerCutRecovery(context, errors);
        powerCuts.repair();
        final CredentialDirectory credentials = credentials();
        final Supplier<VenueState> emptyStates =
            () -> new VenueState(credentials, figures, build.behaviourVersionMax());
        final VenueState state = emptyStates.get();
        final NodeRoom room = new NodeRoom(Runtime.getRuntime().maxMemory(), context.dataDisk()::getUsableSpace,
            context.dataSpaceMinBytes(), errors::warn);
        room.restoreNumber(directory.restoreNumber());
        state.checkCapacityBy(room::require);
        final StartCheck.Result files = checkFiles(state, out);
        final CallerNotes notes = new CallerNotes(System::currentTimeMillis);
        figures.startTimes().end(StartTimes.Phase.FILES);
        final WarmUp warmUp = WarmUp.begin(isWarmUpWorthIt(files) ? context.timeouts().warmUpNs() : 0);
        final long sessionTimeoutMs = TimeUnit.NANOSECONDS.toMillis(context.timeouts().sessionNs());
        driverDirectory = DriverDirectory.of(context.aeronDir());
        final OpenSessions sessions = new OpenSessions(
            sessionsFitting(out), context.sizes().sessionsPerParticipantMax(), sessionTimeoutMs);
        final VenueAuthenticator authenticator = new VenueAuthenticator(
            credentials, figures.failedLogons(), sessions, notes, sessionTimeoutMs);
        final NodeContexts contexts = new NodeContexts(
            context, directory.makePrivate(), driverDirectory.path(), build, errors, terminated::countDown);
        contexts.setUpModuleBy((module) -> addRules(module, host));
        contexts.resolveBy(new MovedNodes(context.members(), () -> host.seat().members()));
        contexts.throttleBy(figures.budgets());
        powerCuts.begin();
        retention = openRetention(format);
        driver = recovery.launch(() -> contexts.launch(authenticator, credentials, notes, figures.hops(),
            room::takeNotice, retention, figures::behaviourVersion));
        driverDirectory.closeToOthers();
        DriverCounters.keepMapped(driver.mediaDriver().context(), driver.archive().context());
        powerCuts.onLaunched();
        watchMachine(contexts.logClock(), state);
        status = new NodeStatus(context, directory, build, driver, figures, sessions, notes, errors);
        status.retention(retention);
        status.machine(machine);
        upgrade = new NodeUpgrade(context, build.behaviourVersionMax(), figures, notes, credentials, errors);
        status.upgrade(upgrade);
        status.network(host, contexts::stalledHosts);
        status.logInDoubt(powerCuts::isInDoubt);
        retention.timeSnapshotsBy(contexts.logClock()::timeMs);
        retention.start(new Retention.Node(driver.mediaDriver().context(), driver.consensusModule().context(),
            status::isElected, figures::eventRecordedPosition, figures::servedLogPosition, status::onSnapshotsDropped));
        figures.hops().start(contexts.clock()::timeNs, DriverCounters.of(driver.mediaDriver().context(),
            driver.consensusModule().context().commitPositionCounter())::get, status::logRecording);
        statusServer = new NodeMonitor(context, status, figures, sessions, notes, errors, host).serve();
        awaitWarmUp(warmUp, out);
        snapshots = new SnapshotTaker(SnapshotListing.of(driver.consensusModule().context()), figures.snapshotTimes(),
            errors, room.capacityMaxBytes(), context.sizes().durability());
        final NodeService service = services.apply(new ServiceParts(
            state, emptyStates, sessions, figures, errors, contexts.eventPeers(), format, room,
            snapshots, powerCuts, files.logTo()));
        serviceClient = contexts.connectService();
        container = ClusteredServiceContainer.launch(
            missedLog.install(logJoin.install(contexts.service(serviceClient, service, service::afterWork))));
        MarkFiles.reserveSpace(directory);
    }

    private CredentialDirectory credentials()
    {
        final CredentialDirectory credentials =
            new CredentialDirectory(context.operatorVerifier(), context.nodeKeys(), context.followerKeys());
        if (null != context.fillVerifier())
        {
            credentials.awaitFilling(context.fillVerifier());
        }
        credentials.lockOut(LockedOut.read(context.dataDir().toPath(), directory.restores()));
        return credentials;
    }

    private void addRules(final ConsensusModule.Context module, final NodeHost host)
    {
        powerCuts.install(module, host.seat().logFloor());
        logJoin.install(module);
        missedLog.install(module);
        ProgressHooks.install(module, errors::warn);
        AnnouncedMembers.install(module, () -> host.seat().members());
    }

    private void watchMachine(final LogClock clock, final VenueState loaded)
    {
        figures.timeCommandsBy(clock);
        final ClockMark mark = new ClockMark(context.dataDir().toPath(), clock);
        final int epochsBegun = loaded.exchange().venue().lineage().events().restores().size();
        if (powerCuts.isInDoubt() || directory.restores() > epochsBegun)
        {
            mark.passLostEntries();
        }
        machine = new MachineWatch(driverDirectory, driver, mark, context.dataDir().toPath(), errors);
    }

    private int sessionsFitting(final PrintStream out)
    {
        final long totalBytes = driverDirectory.totalBytes();
        final int fitting = context.sizes().sessionsFitting(totalBytes, context.feedsMax());
        if (fitting < context.sizes().sessionsMax())
        {
            out.println("node " + context.node().nodeId() + " admits " + fitting + " sessions, not the " +
                context.sizes().sessionsMax() + " of gavel.sessions.max: each takes " +
                (context.sizes().sessionBytes() >> 20) + " MiB, and the file system of " + driverDirectory.path() +
                " has " + (totalBytes >> 20) + " MiB. For more, enlarge it or lower gavel.feeds.max");
        }
        return fitting;
    }

    private Retention openRetention(final NodeFormat format)
    {
        try
        {
            return new Retention(context, format, errors::warn);
        }
        catch (final StorageException e)
        {
            throw new NodeException(e.getMessage(), e);
        }
    }

    // Where the node has much log to execute, that warms it up, and with the venue's own commands. Where it had much to
    // load, its clients have waited for it long enough, and the compiler is busy with that still.
    private static boolean isWarmUpWorthIt(final StartCheck.Result files)
    {
        return files.logTo() - files.logFrom() <= LOG_THAT_WARMS_UP &&
            files.snapshotBytes() <= SNAPSHOT_THAT_IS_WAITED_FOR;
    }

    private void awaitWarmUp(final WarmUp warmUp, final PrintStream out)
    {
        final WarmUp.Result result = warmUp.await();
        figures.warmUp(result);
        if (result.commands() > 0)
        {
            out.println("node " + context.node().nodeId() + " warmed up with " + result.commands() + " commands in " +
                TimeUnit.NANOSECONDS.toMillis(result.elapsedNs()) + " ms, and waited for " +
                TimeUnit.NANOSECONDS.toMillis(result.waitedNs()) + " ms of it");
        }
    }

    private StartCheck.Result checkFiles(final VenueState state, final PrintStream out)
    {
        final long startNs = System.nanoTime();
        try
        {
            final StartCheck.Result result = StartCheck.run(
                NodeFiles.ofLocked(context.dataDir().toPath()), state);
            state.readAt(result.snapshotPosition());
            if (result.snapshotPosition() >= 0 || result.logTo() > 0)
            {
                out.println("node " + context.node().nodeId() + " checked its files in " +
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) + " ms: " +
                    (result.snapshotPosition() < 0 ? "no snapshot" : "snapshot at log position " +
                    result.snapshotPosition() + ", " + result.snapshotBytes() + " bytes") +
                    ", log from position " + result.logFrom() + " to " + result.logTo());
            }
            return result;
        }
        catch (final FaultException e)
        {
            throw new CorruptFilesException(e.fault(), e);
        }
        catch (final StorageException e)
        {
            throw new NodeException(e.getMessage(), e);
        }
    }

    /** Waits until the node has failed, or was asked to end through the cluster. */
    public void awaitTermination()
    {
        Threads.await(terminated::await);
    }

    /**
     * Tells whether the node has failed, or was asked to end.
     *
     * @return true once {@link #awaitTermination()} returns.
     */
    public boolean isTerminated()
    {
        return 0 == terminated.getCount();
    }

    /** Why the node ended: null where nothing failed. */
    public Throwable failure()
    {
        return errors.failure();
    }

    NodeStats figures()
    {
        return figures;
    }

    boolean isElected()
    {
        return status.isElected();
    }

    boolean isLeader()
    {
        return "LEADER".equals(status.role());
    }

    /** False where it does not lead, or where a snapshot is under way. */
    boolean requestSnapshot()
    {
        return !isTerminated() && ClusterControl.ToggleState.SNAPSHOT.toggle(DriverCounters.of(
            driver.mediaDriver().context(), driver.consensusModule().context().controlToggleCounter()));
    }

    Readiness readiness()
    {
        return upgrade.readiness();
    }

    /** May take seconds. */
    void pollUpgrade(final Seat seat)
    {
        upgrade.poll(seat, isLeader(), driverDirectory.path().toString());
    }

    /** The code that it runs. */
    NodeBuild build()
    {
        return build;
    }

    /** Its configuration: as launched. */
    public NodeContext context()
    {
        return context;
    }

    /** Leaves the cluster and stops all parts; may be called more than once. */
    @Override
    public synchronized void close()
    {
        if (closed)
        {
            return;
        }
        closed = true;
        errors.closing();
        terminated.countDown();
        final ConsensusModule consensusModule = null == driver ? null : driver.consensusModule();
        final Archive archive = null == driver ? null : driver.archive();
        final MediaDriver mediaDriver = null == driver ? null : driver.mediaDriver();
        // Each part ends before those whose memory it uses.
        CloseHelper.closeAll(machine, figures.hops(), retention, snapshots, status, statusServer, consensusModule,
            container, serviceClient, archive, mediaDriver, driverDirectory, powerCuts, directory);
    }
}

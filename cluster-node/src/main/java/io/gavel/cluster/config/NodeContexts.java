package io.gavel.cluster.config;

import io.aeron.Aeron;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusteredMediaDriver;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.PriorityHeapTimerServiceSupplier;
import io.aeron.cluster.codecs.AdminRequestType;
import io.aeron.cluster.codecs.BackupQueryDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NameResolverAgent;
import io.aeron.driver.media.UdpChannelTransport;
import io.aeron.security.AuthorisationService;
import io.gavel.cluster.NodeBuild;
import io.gavel.cluster.NodeErrors;
import io.gavel.cluster.consensus.ConsensusModulePatch;
import io.gavel.cluster.duty.ArchiveThrift;
import io.gavel.cluster.duty.EndingWaits;
import io.gavel.cluster.duty.MappedClient;
import io.gavel.cluster.duty.SleepingThreads;
import io.gavel.cluster.events.EventPeers;
import io.gavel.cluster.logon.ArchiveAdditions;
import io.gavel.cluster.logon.ArchiveGuard;
import io.gavel.cluster.logon.CallerNotes;
import io.gavel.cluster.logon.ConsensusGuard;
import io.gavel.cluster.logon.CredentialDirectory;
import io.gavel.cluster.logon.IngressGuard;
import io.gavel.cluster.logon.IpcLimits;
import io.gavel.cluster.logon.VenueAuthenticator;
import io.gavel.cluster.metrics.Hops;
import io.gavel.cluster.throttle.Budgets;
import io.gavel.names.DriverNames;
import io.gavel.packet.Packets;
import io.gavel.packet.Stalls;
import io.gavel.priority.ThreadPriorities;
import io.gavel.schema.Role;
import io.gavel.venue.Members;
import io.gavel.venue.ReceiveBuffers;
import io.gavel.venue.SteadyClock;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The contexts of the driver, the archive, the consensus module and the service container, from a node's settings. */
public final class NodeContexts
{
    /** Also the name of its thread. */
    static final String SERVICE_NAME = "matching";

    private static final String UDP = "aeron:udp?endpoint=";
    // Votes, terms and the catalog change only at elections and snapshots. A repair after a power cut relies on them.
    private static final Durability RARE_WRITES = Durability.SYNC;
    // With more cores, the processor time that fewer rounds save is not worth the wait.
    private static final int SMALL_MACHINE_CORES_MAX = 4;
    private static final int SNAPSHOT_MTU = 16 * 1024;
    // Little enough to stay in the processor's cache, and enough for what is written while the archive's thread sleeps.
    // The terms are sparse, as the driver makes three for each part of a snapshot while the service and the log wait.
    private static final int SNAPSHOT_TERM_MAX = 4 << 20;
    // The driver shows at this interval that it lives. Clients over shared memory have no other sign of its death.
    private static final long IPC_TIMER_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final NodeContext context;
    private final DataDirectory directory;
    private final String aeronDir;
    private final NodeBuild build;
    private final NodeErrors errors;
    private final Runnable onTermination;
    private final SteadyClock clock;
    private final LogClock logClock;
    private final Stalls sendStalls = new Stalls();
    private final Stalls receiveStalls = new Stalls();
    private NameResolverAgent addresses = DriverNames.INSTANCE;
    private final Aeron.Context serviceClient = new Aeron.Context().awaitingIdleStrategy(YieldingIdleStrategy.INSTANCE);
    private Consumer<ConsensusModule.Context> moduleSetUp = Objects::requireNonNull;
    private Function<UdpChannelTransport, BooleanSupplier> ingressGates = (port) -> () -> false;
    private Runnable onIngressPacket = () -> {};
    private Budgets budgets = new Budgets();
    // The consensus module makes one for UDP and one for shared memory, before its thread starts.
    private final List<IngressGuard> ingressGuards = new ArrayList<>();
    private Supplier<IdleStrategy> archiveIdle;
    private Supplier<IdleStrategy> consensusIdle;
    private Supplier<IdleStrategy> serviceIdle;

    public NodeContexts(
        final NodeContext context,
        final DataDirectory directory,
        final String aeronDir,
        final NodeBuild build,
        final NodeErrors errors,
        final Runnable onTermination)
    {
        this.context = context;
        this.directory = directory;
        this.aeronDir = aeronDir;
        this.build = build;
        this.errors = errors;
        this.onTermination = onTermination;
        clock = new SteadyClock(errors::warn);
        logClock = new LogClock(clock::timeNs);
        archiveIdle = context.threads().idleSupplier();
        consensusIdle = archiveIdle;
        serviceIdle = archiveIdle;
    }

    public LogClock logClock()
    {
        return logClock;
    }

    /** The clock of all parts. */
    public SteadyClock clock()
    {
        return clock;
    }

    /** The addresses of the hosts with which a stream makes no progress. For any thread. */
    public List<String> stalledHosts()
    {
        final long nowNs = System.nanoTime();
        return Stream.concat(sendStalls.hosts(nowNs).stream(), receiveStalls.hosts(nowNs).stream()).distinct().toList();
    }

    /** Has the driver find the addresses of endpoints by this. */
    public void resolveBy(final NameResolverAgent resolver)
    {
        addresses = resolver;
    }

    /** Lets the caller add to the consensus module's context right before its launch. */
    public void setUpModuleBy(final Consumer<ConsensusModule.Context> setUp)
    {
        moduleSetUp = setUp;
    }

    /** Has the leader keep the messages of those whom these budgets name out of the log. */
    public void throttleBy(final Budgets ofParticipants)
    {
        budgets = ofParticipants;
    }

    /** Launches driver, archive and consensus module. The additions are what the node answers for its archive. */
    public ClusteredMediaDriver launch(
        final VenueAuthenticator authenticator, final CredentialDirectory credentials, final CallerNotes notes,
        final Hops hops, final Supplier<DirectBuffer> notices, final ArchiveAdditions additions,
        final IntSupplier behaviour)
    {
        final MediaDriver.Context driver = Packets.cutting(ReceiveBuffers.widen(driver()), sendStalls);
        final Archive.Context archive = archive();
        final ConsensusModule.Context consensus = consensusModule(authenticator);
        consensus.logChannel(consensus.logChannel() + "|rcv-wnd=" + ReceiveBuffers.soleWindowLength(driver));
        moduleSetUp.accept(consensus);
        if (context.threads().sleeps())
        {
            letSleep(new SleepingThreads(driver, consensus));
        }
        else if (context.threads().spinning() > 0)
        {
            ThreadPriorities.forgoRealTime();
        }
        driver.receiveChannelEndpointSupplier(
            BoundedEndpoint.supplier(context, notes, receiveStalls, ingressGates, onIngressPacket));
        final Supplier<IdleStrategy> recorderIdle = AfterWork.of(archiveIdle, hops::onArchiveCycle);
        final Runnable guard = ArchiveGuard.install(archive, credentials, notes, context.feedsMax(), additions);
        final Supplier<IdleStrategy> guardedIdle = AfterWork.always(
            ArchiveThreadingMode.SHARED == archive.threadingMode() ? recorderIdle : archiveIdle, guard);
        archive.recorderIdleStrategySupplier(recorderIdle).replayerIdleStrategySupplier(archiveIdle)
            .idleStrategySupplier(AfterWork.always(guardedIdle, new ArchiveThrift(archive, clock)::poll));
        ConsensusGuard.install(consensus, notes);
        consensus.authorisationServiceSupplier(() -> withProofs(backupsOnly(credentials)));
        final BooleanSupplier takesIngress = () -> takesIngress(consensus);
        consensus.idleStrategySupplier(BetweenCycles.of(AfterWork.of(consensusIdle, hops::onConsensusCycle),
            () -> logThrottledCommands(takesIngress)));
        final LongSupplier ledTermId = () -> Cluster.Role.LEADER.code() == consensus.clusterNodeRoleCounter().get() ?
            consensus.leadershipTermIdCounter().get() : -1;
        final IpcLimits ipc =
            new IpcLimits(BoundedEndpoint.termLengthMax(context), context.sizes().egressTermLength());
        return ConsensusModulePatch.launchGuarded((module) ->
        {
            ingressGuards.add(new IngressGuard(module, authenticator, ledTermId, notices, behaviour).admitting(ipc)
                .throttling(budgets, System::nanoTime));
            return ingressGuards.getLast();
        }, () -> ClusteredMediaDriver.launch(driver, archive, consensus));
    }

    private int logThrottledCommands(final BooleanSupplier takesIngress)
    {
        int logged = 0;
        for (int i = 0; i < ingressGuards.size(); i++)
        {
            logged += ingressGuards.get(i).logThrottledCommands(takesIngress);
        }

        return logged;
    }

    // As the module itself decides whether to read the ingress. It does not during a snapshot or an election.
    private static boolean takesIngress(final ConsensusModule.Context module)
    {
        return !module.moduleStateCounter().isClosed() &&
            ConsensusModule.State.ACTIVE.code() == module.moduleStateCounter().get() &&
            ElectionState.CLOSED.code() == module.electionStateCounter().get();
    }

    private void letSleep(final SleepingThreads threads)
    {
        ingressGates = threads::gateOf;
        if (Runtime.getRuntime().availableProcessors() <= SMALL_MACHINE_CORES_MAX)
        {
            keepRoundsFromFillingTheCores(threads);
        }
        archiveIdle = threads::archive;
        consensusIdle = threads::consensus;
        serviceIdle = threads::service;
        serviceClient.idleStrategy(threads.conductor()).awaitingIdleStrategy(threads.service());
    }

    /**
     * Each round of the leader costs wake-ups, so commands are cheap only where many share a round. With a sync, the
     * leader rests between rounds. Without one, commands gather only while the node waits for a core, and a node with
     * real-time priority never does.
     */
    private void keepRoundsFromFillingTheCores(final SleepingThreads threads)
    {
        if (context.sizes().durability().syncLevel() > 0)
        {
            onIngressPacket = threads::onIngressPacket;
        }
        else
        {
            ThreadPriorities.forgoRealTime();
        }
    }

    private MediaDriver.Context driver()
    {
        return new MediaDriver.Context()
            .aeronDirectoryName(aeronDir)
            .epochClock(clock)
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true)
            .timerIntervalNs(context.allowsIpc() ? IPC_TIMER_INTERVAL_NS : Configuration.timerIntervalNs())
            .threadingMode(context.threads().driver())
            .sharedIdleStrategy(context.threads().idleSupplier().get())
            .sharedNetworkIdleStrategy(context.threads().idleSupplier().get())
            .conductorIdleStrategy(context.threads().idleSupplier().get())
            .senderIdleStrategy(context.threads().idleSupplier().get())
            .receiverIdleStrategy(context.threads().idleSupplier().get())
            .termBufferSparseFile(context.sizes().sparseFiles())
            .mtuLength(Packets.fitting(context.network().mtuLength(), context.node().host()))
            .nameResolver(addresses)
            // What names no length of its own: the egress of each session, and the little that nodes tell each other.
            .publicationTermBufferLength(context.sizes().egressTermLength())
            .streamSessionLimit(context.sizes().sessionsMax() + 4 * VenueAuthenticator.LOGONS_MAX)
            .socketSndbufLength(context.network().socketBufferLength())
            .socketRcvbufLength(context.network().socketBufferLength())
            .initialWindowLength(context.network().socketBufferLength())
            .terminationHook(onTermination)
            .errorHandler(errors);
    }

    private Archive.Context archive()
    {
        final Members.Node node = context.node();
        return new Archive.Context()
            .aeronDirectoryName(aeronDir)
            .archiveDir(directory.archive())
            .epochClock(clock)
            .controlChannel(UDP + node.archiveEndpoint())
            .replicationChannel(UDP + node.replicationEndpoint())
            .recordingEventsEnabled(false)
            .recordChecksum(Checksums.crc32c())
            .replayChecksum(Checksums.crc32c())
            .segmentFileLength(context.sizes().segmentLength())
            .fileSyncLevel(context.sizes().durability().syncLevel())
            .catalogFileSyncLevel(RARE_WRITES.syncLevel())
            .threadingMode(context.threads().archive())
            .errorHandler(errors);
    }

    private ConsensusModule.Context consensusModule(final VenueAuthenticator authenticator)
    {
        final Members.Node node = context.node();
        return new ConsensusModule.Context()
            .aeronDirectoryName(aeronDir)
            .clusterDir(directory.cluster())
            .clusterMemberId(node.nodeId())
            .appVersion(build.appVersion(directory.restores(), directory.closedRestore()))
            .epochClock(clock)
            .clusterMembers(clusterMembers(context.members()))
            // Sparse, as anybody can have them made before a logon.
            .ingressChannel(
                "aeron:udp?term-length=" + context.sizes().ingressTermLength() + "|sparse=true|alias=ingress")
            .egressChannel("aeron:udp?term-length=" + context.sizes().egressTermLength() + "|sparse=true")
            .isIpcIngressAllowed(context.allowsIpc())
            .logChannel("aeron:udp?term-length=" + context.sizes().logTermLength() + "|alias=log")
            .snapshotChannel(snapshotChannel())
            .replicationChannel(UDP + node.host() + ":0")
            .clusterClock(new SteadyClusterClock(clock, logClock))
            // The default, a wheel, would turn tick by tick through all the time that the log is ahead.
            .timerServiceSupplier(new PriorityHeapTimerServiceSupplier())
            .fileSyncLevel(RARE_WRITES.syncLevel())
            // The authenticator counts the sessions; logons under way must not take their places.
            .maxConcurrentSessions(context.sizes().sessionsMax() + 2 * VenueAuthenticator.LOGONS_MAX)
            .sessionTimeoutNs(context.timeouts().sessionNs())
            .leaderHeartbeatTimeoutNs(context.timeouts().leaderHeartbeatNs())
            .leaderHeartbeatIntervalNs(context.timeouts().leaderHeartbeatIntervalNs())
            .electionTimeoutNs(context.timeouts().electionNs())
            .electionStatusIntervalNs(Math.min(100_000_000L, context.timeouts().electionNs() / 2))
            .startupCanvassTimeoutNs(context.timeouts().startupCanvassNs())
            .authenticatorSupplier(() -> authenticator)
            .terminationHook(onTermination)
            .errorHandler(errors);
    }

    /** Once, after {@link #launch}: connects the service's client. */
    public MappedClient connectService()
    {
        return new MappedClient(serviceClient.aeronDirectoryName(aeronDir).clientName(SERVICE_NAME).epochClock(clock)
            .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE), errors);
    }

    /** For the container that runs a service. The service's thread closes the client when it ends. */
    public ClusteredServiceContainer.Context service(
        final MappedClient client, final ClusteredService service, final Runnable afterWork)
    {
        return new ClusteredServiceContainer.Context()
            .aeron(client.aeron())
            .ownsAeronClient(false)
            .threadFactory((agent) -> new Thread(() -> runAndClose(agent, client)))
            .aeronDirectoryName(aeronDir)
            .clusterDir(directory.cluster())
            .clusteredService(service)
            .epochClock(clock)
            .serviceName(SERVICE_NAME)
            .appVersion(build.appVersion())
            .snapshotChannel(snapshotChannel())
            .idleStrategySupplier(AfterWork.of(() -> new EndingWaits(serviceIdle.get(), errors::isClosing), afterWork))
            .terminationHook(onTermination)
            .errorHandler(errors);
    }

    // The consensus module learns of the service's end by that of its client.
    private static void runAndClose(final Runnable agent, final MappedClient client)
    {
        try (client)
        {
            agent.run();
        }
    }

    // A record of a snapshot is one frame, so that each is written, read and checked in one piece.
    private String snapshotChannel()
    {
        return "aeron:ipc?term-length=" + Math.min(SNAPSHOT_TERM_MAX, context.sizes().logTermLength()) + "|mtu=" +
            SNAPSHOT_MTU + "|sparse=true|alias=snapshot";
    }

    public EventPeers eventPeers()
    {
        final List<String> channels = context.members().nodes().stream()
            .filter(node -> node.nodeId() != context.node().nodeId())
            .map(node -> UDP + node.archiveEndpoint()).toList();
        return new EventPeers(channels, AeronArchive.Configuration.controlStreamId(),
            UDP + context.node().host() + ":0", context.timeouts().eventRefillNs(),
            context.nodeKeys().credentials());
    }

    /**
     * Who may ask the cluster itself for something: an operator or a node, where a copy finds the log. Nobody
     * may ask for anything else: a leader does not know who the sessions are that logged on at the leader before it, so
     * what depends on who asks is a command of the venue's own.
     */
    static AuthorisationService backupsOnly(final CredentialDirectory credentials)
    {
        return (protocolId, actionId, type, encodedPrincipal) ->
            MessageHeaderDecoder.SCHEMA_ID == protocolId && BackupQueryDecoder.TEMPLATE_ID == actionId &&
            (VenueAuthenticator.isNode(encodedPrincipal) ||
            Role.OPERATOR == credentials.unloggedRoleOf(VenueAuthenticator.participantId(encodedPrincipal)));
    }

    // A request without a type does nothing but get an answer. IngressGuard lets it through with a right proof only.
    private static AuthorisationService withProofs(final AuthorisationService others)
    {
        return (protocolId, actionId, type, principal) ->
            AdminRequestType.NULL_VAL == type || others.isAuthorised(protocolId, actionId, type, principal);
    }

    private static String clusterMembers(final Members members)
    {
        return members.nodes().stream()
            .map(node -> node.nodeId() + "," + String.join(",", node.ingressEndpoint(), node.consensusEndpoint(),
                node.logEndpoint(), node.catchupEndpoint(), node.archiveEndpoint()) + "|")
            .collect(Collectors.joining());
    }
}

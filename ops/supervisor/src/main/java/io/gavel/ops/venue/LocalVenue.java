package io.gavel.ops.venue;

import io.gavel.client.GavelClient;
import io.gavel.cluster.config.Durability;
import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.remote.Supervisor;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.process.ShutdownHook;
import io.gavel.text.TextFile;
import io.gavel.tls.Authority;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;
import io.gavel.venue.ProcessDirectory;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A whole venue on this machine: a temporary folder, written as by {@code init} and run as by {@code up}, but without a
 * keeper. It has free ports of the loopback address unless a node is placed elsewhere. Its processes end with this
 * object, with this JVM and, by their standard input, when this JVM is killed.
 *
 * <p>Where the venue has several shards, the methods for nodes, gateway and reporter mean shard 0. The others are
 * reached by {@link #shard}.
 *
 * <p>Any thread may call.
 */
public final class LocalVenue implements Supervisor, AutoCloseable
{
    private static final String PREFIX = "gavel-venue-";
    private static final long POLL_MS = 50;
    // The operator's connections. A newer session of a connection ends the older. Couriers count upwards.
    private static final int SHARD_CONNECTION_ID = 7;
    private static final int COURIER_CONNECTION_ID = 8;

    private final VenueContext context;
    private final VenueSecrets secrets;
    private final VenueFolder folder;
    // Null in a further shard, which lives in the directory of the first.
    private final ProcessDirectory owned;
    // By id. A further shard has only itself.
    private final List<LocalVenue> shards = new CopyOnWriteArrayList<>();
    private final List<LocalCourier> couriers = new CopyOnWriteArrayList<>();
    // The processes of all nodes, by their addresses. A later node at an address takes the place of the earlier.
    private final Map<String, String> nodeNames = new ConcurrentHashMap<>();
    // By the names of the processes.
    private final Map<String, NodePlacement> placements = new ConcurrentHashMap<>();
    // Those of all shards.
    private final VenueChildren children = new VenueChildren();
    private final NewShards.Ports ports;
    // Null for a further shard, which ends with the first.
    private volatile ShutdownHook shutdownHook;
    private volatile String operatorPassword;
    private volatile Members members;
    private volatile FolderVenue runner;
    private volatile FileChannel lock;
    private volatile LocalClientGateway clientGateway;
    private volatile LocalReporter reporter;
    private volatile boolean isJvmEnding;
    private boolean isClosed;

    private LocalVenue(final VenueContext context, final ProcessDirectory owned, final LocalVenue first)
    {
        this.context = context;
        this.owned = owned;
        secrets = first == null ? context.newSecrets() : first.secrets;
        operatorPassword = secrets.passwords().get(VenueFile.OPERATOR);
        folder = first == null ?
            new VenueFolder(owned.path().toAbsolutePath()) : first.folder.shard(first.shardCount());
        shards.add(this);
        ports = NewShards.Ports.from(FreePorts.blocks(context.nodes + 1));
        members = new Members(IntStream.range(0, context.nodes).mapToObj(id -> new Members.Node(id,
            context.node(id).host, context.node(id).basePortOr(ports.node() + id * Members.PORTS_PER_NODE))).toList());
    }

    /**
     * Starts three nodes and a gateway.
     *
     * @return a venue that has a leader and whose gateway answers.
     * @throws IllegalStateException where a process ends while it starts, or there is no leader in time; the message
     *                               names the logs, which stay on disk.
     */
    public static LocalVenue start() throws IOException, InterruptedException
    {
        return start(new VenueContext());
    }

    /**
     * Starts a venue.
     *
     * @return a venue that has a leader and whose gateway answers.
     * @throws IllegalStateException as in {@link #start()}.
     */
    public static LocalVenue start(final VenueContext context) throws IOException, InterruptedException
    {
        final LocalVenue venue =
            new LocalVenue(context, ProcessDirectory.create(context.directoryParent, PREFIX), null);
        venue.shutdownHook = ShutdownHook.add("local-venue", venue::endWithJvm);
        try
        {
            venue.startChildren();
            return venue;
        }
        catch (final IllegalStateException | CommandFailure e)
        {
            // Ctrl-C ends the children too: that is no failure whose logs somebody wants to read.
            context.keep(context.keep || !venue.isJvmEnding);
            venue.close();
            throw new IllegalStateException(e.getMessage() + "; the logs are in " + venue.folder.logs(), e);
        }
        catch (final IOException | InterruptedException | RuntimeException e)
        {
            venue.close();
            throw e;
        }
    }

    private void startChildren() throws IOException, InterruptedException
    {
        writeFolder();
        lock = folder.lock();
        for (final Map.Entry<String, Path> link : context.dataLinks.entrySet())
        {
            Files.createSymbolicLink(folder.data().resolve(link.getKey()), Secrets.directory(link.getValue()));
        }
        startNodes(this);
        while (shards.size() < context.shards)
        {
            // Clusters that start together can get the same id: see ShardIds.
            shard(shards.size() - 1).awaitLeader(context.startTimeout);
            newShard();
        }
        context.progress("waiting for " + context.nodes + " nodes to elect a leader");
        awaitLeader(context.startTimeout);
        if (shards.size() > 1)
        {
            joinShards();
        }
        for (final LocalVenue shard : shards)
        {
            shard.startFollowers();
        }
        if (context.clientGatewayOptions != null)
        {
            clientGateway = new LocalClientGateway(runner, FolderProcess.CLIENT_GATEWAY, context);
            try (GavelClient operator = connectOperator())
            {
                clientGateway.start(operator);
            }
        }
        for (final LocalVenue shard : shards)
        {
            shard.awaitFollowers();
        }
    }

    private void writeFolder() throws IOException
    {
        final String host = context.clientGateway().host;
        // It serves the SDK on a port for each shard.
        final int http = context.clientGateway().basePortOr(FreePorts.blocks(2));
        final NewVenue.Ports all = new NewVenue.Ports(ports.node(), ports.gateway(), http,
            http + LocalClientGateway.SDK_OFFSET, http + LocalClientGateway.FIX_OFFSET, 0, ports.metrics(),
            ports.metrics() + 2, 0);
        final Authority authority =
            context.withAuthority ? Authority.create(directory().resolve(NewVenue.AUTHORITY)) : null;
        new NewVenue(context.settings(secrets), all, secrets, authority).writeAlone(folder, host, members);
        if (context.clientGatewayOptions != null)
        {
            final List<String> options = new ArrayList<>(context.clientGatewayOptions);
            if (options.contains("--tls-self-signed"))
            {
                options.add("--sdk-port=" + all.sdk());
            }
            if (!NewVenue.LOOPBACK.equals(host) && authority == null)
            {
                // A drill's network lies within this machine.
                options.add(options.contains("--tls-self-signed") ? "--plain-too" : "--plain-networks=" + host);
            }
            folder.changeProcesses(each -> each.is(FolderProcess.CLIENT_GATEWAY) ? each.with(options) : each);
        }
        if (context.notifierSettings != null)
        {
            FolderNotifier.write(
                folder, context.clientGatewayOptions == null ? gatewayUri() : NewVenue.url(host, http), true);
            Files.write(notifierFile(), context.notifierSettings, StandardOpenOption.APPEND);
        }
    }

    private void startNodes(final LocalVenue first) throws IOException
    {
        for (final Members.Node node : members.nodes())
        {
            placeNode("node" + node.nodeId(), node, context.node(node.nodeId()));
        }
        placements.put(FolderProcess.GATEWAY, context.gateway());
        placements.put(FolderProcess.CLIENT_GATEWAY, context.clientGateway());
        placements.put(NewShards.COURIER, context.courier());
        runner = new FolderVenue(folder, null, first.context.notifierSettings == null ? null : first.notifierFile(),
            new FolderVenue.Hosting(this::placementOf, context.aotCache(), false, context.asksProcesses),
            context::progress);
        children.addShard(runner.children());
        runner.startNodes();
        if (context.withGateway)
        {
            // The preparation may set more keys.
            context.gatewayPreparation.prepare(Files.createDirectories(gatewayData()));
            VenueFolder.rewrite(folder.config(FolderProcess.GATEWAY), context.gatewayProperties);
        }
    }

    private void placeNode(final String name, final Members.Node node, final NodePlacement placement)
        throws IOException
    {
        final Map<String, String> keys = new TreeMap<>(placement.properties);
        keys.putIfAbsent(NodeSetting.DATA_DIR.key(), placement.dataDirOr(Path.of("data", name)).toString());
        VenueFolder.rewrite(folder.config(name), keys);
        placements.put(name, placement);
        nodeNames.put(node.address(), name);
    }

    private NodePlacement placementOf(final FolderProcess process)
    {
        final NodePlacement placement = placements.computeIfAbsent(process.name(), name -> new NodePlacement());
        placement.label = (owned == null ? "shard " + directory().getFileName() + " " : "") +
            process.name().replaceFirst("^(node|client)-?", "$1 ");
        return placement;
    }

    private void startFollowers() throws IOException
    {
        if (context.withGateway)
        {
            runner.start(FolderProcess.GATEWAY);
        }
        if (context.withReporter)
        {
            runner.start(FolderProcess.REPORTER);
            reporter = new LocalReporter(runner, FolderProcess.REPORTER);
        }
    }

    private void awaitFollowers() throws InterruptedException
    {
        if (context.withGateway)
        {
            awaitGateway(context.startTimeout);
        }
    }

    private LocalVenue newShard() throws IOException
    {
        final LocalVenue shard = new LocalVenue(context.ofShard(shards.size()), null, this);
        children.addShard(shard.children);
        NewShards.writeAlone(folder, shards.size(), shard.members, shard.ports, shard.context.settings(secrets));
        Secrets.write(shard.folder.firstPassword(), new String(operatorPassword()));
        shard.putPassword(VenueFile.OPERATOR, operatorPassword(), false);
        shard.startNodes(this);
        shards.add(shard);
        return shard;
    }

    private void joinShards() throws IOException, InterruptedException
    {
        final FolderShards further = new FolderShards(context.startTimeout, context.startTimeout, context::progress);
        IntStream.range(1, shards.size()).forEach(id -> further.venues().put(id, shard(id).runner));
        further.join(VenueFile.read(venueFile()));
        synchronized (folder)
        {
            folder.nameShards();
            runner.load();
        }
        if (couriers.isEmpty())
        {
            shard(1).runner.start(NewShards.COURIER);
            couriers.add(new LocalCourier(shard(1).runner, NewShards.COURIER));
        }
        while (couriers.size() < context.couriers)
        {
            addCourier();
        }
    }

    private void addProcess(final String yaml) throws IOException
    {
        synchronized (folder)
        {
            folder.addProcess(yaml);
            runner.load();
        }
    }

    /**
     * Starts one more cluster and makes it a shard. The first one starts the couriers too. Client gateways learn where
     * its market data and its reports are at their next start.
     *
     * @return the shard, filled with reference data, whose gateway answers.
     */
    public LocalVenue addShard() throws IOException, InterruptedException
    {
        synchronized (shards)
        {
            final LocalVenue shard = newShard();
            joinShards();
            shard.startFollowers();
            shard.awaitFollowers();
            return shard;
        }
    }

    /** 1 where the venue has no shards. */
    public int shardCount()
    {
        return shards.size();
    }

    /**
     * The nodes, the gateway and the reporter of one shard. Shard 0 is this object. Another has a directory and a
     * venue's file of its own, and ends with this venue.
     */
    public LocalVenue shard(final int shardId)
    {
        return shards.get(shardId);
    }

    /** All of them, by id. */
    public List<LocalVenue> shards()
    {
        return List.copyOf(shards);
    }

    /** Starts one more courier. Returns at once. */
    public LocalCourier addCourier() throws IOException
    {
        synchronized (couriers)
        {
            if (couriers.size() >= LocalCourier.COUNT_MAX)
            {
                throw new IllegalStateException("a local venue has at most " + LocalCourier.COUNT_MAX + " couriers");
            }
            final String name = NewShards.COURIER + couriers.size();
            addService(name, List.of(NewShards.COURIER, "--connection=" + (COURIER_CONNECTION_ID + couriers.size())));
            final LocalCourier added = new LocalCourier(runner, name);
            couriers.add(added);
            return added;
        }
    }

    /** Those that were started, dead ones too. */
    public List<LocalCourier> couriers()
    {
        return List.copyOf(couriers);
    }

    private String nameOf(final Members.Node node)
    {
        return nodeNames.get(node.address());
    }

    private String nameOf(final int nodeId)
    {
        return nameOf(members.nodes().get(nodeId));
    }

    /** Starts one more node, which is no member until {@link #setMembers} says so. Returns at once. */
    public void addNode(final Members.Node node, final Members list, final Consumer<NodePlacement> place)
        throws IOException
    {
        final NodePlacement placement = new NodePlacement();
        place.accept(placement);
        final String name = "added" + placements.size();
        final String yaml = NewVenue.writeNode(
            folder, name, node, new NewVenue.Lists(list, Members.NONE, Members.NONE), context.settings(secrets));
        placeNode(name, node, placement);
        addProcess(yaml);
        runner.start(name);
    }

    /** The nodes have taken another list. Node ids refer to it from now on, and gateways that start get it. */
    public void setMembers(final Members list) throws IOException
    {
        synchronized (folder)
        {
            folder.setMembers(list);
            members = list;
        }
    }

    /** Kills a node that is no member any more. */
    public void killFormerNode(final Members.Node node)
    {
        runner.kill(nameOf(node));
    }

    /** Starts it again. Returns at once. */
    public void restartFormerNode(final Members.Node node) throws IOException
    {
        runner.start(nameOf(node));
    }

    /** Where it keeps its data. */
    public Path formerNodeData(final Members.Node node)
    {
        return placements.get(nameOf(node)).dataDirOr(folder.data().resolve(nameOf(node)));
    }

    /** The configuration of a node that is no member, or not yet. */
    public Path configOf(final Members.Node node)
    {
        return folder.config(nameOf(node));
    }

    /** The members as clients are given them: with the standby region, if the venue is to have one. */
    public String clientMembers()
    {
        return members + (context.standbyForClients.isEmpty() ? "" : "," + context.standbyForClients);
    }

    /** A node's configuration. */
    public Path nodeConfig(final int nodeId)
    {
        return folder.config(nameOf(nodeId));
    }

    /**
     * Waits until a node says that it leads.
     *
     * @throws IllegalStateException where a majority of the nodes ended, or the time is over.
     */
    public int awaitLeader(final Duration timeout) throws InterruptedException
    {
        final Patience patience = new Patience(timeout, POLL_MS);
        while (true)
        {
            final Optional<Integer> leader = leader();
            if (leader.isPresent())
            {
                return leader.get();
            }
            final List<ChildProcess> dead = members.nodes().stream().map(node -> runner.process(nameOf(node)))
                .filter(node -> !node.isAlive()).toList();
            if (dead.size() * 2 >= context.nodes)
            {
                throw new IllegalStateException(dead.get(0).obituary());
            }
            if (patience.isOver())
            {
                throw new IllegalStateException("no leader after " + timeout.toSeconds() + " s");
            }
            patience.pause();
        }
    }

    /** The node that leads now: its node id, or nothing where no node that answers says so. */
    public Optional<Integer> leader() throws InterruptedException
    {
        return VenueStatus.ask(members, null).leader();
    }

    /**
     * Waits until the gateway answers.
     *
     * @throws IllegalStateException where its process ends, or the time is over.
     */
    public void awaitGateway(final Duration timeout) throws InterruptedException
    {
        runner.awaitService(FolderProcess.GATEWAY, timeout);
    }

    /** The nodes: by node id. */
    public Members members()
    {
        return members;
    }

    /** Where a node keeps its data. */
    public Path nodeData(final int nodeId)
    {
        return formerNodeData(members.nodes().get(nodeId));
    }

    /** The file that a node writes its output to. */
    public Path nodeLog(final int nodeId)
    {
        return folder.log(nameOf(nodeId));
    }

    /** Where the gateway keeps its data. */
    public Path gatewayData()
    {
        return directory().resolve(NewVenue.GATEWAY_DATA);
    }

    /** Where and how a node runs. What is changed here holds from the node's next start on. */
    public NodePlacement placement(final int nodeId)
    {
        return placements.get(nameOf(nodeId));
    }

    /** How the gateway's process is started. A change holds from its next start on. */
    public NodePlacement gatewayPlacement()
    {
        return context.gateway();
    }

    /** On shard 1: the same for the first courier. */
    public NodePlacement courierPlacement()
    {
        return context.courier();
    }

    /** Where the gateway answers: {@code http://127.0.0.1:port/}; the same after a restart. */
    public URI gatewayUri()
    {
        return NewVenue.url(NewVenue.LOOPBACK, ports.gateway());
    }

    public boolean hasClientGateway()
    {
        return clientGateway != null;
    }

    /** The client gateway of a venue that was started {@linkplain VenueContext#withClientGateway with one}. */
    public LocalClientGateway clientGateway()
    {
        return Objects.requireNonNull(clientGateway, "the venue was started without a client gateway");
    }

    /** Starts one more client gateway with the options of the first, as a participant of this name, and awaits it. */
    public LocalClientGateway addClientGateway(final String name, final GavelClient operator)
        throws IOException, InterruptedException
    {
        placements.put(name, context.clientGateway());
        addProcess(clientGateway().copy(name).yaml());
        final LocalClientGateway added = new LocalClientGateway(runner, name, context);
        added.start(operator);
        return added;
    }

    /**
     * Starts one more client gateway as a second host has it, and awaits it. It shares the first one's participant, and
     * none of its files.
     */
    public LocalClientGateway addPeerGateway(final String name, final int connection)
        throws IOException, InterruptedException
    {
        placements.put(name, context.clientGateway());
        addProcess(clientGateway().peer(name, connection).yaml());
        final LocalClientGateway added = new LocalClientGateway(runner, name, context);
        added.start(clientGateway().participantId());
        return added;
    }

    /** The reporter of a venue that was started {@linkplain VenueContext#withReporter with one}. */
    public LocalReporter reporter()
    {
        return Objects.requireNonNull(reporter, "the venue was started without a reporter");
    }

    /** Starts one more reporter, with a directory of this name. Returns at once. */
    public LocalReporter addReporter(final String name) throws IOException
    {
        addProcess(NewVenue.reporter(name, NewVenue.LOOPBACK, FreePorts.blocks(1), context.settings(secrets)));
        runner.start(name);
        return new LocalReporter(runner, name);
    }

    /**
     * Starts a command that serves, such as {@code console}, on this venue. It ends with the venue. Returns at once.
     *
     * @return its process id.
     */
    public long addService(final String name, final List<String> arguments) throws IOException
    {
        final FolderProcess service =
            new FolderProcess(name.replace(' ', '-'), VenueContext.SERVICE_HEAP, arguments, List.of());
        addProcess(service.with(List.of("--venue=" + VenueFile.NAME)).yaml());
        runner.start(service.name());
        return runner.process(service).pid();
    }

    /**
     * Logs on as the operator, on connection 0, which no command of a person uses. The client uses all shards if the
     * venue has some by now. That of a further {@link #shard} sees this shard alone, on another connection.
     */
    public GavelClient connectOperator()
    {
        final GavelClient.Context logon = new GavelClient.Context().members(members.toString())
            .participant(VenueFile.OPERATOR).password(operatorPassword())
            .connectionId(owned == null ? SHARD_CONNECTION_ID : 0).connectTimeout(context.startTimeout);
        return GavelClient.connect(shards.size() > 1 ? logon.allShards() : logon);
    }

    /** The operator's secret: a copy. */
    public char[] operatorPassword()
    {
        return operatorPassword.toCharArray();
    }

    /** By what a process may follow the events. */
    public ArchiveCredentials follower()
    {
        return ArchiveCredentials.ofFollower(followerKey());
    }

    /** The same as text, for the environment of a process that is to follow the events. */
    public String followerKey()
    {
        return NodeContext.load(nodeConfig(0)).concludeSettings().followerKeys().current();
    }

    /** As the nodes' files have it. */
    public Durability durability() throws IOException
    {
        final String mode = TextFile.properties(nodeConfig(0)).getProperty(NodeSetting.DURABILITY.key());
        return Durability.PAGE_CACHE.text().equals(mode) ? Durability.PAGE_CACHE : Durability.SYNC;
    }

    /** Where the venue lives: data, configurations and a log of each process. */
    public Path directory()
    {
        return folder.path();
    }

    /** The settings of the notifier, if it was started {@linkplain VenueContext#withNotifier with one}. */
    public Path notifierFile()
    {
        return directory().resolve(FolderNotifier.FILE_NAME);
    }

    /** The file by which commands find this venue: absolute path. */
    public Path venueFile()
    {
        return folder.venueFile();
    }

    /**
     * Adds a participant's password to the venue's file. The participant itself is made through the SDK.
     *
     * @param isDefault true where commands that name nobody should be this participant's.
     */
    public void putPassword(final String name, final char[] password, final boolean isDefault) throws IOException
    {
        synchronized (folder)
        {
            VenueFile.putPassword(venueFile(), name, password, isDefault);
            operatorPassword = VenueFile.OPERATOR.equals(name) ? new String(password) : operatorPassword;
        }
    }

    /** A node's process: the system's number of its newest process, also where that has ended. */
    public long nodePid(final int nodeId)
    {
        return runner.process(nameOf(nodeId)).pid();
    }

    /** Whether a node's process runs: false where it has ended. */
    public boolean isNodeAlive(final int nodeId)
    {
        return runner.process(nameOf(nodeId)).isAlive();
    }

    /** Kills a node (SIGKILL), and returns when its process is gone. */
    public void killNode(final int nodeId) throws InterruptedException
    {
        runner.kill(nameOf(nodeId));
    }

    /** Stops a node where it stands (SIGSTOP), or lets it go on (SIGCONT). */
    public void setNodePaused(final int nodeId, final boolean isPaused) throws IOException, InterruptedException
    {
        runner.setPaused(nameOf(nodeId), isPaused);
    }

    /**
     * Starts a node again that has ended, with its data. Returns at once: the node joins when it has caught up.
     *
     * @throws IllegalStateException where it runs, or the venue is closed.
     */
    public void restartNode(final int nodeId) throws IOException
    {
        runner.start(nameOf(nodeId));
    }

    @Override
    public void start(final Members.Node node) throws IOException
    {
        synchronized (children)
        {
            if (!isNodeAlive(node.nodeId()))
            {
                restartNode(node.nodeId());
            }
        }
    }

    @Override
    public void restart(final Members.Node node) throws IOException, InterruptedException
    {
        final ChildProcess process = runner.process(nameOf(node.nodeId()));
        process.terminate();
        process.awaitEnd();
        start(node);
    }

    /** The gateway's process: the system's number of its newest process, -1 where the venue has no gateway. */
    public long gatewayPid()
    {
        return context.withGateway ? runner.process(FolderProcess.GATEWAY).pid() : -1;
    }

    /** Whether the gateway's process runs: false where it has ended, or the venue has none. */
    public boolean isGatewayAlive()
    {
        return context.withGateway && runner.process(FolderProcess.GATEWAY).isAlive();
    }

    /** Kills the gateway (SIGKILL), and returns when its process is gone. */
    public void killGateway() throws InterruptedException
    {
        runner.kill(FolderProcess.GATEWAY);
    }

    /**
     * Starts the gateway again, with its data. Returns at once.
     *
     * @throws IllegalStateException where it runs, or the venue is closed.
     */
    public void restartGateway() throws IOException
    {
        runner.start(FolderProcess.GATEWAY);
    }

    /** Starts processes again that die, until the keeper is closed. */
    public VenueKeeper keeper(final Consumer<String> progress)
    {
        return new VenueKeeper(children, progress);
    }

    /**
     * Why processes of the venue are not there.
     *
     * @return one line for each that ended, by node id, the gateways last; empty where all run.
     */
    public List<String> obituaries()
    {
        return children.obituaries();
    }

    /**
     * Ends every process (SIGTERM, then SIGKILL after five seconds) and removes the directory, unless it is to be kept.
     */
    @Override
    public void close()
    {
        if (shutdownHook != null && !shutdownHook.withdraw())
        {
            // The JVM is ending: the hook does what follows here, and whoever comes second finds it done.
            context.progress("ending with the JVM");
        }
        closeOnce();
    }

    /**
     * Makes the kept folder of a closed venue one that {@code up} opens, wherever its processes were placed. Whoever
     * has placed a node's data elsewhere first copies it to {@code data/nodeID}.
     */
    public void detach() throws IOException
    {
        KeptFolder.detach(folder, members, members.nodes().stream().map(this::nameOf).toList());
    }

    private void endWithJvm()
    {
        isJvmEnding = true;
        closeOnce();
    }

    private synchronized void closeOnce()
    {
        if (isClosed)
        {
            return;
        }
        isClosed = true;
        try
        {
            children.end();
            shards.forEach(shard -> CloseHelper.close(shard.runner));
            CloseHelper.close(lock);
            if (owned != null && context.keep)
            {
                owned.keep();
            }
            else if (owned != null)
            {
                owned.close();
            }
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException("cannot clean up " + directory(), e);
        }
    }
}

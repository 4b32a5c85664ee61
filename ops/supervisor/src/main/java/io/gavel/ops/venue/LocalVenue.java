package io.gavel.ops.venue;

import io.gavel.client.GavelClient;
import io.gavel.gateway.GatewayContext;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;
import io.gavel.venue.ProcessDirectory;
import io.gavel.venue.ShardMap;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * A whole venue on this machine: processes of nodes and gateways as children of this JVM, on free ports of the
 * loopback address unless a node is placed elsewhere, in a temporary directory. The children end with this object, with
 * this JVM and, by their standard input, when this JVM is killed.
 *
 * <p>Where the venue has several shards, the methods for nodes, gateway and reporter mean shard 0. The others are
 * reached by {@link #shard}.
 *
 * <p>Any thread may call.
 */
public final class LocalVenue implements Supervisor, AutoCloseable
{
    private static final String PREFIX = "gavel-venue-";
    private static final String HOST = "127.0.0.1";
    private static final long POLL_MS = 50;
    // The client gateway serves the SDK on a port for each shard.
    private static final int SDK_PORTS_IN_BLOCK = 6;
    // The operator's connections, below those of the couriers. A newer session of a connection ends the older.
    private static final int SET_UP_CONNECTION_ID = 8;
    private static final int SHARD_CONNECTION_ID = 7;

    private final VenueContext context;
    private final Path directory;
    // Null in a further shard, which lives in the directory of the first.
    private final ProcessDirectory owned;
    // By id. A further shard has only itself.
    private final List<LocalVenue> shards = new CopyOnWriteArrayList<>();
    private final List<LocalCourier> couriers = new CopyOnWriteArrayList<>();
    private volatile Members members;
    // Of all nodes that it has started, by their addresses. A later node at an address takes the place of the earlier.
    private final Map<String, Slot> slots = new ConcurrentHashMap<>();
    private final URI gatewayUri;
    private final VenueConfigurations configurations;
    private final VenueChildren children = new VenueChildren();
    private final LocalClientGateway clientGateway;
    private volatile boolean isJvmEnding;
    private final Thread shutdownHook = new Thread(this::endWithJvm, "local-venue-shutdown");
    private volatile LocalReporter reporter;
    private boolean isClosed;

    private record Slot(ChildProcess process, NodePlacement placement, Path data)
    {
    }

    private LocalVenue(final VenueContext context, final ProcessDirectory owned, final LocalVenue first)
    {
        this.context = context;
        this.owned = owned;
        directory = first == null ? owned.path() : first.directory.resolve("shard" + first.shards.size());
        shards.add(this);
        final int base = FreePorts.blocks(context.nodes + (context.shards > SDK_PORTS_IN_BLOCK ? 2 : 1));
        final List<Members.Node> addresses = new ArrayList<>();
        for (int i = 0; i < context.nodes; i++)
        {
            final NodePlacement node = context.node(i);
            addresses.add(new Members.Node(i, node.host, node.basePortOr(base + i * Members.PORTS_PER_NODE)));
        }
        members = new Members(addresses);
        gatewayUri = URI.create("http://" + HOST + ":" + (base + context.nodes * Members.PORTS_PER_NODE) + "/");
        final NodePlacement client = context.clientGateway();
        final URI clientUri = context.clientGatewayOptions == null ? null :
            URI.create("http://" + client.host + ":" + client.basePortOr(gatewayUri.getPort() + 1));
        clientGateway = clientUri == null ? null :
            new LocalClientGateway("client-gateway", context, children, directory, clientUri);
        configurations = first == null ?
            new VenueConfigurations(context, directory, members, gatewayUri, clientGateway) :
            new VenueConfigurations(context, directory, members, gatewayUri, first.configurations, first.shards.size());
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
        Runtime.getRuntime().addShutdownHook(venue.shutdownHook);
        try
        {
            venue.startChildren();
            return venue;
        }
        catch (final IllegalStateException e)
        {
            // Ctrl-C ends the children too: that is no failure whose logs somebody wants to read.
            context.keep(context.keep || !venue.isJvmEnding);
            venue.close();
            throw new IllegalStateException(e.getMessage() + "; the logs are in " + venue.directory(), e);
        }
        catch (final IOException | InterruptedException | RuntimeException e)
        {
            venue.close();
            throw e;
        }
    }

    private void startChildren() throws IOException, InterruptedException
    {
        if (context.notifierSettings != null)
        {
            final String address = hasClientGateway() ? clientGateway.url() : "http://" + gatewayUri.getAuthority();
            Secrets.write(notifierFile(),
                "database=notifier.db\npublic.url=" + address + "\n" + String.join("\n", context.notifierSettings));
            // Further shards take it over.
            context.gatewayProperty(GatewayContext.NOTIFIER, notifierFile().toString());
        }
        startNodes();
        while (shards.size() < context.shards)
        {
            newShard().startNodes();
        }
        context.progress("waiting for " + context.nodes + " nodes to elect a leader");
        awaitLeader(context.startTimeout);
        for (int id = 1; id < shards.size(); id++)
        {
            join(shards.get(id));
        }
        for (final LocalVenue shard : shards)
        {
            shard.startFollowers();
        }
        if (hasClientGateway())
        {
            try (GavelClient operator = connectOperator())
            {
                clientGateway.start(this, operator);
            }
            clientGateway.awaitReady(context.startTimeout);
        }
        for (final LocalVenue shard : shards)
        {
            shard.awaitFollowers();
        }
    }

    private void startNodes() throws IOException
    {
        for (final Members.Node node : members.nodes())
        {
            children.addNode(addSlot("node" + node.nodeId(), node, members, context.node(node.nodeId())));
        }
        for (final ChildProcess node : children.nodes())
        {
            children.launch(node);
        }
        configurations.writeVenueFile();
        if (context.withGateway)
        {
            context.gatewayPreparation.prepare(Files.createDirectory(directory.resolve("gateway")));
        }
        }

    private void startFollowers() throws IOException
    {
        if (context.withGateway)
        {
            children.setGateway(configurations.gateway());
            children.launch(children.gateway());
        }
        if (context.withReporter)
        {
            reporter = addReporter(LocalReporter.NAME);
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
        Files.createDirectory(shard.directory);
        children.addShard(shard.children);
        shards.add(shard);
        return shard;
    }

    private void join(final LocalVenue shard) throws IOException, InterruptedException
    {
        while (couriers.size() < context.couriers)
        {
            addCourier();
        }
        shard.awaitLeader(context.startTimeout);
        shard.context.progress("waiting for the courier to fill it");
        try (GavelClient blank = shard.connectOperator();
            GavelClient operator = GavelClient.connect(operator(SET_UP_CONNECTION_ID).allShards()))
        {
            VenueOptions.done(operator.shards().add(
                VenueOptions.await(blank.epochs()).venueId(), shard.members.toString(), slotRanges(context.shards)));
            final CompletableFuture<Void> settled = operator.shards().settled();
            new Patience(context.startTimeout, POLL_MS).await(settled::isDone, () -> new IllegalStateException(
                "a shard was not filled in " + context.startTimeout.toSeconds() + " s: " + obituaries()));
            VenueOptions.await(settled);
        }
        configurations.addShard(shards.indexOf(shard), shard.configurations);
    }

    /** How many ranges of order slots each further shard gets, in a venue that starts with so many. */
    static int slotRanges(final int shardCount)
    {
        return shardCount * 2 <= ShardMap.SHARDS_MAX ? 2 : 1;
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
            shard.startNodes();
            join(shard);
            shard.startFollowers();
            shard.awaitFollowers();
            if (hasClientGateway())
            {
                clientGateway.setShards(this);
            }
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
            final LocalCourier added = new LocalCourier(couriers.size(), venueFile(), context, children);
            added.start();
            couriers.add(added);
            return added;
        }
    }

    /** Those that were started, dead ones too. */
    public List<LocalCourier> couriers()
    {
        return List.copyOf(couriers);
    }

    private ChildProcess addSlot(final String name, final Members.Node node, final Members list,
        final NodePlacement placement) throws IOException
    {
        final ChildProcess process = configurations.node(name, node, list, placement);
        slots.put(node.address(), new Slot(process, placement, placement.dataDirOr(directory.resolve(name))));
        return process;
    }

    /** Starts one more node, which is no member until {@link #setMembers} says so. Returns at once. */
    public void addNode(final Members.Node node, final Members list, final Consumer<NodePlacement> place)
        throws IOException
    {
        final NodePlacement placement = new NodePlacement();
        place.accept(placement);
        final ChildProcess process = addSlot("added" + children.all().size(), node, list, placement);
        children.addService(process);
        children.launch(process);
    }

    /** The nodes have taken another list. Node ids refer to it from now on, and gateways that start get it. */
    public void setMembers(final Members list) throws IOException
    {
        children.setNodes(list.nodes().stream().map(node -> slots.get(node.address()).process).toList());
        configurations.setMembers(list);
        members = list;
    }

    /** Kills a node that is no member any more. */
    public void killFormerNode(final Members.Node node)
    {
        slots.get(node.address()).process.kill();
    }

    /** Starts it again. Returns at once. */
    public void restartFormerNode(final Members.Node node) throws IOException
    {
        children.launch(slots.get(node.address()).process);
    }

    /** Where it keeps its data. */
    public Path formerNodeData(final Members.Node node)
    {
        return slots.get(node.address()).data;
    }

    /** The configuration of a node that is no member, or not yet. */
    public Path configOf(final Members.Node node)
    {
        return slots.get(node.address()).process.config();
    }

    /** The members as clients are given them: with the standby region, if the venue is to have one. */
    public String clientMembers()
    {
        return members + (context.standbyForClients.isEmpty() ? "" : "," + context.standbyForClients);
    }

    /** A node's configuration. */
    public Path nodeConfig(final int nodeId)
    {
        return children.nodes().get(nodeId).config();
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
            final List<ChildProcess> dead = children.nodes().stream().filter(node -> !node.isAlive()).toList();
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
        new Patience(timeout, POLL_MS).await(() ->
        {
            if (!children.gateway().isAlive())
            {
                throw new IllegalStateException(children.gateway().obituary());
            }
            return NodeStatus.json(gatewayUri().resolve("/v1/status")).isPresent();
        }, () -> new IllegalStateException("the gateway did not answer in " + timeout.toSeconds() + " s"));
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

    /** Where and how a node runs. What is changed here holds from the node's next start on. */
    public NodePlacement placement(final int nodeId)
    {
        return slots.get(members.nodes().get(nodeId).address()).placement;
    }

    /** How the gateway's process is started. A change holds from its next start on. */
    public NodePlacement gatewayPlacement()
    {
        return context.gateway();
    }

    /** Where the gateway answers: {@code http://127.0.0.1:port/}; the same after a restart. */
    public URI gatewayUri()
    {
        return gatewayUri;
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
        final LocalClientGateway added = new LocalClientGateway(
            name, context, children, directory, URI.create("http://" + HOST + ":" + FreePorts.blocks(1)));
        added.start(this, operator);
        added.awaitReady(context.startTimeout);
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
        final LocalReporter added =
            new LocalReporter(
            configurations.nameOf(name), directory.resolve(name), context, children, configurations.followerKey());
        added.start(members, children.reporterSpaceMinBytes());
        return added;
    }

    /**
     * Starts a command that serves, such as {@code console}, on this venue. It ends with the venue. Returns at once.
     *
     * @return its process id.
     */
    public long addService(final String name, final List<String> arguments) throws IOException
    {
        final String file = directory.resolve(name.replace(' ', '-')).toString();
        final Path config = Path.of(file + ".arguments");
        Files.writeString(config, String.join("\n", arguments) + "\n--venue=" + venueFile());
        final ChildProcess process = new ChildProcess(
            name, "256m", arguments.get(0), config, Path.of(file + ".log"), new NodePlacement(), context.aotCache());
        children.addService(process);
        children.launch(process);
        return process.pid();
    }

    /**
     * Logs on as the operator, on connection 0, which no command of a person uses. The client uses all shards if the
     * venue has some by now. That of a further {@link #shard} sees this shard alone, on another connection.
     */
    public GavelClient connectOperator()
    {
        final GavelClient.Context logon = operator(owned == null ? SHARD_CONNECTION_ID : 0);
        return GavelClient.connect(shards.size() > 1 ? logon.allShards() : logon);
    }

    private GavelClient.Context operator(final int connectionId)
    {
        return new GavelClient.Context().members(members.toString()).participant(VenueFile.OPERATOR)
            .password(operatorPassword()).connectionId(connectionId).connectTimeout(context.startTimeout);
    }

    /** The operator's secret: a copy. */
    public char[] operatorPassword()
    {
        return configurations.operatorPassword();
    }

    /** By what a process may follow the events. */
    public ArchiveCredentials follower()
    {
        return ArchiveCredentials.ofFollower(configurations.followerKey());
    }

    /** The same as text, for the environment of a process that is to follow the events. */
    public String followerKey()
    {
        return configurations.followerKey();
    }

    /** Where the venue lives: data, configurations and a log of each process. */
    public Path directory()
    {
        return directory;
    }

    /** The settings of the notifier, if it was started {@linkplain VenueContext#withNotifier with one}. */
    public Path notifierFile()
    {
        return directory.resolve(FolderNotifier.FILE_NAME).toAbsolutePath();
    }

    /** The file by which commands find this venue: absolute path. */
    public Path venueFile()
    {
        return configurations.venueFile();
    }

    /**
     * Adds a participant's password to the venue's file. The participant itself is made through the SDK.
     *
     * @param isDefault true where commands that name nobody should be this participant's.
     */
    public void putPassword(final String name, final char[] password, final boolean isDefault) throws IOException
    {
        configurations.putPassword(name, password, isDefault);
    }

    /** A node's process: the system's number of its newest process, also where that has ended. */
    public long nodePid(final int nodeId)
    {
        return children.nodes().get(nodeId).pid();
    }

    /** Whether a node's process runs: false where it has ended. */
    public boolean isNodeAlive(final int nodeId)
    {
        return children.nodes().get(nodeId).isAlive();
    }

    /** Kills a node (SIGKILL), and returns when its process is gone. */
    public void killNode(final int nodeId) throws InterruptedException
    {
        children.nodes().get(nodeId).kill();
    }

    /**
     * Starts a node again that has ended, with its data. Returns at once: the node joins when it has caught up.
     *
     * @throws IllegalStateException where it runs, or the venue is closed.
     */
    public void restartNode(final int nodeId) throws IOException
    {
        children.launch(children.nodes().get(nodeId));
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
        final ChildProcess process = children.nodes().get(node.nodeId());
        process.terminate();
        process.awaitEnd();
        start(node);
    }

    /** The gateway's process: the system's number of its newest process, -1 where the venue has no gateway. */
    public long gatewayPid()
    {
        return children.gateway() == null ? -1 : children.gateway().pid();
    }

    /** Whether the gateway's process runs: false where it has ended, or the venue has none. */
    public boolean isGatewayAlive()
    {
        return children.gateway() != null && children.gateway().isAlive();
    }

    /** Kills the gateway (SIGKILL), and returns when its process is gone. */
    public void killGateway() throws InterruptedException
    {
        children.gateway().kill();
    }

    /**
     * Starts the gateway again, with its data. Returns at once.
     *
     * @throws IllegalStateException where it runs, or the venue is closed.
     */
    public void restartGateway() throws IOException
    {
        children.launch(children.gateway());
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
        try
        {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        }
        catch (final IllegalStateException e)
        {
            // The JVM is ending: the hook does what follows here, and whoever comes second finds it done.
            context.progress("ending with the JVM");
        }
        closeOnce();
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
            throw new UncheckedIOException("cannot clean up " + directory, e);
        }
    }
}

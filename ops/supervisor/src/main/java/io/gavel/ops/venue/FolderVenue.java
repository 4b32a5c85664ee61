package io.gavel.ops.venue;

import io.gavel.cluster.config.ConfigurationException;
import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.cluster.config.OtherProcesses;
import io.gavel.cluster.config.Seat;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.gateway.GatewayContext;
import io.gavel.ops.capacity.NodePlan;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.process.Jvm;
import io.gavel.process.Startup;
import io.gavel.process.Subprocess;
import io.gavel.text.TextFile;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The processes of a {@link VenueFolder}, as children of this JVM. They end with this object and, by their standard
 * input, when this JVM is killed. Their data stays.
 */
final class FolderVenue implements AutoCloseable
{
    private static final long POLL_MS = 100;
    private static final Duration SERVICE_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration HEALTH_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration REMINDER = Duration.ofSeconds(30);

    private final VenueFolder folder;
    private final Path notifier;
    private volatile VenueFile file;
    // By the configurations of the nodes.
    private final Map<Path, Path> seatFiles = new LinkedHashMap<>();
    private final Map<Path, Long> seatTimesMs = new LinkedHashMap<>();
    private final Consumer<String> progress;
    private final VenueChildren children = new VenueChildren();
    private final Map<String, ChildProcess> byName = new ConcurrentHashMap<>();
    // What each process is started with, by its name. The folder's list may have been edited since.
    private final Map<String, FolderProcess> entries = new ConcurrentHashMap<>();
    private final List<FolderProcess> services = new CopyOnWriteArrayList<>();
    private final Hosting hosting;
    private final VenueKeeper keeper;
    // Null unless the nodes ask.
    private final FolderHealth health;
    // Of the services that have metrics, by their names.
    private final Map<String, String> metricsAddresses = new ConcurrentHashMap<>();
    // Services get their follower key from it; null where the machine has no node.
    private volatile Path nodeConfig;

    /**
     * How the processes are run.
     *
     * @param placements is asked once for each process.
     * @param aotCache   null for none.
     * @param isKept     whether the nodes are checked before their start, and a keeper looks after all processes.
     * @param isAsked    whether the nodes tell the health of the other processes, for which they need its network.
     */
    record Hosting(Function<FolderProcess, NodePlacement> placements, Path aotCache, boolean isKept, boolean isAsked)
    {
        static final Hosting UP = new Hosting(process -> new NodePlacement(), Jvm.launcherCache(), true, true);
    }

    /** Reads and checks the folder's files, and starts nothing. */
    FolderVenue(final VenueFolder folder, final Consumer<String> progress) throws IOException
    {
        this(folder, null, FolderNotifier.usable(folder, progress), Hosting.UP, progress);
    }

    /**
     * The same, where a folder without nodes has the follower key from another node's configuration.
     *
     * @param notifier the machine's settings of the notifier; null for none.
     */
    FolderVenue(final VenueFolder folder, final Path otherNode, final Path notifier, final Hosting hosting,
        final Consumer<String> progress) throws IOException
    {
        this.notifier = notifier;
        this.folder = folder;
        this.hosting = hosting;
        this.progress = progress;
        nodeConfig = otherNode;
        health = hosting.isAsked ? new FolderHealth(this::describeServices) : null;
        Startup.orClose(health, _ -> load());
        keeper = new VenueKeeper(children, progress, hosting.isKept);
        keeper.takeRequestsIn(folder.data());
        final ProcessReload reload = new ProcessReload(this, progress);
        keeper.alsoTend(() ->
        {
            followSeats();
            reload.poll();
        });
    }

    /** Takes in the processes that are new in the folder. Each service gets its arguments for its next start. */
    synchronized void load() throws IOException
    {
        file = VenueFile.read(folder.venueFile());
        final List<FolderProcess> processes = folder.processes();
        Secrets.directory(folder.logs());
        Secrets.directory(folder.data());
        for (final FolderProcess node : processes)
        {
            if (node.is(FolderProcess.NODE) && !byName.containsKey(node.name()))
            {
                addNode(node);
            }
        }
        for (final FolderProcess service : processes.stream().filter(each -> !each.is(FolderProcess.NODE)).toList())
        {
            Secrets.write(argumentsFile(service), arguments(service));
            if (!byName.containsKey(service.name()))
            {
                addService(service);
            }
        }
    }

    private Path argumentsFile(final FolderProcess service)
    {
        return folder.data().resolve(service.name() + ".arguments");
    }

    private String arguments(final FolderProcess service) throws IOException
    {
        return String.join("\n", command(service));
    }

    private void addService(final FolderProcess service) throws IOException
    {
        children.addService(child(service, argumentsFile(service)));
        services.add(service);
    }

    private List<FolderHealth.Service> describeServices()
    {
        return services.stream().map(each ->
            new FolderHealth.Service(each.name(), metricsAddresses.get(each.name()), absence(process(each)))).toList();
    }

    // Without the last line of its log, as anybody who reaches a node may read this.
    private String absence(final ChildProcess child)
    {
        if (child.isAlive())
        {
            return null;
        }
        if (keeper.isKeptDown(child))
        {
            return keeper.absence(child);
        }

        return child.starts() == 0 ? "it has not been started yet" : "it has ended, and its log says why";
    }

    // Before each start, as a gateway's file may have been edited.
    private void noteMetricsAddress(final FolderProcess service)
    {
        try
        {
            final String address = folder.metricsAddress(service);
            // An address of IPv6 needs brackets in a URL.
            metricsAddresses.compute(service.name(),
                (_, _) -> address == null ? null : address.replaceFirst("^([^\\[]*:.*)(:\\d+)$", "[$1]$2"));
        }
        catch (final IOException e)
        {
            progress.accept("cannot find the metrics port of " + service.name() + ": " + Errors.describe(e));
        }
    }

    /** The entries by which the processes are started, by name. */
    Map<String, FolderProcess> entries()
    {
        return new TreeMap<>(entries);
    }

    /** Whether each process has had its turn to start. */
    boolean hasStartedAll()
    {
        return children.all().stream().allMatch(child -> child.starts() > 0 || keeper.isKeptDown(child));
    }

    /** Whether the process was set up by this entry, and a service also with the arguments that it would get now. */
    boolean runsAs(final FolderProcess entry) throws IOException
    {
        return entry.equals(entries.get(entry.name())) &&
            (entry.is(FolderProcess.NODE) || arguments(entry).equals(Files.readString(argumentsFile(entry))));
    }

    /** For the keeper's thread: takes a process in, and starts it unless it is kept down. */
    void add(final FolderProcess entry) throws IOException
    {
        if (entry.is(FolderProcess.NODE))
        {
            addNode(entry);
        }
        else
        {
            Secrets.write(argumentsFile(entry), arguments(entry));
            addService(entry);
        }
        keeper.start(process(entry));
    }

    /** For the keeper's thread: ends a process, and no longer looks after it. */
    void remove(final FolderProcess entry) throws InterruptedException
    {
        final ChildProcess child = process(entry);
        child.terminate();
        child.awaitEnd();
        children.remove(child);
        entries.remove(entry.name());
        services.remove(entry);
        if (entry.is(FolderProcess.NODE))
        {
            final Path config = folder.path().resolve(entry.option("--config"));
            seatFiles.remove(config);
            nodeConfig = seatFiles.keySet().stream().findFirst().orElse(config);
        }
    }

    private void addNode(final FolderProcess node) throws IOException
    {
        final Path config = folder.path().resolve(node.option("--config"));
        if (hosting.isKept)
        {
            NodeContext.load(config).concludeSettings();
            seatFiles.put(config, folder.path().resolve(
                TextFile.properties(config).getProperty(NodeSetting.DATA_DIR.key()).strip()).resolve(Seat.FILE_NAME));
            followSeat(config);
            checkPort(node, NodeContext.load(config).concludeSettings().node());
        }
        nodeConfig = config;
        children.addNode(child(node, config));
    }

    /** Brings the folder's files up to date with a change of members that one of its nodes has taken. */
    private boolean followSeat(final Path config) throws IOException
    {
        if (!Files.exists(seatFiles.get(config)))
        {
            return false;
        }
        final Members configured = NodeContext.load(config).concludeSettings().members();
        final Seat seat = Seat.stored(seatFiles.get(config).getParent(), configured).orElse(null);
        // A held node has the list of before, which another node of this folder may have left behind already.
        if (seat == null || seat.isRetired() || seat.isHeld())
        {
            return false;
        }
        // An operator may have given the list other addresses for ingress since.
        folder.setMembers(config, seat.nodeId(), seat.members().hasSameNodes(configured) ? configured : seat.members(),
            seat.standby());
        final String before = file.members();
        file = VenueFile.read(folder.venueFile());
        return !before.equals(file.members());
    }

    // Gateways find new members by themselves, as long as a node of their list is left.
    private void followSeats() throws IOException
    {
        for (final Path config : seatFiles.keySet())
        {
            final Members before = Members.parse(file.members());
            final Long storedMs = seatFiles.get(config).toFile().lastModified();
            if (!storedMs.equals(seatTimesMs.put(config, storedMs)) && followSeat(config))
            {
                progress.accept("the members are now " + file.members());
                final Members now = Members.parse(file.members());
                final boolean isAnyLeft = before.nodes().stream().anyMatch(node -> now.idOf(node) >= 0);
                for (final FolderProcess service : services)
                {
                    if (!isAnyLeft || service.is(FolderProcess.CONSOLE))
                    {
                        Files.write(folder.data().resolve(service.name() + ".restart"), new byte[0]);
                    }
                }
            }
        }
    }

    // The nodes' settings may change, so the room that a reporter leaves them is worked out at each start.
    private List<String> command(final FolderProcess service) throws IOException
    {
        final List<String> command = new ArrayList<>(service.command());
        if (service.is(FolderProcess.REPORTER) && service.option("--space-min") == null && !children.nodes().isEmpty())
        {
            command.add("--space-min=" + NodePlan.setting(children.reporterSpaceMinBytes()));
        }
        for (final Map.Entry<Integer, VenueFolder> shard : folder.shards().entrySet())
        {
            final VenueFile named = VenueFile.read(shard.getValue().venueFile());
            addOfShard(command, service, "market-data", shard.getKey(), named.gateway());
            addOfShard(command, service, "reports", shard.getKey(), named.reports());
        }
        if (service.is(FolderProcess.CONSOLE) && !folder.shards().isEmpty())
        {
            command.addAll(service.shardCommands());
        }
        if (service.is(FolderProcess.CONSOLE) && service.option("--backup") == null)
        {
            BackupSetup.backupsOf(folder).stream().limit(1).forEach(dir -> command.add("--backup=" + dir));
        }
        if (notifier != null && service.option("--notifier") == null &&
            (service.is(FolderProcess.CONSOLE) || service.is(FolderProcess.CLIENT_GATEWAY) &&
            command.contains("serve")))
        {
            command.add("--notifier=" + notifier);
        }
        return command;
    }

    // A system property takes the place of the key in the gateway's file.
    private boolean lacksNotifier(final FolderProcess process) throws IOException
    {
        if (notifier == null || !process.is(FolderProcess.GATEWAY) || process.option("--config") == null)
        {
            return false;
        }
        final Path config = folder.path().resolve(process.option("--config"));
        return Files.exists(config) && !TextFile.properties(config).containsKey(GatewayContext.NOTIFIER);
    }

    // A client gateway gets of each shard what it has of shard 0, unless the operator names the places himself.
    private static void addOfShard(
        final List<String> command, final FolderProcess service, final String what, final int shardId,
        final Object place)
    {
        if (service.is(FolderProcess.CLIENT_GATEWAY) && place != null && service.option("--" + what) != null &&
            service.option("--shard-" + what) == null)
        {
            command.add("--shard-" + what + "=" + shardId + "=" + place);
        }
    }

    // Another venue on these ports would be taken for this one.
    private void checkPort(final FolderProcess process, final Members.Node node)
    {
        try (ServerSocket socket = new ServerSocket())
        {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(node.host()), node.statusPort()));
        }
        catch (final IOException e)
        {
            final boolean lacksTunnel =
                Files.exists(folder.path().resolve(Tunnels.FILE_NAME)) && !FreePorts.isLocal(node.host());
            final String mend = lacksTunnel ? "start the tunnels first, as root in this folder: " + Tunnels.START :
                "run this folder on the machine of that address, and end what has the port";
            throw new CommandFailure(process.name() + " cannot listen on " + node.host() + ":" + node.statusPort() +
                " (" + e.getMessage() + "): " + mend, e);
        }
    }

    private ChildProcess child(final FolderProcess process, final Path config) throws IOException
    {
        final NodePlacement placement = hosting.placements.apply(process);
        placement.directory = folder.path();
        for (final String property : List.of("gavel.home", "gavel.launcher"))
        {
            Optional.ofNullable(System.getProperty(property))
                .ifPresent(value -> placement.jvmFlag("-D" + property + "=" + value));
        }
        if (lacksNotifier(process))
        {
            placement.jvmFlag("-D" + GatewayContext.NOTIFIER + "=" + notifier);
        }
        if (health != null && process.is(FolderProcess.NODE))
        {
            placement.jvmFlag("-D" + OtherProcesses.SUPERVISOR + "=" + health.address());
        }
        else if (health != null)
        {
            placement.beforeStart.add(() -> noteMetricsAddress(process));
        }
        process.javaOptions().forEach(placement::jvmFlag);
        if (nodeConfig != null && !process.is(FolderProcess.NODE))
        {
            readFollowerKey(placement);
            placement.beforeStart.add(() -> readFollowerKey(placement));
        }
        final ChildProcess child = new ChildProcess(Objects.requireNonNullElse(placement.label, process.name()),
            process.heap(), process.command().get(0), config.toAbsolutePath(), folder.log(process.name()), placement,
            hosting.aotCache);
        byName.put(process.name(), child);
        entries.put(process.name(), process);
        return child;
    }

    // Before each start of a service, because the key can be changed while the venue runs.
    private void readFollowerKey(final NodePlacement placement)
    {
        try
        {
            placement.environment(ArchiveCredentials.FOLLOWER_KEY_VARIABLE,
                NodeContext.load(nodeConfig).concludeSettings().followerKeys().current());
        }
        catch (final ConfigurationException e)
        {
            progress.accept("using the last follower key, as " + nodeConfig + " cannot be read: " + e.getMessage());
        }
    }

    VenueFile file()
    {
        return file;
    }

    ChildProcess process(final FolderProcess service)
    {
        return process(service.name());
    }

    ChildProcess process(final String name)
    {
        return Objects.requireNonNull(byName.get(name), () -> "the venue has no process " + name);
    }

    VenueFolder folder()
    {
        return folder;
    }

    VenueChildren children()
    {
        return children;
    }

    /** Starts a process that does not run, with its data. Returns at once. */
    void start(final String name) throws IOException
    {
        children.launch(process(name));
    }

    /** SIGKILL. Returns when the process is gone. */
    void kill(final String name)
    {
        process(name).kill();
    }

    /** SIGSTOP, or SIGCONT. */
    void setPaused(final String name, final boolean isPaused) throws IOException, InterruptedException
    {
        Subprocess.signal(isPaused ? "STOP" : "CONT", process(name).pid());
    }

    /** Waits until a service answers: an {@link IllegalStateException} where it ends, or the time is over. */
    void awaitService(final String name, final Duration timeout) throws InterruptedException
    {
        final ChildProcess child = process(name);
        new Patience(timeout, POLL_MS).await(() -> !child.isAlive() || serves(service(name)),
            () -> new IllegalStateException("the " + child.name() + " was not ready in " + timeout.toSeconds() + " s"));
        if (!child.isAlive())
        {
            throw new IllegalStateException(child.obituary());
        }
    }

    FolderProcess service(final String name)
    {
        return services.stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
    }

    /** The processes that are no nodes. */
    List<FolderProcess> services()
    {
        return List.copyOf(services);
    }

    /** Whether the machine has nodes, and none of them has ever had a leader. */
    boolean isBlank()
    {
        return !seatFiles.isEmpty() && seatFiles.values().stream()
            .allMatch(seat -> NodeFiles.ofLocked(seat.getParent()).recordingLog().toFile().length() == 0);
    }

    /** Returns when there is a leader, a node here has ended, or the time is over. */
    void awaitFirstLeader(final Duration timeout) throws InterruptedException
    {
        progress.accept("waiting up to " + timeout.toSeconds() + " s for a first leader, before the next shard starts");
        new Patience(timeout, POLL_MS).await(
            () -> ask().leader().isPresent() || !children.nodes().stream().allMatch(ChildProcess::isAlive));
    }

    void startNodes() throws IOException
    {
        for (final ChildProcess node : children.nodes())
        {
            keeper.start(node);
        }
    }

    /**
     * Waits until the venue has a leader and one of the nodes here has joined it.
     *
     * @param timeout null to wait as long as it takes, as other machines may start much later.
     */
    void awaitNodes(final Duration timeout) throws InterruptedException
    {
        final List<ChildProcess> nodes = children.nodes();
        progress.accept("waiting for the nodes to elect a leader");
        final Patience patience = timeout == null ? null : new Patience(timeout, POLL_MS);
        final Patience reminder = new Patience(REMINDER, POLL_MS);
        String told = "";
        for (VenueStatus status = ask(); !hasJoined(status); status = ask())
        {
            final List<ChildProcess> dead =
                nodes.stream().filter(node -> !node.isAlive() && !keeper.isKeptDown(node)).toList();
            if (dead.size() * 2 > nodes.size())
            {
                throw new CommandFailure(dead.get(0).obituary() + "; the logs are in " + folder.logs());
            }
            final String silent =
                status.unreachable().isEmpty() ? "" : ", and no answer from " + String.join(", ", status.unreachable());
            if (patience != null && patience.isOver())
            {
                throw new CommandFailure("no leader after " + timeout.toSeconds() + " s" + silent);
            }
            final String idle = own(status).filter(node -> !node.isRunning())
                .map(node -> "this machine's node " + node.state().meaning()).findFirst().orElse("");
            if (!idle.isEmpty() && !idle.equals(told))
            {
                progress.accept(idle + "; the other processes start once it is a member that runs");
            }
            else if (idle.isEmpty() && reminder.isOver())
            {
                progress.accept(status.leader().isEmpty() ? "no leader yet" + silent :
                    "node " + status.leader().get() + " leads, but no node of this machine has joined it: " +
                    "see ./gavel status");
                reminder.renew();
            }
            told = idle;
            reminder.pause();
        }
    }

    VenueStatus ask() throws InterruptedException
    {
        return VenueStatus.askOnly(Members.parse(file.members()));
    }

    /** What the nodes of this machine say. Those of a drill may have addresses in networks of their own. */
    private Stream<NodeStatus> own(final VenueStatus status)
    {
        return status.members().nodes().stream().filter(node -> !hosting.isKept || FreePorts.isLocal(node.host()))
            .flatMap(node -> status.nodes().get(node.nodeId()).stream())
            .filter(node -> children.nodes().stream().anyMatch(child -> child.pid() == node.pid()));
    }

    // A node that the others don't know stays a candidate, and the venue would have one node less than it seems.
    private boolean hasJoined(final VenueStatus status)
    {
        return status.leader().isPresent() && (children.nodes().stream().allMatch(keeper::isKeptDown) ||
            own(status).anyMatch(node -> node.role().matches("LEADER|FOLLOWER")));
    }

    /** Starts the other processes. One that fails stops no other. */
    void startServices() throws IOException
    {
        for (final FolderProcess service : services)
        {
            progress.accept("starting " + service.name());
            keeper.start(process(service));
        }
    }

    /** Starts the consoles that keep copies of second factors, which staff need once a standby region takes over. */
    void startFactorPeers() throws IOException
    {
        for (final FolderProcess service : services)
        {
            if (service.option("--factor-peers") != null)
            {
                keeper.start(process(service));
            }
        }
    }

    /** Waits until each of them serves or has failed, and a courier has let the shard trade. */
    void awaitServices() throws InterruptedException
    {
        for (final FolderProcess service : services)
        {
            new Patience(SERVICE_TIMEOUT, POLL_MS).await(() -> !process(service).isAlive() || serves(service));
        }
        // Whatever is not ready by then is among the problems.
        new Patience(CATCH_UP_TIMEOUT, POLL_MS).await(() -> !isBehind());
        // So that a status which follows at once finds none of them still starting.
        new Patience(HEALTH_TIMEOUT, POLL_MS).await(health::isReady);
    }

    private boolean isBehind() throws InterruptedException
    {
        return own(ask()).anyMatch(node -> node.document().path("shard").path("behind").asBoolean());
    }

    /** A line for each process that has ended or does not answer, and for a shard that has not caught up. */
    List<String> problems() throws InterruptedException
    {
        final Map<String, String> problems = new LinkedHashMap<>();
        children.all().stream().filter(child -> !child.isAlive())
            .forEach(child -> problems.put(child.name(), keeper.absence(child)));
        for (final FolderProcess service : services)
        {
            if (!problems.containsKey(service.name()) && !serves(service))
            {
                problems.put(service.name(), service.name() + " does not answer");
            }
        }
        if (isBehind())
        {
            problems.put("catch-up", "the shard refuses orders until it has caught up: check that a courier runs");
        }
        return List.copyOf(problems.values());
    }

    private boolean serves(final FolderProcess service) throws InterruptedException
    {
        if (service.is(FolderProcess.GATEWAY))
        {
            return file.gateway() == null || NodeStatus.json(file.gateway().resolve("/v1/status")).isPresent();
        }
        if ((service.is(FolderProcess.REPORTER) || service.is(NewShards.COURIER)) &&
            service.option("--metrics-port") != null)
        {
            return NodeStatus.json(URI.create("http://" + service.address("--metrics-port") + "/health/live"))
                .isPresent();
        }
        if (service.url() == null || service.url().getPort() <= 0 ||
            !service.is(FolderProcess.CLIENT_GATEWAY) && !service.is(FolderProcess.CONSOLE))
        {
            return true;
        }
        if (service.is(FolderProcess.CLIENT_GATEWAY) && service.servesPlain())
        {
            return NodeStatus.json(URI.create("http://" + service.address("--port") + "/v1/health")).isPresent();
        }
        return FreePorts.isServed(new InetSocketAddress(service.url().getHost(), service.url().getPort()));
    }

    /** Ends every process: SIGTERM, and SIGKILL after five seconds. Any thread may call, more than once. */
    @Override
    public void close()
    {
        keeper.close();
        children.end();
        CloseHelper.close(health);
    }
}

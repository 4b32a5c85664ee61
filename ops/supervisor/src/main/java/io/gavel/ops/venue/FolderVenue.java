package io.gavel.ops.venue;

import io.gavel.cluster.config.ConfigurationException;
import io.gavel.cluster.config.NodeContext;
import io.gavel.ops.capacity.NodePlan;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The processes of a {@link VenueFolder}, as children of this JVM. They end with this object and, by their standard
 * input, when this JVM is killed. Their data stays.
 */
final class FolderVenue implements AutoCloseable
{
    private static final long POLL_MS = 100;
    private static final Duration SERVICE_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration REMINDER = Duration.ofSeconds(30);

    private final VenueFolder folder;
    private final VenueFile file;
    private final Consumer<String> progress;
    private final VenueChildren children = new VenueChildren();
    private final Map<FolderProcess, ChildProcess> services = new LinkedHashMap<>();
    private final VenueKeeper keeper;
    private int nodeId;

    /** Reads and checks the folder's files, and starts nothing. */
    FolderVenue(final VenueFolder folder, final Consumer<String> progress) throws IOException
    {
        this.folder = folder;
        this.progress = progress;
        file = VenueFile.read(folder.venueFile());
        final List<FolderProcess> processes = FolderProcess.read(folder.path().resolve(VenueFolder.PROCESSES));
        Secrets.directory(folder.logs());
        if (file.fixDirectory() != null)
        {
            Secrets.directory(file.fixDirectory());
        }
        Path nodeConfig = null;
        for (final FolderProcess node : processes.stream().filter(each -> each.is(FolderProcess.NODE)).toList())
        {
            final Path config = folder.path().resolve(node.option("--config"));
            final NodeContext settings = NodeContext.load(config).concludeSettings();
            final Members.Node address = settings.node();
            checkPort(node, address);
            nodeId = address.nodeId();
            nodeConfig = config;
            children.addNode(child(node, VenueChild.NODE, config, null));
        }
        for (final FolderProcess service : processes.stream().filter(each -> !each.is(FolderProcess.NODE)).toList())
        {
            final Path arguments = folder.data().resolve(service.name() + ".arguments");
            Secrets.write(arguments, String.join("\n", command(service)));
            services.put(service, child(service, VenueChild.COMMAND, arguments, nodeConfig));
            children.addService(services.get(service));
        }
        keeper = new VenueKeeper(children, progress);
        keeper.takeRequestsIn(folder.data());
    }

    // The nodes' settings may change, so the room that a reporter leaves them is worked out at each start.
    private List<String> command(final FolderProcess service)
    {
        final List<String> command = new ArrayList<>(service.command());
        if (service.is(FolderProcess.REPORTER) && service.option("--space-min") == null && !children.nodes().isEmpty())
        {
            command.add("--space-min=" + NodePlan.setting(children.reporterSpaceMinBytes()));
        }
        return command;
    }

    // Another venue on these ports would be taken for this one.
    private static void checkPort(final FolderProcess process, final Members.Node node)
    {
        try (ServerSocket socket = new ServerSocket())
        {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(node.host()), node.statusPort()));
        }
        catch (final IOException e)
        {
            throw new CommandFailure(process.name() + " cannot listen on " + node.host() + ":" + node.statusPort() +
                " (" + e.getMessage() + "): run this folder on the machine of that address, and end what has the port",
                e);
        }
    }

    private ChildProcess child(
        final FolderProcess process, final String kind, final Path config, final Path nodeConfig)
    {
        final NodePlacement placement = new NodePlacement();
        placement.directory = folder.path();
        for (final String property : List.of("gavel.home", "gavel.launcher"))
        {
            Optional.ofNullable(System.getProperty(property))
                .ifPresent(value -> placement.jvmFlag("-D" + property + "=" + value));
        }
        process.javaOptions().forEach(placement::jvmFlag);
        if (nodeConfig != null)
        {
            readFollowerKey(nodeConfig, placement);
            placement.beforeStart.add(() -> readFollowerKey(nodeConfig, placement));
        }
        return new ChildProcess(process.name(), process.heap(), kind, config.toAbsolutePath(),
            folder.logs().resolve(process.name() + ".log"), placement, new VenueContext().aotCache());
    }

    // Before each start of a service, because the key can be changed while the venue runs.
    private void readFollowerKey(final Path nodeConfig, final NodePlacement placement)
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

    /** The id of a node that runs here. */
    int nodeId()
    {
        return nodeId;
    }

    ChildProcess process(final FolderProcess service)
    {
        return services.get(service);
    }

    /** The processes that are no nodes. */
    List<FolderProcess> services()
    {
        return List.copyOf(services.keySet());
    }

    /**
     * Starts the nodes, and waits until the venue has a leader.
     *
     * @param timeout null to wait as long as it takes, as other machines may start much later.
     */
    void startNodes(final Duration timeout) throws IOException, InterruptedException
    {
        final Members members = Members.parse(file.members());
        final List<ChildProcess> nodes = children.nodes();
        for (final ChildProcess node : nodes)
        {
            keeper.start(node);
        }
        progress.accept("waiting for the nodes to elect a leader");
        final Patience patience = timeout == null ? null : new Patience(timeout, POLL_MS);
        final Patience reminder = new Patience(REMINDER, POLL_MS);
        for (VenueStatus status = VenueStatus.ask(members, null); status.leader().isEmpty();
            status = VenueStatus.ask(members, null))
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
            if (reminder.isOver())
            {
                progress.accept("no leader yet" + silent);
                reminder.renew();
            }
            reminder.pause();
        }
    }

    /** Starts the other processes, and waits until each serves or has failed. One that fails stops no other. */
    void startServices() throws IOException, InterruptedException
    {
        for (final ChildProcess child : services.values())
        {
            progress.accept("starting " + child.name());
            keeper.start(child);
        }
        for (final Map.Entry<FolderProcess, ChildProcess> service : services.entrySet())
        {
            new Patience(SERVICE_TIMEOUT, POLL_MS)
                .await(() -> !service.getValue().isAlive() || serves(service.getKey()));
        }
    }

    /** A line for each process that has ended or does not answer. */
    List<String> problems() throws InterruptedException
    {
        final Map<String, String> problems = new LinkedHashMap<>();
        children.all().stream().filter(child -> !child.isAlive())
            .forEach(child -> problems.put(child.name(), keeper.absence(child)));
        for (final FolderProcess service : services.keySet())
        {
            if (!problems.containsKey(service.name()) && !serves(service))
            {
                problems.put(service.name(), service.name() + " does not answer");
            }
        }
        return List.copyOf(problems.values());
    }

    private boolean serves(final FolderProcess service) throws InterruptedException
    {
        if (service.is(FolderProcess.GATEWAY))
        {
            return file.gateway() == null || NodeStatus.json(file.gateway().resolve("/v1/status")).isPresent();
        }
        if (service.is(FolderProcess.REPORTER) && service.option("--metrics-port") != null)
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
    }
}

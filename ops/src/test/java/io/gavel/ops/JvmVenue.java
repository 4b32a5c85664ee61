package io.gavel.ops;

import io.gavel.client.GavelClient;
import io.gavel.cluster.TestCluster;
import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.gateway.Gateway;
import io.gavel.gateway.GatewayContext;
import io.gavel.ops.cli.Caller;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Supervisor;
import io.gavel.ops.remote.VenueFile;
import io.gavel.schema.Role;
import io.gavel.venue.Members;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/**
 * Nodes and servers in this JVM, with the file by which commands find them. It starts in a fraction of the time that a
 * venue of processes takes.
 */
public final class JvmVenue implements Supervisor, AutoCloseable
{
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final TestCluster cluster;
    private final Map<NodeSetting, String> settings;
    // The newest first.
    private final Deque<AutoCloseable> servers = new ArrayDeque<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private URI gateway;
    private URI clientGateway;

    /** Starts nodes, and waits for a leader. */
    public JvmVenue(final int nodes) throws IOException
    {
        this(nodes, Map.of());
    }

    /** The same with settings for each node. */
    public JvmVenue(final int nodes, final Map<NodeSetting, String> settings) throws IOException
    {
        this.settings = settings;
        cluster = TestCluster.stopped(nodes);
        try
        {
            members().nodes().forEach(this::start);
            cluster.awaitLeader();
            writeVenueFile();
        }
        catch (final IOException | RuntimeException | Error e)
        {
            cluster.close();
            throw e;
        }
    }

    @Override
    public synchronized void start(final Members.Node node)
    {
        if (cluster.node(node.nodeId()) == null)
        {
            final NodeContext context = cluster.context(node.nodeId());
            settings.forEach(context::set);
            cluster.start(context.conclude());
        }
    }

    @Override
    public synchronized void restart(final Members.Node node)
    {
        cluster.stop(node.nodeId());
        start(node);
    }

    /** Starts the market data gateway, which limits no client, with further keys of its configuration. */
    public URI startGateway(final Map<String, String> keys) throws IOException
    {
        final GatewayContext context = new GatewayContext()
            .set(GatewayContext.MEMBERS, cluster.membersText())
            .set(GatewayContext.FOLLOWER_KEY, TestCluster.FOLLOWER_KEY)
            .set(GatewayContext.REQUESTS_PER_SECOND, "0")
            .set(GatewayContext.DATA_DIR, cluster.dir().resolve("gateway").toString());
        keys.forEach(context::set);
        final Gateway server = Gateway.launch(context.conclude());
        servers.push(server);
        gateway = URI.create(server.url()).resolve("/");
        writeVenueFile();
        return gateway;
    }

    /** Starts a client gateway, after the market data gateway, and waits until it is ready. It has TLS too. */
    public URI startClientGateway(final int port, final int fixPort, final int sdkPort, final int metricsPort)
        throws IOException, InterruptedException
    {
        launchClientGateway(port, fixPort, sdkPort, metricsPort);
        await().atMost(PATIENCE).failFast(() -> assertEquals(List.of(), failures))
            .until(() -> NodeStatus.json(clientGateway.resolve("/v1/health")).isPresent());
        return clientGateway;
    }

    /** The same with further options. Returns at once. */
    public void launchClientGateway(final int port, final int fixPort, final int sdkPort, final int metricsPort,
        final String... options) throws IOException, InterruptedException
    {
        final Path data = cluster.dir().resolve("client-gateway");
        final String password = Secrets.random();
        try (GavelClient operator = connectOperator())
        {
            VenueOptions.done(operator.operator().addParticipant("web", password.toCharArray(), Role.GATEWAY));
        }
        Secrets.write(Path.of(data + ".password"), password);
        Secrets.write(Path.of(data + ".master-key"), Secrets.random() + Secrets.random());
        final Stream<String> words = Stream.of("client-gateway", "serve", "--members=" + members(), "--participant=web",
            "--password-file=" + data + ".password", "--master-key-file=" + data + ".master-key", "--data=" + data,
            "--market-data=" + gateway, "--port=" + port, "--fix-port=" + fixPort, "--fix-dir=" + data + "-fix",
            "--tls-self-signed", "--sdk-port=" + sdkPort, "--metrics-port=" + metricsPort);
        run(Stream.concat(words, Stream.of(options)).toArray(String[]::new));
        clientGateway = URI.create("http://127.0.0.1:" + port);
        writeVenueFile();
    }

    /** Starts a command that serves this venue, and ends with it. Returns at once. */
    public void serve(final String... words)
    {
        final List<String> all = new ArrayList<>(List.of(words));
        all.add("--venue=" + venueFile());
        run(all.toArray(String[]::new));
    }

    /** The same for a command that is given no venue's file. */
    public void run(final String... words)
    {
        final PrintWriter log = new PrintWriter(System.err, true);
        final Thread thread = new Thread(() ->
        {
            final StringWriter errors = new StringWriter();
            if (0 != Gavel.execute(Caller.PROGRAM, log, new PrintWriter(errors, true), words))
            {
                failures.add(words[0] + " has ended: " + errors);
            }
            log.print(errors);
            log.flush();
        }, words[0]);
        thread.start();
        servers.push(() ->
        {
            thread.interrupt();
            thread.join(PATIENCE.toMillis());
            assertFalse(thread.isAlive(), words[0] + " does not end");
        });
    }

    private void writeVenueFile() throws IOException
    {
        new VenueFile(cluster.membersText(), gateway, clientGateway,
            Map.of(VenueFile.OPERATOR, TestCluster.OPERATOR_PASSWORD), null).write(venueFile());
    }

    public Path venueFile()
    {
        return cluster.dir().resolve(VenueFile.NAME);
    }

    public TestCluster cluster()
    {
        return cluster;
    }

    public Members members()
    {
        return cluster.members();
    }

    /** Logs on as the operator, on connection 0, which no command uses. */
    public GavelClient connectOperator()
    {
        return GavelClient.connect(new GavelClient.Context().members(cluster.membersText())
            .participant(VenueFile.OPERATOR).password(cluster.operatorPassword()).connectTimeout(PATIENCE));
    }

    @Override
    public void close()
    {
        servers.add(cluster);
        CloseHelper.closeAll(servers);
    }
}

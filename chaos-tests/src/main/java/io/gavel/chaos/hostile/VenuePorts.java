package io.gavel.chaos.hostile;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.gavel.chaos.load.TradingLoad;
import io.gavel.client.GavelOperator;
import io.gavel.client.transport.Gateways;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.gateway.GatewayContext;
import io.gavel.gateway.itch.ItchSettings;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.FreePorts;
import io.gavel.ops.venue.LocalClientGateway;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.VenueContext;
import io.gavel.ports.OpenPort;
import io.gavel.schema.Role;
import io.gavel.text.TextFile;
import io.gavel.venue.Members;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** A venue with every kind of server, the ports that its processes really have open, and what each port is sent. */
public final class VenuePorts implements AutoCloseable
{
    /** With fewer messages, the smallest volley would be empty. */
    public static final int MESSAGES_MIN = 16;

    /** The use of a UDP port that the system chose. */
    public static final String ANSWERS = "answers";

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final long POLL_MS = 100;
    private static final String PASSWORD = "hostile-secret";
    private static final String SNAPSHOT_PASSWORD = "hostile";
    private static final String TOKEN = "hostile";
    private static final String TOKEN_SHA_256 = "8f383ccddc6f17eb57a96c711523e4a8072d8e791b4a773ea0153e0d993d03e1";
    private static final String METRICS_PORT = "--metrics-port=";
    private static final List<String> NODE_PORTS =
        List.of("ingress", "consensus", "log", "catch-up", "archive", "replication");
    private static final int LOG_STREAM = ConsensusModule.Configuration.LOG_STREAM_ID_DEFAULT;
    private static final List<Integer> NODE_STREAMS = List.of(AeronCluster.Configuration.INGRESS_STREAM_ID_DEFAULT,
        ConsensusModule.Configuration.CONSENSUS_STREAM_ID_DEFAULT, LOG_STREAM, LOG_STREAM,
        AeronArchive.Configuration.CONTROL_STREAM_ID_DEFAULT, LOG_STREAM);
    // What a port that the system chose may be for: answers of the cluster or an archive, or the events of a feed.
    private static final List<Integer> ANSWER_STREAMS = List.of(AeronCluster.Configuration.EGRESS_STREAM_ID_DEFAULT,
        AeronArchive.Configuration.CONTROL_RESPONSE_STREAM_ID_DEFAULT,
        ConsensusModule.Configuration.CONSENSUS_STREAM_ID_DEFAULT, 301, 302);

    private final LocalVenue venue;
    private final TradingLoad load;
    private final int messages;
    private final WebVolleys web;
    private final NodeVolleys nodes;
    private final Map<String, Long> processes = new LinkedHashMap<>();
    private final Map<String, Use> uses = new HashMap<>();

    /** An open port, and what it is sent. No volley means that the drill does not know its protocol. */
    public record Target(String process, OpenPort port, String use, List<Volley> volleys)
    {
    }

    private record Use(String name, List<Volley> volleys)
    {
    }

    /** Volleys have so many messages, or a part of that. */
    public VenuePorts(final LocalVenue venue, final TradingLoad load, final int messages) throws IOException
    {
        this.venue = venue;
        this.load = load;
        this.messages = messages;
        web = new WebVolleys(messages);
        nodes = new NodeVolleys();
    }

    /** Both gateways with all their ports. They limit no rate, as all callers have one address. */
    public static VenueContext context()
    {
        final int base = FreePorts.blocks(1);
        return new VenueContext().withItch().withFix()
            // Ten busy processes share the machine, and a late heartbeat is not what this drill is about.
            .nodeProperty(NodeSetting.LEADER_HEARTBEAT_TIMEOUT.key(), "4s")
            .nodeProperty(NodeSetting.STARTUP_CANVASS_TIMEOUT.key(), "8s")
            .nodeProperty(NodeSetting.WARM_UP.key(), "0ms")
            .withClientGateway("--requests=0", "--tls-self-signed", METRICS_PORT + base)
            .gatewayProperty(GatewayContext.METRICS_PORT, Integer.toString(base + 1))
            .gatewayProperty(ItchSettings.SNAPSHOT_PASSWORD, SNAPSHOT_PASSWORD)
            .gatewayProperty(GatewayContext.USERS, "data/gateway/users")
            .gatewayPreparation(data -> Files.writeString(data.resolve("users"), "hostile " + TOKEN_SHA_256 + "\n"));
    }

    /** Starts the other servers, and adds the participants who log on. They have no money, so they can't trade. */
    public void prepare() throws IOException, InterruptedException
    {
        final Path directory = venue.directory();
        final int base = FreePorts.blocks(1);
        final int console = base + 4;
        final int dropCopy = base + 5;
        serve("console", base,
            "console", "--port=" + console, "--data=" + directory.resolve("console"), "--requests=0");
        serve("drop copy", base + 1, "drop-copy", "serve", "--port=" + dropCopy);
        serve("reporter", base + 2, "reporter", "--data=" + directory.resolve("reporter"));
        serve("backup", base + 3, "backup", "--dir=" + directory.resolve("backup"));
        prepareNodes();
        prepareMarketData();
        prepareClientGateway();
        participant("hostile-reader", Role.TRADER);
        use("TCP", dropCopy, "WebSocket", web.dropCopy(dropCopy, "hostile-reader", PASSWORD));
        participant("hostile-officer", Role.RISK_OFFICER);
        use("TCP", console, "HTTP", web.console(console, "hostile-officer", PASSWORD));
    }

    private void serve(final String name, final int metricsPort, final String... command)
        throws IOException, InterruptedException
    {
        final List<String> arguments = new ArrayList<>(List.of(command));
        arguments.add(METRICS_PORT + metricsPort);
        processes.put(name, venue.addService(name, arguments));
        use("TCP", metricsPort, "metrics", web.monitor(metricsPort));
        final URI ready = URI.create("http://" + Wire.HOST + ":" + metricsPort + "/health/ready");
        new Patience(PATIENCE, POLL_MS).await(() -> NodeStatus.json(ready).isPresent(),
            () -> new IllegalStateException("the " + name + " did not get ready; " + venue.obituaries()));
    }

    private void prepareNodes() throws InterruptedException
    {
        participant("hostile-sdk", Role.TRADER);
        final int leader = venue.awaitLeader(PATIENCE);
        for (final Members.Node node : venue.members().nodes())
        {
            final List<Volley> ingress = new ArrayList<>();
            if (node.nodeId() == leader)
            {
                ingress.add(nodes.commands(venue.members(), "hostile-sdk", PASSWORD, 2 * messages));
            }
            ingress.add(nodes.ingress(node, 2 * messages));
            processes.put("node " + node.nodeId(), venue.nodePid(node.nodeId()));
            use("UDP", node.basePort(), "ingress", ingress);
            use("UDP", node.basePort() + 1, "consensus", List.of(nodes.consensus(node, 2 * messages)));
            use("UDP", node.basePort() + 4, "archive",
                List.of(nodes.archiveSession(node, venue.follower(), messages), nodes.archive(node, 2 * messages)));
            use("TCP", node.statusPort(), "status", web.monitor(node.statusPort()));
        }
    }

    private void prepareMarketData() throws IOException, InterruptedException
    {
        processes.put("market data gateway", venue.gatewayPid());
        final Properties settings = TextFile.properties(venue.directory().resolve("gateway.properties"));
        final int metrics = Integer.parseInt(settings.getProperty(GatewayContext.METRICS_PORT));
        final int requests = Integer.parseInt(settings.getProperty(ItchSettings.REQUEST_PORT));
        final int snapshots = Integer.parseInt(settings.getProperty(ItchSettings.SNAPSHOT_PORT));
        final String session = NodeStatus.json(venue.gatewayUri().resolve("/v1/itch"))
            .orElseThrow(() -> new IllegalStateException("the gateway has no ITCH feed")).path("session").asString();
        use("TCP", venue.gatewayUri().getPort(), "HTTP", web.marketData(venue.gatewayUri().getPort(), TOKEN));
        use("TCP", metrics, "metrics", web.monitor(metrics));
        use("UDP", requests, "ITCH requests", List.of(ItchVolleys.requests(requests, session, 2 * messages)));
        use("TCP", snapshots, "ITCH snapshots", ItchVolleys.snapshots(snapshots, SNAPSHOT_PASSWORD, messages));
        final int ofClientGateway = metrics - 1;
        use("TCP", ofClientGateway, "metrics", web.monitor(ofClientGateway));
    }

    private void prepareClientGateway() throws IOException, InterruptedException
    {
        final LocalClientGateway gateway = venue.clientGateway();
        processes.put("client gateway", gateway.pid());
        final int http = URI.create(gateway.url()).getPort();
        use("TCP", http, "HTTP",
            web.trading(http, gateway.addKey(load.operator(), participant("hostile-http", Role.TRADER))));
        final int fixTrader = participant("hostile-fix", Role.TRADER);
        gateway.addFixSession("HOSTILE", fixTrader, PASSWORD);
        use("TCP", gateway.fixPort(), "FIX",
            new FixVolleys(gateway.fixPort(), "HOSTILE", gateway.addKey(load.operator(), fixTrader)).all(messages));
        participant("hostile-relay", Role.TRADER);
        use("TCP", gateway.sdkPort(), "SDK relay", new RelayVolleys(gateway.sdkPort(),
            Gateways.trusting(gateway.certificate()).getSocketFactory(), "hostile-relay", PASSWORD).all(messages));
    }

    private int participant(final String name, final Role role) throws InterruptedException
    {
        final GavelOperator operator = load.operator().operator().because("drill");
        final int id = (int)VenueOptions.done(operator.addParticipant(name, PASSWORD.toCharArray(), role));
        if (Role.TRADER == role)
        {
            VenueOptions.done(operator.addAccount(id));
        }
        load.selfChecking().add(id);
        return id;
    }

    private void use(final String protocol, final int port, final String name, final List<Volley> volleys)
    {
        uses.put(protocol + port, new Use(name, volleys));
    }

    /** The open ports of all processes, but for UDP sockets that hear one peer only. */
    public List<Target> targets() throws IOException
    {
        final List<Target> targets = new ArrayList<>();
        for (final Map.Entry<String, Long> process : processes.entrySet())
        {
            OpenPort.of(process.getValue()).stream().filter(port -> !port.isConnected())
                .forEach(port -> targets.add(target(process.getKey(), port)));
        }
        return targets;
    }

    /** A node's ports for catch-up and replication, as far as they are open: it binds them only while it needs them. */
    public List<Target> passingTargets(final Members.Node node) throws IOException
    {
        return OpenPort.of(venue.nodePid(node.nodeId())).stream().map(port -> target("node " + node.nodeId(), port))
            .filter(target -> List.of("catch-up", "replication").contains(target.use)).toList();
    }

    private Target target(final String process, final OpenPort port)
    {
        final Use known = uses.get(port.protocol() + port.number());
        final List<Volley> volleys = new ArrayList<>(null == known ? List.of() : known.volleys);
        if (port.isUdp())
        {
            for (final Members.Node node : venue.members().nodes())
            {
                final int offset = port.number() - node.basePort();
                if (offset >= 0 && offset < NODE_PORTS.size())
                {
                    volleys.add(AeronFrames.volley(port, List.of(NODE_STREAMS.get(offset)), messages));
                    return new Target(process, port, NODE_PORTS.get(offset), volleys);
                }
            }
            volleys.add(AeronFrames.volley(port, ANSWER_STREAMS, messages / 2));
        }
        return new Target(process, port, null != known ? known.name : port.isUdp() ? ANSWERS : "unknown", volleys);
    }

    @Override
    public void close()
    {
        nodes.close();
    }
}

package io.gavel.ops.venue;

import io.gavel.cluster.config.NodeSetting;
import io.gavel.gateway.Certificates;
import io.gavel.gateway.GatewayContext;
import io.gavel.ops.cli.Secrets;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes the files of a venue that has never run. Its secrets are made with this object. */
public final class NewVenue
{
    private static final String LOOPBACK = "127.0.0.1";
    private static final String TRADER = "alice";
    private static final String REPORTS = "data/reporter";
    private static final String TLS = "--tls-self-signed --tls-dir secrets";
    private static final String GROUPS = "gateway-groups.txt";
    private static final String GATEWAY_ITEM = "  - {name: %s, role: GATEWAY}\n";

    private final Settings settings;
    private final Ports ports;
    private final List<String> hosts;
    private final Map<String, String> passwords =
        Map.of(VenueFile.OPERATOR, Secrets.random(), TRADER, Secrets.random(), "bob", Secrets.random());
    private final String verifier = Secrets.verifier(passwords.get(VenueFile.OPERATOR).toCharArray()).format();
    private final String followerKey = ArchiveCredentials.newFollowerKey();
    private final String gatewayPassword = Secrets.random();
    private final String masterKey = Secrets.random() + Secrets.random();

    /** What each process gets beyond its addresses and paths. Heaps are as {@code -Xmx} takes them. */
    public static final class Settings
    {
        public String nodeHeap = "2g";
        public String gatewayHeap = "1g";
        public String clientGatewayHeap = "1g";
        public String consoleHeap = "512m";
        public String reporterHeap = "512m";
        /** Of client gateways. Each machine runs one gateway of each. */
        public int groups = 1;
        /** Keys of each node's file. */
        public final Map<String, String> node = new TreeMap<>(Map.of(
            NodeSetting.DURABILITY.key(), "sync",
            NodeSetting.COLD_DIR.key(), "data/old-events",
            // They lie on the nodes' disk until the operator names another.
            NodeSetting.COLD_KEEP_SIZE.key(), "32g"));
        /** Keys of the market data gateway's file. */
        public final Map<String, String> gateway = new LinkedHashMap<>();
        /** Options of {@code client-gateway serve}, with their values. */
        public final Map<String, String> clientGateway = new LinkedHashMap<>();
        /** The same of {@code reporter}. */
        public final Map<String, String> reporter = new LinkedHashMap<>();
    }

    /**
     * The first node's base, and the ports of the other processes. Three for metrics begin at {@code metrics}. The
     * client gateways of further groups have theirs from {@code groups} on: for HTTP and FIX.
     */
    record Ports(
        int node, int gateway, int clientGateway, int sdk, int fix, int console, int metrics, int reporter, int groups)
    {
        private static final int PER_GROUP = 3;
        // The usual ports for metrics lie apart, as a firewall opens them to others than the brokers.
        private static final int USUAL_GROUP_METRICS = 9111;

        /** Those that the manual and the firewall's rules name. */
        static final Ports USUAL = new Ports(9000, 8080, 8091, 8443, 9878, 8070, 9101, 9106, 8101);

        /** Ten ports for the other processes, the nodes' behind them, and then those of further groups. */
        static Ports from(final int first, final int nodes)
        {
            return new Ports(first + Members.PORTS_PER_NODE, first, first + 1, first + 2, first + 3, first + 4,
                first + 5, first + 8, first + count(nodes, 1));
        }

        static int count(final int nodes, final int groupCount)
        {
            return (nodes + 1) * Members.PORTS_PER_NODE + (groupCount - 1) * PER_GROUP;
        }

        int http(final int group)
        {
            return 0 == group ? clientGateway : groups + (group - 1) * (equals(USUAL) ? PER_GROUP - 1 : PER_GROUP);
        }

        int fix(final int group)
        {
            return 0 == group ? fix : http(group) + 1;
        }

        int metrics(final int group)
        {
            return 0 == group ? metrics + 1 : equals(USUAL) ? USUAL_GROUP_METRICS + group - 1 : http(group) + 2;
        }

        boolean areFree(final int nodes, final int groupCount)
        {
            return FreePorts.isFree(node, nodes * Members.PORTS_PER_NODE) && FreePorts.isFree(metrics, 3) &&
                IntStream.range(1, groupCount)
                .allMatch(group -> FreePorts.isFree(http(group), 2) && FreePorts.isFree(metrics(group), 1)) &&
                IntStream.of(gateway, clientGateway, sdk, fix, console, reporter)
                    .allMatch(port -> FreePorts.isFree(port, 1));
        }
    }

    /** Hosts is empty for a venue on this machine alone. */
    NewVenue(final Settings settings, final Ports ports, final List<String> hosts)
    {
        this.settings = settings;
        this.ports = ports;
        this.hosts = hosts;
    }

    /** Writes a venue whose nodes all run on this machine. */
    List<Path> writeOneMachine(final Path directory, final int nodes) throws IOException
    {
        final List<Members.Node> all = IntStream.range(0, nodes)
            .mapToObj(id -> new Members.Node(id, LOOPBACK, ports.node + id * Members.PORTS_PER_NODE)).toList();
        Files.writeString(directory.resolve(VenueFolder.CERTIFICATES),
            write(new VenueFolder(directory), new Members(all), all));
        return List.of(directory);
    }

    /** Writes a folder for each host, with one node. */
    List<Path> writeMachines(final Path directory) throws IOException
    {
        final Members members = new Members(
            IntStream.range(0, hosts.size()).mapToObj(id -> new Members.Node(id, hosts.get(id), ports.node)).toList());
        final List<Path> folders = hosts.stream().map(directory::resolve).toList();
        final StringBuilder certificates = new StringBuilder();
        for (final Members.Node node : members.nodes())
        {
            certificates.append(write(new VenueFolder(folders.get(node.nodeId())), members, List.of(node)));
        }
        for (final Path folder : folders)
        {
            Files.writeString(folder.resolve(VenueFolder.CERTIFICATES), certificates);
        }
        return folders;
    }

    /** Writes one machine's folder, and gives its certificate. */
    private String write(final VenueFolder folder, final Members members, final List<Members.Node> nodes)
        throws IOException
    {
        final String host = nodes.get(0).host();
        // The market data gateway is reached through the client gateway, and metrics ask for no logon.
        final String local = host.startsWith("127.") ? host : LOOPBACK;
        Files.createDirectories(folder.path());
        final Path secrets = Secrets.directory(folder.secrets());
        for (int group = 0; group < settings.groups; group++)
        {
            Secrets.write(secrets.resolve(ofGroup("gateway", group) + ".password"), gatewayPassword + "\n");
        }
        if (settings.groups > 1)
        {
            Files.writeString(folder.path().resolve(GROUPS), groups(members));
        }
        Secrets.write(secrets.resolve("master.key"), masterKey + "\n");
        for (final Members.Node node : nodes)
        {
            Secrets.write(folder.path().resolve("node" + node.nodeId() + ".properties"), node(members, node));
        }
        Files.writeString(folder.path().resolve("gateway.properties"), gateway(members, local));
        Files.writeString(folder.path().resolve(VenueFolder.PROCESSES), processes(nodes, local));
        new VenueFile(members.toString(), url(local, ports.gateway), url(host, ports.clientGateway), passwords, TRADER,
            Path.of("data", "fix"), REPORTS,
            IntStream.range(1, settings.groups).mapToObj(group -> url(host, ports.http(group))).toList())
            .write(folder.venueFile());
        if (nodes.get(0).nodeId() == 0)
        {
            writeMarket(folder);
        }
        Certificates.selfSigned(secrets, host);
        return Files.readString(secrets.resolve(Certificates.SELF_SIGNED_PEM_FILE_NAME));
    }

    private void writeMarket(final VenueFolder folder) throws IOException
    {
        try (InputStream market = NewVenue.class.getResourceAsStream(VenueFolder.MARKET))
        {
            final String gateways = IntStream.range(0, settings.groups)
                .mapToObj(group -> GATEWAY_ITEM.formatted(ofGroup("gateway", group))).collect(Collectors.joining());
            Files.writeString(folder.path().resolve(VenueFolder.MARKET), new String(
                market.readAllBytes(), StandardCharsets.UTF_8).replace(GATEWAY_ITEM.formatted("gateway"), gateways));
        }
        for (final String name : List.of(TRADER, "bob"))
        {
            Secrets.write(folder.secrets().resolve(name + ".password"), passwords.get(name) + "\n");
        }
    }

    private String node(final Members members, final Members.Node node)
    {
        final Map<String, String> keys = new LinkedHashMap<>();
        keys.put(NodeSetting.NODE_ID.key(), Integer.toString(node.nodeId()));
        keys.put(NodeSetting.MEMBERS.key(), members.toString());
        keys.put(NodeSetting.DATA_DIR.key(), "data/node" + node.nodeId());
        keys.put(NodeSetting.OPERATOR_VERIFIER.key(), verifier);
        keys.put(NodeSetting.FOLLOWER_KEY.key(), followerKey);
        if (hosts.size() > 1)
        {
            // Fits an Ethernet frame.
            keys.put(NodeSetting.MTU.key(), "1408");
        }
        keys.putAll(settings.node);
        return properties(keys);
    }

    private String gateway(final Members members, final String local)
    {
        final Map<String, String> keys = new LinkedHashMap<>();
        keys.put(GatewayContext.MEMBERS, members.toString());
        keys.put(GatewayContext.HTTP_HOST, local);
        keys.put(GatewayContext.HTTP_PORT, Integer.toString(ports.gateway));
        keys.put(GatewayContext.METRICS_HOST, local);
        keys.put(GatewayContext.METRICS_PORT, Integer.toString(ports.metrics));
        keys.put(GatewayContext.DATA_DIR, "data/gateway");
        keys.putAll(settings.gateway);
        return properties(keys) + """
            # All clients come from the client gateway, which limits them. Remove these if you serve a network here.
            gavel.gateway.limit.connections=0
            gavel.gateway.limit.requests=0
            gavel.gateway.limit.messages=0
            """;
    }

    private static String properties(final Map<String, String> keys)
    {
        return keys.entrySet().stream().map(key -> key.getKey() + "=" + key.getValue() + "\n")
            .collect(Collectors.joining("", "# docs/reference/configuration.md lists all keys.\n", ""));
    }

    private String processes(final List<Members.Node> nodes, final String local)
    {
        final StringBuilder text = new StringBuilder("""
            # What "./gavel up" runs. Each command is one of ./gavel, and its paths start at this folder.
            # A node's heap decides how many orders it can hold. javaOptions adds flags to a process's JVM.
            # A reporter without --space-min pauses before a node of this folder would lack room on the disk.
            processes:
            """);
        for (final Members.Node node : nodes)
        {
            final String name = "node" + node.nodeId();
            text.append(process(name, settings.nodeHeap, List.of("node --config " + name + ".properties")));
        }
        final String host = nodes.get(0).host();
        final List<String> reporter = new ArrayList<>(
            List.of("reporter --venue " + VenueFile.NAME + " --data " + REPORTS, metrics(local, ports.reporter)));
        settings.reporter.forEach((option, value) -> reporter.add(option + " " + value));
        final List<String> console = List.of("console --venue " + VenueFile.NAME + " --data data/console",
            "--host " + host + " --port " + ports.console + (hosts.isEmpty() ? "" : " " + TLS),
            metrics(local, ports.metrics + 2));
        text.append(process("gateway", settings.gatewayHeap, List.of("gateway --config gateway.properties")));
        IntStream.range(0, settings.groups).forEach(group -> text.append(process(
            ofGroup("client-gateway", group), settings.clientGatewayHeap, clientGateway(nodes.get(0), local, group))));
        return text
            .append(process("console", settings.consoleHeap, hosts.isEmpty() ? withNodeCommands(console) : console))
            .append(process("reporter", settings.reporterHeap, reporter))
            .toString();
    }

    private List<String> clientGateway(final Members.Node node, final String local, final int group)
    {
        final String name = ofGroup("gateway", group);
        final List<String> lines = new ArrayList<>(List.of("client-gateway serve --venue " + VenueFile.NAME,
            "--participant " + name + " --password-file secrets/" + name + ".password --connection " + node.nodeId(),
            "--master-key-file secrets/master.key --data data/client-" + name + " --fix-dir data/fix",
            "--reports " + REPORTS,
            "--host " + node.host() + " --port " + ports.http(group) + " --fix-port " + ports.fix(group) +
                (0 == group ? " --sdk-port " + ports.sdk : ""),
            TLS, "--market-data " + url(local, ports.gateway), metrics(local, ports.metrics(group))));
        if (settings.groups > 1)
        {
            lines.add("--serves " + group + "/" + settings.groups + " --groups " + GROUPS + " --groups-trust " +
                VenueFolder.CERTIFICATES);
        }
        settings.clientGateway.forEach((option, value) -> lines.add(option + " " + value));
        return lines;
    }

    private String groups(final Members members)
    {
        return IntStream.range(0, settings.groups).mapToObj(group -> group + "/" + settings.groups +
            members.nodes().stream().map(node -> (hosts.isEmpty() ? " http://" : " https://") + node.host() + ":" +
                ports.http(group)).distinct().collect(Collectors.joining()) + "\n")
            .collect(Collectors.joining("", """
                # A line has the participants of a group of client gateways, and then the addresses of its gateways.
                # docs/operating/groups.md says how to change them.
                """, ""));
    }

    /** The first group has the names that a venue without groups has. */
    private static String ofGroup(final String name, final int group)
    {
        return 0 == group ? name : name + group;
    }

    // They ask the VenueKeeper of this machine. As they have spaces, the console's command becomes a list.
    private static List<String> withNodeCommands(final List<String> console)
    {
        final List<String> lines = new ArrayList<>();
        console.forEach(line -> lines.add((lines.isEmpty() ? "[" : "") + line.replace(" ", ", ") + ","));
        lines.add("--start-command, 'rm -f data/node{node}.down', --restart-command, 'touch data/node{node}.restart']");
        return lines;
    }

    private static String metrics(final String local, final int port)
    {
        return "--metrics-host " + local + " --metrics-port " + port;
    }

    private static String process(final String name, final String heap, final List<String> lines)
    {
        return "  - name: " + name + "\n    heap: " + heap + "\n    command: " + String.join("\n      ", lines) + "\n";
    }

    private static URI url(final String host, final int port)
    {
        return URI.create("http://" + host + ":" + port + "/");
    }
}

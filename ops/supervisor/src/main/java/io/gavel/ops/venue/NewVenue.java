package io.gavel.ops.venue;

import io.gavel.cluster.config.NodeSetting;
import io.gavel.format.Directories;
import io.gavel.format.Resources;
import io.gavel.gateway.GatewayContext;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.VenueFile;
import io.gavel.tls.Authority;
import io.gavel.venue.Members;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes the folders of a venue that has never run, or of a new host of one that runs. */
public final class NewVenue
{
    /** The folder of the venue's certificate authority, in the operator's folder. */
    static final String AUTHORITY = "authority";
    /** Connections 13 to 15 are those of the console, of servers and of commands. Each host takes one below them. */
    static final int CONNECTION_MAX = 12;
    static final String LOOPBACK = "127.0.0.1";
    static final String REPORTS = "data/reporter";
    static final String GATEWAY_DATA = "data/gateway";
    private static final String TLS = "--tls-certificate secrets/tls.pem --tls-key secrets/tls.key";
    static final String GROUPS = "gateway-groups.txt";
    private static final String GATEWAY_ITEM = "  - {name: %s, role: GATEWAY}\n";

    private final Settings settings;
    private final Ports ports;
    private final VenueSecrets secrets;
    // Null for a venue without TLS.
    private final Authority authority;

    /** What a venue may have beside its nodes. */
    enum Service
    {
        GATEWAY, CLIENT_GATEWAY, FIX, CONSOLE, REPORTER
    }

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
        /** Whether the venue begins with shards, so that its market file lists an instrument on shard 1. */
        boolean isSharded;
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
        final Set<Service> services = EnumSet.allOf(Service.class);

        boolean has(final Service service)
        {
            return services.contains(service);
        }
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
            return FreePorts.isFree(node, nodes * Members.PORTS_PER_NODE) && FreePorts.isFree(metrics, 4) &&
                IntStream.range(1, groupCount)
                .allMatch(group -> FreePorts.isFree(http(group), 2) && FreePorts.isFree(metrics(group), 1)) &&
                IntStream.of(gateway, clientGateway, sdk, fix, console, reporter)
                    .allMatch(port -> FreePorts.isFree(port, 1));
        }
    }

    /**
     * One machine's part of a venue.
     *
     * @param host       by which clients reach it.
     * @param connection of its client gateways.
     * @param copiesFrom the venue that its node copies until it is a member; no nodes for a member.
     */
    record Machine(
        String host, List<Members.Node> nodes, int connection, Members members, Members copiesFrom, Members standby)
    {
    }

    /** The lists of nodes in a node's file, as in {@link Machine}. */
    record Lists(Members members, Members copiesFrom, Members standby)
    {
    }

    NewVenue(final Settings settings, final Ports ports, final VenueSecrets secrets, final Authority authority)
    {
        this.settings = settings;
        this.ports = ports;
        this.secrets = secrets;
        this.authority = authority;
        secrets.nodeKeys().forEach(settings.node::putIfAbsent);
    }

    /** Writes a venue whose nodes all run on this machine. */
    List<Path> writeOneMachine(final Path directory, final int nodes) throws IOException
    {
        final VenueFolder folder = new VenueFolder(directory);
        writeAlone(folder, LOOPBACK, onLoopback(ports.node, nodes));
        writeMarket(folder);
        FolderNotifier.write(folder, url(LOOPBACK, ports.clientGateway), true);
        return List.of(directory);
    }

    static Members onLoopback(final int firstPort, final int nodes)
    {
        return new Members(IntStream.range(0, nodes)
            .mapToObj(id -> new Members.Node(id, LOOPBACK, firstPort + id * Members.PORTS_PER_NODE)).toList());
    }

    /** Writes one folder with all nodes and passwords, and without a market. Clients reach it by the host. */
    void writeAlone(final VenueFolder folder, final String host, final Members members) throws IOException
    {
        final Machine machine = new Machine(host, members.nodes(), 0, members, Members.NONE, Members.NONE);
        write(folder, machine, List.of());
        venueFile(machine, secrets.passwords()).write(folder.venueFile());
    }

    /**
     * Writes the operator's files, and a folder for each host of both regions.
     *
     * @param addresses gives the address by which nodes reach a host.
     */
    List<Path> writeMachines(final Path directory, final List<String> hosts, final List<String> standbyHosts,
        final UnaryOperator<String> addresses) throws IOException
    {
        final Members members = members(hosts, addresses);
        final Members standby = members(standbyHosts, addresses);
        final List<Path> folders = new ArrayList<>();
        for (final Members.Node node : Stream.concat(members.nodes().stream(), standby.nodes().stream()).toList())
        {
            final boolean isStandby = folders.size() >= hosts.size();
            final List<String> region = isStandby ? standbyHosts : hosts;
            final String host = region.get(node.nodeId());
            write(new VenueFolder(directory.resolve(host)), new Machine(host, List.of(node), folders.size(),
                isStandby ? standby : members, isStandby ? members : Members.NONE, isStandby ? Members.NONE : standby),
                region);
            FolderNotifier.write(new VenueFolder(directory.resolve(host)),
                URI.create("https://" + hosts.get(0) + ":" + ports.clientGateway),
                hosts.size() + standbyHosts.size() == 1);
            folders.add(directory.resolve(host));
        }
        final VenueFolder first = new VenueFolder(folders.get(0));
        final VenueFolder operators = new VenueFolder(directory);
        Files.writeString(directory.resolve(VenueFolder.MARKET), Resources.text(NewVenue.class, "own-market.yaml"));
        final String emergency = Secrets.random() + "\n";
        Secrets.directory(operators.secrets());
        Secrets.write(operators.emergencyPassword(), emergency);
        Secrets.write(first.emergencyPassword(), emergency);
        Secrets.write(first.firstPassword(), secrets.passwords().get(VenueFile.OPERATOR) + "\n");
        final VenueFile ofFirst = VenueFile.read(first.venueFile());
        new VenueFile(members.toString(), null, ofFirst.clientGateway(), secrets.passwords(), null,
            null, ofFirst.otherGroups()).write(directory.resolve(VenueFile.NAME));
        VenueFolder.rewrite(directory.resolve(VenueFile.NAME), Map.of(VenueOptions.TRUST, VenueFolder.CERTIFICATES));
        Files.writeString(directory.resolve(VenueFolder.CERTIFICATES), authority.certificatePem());
        return folders;
    }

    private Members members(final List<String> hosts, final UnaryOperator<String> addresses)
    {
        return new Members(IntStream.range(0, hosts.size())
            .mapToObj(id -> new Members.Node(id, addresses.apply(hosts.get(id)), ports.node)).toList());
    }

    /**
     * Writes one machine's folder, without the passwords of people.
     *
     * @param region the hosts to whose client gateways it forwards; none for a venue on this machine alone.
     */
    void write(final VenueFolder folder, final Machine machine, final List<String> region) throws IOException
    {
        Directories.create(folder.path());
        final Path secretFiles = Secrets.directory(folder.secrets());
        for (final Map.Entry<String, String> file : secrets.files().entrySet())
        {
            Secrets.write(secretFiles.resolve(file.getKey()), file.getValue());
        }
        if (authority != null)
        {
            authority.issue(secretFiles, List.of(machine.host));
            Files.writeString(folder.path().resolve(VenueFolder.CERTIFICATES), authority.certificatePem());
        }
        if (settings.groups > 1)
        {
            Files.writeString(folder.path().resolve(GROUPS), groups(region));
        }
        venueFile(machine, Map.of()).write(folder.venueFile());
        Files.writeString(folder.path().resolve(VenueFolder.PROCESSES),
            writeProcesses(folder, machine, region.isEmpty()));
    }

    // The market data gateway is reached through the client gateway.
    private static String local(final Machine machine)
    {
        return machine.host.startsWith("127.") ? machine.host : LOOPBACK;
    }

    private VenueFile venueFile(final Machine machine, final Map<String, String> passwords)
    {
        return new VenueFile(machine.members.toString(),
            settings.has(Service.GATEWAY) ? url(local(machine), ports.gateway) : null,
            settings.has(Service.CLIENT_GATEWAY) ? url(machine.host, ports.clientGateway) : null,
            passwords, passwords.containsKey(VenueSecrets.TRADER) ? VenueSecrets.TRADER : null,
            settings.has(Service.REPORTER) ? REPORTS : null,
            IntStream.range(1, settings.groups).mapToObj(group -> url(machine.host, ports.http(group))).toList());
    }

    private void writeMarket(final VenueFolder folder) throws IOException
    {
        final String gateways = IntStream.range(0, settings.groups)
            .mapToObj(group -> GATEWAY_ITEM.formatted(ofGroup("gateway", group))).collect(Collectors.joining());
        Files.writeString(folder.path().resolve(VenueFolder.MARKET), Resources.text(
            NewVenue.class, VenueFolder.MARKET).replace(GATEWAY_ITEM.formatted("gateway"), gateways)
            .replace("BTC, decimals: 8}", settings.isSharded ? "BTC, decimals: 8, shard: 1}" :
            "BTC, decimals: 8}"));
        for (final String name : List.of(VenueSecrets.TRADER, VenueSecrets.OTHER_TRADER))
        {
            Secrets.write(folder.secrets().resolve(name + ".password"), secrets.passwords().get(name) + "\n");
        }
    }

    /** Writes the files of a machine's nodes, and gives their processes. */
    static String writeNodes(final VenueFolder folder, final List<Members.Node> nodes, final Lists lists,
        final Settings settings) throws IOException
    {
        final StringBuilder text = new StringBuilder();
        for (final Members.Node node : nodes)
        {
            text.append(writeNode(folder, "node" + node.nodeId(), node, lists, settings));
        }
        return text.toString();
    }

    /** The same for one node, whose process, file and data have this name. */
    static String writeNode(final VenueFolder folder, final String name, final Members.Node node,
        final Lists lists, final Settings settings) throws IOException
    {
        final Map<String, String> keys = new LinkedHashMap<>();
        keys.put(NodeSetting.NODE_ID.key(), Integer.toString(node.nodeId()));
        keys.put(NodeSetting.MEMBERS.key(), lists.members.toString());
        keys.put(NodeSetting.COPIES_FROM.key(), lists.copiesFrom.toString());
        keys.put(NodeSetting.STANDBY.key(), lists.standby.toString());
        keys.values().removeIf(String::isEmpty);
        keys.put(NodeSetting.DATA_DIR.key(), "data/" + name);
        keys.putAll(settings.node);
        Secrets.write(folder.config(name), properties(keys));
        return process(name, settings.nodeHeap, List.of("node --config " + name + ".properties"));
    }

    /** Writes the market data gateway's file, and gives its process. Nothing where the venue has none. */
    static String writeGateway(final VenueFolder folder, final Members members, final String local, final int port,
        final String metricsHost, final int metricsPort, final Settings settings) throws IOException
    {
        if (!settings.has(Service.GATEWAY))
        {
            return "";
        }
        final Map<String, String> keys = new LinkedHashMap<>();
        keys.put(GatewayContext.MEMBERS, members.toString());
        keys.put(GatewayContext.HTTP_HOST, local);
        keys.put(GatewayContext.HTTP_PORT, Integer.toString(port));
        keys.put(GatewayContext.METRICS_HOST, metricsHost);
        keys.put(GatewayContext.METRICS_PORT, Integer.toString(metricsPort));
        keys.put(GatewayContext.DATA_DIR, GATEWAY_DATA);
        keys.putAll(settings.gateway);
        final String limits = !settings.has(Service.CLIENT_GATEWAY) ? "" : """
            # All clients come from the client gateway, which limits them. Remove these if you serve a network here.
            gavel.gateway.limit.connections=0
            gavel.gateway.limit.requests=0
            gavel.gateway.limit.messages=0
            """;
        Files.writeString(folder.config(FolderProcess.GATEWAY), properties(keys) + limits);
        return process("gateway", settings.gatewayHeap, List.of("gateway --config gateway.properties"));
    }

    private static String properties(final Map<String, String> keys)
    {
        return keys.entrySet().stream().map(key -> key.getKey() + "=" + key.getValue() + "\n")
            .collect(Collectors.joining("", "# docs/reference/configuration.md lists all keys.\n", ""));
    }

    private String writeProcesses(final VenueFolder folder, final Machine machine, final boolean isAlone)
        throws IOException
    {
        // Metrics ask for no logon, so they are served where only the nodes' own network reaches them.
        final String inner = isAlone ? local(machine) : machine.nodes.getFirst().host();
        final StringBuilder text = new StringBuilder("""
            # What "./gavel up" runs. Each command is one of ./gavel, and its paths start at this folder.
            # A node's heap decides how many orders it can hold. javaOptions adds flags to a process's JVM.
            # A reporter without --space-min pauses before a node of this folder would lack room on the disk.
            processes:
            """);
        text.append(writeNodes(
            folder, machine.nodes, new Lists(machine.members, machine.copiesFrom, machine.standby), settings));
        text.append(
            writeGateway(folder, machine.members, local(machine), ports.gateway, inner, ports.metrics, settings));
        if (settings.has(Service.CLIENT_GATEWAY))
        {
            IntStream.range(0, settings.groups).forEach(group -> text.append(process(ofGroup("client-gateway", group),
                settings.clientGatewayHeap, clientGateway(machine, inner, isAlone, group))));
        }
        if (settings.has(Service.CONSOLE))
        {
            final List<String> console = new ArrayList<>(List.of(
                "console --venue " + VenueFile.NAME + " --data data/console",
                "--host " + machine.host + " --port " + ports.console + (isAlone ? "" : " " + TLS),
                metrics(inner, ports.metrics + 2)));
            if (secrets.hasFactors())
            {
                console.add("--own-password-file secrets/" + VenueSecrets.CONSOLE_PASSWORD + " --connection " +
                    machine.connection);
                console.add("--factor-key-file secrets/" + VenueSecrets.FACTOR_KEY + " --factor-peers " +
                    HostLists.CONSOLES);
            }
            text.append(process("console", settings.consoleHeap, isAlone ? withNodeCommands(console) : console));
        }
        return text + (settings.has(Service.REPORTER) ? reporter("reporter", inner, ports.reporter, settings) : "");
    }

    static String reporter(final String name, final String host, final int metricsPort, final Settings settings)
    {
        final List<String> lines = new ArrayList<>(
            List.of("reporter --venue " + VenueFile.NAME + " --data data/" + name, metrics(host, metricsPort)));
        settings.reporter.forEach((option, value) -> lines.add(option + " " + value));
        return process(name, settings.reporterHeap, lines);
    }

    private List<String> clientGateway(final Machine machine, final String inner, final boolean isAlone,
        final int group)
    {
        final String tls = isAlone ? TLS + " --plain-too" : TLS;
        final String name = ofGroup("gateway", group);
        final List<String> lines = new ArrayList<>(List.of("client-gateway serve --venue " + VenueFile.NAME,
            "--participant " + name + " --password-file secrets/" + name + ".password --connection " +
            machine.connection,
            "--master-key-file secrets/master.key --data data/client-" + name,
            "--host " + machine.host + " --port " + ports.http(group),
            settings.has(Service.FIX) ?
                "--fix-port " + ports.fix(group) + " --fix-dir " + ofGroup("data/fix", group) : "",
            authority != null ? tls + (0 == group ? " --sdk-port " + ports.sdk : "") : "",
            settings.has(Service.REPORTER) ? "--reports " + REPORTS : "",
            settings.has(Service.GATEWAY) ? "--market-data " + url(local(machine), ports.gateway) : "",
            metrics(inner, ports.metrics(group))));
        lines.removeIf(String::isEmpty);
        if (settings.groups > 1)
        {
            lines.add("--serves " + group + "/" + settings.groups + " --groups " + GROUPS + " --groups-trust " +
                VenueFolder.CERTIFICATES);
        }
        settings.clientGateway.forEach((option, value) -> lines.add(option + " " + value));
        return lines;
    }

    private String groups(final List<String> region)
    {
        final List<String> hosts =
            region.isEmpty() ? List.of("http://" + LOOPBACK) : region.stream().map(host -> "https://" + host).toList();
        return IntStream.range(0, settings.groups).mapToObj(group -> group + "/" + settings.groups +
            hosts.stream().map(host -> " " + host + ":" + ports.http(group)).collect(Collectors.joining()) + "\n")
            .collect(Collectors.joining("", """
                # A line has the participants of a group of client gateways, and then the addresses of its gateways.
                # docs/operating/groups.md says how to change them.
                """, ""));
    }

    /** The first group has the names that a venue without groups has. */
    static String ofGroup(final String name, final int group)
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

    static String metrics(final String host, final int port)
    {
        return "--metrics-host " + host + " --metrics-port " + port;
    }

    static String process(final String name, final String heap, final List<String> lines)
    {
        return "  - name: " + name + "\n    heap: " + heap + "\n    command: " + String.join("\n      ", lines) + "\n";
    }

    static URI url(final String host, final int port)
    {
        return URI.create("http://" + host + ":" + port + "/");
    }
}

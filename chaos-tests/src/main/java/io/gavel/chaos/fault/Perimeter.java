package io.gavel.chaos.fault;

import io.gavel.format.Resources;
import io.gavel.ops.venue.VenueContext;
import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A venue's firewall, and a broker's network outside it. Three nodes and the client gateway each have the shipped rules
 * in a namespace of a {@link BridgedNetwork}; this process counts as their staff. A NAT router is on the same bridge,
 * so only the rules keep the broker behind it from the nodes. All of it ends with the network.
 */
public final class Perimeter
{
    /** Namespaces on the bridge: the nodes, the gateway and the router. */
    static final int MACHINES = 5;

    private static final int GATEWAY = 3;
    private static final int ROUTER = 4;
    private static final int BROKER = 5;
    private static final int NODE_PORT = 9000;
    private static final int HTTP_PORT = 8440;
    private static final int FIX_PORT = 8442;
    private static final int SDK_PORT = 8443;
    private static final String RULES = "gavel.nft";

    private static Optional<String> unavailable;

    private final BridgedNetwork network;

    /** Connects the broker's namespace, and loads the rules. */
    Perimeter(final BridgedNetwork network)
    {
        this.network = network;
        final String broker = BridgedNetwork.name(BROKER);
        SystemCommand.run("ip", "netns", "add", broker);
        run(ROUTER, "ip link add lan type veth peer name eth0 netns " + broker);
        run(ROUTER, "ip address add 192.168.0.1/24 dev lan");
        run(ROUTER, "ip link set lan up");
        run(ROUTER, "sysctl -w net.ipv4.ip_forward=1");
        load(ROUTER, "table ip nat { chain out { type nat hook postrouting priority srcnat; masquerade; }; }");
        run(BROKER, "ip address add 192.168.0.2/24 dev eth0");
        run(BROKER, "ip link set eth0 up");
        run(BROKER, "ip link set lo up");
        run(BROKER, "ip route add default via 192.168.0.1");
        loadRules(false);
    }

    /** Why there can be none on this machine. The kernel is tried once; a fault in the shipped rules is no reason. */
    public static synchronized Optional<String> unavailable()
    {
        if (unavailable == null)
        {
            unavailable = BridgedNetwork.unavailable()
                .or(() -> SystemCommand.unavailable("firewalls", "nft", "sysctl", "unshare"));
            if (unavailable.isEmpty())
            {
                try
                {
                    SystemCommand.run("unshare", "--net", "nft", "table inet trial { chain out { " +
                        "type nat hook postrouting priority srcnat; ct state new masquerade; }; }");
                }
                catch (final FaultException e)
                {
                    unavailable = Optional.of("this kernel takes no firewall rules: " + e.getMessage());
                }
            }
        }
        return unavailable;
    }

    /** The command prefix that starts a process in the broker's network. */
    public static List<String> outside()
    {
        return prefix(BROKER);
    }

    /** Places the nodes and the client gateway of a venue that is not started, on the ports that the rules name. */
    void place(final VenueContext context)
    {
        for (int nodeId = 0; nodeId < GATEWAY; nodeId++)
        {
            network.place(nodeId, context.node(nodeId)).basePort(NODE_PORT);
        }
        network.place(GATEWAY, context.clientGateway()).basePort(HTTP_PORT);
    }

    /** Loads the shipped rules on the venue's machines. To trust the router is to list it as a node. */
    public void loadRules(final boolean isRouterTrusted)
    {
        final List<String> nodes = IntStream.range(0, MACHINES)
            .filter(machine -> machine < GATEWAY || machine == ROUTER && isRouterTrusted)
            .mapToObj(network::address).toList();
        String rules = define(Resources.text(Perimeter.class, RULES), "NODES", String.join(", ", nodes));
        rules = define(rules, "SERVICES", network.address(GATEWAY));
        rules = define(rules, "STAFF", network.bridgeAddress());
        rules = define(rules, "GATEWAY_PORTS", HTTP_PORT + ", " + FIX_PORT + ", " + SDK_PORT);
        for (int machine = 0; machine <= GATEWAY; machine++)
        {
            load(machine, rules);
        }
    }

    /**
     * Probes ports from the broker's network, and gives those that were reached, in the same order. A TCP port is
     * reached if it takes a connection. Aeron does not answer a stray datagram, so a UDP port is reached if a counter
     * behind its machine's firewall sees the datagram.
     *
     * @param targets {@code tcp://host:port} or {@code udp://host:port} of the venue's machines.
     */
    public List<String> reached(final List<String> targets)
    {
        for (int machine = 0; machine <= GATEWAY; machine++)
        {
            final StringBuilder rules = new StringBuilder("table ip witness\ndelete table ip witness\n" +
                "table ip witness { chain input { type filter hook input priority filter + 1; }; }\n");
            targets.stream().map(URI::create).filter(target -> target.getScheme().equals("udp")).forEach(target ->
                rules.append("add rule ip witness input ip saddr %s ip daddr %s udp dport %d counter comment \"%s\"\n"
                    .formatted(network.address(ROUTER), target.getHost(), target.getPort(), target)));
            load(machine, rules.toString());
        }
        final Subprocess probe = new Jvm(PortProbe.class, "-Xmx32m", Jvm.SHORT_LIVED).process(targets.toArray());
        final List<String> reached = new ArrayList<>(SystemCommand.run(probe.behind(prefix(BROKER))).lines().toList());
        for (int machine = 0; machine <= GATEWAY; machine++)
        {
            Pattern.compile("counter packets [1-9].* comment \"(.+)\"")
                .matcher(run(machine, "nft list table ip witness")).results()
                .forEach(counted -> reached.add(counted.group(1)));
        }
        return targets.stream().filter(reached::contains).toList();
    }

    private static String define(final String rules, final String name, final String values)
    {
        final Matcher line = Pattern.compile("(?m)^define " + name + " = .*").matcher(rules);
        if (!line.find())
        {
            throw new FaultException("expected " + RULES + " to define " + name);
        }
        return line.replaceFirst("define " + name + " = { " + values + " }");
    }

    private static void load(final int machine, final String rules)
    {
        try
        {
            final Path file = Files.createTempFile("gavel-rules", ".nft");
            try
            {
                run(machine, List.of("nft", "-f", Files.writeString(file, rules + "\n").toString()));
            }
            finally
            {
                Files.delete(file);
            }
        }
        catch (final IOException e)
        {
            throw new FaultException("firewall rules can't be written: " + e.getMessage(), e);
        }
    }

    private static String run(final int machine, final String line)
    {
        return run(machine, List.of(line.split(" ")));
    }

    private static String run(final int machine, final List<String> words)
    {
        return SystemCommand.run(Stream.concat(prefix(machine).stream(), words.stream()).toArray(String[]::new));
    }

    private static List<String> prefix(final int machine)
    {
        return List.of("ip", "netns", "exec", BridgedNetwork.name(machine));
    }
}

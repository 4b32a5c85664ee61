package io.gavel.chaos.fault;

import io.gavel.ops.venue.NodePlacement;
import io.gavel.ops.venue.VenueContext;
import io.gavel.process.Startup;
import org.agrona.CloseHelper;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.gavel.chaos.fault.FaultException.attempt;

/**
 * A network of its own for each node of a venue: a network namespace with one link to a bridge. Clients and the
 * gateway stay outside, where the bridge has an address as well. Links are cut on the bridge, so that a sender learns
 * nothing of it, as on a real network. Everything is named after this process.
 */
public final class BridgedNetwork implements AutoCloseable
{
    private static final Pattern NAME = Pattern.compile("gv(\\d+)(?:n\\d+|b)");
    private static final Path INTERFACES = Path.of("/sys/class/net");
    private static final Path NAMESPACES = Path.of("/run/netns");
    private static final long LINK_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final String FORWARDING = "3";
    private static final int BRIDGE_HOST = 1;
    private static final int FIRST_NODE_HOST = 10;
    private static final int SUBNETS = 250;

    private static Optional<String> unavailable;

    private final String bridge = "gv" + ProcessHandle.current().pid() + "b";
    private final String subnet;
    private final int nodes;
    private final List<String[]> cuts = new ArrayList<>();
    private boolean isClosed;

    private BridgedNetwork(final int nodes)
    {
        this.nodes = nodes;
        subnet = freeSubnet();
    }

    /** Which packets of a node a cut drops. */
    public enum Direction
    {
        /** Those that the node sends. */
        OUT,

        /** Those that are sent to the node. */
        IN
    }

    /**
     * Why there can be none on this machine. Tried once, by making a small one.
     *
     * @return a sentence, or nothing.
     */
    public static synchronized Optional<String> unavailable()
    {
        if (unavailable == null)
        {
            unavailable = SystemCommand.unavailable("network namespaces", "ip", "ebtables");
            if (unavailable.isEmpty())
            {
                try (BridgedNetwork network = create(1))
                {
                    network.cut(0, Direction.OUT);
                }
                catch (final FaultException e)
                {
                    unavailable = Optional.of("network namespaces can't be made here: " + e.getMessage());
                }
            }
        }
        return unavailable;
    }

    /**
     * Makes the bridge and a namespace for each node, after removing those of processes that are dead.
     *
     * @param nodes how many, 1..100.
     */
    public static BridgedNetwork create(final int nodes)
    {
        removeAbandoned();
        return Startup.orClose(new BridgedNetwork(nodes), BridgedNetwork::connect);
    }

    private static String freeSubnet()
    {
        final String addresses = SystemCommand.run("ip", "-4", "-o", "address");
        final int start = (int)(ProcessHandle.current().pid() % SUBNETS);
        return IntStream.range(0, SUBNETS).mapToObj(i -> "10.231." + (start + i) % SUBNETS + ".")
            .filter(candidate -> !addresses.contains(candidate)).findFirst()
            .orElseThrow(() -> new FaultException("all networks of 10.231.0.0/16 are in use"));
    }

    private void connect()
    {
        SystemCommand.run("ip", "link", "add", bridge, "type", "bridge");
        SystemCommand.run("ip", "address", "add", subnet + BRIDGE_HOST + "/24", "dev", bridge);
        SystemCommand.run("ip", "link", "set", bridge, "up");
        for (int nodeId = 0; nodeId < nodes; nodeId++)
        {
            final String name = name(nodeId);
            SystemCommand.run("ip", "netns", "add", name);
            SystemCommand.run("ip", "link", "add", name, "type", "veth", "peer", "name", "eth0", "netns", name);
            SystemCommand.run("ip", "link", "set", name, "master", bridge, "up");
            SystemCommand.run("ip", "-n", name, "address", "add", address(nodeId) + "/24", "dev", "eth0");
            SystemCommand.run("ip", "-n", name, "link", "set", "eth0", "up");
            SystemCommand.run("ip", "-n", name, "link", "set", "lo", "up");
        }
        for (int nodeId = 0; nodeId < nodes; nodeId++)
        {
            awaitForwarding(name(nodeId));
        }
    }

    // A link that was just set up carries nothing for up to a second.
    static void awaitForwarding(final String link)
    {
        final Path state = INTERFACES.resolve(link).resolve("brport/state");
        final long deadlineNs = System.nanoTime() + LINK_TIMEOUT_NS;
        while (!FORWARDING.equals(attempt("the link " + link + " is gone", () -> Files.readString(state)).strip()))
        {
            if (System.nanoTime() - deadlineNs > 0)
            {
                throw new FaultException("the link " + link + " did not come up");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    /** The namespace of a node. One that is made under a higher number is removed with this network too. */
    static String name(final int nodeId)
    {
        return "gv" + ProcessHandle.current().pid() + "n" + nodeId;
    }

    /** The address of a node: IPv4. */
    public String address(final int nodeId)
    {
        return subnet + (FIRST_NODE_HOST + nodeId);
    }

    /** The address from which processes outside the namespaces reach the nodes. */
    String bridgeAddress()
    {
        return subnet + BRIDGE_HOST;
    }

    /**
     * Places the nodes of a venue in their namespaces.
     *
     * @param context of a venue that is not started.
     */
    public void place(final VenueContext context)
    {
        for (int nodeId = 0; nodeId < nodes; nodeId++)
        {
            place(nodeId, context.node(nodeId));
        }
    }

    /** Places one process in a node's namespace. */
    NodePlacement place(final int nodeId, final NodePlacement process)
    {
        return process.host(address(nodeId)).commandPrefix("ip", "netns", "exec", name(nodeId));
    }

    /** Cuts a node off from the other nodes, the clients and the gateway. */
    public void cut(final int nodeId)
    {
        cut(nodeId, Direction.OUT);
        cut(nodeId, Direction.IN);
    }

    /** Cuts a node off in one direction, from the other nodes, the clients and the gateway. */
    public void cut(final int nodeId, final Direction direction)
    {
        cutFromPeers(nodeId, direction);
        drop(nodeId, direction, Direction.OUT == direction ? "INPUT" : "OUTPUT");
    }

    /** Cuts a node off in one direction from the other nodes alone: clients and the gateway still reach it. */
    public void cutFromPeers(final int nodeId, final Direction direction)
    {
        drop(nodeId, direction, "FORWARD");
    }

    private void drop(final int nodeId, final Direction direction, final String chain)
    {
        drop(chain, Direction.OUT == direction ? "-i" : "-o", name(nodeId));
    }

    /** Drops what matches a rule of ebtables, which begins with its chain. */
    synchronized void drop(final String... match)
    {
        final String[] rule = Stream.concat(Stream.of(match), Stream.of("-j", "DROP")).toArray(String[]::new);
        rules("-A", rule);
        cuts.add(rule);
    }

    /** Ends the cuts from this machine, and leaves those between nodes. */
    public synchronized void healFromClients()
    {
        for (final String[] rule : List.copyOf(cuts))
        {
            if (!"FORWARD".equals(rule[0]))
            {
                rules("-D", rule);
                cuts.remove(rule);
            }
        }
    }

    /** Ends the cuts of one node. */
    public synchronized void heal(final int nodeId)
    {
        for (final String[] rule : List.copyOf(cuts))
        {
            if (List.of(rule).contains(name(nodeId)))
            {
                rules("-D", rule);
                cuts.remove(rule);
            }
        }
    }

    String bridge()
    {
        return bridge;
    }

    /** Ends all cuts. */
    public synchronized void heal()
    {
        while (!cuts.isEmpty())
        {
            rules("-D", cuts.get(cuts.size() - 1));
            cuts.remove(cuts.size() - 1);
        }
    }

    private static void rules(final String action, final String... rule)
    {
        final List<String> words = new ArrayList<>(List.of("ebtables", "--concurrent", action));
        words.addAll(List.of(rule));
        SystemCommand.run(words.toArray(new String[0]));
    }

    /** Removes the bridge and the namespaces; the processes in them should have ended. */
    @Override
    public synchronized void close()
    {
        if (!isClosed)
        {
            isClosed = true;
            remove(ProcessHandle.current().pid());
        }
    }

    private static void removeAbandoned()
    {
        for (final String name : names())
        {
            final Matcher matcher = NAME.matcher(name);
            if (matcher.matches() && ProcessHandle.of(Long.parseLong(matcher.group(1))).isEmpty())
            {
                remove(Long.parseLong(matcher.group(1)));
            }
        }
    }

    private static List<String> names()
    {
        final List<String> names = new ArrayList<>();
        for (final Path directory : List.of(INTERFACES, NAMESPACES))
        {
            if (Files.isDirectory(directory))
            {
                try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, "gv*"))
                {
                    entries.forEach(entry -> names.add(entry.getFileName().toString()));
                }
                catch (final IOException e)
                {
                    throw new FaultException(directory + " can't be read: " + e.getMessage(), e);
                }
            }
        }
        return names;
    }

    // In the order in which nothing is in use: rules, namespaces with their links, the bridge.
    private static void remove(final long pid)
    {
        final String own = "gv" + pid;
        final List<AutoCloseable> removals = new ArrayList<>();
        for (final String chain : List.of("INPUT", "FORWARD", "OUTPUT"))
        {
            SystemCommand.run("ebtables", "--concurrent", "-L", chain).lines()
                .filter(line -> line.contains(" " + own + "n"))
                .forEach(line -> removals.add(() -> rules("-D", (chain + " " + line.strip()).split("\\s+"))));
        }
        names().stream().filter(name -> name.startsWith(own + "n")).distinct()
            .forEach(name -> removals.add(() -> removeLink(name)));
        names().stream().filter(name -> name.startsWith(own + "n") && Files.exists(NAMESPACES.resolve(name))).distinct()
            .forEach(name -> removals.add(() -> SystemCommand.run("ip", "netns", "delete", name)));
        removals.add(() -> removeLink(own + "b"));
        CloseHelper.closeAll(removals);
    }

    private static void removeLink(final String name)
    {
        if (Files.exists(INTERFACES.resolve(name)))
        {
            SystemCommand.run("ip", "link", "delete", name);
        }
    }
}

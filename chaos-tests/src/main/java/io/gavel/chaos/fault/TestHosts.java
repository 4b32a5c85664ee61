package io.gavel.chaos.fault;

import io.gavel.format.Resources;
import io.gavel.ops.venue.NodePlacement;
import io.gavel.ops.venue.VenueContext;
import io.gavel.process.Subprocess;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Hosts on a {@link BridgedNetwork} that is like a real one: it can drop fragments, have short packets, run through
 * WireGuard, and have a distant region. The gateways and clients of a drill stay on this machine, as one more host.
 */
public final class TestHosts implements AutoCloseable
{
    /** The first port of each host's node. */
    public static final int NODE_PORT = 9000;
    private static final int TUNNEL_PORT = 51_820;
    // Links are named as hosts of these numbers would be, so the network removes them.
    private static final String FAR_BRIDGE = BridgedNetwork.name(200);
    private static final String NEAR_END = BridgedNetwork.name(201);
    private static final String FAR_END = BridgedNetwork.name(202);

    private final BridgedNetwork network;
    private final int count;
    private final Path directory;
    private final List<Subprocess> programs = new ArrayList<>();
    private boolean hasTunnels;

    /** Shapes the network, and places a venue's nodes on it. */
    @FunctionalInterface
    public interface Layout
    {
        void arrange(TestHosts hosts, VenueContext context) throws IOException;
    }

    /** So many hosts on Ethernet, and a router behind them for the tunnels. */
    TestHosts(final int count) throws IOException
    {
        this.count = count;
        network = BridgedNetwork.create(count + 1);
        directory = Files.createTempDirectory("gavel-hosts-");
    }

    /** Why there can be none on this machine, with these further programs. */
    public static Optional<String> unavailable(final String... programs)
    {
        return BridgedNetwork.unavailable().or(() -> SystemCommand.unavailable("test hosts",
            Stream.concat(Stream.of("nft"), Stream.of(programs)).toArray(String[]::new)))
            .or(() -> programs.length == 0 || Files.exists(Path.of("/dev/net/tun")) ?
            Optional.empty() : Optional.of("tunnels and distant regions need /dev/net/tun"));
    }

    /** The address by which the other hosts and this machine reach a host. */
    public String address(final int host)
    {
        return hasTunnels ? network.address(host).replace("10.231.", "10.232.") : network.address(host);
    }

    /** Puts a node on a host. */
    public NodePlacement place(final int host, final NodePlacement node)
    {
        return network.place(host, node).host(address(host)).basePort(NODE_PORT);
    }

    /** From now on no fragment enters or leaves a host, and Ethernet carries packets of so many bytes. */
    public void dropFragments(final int mtu)
    {
        for (int host = 0; host <= count; host++)
        {
            run(host, "ip link set eth0 mtu " + mtu);
            SystemCommand.run("ip", "link", "set", BridgedNetwork.name(host), "mtu", Integer.toString(mtu));
            for (final String link : hasTunnels ? List.of("eth0", tunnel(host)) : List.of("eth0"))
            {
                for (final String way : List.of("ingress", "egress"))
                {
                    run(host, "nft table netdev small { chain " + link + way + " { type filter hook " + way +
                        " device " + link + " priority 0 ; ip frag-off & 0x3fff != 0 drop ; } ; }");
                }
            }
        }
    }

    /** Before any node is placed: joins all hosts by WireGuard with its usual MTU. This machine goes by the router. */
    public void addTunnels() throws IOException
    {
        hasTunnels = true;
        final List<String> publicKeys = new ArrayList<>();
        for (int host = 0; host <= count; host++)
        {
            final Path key = Files.writeString(directory.resolve(host + ".key"), SystemCommand.run("wg", "genkey"));
            publicKeys.add(SystemCommand.run(new Subprocess("wg", "pubkey").input(key)).strip());
            programs.add(new Subprocess("wireguard-go", "--foreground", tunnel(host)).behind(prefix(host))
                .log(directory.resolve(host + ".log")).start());
        }
        for (int host = 0; host <= count; host++)
        {
            awaitFile(Path.of("/run/wireguard", tunnel(host) + ".sock"));
            run(host, "wg set " + tunnel(host) + " listen-port " + TUNNEL_PORT + " private-key " +
                directory.resolve(host + ".key"));
            for (final int peer : IntStream.rangeClosed(0, count).toArray())
            {
                run(host, peer == host ? "ip link set " + tunnel(host) + " up" : "wg set " + tunnel(host) + " peer " +
                    publicKeys.get(peer) + " endpoint " + network.address(peer) + ":" + TUNNEL_PORT + " allowed-ips " +
                    address(peer) + (peer == count ? "," + network.bridgeAddress() : ""));
            }
            run(host, "ip address add " + address(host) + "/24 dev " + tunnel(host));
            run(host, host == count ? "sysctl -w net.ipv4.ip_forward=1" :
                "ip route add " + network.bridgeAddress() + " dev " + tunnel(host));
        }
        SystemCommand.run(
            "ip", "route", "add", address(0).replaceFirst("\\d+$", "0/24"), "via", network.address(count));
    }

    private static void awaitFile(final Path file)
    {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!Files.exists(file))
        {
            if (System.nanoTime() - deadlineNs > 0)
            {
                throw new FaultException("wireguard-go did not make " + file);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    private static String tunnel(final int host)
    {
        return BridgedNetwork.name(host) + "t";
    }

    /** Moves the hosts from a number on into a region of their own, to and from which a packet takes so long. */
    public void addFarRegion(final int firstHost, final int delayMs) throws IOException
    {
        final Path source = directory.resolve("long-link.c");
        Files.write(source, Resources.bytes(TestHosts.class, source.getFileName().toString()));
        final String program = directory.resolve("long-link").toString();
        SystemCommand.run("cc", "-O2", "-o", program, source.toString());
        SystemCommand.run("ip", "link", "add", FAR_BRIDGE, "up", "type", "bridge");
        for (final String end : List.of(NEAR_END, FAR_END))
        {
            SystemCommand.run("ip", "tuntap", "add", end, "mode", "tap");
            SystemCommand.run(
                "ip", "link", "set", end, "master", end.equals(FAR_END) ? FAR_BRIDGE : network.bridge(), "up");
        }
        IntStream.range(firstHost, count).forEach(
            host -> SystemCommand.run("ip", "link", "set", BridgedNetwork.name(host), "master", FAR_BRIDGE));
        programs.add(new Subprocess(program, NEAR_END, FAR_END, Integer.toString(delayMs))
            .log(directory.resolve("long-link.log")).start());
        BridgedNetwork.awaitForwarding(NEAR_END);
        BridgedNetwork.awaitForwarding(FAR_END);
    }

    /** Cuts a near host off from the far region. */
    public void cutFromFarRegion(final int host)
    {
        network.drop("FORWARD", "-i", BridgedNetwork.name(host), "-o", NEAR_END);
        network.drop("FORWARD", "-i", NEAR_END, "-o", BridgedNetwork.name(host));
    }

    /** Cuts a host off from this machine. */
    public void cutFromClients(final int host)
    {
        network.drop("INPUT", "-i", BridgedNetwork.name(host));
        network.drop("OUTPUT", "-o", BridgedNetwork.name(host));
    }

    /** The hosts' links, by their numbers. */
    public BridgedNetwork network()
    {
        return network;
    }

    private static void run(final int host, final String line)
    {
        SystemCommand.run(new Subprocess(line.split(" ")).behind(prefix(host)));
    }

    /** What starts a program on a host. */
    public static List<String> prefix(final int host)
    {
        return List.of("ip", "netns", "exec", BridgedNetwork.name(host));
    }

    @Override
    public void close()
    {
        programs.forEach(Subprocess::terminate);
        CloseHelper.closeAll(Stream.concat(programs.stream(), Stream.of(network)).toList());
        IoUtil.delete(directory.toFile(), false);
    }
}

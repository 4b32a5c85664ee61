package io.gavel.ops.security;

import io.gavel.gateway.GatewayContext;
import io.gavel.ops.JvmVenue;
import io.gavel.ops.venue.FreePorts;
import io.gavel.ports.OpenPort;
import io.gavel.venue.Members;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Holds the table of ports in SECURITY.md against a running venue, and against the firewall's rules. */
class PortsTest
{
    private static final Pattern ROW = Pattern.compile("(?m)^\\| ([a-z ]+) \\| (TCP|UDP) ([\\d-]+|any) \\|");
    private static final Duration BOUND = Duration.ofMinutes(3);
    private static final int NODE_BASE = 9000;

    // The port that the table names, by the one that this venue has in its place.
    private final Map<Integer, Integer> deployed = new HashMap<>();
    private final Set<String> sockets = new HashSet<>();
    private final Set<String> open = new TreeSet<>();
    private int nextPort;

    @TempDir
    private Path dir;

    @Test
    void shouldOpenTheTablesTcpPortsInTheFirewall() throws IOException
    {
        final String rules = Files.readString(Path.of("deploy/firewall/gavel.nft"))
            .replace("9101-9107", "9101, 9102, 9103, 9104, 9105, 9106, 9107");
        final Set<String> opened = Pattern.compile("(?m)^define (?!INGRESS|CONSENSUS|ARCHIVE)\\w+_PORTS? = (.*)")
            .matcher(rules).results().flatMap(line -> Pattern.compile("[\\d-]+").matcher(line.group(1)).results())
            .map(MatchResult::group).collect(Collectors.toSet());

        assertEquals(rows().filter(row -> row.contains(" TCP ")).map(row -> row.replaceAll("[^\\d-]", ""))
            .collect(Collectors.toSet()), opened);
    }

    @Test
    @Tag("slow")
    @EnabledOnOs(OS.LINUX)
    void shouldListenOnlyWhereTheTableSays() throws Exception
    {
        nextPort = FreePorts.blocks(2);
        OpenPort.of(ProcessHandle.current().pid()).forEach(port -> sockets.add(port.socket()));
        try (JvmVenue venue = new JvmVenue(3))
        {
            for (final Members.Node node : venue.members().nodes())
            {
                for (int offset = 0; offset < Members.PORTS_PER_NODE; offset++)
                {
                    deployed.put(node.basePort() + offset, NODE_BASE + offset);
                }
            }
            noteNewPorts("node");
            final int metrics = port(9101);
            venue.startGateway(
                Map.of(GatewayContext.HTTP_PORT, "" + port(8080), GatewayContext.METRICS_PORT, "" + metrics));
            awaitReady(metrics, "market data gateway");
            final int tradingMetrics = port(9102);
            venue.startClientGateway(port(8091), port(9878), port(8443), tradingMetrics);
            awaitReady(tradingMetrics, "client gateway");
            serve(venue, 9103, "console", "--port=" + port(8070), "--data=" + dir.resolve("console"));
            serve(venue, 9104, "backup", "--dir=" + dir.resolve("backup"));
            serve(venue, 9106, "reporter", "--data=" + dir.resolve("reporter"));
            serve(venue, 9105, "drop-copy", "serve", "--port=" + port(8090));

            assertTrue(open.containsAll(
                List.of("node UDP 9004", "console TCP 8070", "client gateway TCP 8443", "backup UDP any")), "" + open);
            rows().forEach(open::remove);
            assertEquals(Set.of(), open, "open ports that SECURITY.md does not name");
        }
    }

    private static Stream<String> rows() throws IOException
    {
        return ROW.matcher(Files.readString(Path.of("../SECURITY.md"))).results()
            .map(row -> row.group(1) + " " + row.group(2) + " " + row.group(3));
    }

    private int port(final int inTable)
    {
        deployed.put(nextPort, inTable);
        return nextPort++;
    }

    private void serve(final JvmVenue venue, final int metricsInTable, final String... command) throws IOException
    {
        final int metrics = port(metricsInTable);
        venue.serve(Stream.concat(Stream.of(command), Stream.of("--metrics-port=" + metrics)).toArray(String[]::new));
        awaitReady(metrics, command[0].replace('-', ' '));
    }

    private void awaitReady(final int metrics, final String server) throws IOException
    {
        Awaitility.await(server).atMost(BOUND).ignoreExceptions()
            .until(() -> URI.create("http://127.0.0.1:" + metrics + "/health/ready").toURL().getContent() != null);
        noteNewPorts(server);
    }

    /** The servers start one by one in this process, so a new port is the newest server's, or a node's by number. */
    private void noteNewPorts(final String server) throws IOException
    {
        for (final OpenPort port : OpenPort.of(ProcessHandle.current().pid()))
        {
            if (sockets.add(port.socket()))
            {
                final boolean isOfANode = deployed.getOrDefault(port.number(), 0) / 10 == NODE_BASE / 10;
                open.add((isOfANode ? "node" : server) + " " + port.protocol() + " " + name(port.number()));
            }
        }
    }

    private String name(final int port) throws IOException
    {
        final String[] range =
            Files.readAllLines(Path.of("/proc/sys/net/ipv4/ip_local_port_range")).get(0).split("\\s+");
        final boolean isChosenBySystem = port >= Integer.parseInt(range[0]) && port <= Integer.parseInt(range[1]);
        return isChosenBySystem && !deployed.containsKey(port) ? "any" : "" + deployed.getOrDefault(port, port);
    }
}

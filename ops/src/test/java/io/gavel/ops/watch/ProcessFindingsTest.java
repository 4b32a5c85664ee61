package io.gavel.ops.watch;

import io.gavel.cluster.config.OtherProcesses;
import io.gavel.monitoring.Meters;
import io.gavel.monitoring.MonitorServer;
import io.gavel.monitoring.Monitored;
import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.HttpAnswer;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.venue.FreePorts;
import io.gavel.venue.Members;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Real health pages, passed on as a node does, and judged as {@code status} does. */
class ProcessFindingsTest implements Monitored
{
    private final List<MonitorServer> servers = new ArrayList<>();
    private final List<String> problems = new CopyOnWriteArrayList<>();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final Members members = Members.parse("127.0.0.1:%1$d,127.0.0.2:%1$d".formatted(FreePorts.blocks(1)));

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(servers);
    }

    @Test
    void shouldBeHealthyOnlyWhileEveryHostsProcessesAre() throws Exception
    {
        final MonitorServer reporter = serve("127.0.0.1", 0, Map.of());
        final String address = "127.0.0.1:" + reporter.port();
        startNode(0, Map.of());
        startNode(1, Map.of("reporter", address));
        assertEquals(Verdict.Level.OK, status().verdict().level());

        problems.add("the disk of data/reporter is full");
        assertEquals("Process reporter on 127.0.0.2 can't do all of its work.", status().verdict().sentence());
        assertEquals(List.of("Process reporter on 127.0.0.2: the disk of data/reporter is full."),
            status().verdict().reasons());
        assertEquals(503, HttpAnswer.get(URI.create("http://" + address + "/health"), Duration.ofSeconds(30)).status());

        problems.clear();
        warnings.add("its certificate ends soon");
        assertEquals("Process reporter on 127.0.0.2 needs a person.", status().verdict().sentence());

        reporter.close();
        assertEquals("Process reporter on 127.0.0.2 is down.", status().verdict().sentence());
        assertEquals("DOWN", status().document().at("/processes/0/state").asString());
    }

    @Test
    void shouldListOnceWhatSeveralNodesKnowAndTrustNoStranger() throws Exception
    {
        final Map<String, String> addresses = new LinkedHashMap<>();
        addresses.put("backup", "[::ffff:7f00:1]:" + serve("127.0.0.1", 0, Map.of()).port());
        addresses.put("console",
            "[::ffff:7f00:1]:" + serve("127.0.0.1", 0, Map.of("/health", page(() -> "<html>"))).port());
        startNode(0, addresses);
        startNode(1, addresses);

        assertEquals(List.of("backup OK", "console DOWN"),
            status().processes().stream().map(each -> each.name() + " " + each.state()).toList());
    }

    private Sample status() throws InterruptedException
    {
        return new VenueWatch(new VenueFile(members.toString(), null, null, Map.of(), null)).poll();
    }

    private void startNode(final int nodeId, final Map<String, String> addresses) throws IOException
    {
        final Members.Node node = members.nodes().get(nodeId);
        final String status = Output.object().put("role", 0 == nodeId ? "LEADER" : "FOLLOWER").put("errors", 0)
            .put("leadershipTermId", 1).put("behaviourVersion", 2).toString();
        serve(node.host(), node.statusPort(),
            Map.of("/status", page(() -> status), OtherProcesses.PATH, page(new OtherProcesses(addresses)::json)));
    }

    private static Supplier<MonitorServer.Page> page(final Supplier<String> text)
    {
        return () -> MonitorServer.Page.json(200, text.get());
    }

    private MonitorServer serve(
        final String host, final int port, final Map<String, Supplier<MonitorServer.Page>> pages) throws IOException
    {
        servers.add(new MonitorServer(new InetSocketAddress(host, port), "test", this, pages));

        return servers.getLast();
    }

    @Override
    public boolean isReady()
    {
        return problems.isEmpty();
    }

    @Override
    public List<String> problems()
    {
        return problems;
    }

    @Override
    public List<String> warnings()
    {
        return warnings;
    }

    @Override
    public void register(final Meters meters)
    {
    }
}

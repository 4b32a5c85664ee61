package io.gavel.ops.watch;

import com.sun.net.httpserver.HttpServer;
import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.venue.FreePorts;
import io.gavel.ops.watch.Verdict.Level;
import io.gavel.venue.Members;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class VenueWatchTest
{
    private static final String MEMBERS = "a:9000,b:9000,c:9000";
    private static final String HEALTHY = "The venue is healthy.";

    private final VenueWatch watch = new VenueWatch(
        new VenueFile(MEMBERS, URI.create("http://d/"), URI.create("http://e/"), Map.of(), null));
    private final ObjectNode[] nodes = { node("LEADER"), node("FOLLOWER"), node("FOLLOWER") };
    private final ObjectNode gateway = Output.object().put("state", "LIVE").put("eventSeq", 10);
    private ObjectNode clientGateway = Output.object().put("recordsEventSeq", 10);

    @Test
    void shouldNameADeadFollowerBeforeLesserTroubles()
    {
        assertVerdict(0, Level.OK, HEALTHY);
        nodes[2] = null;
        nodes[1].put("build", "new");
        final Verdict verdict =
            assertVerdict(1, Level.WARNING, "Node 2 is down: the venue trades, but one more failure stops it.");
        assertEquals(List.of("Node 2 does not answer at c:9006.", "The builds are old on node 0, new on node 1."),
            verdict.reasons());
        assertEquals("Start node 2 on c. Leave the other nodes running.", verdict.nextStep());
    }

    @Test
    void shouldWarnOfABoundWithTheTimeLeft()
    {
        final ObjectNode bound = nodes[0].putObject("capacity").putArray("bounds").addObject()
            .put("bound", "participants").put("used", 60_000).put("max", 65_536).put("secondsLeft", -1);
        assertVerdict(0, Level.OK, HEALTHY);
        final String sentence = "The venue has used 91% of its bound participants.";
        final String reason = "The bound participants is 91% used, 60,000 of 65,536; time left at the present rate: ";

        bound.put("near", true);
        assertEquals(List.of(reason + "unknown."), assertVerdict(1, Level.WARNING, sentence).reasons());
        bound.put("rateKnown", true).put("secondsLeft", 260_000);
        assertEquals(List.of(reason + "3 days."), assertVerdict(2, Level.WARNING, sentence).reasons());
    }

    @Test
    void shouldWarnOfAStuckWithdrawal()
    {
        nodes[0].putObject("withdrawalWaitSeconds").put("requested", 7_200).put("taken", 7_200);
        assertEquals(List.of("A withdrawal has waited 2 h for its custodian to take it."),
            assertVerdict(0, Level.WARNING, "A withdrawal is stuck.").reasons());
        nodes[0].putObject("withdrawalWaitSeconds").put("requested", 3_600);
        assertVerdict(1, Level.OK, HEALTHY);
    }

    @Test
    void shouldWarnWhileWithdrawalsWaitAfterARestore()
    {
        nodes[0].putArray("unreconciledAssets").add("USD").add("BTC");
        assertEquals(List.of("No custodian has reconciled USD, BTC yet."),
            assertVerdict(0, Level.WARNING, "Withdrawals wait since a restore.").reasons());
        nodes[0].remove("unreconciledAssets");
        assertVerdict(1, Level.OK, HEALTHY);
    }

    @Test
    void shouldNameAShardThatHasNotCaughtUp()
    {
        Arrays.stream(nodes).forEach(node -> node.putObject("shard").put("id", 1).put("behind", true)
            .put("map", "venueId=1\nownId=1"));
        assertEquals(List.of("Shard 1 refuses orders until it has caught up."),
            ShardFindings.of(at(0)).map(Verdict::sentence).toList());
    }

    @Test
    void shouldNameTheCureOfAShardThatHasNoRoomForAChange()
    {
        Arrays.stream(nodes).forEach(node -> node.putObject("shard").put("id", 1).put("behind", true)
            .put("lacksRoom", true).put("map", "venueId=1\nownId=1"));
        assertEquals(List.of("Give its nodes more heap, and run ./gavel capacity set auto --shard 1. " +
            "A courier then catches it up."), ShardFindings.of(at(0)).map(Verdict::nextStep).toList());
    }

    @Test
    void shouldNameNodesWhoseListsOfMembersDiffer()
    {
        // Node 2 is of a release that does not tell its list.
        nodes[0].put("members", MEMBERS);
        nodes[1].put("members", MEMBERS);
        assertVerdict(0, Level.OK, HEALTHY);
        nodes[2].put("members", "c:9000");
        assertEquals(List.of("The lists are " + MEMBERS + " on node 0 and node 1; c:9000 on node 2."), assertVerdict(1,
            Level.CRITICAL, "The nodes have different lists of members, so two leaders could be elected.").reasons());
    }

    @Test
    void shouldNameARefusedFollowerKeyBeforeTheGatewayThatItHoldsUp()
    {
        gateway.put("state", "CONNECTING");
        nodes[0].putArray("refusedFollowers").add("10.0.0.5");
        nodes[2].putArray("refusedFollowers").add("10.0.0.4").add("10.0.0.5");
        assertEquals("In the last minute, a wrong follower key came from 10.0.0.4, 10.0.0.5.", assertVerdict(0,
            Level.WARNING, "A process gets no events from a node that refuses its follower key.").reasons().get(0));
    }

    @Test
    void shouldNameAPathThatStallsBeforeTheGatewayThatItHoldsUp()
    {
        gateway.put("state", "CATCHING_UP");
        nodes[1].put("nodeId", 1).putArray("stalledHosts").add("10.0.0.5");

        assertEquals("The same bytes are asked for again and again between node 1 and 10.0.0.5.", assertVerdict(0,
            Level.WARNING, "Data makes no progress between two machines, though small packets pass.").reasons().get(0));
    }

    @Test
    void shouldNameASlowDisk()
    {
        nodes[0].put("diskSyncMs", -1);
        nodes[1].put("diskSyncMs", 99);
        assertVerdict(0, Level.OK, HEALTHY);

        nodes[2].put("diskSyncMs", 3_000);
        assertEquals("Node 2 needs 3000 ms to sync a write to its disk.",
            assertVerdict(0, Level.WARNING, "The disk of node 2 is slow.").reasons().get(0));
    }

    @Test
    void shouldWarnOfAWrongClockBeforeAndAfterItHasLed()
    {
        final long nowMs = System.currentTimeMillis();
        // Node 2 is of a release that does not tell its time.
        nodes[0].put("machineTimeMs", nowMs + 1_000);
        nodes[1].put("machineTimeMs", nowMs + 3_000);
        assertVerdict(0, Level.OK, HEALTHY);
        nodes[1].put("machineTimeMs", nowMs + 28_801_000);
        assertEquals(List.of("The clock of node 1 is 8 h 0 min ahead of that of node 0."),
            assertVerdict(1, Level.WARNING, "The clocks of the nodes' machines differ.").reasons());
        nodes[1].put("machineTimeMs", nowMs + 1_000).put("clockAheadMs", 90_000);
        assertEquals(List.of("On node 1 the venue's clock is 90 s ahead of the machine's clock."),
            assertVerdict(2, Level.WARNING, "The venue's clock is ahead, and trading hours go by it.").reasons());
        nodes[0].put("machineTimeMs", nowMs + 28_830_000);
        nodes[1].put("machineTimeMs", nowMs + 28_830_000).put("clockAheadMs", 0);
        assertEquals(List.of("The nearest of them is 8 h 0 min ahead of this machine's clock."),
            assertVerdict(3, Level.WARNING, "The nodes' clocks differ from this machine's.").reasons());
    }

    @Test
    void shouldWarnOfAStandbyRegionThatIsBehind()
    {
        nodes[0].put("standbyLagMs", 30_000);
        assertVerdict(0, Level.OK, HEALTHY);
        nodes[0].put("standbyLagMs", 30_001);
        assertVerdict(
            1, Level.WARNING, "The standby region is behind or silent: a promotion would lose what it lacks.");
    }

    @Test
    void shouldNotBelieveALeaderWithoutAQuorum()
    {
        nodes[1] = null;
        nodes[2] = null;
        assertTrue(assertVerdict(0, Level.CRITICAL, "The venue has lost its quorum and does not trade.")
            .nextStep().startsWith("Start node 1 on b and node 2 on c"));
        nodes[0] = null;
        assertVerdict(1, Level.CRITICAL, "No node answers: the venue is down, or can't be reached from here.");
    }

    @Test
    void shouldSayWhomTheNodesWaitForAfterAPowerCut()
    {
        nodes[0].put("role", "CANDIDATE").put("logInDoubt", true);
        nodes[1].put("role", "CANDIDATE");
        nodes[2] = null;
        assertTrue(assertVerdict(0, Level.CRITICAL,
            "No node leads after a power cut or a rebuild, which may have lost the newest commands.")
            .nextStep().startsWith("Start node 2 on c now."));
    }

    @Test
    void shouldTellAnElectionFromALeaderThatWasLeftBehind()
    {
        nodes[0].put("role", "CANDIDATE");
        assertVerdict(0, Level.CRITICAL, "No node leads, so the venue does not trade.");
        nodes[0].put("role", "LEADER");
        nodes[1].put("role", "LEADER").put("leadershipTermId", 2);
        nodes[2].put("leadershipTermId", 2);
        assertVerdict(1, Level.WARNING, "Node 0 has not joined the leader yet.");
    }

    @Test
    void shouldWarnOfALagOnlyWhenItLasts()
    {
        nodes[0].put("commitPosition", 2000);
        assertVerdict(0, Level.OK, HEALTHY);
        nodes[0].put("commitPosition", 3000);
        nodes[1].put("commitPosition", 2900);
        assertEquals(List.of("Node 2 is FOLLOWER in term 1, 2000 bytes of the log and 5 s behind."),
            assertVerdict(5, Level.WARNING, "Node 2 is behind.").reasons());
    }

    @Test
    void shouldSayWhenADiskWillBeFull()
    {
        nodes[2].put("diskFreeBytes", 40);
        assertVerdict(0, Level.WARNING, "The disk of node 2 is nearly full.");
        nodes[2].put("diskFreeBytes", 550);
        nodes[1].put("diskFreeBytes", 500);
        assertVerdict(1, Level.OK, HEALTHY);
        assertVerdict(180, Level.WARNING, "The disk of node 1 will be full in about 30 min.");
    }

    @Test
    void shouldWarnOfErrorsForFiveMinutes()
    {
        at(0);
        nodes[1].put("errors", 2).put("lastError", "too large");
        assertEquals(List.of("Node 1 has counted 2; the last error was: too large"),
            assertVerdict(10, Level.WARNING, "Node 1 reports errors.").reasons());
        assertVerdict(305, Level.OK, HEALTHY);
    }

    @Test
    void shouldNameMixedBuildsAndStatesThatDiffer()
    {
        nodes[0].put("build", "new").put("stateHash", "aa").put("stateHashLogPosition", 64);
        nodes[1].put("stateHash", "bb").put("stateHashLogPosition", 32);
        assertVerdict(0, Level.WARNING, "The nodes run different builds.");
        nodes[1].put("stateHashLogPosition", 64);
        assertVerdict(1, Level.CRITICAL, "The nodes do not hold the same state.");
    }

    @Test
    void shouldNameGatewaysThatAreStaleOrDown()
    {
        gateway.put("eventSeq", 4);
        assertVerdict(0, Level.OK, HEALTHY);
        assertVerdict(5, Level.WARNING, "The market data gateway serves stale data.");
        gateway.put("eventSeq", 10);
        clientGateway = null;
        assertVerdict(6, Level.WARNING, "The client gateway is down: the venue trades, but not for its clients.");
    }

    @Test
    void shouldNameAClientGatewayWhoseRecordsStayBehind()
    {
        clientGateway.put("recordsEventSeq", 4);
        assertVerdict(0, Level.OK, HEALTHY);
        assertVerdict(5, Level.WARNING,
            "The client gateway has records that are far behind: it takes orders, but queries wait or fail.");
        clientGateway = Output.object().put("state", Sample.Gateway.STALLED);
        assertVerdict(6, Level.WARNING, "The client gateway keeps its clients waiting.");
    }

    @Test
    void shouldNameAClientGatewayWhoseGroupsAreWrong()
    {
        clientGateway.put("groupsProblem", "NOT_SERVED");
        assertVerdict(0, Level.WARNING, "The client gateway has turned away a client whom it does not serve.");
        clientGateway.put("groupsProblem", "WRONG_FILE");
        assertVerdict(1, Level.WARNING, "The file of groups is wrong.");
    }

    @Test
    void shouldWarnOfANotifierThatCannotSend()
    {
        clientGateway.put("notifierWarning", "the notifier's database does not answer");
        assertVerdict(0, Level.WARNING, "Notifications are late.");
    }

    @Test
    void shouldWarnOfACertificateThatEnds()
    {
        clientGateway.put("certificateWarning", "the certificate ends at 2030-01-01T00:00:00Z");
        assertVerdict(0, Level.WARNING, "The certificate of the client gateway needs a person.");
    }

    @Test
    void shouldTellAClientGatewayWithoutHealthFromADeadOne() throws IOException, InterruptedException
    {
        final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange ->
        {
            exchange.sendResponseHeaders("/v1/time".equals(exchange.getRequestURI().getPath()) ? 200 : 503, 0);
            Output.JSON.writeValue(exchange.getResponseBody(), Map.of());
            exchange.close();
        });
        final VenueWatch asking = new VenueWatch(new VenueFile("127.0.0.77:20000", null,
            URI.create("http://127.0.0.1:" + server.getAddress().getPort()), Map.of(), null));
        server.start();
        try
        {
            await().atMost(Duration.ofSeconds(30))
                .until(() -> asking.poll().gateways().get(0).state(), Sample.Gateway.STALLED::equals);
        }
        finally
        {
            server.stop(0);
        }
        assertEquals(Sample.Gateway.UNREACHABLE, asking.poll().gateways().get(0).state());
    }

    @Test
    void shouldAskTheGatewayOfEachGroup(@TempDir final Path folder) throws IOException, InterruptedException
    {
        final int port = FreePorts.blocks(1);
        final Path file = folder.resolve(VenueFile.NAME);
        new VenueFile("127.0.0.1:" + port, null, URI.create("http://127.0.0.1:" + (port + 8)), Map.of(), null,
            null, List.of(URI.create("http://127.0.0.1:" + (port + 9)))).write(file);

        assertEquals(List.of("client gateway UNREACHABLE", "client gateway of group 1 UNREACHABLE"),
            new VenueWatch(VenueFile.read(file)).poll().gateways().stream()
            .map(each -> each.name() + " " + each.state()).toList());
    }

    @Test
    void shouldCountRatesWithinOneProcess()
    {
        at(0);
        nodes[0].put("commands", 80).put("orders", 60).put("trades", 20).put("rejects", 1);
        assertEquals(new Sample.Rates(40, 30, 10, 0.5), at(2).rates());
        nodes[0].put("orders", 5).put("uptimeMs", 1);
        assertEquals(0, at(3).document().at("/rates/orders").asInt(-1));
    }

    @Test
    void shouldObjectToARestartUnlessAllOtherNodesHaveCaughtUp()
    {
        nodes[2].put("commitPosition", 900);
        assertEquals(Optional.empty(), Restarts.objection(at(0), 1));
        assertEquals(Optional.of("Node 2 has not caught up, and only one node may be away at a time."),
            Restarts.objection(at(5), 1));
        assertEquals(Optional.empty(), Restarts.objection(at(6), 2));
        nodes[0].put("role", "CANDIDATE");
        assertTrue(Restarts.objection(at(7), 2).orElseThrow().startsWith("No node leads"));
    }

    private Verdict assertVerdict(final int second, final Level level, final String sentence)
    {
        final Verdict verdict = at(second).verdict();
        assertEquals(sentence, verdict.sentence());
        assertEquals(level, verdict.level());
        return verdict;
    }

    private Sample at(final int second)
    {
        final List<Optional<NodeStatus>> answers = Arrays.stream(nodes)
            .map(node -> Optional.ofNullable(node).map(answer -> new NodeStatus(answer.deepCopy()))).toList();
        return watch.see(second * 1000L, new VenueStatus(Members.parse(MEMBERS), answers, Optional.of(gateway), true),
            Optional.ofNullable(clientGateway));
    }

    private static ObjectNode node(final String role)
    {
        return Output.object().put("role", role).put("leadershipTermId", 1).put("commitPosition", 1000)
            .put("eventSeq", 10).put("errors", 0).put("build", "old").put("pid", 1).put("uptimeMs", 9000)
            .put("diskFreeBytes", 550).put("diskTotalBytes", 1000);
    }
}

package io.gavel.ops.console;

import io.gavel.client.Collar;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.cluster.GavelNode;
import io.gavel.cluster.TestCluster;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.ops.JvmVenue;
import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.venue.Shares;
import io.gavel.reporter.Reporter;
import io.gavel.reporter.Reports;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An operator looks after three real nodes with the console alone. Each test leaves them whole. */
@Tag("slow")
class ClusterConsoleTest extends ConsoleFixture
{
    // Stands in for ./gavel drill, whose module is built after this one. It ends when its report is there.
    private static final String DRILL = "echo \"round 1 of $0\"; until [ -f \"$2/report.json\" ]; do sleep 0.1; done";
    private static final String REPORT = """
        {"passed": true, "command": "./gavel drill leader-kill --rounds 1 --seed 7", "lost": 0, "duplicated": 0,
         "unresolved": 0, "diverged": 0, "drills": [{"name": "leader-kill", "passed": true, "commands": 4000,
         "firstNewAnswerSeconds": {"maximum": 0.9, "bound": 5.0},
         "rounds": [{"timeline": [{"atMs": 1200, "text": "node 1 is killed"}]}]}]}""";

    @TempDir
    private static Path directory;
    private static JvmVenue venue;
    private static Console console;
    private static GavelClient broker;
    private static long accountId;

    @BeforeAll
    static void start() throws Exception
    {
        // A busy machine must not bring elections of its own about.
        venue = new JvmVenue(3, Map.of(NodeSetting.LEADER_HEARTBEAT_TIMEOUT, "3s", NodeSetting.ELECTION_TIMEOUT, "1s",
            NodeSetting.STARTUP_CANVASS_TIMEOUT, "6s"));
        final Console.Settings settings = new Console.Settings();
        settings.venue = VenueFile.read(venue.venueFile());
        settings.directory = directory;
        settings.logonTimeout = Duration.ofSeconds(30);
        settings.supervisor = venue;
        settings.follower = TestCluster.FOLLOWER;
        settings.reports = Reports.at(directory.resolve("reporter").toString());
        settings.backup = directory.toUri();
        settings.drillCommand = List.of("sh", "-c", DRILL);
        console = new Console(settings);
        try (GavelClient client = venue.connectOperator())
        {
            final GavelOperator operator = client.operator().because("opening day");
            Shares.addAsset(operator, "USD", 2);
            Shares.addAsset(operator, "AAPL", 0);
            operator.addInstrument("AAPL", "AAPL", "USD", new BigDecimal("0.01"), BigDecimal.ONE, Collar.NONE).get();
            final long bob = operator.addParticipant("bob", "bob's secret".toCharArray(), Role.TRADER).get().resultId();
            accountId = operator.addAccount((int)bob).get().resultId();
            operator.deposit(accountId, "USD", new BigDecimal("1000000")).get();
        }
        broker = GavelClient.connect(new GavelClient.Context().members(venue.members().toString()).participant("bob")
            .password("bob's secret".toCharArray()).connectTimeout(Duration.ofMinutes(1)));
        logOn(console.url(), VenueFile.OPERATOR, TestCluster.OPERATOR_PASSWORD);
    }

    @BeforeEach
    void lookAtAWholeVenue()
    {
        leavePage();
        // That view shows once the operator's session has found the leader again.
        browser().get(console.url() + "/#participants");
        see("tbody", "bob");
        click("Overview");
        until(List.of("Follower", "Follower", "Leader"),
            () -> texts("[aria-label=Nodes] td:first-of-type .tag:not([data-tone=WARN])").stream().sorted().toList());
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.closeAll(broker, console, venue);
    }

    @Test
    void shouldTellThatAFollowerIsDeadAndBringItBack() throws Exception
    {
        reportBackup(Instant.now());
        final int follower = followers().get(0);
        venue.cluster().stop(follower);
        see(".sentence", "Node " + follower + " is down: the venue trades, but one more failure stops it.");
        await().atMost(Duration.ofMinutes(1)).until(() ->
        {
            placeOrder();
            return text(".lines dd").matches("[1-9].*") && texts(".lines dd").get(3).matches("\\d.*");
        });
        picture("console-overview-dead-follower");

        click("Cluster");
        assertRefused("Restart node " + followers().get(1), "only one node may be away at a time");
        assertRefused("Step down", "Node " + follower + " is down");
        click("Overview");
        see("h1", "Overview");
        click("Start node " + follower);
        assertDone("Node " + follower + " is back and has caught up.", null);
        assertNotNull(venue.cluster().node(follower));
        until(0, () -> displayed(".panel .tag[data-tone=BAD]"));
        picture("console-overview");
    }

    @Test
    @Tag("long")
    void shouldSayWhatIsSafeWithoutAQuorumAndBringItBack() throws Exception
    {
        final List<Integer> followers = followers();
        venue.cluster().stop(followers.get(0));
        venue.cluster().stop(followers.get(1));
        see(".sentence", "The venue has lost its quorum and does not trade.");
        see(".banner", "Delete nothing.");
        picture("console-overview-no-quorum");

        click("Cluster");
        assertRefused("Take a snapshot", "This needs every node.");
        click("Search");
        see("pre", " seq ");
        click("Cluster");
        for (final int nodeId : followers)
        {
            click("Start node " + nodeId);
            assertDone("is back and has caught up", null);
        }
        placeOrder();
    }

    @Test
    void shouldTakeASnapshotAndDescribeIt() throws Exception
    {
        reportBackup(Instant.now());
        click("Cluster");
        click("Take a snapshot");
        final String result = confirm("before the upgrade", null);
        final String position =
            Units.count(NodeStatus.of(venue.members().nodes().get(2)).orElseThrow().snapshotLogPosition());
        assertEquals("Every node took the snapshot at log position " + position + ".", result);
        see("[aria-label=Snapshots] tbody tr", position);
        see("[aria-label=Snapshots] tbody tr:first-child", "Node 0 Node 1 Node 2");
        picture("console-cluster");

        click(position, "Describe");
        see("h1", position);
        final List<String> sections = texts("tbody th");
        assertEquals("2", texts("tbody td").get(sections.indexOf("assets")), sections::toString);
        picture("console-snapshot");
    }

    @Test
    void shouldReconcileTheLedgerWithASnapshot() throws Exception
    {
        final long eventSeq = broker.self().get().eventSeq();
        try (Reporter reporter = Reporter.launch(
            new Reporter.Context().directory(directory.resolve("reporter"))
            .venue(venue.members(), TestCluster.FOLLOWER)))
        {
            until(true, () -> reporter.eventSeq() >= eventSeq);
            click("Reports");
            click("Reconcile");
            click("Take a snapshot");
            confirm("to reconcile", null);
            click("Compare");
            see(".note", " balances, 0 breaks");
        }
    }

    @Test
    void shouldShowTheLagOfABackupAndNotBelieveOneThatFellSilent() throws Exception
    {
        reportBackup(Instant.now());
        click("Cluster");
        see("[aria-label=Backup] dd", "96 B");
        reportBackup(Instant.now().minusSeconds(60));
        see("[aria-label=Backup] dd", "Silent");
        assertFalse(texts("[aria-label=Backup] dd").contains("96 B"));
    }

    @Test
    void shouldSearchTheLogWithoutShowingCredentials() throws Exception
    {
        click("Cluster");
        click("Search");
        see("pre", " seq ");
        picture("console-log");
        fill("Words", "BOB addparticipant");
        click("Search");
        until(1L, () -> text("pre").lines().count());
        assertTrue(text("pre").matches(".*participant 0 .*AddParticipant .*storedKey=\"not shown\".*"), text("pre"));
    }

    @Test
    void shouldGuideARollingRestartWithTheLeaderLast() throws Exception
    {
        final List<GavelNode> before = IntStream.range(0, 3).mapToObj(venue.cluster()::node).toList();
        final int leader = venue.cluster().awaitLeader();
        click("Cluster");
        click("Begin a rolling restart");
        assertDone("Every node took the snapshot", null);
        assertRefused("Step down", "takes the leader last");
        for (final int nodeId : followers())
        {
            click("Next", "Restart node " + nodeId);
            assertDone("is back and has caught up", "node " + nodeId);
        }
        click("Next", "Step down");
        see("dialog", "steps down by a restart");
        picture("console-rolling-restart");
        assertDone("is back and has caught up", "node " + leader);
        click("End the rolling restart");
        assertDone("All nodes agree", null);
        assertTrue(IntStream.range(0, 3).mapToObj(venue.cluster()::node).noneMatch(before::contains));
        placeOrder();
    }

    @Test
    void shouldRunOneDrillAtATimeAndShowItsReport() throws Exception
    {
        click("Drills");
        click("Run a drill");
        click("Review");
        assertDone("The drill was started", null);
        see("pre", "round 1 of leader-kill");
        click("Run a drill");
        assertRefused("Review", "is still running");

        try (Stream<Path> runs = Files.list(directory.resolve("drills")))
        {
            Files.writeString(runs.findFirst().orElseThrow().resolve("report.json"), REPORT);
        }
        see(".sentence", "The drill leader-kill passed.");
        see("tbody", "Passed");
        picture("console-drills");
        click("Report");
        see("[aria-label=leader-kill] tbody", "node 1 is killed");
        picture("console-drill-report");
    }

    private static void assertDone(final String part, final String confirmation)
    {
        final String result = confirm("night shift", confirmation);
        assertTrue(result.contains(part), result);
    }

    private static void assertRefused(final String button, final String part)
    {
        click(button);
        see("dialog .error", part);
        click("Close");
    }

    private static List<Integer> followers()
    {
        final int leader = venue.cluster().awaitLeader();
        return IntStream.range(0, 3).filter(nodeId -> nodeId != leader).boxed().toList();
    }

    private static void placeOrder() throws Exception
    {
        assertFalse(broker.placeOrder(NewOrder.limit("AAPL", Side.BUY, 1, "1.00").account(accountId))
            .get(1, TimeUnit.MINUTES).isRejected());
    }

    private static void reportBackup(final Instant time) throws IOException
    {
        Files.writeString(directory.resolve("backup.json"), Output.object().put("time", time.toString())
            .put("followedNode", 1).put("logPosition", 64).put("lagBytes", 96).toString());
    }
}

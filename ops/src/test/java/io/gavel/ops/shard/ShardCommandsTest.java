package io.gavel.ops.shard;

import io.gavel.client.GavelClient;
import io.gavel.cluster.TestCluster;
import io.gavel.ops.JvmVenue;
import io.gavel.ops.Run;
import io.gavel.venue.ShardPage;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An operator splits a venue in two, and runs it. Each test goes on where the one before has stopped. */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ShardCommandsTest
{
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String PASSWORD = "a-long-password";

    @TempDir
    private static Path dir;
    private static JvmVenue first;
    private static JvmVenue second;

    @BeforeAll
    static void start() throws IOException
    {
        first = new JvmVenue(1);
        second = new JvmVenue(1);
        Files.writeString(dir.resolve("password"), PASSWORD);
        for (final String line : List.of("asset add USD --decimals 2", "asset add AAPL", "asset add MSFT",
            "instrument add AAPL --tick 0.01", "instrument add MSFT --tick 0.01",
            "participant add bob --new-password-file " + dir.resolve("password"),
            "participant add eve --new-password-file " + dir.resolve("password"),
            "account add --for bob", "account add --for eve", "account deposit 1 1000 USD",
            "account deposit 2 100 AAPL"))
        {
            done(line);
        }
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.closeAll(first, second);
    }

    @Test
    @Order(1)
    void shouldAddOnlyAnEmptyClusterAndDoSoOnce()
    {
        assertFalse(await().until(() -> ShardPage.ask(first.members()), Optional::isPresent).orElseThrow().isSharded());
        refused("shard move AAPL 1", "has no shards");
        refused("shard add", "either MEMBERS or --cancel");
        refused("shard add --cancel", "no shard is being filled");
        // The message ends there: nobody is advised to empty the directories of a cluster that has data.
        refused("shard add " + first.members(), "own first cluster: name an empty one (see");

        // As if the command had died after its first step, with other members.
        try (GavelClient operator = GavelClient.connect(context("operator", TestCluster.OPERATOR_PASSWORD).allShards()))
        {
            assertFalse(operator.shards().add(7, TestCluster.freeMembers(1).toString(), 2).join().isRejected());
        }
        refused("shard add " + second.members(), "shard 1 is not filled yet");
        says("shard add --cancel", "shard 1 is taken back");

        says("shard add " + second.members(), "shard 1 is at " + second.members());
        await().until(() -> first.cluster().status(0).contains("\"leaseMs\":30000"));
        // The following tests run a courier only now and then.
        done("shard lease off --why test");
        says("shard add " + second.members(), "shard 1 is at " + second.members());
        refused("staff two-person on --why live", "couriers between shards must log on as 'courier'");

        await().until(() -> ShardPage.ask(first.members()).filter(map -> map.count() == 2)
            .map(map -> map.shards().get(1).members()), Optional.of(second.members().toString())::equals);
    }

    @Test
    @Order(2)
    void shouldMoveAnAssetOnlyWhileItDoesNotTrade()
    {
        refused("shard move AAPL 2", "expected 0 to 1");
        refused("shard move IBM 1", "no asset IBM");
        refused("shard move AAPL 1", "AAPL is in the phase CONTINUOUS");
        done("halt AAPL --why move");
        try (GavelClient old = GavelClient.connect(context("eve", PASSWORD)))
        {
            assertFalse(old.isSharded());
            says("shard move AAPL 1 --dry-run", "afterwards: eve\nAAPL would move from shard 0 to shard 1");
            assertFalse(done("shard move AAPL 1 --dry-run").err().contains("close-day"), "the day moves too");
        }

        // As if the command had died after its first step.
        try (GavelClient operator = GavelClient.connect(context("operator", TestCluster.OPERATOR_PASSWORD).allShards()))
        {
            assertFalse(operator.shards().move("AAPL", 1).join().isRejected());
        }
        refused("shard move MSFT 1 --now", "repeat ./gavel shard move AAPL 1");
        await().atMost(PATIENCE).untilAsserted(() -> says("status", "The move of AAPL has not ended."));
        says("shard move AAPL 1", "AAPL is on shard 1");
        says("shard move MSFT 1 --now", "MSFT is on shard 1, and the move has cancelled its open orders");
        says("shard move MSFT 0 --now", "MSFT is on shard 0");
        says("shard move AAPL 1", "AAPL is on shard 1");

        done("resume AAPL --why moved");
        says("shard list", "ready  AAPL\n\nno funds in transit, no debts");
        says("shard reconcile", "no shard waits to be reconciled\nno debts");
        says("shard settle 1 USD --why test", "account 1 owes no USD");
    }

    @Test
    @Order(3)
    void shouldSayWhatWaitsForACourier() throws IOException
    {
        says("asset add EUR --decimals 2", "shard 1 lacks changes of reference data");
        done("kill account 2 --why test");
        refused("release account 2 --why test", "may still be engaged on shard 1");
        says("kill participant bob --why test", "on shards 0, 1: participant bob is killed");
        refused("order new AAPL buy 1 50.00" + as("bob"), "KILLED");
        await().atMost(PATIENCE).until(() -> done("status").out().contains("No courier runs"));
        says("status", "Shard 1 lacks changes of reference data: 4.");
        try (GavelClient shard = second.connectOperator())
        {
            shard.operator().day().haltMarket().join();
            await().atMost(PATIENCE).until(() -> done("status").out().contains("Shard 1 differs from shard 0"));
            shard.operator().day().resumeMarket(Duration.ZERO).join();
        }

        first.serve("courier");
        await().atMost(PATIENCE).until(() -> done("status").out().startsWith("OK"));
        done("release participant bob --why test");
        assertEquals(1, done("status --json").json().at("/shards/0/shardId").asInt());
        says("top --for 1s", "shard 1\na second:");
    }

    @Test
    @Order(4)
    void shouldRouteOrdersPaymentsAndBusts()
    {
        done("order new AAPL sell 12 50.00" + as("eve"));
        says("order new AAPL buy 10 50.00 --cl-ord-id funded" + as("bob"), "FILLED");
        says("order new AAPL buy 2 50.00" + as("bob"), "FILLED");
        assertFalse(done("why funded").out().contains("NEEDS_FUNDS"));
        refused("bust 2 --why test", "symbol");
        says("bust 2 --symbol AAPL --why test", "trade 2 is void");

        says("shard fund 2 100 USD --from 1 --to 0", "sent 100.00 USD");
        refused("shard fund 2 1 MSFT --to 1", "WRONG_SHARD");
        says("account withdraw 2 450 USD", "account 2 has 50.00 USD");
        says("corporate-action dividend AAPL 1.00 --payer 2 --why test", "1 holder, 10.00 USD paid");
        says("corporate-action list", "1 of shard 1");

        // On shard 1, the id of this action is that of AAPL's dividend.
        final String split = "corporate-action split MSFT 2:1 --key 7 --why test";
        done(split);
        done("shard move MSFT 1 --now");
        says(split, "the action 1 has ended");
        done("shard move MSFT 0 --now");
    }

    @Test
    @Order(5)
    void shouldPlaceNewAssetsAsTheMarketFileSays() throws IOException
    {
        final Path file = dir.resolve("market.yaml");
        Files.writeString(file, "instruments:\n  - {symbol: IBM, shard: 1}\n");
        says("apply " + file, "put IBM on shard 1");
        says("shard list", "AAPL IBM");

        Files.writeString(file, done("export").out());
        assertTrue(Files.readString(file).contains("{symbol: IBM, decimals: 0, shard: 1}"));
        says("apply " + file, "nothing to do");
        done("corporate-action rename IBM BLUE --why test");
        Files.writeString(file, "instruments:\n  - {symbol: IBM, shard: 1}\n");
        says("apply " + file, "put IBM on shard 1");
        Files.writeString(file, "instruments:\n  - {symbol: MSFT, shard: 1}\n");
        refused("apply " + file, "./gavel shard move MSFT 1");
        Files.writeString(file, "assets:\n  - {symbol: GBP, decimals: 2, shard: 2}\n");
        refused("apply " + file, "the venue has no shard 2");
    }

    @Test
    @Order(6)
    void shouldBackUpEachShardAndReconcileARestoredOne() throws IOException
    {
        says("snapshot", "this is about shard 0 alone");
        refused("snapshot --shard 2", "no such shard");
        done("snapshot --shard 1");
        assertEquals(1, second.cluster().statusLong(0, "snapshotCount"));
        final Path backup = dir.resolve("backup");
        await().atMost(PATIENCE).until(() -> done("backup --any-node --for 3s --dir " + backup).out()
            .matches("(?s).*shard 0: following.*shard 1: following[^\\n]*snapshots 1[^\\n]*\\n"));

        // The backup lacks the sale from which eve sends these.
        done("order new AAPL sell 5 50.00" + as("eve"));
        says("order new AAPL buy 5 50.00" + as("bob"), "FILLED");
        says("account withdraw 2 290 USD", "account 2 has 0.00 USD");
        second.cluster().stop(0);
        refused("status", "CRITICAL: Shard 1: No node answers");
        refused("shard reconcile", "no answer from shard 1");
        refused("limit set account 1 MAX_ORDER_LOTS 1000 --why test", "NOT DONE there");
        final Path data = second.cluster().dataDir(0);
        Files.move(data, dir.resolve("lost"));
        says("restore --open --from " + backup.resolve("shard1") + " --to " + data, "./gavel shard reconcile");
        second.start(second.members().nodes().get(0));
        await().atMost(PATIENCE).until(() -> gavel("status").out().contains("Shard 1 refuses orders"));

        says("shard reconcile", "reconciled shard 1\nSHARD  ACCOUNT  ASSET    DEBT\n    1        2  USD    250.00");
        await().atMost(PATIENCE).until(() -> gavel("status").out().contains("Shard 1 has lent"));
        refused("shard settle 2 USD --why test", "still owes 250.00 USD");
        done("account deposit 2 300 USD");
        await().atMost(PATIENCE).until(() -> gavel("shard settle 2 USD --why test").status() == 0);
        says("account show 2", "50.00");
    }

    @Test
    @Order(7)
    void shouldStopTradingWhileShardZeroIsDown()
    {
        refused("shard lease 1s --why test", "5 s to 1 h");
        says("shard lease off --why test", "trades on");
        says("shard lease 5s --why test", "after 5 s");
        first.cluster().stop(0);

        refused("kill participant bob --why test", "not done on shard 0");
        says("halt AAPL --why test", "on shard 1: AAPL is halted");

        refused("status", "shard 1\nNODE");
        await().atMost(PATIENCE).untilAsserted(() -> refused("status", "The lease of shard 1 has run out"));
        done("shard lift --shard 1 --why test");
        await().atMost(PATIENCE).untilAsserted(() -> refused("status", "has lifted the lease of shard 1"));
        try (GavelClient shard = second.connectOperator())
        {
            assertTrue(shard.tradingStates().join().instruments().get(0).isHalted());
            assertTrue(shard.operator().participants().join().get(1).isKilled());
        }
    }

    private static GavelClient.Context context(final String participant, final String password)
    {
        return new GavelClient.Context().members(first.members().toString()).participant(participant)
            .password(password.toCharArray());
    }

    private static String as(final String trader)
    {
        return " --participant " + trader + " --password-file " + dir.resolve("password");
    }

    private static Run gavel(final String line)
    {
        final Run run = Run.of(Run.words(line + (line.startsWith("restore") ? "" : " --venue " + first.venueFile())));
        System.out.println("$ gavel " + line + "\n" + run.err() + run.out());
        return run;
    }

    private static Run done(final String line)
    {
        final Run run = gavel(line);
        assertEquals(0, run.status(), line + ": " + run);
        return run;
    }

    private static void says(final String line, final String words)
    {
        final Run run = done(line);
        assertTrue((run.err() + run.out()).contains(words), line + ": " + run);
    }

    private static void refused(final String line, final String words)
    {
        final Run run = gavel(line);
        assertTrue(run.status() != 0 && (run.err() + run.out()).contains(words), line + ": " + run);
    }
}

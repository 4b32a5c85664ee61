package io.gavel.ops.console;

import io.gavel.client.GavelClient;
import io.gavel.cluster.TestCluster;
import io.gavel.ops.JvmVenue;
import io.gavel.ops.Run;
import io.gavel.ops.remote.VenueFile;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Reporters and a console on two shards of one node each. AAPL trades on shard 1. */
@Tag("slow")
class ShardsOnNodesTest
{
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir
    Path directory;
    private JvmVenue first;
    private JvmVenue second;
    private Console console;

    @BeforeEach
    void start() throws IOException
    {
        first = new JvmVenue(1);
        second = new JvmVenue(1);
        final Path password = Files.writeString(directory.resolve("password"), "a-long-password");
        Stream.of("asset add USD --decimals 2", "asset add AAPL", "shard add --lease off " + second.members(),
            "shard move AAPL 1")
            .forEach(this::gavel);
        first.serve("courier");
        Stream.of("instrument add AAPL --tick 0.01", "participant add bob --new-password-file " + password,
            "account add --for bob", "account add --for bob", "account deposit 1 1000 USD",
            "account deposit 2 100 AAPL").forEach(this::gavel);
        for (final String order : List.of("sell 10 20.00 --account 2", "buy 10 20.00 --account 1"))
        {
            gavel("order new AAPL " + order + " --participant bob --password-file " + password);
        }
        for (int id = 0; id < 2; id++)
        {
            first.serve("reporter", "--shard=" + id, "--data=" + directory.resolve("ledger" + id), "--space-min=1m");
        }
        Files.writeString(first.venueFile(), "gavel.reports=" + directory.resolve("ledger0") + "\ngavel.reports.1=" +
            directory.resolve("ledger1") + "\n", StandardOpenOption.APPEND);

        final Console.Settings settings = new Console.Settings();
        settings.venue = VenueFile.read(first.venueFile());
        settings.follower = TestCluster.FOLLOWER;
        settings.directory = directory.resolve("console");
        settings.shardSupervisors = id -> second;
        settings.logonTimeout = PATIENCE;
        settings.requestsPerSecond = 0;
        console = new Console(settings);
    }

    @AfterEach
    void end()
    {
        CloseHelper.closeAll(console, first, second);
    }

    private Run run(final String line)
    {
        return Run.of(Run.words(line + " --venue " + first.venueFile()));
    }

    private String gavel(final String line)
    {
        final Run run = run(line);
        assertEquals(0, run.status(), line + ": " + run);
        return run.out();
    }

    @Test
    void shouldReconcileBothShardsAndKillOnWhicheverAnswers()
    {
        await().atMost(PATIENCE).until(() -> run("report trades").out().contains("AAPL"));
        final String reconciled = gavel("report reconcile");
        assertTrue(reconciled.contains("reconciled: 5 balances, 2 totals of funds, 0 breaks"), reconciled);
        assertTrue(gavel("report holders --account 1 --asset USD").contains(" 800.00 "));
        assertTrue(run("report holders --reports " + directory.resolve("ledger0")).err().contains("--shard-reports"));
        assertTrue(gavel("report statement --alone").contains("to shard 1"));

        final Visitor operator = new Visitor(console).logOn(VenueFile.OPERATOR, TestCluster.OPERATOR_PASSWORD);
        assertEquals(
            List.of("Shard 0|Trades|0|0", "Shard 1|Trades|0|0"), operator.rows("cluster", "Shards", 0, 1, 4, 5));
        operator.carryOut("snapshot", Map.of(), "to compare");
        operator.carryOut("compare-nodes", Map.of("shard", "1"), "to be sure");
        assertTrue(operator.get("/api/views/reports?kind=reconcile&compare=yes").body()
            .contains("The balances agree."));
        assertEquals(List.of("Filled", "Filled"), operator.rows("orders", "Newest orders", 5));
        await().atMost(PATIENCE)
            .until(() -> operator.rows("audit?text=on+shard+1", "Actions", 3).contains("Adjust balance"));

        gavel("limit set participant bob MAX_DAY_WORTH 1000 --asset USD --why new");
        assertTrue(gavel("limit use").contains("400 (80%)"));
        second.cluster().stop(0);
        assertOnlyOn(operator, Map.of("scope", "ACCOUNT", "account", "1"), "kill account 1", "shard 1");
        assertTrue(operator.get("/api/views/participants?participant=bob").body().contains("only those on shard 0"));
        assertEquals(List.of("at least 0 (0%)", "0 (0%)", "unknown"),
            operator.rows("participants?participant=bob", "Worth limits", 2));
        assertTrue(gavel("limit use").matches("(?s).*at least 0.*shard 1: 500 +unknown.*"));
        assertTrue(run("limit clear participant bob MAX_DAY_WORTH --asset USD --why over").toString()
            .contains("shard 1"));
        assertEquals("no worth limits", gavel("limit use").strip());
        assertTrue(operator.get("/api/views/overview").body().contains("Start node 0 of shard 1"));
        operator.carryOut("start-node", Map.of("shard", "1", "node", "0"), "it has died");
        await().atMost(PATIENCE).until(() -> !operator.get("/api/views/markets").body().contains("no answer"));
        first.cluster().stop(0);
        assertOnlyOn(operator, Map.of("scope", "PARTICIPANT", "participant", "bob"), "kill bob", "shard 0");
        try (GavelClient shard = second.connectOperator())
        {
            assertTrue(shard.operator().participants().join().get(1).isKilled());
        }
    }

    // A session takes some seconds to learn that its shard is gone.
    private static void assertOnlyOn(
        final Visitor operator, final Map<String, String> target, final String confirmation, final String away)
    {
        await().atMost(PATIENCE).until(() ->
            operator.get("/api/views/cluster").body().contains("This needs an answer from every shard."));
        final String answer = operator.act("kill", target, "a runaway", confirmation).body();
        assertTrue(answer.contains("there is no answer from " + away), answer);
    }
}

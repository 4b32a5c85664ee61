package io.gavel.ops.shard;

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
import java.util.List;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An operator splits a venue in two, and runs it. Each test goes on where the one before has stopped. */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ShardCommandsTest
{
    @TempDir
    private static Path dir;
    private static JvmVenue first;
    private static JvmVenue second;

    @BeforeAll
    static void start() throws IOException
    {
        first = new JvmVenue(1);
        second = new JvmVenue(1);
        Files.writeString(dir.resolve("password"), "a-long-password");
        for (final String line : List.of("asset add USD --decimals 2", "asset add AAPL", "asset add MSFT",
            "instrument add AAPL --tick 0.01", "instrument add MSFT --tick 0.01",
            "participant add bob --new-password-file " + dir.resolve("password"),
            "participant add eve --new-password-file " + dir.resolve("password"),
            "account create --for bob", "account create --for eve", "account deposit 1 1000 USD",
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
        await().until(() -> ShardPage.ask(first.members()).isPresent());
        assertFalse(ShardPage.ask(first.members()).orElseThrow().isSharded());
        refused("shard move AAPL 1", "has no shards");
        refused("shard add", "either MEMBERS or --cancel");
        refused("shard add --cancel", "no shard is being filled");
        refused("shard add " + first.members(), "own first cluster");

        says("shard add " + second.members(), "shard 1 is at " + second.members());
        says("shard add " + second.members(), "shard 1 is at " + second.members());

        await().until(() -> ShardPage.ask(first.members()).orElseThrow().count() == 2);
        assertEquals(
            second.members().toString(), ShardPage.ask(first.members()).orElseThrow().shards().get(1).members());
    }

    @Test
    @Order(2)
    void shouldMoveAnAssetOnlyWhileItDoesNotTrade()
    {
        refused("shard move AAPL 2", "expected 0 to 1");
        refused("shard move IBM 1", "no asset IBM");
        refused("shard move AAPL 1", "AAPL is in the phase CONTINUOUS");
        done("halt AAPL --why move");
        says("shard move AAPL 1 --dry-run", "would move from shard 0 to shard 1");

        says("shard move AAPL 1", "AAPL is on shard 1");
        says("shard move AAPL 1", "AAPL is on shard 1");

        done("resume AAPL --why moved");
        says("shard list", "ready  AAPL\n\nno funds in transit, no debts");
        says("shard reconcile", "no shard waits to be reconciled\nno debts");
        says("shard settle 1 USD --why test", "account 1 owes no USD");
    }

    @Test
    @Order(4)
    void shouldFundAnOrderOnTheOtherShard()
    {
        first.serve("courier");
        done("order new AAPL sell 10 50.00" + as("eve"));
        says("order new AAPL buy 10 50.00" + as("bob"), "FILLED");
        says("shard fund 2 100 USD --from 1 --to 0", "sent 100.00 USD");
        refused("shard fund 2 1 MSFT --to 1", "WRONG_SHARD");
        says("account withdraw 2 450 USD", "account 2 has 50.00 USD");
    }

    private static String as(final String trader)
    {
        return " --participant " + trader + " --password-file " + dir.resolve("password");
    }

    private static Run gavel(final String line)
    {
        final Run run = Run.of(Run.words(line + " --venue " + first.venueFile()));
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

package io.gavel.ops.shard;

import io.gavel.client.Courier;
import io.gavel.client.GavelClient;
import io.gavel.ops.JvmVenue;
import io.gavel.ops.Run;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.venue.FreePorts;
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
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The parts of a venue of two shards fail one after the other. Each test goes on where the one before has stopped. */
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ShardFaultsTest
{
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir
    private static Path dir;
    private static JvmVenue first;
    private static JvmVenue second;
    private static long positionWithoutShards;
    private static int courierPort;

    @BeforeAll
    static void start() throws IOException
    {
        first = new JvmVenue(1);
        second = new JvmVenue(1);
        Stream.of("asset add USD --decimals 2", "asset add AAPL", "asset add MSFT", "instrument add MSFT --tick 0.01")
            .forEach((line) -> expect(0, line, ""));
        positionWithoutShards = first.cluster().statusLong(0, "commitPosition");
        Stream.of("shard add --lease off " + second.members(), "instrument add AAPL --tick 0.01",
            "shard move AAPL 1 --now")
            .forEach((line) -> expect(0, line, ""));
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.closeAll(first, second);
    }

    @Test
    @Order(1)
    void shouldNotSayHealthyOnceTheLastCourierIsGone()
    {
        try (GavelClient client = GavelClient.connect(new GavelClient.Context().members(first.members().toString())
            .participant("operator").password(first.cluster().operatorPassword()).allShards()))
        {
            final Courier courier = client.shards().courier((task, failure) -> {});
            await().atMost(PATIENCE).until(() -> gavel("status").out().startsWith("OK"));
            courier.close();
        }

        expect(0, "status", "WARNING: No courier runs");
        courierPort = FreePorts.blocks(1);
        first.serve("courier", "--metrics-port=" + courierPort);
    }

    @Test
    @Order(1)
    void shouldNotTakeAnotherClusterForAShardThatHasMoved() throws IOException
    {
        try (JvmVenue other = new JvmVenue(1))
        {
            expect(1, "shard reconcile --moved 1=" + other.members(), "is not shard 1: nothing was changed");
            expect(2, "shard reconcile --moved 2=" + other.members(), "no such shard");
        }
        expect(2, "shard reconcile --moved 1=nowhere", "--moved");
    }

    @Test
    @Order(2)
    void shouldBackUpTheOtherShardWhileOneCopyFails() throws Exception
    {
        final Path backup = dir.resolve("backup");
        final Path obstacle = Files.createFile(Files.createDirectory(backup).resolve("shard1"));
        final int port = FreePorts.blocks(1);
        final CompletableFuture<Run> running = CompletableFuture.supplyAsync(
            () -> gavel("backup --any-node --for 8s --dir " + backup + " --metrics-port " + port));
        await().atMost(PATIENCE).until(() -> gavel("status").out().contains("Shard 1 is not being backed up."));
        final URI status = URI.create("http://127.0.0.1:" + port + "/status");
        assertEquals("FAILED", await().until(() -> NodeStatus.json(status), Optional::isPresent).orElseThrow()
            .at("/shards/0/state").asString());
        assertTrue(metrics(port).matches("(?s).*\ngavel_backup_failed_copies\\S* 1.*"), metrics(port));
        final Run run = running.get();
        assertEquals(1, run.status());
        assertTrue(run.out().contains("shard 0: following") && run.out().contains("shard 1: FAILED"), run::toString);
        assertTrue(run.err().contains("the copy of shard 1 has FAILED"), run::toString);

        // Now shard 0's copy starts, and then can't write.
        Files.delete(obstacle);
        Files.createDirectory(backup.resolve("backup.json.tmp"));
        await().atMost(PATIENCE).until(() -> expect(1, "backup --any-node --for 3s --dir " + backup,
            "the copy of shard 0 has failed").out().contains("shard 1: following"));

        Files.createDirectory(backup.resolve("shard1/backup.json.tmp"));
        expect(1, "backup --any-node --dir " + backup, "the backup in " + backup + " cannot go on");
    }

    @Test
    @Order(3)
    void shouldStopTradingAtOnceWhileShardZeroIsDown() throws Exception
    {
        expect(0, "halt MSFT --why test", "on shard 0: MSFT is halted");
        expect(1, "halt MSFT --why test", "ALREADY_SO");
        expect(1, "resume AAPL --why test", "NOT_HALTED");
        first.cluster().stop(0);

        // A logon to shard 0 ends only after the shard that runs has been stopped.
        try (GavelClient shard = second.connectOperator())
        {
            for (final String what : List.of("AAPL", "--market"))
            {
                final CountDownLatch isHalted = new CountDownLatch(1);
                final CompletableFuture<Run> halt = CompletableFuture.supplyAsync(() -> Run.connected(
                    (context) -> connect(context, isHalted),
                    Run.words("halt " + what + " --why test --venue " + first.venueFile())));
                await().atMost(PATIENCE).until(() -> shard.tradingStates().join(),
                    (states) -> "AAPL".equals(what) ? states.instruments().get(0).isHalted() : states.isMarketHalted());
                isHalted.countDown();
                assertEquals("AAPL".equals(what) ? 0 : 1, halt.get().status(), halt.get().toString());
            }
        }
    }

    private static GavelClient connect(final GavelClient.Context context, final CountDownLatch isHalted)
    {
        if (context.members().equals(first.members().toString()))
        {
            await().atMost(PATIENCE.multipliedBy(2)).until(() -> isHalted.getCount() == 0);
            context.connectTimeout(Duration.ofMillis(100));
        }
        return GavelClient.connect(context);
    }

    @Test
    @Order(4)
    void shouldRefuseOrNameARestoreToBeforeTheShards() throws IOException
    {
        final Path data = first.cluster().dataDir(0);
        Files.move(data, dir.resolve("lost"));
        final String restore = "restore --from " + dir.resolve("backup") + " --to " + data + " --position " +
            positionWithoutShards;
        expect(1, restore, "the venue had no shards yet");
        assertFalse(Files.exists(data));

        expect(0, restore + " --forget-shards", "made " + data);
        first.start(first.members().nodes().get(0));
        first.cluster().awaitLeader();
        expect(0, "status", "CRITICAL: Shard 0 has forgotten shard 1 and the funds on it.");
        expect(1, "shard add " + second.members(), "is shard 1 of this venue, but shard 0 does not know it");
        try (JvmVenue empty = new JvmVenue(1))
        {
            expect(1, "shard add " + empty.members(), "Shard 0 has forgotten shard 1");
        }
        await().atMost(PATIENCE)
            .until(() -> metrics(courierPort).matches("(?s).*\ngavel_courier_failing_tasks\\S* 1.*") &&
            !metrics(courierPort).contains("shard=\"1\""));

        second.cluster().stop(0);
        // The restore's own warning is the headline.
        final Run status = expect(0, "status", "the cluster at " + second.members() + " is empty or does not answer");
        assertTrue(status.out().startsWith("WARNING: "), status::toString);
    }

    private static String metrics(final int port) throws IOException
    {
        try (InputStream page = URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream())
        {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static Run gavel(final String line)
    {
        final Run run = Run.of(Run.words(line + (line.startsWith("restore") ? "" : " --venue " + first.venueFile())));
        System.out.println("$ gavel " + line + "\n" + run.err() + run.out());
        return run;
    }

    private static Run expect(final int status, final String line, final String words)
    {
        final Run run = gavel(line);
        assertTrue(run.status() == status && (run.err() + run.out()).contains(words), line + ": " + run);
        return run;
    }
}

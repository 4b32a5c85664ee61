package io.gavel.cluster;

import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeStorage;
import io.gavel.cluster.storage.SnapshotSummary;
import io.gavel.cluster.storage.UnfinishedSnapshot;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.venue.Members;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleConsumer;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A node is killed while it trades and writes a snapshot. */
@Tag("slow")
@Timeout(120)
class KilledSnapshotTest
{
    private static final int ORDERS = Integer.getInteger("snapshot.orders", 60_000);
    // Their snapshot has more than a mebibyte.
    private static final int FEW_ORDERS = 12_000;
    private static final long WINDOW = 500;
    private static final long BEGUN_BYTES = 512 << 10;
    private static final Duration BOUND = Duration.ofSeconds(60);

    @TempDir
    private Path dir;

    // Aeron's archive reads a recording by the mebibyte to find its end, and misjudges a frame across two.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldStartAndTakeTheSnapshotAgainWhenItsLastFrameCrossesAMebibyte(final boolean isTorn) throws IOException
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            final StatusClient status = cluster.statusClient();
            tradeOverASnapshot(cluster.members(), FEW_ORDERS, () -> 0,
                (before) -> await().atMost(BOUND).until(() -> status.number(0, "snapshotLogPosition") > 0));
            cluster.stopAsIfKilled(0);
            UnfinishedSnapshot.endAt(cluster.dataDir(0), 1 << 20, isTorn);

            final ByteArrayOutputStream told = new ByteArrayOutputStream();
            cluster.start(0, TestCluster.BUILD, new PrintStream(told, true, StandardCharsets.UTF_8));

            assertTakesItAgain(status, FEW_ORDERS, () -> told.toString(StandardCharsets.UTF_8));
            assertEquals(isTorn, told.toString(StandardCharsets.UTF_8).contains("torn fragment"));
            cluster.stopAsIfKilled(0);
            assertOneWholeSnapshot(cluster.dataDir(0));
        }
    }

    @Test
    @Tag("long")
    void shouldStartAndTakeTheSnapshotAgain()
    {
        try (ProcessCluster cluster = new ProcessCluster(dir, 1))
        {
            cluster.startAll();
            cluster.status().awaitLeader();
            tradeOverASnapshot(cluster.members(), ORDERS, () -> writtenBytes(cluster), (before) ->
            {
                await().atMost(BOUND).pollInterval(1, TimeUnit.MILLISECONDS)
                    .until(() -> writtenBytes(cluster) > before + BEGUN_BYTES);
                cluster.kill(0);
            });

            cluster.start(0);

            assertTakesItAgain(cluster.status(), ORDERS, cluster::outputs);
            cluster.kill(0);
            assertOneWholeSnapshot(cluster.dataDir(0));
        }
    }

    private static void assertTakesItAgain(final StatusClient status, final int orders, final Supplier<String> output)
    {
        assertDoesNotThrow(status::awaitLeader, output);
        await().atMost(BOUND).until(() -> status.number(0, "snapshotLogPosition") > 0);
        await().atMost(BOUND).until(() -> status.number(0, "openOrders") == orders + 1);
        assertEquals(0, status.number(0, "errors"), output);
        assertFalse(output.get().contains("stopped trading"), output);
    }

    private static void assertOneWholeSnapshot(final Path dataDir)
    {
        final NodeStorage storage = NodeStorage.read(NodeFiles.ofLocked(dataDir));
        assertEquals(1, storage.recordingLog().snapshots().size());
        assertTrue(SnapshotSummary.of(storage, storage.newestSnapshot()).isWhole());
    }

    /** Rests orders, asks for a snapshot, and rests one more. The last step gets the bytes from before the snapshot. */
    private static void tradeOverASnapshot(
        final Members members, final int orders, final DoubleSupplier writtenBytes, final DoubleConsumer lastStep)
    {
        try (VenueClient operator = new VenueClient(members, "operator", TestCluster.OPERATOR_PASSWORD))
        {
            final int instrumentId = (int)operator.addInstrument("AAPL");
            final long account = operator.addAccount((int)operator.addParticipant("trader", "trader-secret"));
            operator.adjustCash(account, 1L << 50);
            try (VenueClient trader = new VenueClient(members, "trader", "trader-secret"))
            {
                for (int i = 0; i < orders; i++)
                {
                    trader.sendOrder(account, instrumentId, Side.BUY, 1 + i % 100, 1);
                    trader.awaitAnswers(WINDOW);
                    operator.keepAlive();
                }
                trader.awaitAnswers(0);
                final double before = writtenBytes.getAsDouble();
                assertEquals(RejectReason.NONE, operator.takeSnapshot());
                trader.sendOrder(account, instrumentId, Side.BUY, 1, 1);
                trader.awaitAnswers(0);
                lastStep.accept(before);
            }
        }
    }

    private static double writtenBytes(final ProcessCluster cluster)
    {
        return cluster.status().get(0, "/metrics").lines()
            .filter((line) -> line.startsWith("gavel_archive_written_bytes_total"))
            .mapToDouble((line) -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1))).sum();
    }
}

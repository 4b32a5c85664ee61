package io.gavel.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeStorage;
import io.gavel.cluster.storage.SnapshotSummary;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node is killed while it trades and writes a snapshot. */
@Tag("slow")
@Timeout(120)
class KilledSnapshotTest
{
    private static final int ORDERS = Integer.getInteger("snapshot.orders", 60_000);
    private static final long WINDOW = 500;
    private static final long BEGUN_BYTES = 512 << 10;
    private static final Duration BOUND = Duration.ofSeconds(60);

    @TempDir
    private Path dir;

    @Test
    void shouldStartAndTakeTheSnapshotAgain()
    {
        try (ProcessCluster cluster = new ProcessCluster(dir, 1))
        {
            cluster.startAll();
            cluster.status().awaitLeader();
            killAmidASnapshot(cluster);

            cluster.start(0);
            assertDoesNotThrow(cluster.status()::awaitLeader, cluster::outputs);
            await().atMost(BOUND).until(() -> cluster.status().number(0, "snapshotLogPosition") > 0);
            await().atMost(BOUND).until(() -> cluster.status().number(0, "openOrders") == ORDERS + 1);
            assertEquals(0, cluster.status().number(0, "errors"), cluster::outputs);
            assertFalse(cluster.outputs().contains("stopped trading"), cluster::outputs);
            cluster.kill(0);

            final NodeStorage storage = NodeStorage.read(NodeFiles.ofLocked(cluster.dataDir(0)));
            assertEquals(1, storage.recordingLog().snapshots().size());
            assertTrue(SnapshotSummary.of(storage, storage.newestSnapshot()).isWhole());
        }
    }

    private static void killAmidASnapshot(final ProcessCluster cluster)
    {
        try (VenueClient operator = new VenueClient(cluster.members(), "operator", TestCluster.OPERATOR_PASSWORD))
        {
            final int instrumentId = (int)operator.addInstrument("AAPL");
            final long account = operator.addAccount((int)operator.addParticipant("trader", "trader-secret"));
            operator.adjustCash(account, 1L << 50);
            try (VenueClient trader = new VenueClient(cluster.members(), "trader", "trader-secret"))
            {
                for (int i = 0; i < ORDERS; i++)
                {
                    trader.sendOrder(account, instrumentId, Side.BUY, 1 + i % 100, 1);
                    trader.awaitAnswers(WINDOW);
                    operator.keepAlive();
                }
                trader.awaitAnswers(0);
                final double before = writtenBytes(cluster);
                assertEquals(RejectReason.NONE, operator.takeSnapshot());
                trader.sendOrder(account, instrumentId, Side.BUY, 1, 1);
                trader.awaitAnswers(0);
                await().atMost(BOUND).pollInterval(1, TimeUnit.MILLISECONDS)
                    .until(() -> writtenBytes(cluster) > before + BEGUN_BYTES);
                cluster.kill(0);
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

package io.gavel.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.cluster.NodeStateFile;
import io.gavel.cluster.backup.NodeCopy;
import io.gavel.cluster.backup.Restore;
import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.cluster.config.Seat;
import io.gavel.cluster.storage.LogAudit;
import io.gavel.cluster.storage.LogEnd;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.cluster.storage.RecordingLogFile;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A directory that was made from a copy has other terms than the nodes that it meets. */
@Tag("slow")
@Timeout(120)
class CopiedTermsTest
{
    @Test
    void shouldGiveABlankNodeTheTermsThatARestoredLeaderLacks() throws IOException
    {
        try (TestCluster old = TestCluster.stopped(1); TestCluster restored = TestCluster.stopped(3))
        {
            // Its first ballots came to nothing, so its log begins in term 3.
            try (NodeStateFile votes =
                new NodeStateFile(Files.createDirectories(old.dataDir(0).resolve("cluster")).toFile(), true, 0))
            {
                votes.proposeMaxCandidateTermId(2, 0, 0);
            }
            old.startAll();
            list(old, "AAPL");
            old.stopAll();
            Restore.run(old.dataDir(0), List.of(restored.dataDir(0), restored.dataDir(1)), Long.MAX_VALUE,
                Long.MAX_VALUE, ReadingProgress.NONE);
            restored.start(0);
            restored.start(1);
            final long position = list(restored, "MSFT");

            restored.start(2);

            await().until(() -> restored.statusLong(2, "commitPosition") >= position);
            restored.stopAll();
            assertEquals(0, RecordingLogFile.read(NodeFiles.ofLocked(restored.dataDir(2))).term(3)
                .termBaseLogPosition());
            assertEquals(List.of(), LogAudit.runOn(List.of(restored.dataDir(2)), ReadingProgress.NONE).faults());
        }
    }

    @Test
    void shouldKeepOnlyWhatItsRegionBeganWithIfAStandbyNodeMissedThePromotion() throws IOException
    {
        try (TestCluster old = TestCluster.launch(1); TestCluster standby = TestCluster.stopped(3);
            NodeCopy copy = new NodeCopy())
        {
            final long promotedAt = list(old, "AAPL");
            final long copied = list(old, "MSFT");
            final NodeContext late = standby.context(2).set(NodeSetting.COPIES_FROM, old.membersText()).conclude();
            copy.start(late, System.err);
            await().until(() -> copy.figures().logPosition() >= copied);
            copy.prepare(false);

            copy.publish(Seat.of(late).withLogFloor(promotedAt), true);

            assertEquals(promotedAt, LogEnd.of(NodeFiles.ofLocked(standby.dataDir(2))).position());
        }
    }

    /** Returns a log position after the listing. */
    private static long list(final TestCluster cluster, final String symbol)
    {
        final int leader = cluster.awaitLeader();
        try (VenueClient operator = new VenueClient(cluster.members(), "operator", TestCluster.OPERATOR_PASSWORD))
        {
            operator.addInstrument(symbol);
            return cluster.statusLong(leader, "commitPosition");
        }
    }
}

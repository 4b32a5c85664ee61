package io.gavel.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.NodeStateFile;
import io.gavel.cluster.backup.NodeCopy;
import io.gavel.cluster.backup.Restore;
import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.cluster.config.Seat;
import io.gavel.cluster.storage.BootMark;
import io.gavel.cluster.storage.LogAudit;
import io.gavel.cluster.storage.LogEnd;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.cluster.storage.RecordingLogFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.IoUtil;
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

    @Test
    void shouldBringANodeOfANewerTermBackToAMajorityThatWasRebuiltFromAnOldCopy() throws IOException
    {
        try (TestCluster cluster = TestCluster.launch())
        {
            final Path copy = cluster.dir().resolve("copy");
            for (final String symbol : List.of("AAPL", "MSFT", "NVDA"))
            {
                cluster.startAll();
                list(cluster, symbol);
                await().until(() -> cluster.statusLong(2, "eventRecordedPosition") >=
                    cluster.statusLong(cluster.awaitLeader(), "eventPosition"));
                cluster.stopAll();
                if (!Files.exists(copy))
                {
                    StoppedVenue.copy(cluster.dataDir(2), copy);
                }
            }
            for (int nodeId = 0; nodeId < 2; nodeId++)
            {
                IoUtil.delete(cluster.dataDir(nodeId).toFile(), false);
                Restore.rebuild(copy, cluster.dataDir(nodeId), ReadingProgress.NONE);
                BootMark.doubt(cluster.dataDir(nodeId));
                cluster.start(cluster.context(nodeId).set(NodeSetting.POWER_CUT_WAIT, "100ms").conclude());
            }
            final long position = list(cluster, "TSLA");

            cluster.start(2);

            await().until(cluster.node(2)::isTerminated);
            assertTrue(cluster.node(2).failure().getMessage().contains("has begun an epoch without this node"));
            cluster.stop(2);
            cluster.start(2);
            await().until(() -> cluster.statusLong(2, "commitPosition") >= position);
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

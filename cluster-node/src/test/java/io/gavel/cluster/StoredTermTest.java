package io.gavel.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.cluster.storage.BootMark;
import io.gavel.cluster.storage.LogEnd;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.RecordingLogFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One real node starts with a log that it has not executed yet. The test plays the other two members. */
@Tag("slow")
@Timeout(120)
class StoredTermTest
{
    private static final Duration BOUND = Duration.ofSeconds(30);

    private static TestCluster cluster;
    private static int node;
    private static Path saved;

    private PlayedMember peer;
    private PlayedMember third;
    private long oldTermId;
    private long logEnd;

    @BeforeAll
    static void writeALog() throws IOException
    {
        cluster = TestCluster.launch();
        try (VenueClient operator = new VenueClient(cluster.members(), "operator", TestCluster.OPERATOR_PASSWORD))
        {
            operator.addInstrument("AAPL");
        }
        node = cluster.awaitLeader();
        cluster.stop(node);
        cluster.stopAll();
        saved = cluster.dir().resolve("saved");
        StoppedVenue.copy(cluster.dataDir(node), saved);
        IoUtil.delete(cluster.dataDir(node).toFile(), false);
    }

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(peer, third);
        cluster.stopAll();
        IoUtil.delete(cluster.dataDir(node).toFile(), false);
    }

    @AfterAll
    static void close()
    {
        cluster.close();
    }

    @Test
    void shouldExecuteAnOldTermAsLeaderOnlyOnceAFollowerHasStoredTheNewOne() throws IOException
    {
        startWithLog();
        final long termId = win();

        peer.report(oldTermId, logEnd);
        assertEquals(0, commitPositionAtLeader());
        peer.canvass(oldTermId, logEnd);
        assertEquals(0, peer.awaitAnnouncementFor(oldTermId).commitPosition());
        peer.canvass(termId, logEnd);
        assertEquals(0, commitPositionAtLeader());
        assertEquals(0, cluster.statusLong(node, "eventSeq"));
        assertEquals(termId, lastStoredTermId());

        peer.report(termId, logEnd);
        await().atMost(BOUND).until(() -> cluster.statusLong(node, "commitPosition") == logEnd);
    }

    @Test
    void shouldHaveNoFollowerCutEntriesOfItsOwnTerm() throws IOException
    {
        startWithLog();

        assertEquals(-1, peer.awaitAnnouncementFor(win()).nextTermBaseLogPosition());
    }

    @Test
    void shouldStoreItsLeadersTermBeforeItReportsAndHeedOnlyThatTermsCommits() throws IOException
    {
        startWithLog();
        final long termId = oldTermId + 5;

        peer.announce(oldTermId, logEnd, termId, logEnd);
        assertEquals(termId, peer.awaitReport().leadershipTermId());
        assertEquals(termId, lastStoredTermId());

        peer.commit(termId + 2, logEnd);
        assertEquals(termId, peer.awaitCanvass().logLeadershipTermId(), "it gives up on a leader that commits nothing");
        assertEquals(0, cluster.statusLong(node, "commitPosition"));
    }

    @Test
    void shouldNameItsStoredTermAfterItHasExecutedOlderOnes() throws IOException
    {
        startWithLog();
        final long termId = oldTermId + 5;

        peer.announce(oldTermId, logEnd, termId, logEnd);
        peer.commit(termId, logEnd);
        peer.awaitReport();

        // It finds no log to join, and begins anew.
        assertEquals(termId, peer.awaitCanvass().logLeadershipTermId());
        assertEquals(logEnd, cluster.statusLong(node, "commitPosition"));
    }

    @Test
    void shouldStoreAnOlderTermBeforeItCopiesIt() throws IOException
    {
        startWithLog();

        peer.announce(oldTermId, logEnd, oldTermId + 5, 2 * logEnd);

        await().until(() -> lastStoredTermId() == oldTermId + 1);
    }

    @Test
    void shouldNoteOnItsDiskThatItWasBlankInAVenueThatHadBegun()
    {
        start();

        peer.canvass(3, 640);

        await().until(() -> BootMark.read(cluster.dataDir(node)).isInDoubt());
        assertTrue(BootMark.read(cluster.dataDir(node)).hasLostVotes());
    }

    @Test
    void shouldBeInDoubtIfAPowerCutCostsItAStoredTerm() throws IOException
    {
        StoppedVenue.copy(saved, cluster.dataDir(node));
        // The term begins after a part of a long message, which the repair cuts off.
        try (RecordingLog terms = new RecordingLog(cluster.dataDir(node).resolve("cluster").toFile(), false))
        {
            terms.appendTerm(terms.findLastTermRecordingId(), lastStoredTermId() + 1,
                LogEnd.of(NodeFiles.ofLocked(saved)).position() + 1_408, 0);
        }
        LostWrites.boot(cluster.dataDir(node), true);

        start();

        assertTrue(BootMark.read(cluster.dataDir(node)).isInDoubt());
    }

    @Test
    void shouldEndForGoodWithItsLogIfTheOthersGoOnInAnOlderTerm() throws IOException
    {
        StoppedVenue.copy(saved, cluster.dataDir(node));
        cluster.start(node);
        final long olderTermId = lastStoredTermId() - 1;
        peer = new PlayedMember(cluster, node, (node + 1) % 3);

        await().atMost(BOUND).pollInterval(Duration.ofMillis(50)).until(() ->
        {
            peer.commit(olderTermId, 640);
            return cluster.node(node).isTerminated();
        });
        peer.close();
        cluster.stop(node);

        assertTrue(assertThrows(LostHistoryException.class, () -> cluster.start(node)).getMessage()
            .contains("the other nodes go on in term " + olderTermId));
        assertEquals(LogEnd.of(NodeFiles.ofLocked(saved)), LogEnd.of(NodeFiles.ofLocked(cluster.dataDir(node))));
    }

    private void startWithLog() throws IOException
    {
        StoppedVenue.copy(saved, cluster.dataDir(node));
        start();
    }

    private void start()
    {
        cluster.start(cluster.context(node).set(NodeSetting.ELECTION_TIMEOUT, "2s")
            .set(NodeSetting.LEADER_HEARTBEAT_TIMEOUT, "2s").set(NodeSetting.STARTUP_CANVASS_TIMEOUT, "60s")
            .conclude());
        peer = new PlayedMember(cluster, node, (node + 1) % 3);
        third = new PlayedMember(cluster, node, (node + 2) % 3);
        third.awaitCanvass();
        final CanvassPositionDecoder canvass = peer.awaitCanvass();
        oldTermId = canvass.logLeadershipTermId();
        logEnd = canvass.logPosition();
    }

    /** Both members have the node's whole log, and vote for it. */
    private long win()
    {
        peer.canvass(oldTermId, logEnd);
        third.canvass(oldTermId, logEnd);
        final RequestVoteDecoder request = peer.awaitRequest();
        peer.voteFor(request);
        third.voteFor(request);
        assertEquals(0, peer.awaitAnnouncementFor(oldTermId).commitPosition());
        return request.candidateTermId();
    }

    private long commitPositionAtLeader()
    {
        third.canvass(-1, 0);
        return third.awaitAnnouncementFor(-1).commitPosition();
    }

    private static long lastStoredTermId()
    {
        return RecordingLogFile.read(NodeFiles.ofLocked(cluster.dataDir(node))).lastTermId();
    }
}

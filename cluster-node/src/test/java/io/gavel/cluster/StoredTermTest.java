package io.gavel.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.protocol.DataHeaderFlyweight;
import io.gavel.cluster.backup.BackupException;
import io.gavel.cluster.backup.Restore;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.cluster.storage.BootMark;
import io.gavel.cluster.storage.LogEnd;
import io.gavel.cluster.storage.LostHistoryMark;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeStorage;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.cluster.storage.Recording;
import io.gavel.cluster.storage.RecordingLogFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** One real node starts with a log that it has not executed yet. The test plays the other two members. */
@Tag("slow")
@Timeout(120)
class StoredTermTest
{
    private static final Duration BOUND = Duration.ofSeconds(30);

    private static TestCluster cluster;
    private static int node;
    private static Path saved;
    private static long endOfFirstListing;

    private volatile CompletableFuture<Void> serviceGoesOn = CompletableFuture.completedFuture(null);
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
            endOfFirstListing = cluster.statusLong(cluster.awaitLeader(), "commitPosition");
            operator.addInstrument("MSFT");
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
        serviceGoesOn.complete(null);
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

    @Test
    void shouldStoreNoTermUntilItsLogIsOnTheDisk() throws IOException
    {
        StoppedVenue.copy(saved, cluster.dataDir(node));
        // A link to itself can't be synced.
        final Path link = NodeFiles.ofLocked(cluster.dataDir(node)).archive().resolve(log().recordingId() + "-link");
        Files.createSymbolicLink(link, link);
        start();
        try
        {
            peer.announce(oldTermId, logEnd, oldTermId + 5, logEnd);
            // The failed sync, the refused term and the next election's sync. Either of the last two may come last.
            await().atMost(BOUND).until(() -> cluster.statusLong(node, "errors") >= 3);
            assertTrue(cluster.status(node).contains("cannot be synced to its disk"));
            assertEquals(oldTermId, lastStoredTermId(), "as a follower");
            awaitState("CANVASS");

            final RequestVoteDecoder request = askForVotes();
            final long errors = cluster.statusLong(node, "errors");
            peer.voteFor(request);
            third.voteFor(request);
            await().atMost(BOUND).until(() -> cluster.statusLong(node, "errors") > errors);
            assertEquals(oldTermId, lastStoredTermId(), "as a winner");
        }
        finally
        {
            Files.delete(link);
        }

        await().atMost(BOUND).until(() ->
        {
            peer.announce(oldTermId, logEnd, oldTermId + 5, logEnd);
            return lastStoredTermId() == oldTermId + 5;
        });
    }

    @Test
    void shouldElectAgainIfItsLeadersLogEndsBeforeItsServiceHasJoinedIt() throws IOException
    {
        startWithLog();
        final Recording recorded = log();
        follow(oldTermId + 5);
        serviceGoesOn = new CompletableFuture<>();
        final ExclusivePublication log = peer.openLog(logEndpoint(), recorded);
        try (Subscription joined = peer.awaitJoinedLog())
        {
            await().atMost(BOUND).until(StoredTermTest::isModuleWaitingForItsService);
            log.close();
            await().atMost(BOUND).until(() -> !joined.isConnected());
        }

        serviceGoesOn.complete(null);

        // The service must still be in step with the module, which shows when both join the next leader's log.
        awaitState("CANVASS");
        follow(oldTermId + 6);
        peer.openLog(logEndpoint(), recorded);
        await().atMost(BOUND).until(() -> cluster.statusLong(node, "leadershipTermId") == oldTermId + 6);
    }

    @Test
    void shouldKeepAPartOfAMessageAndTheTermAfterItOverARestartAndAPowerCut() throws IOException
    {
        startWithLog();
        final Recording recorded = log();
        follow(oldTermId + 5);
        final ExclusivePublication log = peer.openLog(logEndpoint(), recorded);
        peer.awaitJoinedLog().close();
        final BufferClaim part = new BufferClaim();
        await().until(() -> log.tryClaim(log.maxPayloadLength(), part) > 0);
        part.buffer().setMemory(part.offset(), part.length(), (byte)1);
        part.flags((byte)DataHeaderFlyweight.BEGIN_FLAG).commit();
        final long end = log.position();
        await().until(() -> NodeStorage.read(NodeFiles.ofLocked(cluster.dataDir(node)))
            .endOf(log(), System.out::println) == end);

        restart(() -> {});
        assertEquals(end, logEnd);
        peer.announce(oldTermId, end, oldTermId + 1, end);
        final long termId = peer.awaitReport().leadershipTermId();

        restart(() -> LostWrites.boot(cluster.dataDir(node), true));
        assertEquals(List.of(termId, end), List.of(oldTermId, logEnd));
        assertFalse(BootMark.read(cluster.dataDir(node)).isInDoubt());
    }

    @Test
    void shouldNotRestoreAnotherHistoryThanItsEventsHave(@TempDir final Path restored) throws IOException
    {
        startWithLog();
        // A leader of an older build does not say whether an epoch has begun, so the node cuts its log.
        peer.announce(oldTermId, endOfFirstListing, oldTermId + 1, endOfFirstListing);
        await().atMost(BOUND).until(() -> peer.awaitCanvass().logPosition() == endOfFirstListing);
        CloseHelper.closeAll(peer, third);
        cluster.stop(node);
        LostHistoryMark.write(cluster.dataDir(node), "its events differ");

        assertTrue(assertThrows(BackupException.class, () -> Restore.run(cluster.dataDir(node), List.of(restored),
            Long.MAX_VALUE, Long.MAX_VALUE, ReadingProgress.NONE)).getMessage().contains("its log does not make"));
    }

    private void follow(final long termId)
    {
        peer.announce(lastStoredTermId(), logEnd, termId, logEnd);
        peer.commit(termId, logEnd);
        awaitState("FOLLOWER_LOG_AWAIT");
    }

    private static void awaitState(final String state)
    {
        await().atMost(BOUND).pollInterval(Duration.ofMillis(5))
            .until(() -> cluster.statusText(node, "electionState"), state::equals);
    }

    private static boolean isModuleWaitingForItsService()
    {
        return Thread.getAllStackTraces().values().stream().flatMap(Stream::of)
            .anyMatch((call) -> "awaitServicesReady".equals(call.getMethodName()));
    }

    private static Recording log()
    {
        return NodeStorage.read(NodeFiles.ofLocked(cluster.dataDir(node))).log();
    }

    private static String logEndpoint()
    {
        return cluster.members().nodes().get(node).logEndpoint();
    }

    private void restart(final Executable meanwhile)
    {
        CloseHelper.closeAll(peer, third);
        cluster.stop(node);
        assertDoesNotThrow(meanwhile);
        start();
    }

    private void startWithLog() throws IOException
    {
        StoppedVenue.copy(saved, cluster.dataDir(node));
        // The node takes no announcement until its log is on the disk, and most tests announce only once.
        try (Stream<Path> files = Files.walk(cluster.dataDir(node)))
        {
            for (final Path file : files.toList())
            {
                try (FileChannel channel = FileChannel.open(file))
                {
                    channel.force(true);
                }
            }
        }
        start();
    }

    private void start()
    {
        cluster.start(cluster.context(node).set(NodeSetting.ELECTION_TIMEOUT, "2s")
            .set(NodeSetting.LEADER_HEARTBEAT_TIMEOUT, "4s").set(NodeSetting.STARTUP_CANVASS_TIMEOUT, "60s")
            .conclude(), () -> serviceGoesOn.join());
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
        final RequestVoteDecoder request = askForVotes();
        peer.voteFor(request);
        third.voteFor(request);
        assertEquals(0, peer.awaitAnnouncementFor(oldTermId).commitPosition());
        return request.candidateTermId();
    }

    private RequestVoteDecoder askForVotes()
    {
        peer.canvass(oldTermId, logEnd);
        third.canvass(oldTermId, logEnd);
        return peer.awaitRequest();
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

package io.gavel.cluster;

import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.gavel.cluster.backup.Restore;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.cluster.storage.LogAudit;
import io.gavel.cluster.storage.LogEnd;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeStorage;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.cluster.storage.RecordingLogFile;
import io.gavel.cluster.storage.TailRepair;
import io.gavel.schema.EndRestoreReviewEncoder;
import io.gavel.schema.EpochBeganDecoder;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.OpenVenueEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ResumeEncoder;
import io.gavel.schema.Side;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Nodes come back from a power cut by themselves. They lose nothing, or they begin an epoch, closed. */
@Tag("slow")
@Timeout(180)
class PowerCutTest
{
    private static final Duration BOUND = Duration.ofSeconds(60);
    private static final int ORDERS = 100;

    private TestCluster cluster;
    private int instrumentId;
    private long account;

    private record Events(int epochs, Set<Long> orderIds)
    {
    }

    @AfterEach
    void close()
    {
        cluster.close();
    }

    @Test
    void shouldGiveNoOrderIdTwiceAfterTheOnlyNodeHasLostOrders() throws IOException
    {
        open(1);
        cluster.stop(0);
        final Path synced = cluster.dir().resolve("synced");
        StoppedVenue.copy(cluster.dataDir(0), synced);
        cluster.start(0);
        trade();
        final Set<Long> lostIds = events(0).orderIds;
        cluster.stop(0);
        IoUtil.delete(cluster.dataDir(0).toFile(), false);
        Files.move(synced, cluster.dataDir(0));
        LostWrites.boot(cluster.dataDir(0), false);

        final ByteArrayOutputStream told = new ByteArrayOutputStream();
        cluster.start(0, TestCluster.BUILD, new PrintStream(told, true, StandardCharsets.UTF_8));
        reopen();
        trade();

        assertTrue(told.toString(StandardCharsets.UTF_8).contains("the venue begins epoch"));
        assertEquals(List.of(), events(0).orderIds.stream().filter(lostIds::contains).limit(3).toList());
        assertVenueHas(ORDERS, 1);
        assertFalse(Files.exists(cluster.dataDir(0).resolve("boot")), "a clean stop leaves no mark");
        cluster.start(0);
        assertVenueHas(ORDERS, 1);
    }

    @Test
    void shouldBeginNoEpochIfEachWriteWasSynced() throws IOException
    {
        open(1);
        trade();
        cluster.stop(0);
        LostWrites.boot(cluster.dataDir(0), true);

        cluster.start(0);

        assertVenueHas(ORDERS, 0);
    }

    @Test
    @Tag("long")
    void shouldWaitForTheOnlyNodeThatStillHasAnsweredOrders() throws IOException
    {
        open(3);
        final long before = trade();
        final int behind = (cluster.awaitLeader() + 1) % 3;
        final int cut = (behind + 1) % 3;
        cluster.stop(behind);
        trade();
        cluster.stopAll();
        LostWrites.drop(cluster.dataDir(cut), before, 1);

        final ByteArrayOutputStream told = new ByteArrayOutputStream();
        cluster.start(cut, TestCluster.BUILD, new PrintStream(told, true, StandardCharsets.UTF_8));
        cluster.start(behind);
        await().atMost(BOUND).until(() -> told.toString(StandardCharsets.UTF_8).contains("waits for the absent"));
        // Longer than the canvass, after which these two would otherwise elect one of them.
        await().during(Duration.ofSeconds(3)).atMost(BOUND).until(() -> cluster.leader() < 0);
        assertTrue(isInDoubt(cut));
        cluster.startAll();

        assertVenueHas(2 * ORDERS, 0);
    }

    @Test
    void shouldKeepTheLongestLogAndBeginOneEpochAfterAllHaveLostWrites() throws IOException
    {
        open(3);
        snapshot();
        final long first = trade();
        final long second = trade();
        // A term that two of the nodes will lose whole.
        final int leader = cluster.awaitLeader();
        cluster.stop(leader);
        cluster.awaitLeader();
        cluster.start(leader);
        final long third = trade();
        trade();
        cluster.stopAll();
        LostWrites.drop(cluster.dataDir(0), first, 1);
        LostWrites.drop(cluster.dataDir(1), third, 2);
        LostWrites.drop(cluster.dataDir(2), second, 3);

        cluster.startAll();
        reopen();
        trade();

        assertVenueHas(4 * ORDERS, 1);
    }

    @Test
    void shouldBringANodeBackThatComesTooLateWithLostOrders() throws IOException
    {
        bringALateNodeBack(false);
    }

    @Test
    @Tag("long")
    void shouldBringANodeBackThatComesTooLateWithLostOrdersInASnapshot() throws IOException
    {
        bringALateNodeBack(true);
    }

    @Test
    void shouldEndForGoodIfOrdersInItsSnapshotWereLostWithoutAnEpoch() throws IOException
    {
        endALateNode(true);
    }

    @Test
    void shouldEndForGoodIfOrdersThatItPublishedWereLostWithoutAnEpoch() throws IOException
    {
        endALateNode(false);
    }

    @Test
    void shouldEndForGoodIfOlderCopiesOfTheOthersHaveUsedItsLastTermAgain() throws IOException
    {
        open(3);
        cluster.stopAll();
        final Path early = cluster.dir().resolve("early");
        StoppedVenue.copy(cluster.dataDir(0), early.resolve("0"));
        StoppedVenue.copy(cluster.dataDir(1), early.resolve("1"));
        cluster.startAll();
        trade();
        cluster.stopAll();
        final long termId = RecordingLogFile.read(NodeFiles.ofLocked(cluster.dataDir(2))).lastTermId();
        final LogEnd logEnd = LogEnd.of(NodeFiles.ofLocked(cluster.dataDir(2)));
        for (int nodeId = 0; nodeId < 2; nodeId++)
        {
            IoUtil.delete(cluster.dataDir(nodeId).toFile(), false);
            Files.move(early.resolve(Integer.toString(nodeId)), cluster.dataDir(nodeId));
            cluster.start(nodeId);
        }
        trade();
        trade();

        cluster.start(2);

        // An election that came to nothing may have parted the two histories' terms. Other rules find that.
        await().atMost(BOUND).until(cluster.node(2)::isTerminated);
        assertTrue(LostHistoryException.isCauseOf(cluster.node(2).failure()), "in term " + termId);
        cluster.stop(2);
        assertEquals(logEnd, LogEnd.of(NodeFiles.ofLocked(cluster.dataDir(2))));
    }

    @Test
    void shouldDropATermThatBeginsElsewhereInItsLeadersLog() throws IOException
    {
        open(3);
        final long position = trade();
        final int late = (cluster.awaitLeader() + 1) % 3;
        cluster.stop(late);
        trade();
        cluster.stopAll();
        final NodeFiles files = NodeFiles.ofLocked(cluster.dataDir(late));
        final long termId = RecordingLogFile.read(files).lastTermId() + 1;
        // As if it had won that term, and died. The others write no entry of it, and note it at their longer log's end.
        final long logEnd = LogEnd.of(files).position();
        try (RecordingLog terms = new RecordingLog(files.cluster().toFile(), false))
        {
            terms.appendTerm(terms.findLastTermRecordingId(), termId, logEnd, 0);
        }
        for (final int other : List.of((late + 1) % 3, (late + 2) % 3))
        {
            try (NodeStateFile votes = new NodeStateFile(cluster.dataDir(other).resolve("cluster").toFile(), false, 0))
            {
                votes.proposeMaxCandidateTermId(termId, position, 0);
            }
            cluster.start(other);
        }
        final NodeFiles leader = NodeFiles.ofLocked(cluster.dataDir(cluster.awaitLeader()));

        cluster.start(late);

        trade();
        assertVenueHas(3 * ORDERS, 0);
        assertEquals(RecordingLogFile.read(leader).term(termId).termBaseLogPosition(),
            RecordingLogFile.read(files).term(termId).termBaseLogPosition());
    }

    private void bringALateNodeBack(final boolean isInSnapshot) throws IOException
    {
        goOnWithoutTheLastOrders(isInSnapshot, true);

        cluster.start(2);
        await().atMost(BOUND).until(cluster.node(2)::isTerminated);
        assertTrue(cluster.node(2).failure().getMessage().contains("has begun an epoch without this node"));
        // Its consensus module unmaps its memory now. The other threads must not crash the JVM until they are closed.
        await().during(Duration.ofSeconds(1)).atMost(BOUND).until(() -> !cluster.node(2).requestSnapshot());
        cluster.stop(2);
        cluster.start(2);

        assertVenueHas(2 * ORDERS, 1);
    }

    private void endALateNode(final boolean isInSnapshot) throws IOException
    {
        goOnWithoutTheLastOrders(isInSnapshot, false);
        final Path config = Files.write(cluster.dir().resolve("late.properties"), List.of(
            "gavel.node.id=2", "gavel.members=" + cluster.membersText(), "gavel.data.dir=" + cluster.dataDir(2),
            "gavel.operator.verifier=" + cluster.operatorVerifier(), NodeSetting.WARM_UP.key() + "=0ms",
            "gavel.durability=page-cache"));
        final long publishedBytes = recordedEventBytes(2);

        for (int start = 0; start < 2; start++)
        {
            final ByteArrayOutputStream told = new ByteArrayOutputStream();
            assertEquals(NodeMain.STATUS_CORRUPT, NodeMain.run(config, new PrintStream(told, true)), told::toString);
            assertTrue(told.toString().contains("and no epoch has begun"), told::toString);
        }
        assertEquals(publishedBytes, recordedEventBytes(2));
        assertEquals(List.of(), LogAudit.runOn(List.of(cluster.dataDir(2)), ReadingProgress.NONE).faults());
        assertEquals(publishedBytes, Restore.run(cluster.dataDir(2), List.of(cluster.dir().resolve("restored")),
            Long.MAX_VALUE, Long.MAX_VALUE, ReadingProgress.NONE).eventPosition());
    }

    private long recordedEventBytes(final int nodeId)
    {
        return NodeStorage.read(NodeFiles.ofLocked(cluster.dataDir(nodeId))).catalog().events().stopPosition();
    }

    /** Nodes 0 and 1 lose orders that node 2 has executed. They notice, unless their disks hide it. */
    private void goOnWithoutTheLastOrders(final boolean isInSnapshot, final boolean isNoticed) throws IOException
    {
        open(3);
        snapshot();
        final long kept = trade();
        trade();
        cluster.stopAll();
        final Path early = cluster.dir().resolve("early");
        StoppedVenue.copy(cluster.dataDir(0), early.resolve("0"));
        StoppedVenue.copy(cluster.dataDir(1), early.resolve("1"));
        if (isInSnapshot)
        {
            cluster.startAll();
            snapshot();
            cluster.stopAll();
        }
        for (int nodeId = 0; nodeId < 2; nodeId++)
        {
            keepVotesOnly(early.resolve(Integer.toString(nodeId)), cluster.dataDir(nodeId));
            LostWrites.drop(cluster.dataDir(nodeId), kept, nodeId);
            if (!isNoticed)
            {
                TailRepair.afterPowerCut(NodeFiles.ofLocked(cluster.dataDir(nodeId)));
                Files.delete(cluster.dataDir(nodeId).resolve("boot"));
            }
            cluster.start(cluster.context(nodeId).set(NodeSetting.POWER_CUT_WAIT, "100ms").conclude());
        }
        if (isNoticed)
        {
            reopen();
        }
        trade();
    }

    private static void keepVotesOnly(final Path earlier, final Path dataDir) throws IOException
    {
        final byte[] votes = Files.readAllBytes(dataDir.resolve("cluster/node-state.dat"));
        IoUtil.delete(dataDir.toFile(), false);
        Files.move(earlier, dataDir);
        Files.write(dataDir.resolve("cluster/node-state.dat"), votes);
    }

    private void open(final int size)
    {
        cluster = TestCluster.launch(size);
        try (VenueClient operator = operator())
        {
            instrumentId = (int)operator.addInstrument("AAPL");
            account = operator.addAccount((int)operator.addParticipant("trader", "trader-secret"));
            operator.adjustCash(account, 1L << 40);
        }
    }

    private VenueClient operator()
    {
        cluster.awaitLeader();
        return new VenueClient(cluster.members(), "operator", TestCluster.OPERATOR_PASSWORD);
    }

    private void snapshot()
    {
        try (VenueClient operator = operator())
        {
            assertEquals(RejectReason.NONE, operator.takeSnapshot());
        }
        running().forEach((id) -> await().atMost(BOUND).until(() -> cluster.statusLong(id, "snapshotCount") > 0));
    }

    /** Fails unless the epoch has closed the venue. Opens it on a connection that has had no command. */
    private void reopen()
    {
        final int leader = cluster.awaitLeader();
        await().atMost(BOUND).until(() -> cluster.status(leader).contains("\"closedAfterRestore\":true"));
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        try (ClusterClient client = ClusterClient.connect(
            cluster.members(), "operator", TestCluster.OPERATOR_PASSWORD, (id, time, reply, at, length, frame) -> {}))
        {
            final Consumer<MessageEncoderFlyweight> send =
                (message) -> assertTrue(client.offer(buffer, header.encodedLength() + message.encodedLength()));
            send.accept(new ResumeEncoder().wrapAndApplyHeader(buffer, 0, header).connectionId(1));
            send.accept(new EndRestoreReviewEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(1).why("test"));
            send.accept(new OpenVenueEncoder().wrapAndApplyHeader(buffer, 0, header).clientSeq(2).why("test"));
            await().atMost(BOUND).until(
                () -> client.poll() >= 0 && cluster.status(leader).contains("\"closedAfterRestore\":false"));
        }
    }

    /** Rests orders, and returns a log position behind them that all running nodes have executed. */
    private long trade()
    {
        cluster.awaitLeader();
        try (VenueClient trader = new VenueClient(cluster.members(), "trader", "trader-secret"))
        {
            IntStream.range(0, ORDERS).forEach((i) -> trader.sendOrder(account, instrumentId, Side.BUY, 1 + i, 1));
            trader.awaitAnswers(0);
        }
        final int leader = cluster.awaitLeader();
        final long position = cluster.statusLong(leader, "commitPosition");
        final long events = cluster.statusLong(leader, "eventPosition");
        running().forEach((id) -> await().atMost(BOUND).until(() ->
            cluster.statusLong(id, "commitPosition") >= position &&
            cluster.statusLong(id, "eventRecordedPosition") >= events));
        return position;
    }

    private IntStream running()
    {
        return IntStream.range(0, cluster.members().nodes().size()).filter((id) -> null != cluster.node(id));
    }

    private boolean isInDoubt(final int nodeId)
    {
        return cluster.status(nodeId).contains("\"logInDoubt\":true");
    }

    private Events events(final int nodeId)
    {
        final int[] epochs = {0};
        final Set<Long> orderIds = new HashSet<>();
        RecordedEvents.read(cluster.members().nodes().get(nodeId).archiveEndpoint(), (template, buffer, at, n, seq) ->
        {
            epochs[0] += EpochBeganDecoder.TEMPLATE_ID == template ? 1 : 0;
            if (ExecutionReportDecoder.TEMPLATE_ID == template)
            {
                orderIds.add(
                    new ExecutionReportDecoder().wrapAndApplyHeader(buffer, at, new MessageHeaderDecoder()).orderId());
            }
        });
        return new Events(epochs[0], orderIds);
    }

    /** Also stops the nodes, and holds their files against their log. */
    private void assertVenueHas(final int orders, final int epochs)
    {
        try (VenueClient operator = operator())
        {
            assertEquals(1, Set.copyOf(List.of(cluster.statusClient().awaitStateHashes(operator.hashState()))).size());
        }
        running().forEach((id) -> await().atMost(BOUND).until(() -> !isInDoubt(id) &&
            cluster.statusLong(id, "eventRecordedPosition") == cluster.statusLong(id, "eventPosition")));
        final Events events = events(0);
        assertEquals(List.of(orders, epochs), List.of(events.orderIds.size(), events.epochs));
        final List<Path> directories = running().mapToObj(cluster::dataDir).toList();
        cluster.stopAll();
        assertEquals(List.of(), LogAudit.runOn(directories, ReadingProgress.NONE).faults());
    }
}

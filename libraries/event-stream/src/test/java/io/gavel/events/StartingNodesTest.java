package io.gavel.events;

import io.aeron.archive.client.AeronArchive;
import io.gavel.cluster.LostWrites;
import io.gavel.cluster.TestCluster;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventFeed;
import io.gavel.gateway.feed.FeedDriver;
import io.gavel.gateway.feed.FeedState;
import io.gavel.venue.ConsumerCalls;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.EventStream;
import io.gavel.venue.Members;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a reader makes of real nodes whose events end before its own. */
@Tag("slow")
@Timeout(120)
class StartingNodesTest
{
    private static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final FeedDriver driver = new FeedDriver(DriverDirectory.create(), "test");
    private TestCluster cluster;
    private EventFeed feed;

    @AfterEach
    void stop()
    {
        if (null != feed)
        {
            feed.onClose();
        }
        driver.close();
        cluster.close();
    }

    @Test
    @Tag("long")
    void shouldGoOnWhenMachinesBootInTurnAfterAPowerCutThatLostNothing() throws IOException
    {
        cluster = TestCluster.launch();
        final Checkpoint last = tradeAndRead();
        cutPower();
        follow(last);

        for (int nodeId = 0; nodeId < 2; nodeId++)
        {
            cluster.start(nodeId);
            await().during(Duration.ofSeconds(10)).atMost(Duration.ofMinutes(1)).pollInSameThread()
                .until(() -> 0 == feed.doWork());
            cluster.stop(nodeId);
        }
        cluster.startAll();

        workUntil(feed::isLive);
        assertTrue(feed.checkpoint().eventSeq() >= last.eventSeq());
    }

    // Readers of older releases take a running recording that stays short for that of another venue.
    @Test
    void shouldLeaveTheRecordingStoppedAndClaimNothingUntilTheNodeHasCaughtUp() throws IOException
    {
        cluster = TestCluster.launch();
        tradeAndRead();
        cutPower();

        cluster.start(0);

        await().atMost(Duration.ofMinutes(1)).until(() -> cluster.statusLong(0, "eventSeq") > 0);
        final Members.Node node = cluster.members().nodes().get(0);
        try (AeronArchive archive = AeronArchive.connect(ConsumerCalls.context(
            driver.aeron(), node, node.host(), TestCluster.FOLLOWER, TimeUnit.MINUTES.toNanos(1))))
        {
            final long[] events = {-1};
            archive.listRecordingsForUri(0, 1, EventStream.ALIAS, EventStream.STREAM_ID,
                (session, call, id, began, ended, from, to, term, file, buffer, mtu, source, stream, a, b, c) ->
                events[0] = id);
            assertEquals(AeronArchive.NULL_POSITION, archive.getRecordingPosition(events[0]));
            assertFalse(ConsumerCalls.progress(archive).isPresent());
        }
    }

    // As after a restore to before a jump of the clock: no event of the venue is later than the reader's.
    @Test
    void shouldNoticeALossWhereANodeThatStartedFromASnapshotHasCaughtUp()
    {
        cluster = TestCluster.launch(1);
        final Checkpoint last = tradeAndRead();
        cluster.stop(0);
        cluster.start(0);

        follow(new Checkpoint(last.eventSeq() + 1_000, last.position() + (1 << 20), Long.MAX_VALUE));

        assertEquals(0, assertThrows(LostEventsException.class, () -> workUntil(feed::isLive)).lost().keptSeq());
    }

    private Checkpoint tradeAndRead()
    {
        PrintTradesTest.trade(cluster);
        final long eventSeq = cluster.statusLong(cluster.awaitLeader(), "eventSeq");
        follow(Checkpoint.BEGINNING);
        workUntil(() -> FeedState.LIVE == feed.counters().state() && feed.checkpoint().eventSeq() >= eventSeq);
        feed.onClose();
        return feed.checkpoint();
    }

    private void cutPower() throws IOException
    {
        cluster.stopAll();
        for (final Members.Node node : cluster.members().nodes())
        {
            LostWrites.boot(cluster.dataDir(node.nodeId()), true);
        }
    }

    private void follow(final Checkpoint from)
    {
        feed = new EventFeed(new EventFeed.Context().aeron(driver.aeron()).members(cluster.members())
            .credentials(TestCluster.FOLLOWER).messageTimeoutNs(TIMEOUT_NS).onRestore(RestorePolicy.STOP).from(from)
            .listener(new TypedEvents()));
        feed.onStart();
    }

    private void workUntil(final Callable<Boolean> isDone)
    {
        await().atMost(Duration.ofMinutes(1)).pollInSameThread().pollInterval(Duration.ofMillis(2))
            .until(() -> 0 == feed.doWork() && isDone.call());
    }
}

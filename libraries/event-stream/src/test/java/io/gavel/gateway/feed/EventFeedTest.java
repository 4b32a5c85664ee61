package io.gavel.gateway.feed;

import com.sun.net.httpserver.HttpServer;
import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.gavel.cluster.events.EventPositions;
import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.EventNode;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.SnapshotEndEncoder;
import io.gavel.schema.SnapshotEventPositionEncoder;
import io.gavel.schema.SnapshotFreeSlotsEncoder;
import io.gavel.schema.SnapshotVenueDecoder;
import io.gavel.schema.SnapshotVenueEncoder;
import io.gavel.venue.EventStream;
import io.gavel.venue.KnownMembers;
import io.gavel.venue.Members;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/** Following the event stream of nodes that die, fall behind, contradict each other and come back. */
@Tag("slow")
@Timeout(60)
class EventFeedTest
{
    private static final long IDLE_NS = 1_000_000;

    @TempDir
    Path directory;

    private final EventEncoder encoder = new EventEncoder();
    private final List<Long> delivered = new ArrayList<>();
    private final List<Long> begun = new ArrayList<>();
    private final List<Integer> snapshotRecords = new ArrayList<>();
    private final List<FeedState> states = new ArrayList<>();
    private Members members;
    private EventNode first;
    private EventNode second;
    private MediaDriver driver;
    private Aeron aeron;
    private EventFeed feed;

    @BeforeEach
    void start() throws IOException
    {
        members = EventNode.freeMembers(2);
        first = new EventNode(members.nodes().get(0), directory.resolve("first"));
        second = new EventNode(members.nodes().get(1), directory.resolve("second"));
        driver = MediaDriver.launch(new MediaDriver.Context()
            .aeronDirectoryName(CommonContext.generateRandomDirName())
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true)
            .threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(new SleepingMillisIdleStrategy(1))
            .termBufferSparseFile(true)
            .imageLivenessTimeoutNs(TimeUnit.SECONDS.toNanos(1)));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
    }

    @AfterEach
    void stop()
    {
        if (null != feed)
        {
            feed.onClose();
        }
        CloseHelper.quietCloseAll(aeron, driver, first, second);
    }

    private void follow(final Checkpoint from)
    {
        follow(from, 5_000);
    }

    private void follow(final Checkpoint from, final long timeoutMs)
    {
        follow(new EventFeed.Context().from(from).messageTimeoutNs(TimeUnit.MILLISECONDS.toNanos(timeoutMs)));
    }

    private void follow(final EventFeed.Context context)
    {
        synchronized (SourceSelector.NEXT_FIRST_NODE)
        {
            SourceSelector.NEXT_FIRST_NODE.set(0);
            followNext(context);
        }
    }

    private void followNext(final EventFeed.Context context)
    {
        feed = new EventFeed(context.aeron(aeron).members(members)
            .listener(new EventListener()
            {
                @Override
                public void onEvent(
                    final int templateId,
                    final DirectBuffer buffer,
                    final int offset,
                    final int length,
                    final long eventSeq)
                {
                    delivered.add(eventSeq);
                }

                @Override
                public void onBegin(final Checkpoint begin)
                {
                    begun.add(begin.eventSeq());
                }

                @Override
                public void onSnapshot(final VenueSnapshot snapshot)
                {
                    snapshot.records().forEach(record ->
                        snapshotRecords.add(new MessageHeaderDecoder().wrap(record, 0).templateId()));
                }

                @Override
                public void onStateChange(final FeedState state, final int node)
                {
                    states.add(state);
                }
            }));
        feed.onStart();
    }

    private void workUntil(final BooleanSupplier condition)
    {
        while (!condition.getAsBoolean())
        {
            if (0 == feed.doWork())
            {
                LockSupport.parkNanos(IDLE_NS);
            }
        }
    }

    private void workUntilDelivered(final long eventSeq)
    {
        workUntil(() -> !delivered.isEmpty() && delivered.get(delivered.size() - 1) >= eventSeq);
        assertEquals(LongStream.rangeClosed(1, eventSeq).boxed().toList(), delivered);
    }

    private byte[] nextBatch()
    {
        return encoder.deposit(1, encoder.eventSeq()).deposit(2, 5).batch();
    }

    private void publishToBoth(final int batches)
    {
        for (int i = 0; i < batches; i++)
        {
            final byte[] batch = nextBatch();
            first.publish(batch);
            second.publish(batch);
        }
    }

    @Test
    void shouldReplayWhatIsRecordedAndGoOnLive()
    {
        first.start();
        second.start();
        publishToBoth(20);
        follow(Checkpoint.BEGINNING);
        workUntilDelivered(40);
        workUntil(() -> FeedState.LIVE == feed.counters().state());
        publishToBoth(5);
        workUntilDelivered(50);
        assertEquals(0, feed.counters().node());
        assertEquals(0, feed.counters().switches());
        assertEquals(List.of(FeedState.CATCHING_UP, FeedState.LIVE), states);
    }

    @Test
    void shouldBeginEachFeedAtAnotherNode()
    {
        first.start();
        second.start();
        publishToBoth(1);
        final List<Integer> followed = new ArrayList<>();
        synchronized (SourceSelector.NEXT_FIRST_NODE)
        {
            for (int i = 0; i < 2; i++)
            {
                followNext(new EventFeed.Context().nodesMax(1));
                workUntil(() -> FeedState.LIVE == feed.counters().state());
                followed.add(feed.counters().node());
                feed.onClose();
            }
        }
        assertEquals(List.of(0, 1), followed.stream().sorted().toList());
    }

    @Test
    void shouldLeaveItsOnlyNodeIfThatIsSilentWhileAnotherGoesOn() throws IOException
    {
        first.start();
        second.start();
        publishToBoth(1);
        follow(new EventFeed.Context().nodesMax(1));
        workUntilDelivered(2);
        assertEquals(0, feed.counters().node());

        final long position = second.publish(nextBatch());
        final byte[] page =
            ("members=" + members + "\nelected=true\neventRecordedPosition=" + position).getBytes(US_ASCII);
        final HttpServer statusPort =
            HttpServer.create(new InetSocketAddress("127.0.0.1", members.nodes().get(1).statusPort()), 0);
        statusPort.createContext(KnownMembers.PATH, (exchange) ->
        {
            exchange.sendResponseHeaders(200, page.length);
            exchange.getResponseBody().write(page);
            exchange.close();
        });
        statusPort.start();
        try
        {
            workUntilDelivered(4);
        }
        finally
        {
            statusPort.stop(0);
        }

        assertEquals(1, feed.counters().switches());
    }

    @Test
    void shouldDeliverABatchOfManyFragmentsOnce()
    {
        first.start();
        second.start();
        final byte[] batch = encoder.longBatch(300);
        final long position = first.publish(batch);
        assertEquals(position, second.publish(batch));
        publishToBoth(1);
        follow(Checkpoint.BEGINNING);
        workUntilDelivered(302);
        first.close();
        second.publish(nextBatch());
        workUntilDelivered(304);
        assertEquals(0, feed.counters().duplicates());
        assertEquals(0, feed.counters().mismatches());
    }

    @Test
    void shouldBeginAtACheckpoint()
    {
        first.start();
        second.start();
        publishToBoth(3);
        final byte[] batch = nextBatch();
        final long position = first.publish(batch);
        second.publish(batch);
        publishToBoth(2);
        follow(new Checkpoint(8, position));
        workUntil(() -> delivered.contains(12L));
        assertEquals(List.of(9L, 10L, 11L, 12L), delivered);
    }

    @Test
    void shouldGoOnWithAnotherNodeWhenOneDies()
    {
        first.start();
        second.start();
        publishToBoth(10);
        follow(Checkpoint.BEGINNING);
        workUntilDelivered(20);
        assertEquals(0, feed.counters().node());

        first.close();
        for (int i = 0; i < 5; i++)
        {
            second.publish(nextBatch());
        }
        workUntilDelivered(30);
        workUntil(() -> 1 == feed.counters().node());
        assertEquals(1, feed.counters().switches());
        assertEquals(0, feed.counters().gaps());
        assertEquals(0, feed.counters().duplicates());
        assertEquals(0, feed.counters().mismatches());
        workUntil(() -> FeedState.LIVE == feed.counters().state());
    }

    @Test
    void shouldReturnToANodeThatCameBack()
    {
        first.start();
        second.start();
        publishToBoth(4);
        follow(Checkpoint.BEGINNING);
        workUntilDelivered(8);
        first.close();
        final List<byte[]> missed = new ArrayList<>();
        for (int i = 0; i < 3; i++)
        {
            missed.add(nextBatch());
            second.publish(missed.get(i));
        }
        workUntilDelivered(14);
        workUntil(() -> 1 == feed.counters().node());

        // Back with a recording that ends where it ended, it catches up only after the other one has died.
        workUntil(() -> FeedState.LIVE == feed.counters().state());
        second.close();
        workUntil(() -> -1 == feed.counters().node());
        first.start();
        workUntil(() -> FeedState.CATCHING_UP == feed.counters().state() && 0 == feed.counters().node());
        for (final byte[] batch : missed)
        {
            first.publish(batch);
        }
        first.publish(nextBatch());
        workUntilDelivered(16);
        workUntil(() -> FeedState.LIVE == feed.counters().state());
        assertEquals(2, feed.counters().switches());
        assertEquals(0, feed.counters().gaps() + feed.counters().duplicates() + feed.counters().mismatches());
    }

    @Test
    void shouldLeaveANodeWhoseRecordingEnds()
    {
        first.start();
        second.start();
        publishToBoth(3);
        follow(Checkpoint.BEGINNING);
        workUntilDelivered(6);
        first.stopRecording();
        second.publish(nextBatch());
        workUntilDelivered(8);
        workUntil(() -> 1 == feed.counters().node());
    }

    private void followBoth()
    {
        follow(Checkpoint.BEGINNING);
        workUntil(() -> 2 == feed.counters().nodes() && FeedState.LIVE == feed.counters().state());
        states.clear();
    }

    @Test
    void shouldTakeEachEventFromTheNodeThatHasItFirst()
    {
        first.start();
        second.start();
        publishToBoth(3);
        followBoth();
        for (int i = 0; i < 3; i++)
        {
            final byte[] batch = nextBatch();
            (0 == i % 2 ? second : first).publish(batch);
            workUntilDelivered(encoder.eventSeq());
            (0 == i % 2 ? first : second).publish(batch);
        }
        publishToBoth(1);
        workUntilDelivered(14);
        assertEquals(0, feed.counters().switches());
        assertEquals(0, feed.counters().gaps() + feed.counters().duplicates() + feed.counters().mismatches());
        assertEquals(List.of(), states);
    }

    @Test
    void shouldKeepANodeThatIsAlwaysOneBatchBehind() throws IOException
    {
        // A stalled node is left only where there is another one to try.
        members = EventNode.freeMembers(3);
        first = new EventNode(members.nodes().get(0), directory.resolve("first")).start();
        second = new EventNode(members.nodes().get(1), directory.resolve("second")).start();
        publishToBoth(1);
        followBoth();
        byte[] late = nextBatch();
        second.publish(late);

        final long endNs = System.nanoTime() + EventFeed.STALLED_NS * 11 / 10;
        while (System.nanoTime() - endNs < 0)
        {
            final byte[] batch = nextBatch();
            second.publish(batch);
            workUntil(() -> encoder.eventSeq() == feed.counters().eventSeq() && 0 == feed.doWork());
            first.publish(late);
            late = batch;
        }

        assertEquals(0, feed.counters().switches());
    }

    @Test
    void shouldFillWhatANodeLeavesOutWithoutAPause()
    {
        first.start();
        second.start();
        publishToBoth(1);
        followBoth();
        final byte[] missed = nextBatch();
        final byte[] next = nextBatch();
        first.publish(next);
        second.publish(missed);
        second.publish(next);
        workUntilDelivered(6);
        assertEquals(0, feed.counters().duplicates());
    }

    @Test
    void shouldStayBehindWhatNoNodeHas()
    {
        first.start();
        first.publish(nextBatch());
        nextBatch();
        first.publish(nextBatch());
        follow(Checkpoint.BEGINNING, 1_000);
        workUntil(() -> feed.counters().gaps() > 1);
        assertEquals(List.of(1L, 2L), delivered);
        assertFalse(states.contains(FeedState.LIVE));
    }

    /** Three batches that both nodes have, and a place behind them. */
    private Checkpoint checkpointOfTheVenue()
    {
        first.start();
        second.start();
        publishToBoth(3);
        follow(Checkpoint.BEGINNING);
        workUntilDelivered(6);
        workUntil(() -> FeedState.LIVE == feed.counters().state());
        final Checkpoint checkpoint = feed.checkpoint();
        feed.onClose();
        delivered.clear();
        begun.clear();
        return checkpoint;
    }

    private EventNode restored(final EventNode node, final int nodeId, final List<byte[]> batches)
    {
        node.close();
        final EventNode restored =
            new EventNode(members.nodes().get(nodeId), directory.resolve("restored" + nodeId)).start();
        batches.forEach(restored::publish);
        return restored;
    }

    /** What the venue had up to a place, and then others, made later. */
    private List<byte[]> otherBatches(final int same, final int others)
    {
        final List<byte[]> batches = new ArrayList<>();
        final EventEncoder restored = new EventEncoder();
        for (int i = 0; i < same + others; i++)
        {
            if (i == same)
            {
                restored.at(EventEncoder.FIRST_TIME_NS + TimeUnit.HOURS.toNanos(1));
            }
            batches.add(restored.deposit(1, restored.eventSeq()).deposit(2, 5).batch());
        }
        return batches;
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({"1, 1", "1, 4", "0, 1"})
    void shouldBeginAnewAfterOtherRestoresToo(final int same, final int others)
    {
        shouldBeginAnewWhereTheVenueWasRestoredToBeforeTheCheckpoint(same, others, 1_000);
    }

    @ParameterizedTest
    @CsvSource({"0, 3, 1000", "2, 1, 1000"})
    void shouldBeginAnewWhereTheVenueWasRestoredToBeforeTheCheckpoint(
        final int same, final int others, final long timeoutMs)
    {
        final Checkpoint checkpoint = checkpointOfTheVenue();
        final List<byte[]> batches = otherBatches(same, others);
        first = restored(first, 0, batches);
        second = restored(second, 1, batches);
        follow(checkpoint, timeoutMs);
        workUntilDelivered(2L * (same + others));
        workUntil(() -> FeedState.LIVE == feed.counters().state());
        assertEquals(List.of(6L, 0L), begun);
    }

    @Test
    void shouldWaitForNodesWhoseEventsEndBeforeTheCheckpoint()
    {
        final Checkpoint checkpoint = checkpointOfTheVenue();
        final List<byte[]> batches = otherBatches(4, 0);
        first = restored(first, 0, batches.subList(0, 2));
        second = restored(second, 1, batches.subList(0, 1));
        follow(checkpoint, 300);
        workUntilNoNodeIsLeft();

        batches.subList(2, 4).forEach(first::publish);

        workUntil(feed::isLive);
        assertEquals(List.of(6L), begun);
        assertEquals(List.of(7L, 8L), delivered);
    }

    @Test
    void shouldWaitForNodesThatStillHaveEventsWhichTheVenueGaveUp()
    {
        final List<byte[]> venue = otherBatches(1, 3);
        first.start();
        second.start();
        publishToBoth(4);
        // Event 6 of the venue is an hour later than all that these nodes have.
        final long timeNs = EventEncoder.FIRST_TIME_NS + TimeUnit.HOURS.toNanos(1) + TimeUnit.SECONDS.toNanos(3);
        follow(new Checkpoint(6, 2 * EventPositions.after(0, venue.get(0).length), timeNs));
        workUntilNoNodeIsLeft();

        first = restored(first, 0, venue);

        workUntil(feed::isLive);
        assertEquals(List.of(6L), begun);
        assertEquals(List.of(7L, 8L), delivered);
    }

    private void workUntilNoNodeIsLeft()
    {
        workUntil(() -> FeedState.DISCONNECTED == feed.counters().state() || begun.size() > 1);
        assertEquals(1, begun.size(), "times that the feed has begun");
    }

    @Test
    void shouldReadAStoppedRecordingOnceAndThenWait()
    {
        members = Members.parse(members.nodes().get(0).address());
        first.start().publish(nextBatch());
        first.stopRecording();
        follow(Checkpoint.BEGINNING);
        workUntil(() -> FeedState.DISCONNECTED == feed.counters().state() || feed.counters().switches() > 5);
        assertEquals(FeedState.DISCONNECTED, feed.counters().state());
        assertEquals(List.of(1L, 2L), delivered);
    }

    @Test
    void shouldGoOnFromACheckpointThatOneNodeHas()
    {
        final Checkpoint checkpoint = checkpointOfTheVenue();
        first = restored(first, 0, otherBatches(2, 3));
        follow(checkpoint);
        second.publish(nextBatch());
        workUntil(() -> FeedState.LIVE == feed.counters().state() && 8 == feed.counters().eventSeq());
        assertEquals(List.of(7L, 8L), delivered);
        assertEquals(List.of(6L), begun);
        assertEquals(1, feed.counters().node());
    }

    @Test
    void shouldNotMixTheEventsOfARestoredVenueWithThoseOfBefore()
    {
        first.start();
        second.start();
        publishToBoth(3);
        followBoth();
        first = restored(first, 0, otherBatches(2, 3));
        second = restored(second, 1, otherBatches(2, 3));
        workUntil(() -> 2 == feed.counters().mismatches());
        assertEquals(6, delivered.size());
    }

    @Test
    void shouldGoOnFromACheckpointOfTheVenue()
    {
        final Checkpoint checkpoint = checkpointOfTheVenue();
        publishToBoth(1);
        follow(checkpoint);
        workUntil(() -> FeedState.LIVE == feed.counters().state());
        assertEquals(List.of(7L, 8L), delivered);
        assertEquals(List.of(6L), begun);
        assertEquals(0, feed.counters().duplicates() + feed.counters().mismatches());
    }

    /** Both nodes have events from 9 on. Gives the position behind 10. */
    private long purged()
    {
        encoder.skip(8);
        first = new EventNode(members.nodes().get(0), directory.resolve("first"), EventStream.TERM_LENGTH).start();
        second = new EventNode(members.nodes().get(1), directory.resolve("second"), EventStream.TERM_LENGTH).start();
        final byte[] batch = nextBatch();
        final long position = first.publish(batch);
        second.publish(batch);
        publishToBoth(1);
        return position;
    }

    private static List<byte[]> snapshot(final long eventSeq, final long position)
    {
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final List<byte[]> records = new ArrayList<>();
        // The cluster writes records of its own first.
        header.wrap(buffer, 0).blockLength(8).templateId(100).schemaId(111).version(0);
        records.add(buffer.byteArray().clone());
        new SnapshotEventPositionEncoder().wrapAndApplyHeader(buffer, 0, header)
            .eventSeq(eventSeq).eventPosition(position);
        records.add(buffer.byteArray().clone());
        new SnapshotVenueEncoder().wrapAndApplyHeader(buffer, 0, header).eventSeq(eventSeq);
        records.add(buffer.byteArray().clone());
        new SnapshotFreeSlotsEncoder().wrapAndApplyHeader(buffer, 0, header).slotsCount(0);
        records.add(buffer.byteArray().clone());
        new SnapshotEndEncoder().wrapAndApplyHeader(buffer, 0, header).records(2);
        records.add(buffer.byteArray().clone());
        return records;
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 6})
    void shouldBeginWithTheNewestWholeSnapshotWhereEventsWerePurged(final long checkpointSeq)
    {
        final long position = purged();
        for (final EventNode node : List.of(first, second))
        {
            node.snapshot(snapshot(8, EventStream.TERM_LENGTH));
            node.snapshot(snapshot(10, position));
            node.snapshot(snapshot(12, position).subList(0, 4));
        }
        follow(new EventFeed.Context().from(new Checkpoint(checkpointSeq, 64 * checkpointSeq, checkpointSeq))
            .beginWithSnapshot(Long.MAX_VALUE));
        workUntil(() -> FeedState.LIVE == feed.counters().state());
        assertEquals(List.of(11L, 12L), delivered);
        assertEquals(List.of(checkpointSeq, 10L), begun);
        assertEquals(List.of(SnapshotVenueDecoder.TEMPLATE_ID), snapshotRecords);
    }

    @Test
    void shouldSkipNothingOnTheWordOfAMinority()
    {
        final long position = purged();
        first.snapshot(snapshot(10, position));
        second.close();
        follow(new EventFeed.Context().from(new Checkpoint(6, 64 * 6, 6)).beginWithSnapshot(Long.MAX_VALUE)
            .messageTimeoutNs(TimeUnit.SECONDS.toNanos(2)));
        workUntil(() -> FeedState.DISCONNECTED == feed.counters().state() || !delivered.isEmpty());
        assertEquals(List.of(), delivered);
    }

    @Test
    void shouldSkipNothingOnTheWordOfANodeThatIsBehind()
    {
        final long position = purged();
        first.snapshot(snapshot(10, position));
        second = restored(second, 1, otherBatches(1, 0));
        second.stopRecording();
        follow(new EventFeed.Context().from(new Checkpoint(6, 64 * 6, Long.MAX_VALUE))
            .beginWithSnapshot(Long.MAX_VALUE));
        workUntilNoNodeIsLeft();
    }

    @Test
    void shouldBeginWithTheFirstEventThatIsRecorded()
    {
        purged();
        follow(new EventFeed.Context().skipPurged());
        workUntil(() -> FeedState.LIVE == feed.counters().state());
        assertEquals(List.of(9L, 10L, 11L, 12L), delivered);
        assertEquals(List.of(0L, 8L), begun);
    }

    @Test
    void shouldReplayWhereThatIsShorterThanASnapshot()
    {
        first.start();
        second.start();
        publishToBoth(2);
        first.snapshot(snapshot(2, 160));
        second.snapshot(snapshot(2, 160));
        follow(new EventFeed.Context().beginWithSnapshot(Long.MAX_VALUE));
        workUntilDelivered(4);
        feed.onClose();
        delivered.clear();
        follow(new EventFeed.Context().beginWithSnapshot(0));
        workUntil(() -> FeedState.LIVE == feed.counters().state());
        assertEquals(List.of(3L, 4L), delivered);
    }

    @Test
    void shouldRefillAGapFromAnotherNode()
    {
        first.start();
        second.start();
        publishToBoth(2);
        second.publish(nextBatch());
        publishToBoth(2);
        follow(Checkpoint.BEGINNING);
        workUntilDelivered(10);
        assertEquals(1, feed.counters().node());
        assertEquals(1, feed.counters().gaps());
        assertEquals(1, feed.counters().switches());
        assertEquals(0, feed.counters().duplicates());
    }

    @Test
    void shouldDropDuplicatesAndReportThatStreamsDiffer()
    {
        first.start();
        second.start();
        final byte[] batch = nextBatch();
        first.publish(batch);
        first.publish(batch);
        second.publish(batch);
        publishToBoth(2);
        follow(Checkpoint.BEGINNING);
        workUntilDelivered(6);
        assertEquals(2, feed.counters().duplicates());

        assertEquals(1, feed.counters().mismatches());
    }

    @Test
    void shouldWaitForAVenueThatIsNotThereYet()
    {
        follow(Checkpoint.BEGINNING, 1_000);
        workUntil(() -> FeedState.DISCONNECTED == feed.counters().state());
        second.start();
        second.publish(nextBatch());
        workUntilDelivered(2);
        workUntil(() -> FeedState.LIVE == feed.counters().state());
        assertEquals(List.of(FeedState.DISCONNECTED, FeedState.CATCHING_UP, FeedState.LIVE), states);
    }
}

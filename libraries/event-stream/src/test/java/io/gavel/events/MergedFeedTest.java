package io.gavel.events;

import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.MergedPlace;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.gateway.projection.Projection;
import io.gavel.schema.EpochBeganEncoder;
import io.gavel.schema.EventsMergedEncoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.OrderAddedDecoder;
import io.gavel.schema.OrderAddedEncoder;
import io.gavel.schema.ShardsChangedEncoder;
import io.gavel.schema.SnapshotShardEncoder;
import io.gavel.venue.Epochs;
import io.gavel.venue.ShardMap;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Three shards whose events are made up. Each OrderAdded has an id of its own, by which it is known again. */
class MergedFeedTest
{
    private static final int SHARDS = 3;
    private static final int BODY = MessageHeaderEncoder.ENCODED_LENGTH;

    private final List<List<UnsafeBuffer>> events =
        IntStream.range(0, SHARDS).<List<UnsafeBuffer>>mapToObj((id) -> new ArrayList<>()).toList();
    private final long[] covered = new long[SHARDS];
    private final int[] epochs = new int[SHARDS];
    private final VenueSnapshot[] snapshots = new VenueSnapshot[SHARDS];
    // By its place, less 1: the id of each event, or 0 for one without.
    private final List<Long> expected = new ArrayList<>();
    private final List<Integer> unmerged = new ArrayList<>();
    private Epochs merged = new Epochs(1, List.of());
    private ShardMap map = ShardMap.NONE;
    private long lastId;
    private int silentShardId = -1;

    private final class Follower implements ShardSources, EventListener
    {
        private final MergedFeed feed = new MergedFeed(this);
        private final TreeMap<Long, Long> ids = new TreeMap<>();
        private final boolean takesSnapshot;
        private Projection.Stream stream;
        private final long[] readSeqs = new long[SHARDS];
        private int losses;

        Follower(final boolean takesSnapshot)
        {
            this.takesSnapshot = takesSnapshot;
            stream = feed.apply(Checkpoint.BEGINNING, this);
        }

        void restart()
        {
            final Checkpoint at = stream.reached();
            stream.close();
            stream = feed.apply(null == at.merged() ? at : new Checkpoint(at.eventSeq(), at.position(), at.timeNs(),
                at.venueId(), at.epoch(), MergedPlace.parse(at.merged().text())), this);
        }

        void poll(final int times)
        {
            for (int i = 0; i < times; i++)
            {
                try
                {
                    stream.poll();
                }
                catch (final LostEventsException e)
                {
                    losses++;
                    ids.tailMap(e.lost().keptSeq(), false).clear();
                    stream = feed.apply(e.lost().kept(), this);
                }
            }
        }

        @Override
        public void onEvent(
            final int templateId, final DirectBuffer buffer, final int offset, final int length, final long eventSeq)
        {
            final OrderAddedDecoder event =
                new OrderAddedDecoder().wrap(buffer, offset + BODY, OrderAddedDecoder.BLOCK_LENGTH, 0);
            assertEquals(eventSeq, event.eventSeq());
            assertTrue(ids.isEmpty() || ids.lastKey() + 1 == eventSeq, "each number once, and no gap");
            ids.put(eventSeq, OrderAddedDecoder.TEMPLATE_ID == templateId ? event.orderId() : 0);
        }

        @Override
        public boolean takesSnapshot()
        {
            return takesSnapshot;
        }

        @Override
        public ShardMap map()
        {
            return map;
        }

        @Override
        public void onUnmerged(final int shardId)
        {
            unmerged.add(shardId);
        }

        @Override
        public void onRead(final int shardId, final long eventSeq)
        {
            readSeqs[shardId] = eventSeq;
        }

        // It delivers up to three events at a time, and notices a restore as a feed does.
        @Override
        public Projection.Stream open(
            final int shardId, final Checkpoint from, final EventListener listener, final boolean wantsSnapshot)
        {
            return new Projection.Stream()
            {
                private Checkpoint at = from;

                @Override
                public int poll()
                {
                    if (shardId == silentShardId)
                    {
                        return 0;
                    }
                    if (0 == at.eventSeq() && null != snapshots[shardId] && (wantsSnapshot || listener.takesSnapshot()))
                    {
                        at = snapshots[shardId].place();
                        listener.onSnapshot(snapshots[shardId]);
                    }
                    final List<UnsafeBuffer> own = events.get(shardId);
                    if (at.epoch() < epochs[shardId] && at.eventSeq() > keptSeq)
                    {
                        throw new LostEventsException(
                            new LostEvents(keptSeq, at.eventSeq(), epochs[shardId], Checkpoint.BEGINNING));
                    }
                    for (long seq = at.eventSeq() + 1, end = Math.min(own.size(), seq + 2); seq <= end; seq++)
                    {
                        final UnsafeBuffer event = own.get((int)seq - 1);
                        at = new Checkpoint(seq, seq, 1, 1, seq > keptSeq ? epochs[shardId] : 0);
                        listener.onEvent(
                            new MessageHeaderDecoder().wrap(event, 0).templateId(), event, 0, event.capacity(), seq);
                    }

                    return 1;
                }

                @Override
                public Checkpoint reached()
                {
                    return at;
                }

                @Override
                public void close()
                {
                }
            };
        }
    }

    private long keptSeq = Long.MAX_VALUE;

    private static <E extends MessageEncoderFlyweight> E begin(final E message)
    {
        final UnsafeBuffer buffer =
            new UnsafeBuffer(new byte[BODY + Math.max(message.sbeBlockLength(), OrderAddedEncoder.BLOCK_LENGTH)]);
        new MessageHeaderEncoder().wrap(buffer, 0).blockLength(message.sbeBlockLength())
            .templateId(message.sbeTemplateId())
            .schemaId(message.sbeSchemaId()).version(message.sbeSchemaVersion());
        message.wrap(buffer, BODY);

        return message;
    }

    private void emit(final int shardId, final MessageEncoderFlyweight event)
    {
        events.get(shardId).add((UnsafeBuffer)event.buffer());
        event.buffer().putLong(BODY, events.get(shardId).size());
        if (0 == shardId)
        {
            expected.add(idOf(event.buffer()));
        }
    }

    private static long idOf(final DirectBuffer event)
    {
        return OrderAddedDecoder.TEMPLATE_ID == new MessageHeaderDecoder().wrap(event, 0).templateId() ?
            event.getLong(BODY + OrderAddedDecoder.orderIdEncodingOffset()) : 0;
    }

    private void trade(final int shardId)
    {
        emit(shardId, begin(new OrderAddedEncoder()).orderId(++lastId));
    }

    private void merge(final int shardId)
    {
        final List<UnsafeBuffer> own = events.get(shardId);
        emit(0, begin(new EventsMergedEncoder()).shardId(shardId).upToSeq(own.size()).epoch(epochs[shardId])
            .mergedEpoch(merged.current()));
        own.subList((int)covered[shardId], own.size()).forEach((each) -> expected.add(idOf(each)));
        covered[shardId] = own.size();
    }

    private void publishMap()
    {
        map = new ShardMap(0, IntStream.range(0, SHARDS)
            .mapToObj((id) -> new ShardMap.Shard(id, id + 1, epochs[id], "", 0, false)).toList(), merged);
    }

    private void addShards()
    {
        emit(0, begin(new ShardsChangedEncoder()).shardCount(SHARDS));
        publishMap();
    }

    private void flow(final Random random, final int steps, final Follower... followers)
    {
        for (int i = 0; i < steps; i++)
        {
            final int shardId = random.nextInt(SHARDS);
            if (shardId > 0 && random.nextInt(4) == 0)
            {
                merge(shardId);
            }
            else
            {
                trade(shardId);
            }
            for (final Follower each : followers)
            {
                each.poll(random.nextInt(2));
                if (random.nextInt(20) == 0)
                {
                    each.restart();
                }
            }
        }
    }

    private void assertHasAllAfter(final long seq, final Follower follower)
    {
        follower.poll(2 * expected.size());
        assertEquals(
            expected.subList((int)seq, expected.size()), List.copyOf(follower.ids.tailMap(seq, false).values()));
        assertEquals(expected.size(), follower.stream.reached().eventSeq());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldNumberAlikeWhetherItBeganBeforeTheShardsOrAfterAndOverRestarts(final int seed)
    {
        final Follower early = new Follower(false);
        trade(0);
        early.poll(3);
        assertNull(early.stream.reached().merged());
        addShards();
        trade(0);

        flow(new Random(seed), 400, early);

        assertHasAllAfter(0, early);
        assertHasAllAfter(0, new Follower(false));
        assertEquals(0, early.losses);
    }

    private Follower withUnmergedEvents(final int count)
    {
        addShards();
        trade(2);
        IntStream.range(0, count).forEach((i) -> trade(1));
        final Follower follower = new Follower(false);
        follower.poll(count);

        return follower;
    }

    @Test
    void shouldGoOnWithoutAShardWhoseEventsItHasReadAhead()
    {
        final Follower follower = withUnmergedEvents(100);
        silentShardId = 1;
        merge(1);
        merge(2);
        trade(0);

        assertHasAllAfter(0, follower);
        assertEquals(100, follower.readSeqs[1]);
    }

    @Test
    void shouldHoldUpNoMergeOnceItHasNoRoom()
    {
        final Follower follower = withUnmergedEvents(100_000);
        assertEquals(Long.MAX_VALUE, follower.readSeqs[1]);
        merge(1);

        assertHasAllAfter(0, follower);
        assertEquals(100_000, follower.readSeqs[1]);
    }

    @Test
    void shouldNotDeliverWhatItHasReadAheadAndARestoreHasLost()
    {
        final Follower follower = withUnmergedEvents(10);
        silentShardId = 1;
        keptSeq = 5;
        events.get(1).subList(5, 10).clear();
        epochs[1] = 5;
        emit(1, begin(new EpochBeganEncoder()).epoch(5));
        merged = merged.then(9, expected.size());
        merge(1);
        publishMap();
        follower.poll(10);
        silentShardId = -1;

        assertHasAllAfter(0, follower);
        assertEquals(0, follower.losses);
    }

    @Test
    void shouldKeepItsEventsWhileANodeThatIsBehindTellsTheMapOfAnEarlierEpoch()
    {
        addShards();
        final ShardMap ofTheLastSnapshot = map;
        merged = merged.then(9, expected.size());
        publishMap();
        trade(1);
        merge(1);
        trade(2);
        merge(2);
        final Follower follower = new Follower(false);
        assertHasAllAfter(0, follower);

        map = ofTheLastSnapshot;
        follower.poll(10);
        follower.restart();
        follower.poll(10);
        publishMap();
        trade(0);

        assertHasAllAfter(0, follower);
        assertEquals(0, follower.losses);
    }

    @Test
    void shouldAskForAMergeOnceAndDeliverNothingWithout()
    {
        addShards();
        trade(1);
        trade(2);
        merge(2);
        final Follower follower = new Follower(false);

        assertHasAllAfter(0, follower);
        assertEquals(List.of(1), unmerged.stream().filter((id) -> id == 1).toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldNumberAlikeOnceItHasPassedSnapshotsOfDifferentTimes(final int seed)
    {
        final Random random = new Random(seed);
        addShards();
        final List<Integer> order = new ArrayList<>(List.of(0, 1, 2));
        Collections.shuffle(order, random);
        for (final int shardId : order.subList(0, 2 + seed % 2))
        {
            flow(random, 60);
            snapshots[shardId] =
                new VenueSnapshot(new Checkpoint(events.get(shardId).size(), 1), IntStream.range(1, SHARDS)
                .<DirectBuffer>mapToObj(
                (id) -> begin(new SnapshotShardEncoder()).shardId(id).mergedSeq(covered[id]).buffer()).toList());
        }
        merge(1);
        merge(2);
        final long allPassedSeq = expected.size();
        final Follower follower = new Follower(true);
        flow(random, 100, follower);

        assertHasAllAfter(allPassedSeq, follower);
        assertTrue(follower.stream.reached().merged().exactAfterSeq() <= allPassedSeq);
        assertHasAllAfter(follower.stream.reached().merged().exactAfterSeq(), follower);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldGoBackAndLeaveOutWhatARestoreOfAShardHasLost(final int seed)
    {
        final Random random = new Random(seed);
        addShards();
        final Follower follower = new Follower(false);
        flow(random, 100, follower);
        keptSeq = events.get(1).size();
        trade(1);
        flow(random, 100, follower);
        merge(1);
        assertHasAllAfter(0, follower);

        final List<UnsafeBuffer> lost = events.get(1).subList((int)keptSeq, events.get(1).size());
        final long firstLostSeq = expected.indexOf(idOf(lost.get(0))) + 1;
        expected.removeAll(lost.stream().map(MergedFeedTest::idOf).toList());
        lost.clear();
        covered[1] = keptSeq;
        epochs[1] = 5;
        emit(1, begin(new EpochBeganEncoder()).epoch(5));
        follower.poll(2 * expected.size());
        assertEquals(firstLostSeq - 1, follower.ids.lastKey(), "it waits until shard 0 has begun an epoch");

        merged = merged.then(9, firstLostSeq - 1);
        merge(1);
        publishMap();
        flow(random, 100, follower);

        assertHasAllAfter(0, follower);
        assertEquals(9, follower.stream.reached().epoch());
        assertHasAllAfter(0, new Follower(false));
    }
}

package io.gavel.events;

import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.EventSearch;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.feed.MergedPlace;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.gateway.projection.Projection;
import io.gavel.schema.EventsMergedDecoder;
import io.gavel.schema.ShardsChangedDecoder;
import io.gavel.schema.SnapshotShardsDecoder;
import io.gavel.venue.ShardMap;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * The events of all shards, in the one sequence that shard 0 logs: its own events, and behind each EventsMerged those
 * that it names. Each is numbered by its place, and reports have the sequence's epoch. So a follower sees one venue,
 * except that every shard tells of reference data, and that the balances in events are those of one shard.
 *
 * <p>The events of a venue without shards pass through as they are, until it gets some.
 */
public final class MergedFeed implements EventSource
{
    private static final int HISTORY_MAX = 4_096;
    private static final long HISTORY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final ShardSources sources;
    // Places to go back to after a restore, the newest first.
    private final Deque<Checkpoint> history = new ArrayDeque<>();
    private long notedNs = System.nanoTime() - HISTORY_INTERVAL_NS;
    private volatile long deliveredSeq;

    public MergedFeed(final ShardSources sources)
    {
        this.sources = sources;
    }

    /** Any thread: the last event that was delivered on a venue with shards; else 0. */
    public long deliveredSeq()
    {
        return deliveredSeq;
    }

    @Override
    public Projection.Stream apply(final Checkpoint from, final EventListener listener)
    {
        history.removeIf((each) -> each.eventSeq() > from.eventSeq());

        return new Feed(from, listener);
    }

    private final class Feed implements Projection.Stream
    {
        private final Checkpoint from;
        private final EventListener listener;
        // One of these, once the map is known. A stream that passes through becomes the first of a merge.
        private Projection.Stream first;
        private Merge merge;

        Feed(final Checkpoint from, final EventListener listener)
        {
            this.from = from;
            this.listener = listener;
        }

        @Override
        public int poll()
        {
            if (null != merge)
            {
                return pollMerge();
            }
            if (null != first)
            {
                return first.poll();
            }
            final ShardMap map = sources.map();
            if (null != from.merged() && null != map || 0 == from.eventSeq() && null != map && map.isSharded())
            {
                merge = new Merge(sources, listener, from, map);
            }
            else if (null == from.merged() && (null != map || from.eventSeq() > 0))
            {
                first = sources.open(0, from, new PassThrough(), false);
            }

            return 0;
        }

        private int pollMerge()
        {
            try
            {
                final int work = merge.poll();
                deliveredSeq = merge.seq();
                if (work > 0 && System.nanoTime() - notedNs >= HISTORY_INTERVAL_NS && null != merge.reached().merged())
                {
                    notedNs = System.nanoTime();
                    history.addFirst(merge.reached());
                    if (history.size() > HISTORY_MAX)
                    {
                        history.removeLast();
                    }
                }

                return work;
            }
            catch (final Merge.Lost lost)
            {
                throw lost(history.stream().filter(lost.isKept).findFirst().orElse(Checkpoint.BEGINNING), merge.seq());
            }
        }

        private LostEventsException lost(final Checkpoint kept, final long lastSeq)
        {
            final LostEvents lost = new LostEvents(kept.eventSeq(), lastSeq, 0, kept);
            deliveredSeq = 0;
            listener.onLost(lost);

            return new LostEventsException(lost);
        }

        @Override
        public Checkpoint reached()
        {
            return null != merge ? merge.reached() : null != first ? first.reached() : from;
        }

        @Override
        public void close()
        {
            CloseHelper.close(null != merge ? merge : first);
        }

        private final class PassThrough implements EventListener
        {
            private final TypedEvents shards =
                new TypedEvents().on(new SnapshotShardsDecoder(), (record) -> beginAnew());
            private ShardReader reader;

            @Override
            public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length,
                final long eventSeq)
            {
                if (null != reader)
                {
                    reader.onEvent(templateId, buffer, offset, length, eventSeq);
                    return;
                }
                if (EventsMergedDecoder.TEMPLATE_ID == templateId)
                {
                    beginAnew();
                }
                listener.onEvent(templateId, buffer, offset, length, eventSeq);
                if (ShardsChangedDecoder.TEMPLATE_ID == templateId)
                {
                    reader = new ShardReader(0, MergedPlace.Part.BEGINNING, false);
                    reader.takeOver(first, eventSeq, EventSearch.timeNs(buffer, offset));
                    merge = new Merge(sources, listener, reader);
                }
            }

            // The venue has got its shards behind this follower's place, and it has missed that.
            private void beginAnew()
            {
                throw lost(Checkpoint.BEGINNING, first.reached().eventSeq());
            }

            @Override
            public void onBegin(final Checkpoint place)
            {
                listener.onBegin(place);
            }

            @Override
            public void onLost(final LostEvents lost)
            {
                if (null == reader)
                {
                    listener.onLost(lost);
                }
            }

            @Override
            public void onPurged(final PurgedEventsException purged)
            {
                listener.onPurged(purged);
            }

            @Override
            public boolean takesSnapshot()
            {
                return listener.takesSnapshot();
            }

            @Override
            public boolean bridgesPurge()
            {
                return listener.bridgesPurge();
            }

            @Override
            public void onSnapshot(final VenueSnapshot snapshot)
            {
                shards.onSnapshot(snapshot);
                listener.onSnapshot(snapshot);
            }

            @Override
            public void onStateChange(final FeedState state, final int node)
            {
                listener.onStateChange(state, node);
            }
        }
    }
}

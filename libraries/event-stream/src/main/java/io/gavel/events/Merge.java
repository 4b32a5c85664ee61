package io.gavel.events;

import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.MergedPlace;
import io.gavel.gateway.feed.PackedRecords;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.schema.AdminReportDecoder;
import io.gavel.schema.EventsMergedDecoder;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.SnapshotEpochDecoder;
import io.gavel.schema.SnapshotEpochEncoder;
import io.gavel.schema.SnapshotShardDecoder;
import io.gavel.venue.Epochs;
import io.gavel.venue.ShardMap;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Takes the events of several shards in their turns. An event's number is the count of all that were taken. */
final class Merge implements AutoCloseable
{
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int EVENTS_PER_POLL_MAX = 1_024;
    // Each merge is a command on shard 0. A follower asks for at most 200 a second, for all shards together.
    private static final long MERGE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** Events that were delivered have not happened, or the next ones are purged. */
    static final class Lost extends RuntimeException
    {
        private static final long serialVersionUID = 1L;

        /** Whether a follower may go on from an earlier place. */
        final transient Predicate<Checkpoint> isKept;

        Lost(final Predicate<Checkpoint> isKept)
        {
            this.isKept = isKept;
        }
    }

    private final ShardSources sources;
    private final EventListener listener;
    private final List<ShardReader> readers = new ArrayList<>();
    private final EventsMergedDecoder merged = new EventsMergedDecoder();
    private ShardMap map;
    // That of the events that were delivered.
    private int epoch;
    private long seq;
    private long exactAfterSeq;
    private boolean hasBegun;
    private boolean wantsSnapshots;
    // Null where it has changed.
    private Checkpoint reached;

    /** From a place in the one sequence, or from its beginning. */
    Merge(final ShardSources sources, final EventListener listener, final Checkpoint from, final ShardMap map)
    {
        this.sources = sources;
        this.listener = listener;
        this.map = map;
        hasBegun = null != from.merged();
        final MergedPlace place = hasBegun ? from.merged() : new MergedPlace(List.of(), 0);
        final long count =
            hasBegun ? place.parts().size() : map.shards().stream().filter((each) -> !each.isJoining()).count();
        seq = from.eventSeq();
        epoch = from.epoch();
        exactAfterSeq = place.exactAfterSeq();
        reached = from;
        while (readers.size() < count)
        {
            add(place.part(readers.size()), !hasBegun && listener.takesSnapshot());
        }
        if (hasBegun)
        {
            listener.onBegin(from);
        }
    }

    /** From the event by which a venue gets its first shard. */
    Merge(final ShardSources sources, final EventListener listener, final ShardReader first)
    {
        this.sources = sources;
        this.listener = listener;
        readers.add(first);
        seq = first.seq;
        epoch = first.epoch;
        hasBegun = true;
    }

    private void add(final MergedPlace.Part from, final boolean takesSnapshot)
    {
        final ShardReader reader = new ShardReader(readers.size(), from, takesSnapshot);
        readers.add(reader);
        reader.open(sources, false);
    }

    long seq()
    {
        return seq;
    }

    int poll()
    {
        int work = 0;
        for (int i = 0; i < readers.size(); i++)
        {
            work += poll(readers.get(i));
        }
        if (!followMap() || !hasBegun && !begin())
        {
            return work;
        }
        int delivered = 0;
        while (delivered < EVENTS_PER_POLL_MAX && deliverNext())
        {
            delivered++;
        }
        for (int i = 1; i < readers.size(); i++)
        {
            final ShardReader reader = readers.get(i);
            if (reader.hasEvent() && !reader.isMergeAsked && reader.seq >= reader.coveredSeq &&
                !readers.get(0).hasEvent() && System.nanoTime() - reader.nextMergeNs >= 0)
            {
                reader.isMergeAsked = true;
                reader.nextMergeNs = System.nanoTime() + MERGE_INTERVAL_NS * readers.size();
                sources.onUnmerged(i);
            }
        }

        return work + delivered;
    }

    private int poll(final ShardReader reader)
    {
        try
        {
            final int work = reader.poll(sources);
            if (hasBegun && null != reader.snapshot)
            {
                throw new Lost((place) -> false);
            }

            return work;
        }
        catch (final LostEventsException e)
        {
            final long keptSeq = e.lost().keptSeq();
            if (keptSeq < reader.seq)
            {
                throw new Lost((place) -> place.merged().part(reader.shardId).place().eventSeq() <= keptSeq);
            }
            reader.open(sources, wantsSnapshots && !hasBegun);

            return 1;
        }
    }

    // False while the map is older than what was delivered.
    private boolean followMap()
    {
        final ShardMap newest = sources.map();
        if (null == newest || !newest.isSharded() && readers.size() < 2)
        {
            // A shard that was being added may have been taken back. Shard 0's own epochs count then.
            map = null == newest ? null : new ShardMap(0, List.of(), Epochs.NONE);

            return null != map;
        }
        if (newest.isSharded() && newest.merged().current() < epoch)
        {
            // A node that is behind tells such a map. After a loss comes a newer epoch, or shard 0's feed notices it.
            return false;
        }
        if (!newest.isSharded() || newest.merged().current() != epoch && newest.merged().keptSeq(epoch, 0) < seq)
        {
            throw new Lost(
                (place) -> newest.isSharded() && place.eventSeq() <= newest.merged().keptSeq(place.epoch(), 0));
        }
        map = newest;
        if (newest.merged().current() > epoch)
        {
            epoch = newest.merged().current();
            reached = hasBegun ? null : reached;
            // What was read ahead of a restored shard may be lost.
            readers.stream().limit(hasBegun ? newest.count() : 0).skip(1)
                .filter((each) -> each.epoch < newest.shards().get(each.shardId).epoch())
                .forEach((each) -> each.open(sources, false));
        }

        return true;
    }

    // All shards begin with their first event, or all with a snapshot, as far as they have one.
    private boolean begin()
    {
        if (readers.stream().anyMatch((each) -> null == each.snapshot && !each.hasEvent()))
        {
            return false;
        }
        final boolean hasSnapshot = readers.stream().anyMatch((each) -> null != each.snapshot);
        if (hasSnapshot && !wantsSnapshots)
        {
            wantsSnapshots = true;
            readers.stream().filter((each) -> null == each.snapshot).forEach((each) -> each.open(sources, true));

            return false;
        }
        hasBegun = true;
        reached = null;
        if (hasSnapshot)
        {
            listener.onSnapshot(joinSnapshots());
        }
        listener.onBegin(reached());

        return true;
    }

    // The restores of the one sequence, and then each shard's records without its own.
    private VenueSnapshot joinSnapshots()
    {
        final List<DirectBuffer> records = new PackedRecords();
        for (final Epochs.Restore restore : map.merged().restores())
        {
            records.add(new UnsafeBuffer(new byte[BODY + SnapshotEpochEncoder.BLOCK_LENGTH]));
            new SnapshotEpochEncoder()
                .wrapAndApplyHeader((UnsafeBuffer)records.get(records.size() - 1), 0, new MessageHeaderEncoder())
                .epoch(restore.epoch()).afterSeq(restore.afterSeq());
        }
        if (null != readers.get(0).snapshot)
        {
            new TypedEvents().on(new SnapshotShardDecoder(), (shard) ->
            {
                if (shard.shardId() > 0 && shard.mergedSeq() > 0)
                {
                    cover(shard.shardId(), shard.mergedSeq(), shard.mergedEpoch());
                }
            }).onSnapshot(readers.get(0).snapshot);
        }
        for (final ShardReader reader : readers)
        {
            seq += reader.seq;
            if (null != reader.snapshot)
            {
                reader.snapshot.records().stream().filter((each) ->
                    SnapshotEpochDecoder.TEMPLATE_ID != new MessageHeaderDecoder().wrap(each, 0).templateId())
                    .forEach(records::add);
                reader.snapshot = null;
            }
        }
        exactAfterSeq = Long.MAX_VALUE;

        return new VenueSnapshot(reached(), records);
    }

    private void cover(final int shardId, final long upToSeq, final int ofEpoch)
    {
        while (readers.size() <= shardId)
        {
            add(MergedPlace.Part.BEGINNING, false);
        }
        readers.get(shardId).coveredSeq = upToSeq;
        readers.get(shardId).coveredEpoch = ofEpoch;
    }

    private boolean deliverNext()
    {
        boolean isExact = true;
        for (int i = 1; i < readers.size(); i++)
        {
            final ShardReader reader = readers.get(i);
            if (reader.seq < reader.coveredSeq && reader.epoch <= reader.coveredEpoch)
            {
                return reader.hasEvent() && deliverCovered(reader);
            }
            isExact &= reader.seq == reader.coveredSeq && reader.epoch <= reader.coveredEpoch;
        }
        if (isExact && Long.MAX_VALUE == exactAfterSeq)
        {
            exactAfterSeq = seq;
            reached = null;
        }

        return readers.get(0).hasEvent() && deliverOwn(readers.get(0));
    }

    private boolean deliverCovered(final ShardReader reader)
    {
        final int beginningEpoch = reader.beginningEpoch();
        if (beginningEpoch <= reader.coveredEpoch)
        {
            deliver(reader);

            return true;
        }
        // A restore has lost the rest of what was covered. What follows has other numbers, and so needs another epoch.
        if (map.shards().get(reader.shardId).epoch() < beginningEpoch)
        {
            if (!reader.isMergeAsked)
            {
                reader.isMergeAsked = true;
                sources.onUnmerged(reader.shardId);
            }

            return false;
        }
        reader.coveredSeq = reader.seq;
        reached = null;

        return true;
    }

    private boolean deliverOwn(final ShardReader first)
    {
        final boolean isMerge = EventsMergedDecoder.TEMPLATE_ID == first.header().templateId();
        if (isMerge)
        {
            merged.wrapAndApplyHeader(first.buffer, first.offset(), first.header());
        }
        if (isMerge ? merged.shardId() >= map.shards().size() || merged.mergedEpoch() > epoch :
            map.isSharded() && first.beginningEpoch() > epoch)
        {
            return false;
        }
        if (isMerge)
        {
            cover(merged.shardId(), merged.upToSeq(), merged.epoch());
        }
        epoch = Math.max(epoch, first.beginningEpoch());
        deliver(first);

        return true;
    }

    private void deliver(final ShardReader reader)
    {
        final int offset = reader.offset();
        final int length = reader.length();
        final int templateId = reader.header().templateId();
        final int epochOffset =
            ExecutionReportDecoder.TEMPLATE_ID == templateId ? ExecutionReportDecoder.epochEncodingOffset() :
            AdminReportDecoder.TEMPLATE_ID == templateId ? AdminReportDecoder.epochEncodingOffset() : Integer.MAX_VALUE;
        if (epochOffset < reader.header().blockLength() && map.isSharded())
        {
            reader.buffer.putInt(offset + BODY + epochOffset, map.merged().epochOf(seq + 1), ByteOrder.LITTLE_ENDIAN);
        }
        reader.take(++seq);
        reached = null;
        listener.onEvent(templateId, reader.buffer, offset, length, seq);
    }

    Checkpoint reached()
    {
        if (null == reached)
        {
            final MergedPlace place = new MergedPlace(readers.stream().map(ShardReader::part).toList(), exactAfterSeq);
            final Checkpoint own = place.part(0).place();
            reached = new Checkpoint(seq, own.position(), own.timeNs(), own.venueId(), epoch, place);
        }

        return reached;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(readers);
    }
}

package io.gavel.events;

import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.EventSearch;
import io.gavel.gateway.feed.MergedPlace;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.gateway.projection.Projection;
import io.gavel.schema.EpochBeganDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Queue;

/** Reads one shard's events ahead, and keeps them until it is their turn. */
final class ShardReader implements EventListener, AutoCloseable
{
    private static final int SEQ_OFFSET =
        MessageHeaderDecoder.ENCODED_LENGTH + EpochBeganDecoder.eventSeqEncodingOffset();
    private static final int AHEAD_BYTES_MAX = 4 << 20;

    final int shardId;
    /** The events that wait, each behind its length. */
    final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    /** The last event that was taken. */
    long seq;
    int epoch;
    long coveredSeq;
    int coveredEpoch;
    /** What it was given to begin with; else null. */
    VenueSnapshot snapshot;
    /** Whether a merge was asked for the events that wait. */
    boolean isMergeAsked;
    /** Before this time, no further merge is asked for. */
    long nextMergeNs = System.nanoTime();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final boolean takesSnapshot;
    // The places that the stream has reached among the events that wait.
    private final Queue<Checkpoint> laterPlaces = new ArrayDeque<>();
    private Projection.Stream stream;
    // A place at or before the batch of the first event that waits. While none waits, it is that of the last one taken.
    private Checkpoint place;
    private long timeNs;
    private long toldSeq;
    private int head;
    private int end;

    ShardReader(final int shardId, final MergedPlace.Part from, final boolean takesSnapshot)
    {
        this.shardId = shardId;
        this.takesSnapshot = takesSnapshot;
        coveredSeq = from.coveredSeq();
        coveredEpoch = from.coveredEpoch();
        begin(from.place());
    }

    private void begin(final Checkpoint from)
    {
        dropWaiting();
        place = from;
        seq = from.eventSeq();
        epoch = from.epoch();
        timeNs = from.timeNs();
    }

    /** Begins, or begins again, behind the last event that was taken. */
    void open(final ShardSources sources, final boolean wantsSnapshot)
    {
        final Checkpoint from = part().place();
        close();
        begin(from);
        stream = sources.open(shardId, from, this, wantsSnapshot);
    }

    /** Goes on with a stream that somebody else has read up to an event, which is the one being delivered. */
    void takeOver(final Projection.Stream opened, final long eventSeq, final long eventTimeNs)
    {
        stream = opened;
        begin(opened.reached());
        seq = eventSeq;
        timeNs = eventTimeNs;
    }

    /** Reads on while there is room. Shard 0's events need no merge, so they are read only as they are taken. */
    int poll(final ShardSources sources)
    {
        makeRoom();
        if (0 == shardId)
        {
            return hasEvent() ? 0 : stream.poll();
        }
        final int endBefore = end;
        final boolean isFull = end - head >= AHEAD_BYTES_MAX;
        final int work = isFull ? 0 : stream.poll();
        final Checkpoint reached = stream.reached();
        if (end > endBefore)
        {
            laterPlaces.add(reached);
        }
        final long readSeq = isFull ? Long.MAX_VALUE : reached.eventSeq();
        if (readSeq != toldSeq)
        {
            toldSeq = readSeq;
            sources.onRead(shardId, readSeq);
        }

        return work;
    }

    private void makeRoom()
    {
        while (!laterPlaces.isEmpty() && laterPlaces.element().eventSeq() <= seq)
        {
            place = laterPlaces.remove();
        }
        if (!hasEvent())
        {
            final Checkpoint reached = stream.reached();
            place = reached.eventSeq() == seq ? reached : place;
        }
        if (head >= end - head)
        {
            System.arraycopy(buffer.byteArray(), head, buffer.byteArray(), 0, end - head);
            end -= head;
            head = 0;
        }
    }

    private void dropWaiting()
    {
        laterPlaces.clear();
        head = end;
        isMergeAsked = false;
    }

    @Override
    public void onLost(final LostEvents lost)
    {
        dropWaiting();
    }

    @Override
    public void onEvent(
        final int templateId, final DirectBuffer event, final int offset, final int length, final long eventSeq)
    {
        if (eventSeq > seq)
        {
            buffer.putInt(end, length);
            buffer.putBytes(end + Integer.BYTES, event, offset, length);
            end += Integer.BYTES + length;
        }
    }

    @Override
    public boolean takesSnapshot()
    {
        return takesSnapshot && 0 == seq;
    }

    @Override
    public boolean bridgesPurge()
    {
        return true;
    }

    @Override
    public void onSnapshot(final VenueSnapshot given)
    {
        snapshot = given;
        begin(given.place());
    }

    boolean hasEvent()
    {
        return head < end;
    }

    /** Of the next event. */
    int offset()
    {
        return head + Integer.BYTES;
    }

    int length()
    {
        return buffer.getInt(head);
    }

    MessageHeaderDecoder header()
    {
        return header.wrap(buffer, offset());
    }

    /** The epoch that the next event begins; else 0. */
    int beginningEpoch()
    {
        return EpochBeganDecoder.TEMPLATE_ID != header().templateId() ? 0 :
            new EpochBeganDecoder().wrapAndApplyHeader(buffer, offset(), header).epoch();
    }

    /** Gives the next event another number, and counts it as taken. It stays in the buffer until the next poll. */
    void take(final long newSeq)
    {
        epoch = Math.max(epoch, beginningEpoch());
        seq++;
        timeNs = EventSearch.timeNs(buffer, offset());
        buffer.putLong(offset() + SEQ_OFFSET, newSeq, ByteOrder.LITTLE_ENDIAN);
        head = offset() + length();
        isMergeAsked = false;
    }

    MergedPlace.Part part()
    {
        return new MergedPlace.Part(
            place.eventSeq() == seq && place.epoch() == epoch ? place :
            new Checkpoint(seq, place.position(), timeNs, place.venueId(), epoch), coveredSeq, coveredEpoch);
    }

    @Override
    public void close()
    {
        CloseHelper.close(stream);
        stream = null;
    }
}

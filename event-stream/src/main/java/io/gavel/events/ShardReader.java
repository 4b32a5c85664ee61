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

/** Reads one shard's events a little ahead, and keeps them until it is their turn. */
final class ShardReader implements EventListener, AutoCloseable
{
    private static final int SEQ_OFFSET =
        MessageHeaderDecoder.ENCODED_LENGTH + EpochBeganDecoder.eventSeqEncodingOffset();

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
    private Projection.Stream stream;
    // A place at or before the batch of the first event that waits. While none waits, it is that of the last one taken.
    private Checkpoint place;
    private long timeNs;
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

    /** Reads on once all that it had read is taken. */
    int poll()
    {
        if (hasEvent())
        {
            return 0;
        }
        final Checkpoint reached = stream.reached();
        place = reached.eventSeq() == seq ? reached : place;
        head = 0;
        end = 0;
        isMergeAsked = false;

        return stream.poll();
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
        head = 0;
        end = 0;
    }
}

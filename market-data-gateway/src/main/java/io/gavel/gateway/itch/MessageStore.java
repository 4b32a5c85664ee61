package io.gavel.gateway.itch;

import io.gavel.itch.ItchEncoder;
import io.gavel.itch.ItchType;
import io.gavel.itch.MoldUdp64;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static io.gavel.itch.MoldUdp64.HEADER_LENGTH;
import static io.gavel.itch.MoldUdp64.PREFIX_LENGTH;

/**
 * The newest messages, as packets carry them, in a chain of segments. It holds all that is unsent, and as much of the
 * rest as its size allows. Once it is full it uses its oldest segment again. For one thread.
 */
final class MessageStore implements MessageSink
{
    private static final int SEGMENT_LENGTH = 64 * 1024;

    private final ItchEncoder encoder = new ItchEncoder();
    private final long segmentsMax;
    private Segment oldest;
    private Segment newest;
    private long segments;
    // Where the first unsent message is, or will be.
    private Segment sending;
    private int sendingIndex;
    private long sendingSequence;
    private long unsentBytes;

    /** Consecutive messages of one session. */
    private static final class Segment
    {
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[SEGMENT_LENGTH]);
        Segment older;
        Segment newer;
        String session;
        long firstSequence;
        long nextSequence;
        int length;
    }

    MessageStore(final long bytesMax)
    {
        segmentsMax = bytesMax / SEGMENT_LENGTH;
    }

    /** Forgets all messages. The session is null if there is none yet. */
    void reset(final String session, final long nextSequence)
    {
        oldest = null;
        newest = null;
        sending = null;
        segments = 0;
        beginSession(session, nextSequence);
        skipUnsent();
    }

    /** The messages from now on are of this session. */
    void beginSession(final String session, final long nextSequence)
    {
        Segment segment = null;
        for (; segments >= segmentsMax && oldest != sending; segments--)
        {
            segment = oldest;
            oldest = segment.newer;
            oldest.older = null;
        }
        segment = null == segment ? new Segment() : segment;
        segment.older = newest;
        segment.newer = null;
        segment.session = session;
        segment.firstSequence = nextSequence;
        segment.nextSequence = nextSequence;
        segment.length = 0;
        if (null == newest)
        {
            oldest = segment;
        }
        else
        {
            newest.newer = segment;
        }
        newest = segment;
        segments++;
    }

    @Override
    public ItchEncoder append(final ItchType type, final int locate, final long timestampNs)
    {
        final int length = PREFIX_LENGTH + type.length();
        if (newest.length + length > SEGMENT_LENGTH)
        {
            beginSession(newest.session, newest.nextSequence);
        }
        final int index = newest.length;
        newest.length += length;
        newest.nextSequence++;
        unsentBytes += length;
        MoldUdp64.putMessageLength(newest.bytes, index, type.length());
        return encoder.wrap(newest.bytes, index + PREFIX_LENGTH, type, locate, timestampNs);
    }

    long unsentBytes()
    {
        return unsentBytes;
    }

    /** Treats every message as sent. */
    void skipUnsent()
    {
        sending = newest;
        sendingIndex = newest.length;
        sendingSequence = newest.nextSequence;
        unsentBytes = 0;
    }

    /**
     * Writes the next packet of unsent messages, of which there must be some, or the end of the session before them.
     *
     * @return the packet's length.
     */
    int nextPacket(final MutableDirectBuffer packet)
    {
        while (sendingIndex == sending.length)
        {
            final boolean isEnd = !sending.newer.session.equals(sending.session) &&
                putSignal(packet, MoldUdp64.END_OF_SESSION);
            sending = sending.newer;
            sendingIndex = 0;
            sendingSequence = sending.firstSequence;
            if (isEnd)
            {
                return HEADER_LENGTH;
            }
        }
        final int length = fill(packet, sending, sendingIndex, sendingSequence, Integer.MAX_VALUE);
        sendingIndex += length - HEADER_LENGTH;
        unsentBytes -= length - HEADER_LENGTH;
        sendingSequence += MoldUdp64.count(packet);
        return length;
    }

    /** Writes a heartbeat or an end of session behind what has been sent. Returns false if there is no session. */
    boolean putSignal(final MutableDirectBuffer packet, final int count)
    {
        if (null != sending.session)
        {
            MoldUdp64.putHeader(packet, sending.session, sendingSequence, count);
        }
        return null != sending.session;
    }

    /** Writes one packet with the first messages that a request names. Returns its length, or 0 if none is here. */
    int answer(final DirectBuffer request, final MutableDirectBuffer packet)
    {
        final long sequence = MoldUdp64.sequence(request);
        for (Segment segment = newest; null != segment; segment = segment.older)
        {
            if (sequence >= segment.firstSequence && sequence < segment.nextSequence &&
                MoldUdp64.isOfSession(request, segment.session))
            {
                int index = 0;
                for (long skipped = segment.firstSequence; skipped < sequence; skipped++)
                {
                    index = behind(segment, index);
                }
                return fill(packet, segment, index, sequence, MoldUdp64.count(request));
            }
        }
        return 0;
    }

    private static int fill(
        final MutableDirectBuffer packet, final Segment segment, final int from, final long sequence, final int most)
    {
        final int limit = Math.min(segment.length, from + MoldUdp64.PACKET_LENGTH_MAX - HEADER_LENGTH);
        int to = from;
        int count = 0;
        for (; count < most && to < limit; count++)
        {
            final int behind = behind(segment, to);
            if (behind > limit)
            {
                break;
            }
            to = behind;
        }
        MoldUdp64.putHeader(packet, segment.session, sequence, count);
        packet.putBytes(HEADER_LENGTH, segment.bytes, from, to - from);
        return HEADER_LENGTH + to - from;
    }

    private static int behind(final Segment segment, final int index)
    {
        return index + PREFIX_LENGTH + MoldUdp64.messageLength(segment.bytes, index);
    }
}

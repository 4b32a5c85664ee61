package io.gavel.engine.capacity;

import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.NodeNoticeDecoder;
import io.gavel.schema.NodeNoticeEncoder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;

/**
 * What the leader says of its machine. The state machine may not look at a heap or a disk, so it learns of them by the
 * log. The leader drops each message of a client for which {@link #isNotice} holds.
 *
 * @param capacityMaxBytes   the most that the leader's heap holds.
 * @param firstCapacityBytes what a venue gets that has no capacity yet.
 * @param restoreNumber      of the restore that made the leader's files, or {@link #NO_RESTORE}.
 */
public record NodeNotice(long capacityMaxBytes, long firstCapacityBytes, boolean isDiskFull, int restoreNumber)
{
    /** The restore number of a leader whose files no restore has made. */
    public static final int NO_RESTORE = 0;

    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    // That of the first version: later ones may be longer.
    private static final int LENGTH_MIN =
        HEADER + NodeNoticeDecoder.diskFullEncodingOffset() + NodeNoticeDecoder.diskFullEncodingLength();
    private static final int IDS = NodeNoticeDecoder.SCHEMA_ID << Short.SIZE | NodeNoticeDecoder.TEMPLATE_ID;
    private static final long NO_CLIENT_SEQ = -1;

    public static boolean isNotice(final DirectBuffer buffer, final int offset, final int length)
    {
        return length >= LENGTH_MIN &&
            IDS == buffer.getInt(offset + MessageHeaderDecoder.templateIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN) &&
            NO_CLIENT_SEQ == buffer.getLong(offset + HEADER, ByteOrder.LITTLE_ENDIAN);
    }

    /** Reads a message for which {@link #isNotice} holds. */
    public static NodeNotice decode(final DirectBuffer buffer, final int offset, final int length)
    {
        final NodeNoticeDecoder notice =
            new NodeNoticeDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
        return new NodeNotice(notice.capacityMaxBytes(), notice.firstCapacityBytes(), 0 != notice.diskFull(),
            length < LENGTH_MIN + NodeNoticeDecoder.restoreNumberEncodingLength() ? 0 : notice.restoreNumber());
    }

    /** The message, which fills the buffer. */
    public DirectBuffer encode()
    {
        final MutableDirectBuffer buffer = new UnsafeBuffer(new byte[HEADER + NodeNoticeEncoder.BLOCK_LENGTH]);
        new NodeNoticeEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).clientSeq(NO_CLIENT_SEQ)
            .capacityMaxBytes(capacityMaxBytes).firstCapacityBytes(firstCapacityBytes)
            .diskFull((short)(isDiskFull ? 1 : 0)).restoreNumber(restoreNumber);
        return buffer;
    }

    /** Whether the state does not say this yet. */
    public boolean isNewsTo(final Capacity capacity)
    {
        return 0 == capacity.bytes() || capacityMaxBytes != capacity.leaderMaxBytes() ||
            isDiskFull != capacity.isDiskFull();
    }

    public void applyTo(final Capacity capacity)
    {
        capacity.onLeader(capacityMaxBytes, isDiskFull);
        if (0 == capacity.bytes())
        {
            capacity.bytes(firstCapacityBytes);
        }
    }
}

package io.gavel.cluster.storage;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * The last message of a recording before a position. Entries of the log and batches of events carry their time, so two
 * recordings that have the same one at the same place have the same history up to there.
 *
 * @param position  where it begins.
 * @param fragments those that begin before the position that was asked for.
 */
public record LastMessage(long position, List<Fragment> fragments)
{
    /** One frame's payload, and the position behind the frame. */
    public record Fragment(long end, ByteBuffer payload)
    {
        /** Copies the bytes. */
        public static Fragment of(final long end, final DirectBuffer buffer, final int offset, final int length)
        {
            final byte[] payload = new byte[length];
            buffer.getBytes(offset, payload);
            return new Fragment(end, ByteBuffer.wrap(payload));
        }
    }

    /**
     * Reads it. The archive may be recording behind the position.
     *
     * @throws FaultException where the recording is damaged.
     */
    public static LastMessage before(final NodeFiles files, final Recording recording, final long end)
    {
        // No message reaches from one term into the next.
        long position = Math.max(recording.startPosition(), end - 1 & -(long)recording.termBufferLength());
        final List<Fragment> fragments = new ArrayList<>();
        try (FrameReader frames = new FrameReader(files.archive(), recording, position, end, FaultException::raise))
        {
            while (frames.next())
            {
                if (frames.isPadding())
                {
                    continue;
                }
                if (frames.isBegin())
                {
                    position = frames.framePosition();
                    fragments.clear();
                }
                fragments.add(
                    Fragment.of(frames.position(), frames.buffer(), frames.payloadOffset(), frames.payloadLength()));
            }
        }
        return new LastMessage(position, fragments);
    }
}

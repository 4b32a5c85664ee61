package io.gavel.gateway.republish;

import org.agrona.BitUtil;

import java.util.Arrays;
import java.util.List;

/**
 * The newest frames of a topic, copied into one ring of bytes. As arrays of their own they would outlive the young
 * generation, and each collection would stop the stream to copy them.
 */
final class RecentFrames
{
    static final int FRAMES_MAX = 128;
    static final int BYTES_MAX = 32 * 1024;

    private final char[] lengths = new char[FRAMES_MAX];
    // Its length is a power of two.
    private byte[] ring = new byte[1];
    private int ringEnd;
    private int lengthsEnd;
    private int count;
    private int bytes;

    int size()
    {
        return count;
    }

    void clear()
    {
        count = 0;
        bytes = 0;
    }

    /** Drops the oldest to make room. A frame that is too long to be kept drops all. */
    void add(final byte[] frame)
    {
        if (frame.length > BYTES_MAX)
        {
            clear();
            return;
        }
        while (FRAMES_MAX == count || bytes + frame.length > BYTES_MAX)
        {
            bytes -= length(count--);
        }
        if (bytes + frame.length > ring.length)
        {
            ring = Arrays.copyOf(copy(bytes, bytes), BitUtil.findNextPositivePowerOfTwo(bytes + frame.length));
            ringEnd = bytes;
        }
        final int first = Math.min(frame.length, ring.length - ringEnd);
        System.arraycopy(frame, 0, ring, ringEnd, first);
        System.arraycopy(frame, first, ring, 0, frame.length - first);
        ringEnd = (ringEnd + frame.length) & (ring.length - 1);
        lengths[lengthsEnd] = (char)frame.length;
        lengthsEnd = (lengthsEnd + 1) % FRAMES_MAX;
        count++;
        bytes += frame.length;
    }

    /** Copies of the newest frames, at most {@link #size()}, oldest first. */
    List<byte[]> newest(final int wanted)
    {
        final byte[][] frames = new byte[wanted][];
        int bytesBack = 0;
        for (int age = 1; age <= wanted; age++)
        {
            bytesBack += length(age);
            frames[wanted - age] = copy(bytesBack, length(age));
        }
        return List.of(frames);
    }

    /** The newest frame has the age 1. */
    private int length(final int age)
    {
        return lengths[Math.floorMod(lengthsEnd - age, FRAMES_MAX)];
    }

    private byte[] copy(final int bytesBack, final int length)
    {
        final int from = (ringEnd - bytesBack) & (ring.length - 1);
        final int first = Math.min(length, ring.length - from);
        final byte[] copy = Arrays.copyOfRange(ring, from, from + length);
        System.arraycopy(ring, 0, copy, first, length - first);
        return copy;
    }
}

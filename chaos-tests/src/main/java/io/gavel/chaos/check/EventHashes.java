package io.gavel.chaos.check;

import org.agrona.DirectBuffer;
import org.agrona.collections.LongArrayList;

import java.util.stream.IntStream;

/** A hash of the bytes of each of a run of events, by which two nodes are compared event by event. */
final class EventHashes
{
    private static final long PRIME = 0x100000001B3L;
    private static final long BASIS = 0xCBF29CE484222325L;

    private final long firstEventSeq;
    private final LongArrayList hashes = new LongArrayList();

    EventHashes(final long firstEventSeq)
    {
        this.firstEventSeq = firstEventSeq;
    }

    void add(final DirectBuffer buffer, final int offset, final int length, final long eventSeq)
    {
        final long expected = firstEventSeq + hashes.size();
        if (eventSeq != expected)
        {
            throw new IllegalStateException("expected event " + expected + ", actual=" + eventSeq);
        }
        hashes.addLong(of(buffer, offset, length));
    }

    /** The hash of one event. */
    static long of(final DirectBuffer buffer, final int offset, final int length)
    {
        long hash = BASIS ^ length;
        int i = 0;
        for (; i + Long.BYTES <= length; i += Long.BYTES)
        {
            hash = (hash ^ buffer.getLong(offset + i)) * PRIME;
            hash ^= hash >>> 31;
        }
        for (; i < length; i++)
        {
            hash = (hash ^ buffer.getByte(offset + i)) * PRIME;
        }
        return hash;
    }

    /** How many events. */
    int size()
    {
        return hashes.size();
    }

    /** The first event that differs; -1 where none does. */
    long firstDifference(final EventHashes other)
    {
        final int common = Math.min(hashes.size(), other.hashes.size());
        return IntStream.range(0, common).filter(i -> hashes.getLong(i) != other.hashes.getLong(i))
            .mapToLong(i -> firstEventSeq + i).findFirst()
            .orElse(hashes.size() == other.hashes.size() ? -1 : firstEventSeq + common);
    }
}

package io.gavel.engine.participant;

import io.gavel.engine.table.Words;

import java.util.Arrays;

/** The last records of a sequence that begins with 1: as many as fit, each of the same length. */
abstract class Window
{
    private static final int CAPACITY_INITIAL = 16;
    private static final int LINE_BYTES = 64;

    private final int recordLength;
    private final int readAheadBytes;
    // Record n is at n less 1 modulo the capacity, which doubles up to its most before any is written over.
    byte[] records = {};
    private int capacity;
    private int capacityMax;
    // The records up to this one are gone, even if they would fit now.
    private long dropped;
    private long last;
    private int nextAt;
    // Invariant: a whole number of records lies between nextAt and this, all of them in the array.
    private int readEnd;
    // Keeps the compiler from leaving the reads out. It has no meaning.
    private long readSum;

    Window(final int capacityMax, final int recordLength, final int readAheadRecords)
    {
        readAheadBytes = readAheadRecords * recordLength;
        this.capacityMax = capacityMax;
        this.recordLength = recordLength;
        resize(CAPACITY_INITIAL);
    }

    /** The newest record: 0 before the first. */
    public final long last()
    {
        return last;
    }

    /** The oldest record that is kept: 1 or more; above {@link #last()} where there is none. */
    public final long first()
    {
        return Math.max(dropped, last - capacityMax) + 1;
    }

    /** The most records that it keeps. */
    public final int capacityMax()
    {
        return capacityMax;
    }

    /** From now on it keeps so many records, a power of two. */
    void keepAtMost(final int count)
    {
        records = moved(records, recordLength, count);
        dropped = first() - 1;
        capacity = count;
        capacityMax = count;
        nextAt = at(last + 1);
        readEnd = nextAt;
    }

    /** Copies what an array has of the newest records into one for so many records. */
    final byte[] moved(final byte[] from, final int length, final int count)
    {
        final byte[] whole = Arrays.copyOf(from, capacity * length);
        final byte[] to = new byte[count * length];
        for (long seq = Math.max(first(), last - count + 1); seq <= last; seq++)
        {
            System.arraycopy(whole, at(seq) / recordLength * length, to, ((int)seq - 1 & count - 1) * length, length);
        }
        return to;
    }

    /** The event of a record that is kept. */
    abstract long eventSeq(long seq);

    /** The newest record that is kept and no later than an event; 0 where there is none. */
    public final long lastUpTo(final long eventSeq)
    {
        long seq = last;
        while (seq >= first() && eventSeq(seq) > eventSeq)
        {
            seq--;
        }
        return seq < first() ? 0 : seq;
    }

    /** Where a record is that is kept. */
    final int at(final long seq)
    {
        return ((int)seq - 1 & capacity - 1) * recordLength;
    }

    /** Where the next record goes. The array has room for all of it there. */
    final int next()
    {
        if (nextAt == readEnd)
        {
            makeRoom();
        }
        final int at = nextAt;
        nextAt = at + recordLength;
        last++;
        return at;
    }

    // Each record goes to memory that has left the caches. Waiting for that of many records at once costs less.
    private void makeRoom()
    {
        if (last == capacity && capacity < capacityMax)
        {
            resize(capacity * 2);
        }
        nextAt = at(last + 1);
        final byte[] bytes = records;
        readEnd = Math.min(bytes.length, nextAt + readAheadBytes);
        long sum = 0;
        for (int at = readEnd - Long.BYTES; at >= nextAt; at -= LINE_BYTES)
        {
            sum ^= Words.get(bytes, at);
        }
        readSum = sum;
    }

    /** Starts behind a record, so that the next one is the first that a snapshot has. */
    final void restore(final long seq)
    {
        if (seq > 0)
        {
            resize(capacityMax);
        }
        last = seq;
        dropped = seq;
        nextAt = at(seq + 1);
        readEnd = nextAt;
    }

    private void resize(final int newCapacity)
    {
        capacity = newCapacity;
        records = Arrays.copyOf(records, newCapacity * recordLength);
    }
}

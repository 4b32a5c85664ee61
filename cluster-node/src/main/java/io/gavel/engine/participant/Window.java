package io.gavel.engine.participant;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** The last records of a sequence that begins with 1: as many as fit, each of the same length. */
abstract class Window
{
    private static final int CAPACITY_INITIAL = 16;

    static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final int capacityMax;
    private final int recordLength;
    // Record n is at n less 1 modulo the capacity, which doubles up to its most before any is written over.
    byte[] records = {};
    private int capacity;
    private long last;

    Window(final int capacityMax, final int recordLength)
    {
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
        return Math.max(1, last - capacityMax + 1);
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

    /** Where the next record goes. */
    final int next()
    {
        if (last == capacity && capacity < capacityMax)
        {
            resize(capacity * 2);
        }
        return at(++last);
    }

    /** Starts behind a record, so that the next one is the first that a snapshot has. */
    final void restore(final long seq)
    {
        if (seq > 0)
        {
            resize(capacityMax);
        }
        last = seq;
    }

    private void resize(final int newCapacity)
    {
        capacity = newCapacity;
        records = Arrays.copyOf(records, newCapacity * recordLength);
    }
}

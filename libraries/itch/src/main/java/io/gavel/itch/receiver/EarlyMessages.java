package io.gavel.itch.receiver;

import io.gavel.itch.ItchType;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;

/** Messages that came before their turn, in a ring by sequence. One that is overwritten is fetched again. */
final class EarlyMessages
{
    static final int CAPACITY = 1 << 16;

    // A longer message is cut to this length, which no type has either.
    private static final int SLOT_LENGTH = ItchType.LENGTH_MAX + 1;

    private final UnsafeBuffer slots = new UnsafeBuffer(new byte[CAPACITY * SLOT_LENGTH]);
    private final long[] sequences = new long[CAPACITY];
    private final byte[] lengths = new byte[CAPACITY];

    void put(final long sequence, final DirectBuffer packet, final int offset, final int length)
    {
        sequences[slot(sequence)] = sequence;
        lengths[slot(sequence)] = (byte)Math.min(length, SLOT_LENGTH);
        slots.putBytes(offset(sequence), packet, offset, length(sequence));
    }

    boolean has(final long sequence)
    {
        return sequences[slot(sequence)] == sequence;
    }

    DirectBuffer buffer()
    {
        return slots;
    }

    int offset(final long sequence)
    {
        return slot(sequence) * SLOT_LENGTH;
    }

    int length(final long sequence)
    {
        return lengths[slot(sequence)];
    }

    void clear()
    {
        Arrays.fill(sequences, 0);
    }

    private static int slot(final long sequence)
    {
        return (int)sequence & (CAPACITY - 1);
    }
}

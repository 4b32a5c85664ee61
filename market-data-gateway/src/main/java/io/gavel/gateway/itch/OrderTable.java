package io.gavel.gateway.itch;

import java.util.Arrays;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * The orders that the feed shows, by id. They lie in the slots of the hash table itself, so that an event waits for
 * memory once, and a copy is quick. For one thread.
 */
final class OrderTable
{
    /** What {@link #find} returns for an order that is not shown. */
    static final int NONE = -1;

    private static final int WORDS = 4;
    private static final int ORDER_ID = 0;
    // Invariant: it is 0 exactly in the free slots. Within a price level, references rise in the order of the queue.
    private static final int REFERENCE = 1;
    // From the highest bit down: locate (16 bits), whether it buys (1) and price field (32).
    private static final int LEVEL = 2;
    private static final int SHARES = 3;
    private static final int SIDE_SHIFT = Integer.SIZE;
    private static final int LOCATE_SHIFT = SIDE_SHIFT + 1;
    // A venue has at most 2^24 orders.
    private static final int RANK_BITS = 25;
    private static final int SLOTS_INITIAL = 16;
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    // Invariant: at most half of the slots are used, and none is free between an order and its home. A copy is full.
    private long[] words = new long[SLOTS_INITIAL * WORDS];
    private int size;

    /** A copy to read by its slots. It finds no order by id. */
    OrderTable copy()
    {
        final OrderTable copy = new OrderTable();
        copy.words = new long[size * WORDS];
        for (int slot = 0; copy.size < size; slot++)
        {
            copy.put(copy.size, words, slot);
            copy.size += isFree(slot) ? 0 : 1;
        }
        return copy;
    }

    /** Adds an order that is not here, and returns its slot. The reference is above 0. */
    int add(
        final long orderId,
        final long reference,
        final int locate,
        final boolean isBuy,
        final long priceField,
        final long shares)
    {
        if (2 * ++size > capacity())
        {
            grow();
        }
        final int slot = search(orderId);
        words[slot * WORDS + ORDER_ID] = orderId;
        words[slot * WORDS + LEVEL] = (long)locate << LOCATE_SHIFT | (isBuy ? 1L : 0L) << SIDE_SHIFT | priceField;
        words[slot * WORDS + SHARES] = shares;
        reference(slot, reference);
        return slot;
    }

    /** The heap that a copy takes, with the arrays that sort it. */
    long copyBytes()
    {
        return (long)size * (WORDS + 2) * Long.BYTES;
    }

    /** An order's slot, which holds until an order comes or goes. */
    int find(final long orderId)
    {
        final int slot = search(orderId);
        return isFree(slot) ? NONE : slot;
    }

    /** Sets what is left of an order, which goes if that is 0. */
    void leave(final int slot, final long shares)
    {
        words[slot * WORDS + SHARES] = shares;
        if (0 == shares)
        {
            remove(slot);
        }
    }

    // Each order behind the gap moves into it, unless that is before its home.
    private void remove(final int slot)
    {
        final int mask = capacity() - 1;
        int gap = slot;
        for (int next = slot + 1 & mask; !isFree(next); next = next + 1 & mask)
        {
            if ((next - home(orderId(next)) & mask) >= (next - gap & mask))
            {
                put(gap, words, next);
                gap = next;
            }
        }
        reference(gap, 0);
        size--;
    }

    /** The slot that has the order, or the free one that would get it. */
    private int search(final long orderId)
    {
        int slot = home(orderId);
        while (!isFree(slot) && orderId(slot) != orderId)
        {
            slot = slot + 1 & capacity() - 1;
        }
        return slot;
    }

    private void grow()
    {
        final long[] before = words;
        words = new long[2 * before.length];
        for (int slot = 0; slot < before.length / WORDS; slot++)
        {
            if (0 != before[slot * WORDS + REFERENCE])
            {
                put(search(before[slot * WORDS + ORDER_ID]), before, slot);
            }
        }
    }

    private void put(final int slot, final long[] from, final int fromSlot)
    {
        System.arraycopy(from, fromSlot * WORDS, words, slot * WORDS, WORDS);
    }

    private int home(final long orderId)
    {
        return (int)(orderId * GOLDEN_RATIO >>> Long.numberOfLeadingZeros(capacity() - 1));
    }

    private int capacity()
    {
        return words.length / WORDS;
    }

    private boolean isFree(final int slot)
    {
        return 0 == reference(slot);
    }

    long orderId(final int slot)
    {
        return words[slot * WORDS + ORDER_ID];
    }

    long reference(final int slot)
    {
        return words[slot * WORDS + REFERENCE];
    }

    void reference(final int slot, final long reference)
    {
        words[slot * WORDS + REFERENCE] = reference;
    }

    int locate(final int slot)
    {
        return (int)(words[slot * WORDS + LEVEL] >>> LOCATE_SHIFT);
    }

    boolean isBuy(final int slot)
    {
        return 1 == (words[slot * WORDS + LEVEL] >>> SIDE_SHIFT & 1);
    }

    long priceField(final int slot)
    {
        return Integer.toUnsignedLong((int)words[slot * WORDS + LEVEL]);
    }

    long shares(final int slot)
    {
        return words[slot * WORDS + SHARES];
    }

    /** The oldest order first, which keeps the queue of each level. */
    int[] slotsByReference()
    {
        return sorted(IntStream.range(0, capacity()).filter((slot) -> !isFree(slot)).toArray(), this::reference);
    }

    /** By locate and side, the worst price first, then by queue: the same for the same books. */
    int[] slotsByLevel()
    {
        final int[] byPrice = sorted(slotsByReference(),
            (slot) -> isBuy(slot) ? priceField(slot) : (1L << Integer.SIZE) - priceField(slot));
        return sorted(byPrice, (slot) -> words[slot * WORDS + LEVEL] >>> SIDE_SHIFT);
    }

    // A stable sort by keys below 2^38.
    private static int[] sorted(final int[] slots, final IntToLongFunction key)
    {
        final long[] ranked = new long[slots.length];
        Arrays.setAll(ranked, (rank) -> key.applyAsLong(slots[rank]) << RANK_BITS | rank);
        Arrays.sort(ranked);
        return Arrays.stream(ranked).mapToInt((each) -> slots[(int)(each & (1 << RANK_BITS) - 1)]).toArray();
    }
}

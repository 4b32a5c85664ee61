package io.gavel.gateway.itch;

import org.agrona.collections.IntArrayList;
import org.agrona.collections.Long2LongHashMap;

import java.util.Arrays;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/** The orders that the feed shows, in the slots of one array, so that a copy is quick. For one thread. */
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

    private final Long2LongHashMap slotByOrderId = new Long2LongHashMap(NONE);
    private final IntArrayList freeSlots = new IntArrayList();
    private long[] words = {};
    private int slots;

    /** A copy to read by its slots. It finds no order by id. */
    OrderTable copy()
    {
        final OrderTable copy = new OrderTable();
        copy.words = Arrays.copyOf(words, slots * WORDS);
        copy.slots = slots;
        return copy;
    }

    /** Returns the order's slot. The reference is above 0. */
    int add(
        final long orderId,
        final long reference,
        final int locate,
        final boolean isBuy,
        final long priceField,
        final long shares)
    {
        final int slot = freeSlots.isEmpty() ? slots++ : freeSlots.popInt();
        if (slots * WORDS > words.length)
        {
            words = Arrays.copyOf(words, (slots + slots / 2) * WORDS);
        }
        words[slot * WORDS + ORDER_ID] = orderId;
        words[slot * WORDS + LEVEL] = (long)locate << LOCATE_SHIFT | (isBuy ? 1L : 0L) << SIDE_SHIFT | priceField;
        words[slot * WORDS + SHARES] = shares;
        reference(slot, reference);
        slotByOrderId.put(orderId, slot);
        return slot;
    }

    /** The heap that a copy takes, with the arrays that sort it. */
    long copyBytes()
    {
        return (long)slots * (WORDS + 2) * Long.BYTES;
    }

    int find(final long orderId)
    {
        return (int)slotByOrderId.get(orderId);
    }

    /** Sets what is left of an order, which goes if that is 0. */
    void leave(final int slot, final long shares)
    {
        words[slot * WORDS + SHARES] = shares;
        if (0 == shares)
        {
            slotByOrderId.remove(orderId(slot));
            reference(slot, 0);
            freeSlots.pushInt(slot);
        }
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

    /** The slots of all orders, in no order. */
    int[] slots()
    {
        return IntStream.range(0, slots).filter((slot) -> 0 != reference(slot)).toArray();
    }

    /** The oldest order first, which keeps the queue of each level. */
    int[] slotsByReference()
    {
        return sorted(slots(), this::reference);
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

package io.gavel.engine.instrument;

import java.util.Arrays;

/**
 * The watched orders of an instrument that wait for a rise, or those that wait for a fall. They lie in groups, which
 * are the leaves of a binary tree. Each node knows the nearest stop price and the shortest trailing distances below it.
 * So a trade that triggers nothing looks only at the root, even if it moves every trailing stop. Its price is passed
 * down when an order below is added, removed or read.
 *
 * <p>A <i>key</i> is a price, negated where the orders wait for a rise. So the highest stop key is reached first, and a
 * trailing stop's key only rises. Where an order lies has no effect on the venue, and is in no snapshot.
 */
final class StopTree
{
    private static final int GROUP_ORDERS = 16;
    // A tree of this size is kept, so that orders which come and go make no garbage.
    private static final int KEPT_ORDERS = 1_024;
    // The children of node n are 2n and 2n + 1.
    private static final int ROOT = 1;
    private static final long NONE = Long.MIN_VALUE;

    // Fields of a node. The first three are the highest values below it, so distances are negated.
    private static final int STOP_KEY = 0;
    private static final int TRAIL_TICKS = 1;
    private static final int TRAIL_BPS = 2;
    // The highest key of the trades that this node has followed, and what lies below it has not.
    private static final int TRADE_KEY = 3;
    private static final int FIELDS = 4;

    private final WatchedOrders.Terms terms;
    private final boolean awaitsRise;
    // Invariant: terms.watchPosition(slots[i]) == i for each i below the count.
    private int[] slots = {};
    private long[] nodes = {};
    private int count;

    StopTree(final WatchedOrders.Terms terms, final boolean awaitsRise)
    {
        this.terms = terms;
        this.awaitsRise = awaitsRise;
    }

    void copyTo(final StopTree copy)
    {
        copy.slots = slots.clone();
        copy.nodes = nodes.clone();
        copy.count = count;
    }

    int count()
    {
        return count;
    }

    int slot(final int position)
    {
        return slots[position];
    }

    void add(final int slot)
    {
        if (count == slots.length)
        {
            resize(Math.max(GROUP_ORDERS, 2 * count));
        }
        final int leaf = leaf(count);
        catchUp(leaf);
        place(count++, slot);
        summarise(leaf);
    }

    void remove(final int slot)
    {
        if (!contains(slot))
        {
            return;
        }
        // The last order fills the gap.
        final int position = terms.watchPosition(slot);
        catchUp(leaf(position));
        catchUp(leaf(count - 1));
        place(position, slots[--count]);
        summarise(leaf(position));
        summarise(leaf(count));
        // The capacity counts orders, and not the memory that each instrument once needed for them.
        if (slots.length > KEPT_ORDERS && count < slots.length / 4)
        {
            resize(slots.length / 2);
        }
    }

    void refresh(final int slot)
    {
        if (contains(slot))
        {
            catchUp(leaf(terms.watchPosition(slot)));
        }
    }

    void follow(final long priceTicks)
    {
        if (count > 0)
        {
            follow(ROOT, key(priceTicks));
        }
    }

    boolean isAnyReached(final long priceTicks)
    {
        return count > 0 && get(ROOT, STOP_KEY) >= key(priceTicks);
    }

    /** Removes an order with the nearest stop price, and gives its slot. There must be one. */
    int pollNearest()
    {
        final long stopKey = get(ROOT, STOP_KEY);
        int node = ROOT;
        passDown(node);
        while (node < leaf(0))
        {
            node = stopKey == get(2 * node, STOP_KEY) ? 2 * node : 2 * node + 1;
            passDown(node);
        }
        int position = start(node);
        while (stopKey != key(terms.stopTicks(slots[position])))
        {
            position++;
        }
        final int slot = slots[position];
        remove(slot);
        return slot;
    }

    private void follow(final int node, final long tradeKey)
    {
        if (tradeKey <= get(node, TRADE_KEY))
        {
            return;
        }
        raise(node, TRADE_KEY, tradeKey);
        if (NONE != get(node, TRAIL_TICKS))
        {
            raise(node, STOP_KEY, trailedKey(tradeKey, -get(node, TRAIL_TICKS)));
        }
        if (NONE != get(node, TRAIL_BPS))
        {
            raise(node, STOP_KEY, trailedKey(tradeKey, get(node, TRAIL_BPS)));
        }
    }

    // Passes all trades down, from the root through this node.
    private void catchUp(final int node)
    {
        if (node > ROOT)
        {
            catchUp(node / 2);
        }
        passDown(node);
    }

    private void passDown(final int node)
    {
        final long tradeKey = get(node, TRADE_KEY);
        nodes[node * FIELDS + TRADE_KEY] = NONE;
        if (node < leaf(0))
        {
            follow(2 * node, tradeKey);
            follow(2 * node + 1, tradeKey);
            return;
        }
        for (int position = start(node); NONE != tradeKey && position < end(node); position++)
        {
            final int slot = slots[position];
            final long trail = terms.trail(slot);
            if (0 != trail)
            {
                terms.stopTicks(slot, key(Math.max(key(terms.stopTicks(slot)), trailedKey(tradeKey, trail))));
            }
        }
    }

    // Works out a leaf that has caught up, and the nodes above it.
    private void summarise(final int leaf)
    {
        Arrays.fill(nodes, leaf * FIELDS, (leaf + 1) * FIELDS, NONE);
        for (int position = start(leaf); position < end(leaf); position++)
        {
            final long trail = terms.trail(slots[position]);
            raise(leaf, STOP_KEY, key(terms.stopTicks(slots[position])));
            if (0 != trail)
            {
                raise(leaf, trail > 0 ? TRAIL_TICKS : TRAIL_BPS, -Math.abs(trail));
            }
        }
        for (int node = leaf / 2; node >= ROOT; node /= 2)
        {
            for (int field = STOP_KEY; field <= TRAIL_BPS; field++)
            {
                nodes[node * FIELDS + field] = Math.max(get(2 * node, field), get(2 * node + 1, field));
            }
        }
    }

    private void resize(final int orders)
    {
        for (int node = ROOT; node < leaf(slots.length); node++)
        {
            passDown(node);
        }
        slots = Arrays.copyOf(slots, orders);
        nodes = new long[leaf(orders) * FIELDS];
        Arrays.fill(nodes, NONE);
        for (int position = 0; position < count; position += GROUP_ORDERS)
        {
            summarise(leaf(position));
        }
    }

    private boolean contains(final int slot)
    {
        final int position = terms.watchPosition(slot);
        return position < count && slot == slots[position];
    }

    private void place(final int position, final int slot)
    {
        slots[position] = slot;
        terms.watchPosition(slot, position);
    }

    private int leaf(final int position)
    {
        return (slots.length + position) / GROUP_ORDERS;
    }

    private int start(final int leaf)
    {
        return leaf * GROUP_ORDERS - slots.length;
    }

    private int end(final int leaf)
    {
        return Math.min(count, start(leaf + 1));
    }

    // It also turns a key back into its price.
    private long key(final long priceTicks)
    {
        return awaitsRise ? -priceTicks : priceTicks;
    }

    private long trailedKey(final long tradeKey, final long trail)
    {
        return key(WatchedOrders.trailed(awaitsRise, key(tradeKey), trail));
    }

    private long get(final int node, final int field)
    {
        return nodes[node * FIELDS + field];
    }

    private void raise(final int node, final int field, final long value)
    {
        nodes[node * FIELDS + field] = Math.max(value, get(node, field));
    }
}

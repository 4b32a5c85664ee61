package io.gavel.engine.book;

import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.table.ArrayCopier;
import io.gavel.schema.Side;
import java.util.Arrays;

/**
 * The price levels of every book, found by key: {@code price} for a bid and {@code ~price} for an ask, so that the
 * best is the largest on both sides, and its sign tells the side. Nothing branches on the side, which is as good as
 * random: BUY is the first and SELL the second of the enumeration.
 * <p>
 * A node has 64 children, with a bit for each that is there: a child is a node (&gt; 0), a page of levels (&lt; 0), or
 * {@link #NONE}. The lowest nodes have 64 prices, and so but eight pages.
 * <p>
 * A side of a book is four longs of an array that the book keeps: {@link #BEST_KEY} and what follows. Its tree is as
 * high as the span of the prices has required since the side was last empty: it grows at the root when a price is
 * beyond, and is not made lower before it is empty.
 */
class PriceTree extends Nodes
{
    static final int NONE = 0;

    /** Bits of a key that a node tells apart: it has so many children, as a shift. */
    static final int STEP = 6;

    /** Nodes from the root to a page of a tree over every price there may be: 7 x 6 bits hold 2^41 keys. */
    static final int HEIGHT_MAX = 7;

    /** Longs of a side, as a shift. */
    static final int SIDE_SHIFT = 2;

    /** Of a side: the key of its best level, {@link #NO_KEY} where there is none. */
    static final int BEST_KEY = 0;

    /** Of a side: its best level, NIL where there is none. */
    static final int BEST = 1;

    /** Of a side: any key that its tree covers; of use for its upper bits. */
    static final int ROOT_KEY = 2;

    /** Of a side: its root in the upper half, and below how many bits of a key the tree tells apart. */
    static final int ROOT = 3;

    /** Below every key, and covered by no tree. */
    static final long NO_KEY = Long.MIN_VALUE;

    private static final int INDEX_MASK = 63;
    private static final int INITIAL_NODES = 64;

    // Replaced when they grow: nobody may keep them over an allocation. Invariant: a bit is set where the child is not
    // NONE, and a free node, as that of the number NONE, has no children.
    long[] bits = new long[INITIAL_NODES];
    int[] kids = new int[INITIAL_NODES << STEP];
    int[] parents = new int[INITIAL_NODES];

    /**
     * Nodes that there would be, were every tree of full height: unlike their real number, which depends on how high
     * each tree has once grown, this follows from the levels alone. So what is decided by it is the same on a node
     * that was restored from a snapshot. It is never less than the real number.
     */
    int charge;

    /**
     * Whether any price has room, be its level there or not. What this is after given commands may never change: nodes
     * of two builds execute one log.
     */
    boolean hasRoomForAnyLevel = true;

    /** The highest charge that there was. */
    int chargePeak;

    private final int chargeMax;
    private int used = 1;
    private int freeNode = NONE;

    PriceTree(final int ordersMax, final int chargeMax)
    {
        super(ordersMax);
        this.chargeMax = chargeMax;
    }

    final void copyTreesTo(final PriceTree copy, final ArrayCopier copier)
    {
        copy.bits = copier.copy(bits, used, copy.bits);
        copy.kids = copier.copy(kids, used << STEP, copy.kids);
        copy.parents = copier.copy(parents, used, copy.parents);
    }

    static long key(final Side side, final long priceTicks)
    {
        return priceTicks ^ -side.ordinal();
    }

    /** The key that a price has on the other side. */
    static long oppositeKey(final Side side, final long priceTicks)
    {
        return priceTicks ^ (side.ordinal() - 1);
    }

    static long price(final long key)
    {
        return key ^ (key >> 63);
    }

    /** Where a side is in the sides of a book: see {@link #BEST_KEY}. */
    static int at(final Side side)
    {
        return side.ordinal() << SIDE_SHIFT;
    }

    static int atOpposite(final Side side)
    {
        return (1 - side.ordinal()) << SIDE_SHIFT;
    }

    /** Two empty sides. */
    static long[] emptySides()
    {
        final long[] sides = new long[2 << SIDE_SHIFT];
        clear(sides, 0);
        clear(sides, 1 << SIDE_SHIFT);
        return sides;
    }

    /** Whether a level has orders. */
    final boolean hasLevel(final long[] sides, final int side, final long key)
    {
        final int page = findPage(sides, side, key);
        return NONE != page && 0 != (get(page, BITS) >> ((int)key & PAGE_MASK) & 1);
    }

    /** The page of a key, made where there is none: its room must have been asked for. */
    final int findOrAddPage(final long[] sides, final int side, final long key)
    {
        final int found = findPage(sides, side, key);
        if (NONE != found)
        {
            return found;
        }
        if (NIL == (int)sides[side + BEST])
        {
            charge(HEIGHT_MAX);
            sides[side + ROOT_KEY] = key;
            setRoot(sides, side, allocateNode(NONE), STEP);
        }
        while (!isCovered(sides, side, key))
        {
            // The tree was charged as one of full height: that it grows towards it adds nothing.
            final int root = (int)(sides[side + ROOT] >> 32);
            final int shift = (int)sides[side + ROOT];
            final int grown = allocateNode(NONE);
            put(grown, index(sides[side + ROOT_KEY], shift), root);
            parents[root] = grown;
            setRoot(sides, side, grown, shift + STEP);
        }
        int node = (int)(sides[side + ROOT] >> 32);
        for (int shift = (int)sides[side + ROOT] - STEP; shift > 0; shift -= STEP)
        {
            final int index = index(key, shift);
            int kid = kids[(node << STEP) + index];
            if (NONE == kid)
            {
                charge(1);
                kid = allocateNode(node);
                put(node, index, kid);
            }
            node = kid;
        }
        final int page = allocatePage(key & ~PAGE_MASK, node);
        put(node, index(key, 0), page);
        return page;
    }

    private int findPage(final long[] sides, final int side, final long key)
    {
        if (!isCovered(sides, side, key))
        {
            return NONE;
        }
        final long root = sides[side + ROOT];
        int kid = (int)(root >> 32);
        // Below a child that is not there, all are NONE.
        for (int shift = (int)root - STEP; shift >= 0; shift -= STEP)
        {
            kid = kids[(kid << STEP) + index(key, shift)];
        }
        return kid;
    }

    /** The next level in priority, NIL after the last. */
    final int after(final int level)
    {
        final int page = page(level);
        final int lower = get(page, BITS) & (1 << level - page - 1) - 1;
        return 0 != lower ? last(page, lower) : afterPage(page);
    }

    private int afterPage(final int page)
    {
        final long key = firstKey(page);
        int node = get(page, PARENT);
        int shift = 0;
        do
        {
            final long lower = bits[node] & (1L << index(key, shift)) - 1;
            if (0 != lower)
            {
                int kid = kids[(node << STEP) + INDEX_MASK - Long.numberOfLeadingZeros(lower)];
                while (kid > 0)
                {
                    kid = kids[(kid << STEP) + INDEX_MASK - Long.numberOfLeadingZeros(bits[kid])];
                }
                return last(kid, get(kid, BITS));
            }
            node = parents[node];
            shift += STEP;
        }
        while (NONE != node);
        return NIL;
    }

    private static int last(final int page, final int bits)
    {
        return page + Integer.SIZE - Integer.numberOfLeadingZeros(bits);
    }

    /** A level has no orders left, and is the best, or the last of its page. Returns true where the page is no more. */
    final boolean remove(final long[] sides, final int side, final int level)
    {
        if (level == (int)sides[side + BEST])
        {
            final int best = after(level);
            sides[side + BEST] = best;
            sides[side + BEST_KEY] = NIL == best ? NO_KEY : levelKey(best);
        }
        final int page = page(level);
        final boolean isEmpty = 0 == get(page, BITS);
        if (isEmpty)
        {
            removePage(sides, side, page);
        }
        return isEmpty;
    }

    private void removePage(final long[] sides, final int side, final int page)
    {
        final long key = firstKey(page);
        int node = get(page, PARENT);
        int shift = 0;
        freePage(page);
        while (!remove(node, index(key, shift)))
        {
            final int parent = parents[node];
            parents[node] = freeNode;
            freeNode = node;
            shift += STEP;
            if (NONE == parent)
            {
                charge(shift / STEP - 1 - HEIGHT_MAX);
                clear(sides, side);
                return;
            }
            charge(-1);
            node = parent;
        }
    }

    private void charge(final int nodes)
    {
        charge += nodes;
        chargePeak = Math.max(chargePeak, charge);
        hasRoomForAnyLevel = charge + HEIGHT_MAX <= chargeMax;
        if (charge > chargeMax)
        {
            throw new InvariantViolation("price trees: expected at most " + chargeMax + " nodes, actual=" + charge);
        }
    }

    private int allocateNode(final int parent)
    {
        int node = freeNode;
        if (NONE != node)
        {
            freeNode = parents[node];
        }
        else
        {
            node = used++;
            if (node == parents.length)
            {
                bits = Arrays.copyOf(bits, 2 * node);
                kids = Arrays.copyOf(kids, 2 * node << STEP);
                parents = Arrays.copyOf(parents, 2 * node);
            }
        }
        parents[node] = parent;
        return node;
    }

    private void put(final int node, final int index, final int kid)
    {
        kids[(node << STEP) + index] = kid;
        bits[node] |= 1L << index;
    }

    /** Takes a child out. Returns true where the node has others. */
    private boolean remove(final int node, final int index)
    {
        kids[(node << STEP) + index] = NONE;
        return 0 != (bits[node] &= ~(1L << index));
    }

    private static void clear(final long[] sides, final int side)
    {
        sides[side + BEST_KEY] = NO_KEY;
        sides[side + BEST] = NIL;
        sides[side + ROOT_KEY] = NO_KEY;
        sides[side + ROOT] = 0;
    }

    private static void setRoot(final long[] sides, final int side, final int root, final int bits)
    {
        sides[side + ROOT] = (long)root << 32 | bits;
    }

    static boolean isCovered(final long[] sides, final int side, final long key)
    {
        return 0 == (key ^ sides[side + ROOT_KEY]) >>> (int)sides[side + ROOT];
    }

    /** Which child of a node is on the way to a key, where so many bits of the key stand right of the node's. */
    private static int index(final long key, final int shift)
    {
        return 0 == shift ? (int)key >>> PAGE_SHIFT & INDEX_MASK >>> PAGE_SHIFT : (int)(key >>> shift) & INDEX_MASK;
    }
}

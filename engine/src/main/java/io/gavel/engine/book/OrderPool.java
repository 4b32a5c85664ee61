package io.gavel.engine.book;

import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.table.ArrayCopier;
import io.gavel.schema.Side;
import org.agrona.collections.IntIntConsumer;

import java.util.function.LongSupplier;

/**
 * The orders of every book, and the price levels and tree nodes under them. An order is named by its slot inside the
 * engine and by its order id outside: {@code generation << 32 | slot}, so that it is found by one array access, and an
 * id never comes again. Storage begins small and is doubled when it is full, up to the bound; see
 * {@link #reserve(int, int)}. Slots are given out again last in, first out: which slot comes next is part of the state.
 * A slot that the storage has no place for is an IndexOutOfBoundsException, here and in the books.
 */
public final class OrderPool extends PriceTree
{
    /** No order. */
    public static final int NIL = Nodes.NIL;

    /** Largest bound that a pool may have. */
    public static final int ORDERS_MAX = 1 << 26;

    /** The generations of a slot come in so many blocks. Each epoch of a venue uses one of them. */
    public static final int BLOCKS = 256;

    // What capacity counts, with the spare half of arrays that double.
    private static final int PAGE_BYTES = 352;
    private static final int TREE_NODE_BYTES = 536;

    /** The most that a new price level adds to {@link #levelBytes()}. */
    public static final int LEVEL_BYTES_MAX = PAGE_BYTES + HEIGHT_MAX * TREE_NODE_BYTES;

    private static final int BLOCK_BITS = 23;
    private static final int TREE_NODES_MIN = 1 << 20;

    // By the sign of a key: a table, as a branch would be guessed wrong every other time.
    private static final Side[] SIDES = {Side.BUY, Side.SELL};

    // A slot whose generations are used up: it is neither free nor allocated.
    private static final int RETIRED = Integer.MIN_VALUE;

    /** Whether a level fits at any price, in the trees and in the capacity. */
    boolean hasRoomForNewLevel = true;

    // Slots count from 0 here, and from firstSlot in order ids, so that no two shards give out the same id.
    private int firstSlot;
    private int slotsMax = ordersMax;
    private int slotCount;
    private int freeOrder = NIL;
    private int allocatedCount;
    private int retiredCount;
    private int block;
    private int firstGeneration;
    private long levelBytesMax = Long.MAX_VALUE;
    // A slot is retired after the generation that has all of these bits.
    private int lastGeneration = Integer.MAX_VALUE;
    // The last generation within the block that may be given out by now, and its value when it was last asked for.
    private LongSupplier ceiling = () -> lastGeneration;
    private int knownCeiling = lastGeneration;

    // Last of the free list while it is restored.
    private int restoredTail = NIL;

    /**
     * An empty pool. The tree nodes are bounded by a quarter of the orders (or a million, or what the orders can need
     * at all): see {@link OrderBook#canRest(Side, long)}.
     */
    public OrderPool(final int ordersMax)
    {
        this(ordersMax, (int)Math.min((long)HEIGHT_MAX * ordersMax, Math.max(TREE_NODES_MIN, ordersMax / 4)));
    }

    /** An empty pool with a bound of the nodes of all price trees, each counted as if of full height. */
    public OrderPool(final int ordersMax, final int treeNodesMax)
    {
        super(checkMax(ordersMax, treeNodesMax), treeNodesMax);
    }

    private static int checkMax(final int ordersMax, final int treeNodesMax)
    {
        if (ordersMax < 1 || ordersMax > ORDERS_MAX || treeNodesMax < HEIGHT_MAX || treeNodesMax > 1 << 24)
        {
            throw new IllegalArgumentException("expected ordersMax 1.." + ORDERS_MAX + " and treeNodesMax " +
                HEIGHT_MAX + ".." + (1 << 24) + ", actual=" + ordersMax + " and " + treeNodesMax);
        }
        return ordersMax;
    }

    /** Copies slots and levels, for a snapshot to read. */
    public void copyTo(final OrderPool copy, final ArrayCopier copier)
    {
        copy.array = copier.copy(array, atOrder(slotCount), copy.array);
        copy.base = base;
        copy.firstSlot = firstSlot;
        copy.slotCount = slotCount;
        copy.freeOrder = freeOrder;
        copyTreesTo(copy, copier);
    }

    /** Makes room at once, so that nothing has to grow, and be copied, while the venue trades. Changes no state. */
    public void reserve(final int orders, final int levels)
    {
        ensurePages(Math.min(levels, ordersMax) / 2);
        ensureOrders(Math.min(orders, ordersMax));
    }

    /** What the price levels of all books take, as capacity counts it. */
    public long levelBytes()
    {
        return levelBytes(pageCount(), charge);
    }

    /** The same with the pages and tree nodes that are kept for use again. */
    public long levelPeakBytes()
    {
        return levelBytes(pagesPeak, chargePeak);
    }

    private static long levelBytes(final long pages, final long treeNodes)
    {
        return pages * PAGE_BYTES + treeNodes * TREE_NODE_BYTES;
    }

    /** No new level may raise {@link #levelPeakBytes()} above this. */
    public void limitLevels(final long peakBytesMax)
    {
        levelBytesMax = peakBytesMax;
        onPagesChanged();
    }

    /** Pages come and go far less often than orders ask for room. */
    void onPagesChanged()
    {
        final long after = levelBytes(Math.max(pagesPeak, pageCount() + 1), Math.max(chargePeak, charge + HEIGHT_MAX));
        hasRoomForNewLevel = hasRoomForAnyLevel && (after <= levelBytesMax || after == levelPeakBytes());
    }

    /** Whether each book has room for an order at any price. */
    public boolean hasRoomForNewLevel()
    {
        return hasRoomForNewLevel;
    }

    public int pagesPeak()
    {
        return pagesPeak;
    }

    public int treeNodesPeak()
    {
        return chargePeak;
    }

    /** Sets the peaks, but not below what there is. */
    public void restorePeaks(final int pages, final int treeNodes)
    {
        pagesPeak = Math.max(pages, pageCount());
        chargePeak = Math.max(treeNodes, charge);
        onPagesChanged();
    }

    /** Whether {@link #allocate()} would give nothing. */
    public boolean isFull()
    {
        return NIL == freeOrder && slotCount >= slotsMax;
    }

    /** Takes a slot, whose order id is valid from now on; {@link #NIL} where the pool is full. */
    public int allocate()
    {
        final int order = freeOrder;
        if (NIL != order)
        {
            final int at = atOrder(order);
            freeOrder = array[at + NEXT];
            return occupy(order, inBlock(-array[at + GENERATION]));
        }
        if (slotCount >= slotsMax)
        {
            return NIL;
        }
        ensureOrders(slotCount + 1);
        return occupy(slotCount++, inBlock(1));
    }

    private int inBlock(final int generation)
    {
        return 0 == block || generation >>> BLOCK_BITS == block && generation >= firstGeneration ?
            generation : firstGeneration;
    }

    /** Takes new generations from a block, and retires a slot at the end of its block. Block 0 moves no slot. */
    public void useBlock(final int next)
    {
        block = next;
        firstGeneration = next << BLOCK_BITS;
        lastGeneration = (1 << BLOCK_BITS) - 1;
        knownCeiling = 0;
    }

    /** Begins at a generation within the block, and retires a slot that would pass a ceiling, which never falls. */
    public void pace(final int first, final LongSupplier risingCeiling)
    {
        firstGeneration = block << BLOCK_BITS | first;
        ceiling = risingCeiling;
    }

    /** Makes the retired slots free. No order may have had a generation from the first one on. */
    public void freeRetired()
    {
        forEachRetired((order, generation) ->
        {
            array[atOrder(order) + GENERATION] = -firstGeneration;
            array[atOrder(order) + NEXT] = freeOrder;
            freeOrder = order;
        });
        retiredCount = 0;
    }

    /** The slots that this shard may use. */
    public int slotsMax()
    {
        return slotsMax;
    }

    public int retiredCount()
    {
        return retiredCount;
    }

    private boolean isUsedUp(final int generation)
    {
        knownCeiling = (int)Math.min(ceiling.getAsLong(), lastGeneration);
        return (generation & lastGeneration) >= (generation >>> BLOCK_BITS == block ? knownCeiling : lastGeneration);
    }

    /**
     * Uses only so many slots, which begin at another one in order ids. The first can't change while there are orders.
     */
    public void useSlots(final int first, final int count)
    {
        firstSlot = first;
        slotsMax = Math.min(count, ordersMax);
    }

    /** The highest block that a slot is in. It looks at all of them. */
    public int highestBlock()
    {
        int highest = 0;
        for (int order = 0; order < slotCount; order++)
        {
            final int generation = ofOrder(order, GENERATION);
            highest = RETIRED == generation ? highest : Math.max(highest, Math.abs(generation) >>> BLOCK_BITS);
        }
        return highest;
    }

    /** Gives the slot of an order back that is in no book; its order id is never valid again. */
    public void free(final int order)
    {
        final int[] array = this.array;
        final int at = atOrder(order);
        if (NIL != array[at + LEVEL])
        {
            throw new InvariantViolation("slot " + order + " is not allocated, or its order is in a book");
        }
        array[at + LEVEL] = FREE;
        allocatedCount--;
        final int generation = array[at + GENERATION];
        if ((generation & lastGeneration) >= knownCeiling && isUsedUp(generation))
        {
            retiredCount++;
            array[at + GENERATION] = RETIRED;
            return;
        }
        array[at + GENERATION] = -(generation + 1);
        array[at + NEXT] = freeOrder;
        freeOrder = order;
    }

    /** The venue's name for an order: {@code generation << 32 | slot}, &gt; 0. */
    public long orderId(final int order)
    {
        return (long)ofOrder(order, GENERATION) << 32 | firstSlot + order;
    }

    /** Finds an order by its id: its slot, or {@link #NIL} where there is no such order, or no longer. */
    public int find(final long orderId)
    {
        final int order = (int)orderId - firstSlot;
        return orderId > 0 && order >= 0 && order < slotCount &&
            ofOrder(order, GENERATION) == (int)(orderId >> 32) ? order : NIL;
    }

    /** Reads something of each place of a book that changes where an order leaves it. */
    public int readAround(final int order)
    {
        final int level = ofOrder(order, LEVEL);
        return NIL == level ? 0 : get(level, COUNT) ^ get(level - 1 - (ofOrder(order, KEY_LOW) & PAGE_MASK), BITS) ^
            get(ofOrder(order, PREV), NEXT) ^ get(ofOrder(order, NEXT), PREV);
    }

    /** What a book has of an order: lots, 0 while its last execution is told. */
    public int leavesLots(final int order)
    {
        return ofOrder(order, LOTS);
    }

    /** The price of the level that an order is in. */
    public long priceTicks(final int order)
    {
        return price(keyAt(array, atOrder(order)));
    }

    /** The side of a book that an order is on. */
    public Side side(final int order)
    {
        return SIDES[ofOrder(order, KEY_HIGH) >>> 31];
    }

    public int instrumentId(final int order)
    {
        return ofOrder(order, INSTRUMENT);
    }

    public boolean isInBook(final int order)
    {
        return NIL != ofOrder(order, LEVEL);
    }

    /** Slots that were ever used; all slots are below: 0..the bound. */
    public int slotCount()
    {
        return slotCount;
    }

    public int allocatedCount()
    {
        return allocatedCount;
    }

    /** Visits the free slots as they will be given out, with the generations of their next orders. */
    public void forEachFree(final IntIntConsumer visitor)
    {
        for (int order = freeOrder; NIL != order; order = ofOrder(order, NEXT))
        {
            visitor.accept(order, -ofOrder(order, GENERATION));
        }
    }

    /** Visits the slots that have no generation left and are not used again, in ascending order. */
    public void forEachRetired(final IntIntConsumer visitor)
    {
        for (int order = 0; order < slotCount; order++)
        {
            if (RETIRED == ofOrder(order, GENERATION))
            {
                visitor.accept(order, Integer.MAX_VALUE);
            }
        }
    }

    /**
     * First step of a restore, on a pool that was never used: so many slots, each of which is then told to be
     * allocated, free or retired; {@link #endRestore()} is the last step.
     */
    public void beginRestore(final int count)
    {
        if (0 != slotCount || count < 0 || count > ordersMax)
        {
            throw new InvariantViolation("restore of " + count + " slots: expected an unused pool and at most " +
                ordersMax + ", actual slots in use=" + slotCount);
        }
        ensureOrders(count);
        slotCount = count;
    }

    /** Restores an order's slot, to be rested next. */
    public int restoreAllocated(final long orderId)
    {
        final int generation = (int)(orderId >> 32);
        return occupy(checkUnrestored((int)orderId - firstSlot, generation), generation);
    }

    /** Restores a free slot: called in the order in which {@link #forEachFree(IntIntConsumer)} visited them. */
    public void restoreFree(final int slot, final int generation)
    {
        final int at = atOrder(checkUnrestored(slot, generation));
        array[at + GENERATION] = -generation;
        array[at + NEXT] = NIL;
        if (NIL == restoredTail)
        {
            freeOrder = slot;
        }
        else
        {
            array[atOrder(restoredTail) + NEXT] = slot;
        }
        restoredTail = slot;
    }

    /** Restores a slot that is not used again. */
    public void restoreRetired(final int slot)
    {
        array[atOrder(checkUnrestored(slot, Integer.MAX_VALUE)) + GENERATION] = RETIRED;
        retiredCount++;
    }

    /** Last step of a restore: every slot must have been told. */
    public void endRestore()
    {
        for (int order = 0; order < slotCount; order++)
        {
            if (0 == ofOrder(order, GENERATION))
            {
                throw new InvariantViolation("slot " + order + " of " + slotCount + " was not restored");
            }
        }
    }

    /** Walks over every slot, and every book that has orders here; throws where something is not what it must be. */
    public void checkInvariants(final Iterable<OrderBook> books)
    {
        new BookInvariants(this).check(books);
    }

    private int occupy(final int order, final int generation)
    {
        final int at = atOrder(order);
        array[at + GENERATION] = generation;
        array[at + LEVEL] = NIL;
        allocatedCount++;
        return order;
    }

    private int checkUnrestored(final int slot, final int generation)
    {
        if (slot < 0 || slot >= slotCount || generation <= 0 || 0 != ofOrder(slot, GENERATION))
        {
            throw new InvariantViolation("restore of slot " + slot + " at generation " + generation + ": expected a " +
                "slot below " + slotCount + " that is not yet restored, and a generation above 0");
        }
        return slot;
    }
}

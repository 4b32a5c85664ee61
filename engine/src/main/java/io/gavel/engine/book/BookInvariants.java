package io.gavel.engine.book;

import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.rule.Limits;
import io.gavel.schema.Side;

/** The whole walk over a pool, its books and their trees, for tests and for a node that doubts itself. */
final class BookInvariants
{
    private static final int STEP = PriceTree.STEP;

    private final OrderPool pool;
    // What the pool must have given out: nodes with those that the trees lack to full height, pages, levels, orders.
    private int charge;
    private int pages;
    private int levels;
    private int resting;
    private int notAllocated;
    private int last;

    BookInvariants(final OrderPool pool)
    {
        this.pool = pool;
    }

    void check(final Iterable<OrderBook> books)
    {
        pool.forEachFree((slot, generation) ->
        {
            check(slot >= 0 && slot < pool.slotCount() && generation > 0, "free slot", "of the pool", slot);
            check(Nodes.FREE == pool.ofOrder(slot, Nodes.LEVEL), "level of a free slot", Nodes.FREE, slot);
            check(++notAllocated <= pool.slotCount(), "free list", "ends", "is a circle");
        });
        pool.forEachRetired((slot, generation) -> notAllocated++);
        check(pool.slotCount() - notAllocated, pool.allocatedCount(), "allocated slots");
        for (final OrderBook book : books)
        {
            checkSide(book, Side.BUY);
            checkSide(book, Side.SELL);
        }
        check(charge, pool.charge, "tree nodes that are charged");
        check(pages, pool.pageCount(), "pages of levels in use");
        check(resting <= pool.allocatedCount(), "resting orders", "allocated", resting);
    }

    private void checkSide(final OrderBook book, final Side side)
    {
        final int at = PriceTree.at(side);
        final int root = (int)(book.sides[at + PriceTree.ROOT] >> 32);
        final int bits = (int)book.sides[at + PriceTree.ROOT];
        final int best = book.best(side);
        final long bestKey = book.sides[at + PriceTree.BEST_KEY];
        if (Nodes.NIL == best)
        {
            check(PriceTree.NONE == root && PriceTree.NO_KEY == bestKey, "an empty side has a tree");
            return;
        }
        check(pool.levelKey(best), bestKey, "key of the best level");
        check(PriceTree.isCovered(book.sides, at, bestKey), "the best level is not in the tree");
        charge += PriceTree.HEIGHT_MAX - bits / STEP;
        levels = 0;
        checkNode(root, PriceTree.NONE, bits - STEP, book.sides[at + PriceTree.ROOT_KEY] >> bits);
        check(last, best, "the level with the largest key");
        for (int level = best; Nodes.NIL != level; level = pool.after(level))
        {
            levels--;
            checkLevel(book, side, level);
        }
        check(0, levels, "levels of the tree that are not in priority");
    }

    private void checkNode(final int node, final int parent, final int shift, final long prefix)
    {
        charge++;
        check(0 != pool.bits[node], "a price tree keeps an empty node");
        check(parent, pool.parents[node], "parent of a tree node");
        for (int i = 0; i < 1 << STEP; i++)
        {
            final int kid = pool.kids[(node << STEP) + i];
            check((PriceTree.NONE != kid) == (0 != (pool.bits[node] & 1L << i)), "a tree node's bits and children");
            if (kid > 0)
            {
                check(shift > 0, "a node stands where pages are");
                checkNode(kid, node, shift - STEP, prefix << STEP | i);
            }
            else if (kid < 0)
            {
                check(0 == shift, "a page stands where nodes are");
                checkPage(kid, node, prefix << STEP - Nodes.PAGE_SHIFT | i);
            }
        }
    }

    private void checkPage(final int page, final int parent, final long prefix)
    {
        final int bits = pool.get(page, Nodes.BITS);
        pages++;
        check(0 != bits, "a price tree keeps an empty page");
        check(parent, pool.get(page, Nodes.PARENT), "parent of a page");
        check(prefix << Nodes.PAGE_SHIFT, pool.firstKey(page), "key of a page");
        for (int i = 0; i < 1 << Nodes.PAGE_SHIFT; i++)
        {
            final int level = page + 1 + i;
            final boolean hasOrders = 0 != (bits & 1 << i);
            check(hasOrders == (level != pool.get(level, Nodes.NEXT)), "a page's bits and orders");
            check(hasOrders || 0 == pool.levelTotal(level) && 0 == pool.get(level, Nodes.COUNT) &&
                level == pool.get(level, Nodes.PREV), "an empty level counts orders");
            levels += hasOrders ? 1 : 0;
            last = hasOrders ? level : last;
        }
    }

    private void checkLevel(final OrderBook book, final Side side, final int level)
    {
        long total = 0;
        int count = 0;
        int prev = level;
        for (int next = pool.get(level, Nodes.NEXT); next != level; next = pool.get(next, Nodes.NEXT))
        {
            final int order = Nodes.order(next);
            final int lots = pool.leavesLots(order);
            check(prev, pool.get(next, Nodes.PREV), "previous order");
            check(order, pool.find(pool.orderId(order)), "resting order that is allocated");
            check(level, pool.ofOrder(order, Nodes.LEVEL), "level of order");
            check(pool.levelKey(level), Nodes.keyAt(pool.array, pool.atOrder(order)), "key of order");
            check(pool.side(order) == side, "side of order", side, pool.side(order));
            check(book.instrumentId(), pool.instrumentId(order), "instrument of order");
            check(lots > 0 && lots <= Limits.ORDER_LOTS_MAX, "open lots", "1.." + Limits.ORDER_LOTS_MAX, lots);
            check(++count <= pool.allocatedCount(), "orders of a level", "a ring", "more than there are");
            total += lots;
            prev = next;
        }
        resting += count;
        check(prev, pool.get(level, Nodes.PREV), "last order");
        check(count > 0, "a level without orders");
        check(count, pool.get(level, Nodes.COUNT), "orders of level");
        check(total, pool.levelTotal(level), "lots of level");
    }

    private static void check(final long expected, final long actual, final String what)
    {
        check(expected == actual, what, expected, actual);
    }

    private static void check(final boolean condition, final String message)
    {
        check(condition, message, true, false);
    }

    private static void check(final boolean condition, final String what, final Object expected, final Object actual)
    {
        if (!condition)
        {
            throw new InvariantViolation(what + ": expected " + expected + ", actual=" + actual);
        }
    }
}

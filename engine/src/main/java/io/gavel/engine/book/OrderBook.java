package io.gavel.engine.book;

import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.rule.Limits;
import io.gavel.schema.Side;

/**
 * The book of one instrument: resting orders in priority, price first, then time. What a call costs depends on neither
 * the number of orders nor that of levels.
 */
public final class OrderBook
{
    final OrderPool pool;

    /** Two sides, each as {@link PriceTree} tells. */
    final long[] sides = PriceTree.emptySides();

    // See PageTable.
    private int[] pages = PageTable.empty();
    private final int instrumentId;

    /** An empty book over a pool that all books of a venue share. */
    public OrderBook(final OrderPool pool, final int instrumentId)
    {
        this.pool = pool;
        this.instrumentId = instrumentId;
    }

    /** This book in its pool, or in a copy of that which was just made, for a snapshot to walk. */
    public OrderBook in(final OrderPool poolOrCopy)
    {
        if (poolOrCopy == pool)
        {
            return this;
        }
        final OrderBook copy = new OrderBook(poolOrCopy, instrumentId);
        System.arraycopy(sides, 0, copy.sides, 0, sides.length);
        return copy;
    }

    public int instrumentId()
    {
        return instrumentId;
    }

    /**
     * Whether there is room for an order at a price: asked before anything is changed. The answer follows from the
     * levels that there are, not from how they came to be.
     */
    public boolean canRest(final Side side, final long priceTicks)
    {
        return pool.hasRoomForNewLevel || hasLevel(side, priceTicks);
    }

    /** Reads what says where the best levels are. The result has no meaning. */
    public long readAhead()
    {
        return sides[PriceTree.BEST_KEY] ^ sides[(1 << PriceTree.SIDE_SHIFT) + PriceTree.BEST];
    }

    /** The same, and the places that change where an order rests. Side and price may be any. */
    public long readAhead(final Side side, final long priceTicks)
    {
        final int isSell = side.ordinal() & 1;
        final long key = priceTicks ^ -isSell;
        final int page = pages[PageTable.index(pages, isSell, key)];
        // The level's last order is only written to, and nobody waits for that.
        return readAhead() ^ pool.get(page, Nodes.BITS) ^ pool.get(page + 1 + ((int)key & Nodes.PAGE_MASK), Nodes.PREV);
    }

    /** Whether orders rest at a price. */
    public boolean hasLevel(final Side side, final long priceTicks)
    {
        return pool.hasLevel(sides, PriceTree.at(side), PriceTree.key(side, priceTicks));
    }

    /**
     * Rests an order at the tail of its price level. The caller matches first, so the order crosses the other side only
     * while orders are collected for an auction.
     *
     * @param order an allocated slot, in no book; anything else is an InvariantViolation, and changes nothing.
     */
    public void rest(final int order, final Side side, final long priceTicks, final int lots)
    {
        // Any other wrong price has no page, and is refused when its page is looked up.
        final int[] array = pool.array;
        final int at = pool.atOrder(order);
        if (Nodes.NIL != array[at + Nodes.LEVEL] || lots < 1 || lots > Limits.ORDER_LOTS_MAX || 0 == priceTicks)
        {
            throw cannotRest(order, priceTicks, lots);
        }
        final int isSell = side.ordinal();
        final long key = priceTicks ^ -isSell;
        final int index = (int)key & Nodes.PAGE_MASK;
        final int page = pages[PageTable.index(pages, isSell, key)];
        final int atPage = pool.at(page);
        if ((int)key - index != array[atPage + Nodes.FIRST_LOW] || (int)(key >> 32) != array[atPage + Nodes.FIRST_HIGH])
        {
            findPage(order, side, priceTicks, lots);
            return;
        }
        array[at + Nodes.LOTS] = lots;
        array[at + Nodes.INSTRUMENT] = instrumentId;
        array[at + Nodes.KEY_LOW] = (int)key;
        array[at + Nodes.KEY_HIGH] = (int)(key >> 32);
        append(array, order, at, page + 1 + index, atPage, index, lots);
        final int ofSide = isSell << PriceTree.SIDE_SHIFT;
        if (key > sides[ofSide + PriceTree.BEST_KEY])
        {
            sides[ofSide + PriceTree.BEST_KEY] = key;
            sides[ofSide + PriceTree.BEST] = page + 1 + index;
        }
    }

    /** Rests an order whose page is not in the table of pages, and may not be there at all. */
    private void findPage(final int order, final Side side, final long priceTicks, final int lots)
    {
        if (priceTicks < 1 || priceTicks > Limits.PRICE_TICKS_MAX)
        {
            throw cannotRest(order, priceTicks, lots);
        }
        final int page = pool.findOrAddPage(sides, PriceTree.at(side), PriceTree.key(side, priceTicks));
        pool.onPagesChanged();
        pages = PageTable.with(pages, side.ordinal(), page, pool);
        rest(order, side, priceTicks, lots);
    }

    private static InvariantViolation cannotRest(final int order, final long priceTicks, final int lots)
    {
        return new InvariantViolation("slot " + order + " can't rest: it is in a book or not allocated, or price " +
            priceTicks + " or lots " + lots + " are out of range");
    }

    /** Lowers the open quantity of an order by less than all of it; the order keeps its place. */
    public void reduce(final int order, final int lots)
    {
        final int at = checkResting(order);
        final int open = pool.array[at + Nodes.LOTS];
        if (lots < 1 || lots >= open)
        {
            throw new InvariantViolation(
                "order " + pool.orderId(order) + ": " + lots + " lots out of " + open + " can't be reduced");
        }
        show(pool.array, at, open - lots);
    }

    /** Sets what an order shows; it keeps its place. */
    public void show(final int order, final int lots)
    {
        final int at = checkResting(order);
        if (lots < 1 || lots > Limits.ORDER_LOTS_MAX)
        {
            throw new InvariantViolation("order " + pool.orderId(order) + ": " + lots + " lots can't be shown");
        }
        show(pool.array, at, lots);
    }

    private void show(final int[] array, final int at, final int lots)
    {
        Nodes.addToTotal(
            array, pool.at(array[at + Nodes.LEVEL]), array[at + Nodes.KEY_LOW], lots - array[at + Nodes.LOTS]);
        array[at + Nodes.LOTS] = lots;
    }

    /** Takes an order out of the book. The slot stays allocated, for the caller to free or to rest again. */
    public void unlink(final int order)
    {
        final int at = checkResting(order);
        unlink(pool.array, at, pool.array[at + Nodes.LOTS]);
    }

    /** Puts an order at the tail of a level. The index is the level's position in its page. */
    private void append(
        final int[] array, final int order, final int at, final int level, final int atPage, final int index,
        final int lots)
    {
        final int atLevel = atPage + ((1 + index) << Nodes.UNIT_SHIFT);
        final int tail = array[atLevel + Nodes.PREV];
        final int handle = Nodes.handle(order);
        Nodes.addToTotal(array, atLevel, index, lots);
        array[atLevel + Nodes.COUNT]++;
        array[atLevel + Nodes.PREV] = handle;
        array[atPage + Nodes.BITS] |= 1 << index;
        array[at + Nodes.PREV] = tail;
        array[at + Nodes.NEXT] = level;
        array[at + Nodes.LEVEL] = level;
        array[pool.at(tail) + Nodes.NEXT] = handle;
    }

    private void unlink(final int[] array, final int at, final int lots)
    {
        final int level = array[at + Nodes.LEVEL];
        final int prev = array[at + Nodes.PREV];
        final int next = array[at + Nodes.NEXT];
        final int index = array[at + Nodes.KEY_LOW] & Nodes.PAGE_MASK;
        final int side = array[at + Nodes.KEY_HIGH] >>> 31 << PriceTree.SIDE_SHIFT;
        final int atLevel = pool.at(level);
        final int atPage = atLevel - ((1 + index) << Nodes.UNIT_SHIFT);
        // The order's neighbours are equal only if both are the level. No branch tests that, as it would be guessed
        // wrong often, and late where memory is waited for.
        final int isLast = prev == next ? 1 : 0;
        final int bits = array[atPage + Nodes.BITS] & ~(isLast << index);
        array[atPage + Nodes.BITS] = bits;
        Nodes.addToTotal(array, atLevel, index, -lots);
        array[atLevel + Nodes.COUNT]--;
        array[at + Nodes.LEVEL] = Nodes.NIL;
        array[pool.at(prev) + Nodes.NEXT] = next;
        array[pool.at(next) + Nodes.PREV] = prev;
        if (0 == bits || 0 == (isLast - 1 | level ^ (int)sides[side + PriceTree.BEST]))
        {
            removeLevel(level, side, Nodes.keyAt(array, at));
        }
    }

    private void removeLevel(final int level, final int side, final long key)
    {
        if (pool.remove(sides, side, level))
        {
            pool.onPagesChanged();
            PageTable.remove(pages, side >> PriceTree.SIDE_SHIFT, Nodes.page(level), key);
        }
    }

    /** The best level of a side, NIL where it is empty. */
    int best(final Side side)
    {
        return (int)sides[PriceTree.at(side) + PriceTree.BEST];
    }

    /** The first order of a side in priority: its slot, NIL where the side is empty. */
    public int first(final Side side)
    {
        return firstOf(best(side));
    }

    private int firstOf(final int level)
    {
        return Nodes.NIL == level ? Nodes.NIL : Nodes.order(pool.get(level, Nodes.NEXT));
    }

    /** The next order of the same side in priority: its slot, NIL after the last. */
    public int next(final int order)
    {
        final int next = pool.ofOrder(order, Nodes.NEXT);
        return next >= 0 ? Nodes.order(next) : firstOf(pool.after(next));
    }

    public boolean isEmpty()
    {
        return Nodes.NIL == sides[PriceTree.BEST] && Nodes.NIL == sides[(1 << PriceTree.SIDE_SHIFT) + PriceTree.BEST];
    }

    /** The best price of a side: ticks, 0 where it is empty. */
    public long bestPriceTicks(final Side side)
    {
        final long key = sides[PriceTree.at(side) + PriceTree.BEST_KEY];
        return PriceTree.NO_KEY == key ? 0 : PriceTree.price(key);
    }

    /** Whether anything rests within an aggressor's limit. */
    public boolean wouldMatch(final Side aggressorSide, final long limitTicks)
    {
        return sides[PriceTree.atOpposite(aggressorSide) + PriceTree.BEST_KEY] >=
            PriceTree.oppositeKey(aggressorSide, limitTicks);
    }

    /** What an aggressor could trade within its limit: all lots, or at least enough of them. */
    public long lotsAvailable(final Side aggressorSide, final long limitTicks, final long enough)
    {
        final long worstKey = PriceTree.oppositeKey(aggressorSide, limitTicks);
        long total = 0;
        int level = (int)sides[PriceTree.atOpposite(aggressorSide) + PriceTree.BEST];
        while (Nodes.NIL != level && total < enough && pool.levelKey(level) >= worstKey)
        {
            total += pool.levelTotal(level);
            level = pool.after(level);
        }
        return total;
    }

    /**
     * Trades an aggressor against the other side, best price first and oldest order first, each at the resting order's
     * price. Orders that are filled leave the book, and their slots are freed.
     *
     * @param limitTicks of a market order the end of the range.
     * @return the aggressor's lots that are left, as no resting order fits its limit, or the listener ended the match.
     */
    public int match(final Side aggressorSide, final long limitTicks, final int lots, final MatchListener listener)
    {
        final int side = PriceTree.atOpposite(aggressorSide);
        final long worstKey = PriceTree.oppositeKey(aggressorSide, limitTicks);
        int left = lots;
        long key;
        while (left > 0 && (key = sides[side + PriceTree.BEST_KEY]) >= worstKey)
        {
            final int order = firstOf((int)sides[side + PriceTree.BEST]);
            final long priceTicks = PriceTree.price(key);
            final int wanted = Math.min(pool.leavesLots(order), left);
            final int traded = listener.decide(order, priceTicks, wanted);
            if (traded > wanted)
            {
                throw new InvariantViolation("expected at most " + wanted + " lots to trade, actual=" + traded);
            }
            if (traded > 0)
            {
                left -= traded;
                execute(order, priceTicks, traded, listener);
            }
            else if (MatchListener.TAKEN_OUT != traded)
            {
                break;
            }
        }
        return left;
    }

    private void execute(final int order, final long priceTicks, final int lots, final MatchListener listener)
    {
        final int at = pool.atOrder(order);
        final int[] array = pool.array;
        final int open = array[at + Nodes.LOTS];
        array[at + Nodes.LOTS] = open - lots;
        if (lots < open)
        {
            Nodes.addToTotal(array, pool.at(array[at + Nodes.LEVEL]), array[at + Nodes.KEY_LOW], -lots);
            listener.onExecution(order, priceTicks, lots);
            return;
        }
        unlink(array, at, open);
        listener.onExecution(order, priceTicks, lots);
        if (!pool.isInBook(order))
        {
            pool.free(order);
        }
    }

    /** Whether the best bid is at or above the best ask, as it may be while orders are collected for an auction. */
    public boolean isCrossed()
    {
        final long bid = bestPriceTicks(Side.BUY);
        final long ask = bestPriceTicks(Side.SELL);
        return 0 != bid && 0 != ask && bid >= ask;
    }

    private int checkResting(final int order)
    {
        final int at = pool.atOrder(order);
        if (pool.array[at + Nodes.LEVEL] >= Nodes.NIL || instrumentId != pool.array[at + Nodes.INSTRUMENT])
        {
            throw new InvariantViolation("slot " + order + " is not in the book of instrument " + instrumentId);
        }
        return at;
    }
}

package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.book.OrderBook;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.instrument.WatchedOrders;
import io.gavel.schema.Side;

import java.util.Arrays;

/**
 * The queue of stop orders whose stop price was reached, and that have yet to trade. They come in the order of the
 * trades that reached them. Those of one trade come in the order of their entry, or of the last replace that did more
 * than lower their quantity. The queue is empty between two commands.
 */
final class TriggeredStops
{
    private final Orders orders;
    private final MassCancels massCancels;
    private int[] slots = new int[64];
    private int head;
    private int tail;

    TriggeredStops(final Venue venue, final MassCancels massCancels)
    {
        orders = venue.orders();
        this.massCancels = massCancels;
    }

    /** Trailing stops follow a trade's price, and the stops that it reaches join the queue. */
    void onTrade(final Instrument instrument, final long priceTicks)
    {
        final int from = tail;
        if (!instrument.trading().stops().isEmpty())
        {
            addFixedStops(instrument, priceTicks);
        }
        if (instrument.trading().watched().count() > 0)
        {
            instrument.trading().watched().follow(priceTicks);
            addWatchedStops(instrument, priceTicks);
        }
        sortByTurn(from);
    }

    /** Adds the stops that a price reached while the instrument was not in continuous trading. */
    void addReached(final Instrument instrument, final long priceTicks)
    {
        addFixedStops(instrument, priceTicks);
        addWatchedStops(instrument, priceTicks);
        sortByTurn(0);
    }

    /** The slot of the next one that is still open and may trade, or {@link Orders#NIL}. */
    int poll()
    {
        while (head < tail)
        {
            final int slot = slots[head++];
            // One that rested in the book may have been filled meanwhile. No other order can have its slot yet.
            if (orders.isListed(slot) && !massCancels.cancelIfBarred(slot))
            {
                return slot;
            }
        }
        head = 0;
        tail = 0;
        return Orders.NIL;
    }

    // Stops with a fixed price wait in a book of their own. Its sell side has those that await a rise.
    private void addFixedStops(final Instrument instrument, final long priceTicks)
    {
        final OrderBook stops = instrument.trading().stops();
        for (final Side side : Orders.SIDES)
        {
            long nearestTicks = stops.bestPriceTicks(side);
            while (0 != nearestTicks && (Side.SELL == side ? nearestTicks <= priceTicks : nearestTicks >= priceTicks))
            {
                final int slot = stops.first(side);
                stops.unlink(slot);
                orders.place(slot, Orders.PLACE_NONE);
                add(slot);
                nearestTicks = stops.bestPriceTicks(side);
            }
        }
    }

    // A one-cancels-other order stays in the book until its turn comes, as a match may be under way on its side.
    private void addWatchedStops(final Instrument instrument, final long priceTicks)
    {
        final WatchedOrders watched = instrument.trading().watched();
        while (watched.isAnyReached(priceTicks))
        {
            final int slot = watched.pollReached(priceTicks);
            if (Orders.PLACE_STOPS == orders.place(slot))
            {
                orders.place(slot, Orders.PLACE_NONE);
            }
            add(slot);
        }
    }

    private void add(final int slot)
    {
        if (tail == slots.length)
        {
            slots = Arrays.copyOf(slots, tail * 2);
        }
        slots[tail++] = slot;
    }

    // A heapsort of the queue's end. The JDK can't sort ints by a key without allocating.
    private void sortByTurn(final int from)
    {
        final int count = tail - from;
        for (int start = count / 2 - 1; start >= 0; start--)
        {
            sink(from, start, count, slots[from + start]);
        }
        for (int end = count - 1; end > 0; end--)
        {
            final int slot = slots[from + end];
            slots[from + end] = slots[from];
            sink(from, 0, end, slot);
        }
    }

    private void sink(final int from, final int start, final int count, final int slot)
    {
        int at = start;
        for (int child = 2 * at + 1; child < count; child = 2 * at + 1)
        {
            if (child + 1 < count && isEarlier(slots[from + child], slots[from + child + 1]))
            {
                child++;
            }
            if (isEarlier(slots[from + child], slot))
            {
                break;
            }
            slots[from + at] = slots[from + child];
            at = child;
        }
        slots[from + at] = slot;
    }

    private boolean isEarlier(final int slot, final int other)
    {
        return orders.turnSeq(slot) < orders.turnSeq(other);
    }
}

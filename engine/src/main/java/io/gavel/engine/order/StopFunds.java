package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.row.MarkedRows;
import io.gavel.schema.Side;

import java.util.Arrays;

/**
 * The cash that open orders will need and do not hold: buy stops without a limit, and sells whose exit is one. It
 * follows from the orders, so no snapshot has it. It is kept from the first question on, which only shards ask.
 */
public final class StopFunds
{
    /** A balance with more such orders is taken to need all that there is. */
    private static final int COUNTED_MAX = 256;
    private static final int END = -1;
    private static final int ABSENT = -2;
    private static final long ALL_MINOR = Ledger.TOTAL_MAX / 2;

    // The slots of each balance are a linked list, so the memory follows from the numbers of balances and slots.
    private int[] firstOfBalance = {};
    private int[] next = {};
    private int[] previous = {};
    private final MarkedRows balances = new MarkedRows();
    private boolean isKept;

    /** An order that is not plain has become open, or has ended. */
    public void onListed(final Orders orders, final int slot, final boolean isListed)
    {
        if (!isKept)
        {
            return;
        }
        final int balance = orders.quoteRow(slot);
        if (slot < previous.length && ABSENT != previous[slot])
        {
            link(balance, previous[slot], next[slot]);
            previous[slot] = ABSENT;
        }
        if (isListed && 0 != stopTicks(orders, slot))
        {
            firstOfBalance = including(firstOfBalance, balance, END);
            next = including(next, slot, END);
            previous = including(previous, slot, ABSENT);
            link(balance, slot, firstOfBalance[balance]);
            link(balance, END, slot);
        }
    }

    private void link(final int balance, final int before, final int after)
    {
        if (END == before)
        {
            firstOfBalance[balance] = after;
            balances.set(balance, END != after);
        }
        else
        {
            next[before] = after;
        }
        if (END != after)
        {
            previous[after] = before;
        }
    }

    private static int[] including(final int[] cells, final int index, final int blank)
    {
        final int[] grown = index < cells.length ? cells : Arrays.copyOf(cells, 2 * index + 1);
        Arrays.fill(grown, cells.length, grown.length, blank);

        return grown;
    }

    private void beginKeeping(final Venue venue)
    {
        isKept = true;
        for (int slot = 0; slot < venue.pool().slotCount(); slot++)
        {
            if (venue.isOpen(slot) && venue.orders().isListed(slot))
            {
                onListed(venue.orders(), slot, true);
            }
        }
    }

    /** The price from which an order or its exit buys without a limit; else 0. */
    static long stopTicks(final Orders orders, final int slot)
    {
        return Side.SELL == orders.side(slot) ?
            (0 == orders.stopLossLimitTicks(slot) ? orders.stopLossTicks(slot) : 0) :
            orders.isMarket(slot) || orders.isOneCancelsOther(slot) && 0 == orders.stopLimitTicks(slot) ?
            orders.stopTicks(slot) : 0;
    }

    /** The first row of the ledger from one on that has such orders; or {@link MarkedRows#END}. */
    public int nextBalance(final Venue venue, final int from)
    {
        if (!isKept)
        {
            beginKeeping(venue);
        }

        return balances.next(from);
    }

    /** What the orders of a row of the ledger need, but for one. The sum does not depend on the order of the walk. */
    public long neededMinor(final Venue venue, final int balance, final int exceptSlot)
    {
        if (!isKept)
        {
            beginKeeping(venue);
        }
        final int first = Ledger.NIL != balance && balance < firstOfBalance.length ? firstOfBalance[balance] : END;
        for (int slot = first, count = 0; END != slot; slot = next[slot])
        {
            if (++count > COUNTED_MAX)
            {
                return ALL_MINOR;
            }
        }
        final Orders orders = venue.orders();
        long sum = 0;
        for (int slot = first; END != slot; slot = next[slot])
        {
            final Instrument instrument = venue.instruments().get(orders.instrumentId(slot));
            instrument.trading().watched().refresh(slot);
            final int lots = Side.BUY == orders.side(slot) ? orders.leavesQty(slot) : orders.orderQty(slot);
            final long coveredMinor = orders.priceTicks(slot) * instrument.tickLotMinor() * orders.leavesQty(slot);
            final long costMinor = costMinor(instrument, stopTicks(orders, slot), lots, orders.feeRate(slot));
            sum = Math.min(ALL_MINOR, sum + (slot == exceptSlot ? 0 : Math.max(0, costMinor - coveredMinor)));
        }

        return sum;
    }

    /** What lots cost at a stop price, or at the last price if that is higher. 0 without a stop price. */
    static long costMinor(final Instrument instrument, final long stopTicks, final long lots, final int feeRate)
    {
        final long ticks = Math.max(stopTicks, instrument.trading().lastTicks);
        final long worthMinor = OpenOrders.notionalMinor(instrument, ticks, lots);

        return 0 == stopTicks ? 0 : worthMinor < 0 || worthMinor > ALL_MINOR / 4 ? ALL_MINOR :
            lots * OpenOrders.lotCostMinor(ticks * instrument.tickLotMinor(), feeRate);
    }
}

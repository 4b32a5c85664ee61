package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.instrument.Collar;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.risk.Allowance;
import io.gavel.engine.risk.OrderRows;
import io.gavel.venue.Feature;

/**
 * A stop without a limit that pauses trading is needed just then, so it takes part in the pause's auction. An auction
 * needs a limit of every order, and this finds one.
 */
final class PausedStops
{
    private final Venue venue;
    private final OrderRows rows;

    PausedStops(final Venue venue)
    {
        this.venue = venue;
        rows = new OrderRows(venue);
    }

    /**
     * The edge of the static band, which any market order in an auction gets. Without such a band, or if the order
     * can't be covered there, the price at which it has paused trading. 0 if it is to be cancelled.
     */
    long limitTicks(final Order order, final long pauseTicks, final Allowance allowance)
    {
        // A bracket's entry would have to reserve its exit anew.
        final boolean joinsAuction = OrderFlags.isLastingMarketStop(order.flags) &&
            !order.is(OrderFlags.RESERVES_EXIT) && venue.behaviour().has(Feature.STOPS_IN_PAUSES);
        if (!joinsAuction)
        {
            return 0;
        }
        final Collar collar = order.instrument.trading().collar;
        final long edgeTicks = order.isBuy() ? collar.highestTicks() : collar.lowestTicks();
        if (collar.hasStaticBand() && isCovered(order, edgeTicks, allowance))
        {
            return edgeTicks;
        }

        return isCovered(order, pauseTicks, allowance) ? pauseTicks : 0;
    }

    private boolean isCovered(final Order order, final long limitTicks, final Allowance allowance)
    {
        final Instrument instrument = order.instrument;
        final long wholeMinor = OpenOrders.notionalMinor(instrument, limitTicks, order.orderQty);
        order.rows(rows);
        if (wholeMinor < 0 || !rows.canSum(wholeMinor) || !instrument.book().canRest(order.side(), limitTicks))
        {
            return false;
        }
        final long neededMinor = OpenOrders.neededMinor(instrument, limitTicks, order.leavesQty(), order.feeRate);
        final boolean isPaidFor =
            !order.isBuy() || neededMinor - order.heldMinor <= venue.accounts().balances().available(order.quoteRow);

        return isPaidFor && allowance.covers(instrument.notionalMinor(limitTicks, order.leavesQty()));
    }
}

package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.instrument.Collar;
import io.gavel.engine.instrument.Instrument;
import io.gavel.schema.Side;
import io.gavel.venue.Feature;

/**
 * Keeps trades within the static band. Checking limits on entry is not enough: a market order has none, and the band
 * may have moved since an order was accepted.
 */
record StaticBand(Venue venue)
{
    /** A buy's limit, but at most the band's upper edge. A sell's limit, but at least the lower one. */
    long limitTicks(final Instrument instrument, final Side side, final long ticks)
    {
        final Collar collar = instrument.trading().collar;
        if (!collar.hasStaticBand() || !venue.behaviour().has(Feature.BANDED_TRADES))
        {
            return ticks;
        }

        return Side.BUY == side ? Math.min(ticks, collar.highestTicks()) : Math.max(ticks, collar.lowestTicks());
    }

    /** Whether a buy is above the band, or a sell below it. It stands before all orders that may trade. */
    boolean isInTheWay(final Instrument instrument, final Side side, final long ticks)
    {
        return limitTicks(instrument, side, ticks) != ticks;
    }

    /** Whether that is so of the best order of a side. */
    boolean isBestInTheWay(final Instrument instrument, final Side side)
    {
        return instrument.trading().collar.hasStaticBand() && Orders.NIL != instrument.book().first(side) &&
            isInTheWay(instrument, side, instrument.book().bestPriceTicks(side));
    }
}

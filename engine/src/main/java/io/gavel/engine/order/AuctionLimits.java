package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.risk.Allowance;
import io.gavel.engine.risk.Exposures;

/** Keeps the order of one side within its limits on worth, over one trade of an auction. */
final class AuctionLimits
{
    private final Order order;
    private final Allowance allowance;
    // What the order has traded, and what it had left of the worth for which it was accepted.
    private long tradedMinor;
    private long guaranteedMinor;

    /** @param order is filled again for each trade. */
    AuctionLimits(final Venue venue, final Order order)
    {
        this.order = order;
        allowance = new Allowance(venue);
    }

    /** Before the trade: how many of these lots the order may trade. */
    int allowedLots(final long priceTicks, final int lots)
    {
        tradedMinor = order.tradedMinor();
        guaranteedMinor = order.boundMinor;
        lookUp();

        return allowance.isLimited() ? allowance.lots(priceTicks * order.instrument.tickLotMinor(), lots) : lots;
    }

    /** After a trade that has left the order open: counts its worth. */
    void onTrade(final long worthMinor)
    {
        tradedMinor = Exposures.sum(tradedMinor, worthMinor);
        guaranteedMinor = Math.max(0, guaranteedMinor - worthMinor);
        order.noteTraded(tradedMinor);
    }

    /** What is left of the order could trade at its limit, so it must fit beside what has traded. */
    boolean coverRemainder()
    {
        lookUp();

        return allowance.covers(order.boundMinor);
    }

    private void lookUp()
    {
        order.lookUpDayLimits(allowance);
        allowance.keep(order.is(OrderFlags.COUNTS_STOP) ? guaranteedMinor : 0);
        allowance.cap(order.accountId, order.participantId(), order.instrumentId(), tradedMinor, guaranteedMinor);
    }
}

package io.gavel.broker.maker;

import io.gavel.schema.Side;
import io.gavel.venue.Listing;

/** The inventory, and the profit of this run after fees. The inventory is valued at the last mid. */
final class Position
{
    // What a lot is worth at one tick.
    private final long stepMinor;
    private long inventoryLots;
    private long cashMinor;
    // Bid plus offer; 0 before the first mid.
    private long twiceMidTicks;

    Position(final Listing listing, final long inventoryLots)
    {
        stepMinor = listing.notionalMinor(1, 1);
        this.inventoryLots = inventoryLots;
    }

    void onMid(final long bidTicks, final long askTicks)
    {
        final boolean isFirst = twiceMidTicks == 0;
        twiceMidTicks = bidTicks + askTicks;
        if (isFirst)
        {
            // What was there at the start counts as bought at this price.
            cashMinor = -worthMinor();
        }
    }

    void onFill(final Side side, final long priceTicks, final long lots, final long feeMinor)
    {
        final long boughtLots = side == Side.BUY ? lots : -lots;
        inventoryLots += boughtLots;
        cashMinor -= Math.multiplyExact(Math.multiplyExact(boughtLots, priceTicks), stepMinor) + feeMinor;
    }

    long inventoryLots()
    {
        return inventoryLots;
    }

    long profitMinor()
    {
        return cashMinor + worthMinor();
    }

    private long worthMinor()
    {
        return Math.multiplyExact(Math.multiplyExact(inventoryLots, twiceMidTicks), stepMinor) / 2;
    }
}

package io.gavel.broker.maker;

import io.gavel.schema.Side;
import io.gavel.venue.Listing;

/** The inventory, and the profit of this run after fees. The inventory is valued at the last mid. */
final class Position
{
    private static final int TRADES_KEPT = 65_536;

    // What a lot is worth at one tick.
    private final long stepMinor;
    private long inventoryLots;
    private long cashMinor;
    // Bid plus offer; 0 before the first mid.
    private long twiceMidTicks;
    // The last trades as they now stand, as a bust or a correction does not tell what it takes back.
    private final long[] matchIds = new long[TRADES_KEPT];
    private final long[] tradesLots = new long[TRADES_KEPT];
    private final long[] tradesMinor = new long[TRADES_KEPT];
    private int next;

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

    void onFill(final Reports.Report fill)
    {
        matchIds[next] = fill.matchId;
        book(next, fill);
        next = (next + 1) % TRADES_KEPT;
    }

    /** Takes a bust or a correction. Throws an {@link IllegalStateException} where its trade is not known. */
    void onAmended(final Reports.Report report)
    {
        for (int trade = 0; trade < TRADES_KEPT; trade++)
        {
            if (matchIds[trade] == report.matchId)
            {
                inventoryLots -= tradesLots[trade];
                cashMinor += tradesMinor[trade];
                book(trade, report);
                return;
            }
        }
        throw new IllegalStateException("the venue has busted or corrected an earlier trade than the maker knows, " +
            report.matchId + ": start the maker again");
    }

    private void book(final int trade, final Reports.Report report)
    {
        tradesLots[trade] = report.side == Side.BUY ? report.fillLots : -report.fillLots;
        tradesMinor[trade] =
            Math.multiplyExact(Math.multiplyExact(tradesLots[trade], report.fillTicks), stepMinor) + report.feeMinor;
        inventoryLots += tradesLots[trade];
        cashMinor -= tradesMinor[trade];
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

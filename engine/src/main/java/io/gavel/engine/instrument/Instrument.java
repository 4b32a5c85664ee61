package io.gavel.engine.instrument;

import io.gavel.engine.account.CorporateAction;
import io.gavel.engine.book.OrderBook;

/**
 * What is traded, and its book.
 *
 * @param instrumentId the venue's number of it: from 1.
 * @param baseAssetId  what is bought and sold.
 * @param quoteAssetId what it is paid in.
 * @param tickSize     the price step: 1/10^12 of the quote asset for one of the base asset.
 * @param lotSize      the smallest quantity: minor units of the base asset.
 * @param tickLotMinor what one lot costs per tick: minor units of the quote asset, &gt; 0.
 * @param nextOfBase   another instrument that trades the same base asset, or null.
 * @param book         its open orders.
 * @param trading      how it trades at the moment.
 */
public record Instrument(
    int instrumentId, int baseAssetId, int quoteAssetId, long tickSize, long lotSize, long tickLotMinor,
    Instrument nextOfBase, OrderBook book, TradingState trading)
{
    /** Whether a corporate action that is under way has frozen one of the instrument's two assets. */
    public boolean isFrozenBy(final CorporateAction action)
    {
        return action.freezes(baseAssetId) || action.freezes(quoteAssetId);
    }

    /** What lots cost: minor units of the quote asset, or -1 where it does not fit in a long. */
    public long notionalMinor(final long priceTicks, final long lots)
    {
        final long lotMinor = priceTicks * tickLotMinor;
        if (Math.multiplyHigh(priceTicks, tickLotMinor) != 0 || lotMinor < 0)
        {
            return -1;
        }
        final long notionalMinor = lotMinor * lots;
        return Math.multiplyHigh(lotMinor, lots) != 0 || notionalMinor < 0 ? -1 : notionalMinor;
    }
}

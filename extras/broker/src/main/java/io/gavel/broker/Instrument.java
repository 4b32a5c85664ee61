package io.gavel.broker;

import java.math.BigDecimal;

/**
 * An instrument, as a venue last described it.
 *
 * @param takerFee   a fraction of a trade's worth: 0.001 is ten basis points.
 * @param highestFee of maker, taker and auction.
 * @param lastPrice  or the reference price before the first trade; 0 where there is neither.
 * @param floor      the lowest price that the collar allows; 0 without a collar.
 * @param ceiling    the highest; 0 without a collar.
 */
public record Instrument(
    String venue, String symbol, String base, String quote, int baseDecimals, int quoteDecimals, BigDecimal tick,
    BigDecimal lot, BigDecimal takerFee, BigDecimal highestFee, BigDecimal lastPrice, BigDecimal floor,
    BigDecimal ceiling)
{
    public Instrument withLastPrice(final BigDecimal price)
    {
        return new Instrument(venue, symbol, base, quote, baseDecimals, quoteDecimals, tick, lot, takerFee, highestFee,
            price, floor, ceiling);
    }
}

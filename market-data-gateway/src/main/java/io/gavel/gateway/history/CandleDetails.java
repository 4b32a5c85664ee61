package io.gavel.gateway.history;

import io.gavel.gateway.book.Trade;
import io.gavel.schema.Side;

import java.math.BigInteger;

/**
 * What few readers of a candle ask for: the ids of its first and last trade, and what aggressors have bought.
 *
 * @param takerBuyNotional price times quantity, in ticks and lots.
 */
public record CandleDetails(long firstMatchId, long lastMatchId, BigInteger takerBuyLots, BigInteger takerBuyNotional)
{
    // Sums of such trades fit the history's columns.
    private static final int NOTIONAL_BITS_MAX = 96;

    /** Null for a trade that is too large, as one of another venue may be. */
    static CandleDetails of(final Trade trade)
    {
        final BigInteger lots = Side.BUY == trade.aggressorSide() ? trade.exactLots() : BigInteger.ZERO;
        final BigInteger notional = lots.multiply(BigInteger.valueOf(trade.priceTicks()));

        return notional.bitLength() > NOTIONAL_BITS_MAX ? null :
            new CandleDetails(trade.matchId(), trade.matchId(), lots, notional);
    }

    CandleDetails followedBy(final CandleDetails later)
    {
        return new CandleDetails(firstMatchId, later.lastMatchId, takerBuyLots.add(later.takerBuyLots),
            takerBuyNotional.add(later.takerBuyNotional));
    }

    CandleDetails withSums(final BigInteger lots, final BigInteger notional)
    {
        return new CandleDetails(firstMatchId, lastMatchId, lots, notional);
    }
}

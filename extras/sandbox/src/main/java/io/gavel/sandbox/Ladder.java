package io.gavel.sandbox;

import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.instrument.TradingState;
import io.gavel.engine.rule.Limits;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.Listing;

import java.math.BigDecimal;

import static io.gavel.client.session.ClientSettings.check;

/** The book of a {@link Market}, in ticks and lots. An empty one has no levels. */
record Ladder(long bidTicks, long askTicks, long lots, int levels)
{
    private static final BigDecimal TWO = BigDecimal.valueOf(2);

    static Ladder of(final Market market, final Listing listing)
    {
        if (market.mid == null)
        {
            return new Ladder(0, 0, 0, 0);
        }
        final BigDecimal half = market.spread == null ? listing.tick() : market.spread.divide(TWO);
        final Ladder ladder = new Ladder(listing.toTicks(market.mid.subtract(half)),
            listing.toTicks(market.mid.add(half)), listing.toLots(market.depth), market.levels);
        check(ladder.lowestTicks() > 0 && ladder.askTicks <= Limits.PRICE_TICKS_MAX - ladder.levels,
            "mid " + market.mid + " leaves no room for " + market.levels + " levels of " + market.symbol);
        check(ladder.lots <= Limits.ORDER_LOTS_MAX,
            "depth " + market.depth + ": expected at most " + listing.quantity(Limits.ORDER_LOTS_MAX));
        // Throws where no balance could hold the book's worth.
        listing.notionalMinor(ladder.highestTicks(), 2 * ladder.lots * ladder.levels);
        return ladder;
    }

    /** Replaces the maker's orders. The caller holds the engine's monitor. */
    void quote(final HouseTrader maker, final Instrument instrument)
    {
        final TradingState trading = instrument.trading();
        if (levels > 0)
        {
            check(trading.isContinuous() || trading.isCollecting(),
                "the instrument takes no orders in the phase " + trading.phase());
            check(
                lowestTicks() >= trading.collar.lowestTicks() && highestTicks() <= trading.collar.highestTicks(),
                "the book would reach outside the instrument's collar");
        }
        maker.cancelAll(instrument);
        for (int level = 0; level < levels; level++)
        {
            maker.place(instrument, Side.BUY, bidTicks - level, lots, TimeInForce.GTC);
            maker.place(instrument, Side.SELL, askTicks + level, lots, TimeInForce.GTC);
        }
    }

    private long lowestTicks()
    {
        return bidTicks - levels + 1;
    }

    private long highestTicks()
    {
        return askTicks + levels - 1;
    }
}

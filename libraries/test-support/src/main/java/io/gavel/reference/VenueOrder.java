package io.gavel.reference;

import io.gavel.schema.*;

/**
 * An order as it is sent, every attribute that it may have. Made by one of the factories, and changed by the methods
 * that give a copy with one attribute more.
 *
 * @param side       BUY or SELL.
 * @param price      limit in ticks; 0 for none.
 * @param stop       in ticks; 0 for none.
 * @param display    lots that an iceberg shows at a time; 0 for all.
 * @param min        lots that must trade at once; 0 for none.
 * @param stp        what happens where it would trade with its own side.
 * @param postOnly   what happens where an order that may only rest would trade.
 * @param expireTime log time in nanoseconds, of a GTD order; else 0.
 * @param amount     what a market order without lots is to be worth: price by lots; else 0.
 * @param trail      distance of a stop that follows the trades: above 0 ticks, below 0 basis points; else 0.
 * @param stopLimit  limit of an order of which one cancels the other once it is triggered; 0 for market.
 */
public record VenueOrder(
    long id,
    int account,
    int participant,
    Side side,
    OrdType type,
    TimeInForce tif,
    long price,
    long stop,
    long lots,
    long display,
    long min,
    SelfTradePrevention stp,
    SelfTradeScope scope,
    PostOnly postOnly,
    long expireTime,
    long amount,
    long trail,
    long stopLimit)
{
    /**
     * A limit order, good till cancelled.
     *
     * @param side  BUY or SELL.
     * @param price limit in ticks.
     * @return the order, of account 1 of participant 1.
     */
    public static VenueOrder limit(final long id, final Side side, final long lots, final long price)
    {
        return of(id, side, OrdType.LIMIT, lots, price, 0);
    }

    /**
     * A market order, good till cancelled.
     *
     * @param side BUY or SELL.
     * @return the order, of account 1 of participant 1.
     */
    public static VenueOrder market(final long id, final Side side, final long lots)
    {
        return of(id, side, OrdType.MARKET, lots, 0, 0);
    }

    /**
     * A market order for what an amount buys or sells, good till cancelled.
     *
     * @param side   BUY or SELL.
     * @param amount price by lots.
     * @return the order, of account 1 of participant 1.
     */
    public static VenueOrder worth(final long id, final Side side, final long amount)
    {
        return new VenueOrder(id, 1, 1, side, OrdType.MARKET, TimeInForce.GTC, 0, 0, 0, 0, 0, SelfTradePrevention.NONE,
            SelfTradeScope.ACCOUNT, PostOnly.NONE, 0, amount, 0, 0);
    }

    /**
     * A stop order that becomes a market order, good till cancelled.
     *
     * @param side BUY or SELL.
     * @param stop ticks.
     * @return the order, of account 1 of participant 1.
     */
    public static VenueOrder stop(final long id, final Side side, final long lots, final long stop)
    {
        return of(id, side, OrdType.STOP, lots, 0, stop);
    }

    /**
     * A stop order that becomes a limit order, good till cancelled.
     *
     * @param side  BUY or SELL.
     * @param price limit in ticks.
     * @param stop  ticks.
     * @return the order, of account 1 of participant 1.
     */
    public static VenueOrder stopLimit(
        final long id, final Side side, final long lots, final long price, final long stop)
    {
        return of(id, side, OrdType.STOP_LIMIT, lots, price, stop);
    }

    private static VenueOrder of(
        final long id, final Side side, final OrdType type, final long lots, final long price, final long stop)
    {
        return new VenueOrder(id, 1, 1, side, type, TimeInForce.GTC, price, stop, lots, 0, 0,
            SelfTradePrevention.NONE, SelfTradeScope.ACCOUNT, PostOnly.NONE, 0, 0, 0, 0);
    }

    /**
     * A limit order that becomes a stop order where its stop price is reached, good till cancelled.
     *
     * @param side      BUY or SELL.
     * @param price     limit in ticks.
     * @param stop      ticks.
     * @param stopLimit limit in ticks from then on; 0 for market.
     * @return the order, of account 1 of participant 1.
     */
    public static VenueOrder oneCancelsOther(
        final long id, final Side side, final long lots, final long price, final long stop, final long stopLimit)
    {
        return new VenueOrder(id, 1, 1, side, OrdType.ONE_CANCELS_OTHER, TimeInForce.GTC, price, stop, lots, 0, 0,
            SelfTradePrevention.NONE, SelfTradeScope.ACCOUNT, PostOnly.NONE, 0, 0, 0, stopLimit);
    }

    /**
     * The order with a stop price that follows the trades.
     *
     * @param newStop  the first one, ticks; 0 for one that comes from the last trade.
     * @param newTrail above 0 ticks, below 0 basis points.
     * @return a copy.
     */
    public VenueOrder trailing(final long newStop, final long newTrail)
    {
        return new VenueOrder(id, account, participant, side, type, tif, price, newStop, lots, display, min, stp,
            scope, postOnly, expireTime, amount, newTrail, stopLimit);
    }

    /**
     * The order for a quantity instead of an amount.
     *
     * @return a copy.
     */
    public VenueOrder sized(final long newLots)
    {
        return new VenueOrder(id, account, participant, side, type, tif, price, stop, newLots, display, min, stp,
            scope, postOnly, expireTime, 0, trail, stopLimit);
    }

    /**
     * The order of another owner.
     *
     * @return a copy.
     */
    public VenueOrder by(final int newAccount, final int newParticipant)
    {
        return new VenueOrder(id, newAccount, newParticipant, side, type, tif, price, stop, lots, display, min, stp,
            scope, postOnly, expireTime, amount, trail, stopLimit);
    }

    /**
     * The order with another time in force.
     *
     * @return a copy.
     */
    public VenueOrder good(final TimeInForce newTif)
    {
        return new VenueOrder(id, account, participant, side, type, newTif, price, stop, lots, display, min, stp,
            scope, postOnly, expireTime, amount, trail, stopLimit);
    }

    /**
     * The order good till a time.
     *
     * @param newExpireTime log time in nanoseconds.
     * @return a copy.
     */
    public VenueOrder until(final long newExpireTime)
    {
        return new VenueOrder(id, account, participant, side, type, TimeInForce.GTD, price, stop, lots, display, min,
            stp, scope, postOnly, newExpireTime, amount, trail, stopLimit);
    }

    /**
     * The order as an iceberg.
     *
     * @param newDisplay lots that it shows at a time.
     * @return a copy.
     */
    public VenueOrder showing(final long newDisplay)
    {
        return new VenueOrder(id, account, participant, side, type, tif, price, stop, lots, newDisplay, min, stp,
            scope, postOnly, expireTime, amount, trail, stopLimit);
    }

    /**
     * The order with a quantity that must trade at once.
     *
     * @param newMin lots.
     * @return a copy.
     */
    public VenueOrder atLeast(final long newMin)
    {
        return new VenueOrder(id, account, participant, side, type, tif, price, stop, lots, display, newMin, stp,
            scope, postOnly, expireTime, amount, trail, stopLimit);
    }

    /**
     * The order with self-trade prevention.
     *
     * @return a copy.
     */
    public VenueOrder preventing(final SelfTradePrevention newStp, final SelfTradeScope newScope)
    {
        return new VenueOrder(id, account, participant, side, type, tif, price, stop, lots, display, min, newStp,
            newScope, postOnly, expireTime, amount, trail, stopLimit);
    }

    /**
     * The order as one that may only rest.
     *
     * @param newPostOnly what happens where it would trade.
     * @return a copy.
     */
    public VenueOrder resting(final PostOnly newPostOnly)
    {
        return new VenueOrder(id, account, participant, side, type, tif, price, stop, lots, display, min, stp, scope,
            newPostOnly, expireTime, amount, trail, stopLimit);
    }
}

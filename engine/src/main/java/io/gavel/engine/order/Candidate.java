package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.risk.OrderRows;
import io.gavel.engine.rule.Behaviour;
import io.gavel.schema.OrdType;
import io.gavel.schema.PostOnly;
import io.gavel.schema.SelfTradePrevention;
import io.gavel.schema.SelfTradeScope;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.Feature;

/**
 * An order while it is being checked: a new order, a bracket's exit, or an open order with the terms that a replace
 * asks for. {@link OrderAdapter} fills in the terms. The checks change nothing of the venue, and write what they work
 * out here, for the commit. Each kind of command has one instance, and fills it again for each command.
 */
public final class Candidate
{
    /** Where the order's balances and exposures are. */
    public final OrderRows rows;
    /** The open order that a replace would change. Null for a new order. */
    final Order replaced;

    // The terms that the command asks for. The checks fill in those that it leaves to the market.
    final ClOrdId clOrdId = new ClOrdId();
    /** As a new order names it, so no such account need exist. */
    long accountId;
    /** As a new order names it, so no such instrument need exist. */
    int instrumentId;
    /** Null if the command names no known instrument. */
    Instrument instrument;
    Side side;
    /** An order if touched is a STOP or STOP_LIMIT here. */
    OrdType ordType;
    TimeInForce timeInForce;
    long lots;
    /** The order's limit, or 0. The checks may move a post-only order's, and give a market order one for an auction. */
    long priceTicks;
    /** A new order's limit as its sender gave it. */
    long askedTicks;
    /**
     * Whether these are the valid terms of an order that is {@link Order#isPlain plain} and prevents no self-trade,
     * or a valid price and quantity for a plain one. All rare terms are unset then.
     */
    boolean isPlain;

    // The rare terms. 0 stands for one that is not given.
    boolean isIfTouched;
    SelfTradePrevention prevention;
    SelfTradeScope scope;
    PostOnly postOnly;
    long stopTicks;
    long displayLots;
    long minLots;
    long expireTimeNs;
    long amountMinor;
    long trailTicks;
    long trailBps;
    long stopLimitTicks;
    long takeProfitTicks;
    long stopLossTicks;
    long stopLossLimitTicks;
    long parentOrderId;
    long reusedOrderId;
    long nextActionId;
    boolean isAmountBeforeFee;
    boolean areFundsRequired;
    boolean mustStopWait;
    boolean isReservedExit;
    final Parties parties = new Parties();
    /** Whether the command's version of the schema has the terms that came with {@code SchemaVersion.CONDITIONS}. */
    boolean knowsConditions;

    // What the checks work out.
    /** The price at which a stop order counts against limits; else 0. */
    long countedStopTicks;
    /** See {@link OrderFlags#SPARE_LOT}. */
    boolean hasSpareLot;
    /** The highest fee that the order may be charged. */
    int feeRate;
    /** Whether this is a replace that only lowers the quantity, and so keeps the order's place in the queue. */
    boolean isReduction;
    /** Whether this is any other replace that only takes risk away, which no limit refuses. */
    boolean lowersRisk;
    /** Whether the sender would bring missing funds from another cluster, and then send the order again. */
    boolean mayFetchFunds;
    /** Whether the order is sure to fit the day's limits of worth if it rests without trading. */
    boolean isWithinDayNotional;
    /** What the order takes from the account's available shares, and from the account's available cash. */
    long neededBaseMinor;
    long neededCashMinor;

    private final ReadAhead ahead;

    private Candidate(final Venue venue, final Order replaced)
    {
        this.replaced = replaced;
        rows = new OrderRows(venue);
        ahead = new ReadAhead(venue);
    }

    static Candidate forNewOrders(final Venue venue)
    {
        return new Candidate(venue, null);
    }

    static Candidate forReplacesOf(final Venue venue, final Order replaced)
    {
        return new Candidate(venue, replaced);
    }

    public boolean isNew()
    {
        return null == replaced;
    }

    /** The slot of the order that a replace would change, or {@link Orders#NIL} for a new order. */
    public int replacedSlot()
    {
        return isNew() ? Orders.NIL : replaced.slot;
    }

    /**
     * Finds the rows of a new order whose account and instrument exist. Call it before any check, so that the processor
     * waits for all of the order's memory at once.
     */
    void findRows(final Participant owner)
    {
        if (ahead.isWorthwhile())
        {
            ahead.newOrder(this, owner.participantId());
        }
        rows.find((int)accountId, owner.participantId(), instrument);
        rows.openOrders = owner.openOrders();
    }

    /** The best price of the other side, if the order may trade with that side at once; else 0. */
    long bestTicksAtOnce(final Side ofOrder)
    {
        return instrument.trading().isContinuous() ? instrument.book().bestPriceTicks(OpenOrders.opposite(ofOrder)) : 0;
    }

    /** A market order in an auction has got a limit from the collar. */
    boolean isMarketBuyWithoutLimit()
    {
        return OrdType.MARKET == ordType && Side.BUY == side && 0 == priceTicks;
    }

    /** Whether a new order may still be open after its command. */
    boolean mayStay()
    {
        return mayRest() || isStop() || isForAuction() || instrument.trading().isCollecting();
    }

    /** The price at which a new order or its exit may buy with cash that the order does not hold; else 0. */
    long unheldBuyTicks()
    {
        if (Side.BUY == side)
        {
            return OrdType.STOP_LIMIT != ordType && 0 == stopLimitTicks ? stopTicks : 0;
        }
        if (0 == askedTicks)
        {
            return Math.max(takeProfitTicks, Math.max(stopLossTicks, stopLossLimitTicks));
        }
        return 0 == stopLossLimitTicks ? stopLossTicks : 0;
    }

    /** Whether the amended terms only lower the open quantity of an replaced. */
    boolean lowersOnlyQuantity(final Orders orders)
    {
        return priceTicks == replaced.priceTicks && lots < replaced.orderQty &&
            (isPlain || keepsRareTerms(orders, replaced.slot));
    }

    private boolean keepsRareTerms(final Orders orders, final int slot)
    {
        return stopTicks == orders.stopTicks(slot) && displayLots == orders.displayQty(slot) &&
            expireTimeNs == orders.expireTimeNs(slot);
    }

    /** The quantity without a {@link OrderFlags#SPARE_LOT}. */
    int tradableLots()
    {
        return (int)lots - (hasSpareLot ? 1 : 0);
    }

    public Side side()
    {
        return side;
    }

    public boolean isMarket()
    {
        return OrdType.MARKET == ordType || OrdType.STOP == ordType;
    }

    public boolean isStop()
    {
        return OrdType.STOP == ordType || OrdType.STOP_LIMIT == ordType;
    }

    /** As {@link Orders#awaitsRise(int)}. */
    boolean awaitsRise()
    {
        return Side.BUY == side ^ isIfTouched;
    }

    boolean isOneCancelsOther()
    {
        return OrdType.ONE_CANCELS_OTHER == ordType;
    }

    /** The distance of the stop price from the last trade: above 0 ticks, below 0 basis points, 0 for none. */
    long trail()
    {
        return 0 == trailBps ? trailTicks : -trailBps;
    }

    boolean isOfBracket()
    {
        return 0 != (takeProfitTicks | stopLossTicks | stopLossLimitTicks | parentOrderId);
    }

    boolean countsStop()
    {
        return 0 != countedStopTicks;
    }

    boolean isWatched()
    {
        return 0 != trail() || isOneCancelsOther() || isReservedExit && isStop();
    }

    /** Whether this is the entry of a bracket, and reserves the balance and the limits that its exit will need. */
    boolean reservesExit(final Behaviour behaviour)
    {
        return 0 != (takeProfitTicks | stopLossTicks) && behaviour.has(Feature.RESERVED_EXITS);
    }

    /** Whether a term depends on what the order would trade at once, which an auction can't tell. */
    boolean needsContinuousTrading()
    {
        final boolean isImmediate = TimeInForce.IOC == timeInForce || TimeInForce.FOK == timeInForce;
        return isImmediate || 0 != minLots || 0 != amountMinor || PostOnly.NONE != postOnly;
    }

    public boolean endsWithDay()
    {
        return OrderFlags.endsWithDay(timeInForce);
    }

    public boolean isForClose()
    {
        return TimeInForce.AT_THE_CLOSE == timeInForce;
    }

    public boolean isForAuction()
    {
        return TimeInForce.AT_THE_OPEN == timeInForce || TimeInForce.AT_THE_CLOSE == timeInForce;
    }

    /** Whether a remainder may stay in the book in continuous trading. */
    boolean mayRest()
    {
        return !isMarket() && !isForAuction() && TimeInForce.IOC != timeInForce && TimeInForce.FOK != timeInForce;
    }

    boolean isIceberg()
    {
        return 0 != displayLots && displayLots < lots;
    }
}

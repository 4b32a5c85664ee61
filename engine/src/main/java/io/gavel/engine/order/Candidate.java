package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.risk.OrderRows;
import io.gavel.schema.OrdType;
import io.gavel.schema.Side;

/**
 * An order while it is being checked: a new one, or an open one with the terms that a replace asks for. The checks
 * change nothing of the venue. What they work out, such as the order's fee rate, they write here for the commit.
 * Each kind of command has one instance, and fills it again for each command.
 */
public final class Candidate
{
    /** The terms that the command asks for. The checks fill in those that it leaves to the market. */
    public final OrderForm form = new OrderForm();
    /** Where its balances and exposures are. */
    public final OrderRows rows;

    final ClOrdId clOrdId = new ClOrdId();
    /** The open order that a replace would change. Null for a new order. */
    final Order replaced;
    /** As a new order names it, so no such account need exist. */
    long accountId;
    /** As a new order names it, so no such instrument need exist. */
    int instrumentId;
    /** Null if the command names no known instrument. */
    Instrument instrument;
    /** The limit that it gets. That is not the form's for a repriced post-only order, or a market order's auction. */
    long priceTicks;
    /** The highest fee that it may be charged. */
    int feeRate;
    /** Whether it is a replace that only lowers the quantity, and so keeps the order's place in the queue. */
    boolean isReduction;
    /** Whether it is any other replace that only takes risk away, which no limit refuses. */
    boolean lowersRisk;
    /** Whether its sender would bring missing funds from another cluster, and then send it again. */
    boolean mayFetchFunds;
    /** Whether it is sure to fit the day's limits of worth if it rests without trading. */
    boolean isWithinDayNotional;
    /** What it takes from the account's available shares, and from its available cash. */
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

    /** The slot of the order that it would replace, or {@link Orders#NIL} for a new order. */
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
            ahead.newOrder((int)accountId, owner.participantId(), instrumentId, form, clOrdId);
        }
        rows.find((int)accountId, owner.participantId(), instrument);
        rows.openOrders = owner.openOrders();
    }

    /** The best price of the other side, if the order may trade with that side at once; else 0. */
    long bestTicksAtOnce(final Side side)
    {
        return instrument.trading().isContinuous() ? instrument.book().bestPriceTicks(OpenOrders.opposite(side)) : 0;
    }

    /** A market order in an auction has got a limit from the collar. */
    boolean isMarketBuyWithoutLimit()
    {
        return OrdType.MARKET == form.ordType && Side.BUY == form.side && 0 == priceTicks;
    }

    /** Whether a new order may still be open after its command. */
    boolean mayStay()
    {
        return form.mayRest() || form.isStop() || form.isForAuction() || instrument.trading().isCollecting();
    }
}

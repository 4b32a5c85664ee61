package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.book.OrderPool;
import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.risk.Allowance;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.risk.OrderRows;
import io.gavel.engine.rule.Limits;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.Side;
import io.gavel.venue.Feature;

/**
 * An order that a command works on. The order's record in {@link Orders} is read once into these fields, because
 * reading a field costs one instruction, and reading the record a dozen. Each change goes to the record too, so the
 * record is always true. An instance is filled again and again, and is stale once the order was changed through its
 * slot or another instance.
 */
public final class Order
{
    int slot;
    long orderId;
    Instrument instrument;
    Participant owner;
    int accountId;
    int flags;
    /**
     * Whether this is a limit order for the day, until cancelled, or to trade at once, with no other term than
     * self-trade prevention. Nearly all orders are plain, and skip each rule about the other terms.
     */
    boolean isPlain;
    long priceTicks;
    int orderQty;
    int cumQty;
    int feeRate;
    int connection;
    int quoteRow;
    int baseRow;
    int accountExposure;
    int participantExposure;
    long clOrdIdWord;
    // What the order binds: lots and their worth in the exposures, and a held part of a balance.
    int boundLots;
    long boundMinor;
    long heldMinor;

    private final Venue venue;
    private final Orders orders;
    private final OrderPool pool;

    Order(final Venue venue)
    {
        this.venue = venue;
        orders = venue.orders();
        pool = venue.pool();
    }

    /** Fills the fields from an accepted order's record. Such an order binds all its open lots. */
    Order take(final int ofSlot)
    {
        takeRecord(ofSlot);
        return takeOtherFields();
    }

    /** The first half of {@link #take}. It reads the fields by which {@link ReadAhead} finds the order's other rows. */
    void takeRecord(final int ofSlot)
    {
        slot = ofSlot;
        final long instrumentAndOwner = read();
        instrument = venue.instruments().get(Orders.instrumentIdOf(instrumentAndOwner));
        owner = venue.participants().at(Orders.ownerIndexOf(instrumentAndOwner));
    }

    Order takeOtherFields()
    {
        orderId = pool.orderId(slot);
        accountId = venue.accountExposures().owner(accountExposure);
        noteBound(leavesQty());
        if (is(OrderFlags.WATCHED))
        {
            instrument.trading().watched().refresh(slot);
        }
        return this;
    }

    /** Begins a new order in a free slot. The order binds nothing yet, and {@link Orders#write} makes its record. */
    void takeNew(final int ofSlot, final Participant participant, final OrderRows rows, final int newFlags)
    {
        slot = ofSlot;
        orderId = pool.orderId(ofSlot);
        instrument = rows.instrument;
        owner = participant;
        accountId = rows.accountId;
        flags = newFlags;
        isPlain = OrderFlags.isPlain(newFlags);
        cumQty = 0;
        quoteRow = rows.quote;
        baseRow = rows.base;
        accountExposure = rows.accountExposure;
        participantExposure = rows.participantExposure;
        noteUnbound();
    }

    void noteUnbound()
    {
        boundLots = 0;
        boundMinor = 0;
        heldMinor = 0;
    }

    /** Reads the record again, after a rare term was changed there. */
    void readAgain()
    {
        read();
    }

    private long read()
    {
        final long instrumentAndOwner = orders.read(slot, this);
        isPlain = OrderFlags.isPlain(flags);
        return instrumentAndOwner;
    }

    /** Tells where the order's balances and exposures are. */
    void rows(final OrderRows into)
    {
        into.quote = quoteRow;
        into.base = baseRow;
        into.accountExposure = accountExposure;
        into.participantExposure = participantExposure;
        into.accountId = accountId;
        into.participantId = participantId();
        into.openOrders = owner.openOrders();
        into.instrument = instrument;
    }

    /** Works out what the order binds for so many lots. The caller changes the ledger and the exposures. */
    void noteBound(final int lots)
    {
        if (!isPlain)
        {
            noteBoundByRareTerms(lots);
            return;
        }
        assert !is(OrderFlags.COUNTS_STOP | OrderFlags.SPARE_LOT) : "the order in slot " + slot + " is not plain";
        boundLots = lots;
        boundMinor = priceTicks * instrument.tickLotMinor() * lots;
        heldMinor = OpenOrders.heldMinor(isBuy(), instrument, priceTicks, lots, feeRate);
    }

    private void noteBoundByRareTerms(final int lots)
    {
        final long ticks = heldTicks(priceTicks);
        final long countedTicks = OrderFlags.countsStop(flags) ? Math.max(ticks, orders.countedStopTicks(slot)) : ticks;
        boundLots = lots - OrderFlags.spareLots(flags);
        boundMinor = countedTicks * instrument.tickLotMinor() * boundLots;
        heldMinor = OpenOrders.heldMinor(isBuy(), instrument, ticks, boundLots, feeRate);
    }

    /** The worth that a stop order may trade whatever the limits are by now. Other orders have 0. */
    long guaranteedMinor()
    {
        return is(OrderFlags.COUNTS_STOP) ? boundMinor : 0;
    }

    void lookUpDayLimits(final Allowance allowance)
    {
        allowance.begin(accountId, accountExposure, participantId(), participantExposure, instrumentId(), boundMinor);
    }

    /**
     * Looks up what the order may trade as an aggressor.
     *
     * @param guaranteedMinor the worth that the order may trade whatever its limits are by now.
     */
    void lookUpAllowance(final Allowance allowance, final long guaranteedMinor)
    {
        lookUpDayLimits(allowance);
        // A plain order has just been checked against its cap, at the best price that it can get.
        if (!isPlain)
        {
            allowance.keep(guaranteedMinor);
            allowance.cap(
                accountId, participantId(), instrumentId(), tradedMinor(), Math.max(guaranteedMinor, boundMinor));
        }
    }

    /** The worth of the order's trades, as its cap counts them: a buy counts at its limit even at better prices. */
    long tradedMinor()
    {
        return 0 == cumQty ? 0 : Exposures.sum(orders.surplusMinor(slot), tradedAtLimitMinor());
    }

    /** Keeps {@link #tradedMinor} true, after trades at other prices than its limit, or a change of that limit. */
    void noteTraded(final long minor)
    {
        if (venue.behaviour().has(Feature.ORDER_CAPS))
        {
            orders.surplusMinor(slot, Math.max(0, minor - tradedAtLimitMinor()));
            flags = orders.allFlags(slot);
        }
    }

    private long tradedAtLimitMinor()
    {
        return priceTicks * instrument.tickLotMinor() * cumQty;
    }

    /** Sets the order's limit, its whole quantity, and its highest fee rate. */
    void terms(final long ticks, final int lots, final int rate)
    {
        orders.terms(slot, ticks, lots, rate);
        priceTicks = ticks;
        orderQty = lots;
        feeRate = rate;
    }

    void fill(final int lots)
    {
        orders.fill(slot, lots);
        cumQty += lots;
    }

    void place(final int place)
    {
        assert isCurrent() : "another instance has changed the order in slot " + slot;
        flags = OrderFlags.placed(flags, place);
        orders.flags(slot, flags);
    }

    /** Gives the order its first place, and lists it among the open orders. */
    void list(final int place)
    {
        assert isCurrent() : "another instance has changed the order in slot " + slot;
        flags = OrderFlags.placed(flags, place) | OrderFlags.LISTED;
        orders.open(slot, flags);
        countOpen(1);
    }

    /** Takes the order out of the open orders. */
    void delist()
    {
        assert isCurrent() : "another instance has changed the order in slot " + slot;
        flags &= ~OrderFlags.LISTED;
        orders.close(slot);
        countOpen(-1);
    }

    private void countOpen(final int delta)
    {
        owner.addOpenOrders(delta);
        venue.accounts().addOpenOrders(accountId, delta);
        if (Connection.participantIndex(connection) != owner.index())
        {
            orders.ofCustomers.set(owner.index(), slot, delta > 0);
        }
        if (!isPlain)
        {
            venue.otherClusters().onRareOrderListed(slot, delta > 0);
        }
    }

    private boolean isCurrent()
    {
        return orders.allFlags(slot) == flags && orders.leavesQty(slot) == leavesQty();
    }

    /** Whether the order has any of these {@link OrderFlags}. */
    boolean is(final int flag)
    {
        return 0 != (flags & flag);
    }

    int place()
    {
        return OrderFlags.place(flags);
    }

    boolean isBuy()
    {
        return !is(OrderFlags.IS_SELL);
    }

    Side side()
    {
        return OrderFlags.side(flags);
    }

    /** The price at which cash is held for a limit: the limit itself, or the higher of an order's two limits. */
    long heldTicks(final long limitTicks)
    {
        return !isPlain && OrderFlags.isOneCancelsOther(flags) ? orders.heldTicks(slot, limitTicks) : limitTicks;
    }

    /** The worst price at which the order may trade. */
    long worstTicks()
    {
        if (0 != priceTicks)
        {
            return priceTicks;
        }
        return isBuy() ? Limits.PRICE_TICKS_MAX : 1;
    }

    /** Whether the available cash bounds each fill, as nothing is held for the fill's cost or for its exit. */
    boolean paysAsItTrades()
    {
        return 0 == priceTicks && (isBuy() || is(OrderFlags.RESERVES_EXIT));
    }

    /** The balance in which the order has a hold: the quote asset's for a buy, the base asset's for a sell. */
    int heldRow()
    {
        return quoteRow ^ (quoteRow ^ baseRow) & -(flags & OrderFlags.IS_SELL);
    }

    OrdStatus status()
    {
        if (0 == leavesQty())
        {
            return OrdStatus.FILLED;
        }
        return 0 == cumQty ? OrdStatus.NEW : OrdStatus.PARTIALLY_FILLED;
    }

    int leavesQty()
    {
        return orderQty - cumQty;
    }

    public long orderId()
    {
        return orderId;
    }

    public int instrumentId()
    {
        return instrument.instrumentId();
    }

    /** The order's owner, also if a gateway has entered the order. */
    public int participantId()
    {
        return owner.participantId();
    }

    public int accountId()
    {
        return accountId;
    }

    /** Handle of the connection that entered the order. */
    public int connection()
    {
        return connection;
    }

    public int orderQty()
    {
        return orderQty;
    }

    public int cumQty()
    {
        return cumQty;
    }

    /** The limit that a report names: 0 for an order that has none of its own. */
    public long reportedPriceTicks()
    {
        return !isPlain && OrderFlags.isMarket(flags) ? 0 : priceTicks;
    }

    /** The stop price that a report names: 0 for an order that is no stop. */
    public long reportedStopTicks()
    {
        return !isPlain && OrderFlags.isStop(flags) ? orders.stopTicks(slot) : 0;
    }

    /** Side, type and time in force, from the lowest byte up, as a report has them. */
    public int reportedKind()
    {
        final int ordType = isPlain ? OrderFlags.LIMIT_RAW : OrderFlags.ordType(flags).value();
        return 1 + (flags & OrderFlags.IS_SELL) | ordType << 8 | OrderFlags.rawTimeInForce(flags) << 16;
    }

    public boolean hasParties()
    {
        return !isPlain && orders.hasParties(slot);
    }

    public Parties parties(final Parties into)
    {
        return orders.parties(slot, into);
    }

    /** The first eight bytes of the client order id. Most ids are no longer. */
    public long clOrdIdWord()
    {
        return clOrdIdWord;
    }

    /** Gives the client's id, without its hash. */
    public ClOrdId clOrdId(final ClOrdId into)
    {
        return orders.clOrdId(slot, clOrdIdWord, into);
    }
}

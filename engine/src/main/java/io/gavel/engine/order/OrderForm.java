package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.book.OrderBook;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.session.InboundMessage;
import io.gavel.schema.*;
import io.gavel.venue.Feature;
import io.gavel.venue.SchemaVersion;
import org.agrona.concurrent.UnsafeBuffer;

/** The terms that a command asks for, decoded once, and whether they make sense by themselves. */
public final class OrderForm
{
    private static final short NULL_RAW = 255;

    // Where the rare terms of a new order begin, and those of a replace.
    private static final int PLAIN_ORDER_LENGTH = NewOrderSingleDecoder.stopPriceTicksEncodingOffset();
    private static final int PLAIN_REPLACE_LENGTH = OrderCancelReplaceRequestDecoder.stopPriceTicksEncodingOffset();
    // Their fields as clients leave them unset. Other encodings, such as the null value, take the longer path.
    private static final byte[] UNSET_ORDER = new NewOrderSingleEncoder()
        .wrap(new UnsafeBuffer(new byte[NewOrderSingleDecoder.BLOCK_LENGTH + BracketDecoder.BLOCK_LENGTH]), 0)
        .selfTradePrevention(SelfTradePrevention.NULL_VAL).selfTradeScope(SelfTradeScope.NULL_VAL)
        .postOnly(PostOnly.NULL_VAL).buffer().byteArray();
    private static final byte[] UNSET_REPLACE = new byte[OrderCancelReplaceRequestDecoder.BLOCK_LENGTH];
    static final int LIMIT_RAW = OrdType.LIMIT.value();

    /**
     * Whether these are the valid terms of an order that is {@link Order#isPlain plain} and prevents no self-trade,
     * or a valid price and quantity for a plain one. All rare terms are unset then.
     */
    boolean isPlain;
    Side side;
    // An order if touched is a STOP or STOP_LIMIT here.
    OrdType ordType;
    boolean isIfTouched;
    TimeInForce timeInForce;
    SelfTradePrevention prevention;
    SelfTradeScope scope;
    PostOnly postOnly;
    long priceTicks;
    long lots;
    long stopTicks;
    /** The price at which a stop counts against limits, which the checks fill in; else 0. */
    long countedStopTicks;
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
    boolean hasSpareLot;
    final Parties parties = new Parties();
    private final Parties restated = new Parties();
    // Stands for the terms of an order that ends before them.
    private final NewOrderSingleDecoder noTerms =
        new NewOrderSingleDecoder().wrap(new UnsafeBuffer(UNSET_ORDER), 0, NewOrderSingleDecoder.BLOCK_LENGTH, 0);
    private final NewOrderSingleDecoder newOrder = new NewOrderSingleDecoder();
    private final OrderCancelReplaceRequestDecoder replace = new OrderCancelReplaceRequestDecoder();
    private final UnsafeBuffer namedReplace = new UnsafeBuffer(UNSET_REPLACE.clone());
    private final BracketDecoder bracket = new BracketDecoder();
    private boolean knowsConditions;
    private RejectReason reason;

    /** Takes the terms of a new order. */
    void decode(final InboundMessage command)
    {
        // Side, type and time in force are neighbours.
        final int kind = (int)command.field(NewOrderSingleDecoder.sideEncodingOffset());
        final int sideIndex = (kind & 0xFF) - 1;
        final int timeRaw = kind >> 16 & 0xFF;
        priceTicks = command.field(NewOrderSingleDecoder.priceTicksEncodingOffset());
        lots = command.field(NewOrderSingleDecoder.quantityLotsEncodingOffset());
        if (isPlainKind(sideIndex, kind >> 8 & 0xFF, timeRaw) && hasValidPriceAndQuantity() &&
            command.hasFieldsFrom(PLAIN_ORDER_LENGTH, UNSET_ORDER))
        {
            makePlain();
            side = Orders.SIDES[sideIndex];
            timeInForce = Orders.TIMES[timeRaw];
        }
        else
        {
            decode(command.decode(newOrder));
        }
    }

    private static boolean isPlainKind(final int sideIndex, final int typeRaw, final int timeRaw)
    {
        return 0 == sideIndex >> 1 && LIMIT_RAW == typeRaw && OrderFlags.isPlainTime(timeRaw);
    }

    private boolean hasValidPriceAndQuantity()
    {
        return isPrice(priceTicks) && isQuantity(lots);
    }

    /** Of a new order: the price at which it or its exit may buy with cash that it does not hold; else 0. */
    long unheldBuyTicks()
    {
        if (Side.BUY == side)
        {
            return OrdType.STOP_LIMIT != ordType && 0 == stopLimitTicks ? stopTicks : 0;
        }
        if (0 == priceTicks)
        {
            return Math.max(takeProfitTicks, Math.max(stopLossTicks, stopLossLimitTicks));
        }
        return 0 == stopLossLimitTicks ? stopLossTicks : 0;
    }

    // The rare terms stay unset from one plain command to the next.
    private void makePlain()
    {
        if (!isPlain)
        {
            decodeRareTerms(noTerms);
            ordType = OrdType.LIMIT;
            isIfTouched = false;
            isPlain = true;
        }
    }

    private void decode(final NewOrderSingleDecoder command)
    {
        isPlain = false;
        side = side(command.sideRaw());
        knowsConditions = command.actingVersion() >= SchemaVersion.CONDITIONS;
        decodeType(command.ordTypeRaw());
        timeInForce = decode(Orders.TIMES, command.timeInForceRaw(), TimeInForce.NULL_VAL);
        decodeRareTerms(PLAIN_ORDER_LENGTH == command.encodedLength() ? noTerms : command);
    }

    private void decodeRareTerms(final NewOrderSingleDecoder terms)
    {
        decodeConditions(terms);
        prevention = decode(Orders.PREVENTIONS, terms.selfTradePreventionRaw(), SelfTradePrevention.NULL_VAL);
        postOnly = decode(Orders.POST_ONLY, terms.postOnlyRaw(), PostOnly.NULL_VAL);
        scope = scope(terms.selfTradeScopeRaw());
        stopTicks = orZero(terms.stopPriceTicks());
        displayLots = orZero(terms.displayQtyLots());
        minLots = orZero(terms.minQtyLots());
        expireTimeNs = orZero(terms.expireTimeNs());
        amountMinor = orZero(terms.amountMinor());
        trailTicks = orZero(terms.trailTicks());
        trailBps = Integer.MIN_VALUE == terms.trailBps() ? 0 : terms.trailBps();
        stopLimitTicks = orZero(terms.stopLimitTicks());
        hasSpareLot = false;
        countedStopTicks = 0;
        takeProfitTicks = 0;
        stopLossTicks = 0;
        stopLossLimitTicks = 0;
        parties.set(0, 0);
        if (terms.actingVersion() >= SchemaVersion.ORDER_PARTIES)
        {
            parties.read(terms.buffer(), terms.offset() + NewOrderSingleDecoder.clientCodeEncodingOffset());
        }
        final int bracketAt = noTerms == terms ? terms.limit() :
            terms.offset() + SchemaVersion.of(terms.actingVersion()).bracketOffset();
        if (terms.limit() > bracketAt)
        {
            bracket.wrap(terms.buffer(), bracketAt, BracketDecoder.BLOCK_LENGTH, BracketDecoder.SCHEMA_VERSION);
            takeProfitTicks = orZero(bracket.takeProfitTicks());
            stopLossTicks = orZero(bracket.stopLossTicks());
            stopLossLimitTicks = orZero(bracket.stopLossLimitTicks());
        }
    }

    private void decodeType(final short raw)
    {
        final boolean isMarketIfTouched = OrdType.MARKET_IF_TOUCHED.value() == raw;
        isIfTouched = knowsConditions && (isMarketIfTouched || OrdType.LIMIT_IF_TOUCHED.value() == raw);
        if (isIfTouched)
        {
            ordType = isMarketIfTouched ? OrdType.STOP : OrdType.STOP_LIMIT;
        }
        else
        {
            ordType = decode(Orders.TYPES, raw, OrdType.NULL_VAL);
        }
    }

    private void decodeConditions(final NewOrderSingleDecoder terms)
    {
        final boolean hasAny = terms.actingVersion() >= SchemaVersion.CONDITIONS;
        reusedOrderId = hasAny ? terms.reusedOrderId() : 0;
        isAmountBeforeFee = hasAny && 0 != terms.amountBeforeFee();
        areFundsRequired = hasAny && 0 != terms.fundsRequired();
        mustStopWait = hasAny && 0 != terms.stopMustWait();
        nextActionId = orZero(terms.nextActionId());
    }

    /** The type by which reports name an order. */
    static OrdType reported(final OrdType type, final boolean isIfTouched)
    {
        if (!isIfTouched)
        {
            return type;
        }
        return OrdType.STOP == type ? OrdType.MARKET_IF_TOUCHED : OrdType.LIMIT_IF_TOUCHED;
    }

    /**
     * Takes the exit for what an entry has traded. The form must be one that is used for exits only. If the book has no
     * room for its take profit, a reserved exit waits outside: for its stop loss, or else for the take profit's price.
     */
    void exitOf(final DueExits.Exit exit, final OrderBook book)
    {
        parentOrderId = exit.entryOrderId;
        isReservedExit = exit.isReserved;
        side = OpenOrders.opposite(OrderFlags.side(exit.entryFlags));
        lots = exit.lots;
        final boolean rests = 0 != exit.profitTicks && (!isReservedExit || book.canRest(side, exit.profitTicks));
        isIfTouched = !rests && 0 == exit.lossTicks;
        stopTicks = isIfTouched ? exit.profitTicks : exit.lossTicks;
        priceTicks = rests || isIfTouched ? exit.profitTicks : exit.lossLimitTicks;
        stopLimitTicks = rests ? exit.lossLimitTicks : 0;
        ordType = typeOfExit(rests);
        timeInForce = TimeInForce.GTC;
        prevention = OrderFlags.prevention(exit.entryFlags);
        scope = OrderFlags.scope(exit.entryFlags);
        postOnly = PostOnly.NONE;
        parties.exitOf(exit.parties);
    }

    private OrdType typeOfExit(final boolean rests)
    {
        if (0 == stopTicks)
        {
            return OrdType.LIMIT;
        }
        if (rests)
        {
            return OrdType.ONE_CANCELS_OTHER;
        }
        return 0 == priceTicks ? OrdType.STOP : OrdType.STOP_LIMIT;
    }

    // What is not given is the first of a table: NONE, or no value.
    private static <E> E decode(final E[] table, final short raw, final E unknown)
    {
        if (NULL_RAW == raw)
        {
            return table[0];
        }
        return raw < table.length ? table[raw] : unknown;
    }

    private static SelfTradeScope scope(final short raw)
    {
        return switch (raw)
        {
            case 1, NULL_RAW -> SelfTradeScope.ACCOUNT;
            case 2 -> SelfTradeScope.PARTICIPANT;
            default -> SelfTradeScope.NULL_VAL;
        };
    }

    static Side side(final short raw)
    {
        return switch (raw)
        {
            case 1 -> Side.BUY;
            case 2 -> Side.SELL;
            default -> Side.NULL_VAL;
        };
    }

    static long orZero(final long value)
    {
        return Long.MIN_VALUE == value ? 0 : value;
    }

    /** What is wrong with it whatever the venue's state, the first check that fails; NONE where nothing is. */
    RejectReason check(final long nowNs, final boolean isStrict)
    {
        reason = RejectReason.NONE;
        require(Side.NULL_VAL != side, RejectReason.INVALID_SIDE);
        require(OrdType.NULL_VAL != ordType, RejectReason.INVALID_ORD_TYPE);
        require(!(isStrict && areFundsRequired && becomesMarketBuy()), RejectReason.INVALID_ORD_TYPE);
        require(hasValidTimeInForce(), RejectReason.INVALID_TIME_IN_FORCE);
        require((isMarket() ? 0 == priceTicks : isPrice(priceTicks)) &&
            (0 == stopLimitTicks || isOneCancelsOther() && isPrice(stopLimitTicks)), RejectReason.INVALID_PRICE);
        require(0 == amountMinor ? isQuantity(lots) : 0 == lots, RejectReason.INVALID_QUANTITY);
        require(0 == amountMinor || OrdType.MARKET == ordType && amountMinor > 0 && amountMinor <= Ledger.TOTAL_MAX,
            RejectReason.INVALID_AMOUNT);
        require(isStopPrice(), RejectReason.INVALID_STOP_PRICE);
        require(0 == displayLots || hasValidDisplayQuantity(), RejectReason.INVALID_DISPLAY_QTY);
        require(0 == minLots || hasValidMinimumQuantity(), RejectReason.INVALID_MIN_QTY);
        require(TimeInForce.GTD == timeInForce ? expireTimeNs > nowNs : 0 == expireTimeNs,
            RejectReason.INVALID_EXPIRE_TIME);
        require(SelfTradePrevention.NULL_VAL != prevention && SelfTradeScope.NULL_VAL != scope,
            RejectReason.INVALID_SELF_TRADE_PREVENTION);
        require(PostOnly.NONE == postOnly || mayPostOnly(ordType) && mayRest() && 0 == minLots,
            RejectReason.INVALID_POST_ONLY);
        if (isOfBracket())
        {
            checkBracket();
        }
        checkParties(parties, side);
        return reason;
    }

    private boolean hasValidTimeInForce()
    {
        if (TimeInForce.NULL_VAL == timeInForce || isStop() && isForAuction())
        {
            return false;
        }
        return !isOneCancelsOther() || mayRest();
    }

    private boolean hasValidDisplayQuantity()
    {
        final boolean mayBeIceberg = mayRest() && !isOneCancelsOther();
        return mayBeIceberg && displayLots > 0 && displayLots <= lots && isPeaks(lots, displayLots);
    }

    private boolean hasValidMinimumQuantity()
    {
        final boolean mayHaveMinimum = TimeInForce.FOK != timeInForce && !isForAuction() && !isOneCancelsOther();
        return mayHaveMinimum && minLots > 0 && minLots <= lots;
    }

    // Older decoders throw on a newer reason, and no member may be able to stop a reader of the events.
    private void checkParties(final Parties given, final Side ofOrder)
    {
        require(given.areValid(Side.SELL), RejectReason.MALFORMED_COMMAND);
        require(given.areValid(ofOrder), RejectReason.INVALID_SIDE);
    }

    // Nobody knows on entry what such an order will cost.
    private boolean becomesMarketBuy()
    {
        return Side.BUY == side && (OrdType.STOP == ordType || isOneCancelsOther() && 0 == stopLimitTicks);
    }

    private boolean mayPostOnly(final OrdType type)
    {
        return OrdType.LIMIT == type ? PostOnly.NULL_VAL != postOnly :
            knowsConditions && OrdType.ONE_CANCELS_OTHER == type && PostOnly.REJECT == postOnly;
    }

    private void checkBracket()
    {
        require(!isOneCancelsOther(), RejectReason.INVALID_ORD_TYPE);
        require(isPriceOrNone(takeProfitTicks) && isGain(side, priceTicks, takeProfitTicks) &&
            isPriceOrNone(stopLossLimitTicks), RejectReason.INVALID_PRICE);
        require((0 == stopLossTicks ? 0 == stopLossLimitTicks : isPrice(stopLossTicks)) &&
            isGain(side, stopLossTicks, priceTicks) && isGain(side, stopLossTicks, takeProfitTicks),
            RejectReason.INVALID_STOP_PRICE);
    }

    // Whether a move of the price favours who has traded on this side; true where either price is not given.
    static boolean isGain(final Side side, final long fromTicks, final long toTicks)
    {
        return 0 == fromTicks || 0 == toTicks || (Side.BUY == side ? toTicks > fromTicks : toTicks < fromTicks);
    }

    /** Takes what an open order would have after a replace, and gives the first check that fails, else NONE. */
    RejectReason amend(final InboundMessage command, final Venue venue, final Order order)
    {
        priceTicks = command.field(OrderCancelReplaceRequestDecoder.priceTicksEncodingOffset());
        lots = command.field(OrderCancelReplaceRequestDecoder.orderQtyLotsEncodingOffset());
        if (order.isPlain && hasValidPriceAndQuantity() && lots > order.cumQty && hasNoRareTerms(command, order))
        {
            makePlain();
            return RejectReason.NONE;
        }
        isPlain = false;
        hasSpareLot = false;
        countedStopTicks = 0;

        return amend(command.decode(replace), venue, order.slot);
    }

    // A replace stays plain if it also names its order's instrument.
    private boolean hasNoRareTerms(final InboundMessage command, final Order order)
    {
        return command.hasFieldsFrom(PLAIN_REPLACE_LENGTH, UNSET_REPLACE) || namesOnlyInstrument(command, order);
    }

    private boolean namesOnlyInstrument(final InboundMessage command, final Order order)
    {
        namedReplace.putInt(OrderCancelReplaceRequestDecoder.instrumentIdEncodingOffset(), order.instrumentId(),
            OrderCancelReplaceRequestDecoder.BYTE_ORDER);
        return command.hasFieldsFrom(PLAIN_REPLACE_LENGTH, namedReplace.byteArray());
    }

    private RejectReason amend(final OrderCancelReplaceRequestDecoder command, final Venue venue, final int slot)
    {
        final Orders orders = venue.orders();
        final boolean isMarket = orders.isMarket(slot);
        final boolean isOneCancelsOther = orders.isOneCancelsOther(slot);
        final boolean isWaitingStop = Orders.PLACE_STOPS == orders.place(slot) || isOneCancelsOther;
        final boolean isShort = PLAIN_REPLACE_LENGTH == command.encodedLength();
        knowsConditions = !isShort && command.actingVersion() >= SchemaVersion.CONDITIONS;
        if (knowsConditions && 0 != command.endsIfFilled() && command.orderQtyLots() > 0 &&
            command.orderQtyLots() <= orders.cumQty(slot))
        {
            return endAsFilled(orders, slot);
        }
        final long newStopTicks = isShort ? 0 : orZero(command.stopPriceTicks());
        final long newDisplayLots = isShort ? 0 : orZero(command.displayQtyLots());
        final long newExpireTimeNs = isShort ? 0 : orZero(command.expireTimeNs());
        // An order without a limit keeps what it is held at, and takes no price.
        priceTicks = isMarket ? orders.priceTicks(slot) : command.priceTicks();
        lots = command.orderQtyLots();
        stopTicks = 0 == newStopTicks ? orders.stopTicks(slot) : newStopTicks;
        displayLots = 0 == newDisplayLots ? orders.displayQty(slot) : newDisplayLots;
        expireTimeNs = 0 == newExpireTimeNs ? orders.expireTimeNs(slot) : newExpireTimeNs;
        reason = RejectReason.NONE;
        require(isMarket ? 0 == command.priceTicks() : isPrice(priceTicks) &&
            isGain(orders.side(slot), orders.stopLossTicks(slot), priceTicks) &&
            isGain(orders.side(slot), priceTicks, orders.takeProfitTicks(slot)), RejectReason.INVALID_PRICE);
        require(isQuantity(lots), RejectReason.INVALID_QUANTITY);
        require(lots > orders.cumQty(slot), RejectReason.QUANTITY_NOT_ABOVE_FILLED);
        require(0 == newStopTicks || isWaitingStop && isPrice(newStopTicks), RejectReason.INVALID_STOP_PRICE);
        require(!isOneCancelsOther || isBeyond(orders.side(slot), stopTicks, priceTicks),
            RejectReason.INVALID_STOP_PRICE);
        require(0 == newDisplayLots || orders.isIceberg(slot) && newDisplayLots > 0 && newDisplayLots <= lots,
            RejectReason.INVALID_DISPLAY_QTY);
        require(!isWaitingStop || orders.minQty(slot) <= lots || venue.behaviour().has(Feature.FREE_REDUCTIONS),
            RejectReason.INVALID_MIN_QTY);
        require(0 == newExpireTimeNs || TimeInForce.GTD == orders.timeInForce(slot) && newExpireTimeNs > venue.timeNs(),
            RejectReason.INVALID_EXPIRE_TIME);
        require(isPeaks(lots - orders.cumQty(slot), displayLots), RejectReason.INVALID_DISPLAY_QTY);
        keepInstructions(orders, slot);
        mustStopWait = knowsConditions && 0 != command.stopMustWait() && stopTicks != orders.stopTicks(slot);
        if (knowsConditions)
        {
            amendInstructions(command, orders, slot);
        }
        return reason;
    }

    // Nothing is left that other terms could apply to.
    private RejectReason endAsFilled(final Orders orders, final int slot)
    {
        lots = orders.cumQty(slot);
        priceTicks = orders.priceTicks(slot);
        stopTicks = orders.stopTicks(slot);
        displayLots = orders.displayQty(slot);
        expireTimeNs = orders.expireTimeNs(slot);
        keepInstructions(orders, slot);
        return RejectReason.NONE;
    }

    private void keepInstructions(final Orders orders, final int slot)
    {
        prevention = orders.prevention(slot);
        scope = orders.scope(slot);
        postOnly = orders.postOnly(slot);
        orders.parties(slot, parties);
    }

    private void amendInstructions(final OrderCancelReplaceRequestDecoder command, final Orders orders, final int slot)
    {
        if (0 != command.selfTradeScope() || 0 != command.selfTradePrevention())
        {
            prevention = decode(Orders.PREVENTIONS, command.selfTradePrevention(), SelfTradePrevention.NULL_VAL);
            scope = scope(command.selfTradeScope());
            require(SelfTradePrevention.NULL_VAL != prevention && SelfTradeScope.NULL_VAL != scope,
                RejectReason.INVALID_SELF_TRADE_PREVENTION);
        }
        if (0 != command.postOnly())
        {
            postOnly = decode(Orders.POST_ONLY, command.postOnly(), PostOnly.NULL_VAL);
            require(mayPostOnly(orders.ordType(slot)) && orders.mayRest(slot) && 0 == orders.minQty(slot),
                RejectReason.INVALID_POST_ONLY);
        }
        if (command.actingVersion() >= SchemaVersion.ORDER_PARTIES)
        {
            restated.read(
                command.buffer(), command.offset() + OrderCancelReplaceRequestDecoder.clientCodeEncodingOffset());
            checkParties(restated, orders.side(slot));
            parties.restate(restated);
        }
    }

    /** Whether the amended terms only lower the open quantity of an order. */
    boolean lowersOnlyQuantity(final Orders orders, final Order order)
    {
        return priceTicks == order.priceTicks && lots < order.orderQty &&
            (isPlain || keepsRareTerms(orders, order.slot));
    }

    private boolean keepsRareTerms(final Orders orders, final int slot)
    {
        return stopTicks == orders.stopTicks(slot) && displayLots == orders.displayQty(slot) &&
            expireTimeNs == orders.expireTimeNs(slot);
    }

    private void require(final boolean isRight, final RejectReason otherwise)
    {
        if (!isRight && RejectReason.NONE == reason)
        {
            reason = otherwise;
        }
    }

    // The first stop price of one that trails may come from the market.
    private boolean isStopPrice()
    {
        if (0 != trailTicks || 0 != trailBps)
        {
            return isStop() && !isIfTouched && isPriceOrNone(stopTicks) && hasValidTrail();
        }
        if (isOneCancelsOther())
        {
            return isBeyond(side, stopTicks, priceTicks);
        }
        return isStop() ? isPrice(stopTicks) : 0 == stopTicks;
    }

    // The distance is given in ticks or in basis points, but not in both.
    private boolean hasValidTrail()
    {
        return 0 == trailBps ? isPrice(trailTicks) : 0 == trailTicks && trailBps > 0 && trailBps < 10_000;
    }

    /** Whether a stop price lies on the other side of the market than the limit that rests there. */
    static boolean isBeyond(final Side side, final long stopTicks, final long limitTicks)
    {
        return isPrice(stopTicks) && (Side.BUY == side ? stopTicks > limitTicks : stopTicks < limitTicks);
    }

    /** Whether lots come in few enough peaks; 0 shows all. */
    static boolean isPeaks(final long lots, final long displayLots)
    {
        return displayLots <= 0 || (lots - 1) / displayLots < Limits.PEAKS_MAX;
    }

    static boolean isPrice(final long ticks)
    {
        return ticks > 0 && ticks <= Limits.PRICE_TICKS_MAX;
    }

    private static boolean isPriceOrNone(final long ticks)
    {
        return 0 == ticks || isPrice(ticks);
    }

    private static boolean isQuantity(final long lots)
    {
        return lots > 0 && lots <= Limits.ORDER_LOTS_MAX;
    }

    /** Its quantity without a {@link OrderFlags#SPARE_LOT}. */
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

    /** The distance of its stop price from the last trade: above 0 ticks, below 0 basis points, 0 for none. */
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

    /** Whether it is the entry of a bracket, and reserves the balance and the limits that its exit will need. */
    boolean reservesExit(final Behaviour behaviour)
    {
        return 0 != (takeProfitTicks | stopLossTicks) && behaviour.has(Feature.RESERVED_EXITS);
    }

    /** Whether a term of it depends on what it would trade at once, which an auction can't tell. */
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

    /** Whether what is left may stay in the book in continuous trading. */
    boolean mayRest()
    {
        return !isMarket() && !isForAuction() && TimeInForce.IOC != timeInForce && TimeInForce.FOK != timeInForce;
    }

    boolean isIceberg()
    {
        return 0 != displayLots && displayLots < lots;
    }
}

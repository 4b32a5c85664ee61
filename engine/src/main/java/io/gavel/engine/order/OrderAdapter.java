package io.gavel.engine.order;

import io.gavel.engine.book.OrderBook;
import io.gavel.engine.session.InboundMessage;
import io.gavel.schema.*;
import io.gavel.venue.SchemaVersion;
import org.agrona.concurrent.UnsafeBuffer;

import static io.gavel.engine.order.FormChecks.isPrice;
import static io.gavel.engine.order.FormChecks.isQuantity;

/**
 * Decodes the terms of a new order or a replace into a {@link Candidate}, from any version of the schema. It rejects
 * nothing. For a plain order it reads only the price, the quantity and the kind, and finds them valid.
 */
final class OrderAdapter
{
    private static final short NULL_RAW = 255;

    // Where the rare terms of a new order begin, and those of a replace.
    private static final int PLAIN_ORDER_LENGTH = NewOrderSingleDecoder.stopPriceTicksEncodingOffset();
    static final int PLAIN_REPLACE_LENGTH = OrderCancelReplaceRequestDecoder.stopPriceTicksEncodingOffset();
    // Their fields as clients leave them unset. Other encodings, such as the null value, take the longer path.
    private static final byte[] UNSET_ORDER = new NewOrderSingleEncoder()
        .wrap(new UnsafeBuffer(new byte[NewOrderSingleDecoder.BLOCK_LENGTH + BracketDecoder.BLOCK_LENGTH]), 0)
        .selfTradePrevention(SelfTradePrevention.NULL_VAL).selfTradeScope(SelfTradeScope.NULL_VAL)
        .postOnly(PostOnly.NULL_VAL).buffer().byteArray();
    private static final byte[] UNSET_REPLACE = new byte[OrderCancelReplaceRequestDecoder.BLOCK_LENGTH];

    private final Parties restated = new Parties();
    // Stands for the terms of an order that ends before them.
    private final NewOrderSingleDecoder noTerms =
        new NewOrderSingleDecoder().wrap(new UnsafeBuffer(UNSET_ORDER), 0, NewOrderSingleDecoder.BLOCK_LENGTH, 0);
    private final NewOrderSingleDecoder newOrder = new NewOrderSingleDecoder();
    private final OrderCancelReplaceRequestDecoder replace = new OrderCancelReplaceRequestDecoder();
    private final UnsafeBuffer namedReplace = new UnsafeBuffer(UNSET_REPLACE.clone());
    private final BracketDecoder bracket = new BracketDecoder();

    void decodeNewOrder(final InboundMessage command, final Candidate into)
    {
        // Side, type and time in force are neighbours.
        final int kind = (int)command.field(NewOrderSingleDecoder.sideEncodingOffset());
        final int sideIndex = (kind & 0xFF) - 1;
        final int timeRaw = kind >> 16 & 0xFF;
        into.priceTicks = command.field(NewOrderSingleDecoder.priceTicksEncodingOffset());
        into.askedTicks = into.priceTicks;
        into.lots = command.field(NewOrderSingleDecoder.quantityLotsEncodingOffset());
        if (isPlainKind(sideIndex, kind >> 8 & 0xFF, timeRaw) && hasValidPriceAndQuantity(into) &&
            command.hasFieldsFrom(PLAIN_ORDER_LENGTH, UNSET_ORDER))
        {
            makePlain(into);
            into.side = Orders.SIDES[sideIndex];
            into.timeInForce = Orders.TIMES[timeRaw];
        }
        else
        {
            decodeAllTerms(command.decode(newOrder), into);
        }
    }

    private static boolean isPlainKind(final int sideIndex, final int typeRaw, final int timeRaw)
    {
        return 0 == sideIndex >> 1 && OrderFlags.LIMIT_RAW == typeRaw && OrderFlags.isPlainTime(timeRaw);
    }

    private static boolean hasValidPriceAndQuantity(final Candidate candidate)
    {
        return isPrice(candidate.priceTicks) && isQuantity(candidate.lots);
    }

    // The rare terms stay unset from one plain command to the next.
    private void makePlain(final Candidate into)
    {
        if (!into.isPlain)
        {
            decodeRareTerms(noTerms, into);
            into.ordType = OrdType.LIMIT;
            into.isIfTouched = false;
            into.isPlain = true;
        }
    }

    private void decodeAllTerms(final NewOrderSingleDecoder command, final Candidate into)
    {
        into.isPlain = false;
        into.side = side(command.sideRaw());
        into.knowsConditions = command.actingVersion() >= SchemaVersion.CONDITIONS;
        decodeType(command.ordTypeRaw(), into);
        into.timeInForce = decode(Orders.TIMES, command.timeInForceRaw(), TimeInForce.NULL_VAL);
        decodeRareTerms(PLAIN_ORDER_LENGTH == command.encodedLength() ? noTerms : command, into);
    }

    private void decodeRareTerms(final NewOrderSingleDecoder terms, final Candidate into)
    {
        decodeConditions(terms, into);
        into.prevention = decode(Orders.PREVENTIONS, terms.selfTradePreventionRaw(), SelfTradePrevention.NULL_VAL);
        into.postOnly = decode(Orders.POST_ONLY, terms.postOnlyRaw(), PostOnly.NULL_VAL);
        into.scope = scope(terms.selfTradeScopeRaw());
        into.stopTicks = orZero(terms.stopPriceTicks());
        into.displayLots = orZero(terms.displayQtyLots());
        into.minLots = orZero(terms.minQtyLots());
        into.expireTimeNs = orZero(terms.expireTimeNs());
        into.amountMinor = orZero(terms.amountMinor());
        into.trailTicks = orZero(terms.trailTicks());
        into.trailBps = Integer.MIN_VALUE == terms.trailBps() ? 0 : terms.trailBps();
        into.stopLimitTicks = orZero(terms.stopLimitTicks());
        into.hasSpareLot = false;
        into.countedStopTicks = 0;
        into.takeProfitTicks = 0;
        into.stopLossTicks = 0;
        into.stopLossLimitTicks = 0;
        into.parties.set(0, 0);
        if (terms.actingVersion() >= SchemaVersion.ORDER_PARTIES)
        {
            into.parties.read(terms.buffer(), terms.offset() + NewOrderSingleDecoder.clientCodeEncodingOffset());
        }
        final int bracketAt = noTerms == terms ? terms.limit() :
            terms.offset() + SchemaVersion.of(terms.actingVersion()).bracketOffset();
        if (terms.limit() > bracketAt)
        {
            bracket.wrap(terms.buffer(), bracketAt, BracketDecoder.BLOCK_LENGTH, BracketDecoder.SCHEMA_VERSION);
            into.takeProfitTicks = orZero(bracket.takeProfitTicks());
            into.stopLossTicks = orZero(bracket.stopLossTicks());
            into.stopLossLimitTicks = orZero(bracket.stopLossLimitTicks());
        }
    }

    private static void decodeType(final short raw, final Candidate into)
    {
        final boolean isMarketIfTouched = OrdType.MARKET_IF_TOUCHED.value() == raw;
        into.isIfTouched = into.knowsConditions && (isMarketIfTouched || OrdType.LIMIT_IF_TOUCHED.value() == raw);
        if (into.isIfTouched)
        {
            into.ordType = isMarketIfTouched ? OrdType.STOP : OrdType.STOP_LIMIT;
        }
        else
        {
            into.ordType = decode(Orders.TYPES, raw, OrdType.NULL_VAL);
        }
    }

    private static void decodeConditions(final NewOrderSingleDecoder terms, final Candidate into)
    {
        final boolean hasAny = terms.actingVersion() >= SchemaVersion.CONDITIONS;
        into.reusedOrderId = hasAny ? terms.reusedOrderId() : 0;
        into.isAmountBeforeFee = hasAny && 0 != terms.amountBeforeFee();
        into.areFundsRequired = hasAny && 0 != terms.fundsRequired();
        into.mustStopWait = hasAny && 0 != terms.stopMustWait();
        into.nextActionId = orZero(terms.nextActionId());
    }

    /** Takes the terms that {@link Candidate#replaced} would have after a replace. */
    void decodeReplace(final InboundMessage command, final Orders orders, final Candidate into)
    {
        final Order order = into.replaced;
        into.priceTicks = command.field(OrderCancelReplaceRequestDecoder.priceTicksEncodingOffset());
        into.lots = command.field(OrderCancelReplaceRequestDecoder.orderQtyLotsEncodingOffset());
        if (order.isPlain && hasValidPriceAndQuantity(into) && into.lots > order.cumQty &&
            hasNoRareTerms(command, order))
        {
            makePlain(into);
        }
        else
        {
            decodeAllTerms(command.decode(replace), orders, into);
        }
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

    // The order keeps each term that the replace does not give.
    private void decodeAllTerms(
        final OrderCancelReplaceRequestDecoder command, final Orders orders, final Candidate into)
    {
        final int slot = into.replaced.slot;
        final boolean isShort = PLAIN_REPLACE_LENGTH == command.encodedLength();
        into.isPlain = false;
        into.knowsConditions = !isShort && command.actingVersion() >= SchemaVersion.CONDITIONS;
        keepTerms(orders, slot, into);
        if (endsAsFilled(command, into))
        {
            into.lots = orders.cumQty(slot);
            into.priceTicks = orders.priceTicks(slot);
            return;
        }
        // An order without a limit keeps the price at which it is held, and takes no other.
        into.priceTicks = orders.isMarket(slot) ? orders.priceTicks(slot) : command.priceTicks();
        if (!isShort)
        {
            into.stopTicks = givenOr(command.stopPriceTicks(), into.stopTicks);
            into.displayLots = givenOr(command.displayQtyLots(), into.displayLots);
            into.expireTimeNs = givenOr(command.expireTimeNs(), into.expireTimeNs);
        }
        into.mustStopWait =
            into.knowsConditions && 0 != command.stopMustWait() && into.stopTicks != orders.stopTicks(slot);
        if (into.knowsConditions)
        {
            decodeInstructions(command, into);
        }
    }

    /** Whether a replace ends its order, as that has traded the new quantity already. No other term applies then. */
    static boolean endsAsFilled(final OrderCancelReplaceRequestDecoder command, final Candidate candidate)
    {
        return candidate.knowsConditions && 0 != command.endsIfFilled() && command.orderQtyLots() > 0 &&
            command.orderQtyLots() <= candidate.replaced.cumQty;
    }

    private static void keepTerms(final Orders orders, final int slot, final Candidate into)
    {
        into.stopTicks = orders.stopTicks(slot);
        into.displayLots = orders.displayQty(slot);
        into.expireTimeNs = orders.expireTimeNs(slot);
        into.prevention = orders.prevention(slot);
        into.scope = orders.scope(slot);
        into.postOnly = orders.postOnly(slot);
        orders.parties(slot, into.parties);
        into.hasSpareLot = false;
        into.countedStopTicks = 0;
    }

    private void decodeInstructions(final OrderCancelReplaceRequestDecoder command, final Candidate into)
    {
        if (0 != command.selfTradeScope() || 0 != command.selfTradePrevention())
        {
            into.prevention = decode(Orders.PREVENTIONS, command.selfTradePrevention(), SelfTradePrevention.NULL_VAL);
            into.scope = scope(command.selfTradeScope());
        }
        if (0 != command.postOnly())
        {
            into.postOnly = decode(Orders.POST_ONLY, command.postOnly(), PostOnly.NULL_VAL);
        }
        if (readParties(command, restated))
        {
            into.parties.restate(restated);
        }
    }

    /** Reads the parties that a replace names. False if its version of the schema has none. */
    static boolean readParties(final OrderCancelReplaceRequestDecoder command, final Parties into)
    {
        if (command.actingVersion() < SchemaVersion.ORDER_PARTIES)
        {
            return false;
        }
        into.read(command.buffer(), command.offset() + OrderCancelReplaceRequestDecoder.clientCodeEncodingOffset());
        return true;
    }

    /**
     * Takes the terms of the exit for what an entry has traded. The candidate must be one that is used for exits only,
     * and have its instrument. If the book has no room for the take profit, a reserved exit waits outside the book: for
     * its stop loss, or else for the take profit's price.
     */
    static void describeExit(final DueExits.Exit exit, final Candidate into)
    {
        into.parentOrderId = exit.entryOrderId;
        into.isReservedExit = exit.isReserved;
        into.side = OpenOrders.opposite(OrderFlags.side(exit.entryFlags));
        into.lots = exit.lots;
        final OrderBook book = into.instrument.book();
        final boolean rests =
            0 != exit.profitTicks && (!into.isReservedExit || book.canRest(into.side, exit.profitTicks));
        into.isIfTouched = !rests && 0 == exit.lossTicks;
        into.stopTicks = into.isIfTouched ? exit.profitTicks : exit.lossTicks;
        into.priceTicks = rests || into.isIfTouched ? exit.profitTicks : exit.lossLimitTicks;
        into.askedTicks = into.priceTicks;
        into.stopLimitTicks = rests ? exit.lossLimitTicks : 0;
        into.ordType = typeOfExit(into, rests);
        into.timeInForce = TimeInForce.GTC;
        into.prevention = OrderFlags.prevention(exit.entryFlags);
        into.scope = OrderFlags.scope(exit.entryFlags);
        into.postOnly = PostOnly.NONE;
        into.parties.exitOf(exit.parties);
    }

    private static OrdType typeOfExit(final Candidate into, final boolean rests)
    {
        if (0 == into.stopTicks)
        {
            return OrdType.LIMIT;
        }
        if (rests)
        {
            return OrdType.ONE_CANCELS_OTHER;
        }
        return 0 == into.priceTicks ? OrdType.STOP : OrdType.STOP_LIMIT;
    }

    // A term that is not given gets the table's first constant, which stands for none.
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

    private static long givenOr(final long value, final long kept)
    {
        return 0 == orZero(value) ? kept : value;
    }
}

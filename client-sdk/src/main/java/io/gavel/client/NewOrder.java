package io.gavel.client;

import io.gavel.client.transport.Message;
import io.gavel.schema.*;
import io.gavel.venue.Listing;
import io.gavel.venue.OrderParties;
import io.gavel.venue.SchemaVersion;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.function.Supplier;

import static io.gavel.client.transport.Message.message;

/**
 * An order to be placed. Read by {@link GavelClient#placeOrder(NewOrder)} during the call, so it may be changed and
 * used again afterwards. Not for more than one thread at a time.
 */
public final class NewOrder
{
    private static final int TRAIL_BPS_MAX = 9_999;

    private final String symbol;
    private final Side side;
    private final OrdType ordType;
    private final BigDecimal quantity;
    private final BigDecimal price;
    private final BigDecimal stopPrice;
    private long accountId;
    private String clOrdId = "";
    private TimeInForce timeInForce;
    private BigDecimal displayQuantity = BigDecimal.ZERO;
    private BigDecimal minQuantity = BigDecimal.ZERO;
    private Instant expireTime;
    private BigDecimal amount;
    private BigDecimal stopLimitPrice;
    private BigDecimal trail;
    private int trailBps;
    private BigDecimal takeProfitPrice;
    private BigDecimal stopLossPrice;
    private BigDecimal stopLossLimitPrice;
    private SelfTradePrevention selfTradePrevention = SelfTradePrevention.NULL_VAL;
    private SelfTradeScope selfTradeScope = SelfTradeScope.NULL_VAL;
    private PostOnly postOnly = PostOnly.NULL_VAL;
    private long reusedOrderId;
    private long lookedUpToNs = -1;
    long nextActionId;
    private boolean isAmountBeforeFee;
    private boolean areFundsRequired;
    private boolean mustStopWait;
    private OrderParties parties = OrderParties.NONE;

    private NewOrder(
        final String symbol,
        final Side side,
        final OrdType ordType,
        final BigDecimal quantity,
        final BigDecimal price,
        final BigDecimal stopPrice,
        final TimeInForce timeInForce)
    {
        this.symbol = symbol;
        this.side = side;
        this.ordType = ordType;
        this.quantity = quantity;
        this.price = price;
        this.stopPrice = stopPrice;
        this.timeInForce = timeInForce;
    }

    /**
     * An order that trades at its price or better. Good for the day unless {@link #timeInForce(TimeInForce)} says else.
     *
     * @param quantity of the base asset, a whole number of lots.
     * @param price    for one of the base asset, a whole number of ticks.
     */
    public static NewOrder limit(
        final String symbol, final Side side, final BigDecimal quantity, final BigDecimal price)
    {
        return new NewOrder(symbol, side, OrdType.LIMIT, quantity, price, null, TimeInForce.DAY);
    }

    /** As {@link #limit(String, Side, BigDecimal, BigDecimal)}, its quantity a whole number, as of shares. */
    public static NewOrder limit(final String symbol, final Side side, final long quantity, final BigDecimal price)
    {
        return limit(symbol, side, BigDecimal.valueOf(quantity), price);
    }

    /** As {@link #limit(String, Side, long, BigDecimal)}, its price a text such as "320.14". */
    public static NewOrder limit(final String symbol, final Side side, final long quantity, final String price)
    {
        return limit(symbol, side, quantity, OrderChecks.decimal(price));
    }

    /**
     * An order that trades at whatever price is there; what finds none is cancelled. Immediate-or-cancel unless
     * {@link #timeInForce(TimeInForce)} says else.
     *
     * @param quantity of the base asset, a whole number of lots.
     */
    public static NewOrder market(final String symbol, final Side side, final BigDecimal quantity)
    {
        return new NewOrder(symbol, side, OrdType.MARKET, quantity, null, null, TimeInForce.IOC);
    }

    /** As {@link #market(String, Side, BigDecimal)}, its quantity a whole number, as of shares. */
    public static NewOrder market(final String symbol, final Side side, final long quantity)
    {
        return market(symbol, side, BigDecimal.valueOf(quantity));
    }

    /**
     * An order that waits, in no book, until the last trade was at its stop price or beyond (a buy order: above, a sell
     * order: below), and then becomes a market order. Good for the day unless {@link #timeInForce(TimeInForce)} says
     * else.
     *
     * @param quantity  of the base asset, a whole number of lots.
     * @param stopPrice for one of the base asset, a whole number of ticks.
     */
    public static NewOrder stop(
        final String symbol, final Side side, final BigDecimal quantity, final BigDecimal stopPrice)
    {
        return new NewOrder(symbol, side, OrdType.STOP, quantity, null, stopPrice, TimeInForce.DAY);
    }

    /** As {@link #stop(String, Side, BigDecimal, BigDecimal)}, its quantity a whole number, as of shares. */
    public static NewOrder stop(final String symbol, final Side side, final long quantity, final BigDecimal stopPrice)
    {
        return stop(symbol, side, BigDecimal.valueOf(quantity), stopPrice);
    }

    /**
     * As {@link #stop(String, Side, BigDecimal, BigDecimal)}, but it becomes a limit order.
     *
     * @param price limit from then on, a whole number of ticks.
     */
    public static NewOrder stopLimit(
        final String symbol,
        final Side side,
        final BigDecimal quantity,
        final BigDecimal stopPrice,
        final BigDecimal price)
    {
        return new NewOrder(symbol, side, OrdType.STOP_LIMIT, quantity, price, stopPrice, TimeInForce.DAY);
    }

    /** As {@link #stopLimit(String, Side, BigDecimal, BigDecimal, BigDecimal)}, its quantity a whole number. */
    public static NewOrder stopLimit(
        final String symbol, final Side side, final long quantity, final BigDecimal stopPrice, final BigDecimal price)
    {
        return stopLimit(symbol, side, BigDecimal.valueOf(quantity), stopPrice, price);
    }

    /**
     * An order that waits, in no book, for a better price, as a take profit does: a sell until the last trade was at
     * its stop price or above, a buy at it or below. It is otherwise a stop order.
     *
     * @param price limit from then on; null for a market order.
     */
    public static NewOrder ifTouched(
        final String symbol,
        final Side side,
        final BigDecimal quantity,
        final BigDecimal stopPrice,
        final BigDecimal price)
    {
        return new NewOrder(symbol, side, price == null ? OrdType.MARKET_IF_TOUCHED : OrdType.LIMIT_IF_TOUCHED,
            quantity, price, stopPrice, TimeInForce.DAY);
    }

    /**
     * A market order that says what it is to spend, or to obtain, instead of a quantity. It trades as many lots as the
     * amount buys or sells at the prices in the book when it arrives.
     *
     * @param amount of the quote asset, fees included for a buyer unless {@link #amountBeforeFee()} says else.
     */
    public static NewOrder marketByAmount(final String symbol, final Side side, final BigDecimal amount)
    {
        final NewOrder order = market(symbol, side, BigDecimal.ZERO);
        order.amount = amount;
        return order;
    }

    /**
     * A limit order that becomes a stop order where the last trade reaches its stop price: one quantity, and whichever
     * comes first.
     *
     * @param price          limit at which it rests.
     * @param stopPrice      beyond the limit: above it for a buy order, below it for a sell order.
     * @param stopLimitPrice limit of the stop order; null for a market order.
     */
    public static NewOrder oneCancelsOther(
        final String symbol,
        final Side side,
        final BigDecimal quantity,
        final BigDecimal price,
        final BigDecimal stopPrice,
        final BigDecimal stopLimitPrice)
    {
        final NewOrder order = new NewOrder(
            symbol, side, OrdType.ONE_CANCELS_OTHER, quantity, price, stopPrice, TimeInForce.DAY);
        order.stopLimitPrice = stopLimitPrice;
        return order;
    }

    /** For which account it trades; has to be set. */
    public NewOrder account(final long accountId)
    {
        this.accountId = accountId;
        return this;
    }

    /**
     * How long it stays. {@code GTD} needs an {@link #expireTime(Instant)}; {@code AT_THE_OPEN} and
     * {@code AT_THE_CLOSE} trade in that auction only.
     */
    public NewOrder timeInForce(final TimeInForce timeInForce)
    {
        this.timeInForce = timeInForce;
        return this;
    }

    /**
     * The client's own id: 1 to 36 printable ASCII characters without spaces, unique per participant and day, and
     * among its open orders. Where it is not set, the client takes {@link GavelClient#nextClOrdId()}.
     */
    public NewOrder clOrdId(final String clOrdId)
    {
        this.clOrdId = OrderChecks.clOrdId(clOrdId);
        return this;
    }

    /**
     * Makes it an iceberg: the book shows this much of it at a time.
     *
     * @param quantity a whole number of lots, less than the whole quantity; 0, the default, shows all.
     */
    public NewOrder displayQuantity(final BigDecimal quantity)
    {
        this.displayQuantity = quantity;
        return this;
    }

    /** As {@link #displayQuantity(BigDecimal)}, a whole number, as of shares. */
    public NewOrder displayQuantity(final long quantity)
    {
        return displayQuantity(BigDecimal.valueOf(quantity));
    }

    /**
     * How much has to trade at once; where that is not there the whole order is cancelled.
     *
     * @param quantity a whole number of lots; 0, the default, for none.
     */
    public NewOrder minQuantity(final BigDecimal quantity)
    {
        this.minQuantity = quantity;
        return this;
    }

    /** As {@link #minQuantity(BigDecimal)}, a whole number, as of shares. */
    public NewOrder minQuantity(final long quantity)
    {
        return minQuantity(BigDecimal.valueOf(quantity));
    }

    /**
     * Has the stop price follow the market at a distance, and never go back. The stop price may then be null: the first
     * one comes from the last trade.
     *
     * @param distance of the price, a whole number of ticks.
     */
    public NewOrder trailing(final BigDecimal distance)
    {
        this.trail = distance;
        return this;
    }

    /** As {@link #trailing(BigDecimal)}, the distance in basis points of the price, 1 to 9,999. */
    public NewOrder trailingBps(final int distanceBps)
    {
        this.trailBps = distanceBps;
        return this;
    }

    /** When an order that is {@code GTD} ends, by the venue's clock, to the nanosecond. */
    public NewOrder expireTime(final Instant expireTime)
    {
        this.expireTime = expireTime;
        return this;
    }

    /**
     * What happens where the order would trade with its own side as it arrives.
     *
     * @param mode  which of the two orders gives way.
     * @param scope whose resting orders count as one's own: the account's, or the participant's.
     */
    public NewOrder selfTradePrevention(final SelfTradePrevention mode, final SelfTradeScope scope)
    {
        this.selfTradePrevention = mode;
        this.selfTradeScope = scope;
        return this;
    }

    /**
     * Has the order rest or not be there: it never takes. The limit of a one-cancels-other order
     * may have {@code REJECT} too.
     *
     * @param mode whether an order that would trade is rejected, or moved to one tick behind the best opposite price.
     */
    public NewOrder postOnly(final PostOnly mode)
    {
        this.postOnly = mode;
        return this;
    }

    /**
     * Makes it the entry of a bracket: once it is filled, the venue places one exit order on the other side, good till
     * cancelled. The exit's clOrdId is "exitOf:" and the entry's orderId. Each price may be null.
     *
     * @param takeProfitPrice    limit of the exit: above the entry's limit and the stop loss for a buy, else below.
     * @param stopLossPrice      stop price of the exit: below the entry's limit for a buy, else above.
     * @param stopLossLimitPrice limit of the exit once it is triggered; null for a market order.
     */
    public NewOrder bracket(
        final BigDecimal takeProfitPrice, final BigDecimal stopLossPrice, final BigDecimal stopLossLimitPrice)
    {
        this.takeProfitPrice = takeProfitPrice;
        this.stopLossPrice = stopLossPrice;
        this.stopLossLimitPrice = stopLossLimitPrice;
        return this;
    }

    /** Has a buyer by amount pay the fee on top of it, as far as the balance goes. */
    public NewOrder amountBeforeFee()
    {
        isAmountBeforeFee = true;
        return this;
    }

    /**
     * Has a market buy rejected as {@code INSUFFICIENT_BALANCE} where the balance does not pay for it at the prices in
     * the book. Without this it buys what it can. A buy stop without a limit is
     * rejected if it has this.
     */
    public NewOrder requireFunds()
    {
        areFundsRequired = true;
        return this;
    }

    /**
     * Has the order rejected as {@code STOP_WOULD_TRIGGER} where the last trade has already reached its stop price.
     * Without this it is triggered at once.
     */
    public NewOrder requireStopToWait()
    {
        mustStopWait = true;
        return this;
    }

    /**
     * Takes the client's id of a closed order again on the same day. Each closed order can be named once, so this
     * order too is placed once however often it is sent.
     *
     * @param closedOrderId the venue's id of the order that had the client's id last.
     */
    public NewOrder reuseClOrdIdOf(final long closedOrderId)
    {
        reusedOrderId = OrderChecks.orderId(closedOrderId);
        return this;
    }

    /**
     * For a gateway, which has looked for a first try of this order among all orders up to a log time. The venue
     * rejects it as {@code DAY_JUST_ENDED} if a day's end has just freed the id of a later one. Needs behaviour 23.
     *
     * @param timeNs 0 where the gateway has not looked.
     */
    public NewOrder repeatsNoneUpTo(final long timeNs)
    {
        lookedUpToNs = Math.max(0, timeNs);
        return this;
    }

    /**
     * Has the order rejected as {@code CORPORATE_ACTION_MISSED} where one of its assets has had a split, a dividend or
     * a change of symbol with a greater id, or has taken a symbol that such an action freed. Actions from before
     * behaviour 8 do not count.
     *
     * @param actionId the newest of {@link GavelClient#corporateActions(long)} that the order allows for; 0 for none.
     */
    public NewOrder knownActionId(final long actionId)
    {
        if (actionId < 0)
        {
            throw new InvalidOrderException("knownActionId " + actionId + ": expected an action's id, or 0 for none");
        }
        nextActionId = Math.min(actionId, Long.MAX_VALUE - 1) + 1;
        return this;
    }

    /** Says whose order it is, and marks it. A short sale still needs the shares in the account. */
    public NewOrder parties(final OrderParties parties)
    {
        this.parties = OrderChecks.parties(parties, side == Side.SELL);
        return this;
    }

    String symbol()
    {
        return symbol;
    }

    /** The schema version that its type and instructions need. */
    int versionMin()
    {
        return isIfTouched() || ordType == OrdType.ONE_CANCELS_OTHER && postOnly == PostOnly.REJECT ?
            SchemaVersion.CONDITIONS : 0;
    }

    /** Checks the order, and writes it. */
    NewOrderSingleEncoder encode(final Listing instrument, final Supplier<String> clOrdIds)
    {
        check();
        final long quantityLots = amount == null ? OrderChecks.lots(quantity, instrument) : 0;
        final long priceTicks = OrderChecks.ticksOrNone(price, instrument);
        OrderChecks.notional(priceTicks, quantityLots, instrument);
        final NewOrderSingleEncoder order = message(new NewOrderSingleEncoder())
            .accountId(accountId).priceTicks(priceTicks)
            .quantityLots(quantityLots).instrumentId(instrument.instrumentId()).side(side).ordType(ordType)
            .timeInForce(timeInForce).stopPriceTicks(OrderChecks.ticksOrNone(stopPrice, instrument))
            .displayQtyLots(OrderChecks.lotsOrNone(displayQuantity, instrument))
            .minQtyLots(OrderChecks.lotsOrNone(minQuantity, instrument))
            .amountMinor(amount == null ? 0 : OrderChecks.amountMinor(amount, instrument))
            .stopLimitTicks(OrderChecks.ticksOrNone(stopLimitPrice, instrument))
            .trailTicks(OrderChecks.ticksOrNone(trail, instrument)).trailBps(trailBps)
            .expireTimeNs(OrderChecks.timeNs("expireTime", expireTime)).selfTradePrevention(selfTradePrevention)
            .selfTradeScope(selfTradeScope).postOnly(postOnly).reusedOrderId(reusedOrderId)
            .amountBeforeFee(Message.flag(isAmountBeforeFee)).fundsRequired(Message.flag(areFundsRequired))
            .stopMustWait(Message.flag(mustStopWait)).nextActionId(nextActionId);
        parties.write(order.buffer(), order.offset() + NewOrderSingleEncoder.clientCodeEncodingOffset());
        if (takeProfitPrice != null || stopLossPrice != null || stopLossLimitPrice != null)
        {
            checkBracket();
            new BracketEncoder().wrap(order.buffer(), order.limit())
                .takeProfitTicks(OrderChecks.ticksOrNone(takeProfitPrice, instrument))
                .stopLossTicks(OrderChecks.ticksOrNone(stopLossPrice, instrument))
                .stopLossLimitTicks(OrderChecks.ticksOrNone(stopLossLimitPrice, instrument));
            Message.endFields(order, NewOrderSingleEncoder.BLOCK_LENGTH + BracketEncoder.BLOCK_LENGTH);
        }
        else if (isPlain())
        {
            Message.endFields(order, NewOrderSingleEncoder.stopPriceTicksEncodingOffset());
        }
        if (lookedUpToNs >= 0)
        {
            Message.claimLook(order, lookedUpToNs);
        }
        return order.clOrdId(clOrdId.isEmpty() ? clOrdIds.get() : clOrdId);
    }

    private void checkBracket()
    {
        if (ordType == OrdType.ONE_CANCELS_OTHER)
        {
            throw new InvalidOrderException("a bracket does not go with " + ordType);
        }
        if (stopLossPrice == null && stopLossLimitPrice != null)
        {
            throw new InvalidOrderException("stopLossLimitPrice needs a stopLossPrice");
        }
        if (!isGain(stopLossPrice, price) || !isGain(price, takeProfitPrice) || !isGain(stopLossPrice, takeProfitPrice))
        {
            throw new InvalidOrderException("the bracket of a " + side + " order: expected stopLossPrice" +
                (side == Side.BUY ? " < price < " : " > price > ") + "takeProfitPrice");
        }
    }

    private boolean isGain(final BigDecimal from, final BigDecimal to)
    {
        return from == null || to == null || (side == Side.BUY ? to.compareTo(from) : from.compareTo(to)) > 0;
    }

    /**
     * Checks what placing it would check before anything is sent.
     *
     * @throws InvalidOrderException where it can't be right.
     */
    public void check(final Listing instrument)
    {
        encode(instrument, () -> "");
    }

    private void check()
    {
        if (side != Side.BUY && side != Side.SELL)
        {
            throw new InvalidOrderException("side " + side + ": expected BUY or SELL");
        }
        if (timeInForce == null || timeInForce == TimeInForce.NULL_VAL)
        {
            throw new InvalidOrderException("timeInForce is missing: expected DAY, GTC, GTD, IOC, FOK, " +
                "AT_THE_OPEN or AT_THE_CLOSE");
        }
        if (accountId <= 0)
        {
            throw new InvalidOrderException("accountId " + accountId +
                ": set the account that the order trades for, NewOrder.account(id); accounts() lists them");
        }
        prices();
        quantities();
        if (timeInForce == TimeInForce.GTD != (expireTime != null))
        {
            throw new InvalidOrderException("timeInForce " + timeInForce + " with " +
                (expireTime == null ? "no expireTime" : "expireTime " + expireTime) +
                ": GTD needs an expireTime, and nothing else takes one");
        }
        instructions();
    }

    private void prices()
    {
        if (isLimit() && price == null)
        {
            throw new InvalidOrderException("a limit order needs a price");
        }
        final boolean isStop = ordType == OrdType.STOP || ordType == OrdType.STOP_LIMIT;
        final boolean isTrailing = trail != null || trailBps != 0;
        if (stopPrice == null && !isTrailing && (isStop || isIfTouched() || ordType == OrdType.ONE_CANCELS_OTHER))
        {
            throw new InvalidOrderException("a stop order needs a stop price");
        }
        if (isTrailing && (!isStop || trail != null && trailBps != 0 || trailBps < 0 || trailBps > TRAIL_BPS_MAX))
        {
            throw new InvalidOrderException("a trailing stop is a stop order with one distance: a price, or 1 to " +
                TRAIL_BPS_MAX + " basis points");
        }
    }

    private void quantities()
    {
        if (quantity == null || displayQuantity == null || minQuantity == null)
        {
            throw new InvalidOrderException("a quantity is missing");
        }
        if (displayQuantity.signum() < 0 || displayQuantity.signum() > 0 && displayQuantity.compareTo(quantity) >= 0)
        {
            throw new InvalidOrderException("displayQuantity " + displayQuantity.toPlainString() +
                ": expected less than the order's " + quantity.toPlainString() + ", or 0 to show all");
        }
        if (displayQuantity.signum() > 0 && (!isLimit() || isImmediate()))
        {
            throw new InvalidOrderException("displayQuantity is for limit orders that may rest, and this one is " +
                ordType + " " + timeInForce);
        }
        if (minQuantity.signum() < 0 || minQuantity.signum() > 0 && minQuantity.compareTo(quantity) > 0)
        {
            throw new InvalidOrderException("minQuantity " + minQuantity.toPlainString() +
                ": expected at most the order's " + quantity.toPlainString() + ", or 0 for none");
        }
        if (minQuantity.signum() > 0 && (timeInForce == TimeInForce.FOK || isForAuction()))
        {
            throw new InvalidOrderException("minQuantity does not go with " + timeInForce);
        }
    }

    private void instructions()
    {
        if (selfTradePrevention == null || selfTradeScope == null ||
            selfTradePrevention != SelfTradePrevention.NULL_VAL && selfTradeScope == SelfTradeScope.NULL_VAL)
        {
            throw new InvalidOrderException("selfTradePrevention " + selfTradePrevention + " with scope " +
                selfTradeScope + ": expected NONE, CANCEL_RESTING, CANCEL_AGGRESSOR, CANCEL_BOTH or " +
                "DECREMENT_AND_CANCEL, and ACCOUNT or PARTICIPANT");
        }
        if (postOnly == null)
        {
            throw new InvalidOrderException("postOnly null: expected NONE, REJECT or REPRICE");
        }
        final boolean isPostOnly = postOnly == PostOnly.REJECT || postOnly == PostOnly.REPRICE;
        final boolean isRestingLimit =
            ordType == OrdType.LIMIT || ordType == OrdType.ONE_CANCELS_OTHER && postOnly == PostOnly.REJECT;
        if (isPostOnly && (!isRestingLimit || isImmediate() || isForAuction()))
        {
            throw new InvalidOrderException("postOnly is for limit orders that are DAY, GTC or GTD, and this one is " +
                ordType + " " + timeInForce);
        }
        if (isPostOnly && minQuantity.signum() > 0)
        {
            throw new InvalidOrderException("postOnly does not go with minQuantity, as such an order never takes");
        }
    }

    private boolean isLimit()
    {
        return ordType == OrdType.LIMIT || ordType == OrdType.STOP_LIMIT || ordType == OrdType.ONE_CANCELS_OTHER ||
            ordType == OrdType.LIMIT_IF_TOUCHED;
    }

    private boolean isIfTouched()
    {
        return ordType == OrdType.MARKET_IF_TOUCHED || ordType == OrdType.LIMIT_IF_TOUCHED;
    }

    private boolean isImmediate()
    {
        return timeInForce == TimeInForce.IOC || timeInForce == TimeInForce.FOK;
    }

    private boolean isForAuction()
    {
        return timeInForce == TimeInForce.AT_THE_OPEN || timeInForce == TimeInForce.AT_THE_CLOSE;
    }

    // Every term from stopPriceTicks on belongs here: one that is missing would not be sent.
    private boolean isPlain()
    {
        return stopPrice == null && displayQuantity.signum() == 0 && minQuantity.signum() == 0 && amount == null &&
            stopLimitPrice == null && trail == null && trailBps == 0 && expireTime == null && parties.isEmpty() &&
            selfTradePrevention == SelfTradePrevention.NULL_VAL && postOnly == PostOnly.NULL_VAL &&
            reusedOrderId == 0 && !isAmountBeforeFee && !areFundsRequired && !mustStopWait && nextActionId == 0;
    }
}

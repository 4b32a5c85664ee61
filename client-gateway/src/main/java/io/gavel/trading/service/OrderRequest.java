package io.gavel.trading.service;

import io.gavel.client.ExecutionReport;
import io.gavel.client.InvalidOrderException;
import io.gavel.client.NewOrder;
import io.gavel.schema.ExecType;
import io.gavel.schema.OrdType;
import io.gavel.schema.PostOnly;
import io.gavel.schema.SelfTradePrevention;
import io.gavel.schema.SelfTradeScope;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.trading.records.Attributed;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.records.Terms;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** An order that a client asks for; null is what he leaves out. {@link NewOrder} says what each term means. */
public final class OrderRequest
{
    /** The client's id, by which an order that is sent again is known. */
    public String clOrdId;
    /** 0 for the participant's main account. */
    public long accountId;
    public String symbol;
    public Side side;
    public OrdType ordType;
    public TimeInForce timeInForce;
    /** Of the base asset; null for a market order by amount. */
    public BigDecimal orderQty;
    /** Of the quote asset that a market order spends or obtains. */
    public BigDecimal amount;
    public BigDecimal price;
    public BigDecimal stopPrice;
    public BigDecimal stopLimitPrice;
    public BigDecimal trail;
    public Integer trailBps;
    public BigDecimal displayQty;
    public BigDecimal minQty;
    public Instant expireTime;
    public SelfTradePrevention selfTradePrevention;
    public SelfTradeScope selfTradeScope;
    public PostOnly postOnly;
    public BigDecimal takeProfitPrice;
    public BigDecimal stopLossPrice;
    public BigDecimal stopLossLimitPrice;
    public Parties parties;
    /** By this machine's clock. The venue does not place the order after it, nor after the gateway's patience. */
    public Instant deadline;

    // Not public, as it is no field of the JSON.
    private final Set<Convention> conventions = EnumSet.noneOf(Convention.class);
    // Null unless a dialect has found fault with the order.
    RuntimeException refusal;

    /** Has the order follow rules of another venue. */
    public OrderRequest following(final Convention... rules)
    {
        conventions.addAll(List.of(rules));
        return this;
    }

    /** Has the order refused, unless it repeats one that was placed. The first refusal counts. */
    public void refuseUnlessRepeated(final RuntimeException reason)
    {
        refusal = refusal == null ? reason : refusal;
    }

    boolean follows(final Convention rule)
    {
        return conventions.contains(rule);
    }

    /**
     * The order for the venue, without its account.
     *
     * @throws InvalidOrderException where terms are missing, or do not go together.
     */
    public NewOrder toNewOrder(final Listing instrument)
    {
        if (amount != null && follows(Convention.AMOUNT_BEFORE_FEE))
        {
            amount = amount.setScale(instrument.quote().decimals(), RoundingMode.DOWN);
        }
        if (ordType == OrdType.ONE_CANCELS_OTHER && follows(Convention.PAIR_POSTS_ONLY))
        {
            postOnly = PostOnly.REJECT;
        }
        final NewOrder order = toNewOrder();
        final boolean isMarketBuy = ordType == OrdType.MARKET && side == Side.BUY;
        if (isMarketBuy && amount != null && follows(Convention.AMOUNT_BEFORE_FEE))
        {
            order.amountBeforeFee();
        }
        if (isMarketBuy && follows(Convention.FUNDS_REQUIRED))
        {
            order.requireFunds();
        }
        if (stopPrice != null && follows(Convention.STOP_MUST_WAIT))
        {
            order.requireStopToWait();
        }
        return order;
    }

    /** The same without conventions. */
    public NewOrder toNewOrder()
    {
        if (clOrdId == null)
        {
            throw new InvalidOrderException("clOrdId is missing: give each order an id of your own, and send it " +
                "again with the same one where no answer comes");
        }
        if (symbol == null)
        {
            throw new InvalidOrderException("symbol is missing");
        }
        if (ordType == null)
        {
            throw new InvalidOrderException("ordType is missing: expected LIMIT, MARKET, STOP, STOP_LIMIT, " +
                "MARKET_IF_TOUCHED, LIMIT_IF_TOUCHED or ONE_CANCELS_OTHER");
        }
        if (accountId < 0)
        {
            throw new InvalidOrderException("accountId " + accountId + ": expected one of your accounts");
        }
        final boolean isStop = ordType == OrdType.STOP || ordType == OrdType.STOP_LIMIT;
        refuse("price", price,
            ordType == OrdType.MARKET || ordType == OrdType.STOP || ordType == OrdType.MARKET_IF_TOUCHED);
        refuse("stopPrice", stopPrice, ordType == OrdType.MARKET || ordType == OrdType.LIMIT);
        refuse("stopLimitPrice", stopLimitPrice, ordType != OrdType.ONE_CANCELS_OTHER);
        refuse("trail", trail, !isStop);
        refuse("trailBps", trailBps, !isStop);
        refuse("amount", amount, ordType != OrdType.MARKET);
        refuse("orderQty beside amount", orderQty, amount != null);
        if (ordType == OrdType.LIMIT_IF_TOUCHED && price == null)
        {
            throw new InvalidOrderException("a limit order needs a price");
        }
        final NewOrder order = ofType().clOrdId(clOrdId).expireTime(expireTime).parties(Parties.read(parties));
        if (timeInForce != null)
        {
            order.timeInForce(timeInForce);
        }
        if (displayQty != null)
        {
            order.displayQuantity(displayQty);
        }
        if (minQty != null)
        {
            order.minQuantity(minQty);
        }
        if (trail != null)
        {
            order.trailing(trail);
        }
        if (trailBps != null)
        {
            order.trailingBps(trailBps);
        }
        if (selfTradePrevention != null || selfTradeScope != null)
        {
            order.selfTradePrevention(
                selfTradePrevention, selfTradeScope == null ? SelfTradeScope.ACCOUNT : selfTradeScope);
        }
        if (postOnly != null)
        {
            order.postOnly(postOnly);
        }
        if (takeProfitPrice != null || stopLossPrice != null || stopLossLimitPrice != null)
        {
            order.bracket(takeProfitPrice, stopLossPrice, stopLossLimitPrice);
        }
        return order;
    }

    private void refuse(final String name, final Object value, final boolean isForeign)
    {
        if (value != null && isForeign)
        {
            throw new InvalidOrderException(name + " does not go with ordType " + ordType + ": leave it out");
        }
    }

    private NewOrder ofType()
    {
        return switch (ordType)
        {
            case LIMIT -> NewOrder.limit(symbol, side, orderQty, price);
            case MARKET -> amount == null ?
                NewOrder.market(symbol, side, orderQty) : NewOrder.marketByAmount(symbol, side, amount);
            case STOP -> NewOrder.stop(symbol, side, orderQty, stopPrice);
            case STOP_LIMIT -> NewOrder.stopLimit(symbol, side, orderQty, stopPrice, price);
            case MARKET_IF_TOUCHED, LIMIT_IF_TOUCHED -> NewOrder.ifTouched(symbol, side, orderQty, stopPrice, price);
            case ONE_CANCELS_OTHER ->
                NewOrder.oneCancelsOther(symbol, side, orderQty, price, stopPrice, stopLimitPrice);
            case NULL_VAL -> throw new InvalidOrderException("ordType NULL_VAL is none");
        };
    }

    /** The order as the records will have it, made without waiting for them. */
    public OrderRecord acceptedBy(final ExecutionReport answer)
    {
        return new OrderRecord(answer.orderId(), answer.timeNs(), answer, 0, 0, terms(answer.instrument()));
    }

    /** Whether an order, as it was first reported, can be the one that this asks for. */
    boolean isAnsweredBy(final Attributed accepted)
    {
        return symbol.equals(accepted.order().last().symbol()) && hasTermsOf(accepted);
    }

    private boolean hasTermsOf(final Attributed accepted)
    {
        final OrderRecord order = accepted.order();
        final ExecutionReport first = order.last();
        return first.execType() == ExecType.NEW && clOrdId.equals(first.clOrdId()) &&
            side == first.side() && ordType == first.ordType() &&
            (timeInForce == null || timeInForce == first.timeInForce()) &&
            isSame(orderQty, first.orderQty()) && isSame(stopPrice, first.stopPrice()) &&
            (postOnly == PostOnly.REPRICE || isSame(price, first.price())) &&
            terms(first.instrument()).equals(order.terms()) && Parties.read(parties).equals(accepted.parties());
    }

    /** The same for a request that has not been checked. Terms that the order's instrument refuses are other terms. */
    boolean isRepeatOf(final Attributed accepted, final boolean mayBeRenamed)
    {
        try
        {
            return (accountId == 0 || accountId == accepted.order().last().accountId()) &&
                (mayBeRenamed ? hasTermsOf(accepted) : isAnsweredBy(accepted));
        }
        catch (final IllegalArgumentException | ArithmeticException otherTerms)
        {
            return false;
        }
    }

    private Terms terms(final Listing instrument)
    {
        final UnaryOperator<BigDecimal> ticks = value -> value == null ? null :
            instrument.price(instrument.toTicks(value));
        final UnaryOperator<BigDecimal> lots = value -> value == null || value.signum() == 0 ? null :
            instrument.quantity(instrument.toLots(value));
        return new Terms(amount == null ? null : amount.setScale(instrument.quote().decimals()),
            ticks.apply(stopLimitPrice), ticks.apply(trail), trailBps == null || trailBps == 0 ? null : trailBps,
            lots.apply(displayQty), lots.apply(minQty), expireTime,
            postOnly == PostOnly.REJECT || postOnly == PostOnly.REPRICE ? postOnly : null,
            ticks.apply(takeProfitPrice), ticks.apply(stopLossPrice), ticks.apply(stopLossLimitPrice), 0);
    }

    private static boolean isSame(final BigDecimal asked, final BigDecimal accepted)
    {
        return asked == null || accepted != null && asked.compareTo(accepted) == 0;
    }
}

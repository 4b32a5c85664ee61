package io.gavel.trading.binance;

import io.gavel.schema.OrdType;
import io.gavel.schema.PostOnly;
import io.gavel.schema.SelfTradePrevention;
import io.gavel.schema.SelfTradeScope;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.trading.keys.Key;
import io.gavel.trading.service.Convention;
import io.gavel.trading.service.OrderRequest;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;

/** Reads a new order from Binance's parameters. */
final class OrderForm
{
    static final List<String> TYPES = List.of(
        "LIMIT", "LIMIT_MAKER", "MARKET", "STOP_LOSS", "STOP_LOSS_LIMIT", "TAKE_PROFIT", "TAKE_PROFIT_LIMIT");
    static final List<String> SELF_TRADE_MODES =
        List.of("NONE", "EXPIRE_MAKER", "EXPIRE_TAKER", "EXPIRE_BOTH", "DECREMENT");
    static final long PRICE_TICKS_MAX = (1L << 40) - 1;
    static final long ORDER_LOTS_MAX = 1_000_000_000;

    /** ACK, RESULT or FULL. */
    final String responseType;
    final Listing instrument;
    /** Known once an OCO is read. */
    LegIds legIds;

    private final OrderRequest order = new OrderRequest().following(Convention.values());
    private final Parameters request;
    private final Key key;

    OrderForm(final Key key, final Parameters request, final Listing instrument)
    {
        this.key = key;
        this.request = request;
        this.instrument = instrument;
        responseType = request.option("newOrderRespType", "FULL", "RESULT", "ACK");
        order.deadline = request.deadline;
        order.symbol = instrument.symbol();
        order.side = Side.valueOf(request.choice("side", -1117, "BUY", "SELL"));
        order.timeInForce = TimeInForce.GTC;
        order.selfTradePrevention =
            switch (request.option("selfTradePreventionMode", SELF_TRADE_MODES.toArray(String[]::new)))
            {
                case "EXPIRE_MAKER" -> SelfTradePrevention.CANCEL_RESTING;
                case "EXPIRE_TAKER" -> SelfTradePrevention.CANCEL_AGGRESSOR;
                case "EXPIRE_BOTH" -> SelfTradePrevention.CANCEL_BOTH;
                case "DECREMENT" -> SelfTradePrevention.DECREMENT_AND_CANCEL;
                default -> null;
            };
        order.selfTradeScope = null == order.selfTradePrevention ? null : SelfTradeScope.ACCOUNT;
    }

    OrderRequest single()
    {
        final String type = request.choice("type", -1116, TYPES.toArray(String[]::new));
        if ("MARKET".equals(type) && request.has("quoteOrderQty"))
        {
            order.amount = request.decimal("quoteOrderQty");
        }
        else
        {
            order.orderQty = quantity("quantity");
        }
        switch (type)
        {
            case "MARKET" ->
            {
                order.ordType = OrdType.MARKET;
                order.timeInForce = TimeInForce.IOC;
            }
            case "STOP_LOSS" -> stop(OrdType.STOP);
            case "STOP_LOSS_LIMIT" -> stop(OrdType.STOP_LIMIT);
            case "TAKE_PROFIT", "TAKE_PROFIT_LIMIT" ->
            {
                order.ordType = type.endsWith("LIMIT") ? OrdType.LIMIT_IF_TOUCHED : OrdType.MARKET_IF_TOUCHED;
                order.stopPrice = price("stopPrice");
            }
            default ->
            {
                order.ordType = OrdType.LIMIT;
                order.postOnly = "LIMIT_MAKER".equals(type) ? PostOnly.REJECT : null;
            }
        }
        if (type.contains("LIMIT"))
        {
            order.price = price("price");
            order.displayQty = isIceberg("icebergQty") ? quantity("icebergQty") : null;
        }
        if (type.endsWith("LIMIT"))
        {
            order.timeInForce = TimeInForce.valueOf(request.choice("timeInForce", -1115, "GTC", "IOC", "FOK"));
        }
        return named("newClientOrderId");
    }

    /** With both, Binance begins to trail at the stop price. The venue cannot, so the stop price is left unread. */
    private void stop(final OrdType type)
    {
        order.ordType = type;
        if (request.has("trailingDelta"))
        {
            order.trailBps = (int)request.number("trailingDelta", 1, 9_999);
        }
        else
        {
            order.stopPrice = price("stopPrice");
        }
    }

    /** One cancels the other, by the names of {@code order/oco}. */
    OrderRequest pair()
    {
        pair("price", "stopPrice", request.has("stopLimitPrice") ? "stopLimitPrice" : null, "stopLimitTimeInForce");
        refuseIcebergs("limitIcebergQty", "stopIcebergQty");
        return withLegs("limitClientOrderId", "stopClientOrderId");
    }

    /** One cancels the other, by the names of {@code orderList/oco}. */
    OrderRequest aboveAndBelow()
    {
        final String limit = Side.SELL == order.side ? "above" : "below";
        final String stop = Side.SELL == order.side ? "below" : "above";
        request.choice(limit + "Type", -1116, "LIMIT_MAKER");
        request.option(limit + "TimeInForce", "GTC");
        final boolean hasLimit = request.choice(stop + "Type", -1116, "STOP_LOSS", "STOP_LOSS_LIMIT").endsWith("LIMIT");
        pair(limit + "Price", stop + "StopPrice", hasLimit ? stop + "Price" : null, stop + "TimeInForce");
        refuseIcebergs("aboveIcebergQty", "belowIcebergQty");
        return withLegs(limit + "ClientOrderId", stop + "ClientOrderId");
    }

    private void pair(final String price, final String stopPrice, final String stopLimitPrice, final String timeInForce)
    {
        request.option(timeInForce, "GTC");
        order.ordType = OrdType.ONE_CANCELS_OTHER;
        order.orderQty = quantity("quantity");
        order.price = price(price);
        order.stopPrice = price(stopPrice);
        order.stopLimitPrice = null == stopLimitPrice ? null : price(stopLimitPrice);
    }

    private void refuseIcebergs(final String... names)
    {
        for (final String name : names)
        {
            if (isIceberg(name))
            {
                throw Refusal.error(-1104, "A leg of an OCO can't be an iceberg: leave out " + name + ".");
            }
        }
    }

    private OrderRequest withLegs(final String limitName, final String stopName)
    {
        named("listClientOrderId", limitName, stopName);
        legIds = new LegIds(legId(limitName), legId(stopName));
        return order;
    }

    private String legId(final String name)
    {
        return request.has(name) ? request.clientId(name) : order.clOrdId;
    }

    /** Both 0 and the whole quantity hide nothing. */
    private boolean isIceberg(final String name)
    {
        return request.has(name) && 0 != request.decimal(name).signum() &&
            0 != request.decimal(name).compareTo(order.orderQty);
    }

    /** An order without an id is named after its signed text, so that a replay at another gateway places nothing. */
    private OrderRequest named(final String... names)
    {
        final List<String> ids = Stream.of(names).filter(request::has).map(request::clientId).toList();
        order.clOrdId = !ids.isEmpty() ? ids.get(0) : request.derivedId(key.keyId());
        request.requireAllRead();
        return order;
    }

    private BigDecimal price(final String name)
    {
        return filtered(request.decimal(name), instrument.tick(), PRICE_TICKS_MAX, "PRICE_FILTER");
    }

    private BigDecimal quantity(final String name)
    {
        return filtered(request.decimal(name), instrument.lot(), ORDER_LOTS_MAX, "LOT_SIZE");
    }

    // The filters may have changed since the order's first try.
    private BigDecimal filtered(
        final BigDecimal value, final BigDecimal step, final long stepsMax, final String filter)
    {
        if (0 == value.signum())
        {
            throw Refusal.error(-1013, "Filter failure: " + filter);
        }
        final boolean passes =
            0 == value.remainder(step).signum() && value.compareTo(step.multiply(BigDecimal.valueOf(stepsMax))) <= 0;
        if (!passes)
        {
            order.refuseUnlessRepeated(Refusal.error(-1013, "Filter failure: " + filter));
        }
        return value;
    }
}

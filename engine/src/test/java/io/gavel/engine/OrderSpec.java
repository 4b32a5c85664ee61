package io.gavel.engine;

import io.gavel.schema.OrdType;
import io.gavel.schema.PostOnly;
import io.gavel.schema.SelfTradePrevention;
import io.gavel.schema.SelfTradeScope;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;

/** A new order as a test wants it: a limit order for the day unless it says otherwise. */
final class OrderSpec
{
    long account = 1;
    CharSequence clOrdId = "";
    int instrument = 1;
    Side side = Side.BUY;
    OrdType type = OrdType.LIMIT;
    TimeInForce tif = TimeInForce.DAY;
    long lots = 1;
    long price;
    long stop;
    long display;
    long min;
    long expire;
    long amount;
    long trail;
    int trailBps;
    long stopLimit;
    long takeProfit;
    long stopLoss;
    long stopLossLimit;
    SelfTradePrevention prevention = SelfTradePrevention.NONE;
    SelfTradeScope scope = SelfTradeScope.ACCOUNT;
    PostOnly postOnly = PostOnly.NONE;

    /** Good till cancelled. */
    static OrderSpec limit(final Side side, final long lots, final long price)
    {
        final OrderSpec order = new OrderSpec();
        order.side = side;
        order.lots = lots;
        order.price = price;
        order.tif = TimeInForce.GTC;
        return order;
    }
}

package io.gavel.benchmarks.engine;

import exchange.core2.collections.objpool.ObjectsPool;
import exchange.core2.core.common.CoreSymbolSpecification;
import exchange.core2.core.common.MatcherEventType;
import exchange.core2.core.common.MatcherTradeEvent;
import exchange.core2.core.common.OrderAction;
import exchange.core2.core.common.OrderType;
import exchange.core2.core.common.SymbolType;
import exchange.core2.core.common.cmd.CommandResultCode;
import exchange.core2.core.common.cmd.OrderCommand;
import exchange.core2.core.common.cmd.OrderCommandType;
import exchange.core2.core.common.config.LoggingConfiguration;
import exchange.core2.core.orderbook.IOrderBook;
import exchange.core2.core.orderbook.OrderBookDirectImpl;
import exchange.core2.core.orderbook.OrderBookEventsHelper;
import exchange.core2.core.orderbook.OrderBookNaiveImpl;
import java.util.HashMap;
import java.util.Map;

/**
 * The books of exchange-core, set up as its matching engine sets them up. What they have no command for is given so: a
 * replace of the price is a move; one of the price that also lowers the quantity is a reduce and a move, one that
 * raises the quantity a cancel and a new order with the same id; a fill-or-kill is an IOC where the flow knows that it
 * is filled, and otherwise not given at all.
 */
public final class ExchangeCoreSide extends BookSide
{
    private static final long UID = 1;

    private final IOrderBook[] books;
    private final OrderCommand command = new OrderCommand();

    private ExchangeCoreSide(final OrderFlow flow, final boolean isDirect)
    {
        super(flow, new ReportBuffer(flow.reportsMax()));
        final ObjectsPool pool = new ObjectsPool(new HashMap<>(Map.of(
            ObjectsPool.DIRECT_ORDER, 1024 * 1024, ObjectsPool.DIRECT_BUCKET, 1024 * 64,
            ObjectsPool.ART_NODE_4, 1024 * 32, ObjectsPool.ART_NODE_16, 1024 * 16,
            ObjectsPool.ART_NODE_48, 1024 * 8, ObjectsPool.ART_NODE_256, 1024 * 4)));
        books = new IOrderBook[flow.symbols()];
        for (int i = 0; i < books.length; i++)
        {
            final CoreSymbolSpecification symbol = CoreSymbolSpecification.builder()
                .symbolId(i).type(SymbolType.FUTURES_CONTRACT).baseScaleK(1).quoteScaleK(1).build();
            final OrderBookEventsHelper events = OrderBookEventsHelper.NON_POOLED_EVENTS_HELPER;
            books[i] = isDirect ?
                new OrderBookDirectImpl(symbol, pool, events, LoggingConfiguration.DEFAULT) :
                new OrderBookNaiveImpl(symbol, pool, events, LoggingConfiguration.DEFAULT);
        }
        command.uid = UID;
    }

    /** The fast books: empty books. */
    public static ExchangeCoreSide direct(final OrderFlow flow)
    {
        return new ExchangeCoreSide(flow, true);
    }

    /** The books that the fast ones are tested against: empty books. */
    public static ExchangeCoreSide naive(final OrderFlow flow)
    {
        return new ExchangeCoreSide(flow, false);
    }

    @Override
    public void run(final int from, final int to)
    {
        final long[] terms = flow.terms();
        final long[] numbers = flow.numbers();
        for (int i = from; i < to; i++)
        {
            final long first = terms[2 * i];
            final long second = terms[2 * i + 1];
            final int quantity = OrderFlow.quantity(second);
            command.orderId = numbers[i] >> Integer.SIZE;
            command.symbol = OrderFlow.book(second);
            switch (OrderFlow.type(first))
            {
                case OrderFlow.CANCEL ->
                {
                    cancel();
                    reports.canceled(command.orderId, (int)command.matcherEvent.size);
                }
                case OrderFlow.REDUCE ->
                {
                    reduce((int)numbers[i] - quantity);
                    reports.replaced(command.orderId, OrderFlow.price(first), quantity);
                }
                case OrderFlow.REPLACE -> replace(first, quantity, (int)numbers[i]);
                case OrderFlow.ENTER_FOK_UNFILLED ->
                {
                    reports.accepted(command.orderId, OrderFlow.price(first), quantity);
                    reports.canceled(command.orderId, quantity);
                }
                default ->
                {
                    reports.accepted(command.orderId, OrderFlow.price(first), quantity);
                    enter(first, quantity);
                }
            }
        }
    }

    private void enter(final long first, final int quantity)
    {
        final byte type = OrderFlow.type(first);
        command.command = OrderCommandType.PLACE_ORDER;
        command.orderType = OrderFlow.ENTER_IOC == type || OrderFlow.ENTER_FOK == type ? OrderType.IOC : OrderType.GTC;
        command.action = OrderFlow.isBuy(first) ? OrderAction.BID : OrderAction.ASK;
        command.price = OrderFlow.price(first);
        command.reserveBidPrice = command.price;
        command.size = quantity;
        command.matcherEvent = null;
        books[command.symbol].newOrder(command);
        report(command, reports);
    }

    private void replace(final long first, final int quantity, final int before)
    {
        reports.replaced(command.orderId, OrderFlow.price(first), quantity);
        if (quantity > before)
        {
            cancel();
            enter(first, quantity);
            return;
        }
        if (quantity < before)
        {
            reduce(before - quantity);
        }
        command.command = OrderCommandType.MOVE_ORDER;
        command.price = OrderFlow.price(first);
        command.matcherEvent = null;
        check(books[command.symbol].moveOrder(command));
        report(command, reports);
    }

    private void cancel()
    {
        command.command = OrderCommandType.CANCEL_ORDER;
        command.matcherEvent = null;
        check(books[command.symbol].cancelOrder(command));
    }

    private void reduce(final int quantity)
    {
        command.command = OrderCommandType.REDUCE_ORDER;
        command.size = quantity;
        command.matcherEvent = null;
        check(books[command.symbol].reduceOrder(command));
    }

    private void check(final CommandResultCode code)
    {
        if (CommandResultCode.SUCCESS != code)
        {
            throw new IllegalStateException("order " + command.orderId + ", " + command.command + ": " + code);
        }
    }

    /** Reports the trades of a command, and then what is left of an IOC, which comes first in the chain. */
    static void report(final OrderCommand command, final ReportBuffer reports)
    {
        long rejected = 0;
        for (MatcherTradeEvent event = command.matcherEvent; null != event; event = event.nextEvent)
        {
            if (MatcherEventType.TRADE == event.eventType)
            {
                reports.trade(command.orderId, event.matchedOrderId, event.price, (int)event.size);
            }
            else
            {
                rejected = event.size;
            }
        }
        if (0 != rejected)
        {
            reports.canceled(command.orderId, (int)rejected);
        }
    }
}

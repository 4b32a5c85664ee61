package io.gavel.benchmarks.engine;

import io.gavel.engine.book.MatchListener;
import io.gavel.engine.book.OrderBook;
import io.gavel.engine.book.OrderPool;
import io.gavel.engine.rule.Limits;
import io.gavel.schema.Side;

import java.util.Arrays;

/** The books of this exchange alone, every check included that the engine makes of them. */
public final class GavelBookSide extends BookSide implements MatchListener
{
    private final OrderPool pool = new OrderPool(Limits.ORDERS_MAX);
    private final OrderBook[] books;
    // By command: what a client names its order by. That is the flow's number of a new one, and then the venue's id.
    private final long[] ids;
    private long aggressor;

    private GavelBookSide(final OrderFlow flow, final long[] ids)
    {
        super(flow, new ReportBuffer(flow.reportsMax(), flow.orders()));
        this.ids = ids;
        books = new OrderBook[flow.symbols()];
        Arrays.setAll(books, i -> new OrderBook(pool, i));
    }

    /** Runs the flow once before, as its clients: they learn the ids of their orders from the reports. */
    public static Maker prepare(final OrderFlow flow)
    {
        final long[] byCommand = new long[flow.size()];
        final long[] byOrder = new long[flow.orders() + 1];
        final GavelBookSide clients = new GavelBookSide(flow, byCommand);
        for (int i = 0; i < flow.size(); i++)
        {
            final int order = flow.order(i);
            byCommand[i] = OrderFlow.isNew(flow.type(i)) ? order : byOrder[order];
            clients.run(i, i + 1);
            if (OrderFlow.isNew(flow.type(i)))
            {
                byOrder[order] = clients.reports.firstVenueId();
            }
            clients.discard();
        }
        return () -> new GavelBookSide(flow, byCommand);
    }

    @Override
    public void run(final int from, final int to)
    {
        final long[] terms = flow.terms();
        final long[] names = ids;
        for (int i = from; i < to; i++)
        {
            final long first = terms[2 * i];
            final long second = terms[2 * i + 1];
            final long id = names[i];
            final OrderBook book = books[OrderFlow.book(second)];
            switch (OrderFlow.type(first))
            {
                case OrderFlow.CANCEL -> cancel(book, id);
                case OrderFlow.REDUCE -> reduce(book, id, OrderFlow.quantity(second));
                case OrderFlow.REPLACE -> replace(book, id, OrderFlow.price(first), OrderFlow.quantity(second));
                default -> enter(book, id, first, OrderFlow.quantity(second));
            }
        }
    }

    @Override
    public int decide(final int restingOrder, final long priceTicks, final int lots)
    {
        return lots;
    }

    @Override
    public void onExecution(final int restingOrder, final long priceTicks, final int lots)
    {
        reports.trade(aggressor, pool.orderId(restingOrder), priceTicks, lots);
    }

    // As the engine does, an order has its slot before it trades.
    private void enter(final OrderBook book, final long number, final long first, final int quantity)
    {
        final Side side = OrderFlow.isBuy(first) ? Side.BUY : Side.SELL;
        final long price = OrderFlow.price(first);
        final byte type = OrderFlow.type(first);
        if (pool.isFull() || !book.canRest(side, price))
        {
            throw new IllegalStateException("no room for order " + number);
        }
        final int slot = pool.allocate();
        final long id = pool.orderId(slot);
        aggressor = id;
        reports.accepted(number, price, quantity, id);
        final boolean isKilled = type >= OrderFlow.ENTER_FOK && book.lotsAvailable(side, price, quantity) < quantity;
        final int left = isKilled ? quantity : book.match(side, price, quantity, this);
        if (left > 0 && OrderFlow.ENTER == type)
        {
            book.rest(slot, side, price, left);
            return;
        }
        if (left > 0)
        {
            reports.canceled(id, left);
        }
        pool.free(slot);
    }

    private void cancel(final OrderBook book, final long id)
    {
        final int slot = pool.find(id);
        reports.canceled(id, pool.leavesLots(slot));
        book.unlink(slot);
        pool.free(slot);
    }

    private void reduce(final OrderBook book, final long id, final int quantity)
    {
        final int slot = pool.find(id);
        book.reduce(slot, pool.leavesLots(slot) - quantity);
        reports.replaced(id, pool.priceTicks(slot), quantity);
    }

    private void replace(final OrderBook book, final long id, final long price, final int quantity)
    {
        final int slot = pool.find(id);
        final Side side = pool.side(slot);
        if (!book.canRest(side, price))
        {
            throw new IllegalStateException("no room for order " + id);
        }
        book.unlink(slot);
        aggressor = id;
        reports.replaced(id, price, quantity);
        final int left = book.match(side, price, quantity, this);
        if (left > 0)
        {
            book.rest(slot, side, price, left);
        }
        else
        {
            pool.free(slot);
        }
    }
}

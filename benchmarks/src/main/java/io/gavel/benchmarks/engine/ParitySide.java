package io.gavel.benchmarks.engine;

import com.paritytrading.parity.match.OrderBook;
import com.paritytrading.parity.match.OrderBookListener;
import com.paritytrading.parity.match.Side;

import java.util.Arrays;

/**
 * The books of parity-match. What they have no command for is given so: an IOC is entered, and what is left of it
 * cancelled; a replace that takes a new place is a cancel, and a new order with the same id; a fill-or-kill that can't
 * be filled is not given at all, as the flow knows that.
 */
public final class ParitySide extends BookSide implements OrderBookListener
{
    private final OrderBook[] books;
    private boolean isReplacing;

    /** Empty books. */
    public ParitySide(final OrderFlow flow)
    {
        super(flow, new ReportBuffer(flow.reportsMax()));
        books = new OrderBook[flow.symbols()];
        Arrays.setAll(books, i -> new OrderBook(this));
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
            final OrderBook book = books[OrderFlow.book(second)];
            final long order = numbers[i] >> Integer.SIZE;
            switch (OrderFlow.type(first))
            {
                case OrderFlow.CANCEL -> book.cancel(order, 0);
                case OrderFlow.REDUCE, OrderFlow.REPLACE -> replace(book, order, first, OrderFlow.quantity(second));
                default -> enter(book, order, first, OrderFlow.quantity(second));
            }
        }
    }

    private void enter(final OrderBook book, final long order, final long first, final int quantity)
    {
        final byte type = OrderFlow.type(first);
        reports.accepted(order, OrderFlow.price(first), quantity);
        if (OrderFlow.ENTER_FOK_UNFILLED == type)
        {
            reports.canceled(order, quantity);
            return;
        }
        book.enter(order, side(first), OrderFlow.price(first), quantity);
        if (OrderFlow.ENTER_IOC == type)
        {
            book.cancel(order, 0);
        }
    }

    private void replace(final OrderBook book, final long order, final long first, final int quantity)
    {
        final boolean isReduction = OrderFlow.REDUCE == OrderFlow.type(first);
        isReplacing = true;
        book.cancel(order, isReduction ? quantity : 0);
        isReplacing = false;
        reports.replaced(order, OrderFlow.price(first), quantity);
        if (!isReduction)
        {
            book.enter(order, side(first), OrderFlow.price(first), quantity);
        }
    }

    private static Side side(final long first)
    {
        return OrderFlow.isBuy(first) ? Side.BUY : Side.SELL;
    }

    @Override
    public void match(
        final long restingOrderId,
        final long incomingOrderId,
        final Side incomingSide,
        final long price,
        final long executedQuantity,
        final long remainingQuantity)
    {
        reports.trade(incomingOrderId, restingOrderId, price, (int)executedQuantity);
    }

    @Override
    public void add(final long orderId, final Side side, final long price, final long size)
    {
        // The order was reported as accepted, or replaced, before it traded.
    }

    @Override
    public void cancel(final long orderId, final long canceledQuantity, final long remainingQuantity)
    {
        if (!isReplacing)
        {
            reports.canceled(orderId, (int)canceledQuantity);
        }
    }
}

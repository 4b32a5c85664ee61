package io.gavel.itch.receiver;

import io.gavel.itch.ItchStock;
import io.gavel.itch.StockState;
import io.gavel.schema.Side;
import io.gavel.schema.TradingPhase;

import java.util.Objects;

/**
 * The resting orders of one stock. Levels count from 0, the best. Prices and shares are in the units of the messages,
 * which {@link #stock()} explains. For the receiver's thread, and valid until {@link ItchListener#onReset}.
 */
public final class ItchBook
{
    private final BookSide bids = new BookSide(this, Side.BUY);
    private final BookSide asks = new BookSide(this, Side.SELL);
    private final StockState state = new StockState(TradingPhase.HALTED);
    private ItchStock stock;

    /** Takes the orders of a side. */
    @FunctionalInterface
    public interface OrderConsumer
    {
        void accept(long reference, long price, long shares);
    }

    ItchBook(final ItchStock stock)
    {
        this.stock = stock;
    }

    /** As the newest directory message tells it. */
    public ItchStock stock()
    {
        return stock;
    }

    /** As trading actions, halts and system events tell it. A stock that has had no trading action is halted. */
    public TradingPhase phase()
    {
        return state.phase();
    }

    /** How many prices of a side have orders. */
    public int levels(final Side side)
    {
        return side(side).size();
    }

    public long price(final Side side, final int level)
    {
        return level(side, level).price;
    }

    public long shares(final Side side, final int level)
    {
        return level(side, level).shares;
    }

    /** How many orders a level has. */
    public int orders(final Side side, final int level)
    {
        return level(side, level).orders;
    }

    /** Gives a side's orders by price, and then by time. */
    public void forEachOrder(final Side side, final OrderConsumer consumer)
    {
        for (int i = 0; i < levels(side); i++)
        {
            final BookSide.Level level = level(side, i);
            for (BookSide.Order order = level.head; null != order; order = order.next)
            {
                consumer.accept(order.reference, level.price, order.shares);
            }
        }
    }

    void stock(final ItchStock newStock)
    {
        stock = newStock;
    }

    StockState state()
    {
        return state;
    }

    BookSide side(final Side side)
    {
        return Side.BUY == side ? bids : asks;
    }

    private BookSide.Level level(final Side side, final int level)
    {
        return side(side).level(Objects.checkIndex(level, levels(side)));
    }
}

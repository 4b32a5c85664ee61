package io.gavel.itch.receiver;

import io.gavel.itch.ItchDecoder;
import io.gavel.itch.ItchStatus;
import io.gavel.itch.ItchStock;
import io.gavel.itch.ItchType;
import io.gavel.itch.receiver.BookSide.Level;
import io.gavel.itch.receiver.BookSide.Order;
import io.gavel.schema.Side;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

import static io.gavel.itch.ItchField.*;

/**
 * The books that a session's messages make. Once they have held as many orders and levels, only a directory message
 * or one about halts or the system allocates. For one thread.
 */
public final class ItchBooks
{
    private static final int LOCATES = 1 << Short.SIZE;

    private final ItchBook[] byLocate = new ItchBook[LOCATES];
    private final List<ItchBook> all = new ArrayList<>();
    private final OrderIndex orders = new OrderIndex();
    // The newest of each code, in their order, for a stock that is listed later.
    private final List<ItchStatus> systemEvents = new ArrayList<>();
    private final long[] withoutEffect = new long[ItchType.values().length];
    private final ItchListener listener;
    private final int ordersMax;

    /** Empty books, for a program that has its own source of messages. An {@link ItchReceiver} makes its own. */
    public ItchBooks(final ItchListener listener, final int ordersMax)
    {
        this.listener = listener;
        this.ordersMax = ordersMax;
    }

    /** The book of a symbol as the feed spells it, or null. Of a symbol that was listed twice, the newer one. */
    public ItchBook find(final String stock)
    {
        for (int i = all.size() - 1; i >= 0; i--)
        {
            if (all.get(i).stock().stock().equals(stock))
            {
                return all.get(i);
            }
        }
        return null;
    }

    /** In the order of the directory; a copy. */
    public List<ItchBook> all()
    {
        return List.copyOf(all);
    }

    /** Of all books. */
    public int orderCount()
    {
        return orders.size();
    }

    /** How many messages of each type have changed no book, trade or phase, over all sessions; a copy. */
    public Map<ItchType, Long> withoutEffect()
    {
        final Map<ItchType, Long> counts = new EnumMap<>(ItchType.class);
        Arrays.stream(ItchType.values()).filter(type -> withoutEffect[type.ordinal()] > 0)
            .forEach(type -> counts.put(type, withoutEffect[type.ordinal()]));
        return counts;
    }

    /**
     * Applies a message, and tells the listener.
     *
     * @return false if the message contradicts the books, or would exceed their orders. They are then unchanged.
     */
    public boolean apply(final long sequence, final ItchDecoder message)
    {
        final int locate = message.locate();
        final ItchBook book = byLocate[locate];
        // Two plain comparisons tell nine messages in ten apart, and sooner than a table.
        final boolean fits = ItchType.ADD_ORDER == message.type() ? null != book && add(book, message) :
            ItchType.ORDER_DELETE == message.type() ? delete(order(book, message)) : applyOther(book, message);
        if (fits)
        {
            listener.onMessage(sequence, message, byLocate[locate]);
        }
        return fits;
    }

    private boolean applyOther(final ItchBook book, final ItchDecoder message)
    {
        return switch (message.type())
        {
            case STOCK_DIRECTORY -> list(book, ItchStock.decode(message));
            case STOCK_TRADING_ACTION -> null != book && changePhases(List.of(book), ItchStatus.decode(message));
            case OPERATIONAL_HALT -> changePhases(null == book ? List.of() : List.of(book), ItchStatus.decode(message));
            case SYSTEM_EVENT, MWCB_STATUS -> changeMarket(ItchStatus.decode(message));
            case ADD_ORDER_ATTRIBUTED -> null != book && add(book, message);
            case ORDER_EXECUTED -> execute(order(book, message), message, false);
            case ORDER_EXECUTED_WITH_PRICE -> execute(order(book, message), message, true);
            case ORDER_CANCEL -> reduce(order(book, message), message.number(SHARES));
            case ORDER_REPLACE -> replace(order(book, message), message);
            case TRADE -> null != book && trade(book, message, message.number(SHARES));
            case CROSS_TRADE -> null != book && trade(book, message, message.number(CROSS_SHARES));
            case BROKEN_TRADE -> null == book ? passOver(message.type()) : breakTrade(book, message);
            default -> passOver(message.type());
        };
    }

    void reset(final String session)
    {
        Arrays.fill(byLocate, null);
        all.clear();
        orders.clear();
        systemEvents.clear();
        listener.onReset(session);
    }

    private boolean list(final ItchBook known, final ItchStock stock)
    {
        if (null == known)
        {
            byLocate[stock.locate()] = new ItchBook(stock);
            all.add(byLocate[stock.locate()]);
            systemEvents.forEach(byLocate[stock.locate()].state()::apply);
        }
        else
        {
            known.stock(stock);
        }
        return true;
    }

    private boolean changeMarket(final ItchStatus status)
    {
        if (ItchType.SYSTEM_EVENT == status.type())
        {
            systemEvents.removeIf(status::equals);
            systemEvents.add(status);
        }
        return changePhases(all, status);
    }

    private boolean changePhases(final List<ItchBook> books, final ItchStatus status)
    {
        boolean hasEffect = false;
        for (final ItchBook book : books)
        {
            if (book.state().apply(status))
            {
                hasEffect = true;
                listener.onPhase(book);
            }
        }
        return hasEffect || passOver(status.type());
    }

    private boolean breakTrade(final ItchBook book, final ItchDecoder message)
    {
        listener.onBrokenTrade(book, message.number(MATCH_NUMBER));
        return true;
    }

    private boolean passOver(final ItchType type)
    {
        withoutEffect[type.ordinal()]++;
        return true;
    }

    private boolean add(final ItchBook book, final ItchDecoder message)
    {
        final Side side = side(message);
        final long reference = message.reference();
        final long shares = message.addedShares();
        if (null == side || 0 == shares || orders.size() >= ordersMax || orders.has(reference))
        {
            return false;
        }
        rest(book.side(side), reference, message.addedPrice(), shares);
        return true;
    }

    private boolean replace(final Order order, final ItchDecoder message)
    {
        final long reference = message.number(NEW_REFERENCE);
        final long shares = message.number(SHARES);
        if (null == order || 0 == shares || orders.has(reference))
        {
            return false;
        }
        final BookSide side = order.level.owner;
        delete(order);
        rest(side, reference, message.number(PRICE), shares);
        return true;
    }

    private void rest(final BookSide side, final long reference, final long price, final long shares)
    {
        final Order order = orders.add(reference, shares);
        side.append(order, price);
        listener.onLevel(side.book, side.side, price, order.level.shares);
    }

    private boolean execute(final Order order, final ItchDecoder message, final boolean hasPrice)
    {
        if (null == order)
        {
            return false;
        }
        final BookSide side = order.level.owner;
        final long price = hasPrice ? message.number(PRICE) : order.level.price;
        final long shares = message.number(SHARES);
        final boolean fits = reduce(order, shares);
        if (fits && (!hasPrice || 'Y' == message.letter(PRINTABLE)))
        {
            listener.onTrade(side.book, message.number(MATCH_NUMBER), price, shares, opposite(side.side));
        }
        return fits;
    }

    private boolean delete(final Order order)
    {
        return null != order && reduce(order, order.shares);
    }

    private boolean reduce(final Order order, final long shares)
    {
        if (null == order || shares > order.shares)
        {
            return false;
        }
        final Level level = order.level;
        level.owner.reduce(order, shares);
        if (0 == order.shares)
        {
            orders.remove(order);
        }
        listener.onLevel(level.owner.book, level.owner.side, level.price, level.shares);
        return true;
    }

    // An auction in which nothing traded has a cross trade of no shares. A trade's side is always B, and says nothing.
    private boolean trade(final ItchBook book, final ItchDecoder message, final long shares)
    {
        if (shares > 0)
        {
            listener.onTrade(book, message.number(MATCH_NUMBER), message.number(PRICE), shares, null);
        }
        return shares >= 0;
    }

    /** The order that a message names; null if that book has none. */
    private Order order(final ItchBook book, final ItchDecoder message)
    {
        final Order order = orders.find(message.reference());
        return null != order && order.level.owner.book == book ? order : null;
    }

    private static Side side(final ItchDecoder message)
    {
        final char letter = message.addedSide();
        return 'B' == letter ? Side.BUY : 'S' == letter ? Side.SELL : null;
    }

    private static Side opposite(final Side side)
    {
        return Side.BUY == side ? Side.SELL : Side.BUY;
    }
}

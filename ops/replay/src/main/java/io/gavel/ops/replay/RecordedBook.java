package io.gavel.ops.replay;

import io.gavel.ops.replay.ItchMessage.AddOrder;
import io.gavel.ops.replay.ItchMessage.OrderDeleted;
import io.gavel.ops.replay.ItchMessage.OrderExecuted;
import io.gavel.ops.replay.ItchMessage.OrderReduced;
import io.gavel.ops.replay.ItchMessage.OrderReplaced;
import io.gavel.schema.Side;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What an ITCH file says of one stock, and nothing more: which orders are open, in which priority, and which trades
 * displayed orders had. It does not match: executions are taken from the file. Fails with an
 * {@link ItchFormatException} where a message contradicts the ones before it.
 */
public final class RecordedBook
{
    private final Map<Long, RecordedOrder> openOrders = new HashMap<>();

    // Best price first; within a price the orders stand in the order of their arrival.
    private final TreeMap<Long, Map<Long, RecordedOrder>> bids = new TreeMap<>(Comparator.reverseOrder());
    private final TreeMap<Long, Map<Long, RecordedOrder>> asks = new TreeMap<>();
    private final List<RecordedExecution> executions = new ArrayList<>();
    private long outOfPriorityCount;
    private long crossingCount;

    /**
     * Takes one message in.
     *
     * @param message of this book's stock; one that does not concern the displayed book changes nothing.
     * @throws ItchFormatException where it names an order that is not open, takes more than is open, or adds an order
     *                             that is open already.
     */
    public void onMessage(final ItchMessage message) throws ItchFormatException
    {
        if (message instanceof AddOrder add)
        {
            add(message, new RecordedOrder(add.reference(), add.side(), add.shares(), add.priceMinor()));
        }
        else if (message instanceof OrderExecuted executed)
        {
            execute(executed);
        }
        else if (message instanceof OrderReduced reduced)
        {
            take(reduced, order(reduced), reduced.shares());
        }
        else if (message instanceof OrderDeleted deleted)
        {
            remove(order(deleted));
        }
        else if (message instanceof OrderReplaced replaced)
        {
            final RecordedOrder old = order(replaced);
            remove(old);
            add(message,
                new RecordedOrder(replaced.newReference(), old.side(), replaced.shares(), replaced.priceMinor()));
        }
    }

    /**
     * Checks a message of another stock.
     *
     * @param message that is not of this book's stock.
     * @throws ItchFormatException where it names an order of this book.
     */
    public void onOtherStock(final ItchMessage message) throws ItchFormatException
    {
        if (message instanceof ItchMessage.OfOrder named && openOrders.containsKey(named.reference()))
        {
            throw contradiction(message, "locate " + message.header().locate() + ", but order " + named.reference() +
                " is another stock's");
        }
    }

    /**
     * One open order.
     *
     * @throws ItchFormatException where it is not open.
     */
    public RecordedOrder order(final ItchMessage.OfOrder message) throws ItchFormatException
    {
        final RecordedOrder order = openOrders.get(message.reference());
        if (order == null)
        {
            throw contradiction(message, "order " + message.reference() + " is not in the book");
        }
        return order;
    }

    /** Trades of displayed orders so far: in the order of the file. */
    public List<RecordedExecution> executions()
    {
        return List.copyOf(executions);
    }

    /**
     * Open orders of one side now.
     *
     * @return by price, then time.
     */
    public List<RecordedOrder> resting(final Side side)
    {
        return levels(side).values().stream().flatMap(level -> level.values().stream())
            .collect(Collectors.toList());
    }

    /** Whether a bid is at or above an ask now. */
    boolean isCrossed()
    {
        return !bids.isEmpty() && !asks.isEmpty() && bids.firstKey() >= asks.firstKey();
    }

    /** Whether a price is above every bid and below every ask now. */
    boolean isInsideSpread(final long priceMinor)
    {
        return (bids.isEmpty() || priceMinor > bids.firstKey()) && (asks.isEmpty() || priceMinor < asks.firstKey());
    }

    /** Open orders now: of both sides. */
    public int restingCount()
    {
        return openOrders.size();
    }

    /**
     * Executions at its own price of an order that was not the first of its side by price and time. A price-time book
     * can't repeat them.
     *
     * @return 0 where the recorded market kept price-time priority.
     */
    public long outOfPriorityCount()
    {
        return outOfPriorityCount;
    }

    /**
     * Orders that came into the book at a price at which the other side stood. A replay collects them in an auction.
     *
     * @return 0 where the recorded book was never crossed or locked.
     */
    public long crossingCount()
    {
        return crossingCount;
    }

    private void add(final ItchMessage message, final RecordedOrder order) throws ItchFormatException
    {
        if (openOrders.putIfAbsent(order.reference(), order) != null)
        {
            throw contradiction(message, "order " + order.reference() + " is in the book already");
        }
        if (crosses(order))
        {
            crossingCount++;
        }
        levels(order.side()).computeIfAbsent(order.priceMinor(), (price) -> new LinkedHashMap<>())
            .put(order.reference(), order);
    }

    private boolean crosses(final RecordedOrder order)
    {
        if (order.side() == Side.BUY)
        {
            return !asks.isEmpty() && order.priceMinor() >= asks.firstKey();
        }
        return !bids.isEmpty() && order.priceMinor() <= bids.firstKey();
    }

    private void execute(final OrderExecuted executed) throws ItchFormatException
    {
        final RecordedOrder order = order(executed);
        if (isAtOwnPrice(executed, order.priceMinor()) &&
            levels(order.side()).firstEntry().getValue().values().iterator().next() != order)
        {
            outOfPriorityCount++;
        }
        take(executed, order, executed.shares());
        final long priceMinor = executed.priceMinor() == 0 ? order.priceMinor() : executed.priceMinor();
        executions.add(new RecordedExecution(order.reference(), executed.shares(), priceMinor));
    }

    /** Whether an execution is a trade of its own, at the price that the order shows. */
    static boolean isAtOwnPrice(final OrderExecuted executed, final long orderPriceMinor)
    {
        return executed.isPrintable() && (0 == executed.priceMinor() || orderPriceMinor == executed.priceMinor());
    }

    private void take(final ItchMessage message, final RecordedOrder order, final long shares)
        throws ItchFormatException
    {
        if (shares > order.shares())
        {
            throw contradiction(message, shares + " shares of order " + order.reference() + ", which has " +
                order.shares() + " open");
        }
        if (shares == order.shares())
        {
            remove(order);
            return;
        }
        // A map keeps the place of a key that it has, so the order keeps its priority.
        final RecordedOrder rest =
            new RecordedOrder(order.reference(), order.side(), order.shares() - shares, order.priceMinor());
        openOrders.put(rest.reference(), rest);
        levels(rest.side()).get(rest.priceMinor()).put(rest.reference(), rest);
    }

    private void remove(final RecordedOrder order)
    {
        openOrders.remove(order.reference());
        final Map<Long, RecordedOrder> level = levels(order.side()).get(order.priceMinor());
        level.remove(order.reference());
        if (level.isEmpty())
        {
            levels(order.side()).remove(order.priceMinor());
        }
    }

    private TreeMap<Long, Map<Long, RecordedOrder>> levels(final Side side)
    {
        return side == Side.BUY ? bids : asks;
    }

    private static ItchFormatException contradiction(final ItchMessage message, final String what)
    {
        return new ItchFormatException(message.header().offset(), message.header().type().label() + ": " + what);
    }
}

package io.gavel.sandbox.crowd;

import io.gavel.client.ExecutionListener;
import io.gavel.client.ExecutionReport;
import io.gavel.client.NewOrder;
import io.gavel.client.ReplaceOrder;
import io.gavel.schema.ExecType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * A market maker. It keeps a ladder of orders on each side of the fair value. It lowers both ladders as it buys, and
 * raises them as it sells. An order at a price that the ladder still has keeps its place in the queue.
 */
final class Maker implements ExecutionListener
{
    static final int LEVELS = 20;

    private static final double USUAL_ORDERS_PER_STEP = 4;
    private static final double SKEW_MAX = 0.02;
    private static final double MARGIN_STEPS = 0.25;

    private final int index;
    private final Random random;
    // The newest report of each open order, by order id.
    private final Map<Long, ExecutionReport> open = new TreeMap<>();
    // Bought less sold, by instrument id.
    private final Map<Integer, Long> inventoryLots = new HashMap<>();

    /** @param index among the makers, by which their prices interleave. */
    Maker(final int index, final Random random)
    {
        this.index = index;
        this.random = random;
    }

    @Override
    public synchronized void onExecution(final ExecutionReport report)
    {
        if (ExecType.TRADE == report.execType())
        {
            inventoryLots.merge(
                report.instrument().instrumentId(), sign(report.side()) * report.lastQtyLots(), Long::sum);
        }
        if (report.isRejected())
        {
            // The report of an order's end may have been lost while the connection was down.
            if (RejectReason.UNKNOWN_ORDER == report.rejectReason())
            {
                open.remove(report.orderId());
            }
        }
        else if (ExecType.TRADE_CANCEL != report.execType() && ExecType.TRADE_CORRECT != report.execType())
        {
            open.compute(report.orderId(), (orderId, old) -> report.leavesQtyLots() > 0 ? report : null);
        }
    }

    synchronized boolean quotes(final Outlook outlook)
    {
        return open.values().stream().anyMatch(order -> isOf(order, outlook));
    }

    private static boolean isOf(final ExecutionReport order, final Outlook outlook)
    {
        return order.instrument().instrumentId() == outlook.listing().instrumentId();
    }

    /** The price between its two ladders, in ticks. */
    synchronized double centre(final Outlook outlook)
    {
        final long lots = inventoryLots.getOrDefault(outlook.listing().instrumentId(), 0L);
        final double skew = lots / USUAL_ORDERS_PER_STEP / outlook.usualLots() * outlook.stepTicks();
        final double skewMax = SKEW_MAX * outlook.fairTicks();
        return outlook.fairTicks() - Math.max(-skewMax, Math.min(skewMax, skew));
    }

    /** Plans to move the orders that are ahead of their ladder to its far end. */
    synchronized void retreat(final Outlook outlook, final Side side, final Member member)
    {
        final Deque<Long> missing = ladder(outlook, side);
        final long best = best(outlook, side);
        for (final ExecutionReport order : strays(outlook, side, missing))
        {
            if (sign(side) * (order.priceTicks() - best) > 0)
            {
                move(outlook, order, missing.pollLast(), member);
            }
        }
    }

    /** Plans to fill the gaps of a ladder, best price first: with orders that are not on it, then with new ones. */
    synchronized void advance(final Outlook outlook, final Side side, final Member member)
    {
        final Deque<Long> missing = ladder(outlook, side);
        strays(outlook, side, missing).forEach(order -> move(outlook, order, missing.pollFirst(), member));
        final Listing listing = outlook.listing();
        for (final long ticks : missing)
        {
            member.plan(NewOrder.limit(listing.symbol(), side, listing.quantity(lots(outlook)), listing.price(ticks))
                .timeInForce(TimeInForce.DAY));
        }
    }

    private long best(final Outlook outlook, final Side side)
    {
        final long step = outlook.stepTicks();
        final double steps = (centre(outlook) - index) / step - sign(side) * MARGIN_STEPS;
        return (long)(Side.BUY == side ? Math.floor(steps) : Math.ceil(steps)) * step + index;
    }

    private Deque<Long> ladder(final Outlook outlook, final Side side)
    {
        final Deque<Long> prices = new ArrayDeque<>();
        final long best = best(outlook, side);
        for (int level = 0; level < LEVELS; level++)
        {
            prices.add(best - sign(side) * level * outlook.stepTicks());
        }
        prices.removeIf(ticks -> ticks < 1);
        return prices;
    }

    /** Takes the prices that have an order out of a ladder, and returns the other orders. */
    private List<ExecutionReport> strays(final Outlook outlook, final Side side, final Deque<Long> ladder)
    {
        return open.values().stream()
            .filter(order -> order.side() == side && isOf(order, outlook))
            .filter(order -> !ladder.remove(order.priceTicks()))
            .toList();
    }

    /** Cancels the order where there is no price left for it. */
    private void move(final Outlook outlook, final ExecutionReport order, final Long ticks, final Member member)
    {
        if (null == ticks)
        {
            member.plan(client -> client.cancelOrder(order.orderId()));
            return;
        }
        final Listing listing = outlook.listing();
        final BigDecimal total = listing.quantity(order.cumQtyLots() + lots(outlook));
        member.plan(client -> client.replaceOrder(
            ReplaceOrder.of(order.orderId()).symbol(listing.symbol()).price(listing.price(ticks)).quantity(total)));
    }

    private long lots(final Outlook outlook)
    {
        return outlook.usualLots() * (1 + random.nextInt(4));
    }

    private static long sign(final Side side)
    {
        return Side.BUY == side ? 1 : -1;
    }
}

package io.gavel.reporter.compliance;

import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.OrdType;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import org.agrona.collections.Long2ObjectHashMap;

import static io.gavel.reporter.compliance.Thresholds.BPS;
import static io.gavel.reporter.compliance.Thresholds.PERCENT;

/**
 * Finds layering and spoofing: a participant shows much on one side, trades on the other, and then withdraws what it
 * showed. A market maker differs in that it shows as much on the side that it trades on. It follows limit orders of
 * the day while they are open, and only what the book shows of them.
 */
final class Layering
{
    private static final int WITHDRAWN_PERCENT = 80;
    // An order further from the trade's price misleads nobody.
    private static final int NEAR_BPS = 500;
    // A replace that moves an order back by more withdraws it.
    private static final int RETREAT_BPS = 50;
    // Bounds the work for one trade.
    private static final int LAYERS_MAX = 1_000;

    private final Long2ObjectHashMap<Order> orders = new Long2ObjectHashMap<>();
    private final Thresholds thresholds;
    private final int ordersMax;
    private long sweptNs;
    private long unfollowed;

    /** A participant's orders on one side of an instrument, newest first. */
    static final class Stack
    {
        private Order newest;
        // Invariant: the sum of its orders' shown lots.
        private long shownLots;
        private long tradedLots;

        // Whether a suspicion is still open, and no order was placed since it began.
        private boolean isSuspected(final long sinceNs)
        {
            final Suspicion suspicion = newest.suspicion;
            return null != suspicion && !suspicion.isFound && suspicion.tradedNs >= sinceNs &&
                newest.placedNs <= suspicion.evidence.timeNs;
        }
    }

    private static final class Order
    {
        private long id;
        private Stack stack;
        private Order older;
        private Order newer;
        private long placedNs;
        private long priceTicks;
        private long peakLots;
        private long shownLots;
        // What its owner had traded on the other side when it was placed.
        private long oppositeTradedLots;
        private Suspicion suspicion;
        // What it showed at the suspected trade and still shows.
        private long baitLots;
    }

    /** A trade against the owner's own show, which becomes a finding if the show is withdrawn in time. */
    private static final class Suspicion
    {
        private Finding evidence;
        private boolean isBuy;
        private long priceTicks;
        private long tradedNs;
        private long tradedLots;
        private int layers;
        private long baitLots;
        private long withdrawnLots;
        private boolean isFound;
    }

    Layering(final Thresholds thresholds, final int ordersMax)
    {
        this.thresholds = thresholds;
        this.ordersMax = ordersMax;
    }

    void clear()
    {
        orders.clear();
        sweptNs = 0;
        unfollowed = 0;
    }

    /** Orders that there was no room for. */
    long unfollowed()
    {
        return unfollowed;
    }

    /** An order was accepted or replaced. An iceberg has a peak, and others have 0. */
    void onPlaced(final Conduct conduct, final ExecutionReportDecoder report, final long peakLots)
    {
        final boolean isBuy = Side.BUY == report.side();
        Order order = orders.get(report.orderId());
        if (null != order)
        {
            final long backTicks = (order.priceTicks - report.priceTicks()) * (isBuy ? 1 : -1);
            order.peakLots = peakLots;
            if (backTicks * BPS > order.priceTicks * RETREAT_BPS)
            {
                show(conduct, order, 0, report.timeNs(), true);
            }
            show(conduct, order, report.leavesQtyLots(), report.timeNs(), 0 == backTicks);
            unlink(order);
        }
        else if (mayRest(report) && hasRoom(report.timeNs()))
        {
            order = new Order();
            order.id = report.orderId();
            order.stack = isBuy ? conduct.buys : conduct.sells;
            order.peakLots = peakLots;
            show(conduct, order, report.leavesQtyLots(), report.timeNs(), false);
            orders.put(order.id, order);
        }
        else
        {
            return;
        }
        order.placedNs = report.timeNs();
        order.priceTicks = report.priceTicks();
        order.oppositeTradedLots = (isBuy ? conduct.sells : conduct.buys).tradedLots;
        link(order);
        forgetIfDone(order);
    }

    private static boolean mayRest(final ExecutionReportDecoder report)
    {
        final TimeInForce validity = report.timeInForce();
        return (OrdType.LIMIT == report.ordType() || OrdType.ONE_CANCELS_OTHER == report.ordType()) &&
            TimeInForce.IOC != validity && TimeInForce.FOK != validity && TimeInForce.AT_THE_CLOSE != validity;
    }

    // Orders that are too old to be suspected make way, at most once in a window.
    private boolean hasRoom(final long nowNs)
    {
        if (orders.size() >= ordersMax && nowNs - sweptNs > thresholds.layeringNs())
        {
            sweptNs = nowNs;
            for (final Order order : orders.values().toArray(new Order[0]))
            {
                if (nowNs - order.placedNs > 2 * thresholds.layeringNs())
                {
                    order.stack.shownLots -= order.shownLots;
                    order.shownLots = 0;
                    forgetIfDone(order);
                }
            }
        }
        unfollowed += orders.size() < ordersMax ? 0 : 1;
        return orders.size() < ordersMax;
    }

    /** An order has traded, or has lost lots in another way. */
    void onLess(
        final Conduct conduct, final ExecutionReportDecoder report, final ExecType type, final CancelReason reason)
    {
        final Order order = orders.get(report.orderId());
        if (null != order)
        {
            show(conduct, order, ExecType.TRIGGERED == type ? 0 : report.leavesQtyLots(), report.timeNs(),
                isByOwner(reason));
            forgetIfDone(order);
        }
    }

    private static boolean isByOwner(final CancelReason reason)
    {
        return switch (reason)
        {
            case REQUESTED, MASS_CANCEL, GTD_ENDED, DISCONNECTED, DEAD_MAN, KILL_SWITCH -> true;
            default -> false;
        };
    }

    /** Comes behind {@link #onLess} for the same report. */
    void onTrade(final Conduct conduct, final ExecutionReportDecoder report, final Conduct.Sizes market)
    {
        final boolean isBuy = Side.BUY == report.side();
        final Stack own = isBuy ? conduct.buys : conduct.sells;
        final Stack bait = isBuy ? conduct.sells : conduct.buys;
        own.tradedLots += report.lastQtyLots();
        if (null == bait.newest || report.timeNs() - bait.newest.placedNs > thresholds.layeringNs())
        {
            return;
        }
        if (!bait.isSuspected(report.timeNs() - thresholds.layeringNs()))
        {
            suspect(report, own, bait, thresholds.layeringSize() * market.usualLotsWithout(conduct.sizes));
        }
        if (bait.isSuspected(report.timeNs() - thresholds.layeringNs()))
        {
            final Suspicion suspicion = bait.newest.suspicion;
            suspicion.tradedNs = report.timeNs();
            suspicion.tradedLots += report.lastQtyLots();
            suspicion.evidence.add(report.orderId());
        }
    }

    // The bait is the longest run of the newest orders that is large, and outweighs the other side since it began.
    private void suspect(final ExecutionReportDecoder trade, final Stack own, final Stack bait, final long largeLots)
    {
        if (bait.shownLots < Math.max(largeLots, thresholds.layeringImbalance() * own.shownLots))
        {
            return;
        }
        Order oldest = null;
        long lots = 0;
        int left = LAYERS_MAX;
        for (Order order = bait.newest; null != order && left-- > 0 &&
            trade.timeNs() - order.placedNs <= thresholds.layeringNs(); order = order.older)
        {
            lots += isNear(order, trade) ? order.shownLots : 0;
            final long ownLots = own.shownLots + own.tradedLots - order.oppositeTradedLots;
            oldest = lots >= largeLots && lots / thresholds.layeringImbalance() >= ownLots ? order : oldest;
        }
        if (null == oldest)
        {
            return;
        }

        final Suspicion suspicion = new Suspicion();
        suspicion.evidence = new Finding(trade.timeNs());
        suspicion.evidence.add(trade.orderId());
        suspicion.isBuy = Side.BUY == trade.side();
        suspicion.priceTicks = trade.lastPxTicks();
        suspicion.tradedNs = trade.timeNs();
        for (Order order = oldest; null != order; order = order.newer)
        {
            order.suspicion = suspicion;
            order.baitLots = isNear(order, trade) ? order.shownLots : 0;
            if (order.baitLots > 0)
            {
                suspicion.baitLots += order.baitLots;
                suspicion.layers++;
                suspicion.evidence.add(order.id);
            }
        }
    }

    private static boolean isNear(final Order order, final ExecutionReportDecoder trade)
    {
        return Math.abs(order.priceTicks - trade.lastPxTicks()) * BPS <= trade.lastPxTicks() * NEAR_BPS;
    }

    private void show(
        final Conduct conduct, final Order order, final long openLots, final long nowNs, final boolean isWithdrawal)
    {
        final long shownLots = 0 == order.peakLots ? openLots : Math.min(openLots, order.peakLots);
        final long goneLots = Math.max(0, order.baitLots - shownLots);
        order.stack.shownLots += shownLots - order.shownLots;
        order.shownLots = shownLots;
        order.baitLots -= goneLots;

        final Suspicion suspicion = order.suspicion;
        if (isWithdrawal && goneLots > 0 && !suspicion.isFound && nowNs - suspicion.tradedNs <= thresholds.layeringNs())
        {
            suspicion.withdrawnLots += goneLots;
            if (suspicion.withdrawnLots * PERCENT >= suspicion.baitLots * WITHDRAWN_PERCENT)
            {
                report(conduct, suspicion, nowNs);
            }
        }
    }

    private static void report(final Conduct conduct, final Suspicion suspicion, final long nowNs)
    {
        suspicion.isFound = true;
        final Finding finding = conduct.finding(Finding.Type.LAYERING, suspicion.evidence.timeNs);
        finding.addAll(suspicion.evidence);
        if (1 == ++finding.cases)
        {
            finding.why = "It %s %s in %s, %s %s at %s, and withdrew %s within %s ms.".formatted(
                suspicion.isBuy ? "offered" : "bid for", conduct.quantity(suspicion.baitLots),
                1 == suspicion.layers ? "one order" : suspicion.layers + " orders", suspicion.isBuy ? "bought" : "sold",
                conduct.quantity(suspicion.tradedLots), conduct.price(suspicion.priceTicks),
                conduct.quantity(suspicion.withdrawnLots), (nowNs - suspicion.tradedNs) / 1_000_000);
        }
    }

    private void forgetIfDone(final Order order)
    {
        if (0 == order.shownLots)
        {
            orders.remove(order.id);
            unlink(order);
        }
    }

    private static void link(final Order order)
    {
        order.newer = null;
        order.older = order.stack.newest;
        if (null != order.older)
        {
            order.older.newer = order;
        }
        order.stack.newest = order;
    }

    private static void unlink(final Order order)
    {
        if (null != order.older)
        {
            order.older.newer = order.newer;
        }
        if (null != order.newer)
        {
            order.newer.older = order.older;
        }
        else
        {
            order.stack.newest = order.older;
        }
    }
}

package io.gavel.trading.fix;

import io.gavel.schema.ExecType;
import io.gavel.trading.fix.SessionStore.Mark;
import io.gavel.trading.records.Attributed;
import io.gavel.trading.records.OrderRecord;
import quickfix.field.MsgType;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells which orders are a session's, and where their reports go. An order's events name the session that has placed
 * it, and its route. The store also has the open orders whose events don't: those that the session has only replaced,
 * that are older than the venue's rules for sessions, or that the records know only from a snapshot. Where neither can
 * tell, a report is sent rather than dropped. For the link's cycles.
 */
record OwnOrders(SessionStore store, long sessionKey)
{
    private static final Pattern EXIT = Pattern.compile("exitOf:(\\d{1,18})");

    boolean has(final Attributed newest)
    {
        final OrderRecord order = newest.order();
        if (isNamedBy(newest) || store.hasOrder(order.orderId()) || store.hasOrder(parentId(order)))
        {
            return true;
        }
        final ExecType type = newest.execution().report().execType();
        final boolean mayHaveLeftStore = type == ExecType.TRADE_CANCEL || type == ExecType.TRADE_CORRECT ||
            newest.execution().eventSeq() <= store.get(Mark.REPLAYED_SEQ);
        final boolean mayBeUnnamed = newest.origin().isUnknown() || order.placedNs() <= store.get(Mark.UNNAMED_NS);
        return mayBeUnnamed && (mayHaveLeftStore || order.placedNs() <= store.get(Mark.ADOPTED_NS));
    }

    private boolean isNamedBy(final Attributed order)
    {
        return order.origin().sessionKey() == sessionKey;
    }

    private static long parentId(final OrderRecord order)
    {
        // The exit of a bracket that the venue rejects has no terms: only its id names the entry.
        final Matcher exit = order.orderId() < 0 && order.last().clientSeq() == 0 ?
            EXIT.matcher(order.last().clOrdId()) : null;
        return exit != null && exit.matches() ? Long.parseLong(exit.group(1)) : order.terms().parentOrderId();
    }

    /** The exit of a bracket begins with the route of its entry. */
    Route route(final Attributed newest)
    {
        final Route stored = store.route(newest.order().orderId()).or(store.route(parentId(newest.order())));
        return stored.isNone() && isNamedBy(newest) ? new Route(newest.origin().route()) : stored;
    }

    /** Later reports go to whoever has placed the order, or has last replaced it with a route of his own. */
    void onAnswer(final Attributed newest, final Request request)
    {
        if (!request.is(MsgType.ORDER_CANCEL_REQUEST))
        {
            keep(newest, request.route().or(route(newest)));
        }
    }

    /** The exit of a bracket outlasts its entry, so the store has it too. */
    void onReported(final Attributed newest)
    {
        final OrderRecord order = newest.order();
        final boolean isBracket = order.terms().takeProfitPrice() != null || order.terms().stopLossPrice() != null;
        // Only the store tells whose an exit is that follows such an entry's last fill.
        final boolean mayGetExit = isBracket && order.last().cumQtyLots() > 0 && !isNamedBy(newest);
        if (!order.isOpen() && !mayGetExit)
        {
            store.removeOrder(order.orderId());
        }
        else if (order.terms().parentOrderId() != 0)
        {
            keep(newest, route(newest));
        }
    }

    private void keep(final Attributed newest, final Route route)
    {
        store.putOrder(newest.order().orderId(), route);
        if (!isNamedBy(newest))
        {
            store.raise(Mark.UNNAMED_NS, newest.order().placedNs());
        }
    }
}

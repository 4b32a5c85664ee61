package io.gavel.engine;

import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.LimitType;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.OrderTermsDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.venue.Feature;
import io.gavel.venue.OrderParties;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What the reports say of each order, added up. */
final class OrderTally
{
    private static final Set<RejectReason> ENDS_ALL_ORDERS = Set.of(RejectReason.INSTRUMENT_DELISTED,
        RejectReason.INSTRUMENT_CHANGED, RejectReason.WRONG_SHARD, RejectReason.INSTRUMENT_HALTED,
        RejectReason.MARKET_KILLED, RejectReason.PARTICIPANT_KILLED, RejectReason.ACCOUNT_KILLED,
        RejectReason.ACCOUNT_NOT_VERIFIED);

    private final Venue venue;
    private final Long2ObjectHashMap<Order> orders = new Long2ObjectHashMap<>();
    // The newest order by amount. It may have one lot beyond a limit, which must not trade.
    private long byAmountId;
    private int open;
    long accepted;
    long rejected;

    /** One order. */
    private static final class Order
    {
        private long ordered;
        private long filled;
        private long taken;
        private OrderParties parties;
        private boolean isOpen = true;

        private long leaves()
        {
            return ordered - filled - taken;
        }
    }

    OrderTally(final Venue venue)
    {
        this.venue = venue;
    }

    /** Orders that are open as reports have it. */
    int open()
    {
        return open;
    }

    /** What is open of an order; -1 of one that is not. */
    long leaves(final long orderId)
    {
        final Order order = orders.get(orderId);
        return null == order || !order.isOpen ? -1 : order.leaves();
    }

    void onTerms(final OrderTermsDecoder terms)
    {
        byAmountId = terms.amountMinor() > 0 ? terms.orderId() : byAmountId;
    }

    void onReport(final ExecutionReportDecoder report)
    {
        final ExecType type = report.execType();
        switch (type)
        {
            case REJECTED, CANCEL_REJECTED, REPLACE_REJECTED ->
            {
                rejected++;
                assertTrue(!isReservedExit(report) || ENDS_ALL_ORDERS.contains(report.rejectReason()),
                    "an accepted bracket gets its exit");
                return;
            }
            case TRADE_CANCEL, TRADE_CORRECT ->
            {
                return;
            }
            case NEW ->
            {
                accepted++;
                assertTrue(!orders.containsKey(report.orderId()), "an order id is used once");
                orders.put(report.orderId(), new Order());
                open++;
                checkMayEnter(report);
            }
            default ->
            {
            }
        }
        final Order order = orders.get(report.orderId());
        assertTrue(null != order, "a report tells of an order that was accepted");
        if (ExecType.ORDER_STATUS != type)
        {
            assertTrue(order.isOpen, "nothing happens to an order that is done");
        }
        add(order, report);
        checkParties(order, report);
        if (report.orderId() == byAmountId)
        {
            checkLots(report, order.filled);
        }
        assertEquals(order.filled, report.cumQtyLots(), "filled");
        assertEquals(order.leaves(), report.leavesQtyLots(), "ordered = open + filled + taken out");
        if (order.isOpen && 0 == order.leaves())
        {
            order.isOpen = false;
            open--;
        }
    }

    private void checkParties(final Order order, final ExecutionReportDecoder report)
    {
        final OrderParties parties = OrderParties.of(report);
        if (ExecType.NEW == report.execType() && 0 == report.clientSeq())
        {
            final Order entry = orders.get(Long.parseLong(report.sbeRewind().clOrdId().replace("exitOf:", "")));
            report.sbeRewind();
            assertEquals(entry.parties.withShortSale(null), parties, "an exit has its entry's parties");
        }
        else if (ExecType.NEW != report.execType() && ExecType.REPLACED != report.execType())
        {
            assertEquals(order.parties, parties, "only a replace changes the parties");
        }
        order.parties = parties;
    }

    private void add(final Order order, final ExecutionReportDecoder report)
    {
        switch (report.execType())
        {
            case NEW -> order.ordered = report.orderQtyLots();
            case REPLACED ->
            {
                order.ordered = report.orderQtyLots();
                checkStanding(report);
            }
            case TRADE -> order.filled += report.lastQtyLots();
            case CANCELED, EXPIRED ->
            {
                assertTrue(report.lastQtyLots() > 0, "something is taken out");
                order.taken += report.lastQtyLots();
                assertEquals(0, order.leaves(), "what is cancelled is done");
            }
            case RESTATED ->
            {
                order.ordered -= report.lastQtyLots();
                assertEquals(order.ordered, report.orderQtyLots(), "what is restated is ordered no more");
            }
            default -> assertTrue(ExecType.TRIGGERED == report.execType() || !order.isOpen ||
                OrdStatus.NEW == report.ordStatus() || OrdStatus.PARTIALLY_FILLED == report.ordStatus());
        }
    }

    private boolean isReservedExit(final ExecutionReportDecoder report)
    {
        return 0 == report.clientSeq() && venue.behaviour().has(Feature.RESERVED_EXITS);
    }

    private void checkMayEnter(final ExecutionReportDecoder report)
    {
        checkStanding(report);
        if (isReservedExit(report))
        {
            // The limits of its entry's time apply.
            return;
        }
        final int account = (int)report.accountId();
        final int instrumentId = report.instrumentId();
        final long minor = report.priceTicks() *
            venue.instruments().get(instrumentId).tickLotMinor() * report.orderQtyLots();
        checkLots(report, report.orderQtyLots() - (report.orderId() == byAmountId ? 1 : 0));
        check(venue.accountLimits().limit(account, instrumentId, LimitType.MAX_ORDER_NOTIONAL), minor);
        assertTrue(venue.accountLimits().limit(account, instrumentId, LimitType.RESTRICTED) <= 0);
        final int participant = report.participantId();
        check(venue.participantLimits().limit(participant, instrumentId, LimitType.MAX_ORDER_NOTIONAL), minor);
        assertTrue(venue.participantLimits().limit(participant, instrumentId, LimitType.RESTRICTED) <= 0);
    }

    private void checkLots(final ExecutionReportDecoder report, final long lots)
    {
        final int instrumentId = report.instrumentId();
        check(venue.accountLimits().limit((int)report.accountId(), instrumentId, LimitType.MAX_ORDER_LOTS), lots);
        check(venue.participantLimits().limit(report.participantId(), instrumentId, LimitType.MAX_ORDER_LOTS), lots);
    }

    private static void check(final long limit, final long value)
    {
        assertTrue(limit < 0 || value <= limit, "an order keeps within its limits");
    }

    private void checkStanding(final ExecutionReportDecoder report)
    {
        final int account = (int)report.accountId();
        assertTrue(venue.accounts().isVerified(account) && !venue.killSwitches().isKilled(Scope.MARKET, 0) &&
            !venue.killSwitches().isKilled(Scope.ACCOUNT, account) &&
            !venue.killSwitches().isKilled(Scope.PARTICIPANT, report.participantId()),
            "who may not trade enters no order");
    }
}

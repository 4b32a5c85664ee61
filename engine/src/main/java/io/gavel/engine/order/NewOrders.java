package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.book.OrderPool;
import io.gavel.engine.event.ReportEncoder;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.Participant;
import io.gavel.schema.ExecType;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.RejectReason;

/** Commits a new order that has passed its checks, or reports a rejected order. A bracket's exit is a new order too. */
final class NewOrders
{
    private final Venue venue;
    private final Orders orders;
    private final OrderPool pool;
    private final ReportEncoder reports;
    private final OpenOrders openOrders;
    private final Order order;

    NewOrders(final Venue venue, final ReportEncoder reports, final OpenOrders openOrders)
    {
        this.venue = venue;
        this.reports = reports;
        this.openOrders = openOrders;
        orders = venue.orders();
        pool = venue.pool();
        order = new Order(venue);
    }

    /**
     * Writes the order's record, holds its cash or shares, and emits its report NEW.
     *
     * @return the order, which is in no book yet. The object is valid until the next call.
     */
    Order accept(final Candidate candidate, final Participant owner, final Connection connection, final long clientSeq)
    {
        candidate.rows.obtain();
        order.takeNew(pool.allocate(), owner, candidate.rows, OrderFlags.of(candidate));
        order.priceTicks = candidate.priceTicks;
        order.orderQty = (int)candidate.lots;
        order.feeRate = candidate.feeRate;
        order.connection = connection.handle();
        order.clOrdIdWord = candidate.clOrdId.word(0);
        orders.write(order, candidate.clOrdId, venue.eventSeq() + 1, venue.timeNs());
        if (!candidate.isPlain)
        {
            writeRareTerms(candidate, order.slot);
            order.readAgain();
            openOrders.reserveExit(order);
        }
        openOrders.hold(order);
        reports.order(connection, clientSeq, order, ExecType.NEW, OrdStatus.NEW, order.orderQty);
        reports.end(connection);
        return order;
    }

    // Emits OrderTerms if the report has no fields for some of the terms.
    private void writeRareTerms(final Candidate candidate, final int slot)
    {
        orders.instruct(slot, venue.timeNs(), candidate.stopTicks, candidate.trail(), candidate.stopLimitTicks,
            candidate.expireTimeNs, candidate.isIceberg() ? (int)candidate.displayLots : 0, (int)candidate.minLots);
        orders.countedStopTicks(slot, candidate.countedStopTicks);
        orders.parties(slot, candidate.parties.first, candidate.parties.second);
        if (candidate.isOfBracket())
        {
            orders.bracket(slot, candidate.parentOrderId, candidate.takeProfitTicks, candidate.stopLossTicks,
                candidate.stopLossLimitTicks);
            final int reserveFlag = candidate.reservesExit(venue.behaviour()) ? OrderFlags.RESERVES_EXIT : 0;
            orders.flags(slot, orders.allFlags(slot) | reserveFlag);
        }
        if (0 != candidate.amountMinor || orders.hasMoreTerms(slot))
        {
            reports.terms(slot, candidate.amountMinor);
        }
    }

    /**
     * Writes the report REJECTED. The caller may add fields, and has to end the report by {@link ReportEncoder#end}.
     */
    void beginRejection(
        final Candidate candidate, final Participant owner, final Connection connection, final long clientSeq,
        final RejectReason reason)
    {
        final Parties parties =
            0 != candidate.parties.second && candidate.parties.areValid(candidate.side) ? candidate.parties : null;
        reports.rejectedOrder(connection, owner.participantId(), clientSeq, reason, parties)
            .accountId(candidate.accountId)
            .clOrdId(candidate.clOrdId)
            .priceTicks(candidate.askedTicks)
            .orderQtyLots(candidate.lots)
            .instrumentId(candidate.instrumentId)
            .side(candidate.side)
            .ordType(OrderFlags.reportedType(candidate.ordType, candidate.isIfTouched))
            .timeInForce(candidate.timeInForce)
            .stopPriceTicks(candidate.stopTicks);
    }
}

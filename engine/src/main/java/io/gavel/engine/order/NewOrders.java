package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.book.OrderPool;
import io.gavel.engine.event.ReportEncoder;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.Participant;
import io.gavel.schema.ExecType;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.RejectReason;

/** Commits a new order that has passed its checks, or reports one that has not. A bracket's exit is one too. */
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
     * @return the order, which is in no book yet. It is valid until the next call.
     */
    Order accept(final Candidate candidate, final Participant owner, final Connection connection, final long clientSeq)
    {
        final OrderForm form = candidate.form;
        candidate.rows.obtain();
        order.takeNew(pool.allocate(), owner, candidate.rows, Orders.flags(form));
        order.priceTicks = candidate.priceTicks;
        order.orderQty = (int)form.lots;
        order.feeRate = candidate.feeRate;
        order.connection = connection.handle();
        order.clOrdIdWord = candidate.clOrdId.word(0);
        orders.write(order, candidate.clOrdId, venue.eventSeq() + 1, venue.timeNs());
        if (!form.isPlain)
        {
            writeRareTerms(form, order.slot);
            order.readAgain();
            openOrders.reserveExit(order);
        }
        openOrders.hold(order);
        reports.order(connection, clientSeq, order, ExecType.NEW, OrdStatus.NEW, order.orderQty);
        reports.end(connection);
        return order;
    }

    // Emits OrderTerms if the report has no fields for some of them.
    private void writeRareTerms(final OrderForm form, final int slot)
    {
        orders.instruct(slot, venue.timeNs(), form.stopTicks, form.trail(), form.stopLimitTicks, form.expireTimeNs,
            form.isIceberg() ? (int)form.displayLots : 0, (int)form.minLots);
        orders.countedStopTicks(slot, form.countedStopTicks);
        orders.parties(slot, form.parties.first, form.parties.second);
        if (form.isOfBracket())
        {
            orders.bracket(slot, form.parentOrderId, form.takeProfitTicks, form.stopLossTicks, form.stopLossLimitTicks);
            final int reserveFlag = form.reservesExit(venue.behaviour()) ? OrderFlags.RESERVES_EXIT : 0;
            orders.flags(slot, orders.allFlags(slot) | reserveFlag);
        }
        if (0 != form.amountMinor || orders.hasMoreTerms(slot))
        {
            reports.terms(slot, form.amountMinor);
        }
    }

    /** Writes the report REJECTED. The caller may add to it, and has to end it by {@link ReportEncoder#end}. */
    void beginRejection(
        final Candidate candidate, final Participant owner, final Connection connection, final long clientSeq,
        final RejectReason reason)
    {
        final OrderForm form = candidate.form;
        final Parties parties = 0 != form.parties.second && form.parties.areValid(form.side) ? form.parties : null;
        reports.rejectedOrder(connection, owner.participantId(), clientSeq, reason, parties)
            .accountId(candidate.accountId)
            .clOrdId(candidate.clOrdId)
            .priceTicks(form.priceTicks)
            .orderQtyLots(form.lots)
            .instrumentId(candidate.instrumentId)
            .side(form.side)
            .ordType(OrderForm.reported(form.ordType, form.isIfTouched))
            .timeInForce(form.timeInForce)
            .stopPriceTicks(form.stopTicks);
    }
}

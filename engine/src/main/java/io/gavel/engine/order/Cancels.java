package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.event.ReportEncoder;
import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.session.Answer;
import io.gavel.engine.session.InboundMessage;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.MassCancelRequestDecoder;
import io.gavel.schema.OrderCancelRequestDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.venue.SchemaVersion;

import static io.gavel.schema.RejectReason.NONE;

/** Executes a participant's commands to cancel one order, or many. No limit, halt or kill switch refuses them. */
public final class Cancels
{
    private final Venue venue;
    private final ReportEncoder reports;
    private final OpenOrders openOrders;
    private final MassCancels massCancels;
    private final OrderFinder finder;
    private final Order order;
    private final ClOrdId clOrdId = new ClOrdId();

    Cancels(final Venue venue, final ReportEncoder reports, final OpenOrders openOrders, final MassCancels massCancels)
    {
        this.venue = venue;
        this.reports = reports;
        this.openOrders = openOrders;
        this.massCancels = massCancels;
        finder = new OrderFinder(venue);
        order = finder.order;
    }

    /** Emits the report CANCELED and OrderDeleted, or the report CANCEL_REJECTED. */
    public void onCancel(
        final InboundMessage command, final Participant owner, final Connection connection, final Answer answer)
    {
        final long orderId = command.field(OrderCancelRequestDecoder.orderIdEncodingOffset());
        command.readClOrdId(command.blockLength(), owner.hashSalt(), clOrdId);

        final RejectReason reason = check(command, owner, orderId);
        if (NONE != reason)
        {
            answer.set(0, venue.eventSeq() + 1, reason);
            reports.rejected(connection, owner.participantId(), command.clientSeq(), ExecType.CANCEL_REJECTED, reason)
                .orderId(orderId).clOrdId(clOrdId);
            reports.end(connection);
            return;
        }

        answer.set(order.orderId, venue.eventSeq() + 1, NONE);
        openOrders.end(order, connection, command.clientSeq(), ExecType.CANCELED, CancelReason.REQUESTED);
    }

    private RejectReason check(final InboundMessage command, final Participant owner, final long orderId)
    {
        if (!finder.find(owner, orderId, clOrdId, 0))
        {
            return RejectReason.UNKNOWN_ORDER;
        }
        if (command.version() >= SchemaVersion.CONDITIONS && !describesOrder(command, orderId))
        {
            return RejectReason.ORDER_MISMATCH;
        }
        return NONE;
    }

    // A cancel may repeat some terms of its order, so that a wrong id cancels nothing. A term of 0 is not given.
    private boolean describesOrder(final InboundMessage command, final long orderId)
    {
        final long accountId = command.field(OrderCancelRequestDecoder.accountIdEncodingOffset());
        final int instrumentId = (int)command.field(OrderCancelRequestDecoder.instrumentIdEncodingOffset());
        final int side = (int)command.field(OrderCancelRequestDecoder.sideEncodingOffset()) & 0xFF;
        if (0 != accountId && accountId != order.accountId)
        {
            return false;
        }
        if (0 != instrumentId && instrumentId != order.instrumentId())
        {
            return false;
        }
        if (0 != side && side != order.side().value())
        {
            return false;
        }
        // The length of the client's id follows the fixed fields.
        final boolean hasBothIds = 0 != orderId && 0 != (command.field(command.blockLength()) & 0xFF);
        return !hasBothIds || order.slot == venue.orders().find(order.participantId(), clOrdId);
    }

    /**
     * Cancels the participant's orders that fit the command, and those that it entered for others. Emits CommandReport,
     * and then each order's report and OrderDeleted.
     */
    public void onMassCancel(
        final MassCancelRequestDecoder command, final int participantId, final Connection connection,
        final Answer answer)
    {
        final RejectReason reason = check(command, participantId);
        final boolean mayTakeLonger = NONE == reason && massCancels.mayTakeLonger(participantId, command.accountId());
        answer.set(mayTakeLonger ? 1 : 0, venue.eventSeq() + 1, reason);
        reports.command(connection, participantId, command.clientSeq(), MassCancelRequestDecoder.TEMPLATE_ID,
            answer.resultId, reason);
        if (NONE == reason)
        {
            massCancels.begin(ordersOf(command, participantId));
        }
    }

    private RejectReason check(final MassCancelRequestDecoder command, final int participantId)
    {
        final long accountId = command.accountId();
        if (0 != command.instrumentId() && null == venue.instruments().get(command.instrumentId()))
        {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        if (0 != accountId && !venue.accounts().exists(accountId))
        {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (0 != accountId && venue.accounts().participantId((int)accountId) != participantId)
        {
            return RejectReason.ACCOUNT_NOT_OWNED;
        }
        if (Side.NULL_VAL.value() != command.sideRaw() && Side.NULL_VAL == OrderAdapter.side(command.sideRaw()))
        {
            return RejectReason.INVALID_SIDE;
        }
        return massCancels.canBegin(participantId) ? NONE : RejectReason.CANCEL_UNDER_WAY;
    }

    private MassCancel ordersOf(final MassCancelRequestDecoder command, final int participantId)
    {
        final MassCancel orders =
            new MassCancel().participant(participantId).side(OrderAdapter.side(command.sideRaw()));
        if (0 != command.accountId())
        {
            orders.account((int)command.accountId());
        }
        if (0 != command.instrumentId())
        {
            orders.instrument(venue.instruments().newestId(command.instrumentId()));
        }
        return orders;
    }
}

package io.gavel.engine.event;

import io.gavel.engine.Venue;
import io.gavel.engine.event.EventLayouts.Layout;
import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.order.Order;
import io.gavel.engine.order.Orders;
import io.gavel.engine.order.Parties;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.UsualReport;
import io.gavel.engine.trade.Trade;
import io.gavel.schema.*;
import io.gavel.venue.Retries;
import org.agrona.DirectBuffer;

import static io.gavel.engine.event.EventLayouts.PARTIES_AT;
import static io.gavel.engine.event.EventLayouts.PARTIES_END;
import static io.gavel.schema.ExecutionReportEncoder.*;

/**
 * Encodes the events that are reports: the answers to commands, and what happens to orders afterwards. Each report
 * belongs to a connection, has that connection's next report sequence, and is kept in the connection's window.
 *
 * <p>An ExecutionReport is begun, gets what is particular to it by the setters of its fields, which the schema
 * explains, and is ended by {@link #end(Connection)}.
 */
public final class ReportEncoder
{
    private static final long NO_LIQUIDITY = Liquidity.NULL_VAL.value();

    private final Venue venue;
    private final EventEncoder events;
    private final ClOrdId clOrdId = new ClOrdId();
    private final Parties ofOrder = new Parties();
    private final AdminReportEncoder adminReport = new AdminReportEncoder();
    private final CommandReportEncoder commandReport = new CommandReportEncoder();
    private final OrderTermsEncoder orderTerms = new OrderTermsEncoder();
    // Of the ExecutionReport that is being encoded: offsets of its body, and behind its last byte.
    private int body;
    // The client order ids begin here, and overwrite the fields that are not in force yet.
    private int fieldsEnd;
    private int end;
    private boolean isUsual;

    public ReportEncoder(final Venue venue, final EventEncoder events)
    {
        this.venue = venue;
        this.events = events;
    }

    /**
     * Begins a report on an order, with price, quantities and status as it stands; clientSeq 0 answers nothing. It has
     * to stay a {@link UsualReport}: the caller sets no quantity beyond 32 bits, and a fill only where
     * clientSeq is 0.
     */
    public ReportEncoder order(
        final Connection connection, final long clientSeq, final Order order, final ExecType execType,
        final OrdStatus ordStatus, final int leavesLots)
    {
        final long at =
            begin(connection, order.participantId(), clientSeq, order.hasParties() ? order.parties(ofOrder) : null);
        // Whole words only. A word may reach into the field written after it.
        events.putLong(at + accountIdEncodingOffset(), order.accountId());
        events.putLong(at + orderIdEncodingOffset(), order.orderId());
        events.putLong(at + matchIdEncodingOffset(), 0);
        events.putLong(at + priceTicksEncodingOffset(), order.reportedPriceTicks());
        events.putLong(at + orderQtyLotsEncodingOffset(), order.orderQty());
        events.putLong(at + lastPxTicksEncodingOffset(), 0);
        events.putLong(at + lastQtyLotsEncodingOffset(), 0);
        events.putLong(at + cumQtyLotsEncodingOffset(), order.cumQty());
        events.putLong(at + leavesQtyLotsEncodingOffset(), leavesLots);
        // The instrument, two bytes of the reject reason, the type and the status.
        events.putLong(at + instrumentIdEncodingOffset(),
            order.instrumentId() | (long)execType.value() << 48 | (long)ordStatus.value() << 56);
        // Side, type, time in force and cancel reason.
        events.putLong(at + sideEncodingOffset(), order.reportedKind());
        events.putLong(at + feeMinorEncodingOffset(), 0);
        final long stopTicks = order.reportedStopTicks();
        events.putLong(at + stopPriceTicksEncodingOffset(), stopTicks);
        isUsual = 0 == stopTicks && body + UsualReport.BLOCK_LENGTH == fieldsEnd;
        final long word = order.clOrdIdWord();
        if (1 != ClOrdId.wordCount(word))
        {
            return clOrdId(order.clOrdId(clOrdId));
        }
        // The second id is empty, and its length comes behind the first one's characters.
        events.putLong((long)fieldsEnd + Long.BYTES, 0);
        events.putLong(fieldsEnd, word);
        end = fieldsEnd + 2 + ((int)word & 0xFF);
        return this;
    }

    /**
     * Emits OrderOrigin before the report that answers a command with an origin. Readers skip a report that decides
     * nothing, so that gets none.
     */
    public void origin(
        final int participantId, final long sessionKey, final DirectBuffer route, final RejectReason reason)
    {
        if (!Retries.isSentAgain(reason.value()))
        {
            events.orderOrigin(participantId, sessionKey, route);
        }
    }

    /** Emits OrderTerms, for readers of the event stream: the connection that sent the terms is not told them. */
    public void terms(final int slot, final long amountMinor)
    {
        final Orders orders = venue.orders();
        // A snapshot keeps these two only while the order is watched.
        final long trail = orders.isWatched(slot) ? orders.trail(slot) : 0;
        final long stopLimitTicks = orders.isWatched(slot) ? orders.stopLimitTicks(slot) : 0;
        events.begin(orderTerms).orderId(venue.pool().orderId(slot)).parentOrderId(orders.parentOrderId(slot))
            .amountMinor(amountMinor).stopLimitTicks(stopLimitTicks).trailTicks(Math.max(0, trail))
            .trailBps((int)Math.max(0, -trail)).displayQtyLots(orders.displayQty(slot)).minQtyLots(orders.minQty(slot))
            .expireTimeNs(orders.expireTimeNs(slot)).takeProfitTicks(orders.takeProfitTicks(slot))
            .stopLossTicks(orders.stopLossTicks(slot)).stopLossLimitTicks(orders.stopLossLimitTicks(slot))
            .postOnly(orders.postOnly(slot));
    }

    /** Begins the rejection of a command that names no open order. The caller adds the command's fields. */
    public ReportEncoder rejected(
        final Connection connection, final int participantId, final long clientSeq, final ExecType execType,
        final RejectReason reason)
    {
        return beginBlank(connection, participantId, clientSeq, execType, OrdStatus.REJECTED, null)
            .rejectReason(reason);
    }

    /** Begins the rejection of a new order. The parties are null if the order names none. */
    public ReportEncoder rejectedOrder(
        final Connection connection, final int participantId, final long clientSeq, final RejectReason reason,
        final Parties parties)
    {
        return beginBlank(connection, participantId, clientSeq, ExecType.REJECTED, OrdStatus.REJECTED, parties)
            .rejectReason(reason);
    }

    /** Begins a report with nothing in it: each number is 0, each reason NONE, all else the null value. */
    private ReportEncoder beginBlank(
        final Connection connection, final int participantId, final long clientSeq, final ExecType execType,
        final OrdStatus ordStatus, final Parties parties)
    {
        begin(connection, participantId, clientSeq, parties);
        end = fieldsEnd + 2;
        isUsual = false;
        events.clear(body + accountIdEncodingOffset(), body + liquidityEncodingOffset());
        events.clear(fieldsEnd, end);
        return putByte(execTypeEncodingOffset(), execType.value()).putByte(ordStatusEncodingOffset(), ordStatus.value())
            .side(Side.NULL_VAL).ordType(OrdType.NULL_VAL).timeInForce(TimeInForce.NULL_VAL);
    }

    // Writes whose report it is, and gives its body's offset. The caller writes each byte from the account to the stop
    // price, and the ids.
    private int begin(final Connection connection, final int participantId, final long clientSeq, final Parties parties)
    {
        final Layout layout = null == parties ? events.layouts().report : events.layouts().reportWithParties;
        body = events.begin(layout, 2 * ClOrdId.ENCODED_LENGTH_MAX);
        fieldsEnd = body + layout.blockLength();
        final long at = body;
        events.putLong(at + liquidityEncodingOffset(), NO_LIQUIDITY);
        events.putLong(at + senderIdEncodingOffset(), connection.participantId() | (long)venue.lineage().epoch() << 32);
        events.putLong(at + reportSeqEncodingOffset(), connection.reports().last() + 1);
        events.putLong(at + clientSeqEncodingOffset(), clientSeq);
        events.putLong(at + participantIdEncodingOffset(),
            participantId & 0xFFFF_FFFFL | (long)connection.connectionId() << 32);
        // A field that a later schema appends would otherwise keep old bytes, which differ from node to node.
        // The first comparison is of constants, so the compiler drops all this until there is such a field.
        if (BLOCK_LENGTH > PARTIES_END && layout.blockLength() > PARTIES_AT)
        {
            events.clear(body + PARTIES_AT, fieldsEnd);
        }
        if (null != parties)
        {
            events.putLong(at + PARTIES_AT, parties.first);
            events.putLong(at + PARTIES_AT + Long.BYTES, parties.second);
        }
        return body;
    }

    /** Ends the report that was begun, and queues it for the connection. */
    public void end(final Connection connection)
    {
        events.endReport(connection, end, isUsual);
    }

    /**
     * A trade was busted or corrected: tells the connection that entered one of its orders. Emits a report with the
     * trade as it stands; the order's quantities stay as they are, and are not told again.
     */
    public void trade(final Trade trade, final Side side, final ExecType execType)
    {
        final Connection connection = venue.participants().connection(trade.connection(side));
        final int accountId = trade.accountId(side);
        beginBlank(connection, venue.accounts().participantId(accountId), 0, execType, OrdStatus.NULL_VAL, null)
            .accountId(accountId).orderId(trade.orderId(side)).clOrdId(trade.clOrdId(side, clOrdId))
            .matchId(trade.matchId())
            .lastPxTicks(trade.priceTicks()).lastQtyLots(trade.lots()).instrumentId(trade.instrumentId()).side(side)
            .feeMinor(trade.feeMinor(side));
        end(connection);
    }

    /**
     * Tells the connection that entered an order how the order stands, if another connection has changed the order:
     * FIX's execution report of type order status, which is no execution and moves no quantity.
     *
     * @param changedBy the connection that was answered; nothing is emitted if that connection entered the order.
     */
    public void statusToOwner(
        final Connection changedBy, final Order order, final OrdStatus ordStatus, final int leavesLots)
    {
        if (order.connection() != changedBy.handle())
        {
            final Connection owner = venue.participants().connection(order.connection());
            order(owner, 0, order, ExecType.ORDER_STATUS, ordStatus, leavesLots);
            end(owner);
        }
    }

    /**
     * The answer to an admin command of a participant, which another one may have sent for him.
     *
     * @param why       buffer that holds the operator's reason, zero padded; null where the command has none.
     * @param whyOffset of the first character.
     */
    public void admin(
        final Connection connection, final int participantId, final long clientSeq, final int templateId,
        final long resultId, final RejectReason reason, final DirectBuffer why, final int whyOffset)
    {
        events.begin(adminReport).reportSeq(connection.reports().last() + 1).clientSeq(clientSeq)
            .participantId(participantId).connectionId(connection.connectionId()).senderId(connection.participantId())
            .resultId(resultId).commandTemplateId(templateId).rejectReason(reason)
            .venueId(venue.lineage().venueId()).epoch(venue.lineage().epoch());
        final int at = adminReport.offset() + AdminReportEncoder.whyEncodingOffset();
        if (null == why)
        {
            events.clear(at, at + AdminReportEncoder.whyEncodingLength());
        }
        else
        {
            adminReport.buffer().putBytes(at, why, whyOffset, AdminReportEncoder.whyEncodingLength());
        }
        events.endReport(connection);
    }

    /** The answer to an order entry command of a participant that is no order. */
    public void command(
        final Connection connection, final int participantId, final long clientSeq, final int templateId,
        final long resultId, final RejectReason reason)
    {
        events.begin(commandReport).reportSeq(connection.reports().last() + 1).clientSeq(clientSeq)
            .participantId(participantId).connectionId(connection.connectionId()).senderId(connection.participantId())
            .resultId(resultId).commandTemplateId(templateId).rejectReason(reason);
        events.endReport(connection);
    }

    /** Sets what an order's trade was. */
    public void fill(
        final long matchId, final long priceTicks, final int lots, final long feeMinor, final Liquidity liquidity)
    {
        final long at = body;
        events.putLong(at + feeMinorEncodingOffset(), feeMinor);
        events.putLong(at + matchIdEncodingOffset(), matchId);
        events.putLong(at + lastPxTicksEncodingOffset(), priceTicks);
        events.putLong(at + lastQtyLotsEncodingOffset(), lots);
        events.putByte(body + liquidityEncodingOffset(), liquidity.value());
    }

    public ReportEncoder accountId(final long value)
    {
        return putLong(accountIdEncodingOffset(), value);
    }

    public ReportEncoder orderId(final long value)
    {
        return putLong(orderIdEncodingOffset(), value);
    }

    /** Sets the field, and that there is no {@link #origClOrdId(ClOrdId)}. */
    public ReportEncoder clOrdId(final ClOrdId value)
    {
        end = put(fieldsEnd, value);
        events.putByte(end++, 0);
        return this;
    }

    /** Sets the field, behind {@link #clOrdId(ClOrdId)}, which is set before: the client's id before a replace. */
    public ReportEncoder origClOrdId(final ClOrdId value)
    {
        end = put(end - 1, value);
        return this;
    }

    // Writes whole words: the bytes behind the id are written later, or belong to no event.
    private int put(final int offset, final ClOrdId value)
    {
        events.putLong(offset, value.word(0));
        for (int i = 1; i < value.wordCount(); i++)
        {
            events.putLong(offset + i * Long.BYTES, value.word(i));
        }
        return offset + value.encodedLength();
    }

    public ReportEncoder matchId(final long value)
    {
        return putLong(matchIdEncodingOffset(), value);
    }

    public ReportEncoder priceTicks(final long value)
    {
        return putLong(priceTicksEncodingOffset(), value);
    }

    public ReportEncoder orderQtyLots(final long value)
    {
        return putLong(orderQtyLotsEncodingOffset(), value);
    }

    public ReportEncoder lastPxTicks(final long value)
    {
        return putLong(lastPxTicksEncodingOffset(), value);
    }

    public ReportEncoder lastQtyLots(final long value)
    {
        return putLong(lastQtyLotsEncodingOffset(), value);
    }

    public ReportEncoder instrumentId(final int value)
    {
        return putInt(instrumentIdEncodingOffset(), value);
    }

    public ReportEncoder rejectReason(final RejectReason value)
    {
        return putByte(rejectReasonEncodingOffset(), value.value())
            .putByte(rejectReasonEncodingOffset() + 1, value.value() >> Byte.SIZE);
    }

    public ReportEncoder side(final Side value)
    {
        return putByte(sideEncodingOffset(), value.value());
    }

    public ReportEncoder ordType(final OrdType value)
    {
        return putByte(ordTypeEncodingOffset(), value.value());
    }

    public ReportEncoder timeInForce(final TimeInForce value)
    {
        return putByte(timeInForceEncodingOffset(), value.value());
    }

    public ReportEncoder cancelReason(final CancelReason value)
    {
        return putByte(cancelReasonEncodingOffset(), value.value());
    }

    public ReportEncoder feeMinor(final long value)
    {
        return putLong(feeMinorEncodingOffset(), value);
    }

    public ReportEncoder stopPriceTicks(final long value)
    {
        isUsual = false;
        return putLong(stopPriceTicksEncodingOffset(), value);
    }

    private ReportEncoder putLong(final int field, final long value)
    {
        events.putLong(body + field, value);
        return this;
    }

    private ReportEncoder putInt(final int field, final int value)
    {
        events.putInt(body + field, value);
        return this;
    }

    private ReportEncoder putByte(final int field, final int value)
    {
        events.putByte(body + field, value);
        return this;
    }
}

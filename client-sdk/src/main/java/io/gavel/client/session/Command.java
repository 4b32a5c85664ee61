package io.gavel.client.session;

import io.gavel.client.AdminReport;
import io.gavel.client.CommandKind;
import io.gavel.client.CommandReport;
import io.gavel.client.ExecutionReport;
import io.gavel.client.Report;
import io.gavel.client.journal.SessionJournal;
import io.gavel.client.query.WireEnum;
import io.gavel.schema.*;
import io.gavel.venue.Listing;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;

/**
 * A sequenced command: the bytes that are sent, which are the same however often it is sent under the same clientSeq.
 * Of a call of this process, or from the journal of an earlier one.
 */
public abstract class Command
{
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    /** Its age, by {@link RestoreGuard#stamp}. */
    protected int stamp = RestoreGuard.stamp();

    private final UnsafeBuffer message;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private CommandKind kind;
    private long journalPosition = SessionJournal.NO_POSITION;

    /** A command of this message, header included. */
    protected Command(final UnsafeBuffer message)
    {
        this.message = message;
        header.wrap(message, 0);
        kind = kind();
    }

    /** A command without a message yet. */
    Command()
    {
        message = new UnsafeBuffer(0, 0);
    }

    /** Takes the first bytes of an array as its message. It must be in no queue. */
    final void wrap(final byte[] bytes, final int length)
    {
        stamp = RestoreGuard.stamp();
        message.wrap(bytes, 0, length);
        header.wrap(message, 0);
        kind = kind();
    }

    /** The client has no more use for it. */
    void release()
    {
    }

    private CommandKind kind()
    {
        if (header.schemaId() == AddInstrumentDecoder.SCHEMA_ID)
        {
            return CommandKind.ADMIN;
        }
        return header.schemaId() != NewOrderSingleDecoder.SCHEMA_ID ? CommandKind.OTHER : switch (header.templateId())
        {
            case NewOrderSingleDecoder.TEMPLATE_ID -> CommandKind.NEW_ORDER;
            case OrderCancelRequestDecoder.TEMPLATE_ID -> CommandKind.CANCEL;
            case OrderCancelReplaceRequestDecoder.TEMPLATE_ID -> CommandKind.REPLACE;
            case MassCancelRequestDecoder.TEMPLATE_ID -> CommandKind.MASS_CANCEL;
            case SetCancelOnDisconnectDecoder.TEMPLATE_ID -> CommandKind.CANCEL_ON_DISCONNECT;
            case SetDeadMansTimerDecoder.TEMPLATE_ID -> CommandKind.DEAD_MANS_TIMER;
            default -> CommandKind.OTHER;
        };
    }

    final CommandKind commandKind()
    {
        return kind;
    }

    /** Of the order that it names; of a replace, the new one where there is one. Empty for none. */
    final String clOrdId()
    {
        return switch (kind)
        {
            case NEW_ORDER -> new NewOrderSingleDecoder().wrapAndApplyHeader(message, 0, header).clOrdId();
            case CANCEL -> new OrderCancelRequestDecoder().wrapAndApplyHeader(message, 0, header).origClOrdId();
            case REPLACE ->
            {
                final OrderCancelReplaceRequestDecoder replace = replace();
                final String origClOrdId = replace.origClOrdId();
                final String newClOrdId = replace.clOrdId();
                yield newClOrdId.isEmpty() ? origClOrdId : newClOrdId;
            }
            default -> "";
        };
    }

    /** Of the order that it names; 0 for none. */
    final long orderId()
    {
        return switch (kind)
        {
            case CANCEL -> longAt(OrderCancelRequestDecoder.orderIdEncodingOffset());
            case REPLACE -> longAt(OrderCancelReplaceRequestDecoder.orderIdEncodingOffset());
            default -> 0;
        };
    }

    final long longAt(final int fieldOffset)
    {
        return message.getLong(HEADER + fieldOffset, ByteOrder.LITTLE_ENDIAN);
    }

    private OrderCancelReplaceRequestDecoder replace()
    {
        return new OrderCancelReplaceRequestDecoder().wrapAndApplyHeader(message, 0, header);
    }

    /** Its bytes, header included. */
    public final DirectBuffer message()
    {
        return message;
    }

    /** Where the journal has it; {@link SessionJournal#NO_POSITION} where there is none. */
    final long journalPosition()
    {
        return journalPosition;
    }

    /** Writes it to the journal; false where there is no room. */
    public final boolean append(final SessionJournal journal)
    {
        journalPosition = journal.append(message, System.currentTimeMillis());
        return journalPosition != SessionJournal.NO_POSITION;
    }

    final void journalPosition(final long position)
    {
        journalPosition = position;
    }

    /** The message under this sequence. */
    final DirectBuffer message(final long clientSeq)
    {
        message.putLong(HEADER, clientSeq, ByteOrder.LITTLE_ENDIAN);
        return message;
    }

    /** It was sent under the sequence. */
    protected abstract void sent(long clientSeq);

    /** The report that answers it. */
    protected abstract void onAnswer(Report report);

    /** No answer will come. */
    protected abstract void fail(Throwable cause);

    /** What it trades, as far as that is known; else null. */
    protected abstract Listing instrument(int instrumentId);

    /**
     * Whether the report can be the answer. Where it can't, the venue has executed another command under this one's
     * sequence: somebody else used the connection meanwhile.
     */
    final boolean isAnsweredBy(final Report report)
    {
        return switch (kind)
        {
            case NEW_ORDER -> report instanceof ExecutionReport execution && isAnswer(execution.execType()) &&
                (execution.clOrdId().isEmpty() || isNewOrderNamed(execution.clOrdId()));
            case CANCEL, REPLACE -> report instanceof ExecutionReport execution && isAnswer(execution.execType()) &&
                isSame(execution.orderId(), orderId());
            case ADMIN -> report instanceof AdminReport admin && admin.commandTemplateId() == header.templateId();
            case MASS_CANCEL, CANCEL_ON_DISCONNECT, DEAD_MANS_TIMER ->
                report instanceof CommandReport answer && answer.commandTemplateId() == header.templateId();
            case OTHER -> true;
        };
    }

    // Compares where the id lies: a string of it would cost more than the rest of an answer.
    private boolean isNewOrderNamed(final String clOrdId)
    {
        final int at = HEADER + header.blockLength();
        boolean isNamed = clOrdId.length() == (message.getByte(at) & 0xFF);
        for (int i = 0; isNamed && i < clOrdId.length(); i++)
        {
            isNamed = clOrdId.charAt(i) == message.getByte(at + 1 + i);
        }
        return isNamed;
    }

    final boolean isAnswer(final ExecType type)
    {
        return switch (kind)
        {
            case NEW_ORDER -> type == ExecType.NEW || type == ExecType.REJECTED;
            case CANCEL -> type == ExecType.CANCELED || type == ExecType.CANCEL_REJECTED;
            case REPLACE -> type == ExecType.REPLACED || type == ExecType.REPLACE_REJECTED;
            default -> false;
        };
    }

    /** A report that names no id, or a command that names none, fits any. */
    private static boolean isSame(final long reported, final long named)
    {
        return reported == 0 || named == 0 || reported == named;
    }

    /** The report as far as it can be told from the command and its outcome, where the report itself is gone. */
    final Report outcome(final long clientSeq, final long resultId, final long eventSeq, final RejectReason reason)
    {
        final boolean isDone = reason == RejectReason.NONE;
        final long orderId = orderId();
        return switch (kind)
        {
            case NEW_ORDER -> newOrderOutcome(clientSeq, isDone ? resultId : 0, eventSeq, reason);
            case CANCEL -> reportOfIds(clientSeq, eventSeq, orderId != 0 ? orderId : resultId, clOrdId(), reason,
                isDone ? ExecType.CANCELED : ExecType.CANCEL_REJECTED);
            case REPLACE -> replaceOutcome(clientSeq, orderId != 0 ? orderId : resultId, eventSeq, reason);
            case ADMIN -> new AdminReport(eventSeq, 0, 0, clientSeq, resultId, header.templateId(), reason, "");
            default -> new CommandReport(eventSeq, 0, 0, clientSeq, resultId, header.templateId(), reason);
        };
    }

    private ExecutionReport newOrderOutcome(
        final long clientSeq, final long newOrderId, final long eventSeq, final RejectReason reason)
    {
        final NewOrderSingleDecoder order = new NewOrderSingleDecoder().wrapAndApplyHeader(message, 0, header);
        final boolean isDone = reason == RejectReason.NONE;
        final long stopPriceTicks =
            header.blockLength() <= NewOrderSingleDecoder.stopPriceTicksEncodingOffset() ? 0 : order.stopPriceTicks();
        return new ExecutionReport(eventSeq, 0, 0, clientSeq, -1, order.accountId(), newOrderId, clOrdId(), "", 0,
            order.priceTicks(), order.quantityLots(), 0, 0, 0, isDone ? order.quantityLots() : 0, reason,
            isDone ? ExecType.NEW : ExecType.REJECTED, isDone ? OrdStatus.NEW : OrdStatus.REJECTED,
            WireEnum.SIDE.get(order.sideRaw()), WireEnum.ORD_TYPE.get(order.ordTypeRaw()),
            WireEnum.TIME_IN_FORCE.get(order.timeInForceRaw()), CancelReason.NONE, 0,
            stopPriceTicks, Liquidity.NULL_VAL, instrument(order.instrumentId()));
    }

    private ExecutionReport replaceOutcome(
        final long clientSeq, final long replacedOrderId, final long eventSeq, final RejectReason reason)
    {
        final OrderCancelReplaceRequestDecoder replace = replace();
        final String origClOrdId = replace.origClOrdId();
        final String clOrdId = clOrdId();
        if (reason != RejectReason.NONE)
        {
            return reportOfIds(clientSeq, eventSeq, orderId(), origClOrdId, reason, ExecType.REPLACE_REJECTED);
        }
        final boolean isPlain = header.blockLength() <= OrderCancelReplaceRequestDecoder.stopPriceTicksEncodingOffset();
        final long stopPriceTicks = isPlain ? 0 : replace.stopPriceTicks();
        return new ExecutionReport(eventSeq, 0, 0, clientSeq, -1, 0, replacedOrderId, clOrdId,
            clOrdId.equals(origClOrdId) ? "" : origClOrdId, 0, replace.priceTicks(), replace.orderQtyLots(), 0, 0,
            0, 0, reason, ExecType.REPLACED, OrdStatus.NULL_VAL, Side.NULL_VAL, OrdType.NULL_VAL, TimeInForce.NULL_VAL,
            CancelReason.NONE, 0, stopPriceTicks, Liquidity.NULL_VAL,
            instrument(0));
    }

    /** A report of a cancel, or of a refused replace, of which only ids and reason are known. */
    public static ExecutionReport reportOfIds(
        final long clientSeq,
        final long eventSeq,
        final long orderId,
        final String clOrdId,
        final RejectReason reason,
        final ExecType execType)
    {
        final boolean isDone = reason == RejectReason.NONE;
        return new ExecutionReport(eventSeq, 0, 0, clientSeq, -1, 0, orderId, clOrdId, "", 0, 0, 0, 0, 0, 0, 0, reason,
            execType, isDone ? OrdStatus.CANCELED : OrdStatus.REJECTED, Side.NULL_VAL, OrdType.NULL_VAL,
            TimeInForce.NULL_VAL, isDone ? CancelReason.REQUESTED : CancelReason.NONE, 0, 0, Liquidity.NULL_VAL, null);
    }

    /** In a few words, for a person. */
    @Override
    public String toString()
    {
        return "the " + kind + (!clOrdId().isEmpty() ? " of order " + clOrdId() :
            orderId() != 0 ? " of order " + orderId() : " of template " + header.templateId());
    }
}

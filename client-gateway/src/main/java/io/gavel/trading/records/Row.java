package io.gavel.trading.records;

import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.OrdStatus;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * One update of one participant, not decoded yet. It reads single fields where they lie in its body.
 *
 * @param timeNs  never falls as the id rises.
 * @param orderId 0 for a movement and for a change of keys.
 * @param body    an {@link ExecutionBody} or a {@link MovementBody}; empty for a change of keys.
 */
record Row(long id, int participantId, long timeNs, long orderId, byte[] body)
{
    private static final VarHandle BODY_LONG = view(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle BODY_SHORT = view(short[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle EVENT_LONG = view(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle EVENT_INT = view(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int TERMS_OFFSET = 6 * Long.BYTES;

    private static VarHandle view(final Class<?> type, final ByteOrder order)
    {
        return MethodHandles.byteArrayViewVarHandle(type, order);
    }

    long eventSeq()
    {
        return Tables.eventSeq(id);
    }

    boolean isKeyChange()
    {
        return 0 == body.length;
    }

    /**
     * Whether it is a new API key, or the cancel of an order by an operator, which its body does not tell. Such a row
     * has its event's second id.
     */
    boolean isMarked()
    {
        return id == Tables.lastId(eventSeq()) && !isMovement();
    }

    /** Whether it is one of the {@link PaymentRows}. All else takes it for a movement. */
    boolean isPayment()
    {
        return PaymentRows.isShadow(participantId);
    }

    boolean isMovement()
    {
        return 0 == orderId && !isKeyChange();
    }

    /** The id of its order's first row; 0 where it belongs to no order. */
    long firstId()
    {
        return 0 == orderId ? 0 : (long)BODY_LONG.get(body, 0);
    }

    /** Whether it lists its order. */
    boolean isFirst()
    {
        return id == firstId() && !isReversal() && !isDetached();
    }

    /** Whether it is a bust or a correction. Only those come after an order's end. */
    boolean isReversal()
    {
        return is(ExecType.TRADE_CANCEL) || is(ExecType.TRADE_CORRECT);
    }

    boolean is(final ExecType type)
    {
        return 0 != orderId && type.value() == body[report() + ExecutionReportDecoder.execTypeEncodingOffset()];
    }

    /** Whether it is a trade from before a gap in the events, which no longer tells where its order stands. */
    boolean isDetached()
    {
        return orderId < 0 && matchId() > 0;
    }

    Row detached()
    {
        return new Row(id, participantId, timeNs, orderId | Long.MIN_VALUE, body);
    }

    /** Its order, detached or not. */
    long ofOrderId()
    {
        return isDetached() ? orderId & Long.MAX_VALUE : orderId;
    }

    /** Whether its order was open after it. */
    boolean leavesOpen()
    {
        if (orderId <= 0)
        {
            return false;
        }
        final int orderReport = behind(TERMS_OFFSET);
        return isOpen(body[(0 == lengthAt(orderReport) ? report() : fields(orderReport)) +
            ExecutionReportDecoder.ordStatusEncodingOffset()]);
    }

    static boolean isOpen(final byte status)
    {
        return OrdStatus.NEW.value() == status || OrdStatus.PARTIALLY_FILLED.value() == status;
    }

    long accountId()
    {
        return isMovement() ? (long)BODY_LONG.get(body, Long.BYTES) :
            reported(ExecutionReportDecoder.accountIdEncodingOffset());
    }

    long matchId()
    {
        return reported(ExecutionReportDecoder.matchIdEncodingOffset());
    }

    int instrumentId()
    {
        return 0 == orderId ? 0 :
            (int)EVENT_INT.get(body, report() + ExecutionReportDecoder.instrumentIdEncodingOffset());
    }

    int side()
    {
        return 0 == orderId ? 0 : body[report() + ExecutionReportDecoder.sideEncodingOffset()] & 0xFF;
    }

    /** The client's id that it gives its order; null where it gives none. */
    String newClOrdId()
    {
        final int at = newClOrdIdOffset();
        return 0 == at ? null : new String(body, at + 1, body[at], StandardCharsets.US_ASCII);
    }

    /** Where the body has the length of that id, and behind it the characters; 0 where it gives none. */
    int newClOrdIdOffset()
    {
        final boolean isFirst = isFirst();
        if (!isFirst && !is(ExecType.REPLACED))
        {
            return 0;
        }
        final int blockLength = (char)(int)EVENT_INT.get(body, report() - MessageHeaderDecoder.ENCODED_LENGTH);
        final int at = report() + blockLength;
        final int origAt = at + 1 + body[at];
        return 0 == body[at] ||
            !isFirst && Arrays.equals(body, at, origAt, body, origAt, origAt + 1 + body[origAt]) ? 0 : at;
    }

    /** The entry of the bracket whose exit it places; else 0. */
    long parentId()
    {
        return isFirst() && 0 != lengthAt(TERMS_OFFSET) ?
            ExecutionBody.decodeTerms(ExecutionBody.of(body).terms()).parentOrderId() : 0;
    }

    private long reported(final int fieldOffset)
    {
        return 0 == orderId ? 0 : (long)EVENT_LONG.get(body, report() + fieldOffset);
    }

    /** Where the report's fields begin. */
    private int report()
    {
        return fields(behind(behind(TERMS_OFFSET)));
    }

    // Each of a body's three events follows its length.
    private int lengthAt(final int offset)
    {
        return (short)BODY_SHORT.get(body, offset);
    }

    private int behind(final int offset)
    {
        return offset + Short.BYTES + lengthAt(offset);
    }

    private static int fields(final int offset)
    {
        return offset + Short.BYTES + MessageHeaderDecoder.ENCODED_LENGTH;
    }
}

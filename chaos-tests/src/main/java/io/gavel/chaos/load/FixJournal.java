package io.gavel.chaos.load;

import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import quickfix.FieldMap;
import quickfix.Message;
import quickfix.field.ClOrdID;
import quickfix.field.CumQty;
import quickfix.field.ExecID;
import quickfix.field.LeavesQty;
import quickfix.field.MsgType;
import quickfix.field.OrderID;
import quickfix.field.OrigClOrdID;

import java.math.BigDecimal;
import java.util.List;

/**
 * The application messages of one FIX initiator since the venue began.
 *
 * @param requests that its engine's message store holds as sent.
 * @param received that its engine handed over, in order.
 */
public record FixJournal(String trader, List<Request> requests, List<Received> received)
{
    /** An order, a cancel or a replace. An order's {@code origClOrdId} is empty. */
    public record Request(String clOrdId, String origClOrdId)
    {
        static Request of(final Message message)
        {
            return new Request(text(message, ClOrdID.FIELD), text(message, OrigClOrdID.FIELD));
        }
    }

    /** What happened to an order. A lot of the drills' instruments is one share. */
    public record Report(long eventSeq, ExecType execType, long orderId, long cumQtyLots, long leavesQtyLots)
    {
        public static Report of(final ExecutionReportDecoder event)
        {
            return new Report(
                event.eventSeq(), event.execType(), event.orderId(), event.cumQtyLots(), event.leavesQtyLots());
        }

        /** False for a refusal. */
        public boolean changesOrder()
        {
            return switch (execType)
            {
                case NEW, TRADE, CANCELED, REPLACED -> true;
                default -> false;
            };
        }
    }

    /**
     * One message of the gateway. Every OrderCancelReject counts as CANCEL_REJECTED.
     *
     * @param isAnswer false for a trade, and for a cancel that nobody asked for.
     */
    public record Received(String clOrdId, boolean isAnswer, Report report)
    {
        /** Of a refusal that is no fault of the trader or the venue. It counts as REJECTED. */
        static Received refusal(final Message message)
        {
            return new Received(text(message, ClOrdID.FIELD), true, new Report(0, ExecType.REJECTED, 0, 0, 0));
        }

        /** Fails where it is a message that a trader who makes no mistake should never get. */
        static Received of(final Message message)
        {
            final String clOrdId = text(message, ClOrdID.FIELD);
            if (MsgType.ORDER_CANCEL_REJECT.equals(text(message.getHeader(), MsgType.FIELD)))
            {
                return new Received(clOrdId, true, new Report(0, ExecType.CANCEL_REJECTED, 0, 0, 0));
            }
            final ExecType execType = switch (text(message, quickfix.field.ExecType.FIELD))
            {
                case "0" -> ExecType.NEW;
                case "1", "2", "F" -> ExecType.TRADE;
                case "4" -> ExecType.CANCELED;
                case "5" -> ExecType.REPLACED;
                default -> throw new IllegalStateException("expected news of an order");
            };
            final boolean isAnswer =
                execType == ExecType.CANCELED ? clOrdId.startsWith(FixTrader.CANCEL) : execType != ExecType.TRADE;
            return new Received(clOrdId, isAnswer, new Report(number(message, ExecID.FIELD), execType,
                number(message, OrderID.FIELD), number(message, CumQty.FIELD), number(message, LeavesQty.FIELD)));
        }
    }

    private static String text(final FieldMap fields, final int tag)
    {
        return fields.getOptionalString(tag).orElse("");
    }

    private static long number(final FieldMap fields, final int tag)
    {
        return new BigDecimal(text(fields, tag)).longValueExact();
    }
}

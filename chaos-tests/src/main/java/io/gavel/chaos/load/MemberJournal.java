package io.gavel.chaos.load;

import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import quickfix.FieldMap;
import quickfix.Message;
import quickfix.field.AvgPx;
import quickfix.field.ClOrdID;
import quickfix.field.CumQty;
import quickfix.field.ExecID;
import quickfix.field.LastPx;
import quickfix.field.LastQty;
import quickfix.field.LeavesQty;
import quickfix.field.MassCancelResponse;
import quickfix.field.MsgType;
import quickfix.field.OrderID;
import quickfix.field.OrigClOrdID;
import quickfix.field.PossDupFlag;
import quickfix.field.PossResend;
import quickfix.field.TargetSubID;

import java.math.BigDecimal;
import java.util.List;

/** What a {@link FixMember} has sent, and the application messages that its engine has handed over, each in order. */
public record MemberJournal(String name, int participantId, boolean isDropCopy, List<Request> requests,
    List<Heard> heard)
{
    /** The drills' instruments have a tick of 0.01, and a lot of one share. */
    public static final int PRICE_DECIMALS = 2;

    /** What a request asks for. */
    public enum Wish
    {
        ORDER, REPLACE, CANCEL, MASS_CANCEL,

        /** Something that the gateway or the venue has to refuse. */
        MISTAKE
    }

    /** What a message says. */
    public enum Meaning
    {
        CHANGE, REFUSAL, MASS_CANCELLED,

        /** Nothing that a member of a drill should ever get. */
        OTHER
    }

    /** {@code origClOrdId} and {@code desk} are empty where it has none. */
    public record Request(Wish wish, String clOrdId, String origClOrdId, String desk)
    {
    }

    /**
     * What happened to an order, as the venue's event and the member's report both say it.
     *
     * @param clOrdId the order's newest, and never that of a cancel.
     */
    public record Change(long execId, ExecType execType, long orderId, String clOrdId, Fill fill, long cumLots,
        long leavesLots)
    {
        /** Of a venue that was never restored, and has no shards. */
        public static Change of(final ExecutionReportDecoder event)
        {
            final Fill fill =
                ExecType.TRADE == event.execType() ? new Fill(event.lastPxTicks(), event.lastQtyLots()) : Fill.NONE;

            return new Change(event.eventSeq(), event.execType(), event.orderId(), ReceivedReport.clOrdId(event), fill,
                event.cumQtyLots(), event.leavesQtyLots());
        }

        private static Change of(final Message report, final ExecType execType)
        {
            final Fill fill = ExecType.TRADE != execType ? Fill.NONE : new Fill(
                decimal(report, LastPx.FIELD).movePointRight(PRICE_DECIMALS).longValueExact(),
                number(report, LastQty.FIELD));
            final boolean answersCancel = ExecType.CANCELED == execType && report.isSetField(OrigClOrdID.FIELD);

            return new Change(number(report, ExecID.FIELD), execType, number(report, OrderID.FIELD),
                text(report, answersCancel ? OrigClOrdID.FIELD : ClOrdID.FIELD), fill, number(report, CumQty.FIELD),
                number(report, LeavesQty.FIELD));
        }
    }

    /** One trade of an order. */
    public record Fill(long priceTicks, long lots)
    {
        public static final Fill NONE = new Fill(0, 0);
    }

    /**
     * One message.
     *
     * @param execId   empty where its type has none.
     * @param isMarked whether it has PossResend or PossDupFlag.
     * @param change   null unless that is its meaning. So is {@code avgPx}.
     */
    public record Heard(Meaning meaning, String clOrdId, String execId, String desk, boolean isMarked, Change change,
        BigDecimal avgPx)
    {
        static Heard of(final Message message)
        {
            final FieldMap header = message.getHeader();
            final ExecType execType = execType(message);
            final String clOrdId = text(message, ClOrdID.FIELD);
            final String execId = text(message, ExecID.FIELD);
            final String desk = text(header, TargetSubID.FIELD);
            final boolean isMarked =
                "Y".equals(text(header, PossResend.FIELD)) || "Y".equals(text(header, PossDupFlag.FIELD));
            if (null == execType)
            {
                return new Heard(otherMeaning(message), clOrdId, execId, desk, isMarked, null, null);
            }

            return new Heard(Meaning.CHANGE, clOrdId, execId, desk, isMarked,
                Change.of(message, execType), decimal(message, AvgPx.FIELD));
        }

        /** False for a trade, and for a cancel that does not name a request. */
        public boolean isAnswer()
        {
            if (Meaning.CHANGE != meaning)
            {
                return Meaning.OTHER != meaning;
            }

            return ExecType.CANCELED == change.execType ?
                !clOrdId.equals(change.clOrdId) : ExecType.TRADE != change.execType;
        }

        /** Null unless it changes an order. */
        private static ExecType execType(final Message message)
        {
            return switch (text(message, quickfix.field.ExecType.FIELD))
            {
                case "0" -> ExecType.NEW;
                case "1", "2", "F" -> ExecType.TRADE;
                case "4" -> ExecType.CANCELED;
                case "5" -> ExecType.REPLACED;
                default -> null;
            };
        }

        private static Meaning otherMeaning(final Message message)
        {
            return switch (text(message.getHeader(), MsgType.FIELD))
            {
                case MsgType.ORDER_CANCEL_REJECT -> Meaning.REFUSAL;
                case MsgType.ORDER_MASS_CANCEL_REPORT ->
                    "0".equals(text(message, MassCancelResponse.FIELD)) ? Meaning.REFUSAL : Meaning.MASS_CANCELLED;
                default -> "8".equals(text(message, quickfix.field.ExecType.FIELD)) ? Meaning.REFUSAL : Meaning.OTHER;
            };
        }
    }

    private static String text(final FieldMap fields, final int tag)
    {
        return fields.getOptionalString(tag).orElse("");
    }

    private static BigDecimal decimal(final FieldMap fields, final int tag)
    {
        return new BigDecimal(text(fields, tag));
    }

    private static long number(final FieldMap fields, final int tag)
    {
        return decimal(fields, tag).longValueExact();
    }
}

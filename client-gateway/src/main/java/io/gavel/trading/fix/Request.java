package io.gavel.trading.fix;

import io.gavel.client.ExecutionReport;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.Side;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.service.OrderId;
import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.field.Account;
import quickfix.field.ClOrdID;
import quickfix.field.MsgType;
import quickfix.field.OrderID;
import quickfix.field.OrigClOrdID;
import quickfix.field.OrigSendingTime;
import quickfix.field.PossDupFlag;
import quickfix.field.PossResend;
import quickfix.field.SendingTime;
import quickfix.field.Symbol;
import quickfix.field.TransactTime;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import quickfix.FieldConvertError;
import quickfix.InvalidMessage;
import quickfix.MessageUtils;
import quickfix.field.BeginString;
import quickfix.field.MsgSeqNum;

import static io.gavel.trading.fix.SessionDefinition.expect;

/**
 * A broker's message about orders, read in the venue's terms. An IllegalArgumentException says what is wrong with it.
 *
 * @param id        in the session's store.
 * @param route     of its answer.
 * @param isInDoubt whether an earlier connection may have read it, so that the venue may have executed it.
 */
record Request(long id, Message message, String type, Route route, boolean isInDoubt)
{
    static final String MARKET_ON_CLOSE = "5";
    static final String LIMIT_ON_CLOSE = "B";
    static final String POST_ONLY = "6";
    static final String NO_ID = "NONE";

    private static final List<String> FILLERS = List.of(NO_ID, "[N/A]", "NA", "*");
    private static final Pattern ORDER_ID = Pattern.compile("[1-9]\\d{0,17}");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");
    private static final Duration FRESH = Duration.ofMinutes(2);

    Request(final long id, final Message message, final boolean isInDoubt)
    {
        this(id, message, message.getHeader().getOptionalString(MsgType.FIELD).orElseThrow(), Route.backTo(message),
            isInDoubt);
    }

    /** One that an earlier connection has left in the store. */
    static Request stored(final long id, final String text)
    {
        try
        {
            final FixVersion version = FixVersion.of(MessageUtils.getStringField(text, BeginString.FIELD));
            return new Request(id, version.parse(text), true);
        }
        catch (final InvalidMessage e)
        {
            throw new IllegalStateException("the store has a request that can't be read", e);
        }
    }

    Request inDoubt(final boolean isSo)
    {
        return new Request(id, message, type, route, isSo);
    }

    int seqNum()
    {
        return (int)number(message.getHeader(), MsgSeqNum.FIELD, 0);
    }

    boolean is(final String other)
    {
        return type.equals(other);
    }

    boolean isQuestion()
    {
        return is(MsgType.ORDER_STATUS_REQUEST) || is(MsgType.ORDER_MASS_STATUS_REQUEST);
    }

    boolean isMass()
    {
        return is(MsgType.ORDER_MASS_CANCEL_REQUEST) || is(MsgType.ORDER_MASS_STATUS_REQUEST);
    }

    /** Whether it names an order beside its own ClOrdID. */
    boolean isAboutAnother()
    {
        return is(MsgType.ORDER_CANCEL_REQUEST) || is(MsgType.ORDER_CANCEL_REPLACE_REQUEST);
    }

    boolean isPossResend()
    {
        return message.getHeader().getOptionalString(PossResend.FIELD).filter("Y"::equals).isPresent();
    }

    /** Whether its sender says that it may have come before: his engine by PossDupFlag, or he by PossResend. */
    boolean isRepeat()
    {
        return isPossResend() || message.getHeader().getOptionalString(PossDupFlag.FIELD).equals(Optional.of("Y"));
    }

    boolean isFirstTry()
    {
        return !isInDoubt && !isRepeat();
    }

    boolean isResentByEngine()
    {
        return isRepeat() && !isPossResend();
    }

    /** When it was first sent, by the broker's clock. */
    Optional<Instant> firstSent()
    {
        if (!isRepeat() && !message.getHeader().isSetField(OrigSendingTime.FIELD))
        {
            return Optional.ofNullable(time(message.getHeader(), SendingTime.FIELD));
        }
        return Stream.of(time(message.getHeader(), SendingTime.FIELD), time(message.getHeader(), OrigSendingTime.FIELD),
            isPossResend() ? time(message, TransactTime.FIELD) : null).filter(Objects::nonNull).min(Instant::compareTo);
    }

    /**
     * After which the broker can't still mean it, by his clock. A cancel has none.
     *
     * @param patience for an order that is to trade at once.
     */
    Optional<Instant> deadline(final Duration patience)
    {
        if (is(MsgType.ORDER_CANCEL_REQUEST))
        {
            return Optional.empty();
        }
        final boolean isImmediate = is(MsgType.NEW_ORDER_SINGLE) && ("1".equals(text(Mapping.ORD_TYPE.tag)) ||
            "3".equals(text(Mapping.TIME_IN_FORCE.tag)) || "4".equals(text(Mapping.TIME_IN_FORCE.tag)));
        return firstSent().map(sent -> sent.plus(isImmediate ? patience : FRESH));
    }

    /** Engines fill a required tag with one of these where they have nothing to say. */
    static boolean isGiven(final String value)
    {
        return !FILLERS.contains(value);
    }

    Optional<String> given(final int tag)
    {
        return message.getOptionalString(tag).filter(Request::isGiven);
    }

    /** Null where it is left out, or undisclosed. */
    Side side()
    {
        return "7".equals(text(Mapping.SIDE.tag)) ? null : Mapping.SIDE.read(message);
    }

    /** Whether an order has the Symbol, Side and Account that this gives. */
    Predicate<OrderRecord> description()
    {
        final Side side = side();
        final long accountId = accountId();
        return order -> order.last().instrument() == null || (side == null || side == order.last().side()) &&
            (accountId == 0 || accountId == order.last().accountId()) &&
            given(Symbol.FIELD).map(order.last().symbol()::equals).orElse(true);
    }

    /** Null where the tag is not there. */
    String text(final int tag)
    {
        return message.getOptionalString(tag).orElse(null);
    }

    long accountId()
    {
        return number(message, Account.FIELD, 0);
    }

    /** The order that it is about. OrderID counts where it is one of the venue's. */
    OrderId target()
    {
        final String orderId = text(OrderID.FIELD);
        if (orderId != null && ORDER_ID.matcher(orderId).matches())
        {
            return OrderId.of(Long.parseLong(orderId));
        }
        final boolean isOwnId = is(MsgType.NEW_ORDER_SINGLE) || is(MsgType.ORDER_STATUS_REQUEST);
        return OrderId.ofClient(message.getOptionalString(isOwnId ? ClOrdID.FIELD : OrigClOrdID.FIELD).orElse(""));
    }

    /** Whether a report tells that this was done. */
    boolean isDoneBy(final ExecutionReport report)
    {
        return is(MsgType.ORDER_CANCEL_REQUEST) ? report.cancelReason() == CancelReason.REQUESTED :
            report.execType() == (is(MsgType.NEW_ORDER_SINGLE) ? ExecType.NEW : ExecType.REPLACED) &&
            report.clOrdId().equals(text(ClOrdID.FIELD)) && report.symbol().equals(text(Symbol.FIELD));
    }

    /** The symbol of a mass request, whose type is in this tag; null for all. */
    String scope(final int tag)
    {
        final boolean isAll = "7".equals(text(tag));
        expect(isAll || "1".equals(text(tag)) && text(Symbol.FIELD) != null,
            "expected " + tag + "=7 for all orders, or " + tag + "=1 with a Symbol");
        expect(!isAll || given(Symbol.FIELD).isEmpty(), "Symbol (55) does not go with " + tag + "=7: leave it out");
        return isAll ? null : text(Symbol.FIELD);
    }

    static Instant time(final FieldMap fields, final int tag)
    {
        try
        {
            return fields.isSetField(tag) ? FixTime.parse(fields.getString(tag)) : null;
        }
        catch (final FieldNotFound | FieldConvertError e)
        {
            throw new IllegalArgumentException("tag " + tag + ": expected a time as 20260130-21:00:00", e);
        }
    }

    static long number(final FieldMap fields, final int tag, final long otherwise)
    {
        return fields.getOptionalString(tag).map(text ->
        {
            if (!NUMBER.matcher(text).matches())
            {
                throw new IllegalArgumentException(tag + "=" + text + ": expected a number");
            }
            return Long.parseLong(text);
        }).orElse(otherwise);
    }
}

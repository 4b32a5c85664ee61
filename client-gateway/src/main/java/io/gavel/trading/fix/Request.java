package io.gavel.trading.fix;

import io.gavel.client.ExecutionReport;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.Side;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.service.OrderId;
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
record Request(long id, Incoming message, Route route, boolean isInDoubt)
{
    static final String MARKET_ON_CLOSE = "5";
    static final String LIMIT_ON_CLOSE = "B";
    static final String POST_ONLY = "6";
    static final String NO_ID = "NONE";

    private static final List<String> FILLERS = List.of(NO_ID, "[N/A]", "NA", "*");
    private static final int DIGITS_MAX = 18;
    private static final Duration FRESH = Duration.ofMinutes(2);

    Request(final long id, final Incoming message, final boolean isInDoubt)
    {
        this(id, message, Route.backTo(message), isInDoubt);
    }

    /** One that an earlier connection has left in the store. */
    static Request stored(final long id, final String text)
    {
        try
        {
            final FixVersion version = FixVersion.of(MessageUtils.getStringField(text, BeginString.FIELD));
            return new Request(id, Incoming.of(version.parse(text)), true);
        }
        catch (final InvalidMessage e)
        {
            throw new IllegalStateException("the store has a request that can't be read", e);
        }
    }

    Request inDoubt(final boolean isSo)
    {
        return new Request(id, message, route, isSo);
    }

    String type()
    {
        return message.type();
    }

    Fields body()
    {
        return message.body();
    }

    int seqNum()
    {
        return (int)number(message.header(), MsgSeqNum.FIELD, 0);
    }

    boolean is(final String other)
    {
        return type().equals(other);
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
        return "Y".equals(message.header().text(PossResend.FIELD));
    }

    /** Whether its sender says that it may have come before: his engine by PossDupFlag, or he by PossResend. */
    boolean isRepeat()
    {
        return isPossResend() || "Y".equals(message.header().text(PossDupFlag.FIELD));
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
        if (!isRepeat() && !message.header().has(OrigSendingTime.FIELD))
        {
            return Optional.ofNullable(time(message.header(), SendingTime.FIELD));
        }
        return Stream.of(time(message.header(), SendingTime.FIELD), time(message.header(), OrigSendingTime.FIELD),
            isPossResend() ? time(body(), TransactTime.FIELD) : null).filter(Objects::nonNull).min(Instant::compareTo);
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
        return body().find(tag).filter(Request::isGiven);
    }

    /** Null where it is left out, or undisclosed. */
    Side side()
    {
        return "7".equals(text(Mapping.SIDE.tag)) ? null : Mapping.SIDE.read(body());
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
        return body().text(tag);
    }

    long accountId()
    {
        return number(body(), Account.FIELD, 0);
    }

    /** The order that it is about. OrderID counts where it is one of the venue's. */
    OrderId target()
    {
        final String orderId = text(OrderID.FIELD);
        if (orderId != null && isNumber(orderId) && orderId.charAt(0) != '0')
        {
            return OrderId.of(Long.parseLong(orderId));
        }
        final boolean isOwnId = is(MsgType.NEW_ORDER_SINGLE) || is(MsgType.ORDER_STATUS_REQUEST);
        return OrderId.ofClient(body().text(isOwnId ? ClOrdID.FIELD : OrigClOrdID.FIELD, ""));
    }

    /** Whether a report tells that this was done. */
    boolean isDoneBy(final ExecutionReport report)
    {
        if (is(MsgType.ORDER_CANCEL_REQUEST))
        {
            return report.cancelReason() == CancelReason.REQUESTED;
        }
        // A SecurityID gets its Symbol only when the request is submitted.
        final boolean fitsSymbol = report.symbol().equals(text(Symbol.FIELD)) || SecurityIds.standsAlone(body());
        final ExecType wanted = is(MsgType.NEW_ORDER_SINGLE) ? ExecType.NEW : ExecType.REPLACED;
        return report.execType() == wanted && report.clOrdId().equals(text(ClOrdID.FIELD)) && fitsSymbol;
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

    static Instant time(final Fields fields, final int tag)
    {
        try
        {
            return fields.has(tag) ? FixTime.parse(fields.text(tag)) : null;
        }
        catch (final FieldConvertError e)
        {
            throw new IllegalArgumentException("tag " + tag + ": expected a time as 20260130-21:00:00", e);
        }
    }

    static long number(final Fields fields, final int tag, final long otherwise)
    {
        final String text = fields.text(tag);
        if (text != null && !isNumber(text))
        {
            throw new IllegalArgumentException(tag + "=" + text + ": expected a number");
        }
        return text == null ? otherwise : Long.parseLong(text);
    }

    private static boolean isNumber(final String text)
    {
        return text.length() <= DIGITS_MAX && PlainOrders.isDigits(text, 0, text.length());
    }
}

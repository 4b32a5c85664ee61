package io.gavel.trading.fix;

import io.gavel.client.ExecutionReport;
import io.gavel.client.NewOrder;
import io.gavel.client.ReplaceOrder;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.OrdType;
import io.gavel.schema.PostOnly;
import io.gavel.schema.RejectReason;
import io.gavel.schema.TimeInForce;
import io.gavel.trading.OrderId;
import io.gavel.trading.OrderRequest;
import io.gavel.venue.Listing;
import quickfix.FieldException;
import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.field.Account;
import quickfix.field.CashOrderQty;
import quickfix.field.ClOrdID;
import quickfix.field.DisplayQty;
import quickfix.field.ExecInst;
import quickfix.field.ExpireTime;
import quickfix.field.MaxFloor;
import quickfix.field.MinQty;
import quickfix.field.MsgType;
import quickfix.field.OrderID;
import quickfix.field.OrderQty;
import quickfix.field.OrigClOrdID;
import quickfix.field.PossResend;
import quickfix.field.Price;
import quickfix.field.SendingTime;
import quickfix.field.StopPx;
import quickfix.field.Symbol;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

import static io.gavel.trading.fix.SessionDefinition.expect;

/**
 * A broker's message about orders, read in the venue's terms. An IllegalArgumentException says what is wrong with it.
 *
 * @param id        in the session's store.
 * @param isInDoubt whether an earlier connection read it, so that the venue may have executed it.
 */
record Request(long id, Message message, boolean isInDoubt)
{
    static final String MARKET_ON_CLOSE = "5";
    static final String LIMIT_ON_CLOSE = "B";
    static final String POST_ONLY = "6";
    static final String NO_ID = "NONE";

    private static final int DECIMAL_LENGTH_MAX = 40;
    private static final Duration FRESH = Duration.ofMinutes(2);

    String type()
    {
        return message.getHeader().getOptionalString(MsgType.FIELD).orElseThrow();
    }

    boolean is(final String type)
    {
        return type.equals(type());
    }

    boolean isMass()
    {
        return is(MsgType.ORDER_MASS_CANCEL_REQUEST) || is(MsgType.ORDER_MASS_STATUS_REQUEST);
    }

    /** The venue's reason for refusing a request that could not be sent to it. */
    RejectReason fault(final Function<String, Listing> instruments)
    {
        RejectReason reason = RejectReason.INVALID_SIDE;
        try
        {
            Mapping.SIDE.read(message);
            if (is(MsgType.ORDER_SINGLE) || is(MsgType.ORDER_CANCEL_REPLACE_REQUEST))
            {
                reason = RejectReason.INVALID_ORD_TYPE;
                ordType();
                reason = RejectReason.INVALID_TIME_IN_FORCE;
                timeInForce();
                reason = RejectReason.UNKNOWN_INSTRUMENT;
                final Listing instrument = instruments.apply(String.valueOf(text(Symbol.FIELD)));
                reason = RejectReason.INVALID_QUANTITY;
                Optional.ofNullable(decimal(OrderQty.FIELD)).ifPresent(instrument::toLots);
                reason = RejectReason.INVALID_PRICE;
                Optional.ofNullable(decimal(Price.FIELD)).ifPresent(instrument::toTicks);
                reason = RejectReason.INVALID_STOP_PRICE;
                Optional.ofNullable(stopPrice()).ifPresent(instrument::toTicks);
            }
            return RejectReason.MALFORMED_COMMAND;
        }
        catch (final IllegalArgumentException | ArithmeticException e)
        {
            return reason;
        }
    }

    boolean isPossResend()
    {
        return message.getHeader().getOptionalString(PossResend.FIELD).filter("Y"::equals).isPresent();
    }

    /** Whether it has lain in the store for so long that the broker can't still mean it. */
    boolean isStale()
    {
        return isInDoubt && time(message.getHeader(), SendingTime.FIELD).plus(FRESH).isBefore(Instant.now());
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
        if (orderId != null && orderId.matches("[1-9]\\d{0,17}"))
        {
            return OrderId.of(Long.parseLong(orderId));
        }
        final boolean isOwnId = is(MsgType.ORDER_SINGLE) || is(MsgType.ORDER_STATUS_REQUEST);
        return OrderId.ofClient(message.getOptionalString(isOwnId ? ClOrdID.FIELD : OrigClOrdID.FIELD).orElse(""));
    }

    /** Whether a report tells that this was done. */
    boolean isDoneBy(final ExecutionReport report)
    {
        return is(MsgType.ORDER_CANCEL_REQUEST) ? report.cancelReason() == CancelReason.REQUESTED :
            report.execType() == (is(MsgType.ORDER_SINGLE) ? ExecType.NEW : ExecType.REPLACED) &&
            report.clOrdId().equals(text(ClOrdID.FIELD)) && report.symbol().equals(text(Symbol.FIELD));
    }

    /** The symbol of a mass request, whose type is in this tag; null for all. */
    String scope(final int tag)
    {
        final boolean isAll = "7".equals(text(tag));
        expect(isAll || "1".equals(text(tag)) && text(Symbol.FIELD) != null,
            "expected " + tag + "=7 for all orders, or " + tag + "=1 with a Symbol");
        return isAll ? null : text(Symbol.FIELD);
    }

    NewOrder newOrder()
    {
        final OrderRequest order = new OrderRequest();
        order.clOrdId = text(ClOrdID.FIELD);
        order.symbol = text(Symbol.FIELD);
        order.side = Mapping.SIDE.read(message);
        order.ordType = ordType();
        order.timeInForce = timeInForce();
        order.orderQty = decimal(OrderQty.FIELD);
        order.amount = decimal(CashOrderQty.FIELD);
        order.price = decimal(Price.FIELD);
        order.stopPrice = stopPrice();
        order.stopLimitPrice = decimal(UserTags.STOP_LIMIT_PX);
        order.trail = decimal(UserTags.TRAIL_PX);
        order.trailBps = message.getOptionalString(UserTags.TRAIL_BPS).map(Integer::valueOf).orElse(null);
        order.displayQty = displayQty();
        order.minQty = decimal(MinQty.FIELD);
        order.expireTime = time(message, ExpireTime.FIELD);
        order.selfTradePrevention = Mapping.SELF_TRADE_PREVENTION.read(message);
        order.selfTradeScope = Mapping.SELF_TRADE_SCOPE.read(message);
        order.takeProfitPrice = decimal(UserTags.TAKE_PROFIT_PX);
        order.stopLossPrice = decimal(UserTags.STOP_LOSS_PX);
        order.stopLossLimitPrice = decimal(UserTags.STOP_LOSS_LIMIT_PX);
        final String instruction = text(ExecInst.FIELD);
        expect(instruction == null || POST_ONLY.equals(instruction), "ExecInst: only 6, post only, is supported");
        order.postOnly = "Y".equals(text(UserTags.POST_ONLY_REPRICE)) ? PostOnly.REPRICE :
            instruction == null ? null : PostOnly.REJECT;
        return order.toNewOrder();
    }

    ReplaceOrder replace(final ExecutionReport order)
    {
        expect(order.symbol().equals(text(Symbol.FIELD)) && order.side() == Mapping.SIDE.read(message) &&
            (timeInForce() == null || timeInForce() == order.timeInForce()) &&
            (ordType() == order.ordType() || order.stopPriceTicks() != 0),
            "a replace can't change Symbol, Side, OrdType or TimeInForce");
        final OrderId id = target();
        return (id.clOrdId() == null ? ReplaceOrder.of(id.orderId()) : ReplaceOrder.ofClOrdId(id.clOrdId()))
            .symbol(order.symbol()).clOrdId(text(ClOrdID.FIELD)).price(decimal(Price.FIELD))
            .quantity(decimal(OrderQty.FIELD)).stopPrice(stopPrice()).expireTime(time(message, ExpireTime.FIELD))
            .displayQuantity(Objects.requireNonNullElse(displayQty(), BigDecimal.ZERO));
    }

    private OrdType ordType()
    {
        final OrdType type = switch (text(Mapping.ORD_TYPE.tag))
        {
            case MARKET_ON_CLOSE -> OrdType.MARKET;
            case LIMIT_ON_CLOSE -> OrdType.LIMIT;
            default -> Mapping.ORD_TYPE.read(message);
        };
        return type == OrdType.LIMIT && message.isSetField(UserTags.OCO_STOP_PX) ? OrdType.ONE_CANCELS_OTHER : type;
    }

    private TimeInForce timeInForce()
    {
        return List.of(MARKET_ON_CLOSE, LIMIT_ON_CLOSE).contains(text(Mapping.ORD_TYPE.tag)) ?
            TimeInForce.AT_THE_CLOSE : Mapping.TIME_IN_FORCE.read(message);
    }

    private BigDecimal stopPrice()
    {
        return decimal(message.isSetField(UserTags.OCO_STOP_PX) ? UserTags.OCO_STOP_PX : StopPx.FIELD);
    }

    private BigDecimal displayQty()
    {
        return decimal(message.isSetField(DisplayQty.FIELD) ? DisplayQty.FIELD : MaxFloor.FIELD);
    }

    private BigDecimal decimal(final int tag)
    {
        final String text = text(tag);
        // Dividing takes the square of the length.
        expect(text == null || text.length() <= DECIMAL_LENGTH_MAX, "expected numbers of at most 40 characters");
        return text == null ? null : new BigDecimal(text);
    }

    private static Instant time(final FieldMap fields, final int tag)
    {
        try
        {
            return fields.isSetField(tag) ? fields.getUtcTimeStamp(tag).toInstant(ZoneOffset.UTC) : null;
        }
        catch (final FieldNotFound | FieldException e)
        {
            throw new IllegalArgumentException("tag " + tag + ": expected a time as 20260130-21:00:00", e);
        }
    }

    static long number(final FieldMap fields, final int tag, final long otherwise)
    {
        return fields.getOptionalString(tag).map(text ->
        {
            expect(text.matches("\\d{1,18}"), tag + "=" + text + ": expected a number");
            return Long.parseLong(text);
        }).orElse(otherwise);
    }
}

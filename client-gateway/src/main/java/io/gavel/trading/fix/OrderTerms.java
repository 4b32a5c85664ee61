package io.gavel.trading.fix;

import io.gavel.candle.DayEnd;
import io.gavel.client.ExecutionReport;
import io.gavel.client.NewOrder;
import io.gavel.client.ReplaceOrder;
import io.gavel.schema.ExecType;
import io.gavel.schema.OrdType;
import io.gavel.schema.PostOnly;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SelfTradePrevention;
import io.gavel.schema.SelfTradeScope;
import io.gavel.schema.TimeInForce;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.service.Convention;
import io.gavel.trading.service.OrderId;
import io.gavel.trading.service.OrderRequest;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import quickfix.field.CashOrderQty;
import quickfix.field.ClOrdID;
import quickfix.field.Currency;
import quickfix.field.DisplayQty;
import quickfix.field.EffectiveTime;
import quickfix.field.ExecInst;
import quickfix.field.ExpireDate;
import quickfix.field.ExpireTime;
import quickfix.field.MaxFloor;
import quickfix.field.MinQty;
import quickfix.field.MsgType;
import quickfix.field.OrderQty;
import quickfix.field.Price;
import quickfix.field.SendingTime;
import quickfix.field.StopPx;
import quickfix.field.Symbol;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

import static io.gavel.trading.fix.SessionDefinition.expect;

/**
 * The terms of a NewOrderSingle or a replace, read for the venue. An IllegalArgumentException says what is wrong.
 *
 * @param instruments by symbol.
 * @param dayEnds     when the dates of an instrument change.
 */
record OrderTerms(Request request, Function<String, Listing> instruments, Function<Listing, DayEnd> dayEnds)
{
    private static final int DECIMAL_LENGTH_MAX = 40;
    private static final Set<String> TYPES_WITHOUT_PRICE = Set.of("1", "3", "J", Request.MARKET_ON_CLOSE);
    private static final Set<String> TYPES_WITHOUT_STOP =
        Set.of("1", "2", Request.MARKET_ON_CLOSE, Request.LIMIT_ON_CLOSE);
    private static final Set<String> TYPES_ON_CLOSE = Set.of(Request.MARKET_ON_CLOSE, Request.LIMIT_ON_CLOSE);
    private static final String ALL_OR_NONE = "G";
    // Each allows what the venue need not do, or forbids what it never does, such as to route or to adjust an order.
    private static final Set<String> USUAL_INSTRUCTIONS =
        Set.of("1", "5", "B", "E", "F", "H", "J", "N", "X", "g", "h", "n");

    /** The venue's reason for refusing a request that could not be sent to it. */
    RejectReason fault()
    {
        RejectReason reason = RejectReason.INVALID_SIDE;
        try
        {
            Mapping.SIDE.read(body());
            if (request.is(MsgType.NEW_ORDER_SINGLE) || request.is(MsgType.ORDER_CANCEL_REPLACE_REQUEST))
            {
                reason = RejectReason.INVALID_ORD_TYPE;
                ordType();
                reason = RejectReason.INVALID_TIME_IN_FORCE;
                timeInForce();
                reason = RejectReason.INVALID_POST_ONLY;
                postOnly();
                reason = RejectReason.INVALID_PARTIES;
                new PartyFields(body(), false).checked();
                reason = RejectReason.UNKNOWN_INSTRUMENT;
                final Listing instrument = instrument();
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

    /** The order without its account. The venue keeps the fee out of CashOrderQty. */
    NewOrder newOrder()
    {
        final OrderRequest order =
            new OrderRequest().following(Convention.AMOUNT_BEFORE_FEE, Convention.FUNDS_REQUIRED);
        order.clOrdId = text(ClOrdID.FIELD);
        order.symbol = text(Symbol.FIELD);
        order.side = Mapping.SIDE.read(body());
        order.ordType = ordType();
        order.timeInForce = timeInForce();
        order.orderQty = decimal(OrderQty.FIELD);
        order.amount = decimal(CashOrderQty.FIELD);
        order.price = decimal(Price.FIELD);
        order.stopPrice = stopPrice();
        order.stopLimitPrice = decimal(UserTags.STOP_LIMIT_PX);
        order.trail = decimal(UserTags.TRAIL_PX);
        order.trailBps = body().find(UserTags.TRAIL_BPS).map(Integer::valueOf).orElse(null);
        order.displayQty = displayQty(false);
        order.minQty = decimal(MinQty.FIELD);
        order.expireTime = expireTime();
        order.selfTradePrevention = Mapping.SELF_TRADE_PREVENTION.read(body());
        order.selfTradeScope = Mapping.SELF_TRADE_SCOPE.read(body());
        order.takeProfitPrice = decimal(UserTags.TAKE_PROFIT_PX);
        order.stopLossPrice = decimal(UserTags.STOP_LOSS_PX);
        order.stopLossLimitPrice = decimal(UserTags.STOP_LOSS_LIMIT_PX);
        order.postOnly = postOnly();
        checkCurrencyAndStart();
        return order.toNewOrder(instrument());
    }

    /** A term that is left out stays as it is. */
    ReplaceOrder replace(final OrderId id, final OrderRecord recorded)
    {
        final ExecutionReport order = recorded.last();
        expect(order.symbol().equals(text(Symbol.FIELD)) && order.side() == Mapping.SIDE.read(body()) &&
            (timeInForce() == null || timeInForce() == order.timeInForce()) && keepsTypeOf(order),
            "a replace can't change Symbol, Side, OrdType or TimeInForce");
        expect(request.accountId() == 0 || request.accountId() == order.accountId(),
            "a replace can't change Account (1)");
        final BigDecimal minQty = Objects.requireNonNullElse(recorded.terms().minQty(), BigDecimal.ZERO);
        expect(decimal(MinQty.FIELD) == null || decimal(MinQty.FIELD).compareTo(minQty) == 0,
            "a replace can't change MinQty (110)");
        checkCurrencyAndStart();
        // The broker counts without the trades that were taken back, and the venue with them.
        final BigDecimal quantity = decimal(OrderQty.FIELD);
        final boolean isIceberg = recorded.terms().displayQty() != null;
        final ReplaceOrder replace = id.toReplace().symbol(order.symbol()).clOrdId(text(ClOrdID.FIELD))
            .quantity(quantity == null ? null : quantity.add(order.instrument().quantity(recorded.reversed().lots())))
            .price(decimal(Price.FIELD)).stopPrice(stopPrice()).expireTime(expireTime())
            .displayQuantity(Objects.requireNonNullElse(displayQty(isIceberg), BigDecimal.ZERO));
        if (postOnly() != null && (recorded.terms().postOnly() == null ||
            body().has(UserTags.POST_ONLY_REPRICE) && postOnly() != recorded.terms().postOnly()))
        {
            replace.postOnly(postOnly());
        }
        final SelfTradePrevention prevention = Mapping.SELF_TRADE_PREVENTION.read(body());
        final SelfTradeScope scope = Mapping.SELF_TRADE_SCOPE.read(body());
        if (prevention != null || scope != null)
        {
            replace.selfTradePrevention(prevention, scope == null ? SelfTradeScope.ACCOUNT : scope);
        }
        return replace.endIfFilled();
    }

    /** A stop that has become a limit order may be called either. */
    private boolean keepsTypeOf(final ExecutionReport order)
    {
        final boolean isPair = order.ordType() == OrdType.ONE_CANCELS_OTHER;
        final boolean isWorking = order.execType() == ExecType.TRIGGERED || order.cumQtyLots() > 0;
        return ordType() == order.ordType() ||
            ordType() == OrdType.LIMIT && order.priceTicks() != 0 && (isPair || isWorking) ||
            ordType() == OrdType.ONE_CANCELS_OTHER && order.stopPriceTicks() != 0 && isWorking;
    }

    private void checkCurrencyAndStart()
    {
        final Listing instrument = instrument();
        final String currency = text(Currency.FIELD);
        if (currency != null)
        {
            expect(currency.equals(instrument.quote().symbol()) ||
                currency.equals(instrument.base().symbol()) && decimal(CashOrderQty.FIELD) == null,
                "Currency (15): expected " + instrument.quote().symbol());
        }
        final Instant start = Request.time(body(), EffectiveTime.FIELD);
        expect(start == null || !start.isAfter(Request.time(request.message().header(), SendingTime.FIELD)),
            "EffectiveTime (168) after SendingTime is not supported: send the order when it is to work");
    }

    private OrdType ordType()
    {
        final OrdType type = switch (text(Mapping.ORD_TYPE.tag))
        {
            case Request.MARKET_ON_CLOSE -> OrdType.MARKET;
            case Request.LIMIT_ON_CLOSE -> OrdType.LIMIT;
            default -> Mapping.ORD_TYPE.read(body());
        };
        return type == OrdType.LIMIT && body().has(UserTags.OCO_STOP_PX) ? OrdType.ONE_CANCELS_OTHER :
            type == OrdType.MARKET_IF_TOUCHED && decimal(Price.FIELD) != null ? OrdType.LIMIT_IF_TOUCHED : type;
    }

    private TimeInForce timeInForce()
    {
        final TimeInForce given = Mapping.TIME_IN_FORCE.read(body());
        if (!TYPES_ON_CLOSE.contains(text(Mapping.ORD_TYPE.tag)))
        {
            return given;
        }
        expect(given == null || given == TimeInForce.DAY || given == TimeInForce.AT_THE_CLOSE,
            "TimeInForce (59) does not go with an order on close: leave it out");
        return TimeInForce.AT_THE_CLOSE;
    }

    /** An ExpireDate is the last day on which the order can trade. */
    private Instant expireTime()
    {
        final String date = text(ExpireDate.FIELD);
        if (date == null)
        {
            return Request.time(body(), ExpireTime.FIELD);
        }
        expect(!body().has(ExpireTime.FIELD), "expected ExpireDate (432) or ExpireTime (126), not both");
        try
        {
            return dayEnds.apply(instrument()).end(LocalDate.parse(date, DateTimeFormatter.BASIC_ISO_DATE));
        }
        catch (final DateTimeParseException e)
        {
            throw new IllegalArgumentException("ExpireDate (432): expected a date as 20260130", e);
        }
    }

    private PostOnly postOnly()
    {
        PostOnly postOnly = null;
        final String instructions = text(ExecInst.FIELD);
        for (final String instruction : instructions == null ? List.<String>of() : List.of(instructions.split(" ")))
        {
            switch (instruction)
            {
                case Request.POST_ONLY -> postOnly = PostOnly.REJECT;
                case ALL_OR_NONE -> expect(timeInForce() == TimeInForce.FOK,
                    "ExecInst (18) G, all or none, is supported only with TimeInForce (59) 4");
                default -> expect(USUAL_INSTRUCTIONS.contains(instruction),
                    "ExecInst (18) " + instruction + " is not supported: leave it out");
            }
        }
        return "Y".equals(text(UserTags.POST_ONLY_REPRICE)) ? PostOnly.REPRICE : postOnly;
    }

    private BigDecimal stopPrice()
    {
        return either(UserTags.OCO_STOP_PX, StopPx.FIELD);
    }

    /** An order that shows all does not become an iceberg. One that is an iceberg stays one. */
    private BigDecimal displayQty(final boolean isIceberg)
    {
        final BigDecimal shown = either(DisplayQty.FIELD, MaxFloor.FIELD);
        expect(shown == null || shown.signum() != 0, "MaxFloor (111) or DisplayQty (1138) of 0: no order is hidden");
        final BigDecimal quantity = decimal(OrderQty.FIELD);
        if (shown == null || quantity == null || shown.compareTo(quantity) < 0)
        {
            return shown;
        }
        return isIceberg ? quantity : null;
    }

    /** The value of two tags that mean the same. */
    private BigDecimal either(final int tag, final int otherTag)
    {
        final BigDecimal value = decimal(tag);
        final BigDecimal other = decimal(otherTag);
        if (value != null && other != null && value.compareTo(other) != 0)
        {
            throw new IllegalArgumentException("the tags " + tag + " and " + otherTag + " differ: leave one out");
        }
        return value == null ? other : value;
    }

    /** Null also for a zero in a field that the order has no use for: some systems fill in every field. */
    private BigDecimal decimal(final int tag)
    {
        final BigDecimal value = decimal(body(), tag);
        return value != null && value.signum() == 0 && isUnused(tag) ? null : value;
    }

    private boolean isUnused(final int tag)
    {
        final String type = text(Mapping.ORD_TYPE.tag);
        return switch (tag)
        {
            case Price.FIELD -> TYPES_WITHOUT_PRICE.contains(type);
            case StopPx.FIELD -> TYPES_WITHOUT_STOP.contains(type) || body().has(UserTags.TRAIL_PX) ||
                body().has(UserTags.TRAIL_BPS);
            case OrderQty.FIELD -> request.is(MsgType.NEW_ORDER_SINGLE) && body().has(CashOrderQty.FIELD);
            case CashOrderQty.FIELD -> body().has(OrderQty.FIELD);
            case MinQty.FIELD -> request.is(MsgType.NEW_ORDER_SINGLE);
            default -> false;
        };
    }

    static BigDecimal decimal(final Fields fields, final int tag)
    {
        final String text = fields.text(tag);
        // Dividing takes the square of the length.
        expect(text == null || text.length() <= DECIMAL_LENGTH_MAX, "expected numbers of at most 40 characters");
        return text == null ? null : Asset.decimal(text, "tag " + tag);
    }

    private Listing instrument()
    {
        return instruments.apply(String.valueOf(text(Symbol.FIELD)));
    }

    private String text(final int tag)
    {
        return request.text(tag);
    }

    private Fields body()
    {
        return request.body();
    }
}

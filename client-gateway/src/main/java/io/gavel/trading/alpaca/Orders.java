package io.gavel.trading.alpaca;

import io.gavel.client.CancelOrder;
import io.gavel.schema.OrdType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.trading.alpaca.AlpacaId.Kind;
import io.gavel.trading.http.Errors;
import io.gavel.trading.http.RefusedRequest;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.service.Convention;
import io.gavel.trading.service.Lookups;
import io.gavel.trading.service.OrderChange;
import io.gavel.trading.service.OrderId;
import io.gavel.trading.service.OrderRequest;
import io.gavel.venue.Listing;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.gavel.http.ApiException.check;
import static io.gavel.trading.alpaca.AlpacaJson.name;
import static io.gavel.trading.alpaca.AlpacaJson.object;
import static io.gavel.trading.alpaca.AlpacaJson.unprocessable;

/** The endpoints under {@code /v2/orders}. */
final class Orders
{
    /** Each look at an order reads all its reports, so a chain of replaces has to end. */
    private static final int REPLACES_MAX = 1_000;
    /** Changes of the other leg that a replace may be overtaken by. */
    private static final int REPLACE_TRIES = 3;

    private Orders()
    {
    }

    static CompletableFuture<ObjectNode> place(final Caller caller, final Parameters body)
    {
        final RefusedRequest names = new RefusedRequest(LongIds.FIELD, "symbol", "side", "limit_price", "qty");

        return caller.trading().refusals().recording(
            caller.participantId(), () -> readAndSubmit(caller, body), failure -> names.of(failure, body::sent));
    }

    private static CompletableFuture<ObjectNode> readAndSubmit(final Caller caller, final Parameters body)
    {
        body.require("symbol", "side", "type", "time_in_force");
        final OrderRequest request = new OrderRequest();
        request.clOrdId = clientOrderId(body);
        request.symbol =
            Assets.find(caller.listings(), body.text("symbol")).map(Listing::symbol).orElse(body.text("symbol"));
        request.side = "buy".equals(body.choice("side", "buy", "sell")) ? Side.BUY : Side.SELL;
        request.orderQty = body.positive("qty");
        final String timeInForce = body.choice("time_in_force", "day", "gtc", "opg", "cls", "ioc", "fok");
        request.timeInForce = switch (timeInForce)
        {
            case "opg" -> TimeInForce.AT_THE_OPEN;
            case "cls" -> TimeInForce.AT_THE_CLOSE;
            default -> TimeInForce.valueOf(timeInForce.toUpperCase(Locale.ROOT));
        };
        final String orderClass = body.choice("order_class", "simple", "bracket", "oco", "oto");
        if (!"oco".equals(orderClass))
        {
            readType(body, request);
        }
        if (!"simple".equals(orderClass))
        {
            readLegs(body, orderClass, request);
        }
        check(null == request.orderQty ^ null == request.amount, "expected either qty or, at market, notional");
        // These two change nothing: the venue has no extended hours and no short sales.
        body.flag("extended_hours");
        body.choice("position_intent", Side.BUY == request.side ? "buy_to_open" : "sell_to_close");
        body.refuseOthers();
        return LongIds.keep(caller, body.text(LongIds.FIELD)).thenCompose(kept -> submit(caller, request));
    }

    /** Answers a new order as it was accepted, and one that is sent again as it stands. */
    static CompletableFuture<ObjectNode> submit(final Caller caller, final OrderRequest request)
    {
        request.accountId = caller.accountId();
        request.deadline = caller.deadline();
        request.following(Convention.AMOUNT_BEFORE_FEE, Convention.FUNDS_REQUIRED, Convention.STOP_MUST_WAIT);
        return caller.trading().place(caller.participantId(), request).thenCompose(placed -> placed.isRepeat() ?
            caller.read(history ->
            {
                final AlpacaOrder order = history.orderOfClient(request.clOrdId);
                // Who has cancelled an order knows that it was placed, so he means a new one.
                if (order.record.isWithdrawn())
                {
                    throw Errors.rejected(RejectReason.DUPLICATE_CL_ORD_ID);
                }
                return history.json(order, true);
            }) :
            caller.trading().execution(caller.participantId(), placed.acceptance()).thenApply(accepted ->
            {
                final OrderGroup group = new OrderGroup();
                group.apply(accepted.execution());
                return group.json(group.parent(), true);
            }));
    }

    static CompletableFuture<?> list(final Caller caller, final Parameters url)
    {
        return OrderList.of(caller, url).thenCompose(orders -> TrailingStops.update(caller, orders));
    }

    static CompletableFuture<ObjectNode> get(final Caller caller, final Parameters url)
    {
        final boolean isNested = "true".equals(url.choice("nested", "true", "false"));
        return caller.read(history -> history.json(history.order(url.text("id")), isNested))
            .thenCompose(order -> TrailingStops.update(caller, order));
    }

    static CompletableFuture<ObjectNode> getByClientId(final Caller caller, final Parameters url)
    {
        final String clientOrderId = clientOrderId(url.require("client_order_id"));
        final var absence = caller.lookups().absence(null);
        return caller.read(history -> history.json(history.orderOfClient(clientOrderId), true))
            .exceptionallyCompose(notFound ->
            {
                absence.get();
                return CompletableFuture.failedFuture(notFound);
            })
            .thenCompose(order -> TrailingStops.update(caller, order))
            // A gateway that has not placed the order may know only the alias.
            .thenApply(order -> clientOrderId.equals(order.get(LongIds.FIELD).asString()) ?
                order.put(LongIds.FIELD, url.text(LongIds.FIELD)) : order);
    }

    static CompletableFuture<ObjectNode> replace(final Caller caller, final String id, final Parameters body)
    {
        return LongIds.keep(caller, body.text(LongIds.FIELD))
            .thenCompose(kept -> replace(caller, id, body, REPLACE_TRIES));
    }

    /** Each replace renames the venue's order. So one that names it as it was read fails where another came first. */
    private static CompletableFuture<ObjectNode> replace(
        final Caller caller, final String id, final Parameters body, final int tries)
    {
        final String clientOrderId = clientOrderId(body);
        final AlpacaId named = AlpacaId.parse(id).orElseThrow(History::orderNotFound);
        return caller.group(named.number(), Lookups.NOW).thenCompose(group ->
        {
            final AlpacaOrder old = orderOf(group, named);
            final AlpacaOrder next = group.order(old.id.next());
            final boolean isSentAgain = null != next && clientOrderId.equals(next.clientOrderId);
            final OrderChange change = readChange(body, isSentAgain ? old : open(old), clientOrderId);
            if (isSentAgain)
            {
                check(isSame(body.positive("qty"), next.qty) && isSame(change.price(), next.limitPrice) &&
                    isSame(change.stopPrice(), next.stopPrice), "client_order_id must be unique");
                return CompletableFuture.completedFuture(group.json(next, true));
            }
            final String name = old.record.last().clOrdId();
            final OrderId asRead = name.isEmpty() ? OrderId.of(old.record.orderId()) : OrderId.ofClient(name);
            return caller.trading()
                .change(caller.participantId(), asRead, change, caller.deadline(), Convention.STOP_MUST_WAIT)
                .thenCompose(replaced -> caller.group(old.id.number(), replaced.eventSeq()))
                .thenApply(after -> after.json(after.newest(old.id.kind()), true))
                .exceptionallyCompose(failure -> tries > 1 && "UNKNOWN_ORDER".equals(Errors.of(failure).code()) ?
                    replace(caller, id, body, tries - 1) : CompletableFuture.failedFuture(failure));
        });
    }

    static CompletableFuture<Void> cancel(final Caller caller, final Parameters url)
    {
        final String id = url.text("id");
        // Only an order's reports tell which of the venue's orders a leg is.
        return AlpacaId.parse(id).filter(known -> AlpacaId.Kind.ORDER == known.kind())
            .map(known ->
            caller.trading().cancelIfStalled(caller.participantId(), () -> CancelOrder.of(known.number()), null))
            .orElse(CompletableFuture.completedFuture(false))
            .thenCompose(isDone -> isDone ? CompletableFuture.completedFuture(null) : findAndCancel(caller, id));
    }

    private static CompletableFuture<Void> findAndCancel(final Caller caller, final String id)
    {
        final AlpacaId named = AlpacaId.parse(id).orElseThrow(History::orderNotFound);
        return caller.group(named.number(), Lookups.NOW)
            .thenApply(group -> open(orderOf(group, named)).record.orderId())
            .thenCompose(orderId -> caller.trading().cancel(caller.participantId(), OrderId.of(orderId)))
            .thenApply(cancelled -> null);
    }

    static CompletableFuture<List<JsonNode>> cancelAll(final Caller caller)
    {
        return caller.cancelAll().thenCompose(cancelled -> caller
            .groups(cancelled.stream().map(OrderGroup::rootOf).collect(Collectors.toSet()), Lookups.NOW)
            .thenApply(groups -> cancelled.stream()
                .flatMap(record -> endedWith(record, groups.get(OrderGroup.rootOf(record)))).toList()));
    }

    /** Tells of the orders that the cancel of one of the venue's has ended. */
    private static Stream<JsonNode> endedWith(final OrderRecord cancelled, final OrderGroup group)
    {
        return group.orders().filter(order -> order.record.last().eventSeq() == cancelled.last().eventSeq())
            .map(order -> object().put("id", order.id.toString()).put("status", 200)
                .set("body", group.json(order, false)));
    }

    private static AlpacaOrder orderOf(final OrderGroup group, final AlpacaId id)
    {
        return Optional.ofNullable(group.order(id)).orElseThrow(History::orderNotFound);
    }

    private static void readType(final Parameters body, final OrderRequest request)
    {
        final String type = body.choice("type", "market", "limit", "stop", "stop_limit", "trailing_stop");
        request.price = type.endsWith("limit") ? body.require("limit_price").positive("limit_price") : null;
        request.stopPrice = type.startsWith("stop") ? body.require("stop_price").positive("stop_price") : null;
        request.amount = "market".equals(type) ? body.positive("notional") : null;
        if (!"trailing_stop".equals(type))
        {
            request.ordType = OrdType.valueOf(type.toUpperCase(Locale.ROOT));
            return;
        }
        request.ordType = OrdType.STOP;
        request.trail = body.positive("trail_price");
        final BigDecimal percent = body.positive("trail_percent");
        check(null == percent ^ null == request.trail, "expected either trail_price or trail_percent");
        if (null != percent)
        {
            check(percent.stripTrailingZeros().scale() <= 2 && percent.doubleValue() < 100,
                "trail_percent: expected 0.01 to 99.99, in steps of 0.01");
            request.trailBps = percent.movePointRight(2).intValueExact();
        }
    }

    private static void readLegs(final Parameters body, final String orderClass, final OrderRequest request)
    {
        body.choice("time_in_force", "day", "gtc");
        final boolean hasProfit = body.has("take_profit");
        final boolean hasLoss = body.has("stop_loss");
        check("oto".equals(orderClass) ? hasProfit != hasLoss : hasProfit && hasLoss,
            "bracket and oco need take_profit and stop_loss, oto needs one of them");
        final Parameters profit = hasProfit ? body.object("take_profit").require("limit_price") : null;
        final Parameters loss = hasLoss ? body.object("stop_loss").require("stop_price") : null;
        final BigDecimal limit = hasProfit ? profit.positive("limit_price") : null;
        final BigDecimal stop = hasLoss ? loss.positive("stop_price") : null;
        final BigDecimal stopLimit = hasLoss ? loss.positive("limit_price") : null;
        Stream.of(profit, loss).filter(Objects::nonNull).forEach(Parameters::refuseOthers);
        if ("oco".equals(orderClass))
        {
            body.choice("type", "limit");
            check(isSame(body.positive("limit_price"), limit), "limit_price: expected that of take_profit, or none");
            request.ordType = OrdType.ONE_CANCELS_OTHER;
            request.price = limit;
            request.stopPrice = stop;
            request.stopLimitPrice = stopLimit;
        }
        else
        {
            request.takeProfitPrice = limit;
            request.stopLossPrice = stop;
            request.stopLossLimitPrice = stopLimit;
        }
    }

    private static OrderChange readChange(final Parameters body, final AlpacaOrder old, final String clientOrderId)
    {
        check(!old.awaitsEntry(), "a leg can be replaced once its entry is filled");
        check(old.id.version() < REPLACES_MAX, "replaced " + REPLACES_MAX + " times: cancel it and place a new order");
        final BigDecimal qty = body.positive("qty");
        final BigDecimal limit = null == old.limitPrice ? null : body.positive("limit_price");
        final BigDecimal stop = null == old.stopPrice ? null : body.positive("stop_price");
        body.choice("time_in_force", old.timeInForce());
        body.refuseOthers();
        check(null != qty || null != limit || null != stop, "expected qty, limit_price or stop_price");
        // While a stop-loss is held, the limit of the venue's order is the take-profit's.
        final boolean isHeld =
            Kind.STOP_LOSS == old.id.kind() && OrdType.ONE_CANCELS_OTHER == old.record.last().ordType();
        check(!isHeld || isSame(limit, old.limitPrice) && !isSame(stop, old.stopPrice),
            "a held stop-loss needs another stop_price, and keeps its limit_price");
        final BigDecimal filledByOtherLeg = old.record.last().cumQty().subtract(old.filledQty);
        return new OrderChange(
            isHeld ? null : limit, null == qty ? null : qty.add(filledByOtherLeg), stop, null, null, clientOrderId);
    }

    private static AlpacaOrder open(final AlpacaOrder order)
    {
        if (!order.isOpen())
        {
            throw unprocessable("order is already in \"" + name(order.status) + "\" state");
        }
        return order;
    }

    private static boolean isSame(final BigDecimal asked, final BigDecimal actual)
    {
        return null == asked || 0 == asked.compareTo(actual);
    }

    private static String clientOrderId(final Parameters parameters)
    {
        return LongIds.clOrdId(parameters.text(LongIds.FIELD));
    }
}

package io.gavel.trading.alpaca;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gavel.schema.OrdType;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.trading.OrderChange;
import io.gavel.trading.OrderId;
import io.gavel.trading.OrderRequest;
import io.gavel.trading.alpaca.AlpacaId.Kind;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.RecordsQuery;
import io.gavel.trading.records.RecordsReader;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

import static io.gavel.trading.alpaca.AlpacaJson.name;
import static io.gavel.trading.alpaca.AlpacaJson.object;
import static io.gavel.trading.alpaca.AlpacaJson.unprocessable;
import static io.gavel.trading.alpaca.Parameters.check;

/** The endpoints under {@code /v2/orders}. */
final class Orders
{
    /** Each look at an order reads all its reports, so a chain of replaces has to end. */
    private static final int REPLACES_MAX = 1_000;

    private Orders()
    {
    }

    static CompletableFuture<ObjectNode> place(final Caller caller, final Parameters body)
    {
        body.require("symbol", "side", "type", "time_in_force");
        final OrderRequest request = new OrderRequest();
        request.clOrdId = clientOrderId(body);
        request.symbol =
            Assets.find(caller.service(), body.text("symbol")).map(Listing::symbol).orElse(body.text("symbol"));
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
        return submit(caller, request);
    }

    /** Answers the order as it was accepted, so a request that is sent again gets the same answer. */
    static CompletableFuture<ObjectNode> submit(final Caller caller, final OrderRequest request)
    {
        request.accountId = caller.accountId();
        return caller.service().place(caller.participantId(), request)
            .thenCompose(accepted -> caller.service().outcome(caller.participantId(), accepted))
            .thenApply(executions ->
            {
                final OrderGroup group = new OrderGroup();
                group.apply(executions.get(0));
                return group.json(group.parent(), true);
            });
    }

    static CompletableFuture<ObjectNode> get(final Caller caller, final Parameters url)
    {
        return caller.read(history -> history.json(history.order(url.text("id")), true));
    }

    static CompletableFuture<ObjectNode> getByClientId(final Caller caller, final Parameters url)
    {
        final String clientOrderId = clientOrderId(url.require("client_order_id"));
        return caller.read(history -> history.json(history.orderOfClient(clientOrderId), true));
    }

    static CompletableFuture<List<ObjectNode>> list(final Caller caller, final Parameters url)
    {
        final String status = url.choice("status", "open", "closed", "all");
        final String side = url.choice("side", "all", "buy", "sell");
        final List<String> classes = url.list("asset_class");
        final List<Listing> instruments = url.list("symbols").stream().distinct()
            .flatMap(symbol -> Assets.find(caller.service(), symbol).stream()).toList();
        final Predicate<AlpacaOrder> wanted = order ->
            ("all".equals(status) || "open".equals(status) == order.isOpen()) &&
            ("all".equals(side) || side.equals(order.side())) &&
            (!url.has("symbols") || instruments.contains(order.record.last().instrument())) &&
            (classes.isEmpty() || classes.contains("all") ||
                classes.contains(Assets.classOf(order.record.last().instrument())));
        final boolean isNested = url.flag("nested");
        final int limit = url.count("limit", 50, 500);
        final boolean isAscending = "asc".equals(url.choice("direction", "desc", "asc"));
        check(!url.has("after_order_id") || !url.has("before_order_id"), "give after_order_id or before_order_id");
        final boolean isForwards = url.has("after_order_id") || isAscending && !url.has("before_order_id");
        final String fromId = url.text(isForwards ? "after_order_id" : "before_order_id");

        return caller.read(history ->
        {
            final RecordsQuery query = history.query(url, isForwards)
                .instrument(1 == instruments.size() ? instruments.get(0).instrumentId() : 0);
            return inOrder(isForwards == isAscending,
                scan(history, "open".equals(status) ? query.open(true) : query, fromId, isForwards).filter(wanted)
                .filter(order ->
                {
                    final OrderGroup group = history.group(order.id.number());
                    return !(isNested && group.isLeg(order) && wanted.test(group.parent()));
                })
                .limit(limit).map(order -> history.json(order, isNested))).toList();
        });
    }

    static CompletableFuture<ObjectNode> replace(final Caller caller, final String id, final Parameters body)
    {
        final String clientOrderId = clientOrderId(body);
        return caller.read(history -> history.group(history.order(id).id.number())).thenCompose(group ->
        {
            final AlpacaOrder old = group.order(AlpacaId.parse(id).orElseThrow());
            final AlpacaOrder next = group.order(old.id.next());
            final boolean isSentAgain = null != next && clientOrderId.equals(next.clientOrderId);
            final OrderChange change = readChange(body, isSentAgain ? old : open(old), clientOrderId);
            if (isSentAgain)
            {
                check(isSame(body.positive("qty"), next.qty) && isSame(change.price(), next.limitPrice) &&
                    isSame(change.stopPrice(), next.stopPrice), "client_order_id must be unique");
            }
            final CompletableFuture<Long> replacedSeq = isSentAgain ?
                CompletableFuture.completedFuture(old.record.last().eventSeq()) : caller.service()
                .change(caller.participantId(), OrderId.of(old.record.orderId()), change)
                .thenApply(Execution::eventSeq);
            return replacedSeq.thenCompose(eventSeq -> caller.readAsOf(eventSeq,
                history -> history.json(history.group(old.id.number()).newest(old.id.kind()), true)));
        });
    }

    static CompletableFuture<Void> cancel(final Caller caller, final Parameters url)
    {
        return caller.read(history -> open(history.order(url.text("id"))).record.orderId())
            .thenCompose(orderId -> caller.service().cancel(caller.participantId(), OrderId.of(orderId)))
            .thenApply(cancelled -> null);
    }

    static CompletableFuture<List<JsonNode>> cancelAll(final Caller caller)
    {
        return caller.service().cancelAll(caller.participantId(), caller.accountId(), null)
            .thenCompose(cancelled -> caller.read(history -> cancelled.stream()
                .flatMap(record -> history.ordersOf(record)
                    .filter(order -> order.record.last().eventSeq() == record.last().eventSeq()))
                .<JsonNode>map(order -> object().put("id", order.id.toString()).put("status", 200)
                    .set("body", history.json(order, false)))
                .toList()));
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

    /** The orders of a query that follow the one with an id; all of them where the id is null. */
    private static Stream<AlpacaOrder> scan(
        final History history, final RecordsQuery query, final String fromId, final boolean isForwards)
    {
        final AlpacaOrder from = null == fromId ? null : history.order(fromId);
        if (null != from)
        {
            // Its order of the venue is read again, as that may have more versions and legs to list.
            query.from(from.record.placedNs(), history.placedSeq(from.record));
        }
        return history.scan(RecordsReader::orders, query).flatMap(record ->
        {
            final List<AlpacaOrder> orders = inOrder(isForwards, history.ordersOf(record)).toList();
            return orders.stream().skip(null == from ? 0 : orders.indexOf(from) + 1);
        });
    }

    private static <T> Stream<T> inOrder(final boolean isForwards, final Stream<T> items)
    {
        final Deque<T> ordered = new ArrayDeque<>();
        items.forEachOrdered(isForwards ? ordered::addLast : ordered::addFirst);
        return ordered.stream();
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
        final String id = parameters.text("client_order_id");
        check(null == id || id.matches("[!-~]{1,36}"),
            "client_order_id: expected at most 36 printable ASCII characters without spaces");
        return null == id ? UUID.randomUUID().toString() : id;
    }
}

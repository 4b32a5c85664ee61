package io.gavel.trading.binance;

import io.gavel.client.Account;
import io.gavel.client.ExecutionReport;
import io.gavel.client.TradingState;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.Liquidity;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.OrdType;
import io.gavel.schema.PostOnly;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.GivenIds;
import io.gavel.trading.records.Movement;
import io.gavel.trading.records.OrderRecord;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import static io.gavel.trading.binance.Wire.millis;
import static io.gavel.trading.binance.Wire.object;
import static io.gavel.trading.binance.Wire.padded;
import static io.gavel.trading.binance.Wire.with;

/** Writes instruments, orders, trades and accounts as Binance does. The entries are the ids of some OCOs' legs. */
record TradingAnswers(Symbols symbols, Map<GivenIds.Key, GivenIds.Entry> entries)
{
    TradingAnswers(final Symbols symbols)
    {
        this(symbols, Map.of());
    }

    LegIds legIds(final ExecutionReport report)
    {
        final GivenIds.Entry entry = entries.get(LegIds.key(report));
        return null == entry || null == entry.second() ?
            new LegIds(report.clOrdId(), report.clOrdId()) : new LegIds(entry.first(), entry.second());
    }

    Map<String, Object> symbol(final TradingState state)
    {
        final Listing listing = state.instrument();
        final int baseDecimals = listing.base().decimals();
        final int quoteDecimals = listing.quote().decimals();
        final BigDecimal tick = padded(listing.tick());
        final BigDecimal lot = padded(listing.lot());
        final Object[] lots =
            {"minQty", lot, "maxQty", padded(listing.quantity(OrderForm.ORDER_LOTS_MAX)), "stepSize", lot};
        final List<Object> filters = List.of(
            object("filterType", "PRICE_FILTER", "minPrice", tick,
                "maxPrice", padded(listing.price(OrderForm.PRICE_TICKS_MAX)), "tickSize", tick),
            with(object("filterType", "LOT_SIZE"), lots),
            with(object("filterType", "MARKET_LOT_SIZE"), lots),
            object("filterType", "MIN_NOTIONAL", "minNotional", padded(listing.tick().multiply(listing.lot())),
                "applyToMarket", false, "avgPriceMins", 0));
        return object("symbol", symbols.name(listing), "status", Symbols.status(state),
            "baseAsset", listing.base().symbol(), "baseAssetPrecision", baseDecimals,
            "quoteAsset", listing.quote().symbol(), "quotePrecision", quoteDecimals,
            "quoteAssetPrecision", quoteDecimals, "baseCommissionPrecision", baseDecimals,
            "quoteCommissionPrecision", quoteDecimals, "orderTypes", OrderForm.TYPES, "icebergAllowed", true,
            "ocoAllowed", true, "otoAllowed", false, "quoteOrderQtyMarketAllowed", true, "allowTrailingStop", true,
            "cancelReplaceAllowed", true, "amendAllowed", false, "isSpotTradingAllowed", true,
            "isMarginTradingAllowed", false, "filters", filters, "permissions", List.of("SPOT"),
            "permissionSets", List.of(List.of("SPOT")), "defaultSelfTradePreventionMode", "NONE",
            "allowedSelfTradePreventionModes", OrderForm.SELF_TRADE_MODES);
    }

    Map<String, Object> acknowledgement(final ExecutionReport report)
    {
        return with(ids(report), "orderListId", listId(report), "transactTime", millis(report.timeNs()));
    }

    Map<String, Object> order(final OrderRecord recorded)
    {
        final OrderRecord order = recorded.standing();
        final ExecutionReport last = order.last();
        return with(acknowledgement(last), "price", last.price(), "origQty", last.orderQty(),
            "executedQty", last.cumQty(), "cummulativeQuoteQty", cost(order),
            "origQuoteOrderQty", orZero(order.terms().amount()), "status", status(last),
            "timeInForce", timeInForce(last), "type", type(order), "side", last.side(), "stopPrice", last.stopPrice(),
            "icebergQty", orZero(order.terms().displayQty()), "time", millis(order.placedNs()),
            "updateTime", millis(last.timeNs()), "isWorking", isWorking(last),
            "workingTime", isWorking(last) ? millis(order.placedNs()) : -1);
    }

    /** The id of the cancel is null where it has none. */
    Map<String, Object> cancelled(final OrderRecord order, final String cancelId)
    {
        return cancelled(order(order), cancelId);
    }

    static Map<String, Object> cancelled(final Map<String, Object> order, final String cancelId)
    {
        final Object id = order.get("clientOrderId");
        return with(order, "origClientOrderId", id, "clientOrderId", null == cancelId ? id : cancelId);
    }

    Object orderList(final ExecutionReport first, final OrderRecord order)
    {
        return orderList(first, order, null);
    }

    /** The venue's one order as a list of two with the same id. The first report has both legs' prices. */
    Object orderList(final ExecutionReport first, final OrderRecord order, final String cancelId)
    {
        final List<Map<String, Object>> legs = legs(first, order);
        return object("orderListId", listId(first), "contingencyType", "OCO",
            "listStatusType", order.isOpen() ? "EXEC_STARTED" : "ALL_DONE",
            "listOrderStatus", order.isOpen() ? "EXECUTING" : "ALL_DONE", "listClientOrderId", first.clOrdId(),
            "transactionTime", millis(order.last().timeNs()), "symbol", symbols.name(first.instrument()),
            "orders", legs.stream().map(leg -> with(ids(first), "clientOrderId", leg.get("clientOrderId"))).toList(),
            "orderReports", legs.stream()
                .map(leg -> null != cancelId || order.isWithdrawn() ? cancelled(leg, cancelId) : leg).toList());
    }

    /** The stop and the limit of an OCO. */
    List<Map<String, Object>> legs(final ExecutionReport first, final OrderRecord order)
    {
        final LegIds legIds = legIds(order.last());
        final BigDecimal stopLimit = order.terms().stopLimitPrice();
        final Map<String, Object> stop = with(order(order), "clientOrderId", legIds.stop(),
            "type", null == stopLimit ? "STOP_LOSS" : "STOP_LOSS_LIMIT",
            "price", orZero(stopLimit), "stopPrice", first.stopPrice(), "orderListId", listId(first));
        final Map<String, Object> limit = with(order(order), "clientOrderId", legIds.limit(),
            "type", "LIMIT_MAKER", "price", first.price(), "stopPrice", "0", "orderListId", listId(first));
        // Fills are shown once, at the leg that is in force.
        final boolean isTriggered = OrdType.ONE_CANCELS_OTHER != order.last().ordType();
        final String idleStatus = isTriggered || OrdStatus.FILLED == order.last().ordStatus() ? "EXPIRED" :
            order.isOpen() ? "NEW" : status(order.last());
        with(isTriggered ? limit : stop,
            "executedQty", "0", "cummulativeQuoteQty", "0", "status", idleStatus, "isWorking", false);
        return List.of(stop, limit);
    }

    /** The trades among an order's reports, as they stand. */
    static List<Object> fills(final List<Execution> reports)
    {
        final Map<Long, Object> fills = new LinkedHashMap<>();
        for (final Execution each : reports)
        {
            final ExecutionReport report = each.report();
            if (ExecType.TRADE_CANCEL == report.execType())
            {
                fills.remove(report.matchId());
            }
            else if (ExecType.TRADE == report.execType() || ExecType.TRADE_CORRECT == report.execType())
            {
                fills.put(report.matchId(), with(amounts(report), "tradeId", report.matchId()));
            }
        }
        return List.copyOf(fills.values());
    }

    /** A trade as it was made, with the amounts that it has now. */
    Object trade(final ExecutionReport trade, final ExecutionReport now)
    {
        return with(amounts(now), "symbol", symbols.name(trade.instrument()), "id", trade.matchId(),
            "orderId", Wire.foldOrderId(trade.orderId()), "orderListId", listId(trade),
            "quoteQty", now.lastPx().multiply(now.lastQty()), "time", millis(trade.timeNs()),
            "isBuyer", Side.BUY == trade.side(), "isMaker", Liquidity.MAKER == trade.liquidity(), "isBestMatch", true);
    }

    /** The event of the user data stream; none for a report that Binance has no word for. */
    Optional<Object> executionReport(final Execution execution, final long nowMs)
    {
        final String type = switch (execution.report().execType())
        {
            case NEW, TRIGGERED -> "NEW";
            case TRADE -> "TRADE";
            case REPLACED, RESTATED -> "REPLACED";
            case CANCELED, EXPIRED -> CancelReason.SELF_TRADE == execution.report().cancelReason() ?
                "TRADE_PREVENTION" : status(execution.report());
            default -> null;
        };
        if (null == type)
        {
            return Optional.empty();
        }
        final OrderRecord order = execution.order().standing();
        final ExecutionReport report = order.last();
        final String clientId = legIds(report).inForce(report);
        final boolean isTrade = ExecType.TRADE == report.execType();
        final BigDecimal traded = isTrade ? report.lastQty() : BigDecimal.ZERO;
        return Optional.of(object("e", "executionReport", "E", nowMs,
            "s", symbols.name(report.instrument()), "c", clientId, "S", report.side(), "o", type(order),
            "f", timeInForce(report), "q", report.orderQty(), "p", report.price(), "P", report.stopPrice(),
            "F", orZero(order.terms().displayQty()), "g", listId(report),
            "C", "CANCELED".equals(type) ? clientId : "", "x", type, "X", status(report), "r", "NONE",
            "i", Wire.foldOrderId(report.orderId()), "l", traded, "z", report.cumQty(), "L", report.lastPx(),
            "n", report.fee(), "N", isTrade ? report.instrument().quote().symbol() : null, "T", millis(report.timeNs()),
            "t", isTrade ? report.matchId() : -1, "I", report.execId(), "w", order.isOpen() && isWorking(report),
            "m", Liquidity.MAKER == report.liquidity(), "M", isTrade, "O", millis(order.placedNs()), "Z", cost(order),
            "Y", traded.multiply(report.lastPx()), "Q", orZero(order.terms().amount())));
    }

    /** The event that tells all three ids of an OCO, at its beginning and its end. None where it has only one. */
    Optional<Object> listStatus(final ExecutionReport report, final long nowMs)
    {
        final boolean begins = ExecType.NEW == report.execType();
        final LegIds legIds = legIds(report);
        if (legIds.equals(new LegIds(report.clOrdId(), report.clOrdId())) || !begins && report.leavesQtyLots() > 0)
        {
            return Optional.empty();
        }
        final String symbol = symbols.name(report.instrument());
        final long id = Wire.foldOrderId(report.orderId());
        return Optional.of(object("e", "listStatus", "E", nowMs, "s", symbol, "g", id, "c", "OCO",
            "l", begins ? "EXEC_STARTED" : "ALL_DONE", "L", begins ? "EXECUTING" : "ALL_DONE", "r", "NONE",
            "C", report.clOrdId(), "T", millis(report.timeNs()),
            "O", Stream.of(legIds.stop(), legIds.limit()).map(leg -> object("s", symbol, "i", id, "c", leg)).toList()));
    }

    static Object dividend(final Movement paid)
    {
        return object("id", paid.eventId(), "tranId", paid.eventId(), "asset", paid.asset().symbol(),
            "amount", paid.amount(), "divTime", millis(paid.timeNs()),
            "enInfo", null == paid.share() ? "dividend" : paid.share().symbol() + " dividend");
    }

    static Object accountPosition(final List<Account.Balance> balances, final long nowMs)
    {
        return object("e", "outboundAccountPosition", "E", nowMs, "u", nowMs, "B", balances.stream()
            .map(each -> object("a", each.asset().symbol(), "f", each.available(), "l", each.held())).toList());
    }

    private Map<String, Object> ids(final ExecutionReport report)
    {
        return object("symbol", symbols.name(report.instrument()), "orderId", Wire.foldOrderId(report.orderId()),
            "clientOrderId", legIds(report).inForce(report));
    }

    private static Map<String, Object> amounts(final ExecutionReport trade)
    {
        return object("price", trade.lastPx(), "qty", trade.lastQty(), "commission", trade.fee(),
            "commissionAsset", trade.instrument().quote().symbol());
    }

    private static long listId(final ExecutionReport report)
    {
        return OrdType.ONE_CANCELS_OTHER == report.ordType() ? Wire.foldOrderId(report.orderId()) : -1;
    }

    /** Binance calls an order cancelled only where somebody asked for that. */
    private static String status(final ExecutionReport report)
    {
        return OrdStatus.CANCELED != report.ordStatus() ? report.ordStatus().name() : switch (report.cancelReason())
        {
            case NONE, REQUESTED, MASS_CANCEL, KILL_SWITCH, DISCONNECTED, DEAD_MAN -> "CANCELED";
            case SELF_TRADE -> "EXPIRED_IN_MATCH";
            default -> "EXPIRED";
        };
    }

    private static String type(final OrderRecord order)
    {
        final PostOnly postOnly = order.terms().postOnly();
        return switch (order.last().ordType())
        {
            case MARKET -> "MARKET";
            case STOP -> "STOP_LOSS";
            case STOP_LIMIT -> "STOP_LOSS_LIMIT";
            case MARKET_IF_TOUCHED -> "TAKE_PROFIT";
            case LIMIT_IF_TOUCHED -> "TAKE_PROFIT_LIMIT";
            default -> PostOnly.REJECT == postOnly || PostOnly.REPRICE == postOnly ? "LIMIT_MAKER" : "LIMIT";
        };
    }

    private static TimeInForce timeInForce(final ExecutionReport report)
    {
        final TimeInForce own = report.timeInForce();
        return TimeInForce.IOC == own || TimeInForce.FOK == own ? own : TimeInForce.GTC;
    }

    /** False for a stop that waits. */
    private static boolean isWorking(final ExecutionReport report)
    {
        return switch (report.ordType())
        {
            case STOP, STOP_LIMIT, MARKET_IF_TOUCHED, LIMIT_IF_TOUCHED ->
                ExecType.TRIGGERED == report.execType() || report.cumQtyLots() > 0;
            default -> true;
        };
    }

    /** Below 0 where it is not known, as at Binance. */
    private static BigDecimal cost(final OrderRecord order)
    {
        return order.isCostKnown() ? order.cost() : BigDecimal.ONE.negate();
    }

    private static BigDecimal orZero(final BigDecimal value)
    {
        return null == value ? BigDecimal.ZERO : value;
    }
}

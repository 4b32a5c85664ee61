package io.gavel.trading.v1;

import io.gavel.client.Account;
import io.gavel.client.ExecutionReport;
import io.gavel.client.FeeRates;
import io.gavel.client.FeeStanding;
import io.gavel.client.TradingState;
import io.gavel.client.TradingStates;
import io.gavel.client.WorthLimit;
import io.gavel.client.WorthUse;
import io.gavel.schema.Scope;
import io.gavel.trading.keys.Key;
import io.gavel.trading.records.Attributed;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.Movement;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.records.RecordsReader;
import io.gavel.trading.records.Terms;
import io.gavel.venue.OrderParties;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The JSON objects of the API. What is absent is left out; numbers that may exceed 2^53 are text. */
public final class Documents
{
    private Documents()
    {
    }

    /** The private stream's message about a report, without the order's parties. */
    public static Map<String, Object> message(final Execution execution)
    {
        return message(new Attributed(execution));
    }

    static Map<String, Object> message(final Attributed attributed)
    {
        final Execution execution = attributed.execution();
        return of("type", "execution", "seq", execution.eventId(), "execution", execution(attributed),
            "order", execution.order() == null ? null : order(attributed));
    }

    /** The private stream's message about the movements of one event. */
    public static Map<String, Object> message(final List<Movement> movements)
    {
        return of("type", "transfer", "seq", movements.get(0).eventId(),
            "transfers", movements.stream().map(Documents::transfer).toList());
    }

    static Map<String, Object> order(final Attributed newest)
    {
        return order(newest.order(), newest.parties());
    }

    static Map<String, Object> order(final OrderRecord order, final OrderParties parties)
    {
        final ExecutionReport last = order.last();
        final Terms terms = order.terms();
        return of("orderId", text(last.orderId()), "clOrdId", last.clOrdId(), "accountId", last.accountId(),
            "symbol", last.symbol(), "side", last.side(), "ordType", last.ordType(), "timeInForce", last.timeInForce(),
            "price", last.priceTicks() == 0 ? null : last.price(),
            "stopPrice", last.stopPriceTicks() == 0 ? null : last.stopPrice(),
            "orderQty", last.orderQty(), "cumQty", last.cumQty(), "leavesQty", last.leavesQty(),
            "avgPx", order.averagePrice(), "cost", order.cost(), "fee", order.fee(),
            "ordStatus", last.ordStatus(), "rejectReason", last.rejectReason(), "cancelReason", last.cancelReason(),
            "placedNs", text(order.placedNs()), "timeNs", text(last.timeNs()), "eventSeq", last.eventSeq(),
            "amount", terms.amount(), "stopLimitPrice", terms.stopLimitPrice(), "trail", terms.trail(),
            "trailBps", terms.trailBps(), "displayQty", terms.displayQty(), "minQty", terms.minQty(),
            "expireTime", terms.expireTime(), "postOnly", terms.postOnly(),
            "takeProfitPrice", terms.takeProfitPrice(), "stopLossPrice", terms.stopLossPrice(),
            "stopLossLimitPrice", terms.stopLossLimitPrice(), "parentOrderId", text(terms.parentOrderId()),
            "parties", parties(parties));
    }

    static Map<String, Object> execution(final Attributed attributed)
    {
        final Execution execution = attributed.execution();
        final ExecutionReport report = execution.report();
        final Map<String, Object> document = of("eventSeq", report.eventSeq(), "timeNs", text(report.timeNs()),
            "execType", report.execType(), "orderId", text(report.orderId()), "clOrdId", report.clOrdId(),
            "accountId", report.accountId(), "symbol", report.symbol(), "side", report.side(),
            "execId", report.epoch() == 0 ? null : report.execId(), "parties", parties(attributed.parties()));
        if (report.matchId() != 0)
        {
            document.putAll(of("matchId", report.matchId(), "lastPx", report.lastPx(), "lastQty", report.lastQty(),
                "fee", report.fee(), "feeAsset", report.instrument().quote().symbol(), "liquidity", report.liquidity(),
                "baseBalance", execution.baseBalance(), "quoteBalance", execution.quoteBalance()));
        }
        return document;
    }

    private static Map<String, ?> parties(final OrderParties parties)
    {
        return parties.isEmpty() ? null : parties.fields();
    }

    // A rejected order may name an instrument that does not exist.
    static Integer assetId(final ExecutionReport report)
    {
        return report.instrument() == null ? null : report.instrument().base().assetId();
    }

    static Map<String, Object> transfer(final Movement movement)
    {
        return of("eventSeq", movement.eventSeq(), "timeNs", text(movement.timeNs()), "kind", movement.kind(),
            "accountId", movement.accountId(), "asset", movement.asset().symbol(), "amount", movement.amount(),
            "balance", movement.balance(),
            "otherAccountId", movement.otherAccountId() == 0 ? null : movement.otherAccountId(),
            "corporateAction", movement.corporateAction());
    }

    static Map<String, Object> account(final Account account)
    {
        return of("accountId", account.accountId(), "status", account.status(), "killed", account.isKilled(),
            "balances", account.balances().stream().map(balance -> of("asset", balance.asset().symbol(),
                "balance", balance.balance(), "held", balance.held(), "available", balance.available(),
                "debt", balance.debt().signum() == 0 ? null : balance.debt())).toList());
    }

    /** The rates of each class that has instruments. */
    static Map<String, Object> fees(
        final List<FeeRates> byClass, final TradingStates states, final Optional<FeeStanding> standing)
    {
        final Map<Integer, List<String>> symbols = states.instruments().stream().collect(Collectors.groupingBy(
            TradingState::feeClass, TreeMap::new,
            Collectors.mapping(state -> state.instrument().symbol(), Collectors.toList())));
        return of("rates", symbols.keySet().stream().map(byClass::get).map(rates -> of("feeClass", rates.feeClass(),
            "symbols", symbols.get(rates.feeClass()), "makerRate", share(rates.makerRate()),
            "makerRebateRate", share(rates.makerRebateRate()), "takerRate", share(rates.takerRate()),
            "auctionRate", share(rates.auctionRate()))).toList(),
            "tier", standing.map(own -> of("level", own.tier(), "asset", own.asset().symbol(),
            "volume", own.volume(), "nextVolume", own.nextTierVolume())).orElse(null));
    }

    static Map<String, Object> worthLimit(final WorthUse use)
    {
        final WorthLimit limit = use.limit();
        return of("limitType", limit.type(), "accountId", Scope.ACCOUNT == limit.scope() ? limit.ownerId() : null,
            "asset", limit.asset(), "value", limit.amount(), "used", use.used(), "complete", use.isComplete(),
            "shares", 1 == use.shares().size() ? null : use.shares().stream()
            .map(share -> of("value", share.amount(), "used", share.used(), "blocked", share.isBlocked())).toList());
    }

    // The venue's rates are millionths.
    private static BigDecimal share(final int rate)
    {
        return BigDecimal.valueOf(rate, 6);
    }

    static Map<String, Object> key(final Key key, final String secret)
    {
        return of("keyId", key.keyId(), "kind", key.kind(), "rights", key.rights(),
            "mayWithdraw", key.mayWithdraw() ? Boolean.TRUE : null, "expireTime", key.expireTime(),
            "addresses", key.addresses(), "secret", secret);
    }

    static <T> Map<String, Object> page(
        final String name, final RecordsReader.Page<T> page, final Function<T, ?> document)
    {
        return of(name, page.rows().stream().map(document).toList(), "next", Objects.toString(page.next(), null));
    }

    static <T> CompletableFuture<?> list(
        final String name, final Function<T, ?> document, final CompletableFuture<List<T>> rows)
    {
        return rows.thenApply(all -> Map.of(name, all.stream().map(document).toList()));
    }

    static String text(final long number)
    {
        return number == 0 ? null : Long.toString(number);
    }

    /** An object of names and values in turn. */
    static Map<String, Object> of(final Object... fields)
    {
        final Map<String, Object> document = new LinkedHashMap<>(fields.length);
        for (int i = 0; i < fields.length; i += 2)
        {
            final Object value = fields[i + 1];
            if (value instanceof Enum<?> constant)
            {
                // As text, since Jackson remembers the serializers of only eight classes of a map's values.
                if (!"NULL_VAL".equals(constant.name()))
                {
                    document.put((String)fields[i], constant.name());
                }
            }
            else if (value != null)
            {
                document.put((String)fields[i], value);
            }
        }
        return document;
    }
}

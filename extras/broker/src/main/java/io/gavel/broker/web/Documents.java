package io.gavel.broker.web;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.gavel.broker.Broker;
import io.gavel.broker.Entry;
import io.gavel.broker.FormerSymbol;
import io.gavel.broker.Instrument;
import io.gavel.broker.LedgerAsset;
import io.gavel.broker.Order;
import io.gavel.broker.OrderRequest;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What a customer sees of the broker's records: nothing of the omnibus accounts or of other customers. */
final class Documents
{
    private Documents()
    {
    }

    record Holding(String asset, BigDecimal balance, BigDecimal held, BigDecimal available, BigDecimal debt)
    {
        static List<Holding> of(final Broker broker, final long account)
        {
            final Map<String, BigDecimal> debts = broker.debts(account);

            return broker.balances(account).stream().map(each -> new Holding(each.asset(), each.balance(), each.held(),
                each.available(), debts.getOrDefault(each.asset(), BigDecimal.ZERO))).toList();
        }
    }

    record OrderState(
        long orderId, Instant placedAt, @JsonUnwrapped OrderRequest terms, Order.Status status, String reason,
        @JsonUnwrapped Order.Progress progress)
    {
        static OrderState of(final Order order)
        {
            return new OrderState(
                order.orderId(), order.placedAt(), order.terms(), order.status(), order.reason(), order.progress());
        }
    }

    record LedgerLine(
        long entryId, Instant time, Entry.Kind kind, String asset, BigDecimal amount, BigDecimal balance, long orderId)
    {
        static LedgerLine of(final Entry entry)
        {
            return new LedgerLine(entry.entryId(), entry.time(), entry.kind(), entry.asset(), entry.amount(),
                entry.balance(), entry.orderId());
        }
    }

    record Asset(@JsonUnwrapped LedgerAsset asset, List<Former> formerSymbols)
    {
        record Former(String symbol, Instant until)
        {
        }

        static List<Asset> of(final List<LedgerAsset> assets, final List<FormerSymbol> symbols)
        {
            final Map<Long, List<Former>> byAsset = symbols.stream().collect(Collectors.groupingBy(
                FormerSymbol::assetId,
                Collectors.mapping(each -> new Former(each.symbol(), each.until()), Collectors.toList())));
            return assets.stream().map(each -> new Asset(each, byAsset.getOrDefault(each.assetId(), List.of())))
                .toList();
        }
    }

    record Listing(String symbol, String base, String quote, BigDecimal tick, BigDecimal lot)
    {
        static Listing of(final Instrument each)
        {
            return new Listing(each.symbol(), each.base(), each.quote(), each.tick(), each.lot());
        }
    }
}

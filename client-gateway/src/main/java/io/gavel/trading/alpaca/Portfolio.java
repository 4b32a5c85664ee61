package io.gavel.trading.alpaca;

import io.gavel.client.Account;
import io.gavel.client.TradingState;
import io.gavel.http.ApiException;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.OrdType;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.trading.alpaca.AlpacaId.Kind;
import io.gavel.trading.http.Errors;
import io.gavel.trading.http.TradingJson;
import io.gavel.trading.records.Position;
import io.gavel.trading.service.OrderRequest;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

import static io.gavel.http.ApiException.check;
import static io.gavel.trading.alpaca.AlpacaJson.decimal;
import static io.gavel.trading.alpaca.AlpacaJson.notFound;
import static io.gavel.trading.alpaca.AlpacaJson.object;
import static io.gavel.trading.alpaca.AlpacaJson.quotient;

/** The endpoints {@code /v2/account} and {@code /v2/positions}: the balances of a cash account, at the last prices. */
final class Portfolio
{
    private Portfolio()
    {
    }

    /** A balance, and the instrument in which it is valued and sold. */
    private record Holding(TradingState state, Account.Balance balance)
    {
        BigDecimal price()
        {
            return 0 == state.lastPriceTicks() ? state.referencePrice() : state.lastPrice();
        }

        BigDecimal value()
        {
            return price().multiply(balance.balance());
        }

        /** Alpaca writes a pair without its slash here. */
        String symbol()
        {
            return Assets.compact(state.instrument());
        }
    }

    static CompletableFuture<ObjectNode> account(final Caller caller)
    {
        return accountAlone(caller).thenCombine(caller.trading().isKilled(caller.participantId()),
            (json, isKilled) -> isKilled ? json.put("trading_blocked", true) : json);
    }

    /** Without the kill switches of the participant and of the market. */
    private static CompletableFuture<ObjectNode> accountAlone(final Caller caller)
    {
        final String currency = Assets.currency(caller.listings());
        return read(caller, null, (account, holdings) ->
        {
            final Account.Balance cash = account.balance(currency);
            final BigDecimal value = holdings.stream()
                .filter(each -> currency.equals(each.state().instrument().quote().symbol()))
                .map(Holding::value).reduce(BigDecimal.ZERO, BigDecimal::add);
            final String equity = decimal(cash.balance().subtract(cash.debt()).add(value));
            final String free = decimal(cash.available());
            final boolean isBlocked = AccountStatus.VERIFIED != account.status();
            final String status = switch (account.status())
            {
                case VERIFIED -> "ACTIVE";
                case PENDING -> "APPROVAL_PENDING";
                case CLOSED -> "ACCOUNT_CLOSED";
                default -> "INACTIVE";
            };
            return object().put("id", Kind.ACCOUNT.of(account.accountId()).toString())
                .put("account_number", Long.toString(account.accountId()))
                .put("status", status).put("crypto_status", status).put("currency", currency)
                .put("cash", decimal(cash.balance())).put("equity", equity).put("portfolio_value", equity)
                .put("buying_power", free).put("regt_buying_power", free).put("non_marginable_buying_power", free)
                .put("long_market_value", decimal(value)).put("position_market_value", decimal(value))
                .put("short_market_value", "0").put("initial_margin", "0").put("maintenance_margin", "0")
                .put("accrued_fees", "0").put("multiplier", "1").put("shorting_enabled", false)
                .put("pattern_day_trader", false).put("account_blocked", isBlocked)
                .put("trading_blocked", isBlocked || account.isKilled());
        });
    }

    static CompletableFuture<List<ObjectNode>> positions(final Caller caller)
    {
        return holdings(caller).thenCombine(bought(caller),
            (holdings, bought) -> holdings.stream().map(each -> json(each, bought)).toList());
    }

    static CompletableFuture<ObjectNode> position(final Caller caller, final Parameters url)
    {
        return holding(caller, url).thenCombine(bought(caller), Portfolio::json);
    }

    static CompletableFuture<ObjectNode> close(final Caller caller, final Parameters url)
    {
        final BigDecimal qty = url.positive("qty");
        final BigDecimal percentage = url.positive("percentage");
        final BigDecimal share = null == percentage ? BigDecimal.ONE : percentage.movePointLeft(2);
        check(null == qty || null == percentage, "expected either qty or percentage");
        check(share.compareTo(BigDecimal.ONE) <= 0, "percentage: expected at most 100");
        return holding(caller, url)
            .thenCompose(holding -> sell(caller, holding, null == qty ? wholeLots(holding, share) : qty));
    }

    /** Sells one position after the other; one that fails is told in its row, and does not stop the rest. */
    static CompletableFuture<ArrayNode> closeAll(final Caller caller, final Parameters url)
    {
        final CompletableFuture<?> freed =
            url.flag("cancel_orders") ? caller.cancelAll() : CompletableFuture.completedFuture(null);
        return freed.thenCompose(cancelled -> holdings(caller)).thenCompose(holdings ->
        {
            final ArrayNode rows = TradingJson.MAPPER.createArrayNode();
            CompletableFuture<ArrayNode> sold = CompletableFuture.completedFuture(rows);
            for (final Holding holding : holdings)
            {
                sold = sold.thenCompose(before -> sell(caller, holding, wholeLots(holding, BigDecimal.ONE)))
                    .handle((order, failure) ->
                    {
                        final ApiException error = null == failure ? null : AlpacaJson.ofCommand(Errors.of(failure));
                        rows.addObject().put("symbol", holding.symbol())
                            .put("status", null == error ? 200 : AlpacaJson.status(error))
                            .set("body", null == error ? order : AlpacaJson.error(error));
                        return rows;
                    });
            }
            return sold;
        });
    }

    private static BigDecimal wholeLots(final Holding holding, final BigDecimal share)
    {
        final BigDecimal lot = holding.state().instrument().lot();
        return holding.balance().balance().multiply(share).divide(lot, 0, RoundingMode.DOWN).multiply(lot);
    }

    private static CompletableFuture<ObjectNode> sell(final Caller caller, final Holding holding, final BigDecimal qty)
    {
        final OrderRequest request = new OrderRequest();
        request.clOrdId = UUID.randomUUID().toString();
        request.symbol = holding.state().instrument().symbol();
        request.side = Side.SELL;
        request.ordType = OrdType.MARKET;
        request.timeInForce = TimeInForce.DAY;
        request.orderQty = qty;
        return Orders.submit(caller, request);
    }

    private static CompletableFuture<Map<Listing, Position>> bought(final Caller caller)
    {
        return caller.lookups().read(
            caller.participantId(), records -> records.positions(caller.participantId(), caller.accountId()))
            .thenApply(all -> all.stream()
                .collect(Collectors.toMap(Position::instrument, each -> each, (first, other) -> first)));
    }

    private static CompletableFuture<Holding> holding(final Caller caller, final Parameters url)
    {
        final Listing wanted = Assets.find(caller.listings(), url.text("symbol")).orElse(null);
        return read(caller, wanted, (account, holdings) -> holdings.stream()
            .filter(each -> each.state().instrument().equals(wanted)).findAny()
            .orElseThrow(() -> notFound("position does not exist")));
    }

    private static CompletableFuture<List<Holding>> holdings(final Caller caller)
    {
        return read(caller, null, (account, holdings) -> holdings);
    }

    /** An asset that trades in several instruments is one holding, in that for the currency where there is one. */
    private static <T> CompletableFuture<T> read(
        final Caller caller, final Listing onlyWanted, final BiFunction<Account, List<Holding>, T> view)
    {
        final String currency = Assets.currency(caller.listings());
        return (null == onlyWanted ? caller.lookups().account(caller.participantId(), caller.accountId()) :
            caller.lookups().holding(caller.participantId(), caller.accountId(), onlyWanted))
            .thenCombine(caller.listings().tradingStates(), (account, states) ->
            {
                final Map<Asset, TradingState> markets = states.instruments().stream().collect(Collectors.toMap(
                    state -> state.instrument().base(), state -> state,
                    (first, other) -> currency.equals(other.instrument().quote().symbol()) ? other : first));
                return view.apply(account, account.balances().stream()
                    .filter(each -> each.balance().signum() > 0 && markets.containsKey(each.asset()) &&
                        !currency.equals(each.asset().symbol()))
                    .map(each -> new Holding(markets.get(each.asset()), each)).toList());
            });
    }

    private static ObjectNode json(final Holding holding, final Map<Listing, Position> bought)
    {
        final Listing instrument = holding.state().instrument();
        final BigDecimal qty = holding.balance().balance();
        final Position position = bought.get(instrument);
        // What was deposited has no known cost, so only what was bought here can show a gain.
        final BigDecimal gain = null == position ? BigDecimal.ZERO : null == position.averageEntryPrice() ? null :
            holding.price().subtract(position.averageEntryPrice()).multiply(position.quantity().min(qty));
        // Clients need a number as the cost, also where the purchases are not kept.
        final BigDecimal cost = null == gain ? BigDecimal.ZERO : holding.value().subtract(gain);
        return Assets.reference(instrument).put("symbol", holding.symbol())
            .put("exchange", Assets.exchangeOf(instrument)).put("asset_marginable", false).put("side", "long")
            .put("qty", decimal(qty)).put("qty_available", decimal(holding.balance().available()))
            .put("avg_entry_price", quotient(cost, qty)).put("cost_basis", decimal(cost))
            .put("current_price", decimal(holding.price())).put("market_value", decimal(holding.value()))
            .put("unrealized_pl", decimal(gain)).put("unrealized_plpc", quotient(gain, cost));
    }
}

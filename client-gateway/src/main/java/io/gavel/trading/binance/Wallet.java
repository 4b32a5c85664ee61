package io.gavel.trading.binance;

import io.gavel.client.Account;
import io.gavel.client.FeeRates;
import io.gavel.client.FundedAsset;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelOperator;
import io.gavel.client.TradingState;
import io.gavel.schema.AccountStatus;
import io.gavel.trading.keys.Key;
import io.gavel.trading.service.Funding;
import io.gavel.trading.service.Listings;
import io.gavel.trading.service.Lookups;
import io.gavel.trading.service.Trading;
import io.gavel.trading.service.TradingService;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.gavel.trading.binance.Wire.object;
import static io.gavel.trading.binance.Wire.with;

/** Binance's questions about balances, fee rates and assets. */
final class Wallet
{
    private static final int STATUS_PATIENCE_SECONDS = 2;
    private static final int MILLIONTHS_PER_BASIS_POINT = 100;
    private static final long AMOUNT_MAX_MINOR = 1L << 62;
    private static final Object NO_DISCOUNT =
        object("enabledForAccount", false, "enabledForSymbol", false, "discountAsset", "", "discount", rate(0));

    private final Trading trading;
    private final Lookups lookups;
    private final Listings listings;
    private final Funding funding;
    private final Symbols symbols;

    Wallet(final TradingService service, final Symbols symbols)
    {
        trading = service.trading();
        lookups = service.lookups();
        listings = service.listings();
        funding = service.funding();
        this.symbols = symbols;
    }

    /** Binance has one rate for an account. This is the highest that any instrument costs. */
    CompletableFuture<?> account(final Key key, final Parameters request)
    {
        final boolean omitsZeros = request.flag("omitZeroBalances", false);
        final CompletableFuture<Map<String, Object>> fees = rates(key).thenApply(all ->
        {
            final int maker = highest(all, Wallet::makerRate);
            final int taker = highest(all, FeeRates::takerRate);
            return object("makerCommission", basisPoints(maker), "takerCommission", basisPoints(taker),
                "buyerCommission", 0, "sellerCommission", 0, "commissionRates", bySide(maker, taker));
        });
        final CompletableFuture<Account> main = lookups.account(key.participantId(), 0);
        final CompletableFuture<List<Account.Balance>> balances = omitsZeros ?
            main.thenApply(Wallet::withoutZeros) : main.thenCombine(listings.assets(), Wallet::withZeros);
        final CompletableFuture<Boolean> active = main.thenCombine(trading.isKilled(key.participantId()),
            (account, isKilled) -> AccountStatus.VERIFIED == account.status() && !account.isKilled() && !isKilled);
        return funded(key).thenCompose(funded -> active.thenCompose(isActive ->
            main.thenCombine(fees, (account, json) -> with(json, "canTrade", isActive,
            "canWithdraw", isActive && key.mayWithdraw() && funded.values().stream().anyMatch(Wallet::paysOut),
            "canDeposit", AccountStatus.CLOSED != account.status() && !funded.isEmpty(),
            "updateTime", listings.clock().millis(), "accountType", "SPOT",
            "permissions", List.of("SPOT"), "uid", account.accountId()))))
            .thenCombine(balances, (json, all) -> with(json, "balances", all.stream().map(Wallet::row).toList()));
    }

    private static List<Account.Balance> withoutZeros(final Account account)
    {
        return account.balances().stream().filter(each -> 0 != each.balance().signum()).toList();
    }

    /** The account's own balances, and after them a zero for each other asset of the venue. */
    private static List<Account.Balance> withZeros(final Account account, final List<Asset> assets)
    {
        final Set<Integer> ownIds =
            account.balances().stream().map(each -> each.asset().assetId()).collect(Collectors.toSet());
        return Stream.concat(account.balances().stream(),
            assets.stream().filter(each -> !ownIds.contains(each.assetId())).map(StreamedBalances::zero)).toList();
    }

    private static Object row(final Account.Balance balance)
    {
        return object("asset", balance.asset().symbol(), "free", balance.available(), "locked", balance.held());
    }

    CompletableFuture<?> commission(final Key key, final Parameters request)
    {
        final Listing instrument = symbols.of(request);
        return rates(key, instrument).thenApply(rates -> object(
            "symbol", symbols.name(instrument), "standardCommission", bySide(makerRate(rates), rates.takerRate()),
            "specialCommission", bySide(0, 0), "taxCommission", bySide(0, 0), "discount", NO_DISCOUNT));
    }

    CompletableFuture<?> commissionOfOrder(final Key key, final Listing instrument)
    {
        return rates(key, instrument).thenApply(rates -> object(
            "standardCommissionForOrder", byRole(makerRate(rates), rates.takerRate()),
            "specialCommissionForOrder", byRole(0, 0), "taxCommissionForOrder", byRole(0, 0), "discount", NO_DISCOUNT));
    }

    CompletableFuture<?> tradeFees(final Key key, final Parameters request)
    {
        final List<Listing> wanted = symbols.selected(request);
        return rates(key).thenApply(all -> wanted.stream().filter(all::containsKey).map(each -> object(
            "symbol", symbols.name(each), "makerCommission", rate(makerRate(all.get(each))),
            "takerCommission", rate(all.get(each).takerRate()))).toList());
    }

    CompletableFuture<?> assetDetails(final Key key, final Parameters request)
    {
        final String wanted = request.has("asset") ? request.text("asset") : null;
        return listings.assets().thenCombine(funded(key), (assets, funded) ->
        {
            final Map<String, Object> details = object();
            assets.stream().filter(each -> null == wanted || wanted.equals(each.symbol())).forEach(asset ->
            {
                final FundedAsset open = funded.get(asset.assetId());
                details.put(asset.symbol(), object(
                    "minWithdrawAmount", null == open ? asset.toDecimal(1) : minimum(open),
                    "withdrawFee", null == open ? 0 : open.terms().fee(),
                    "depositStatus", null != open, "withdrawStatus", paysOut(open)));
            });
            return details;
        });
    }

    CompletableFuture<?> coins(final Key key, final Parameters request)
    {
        final CompletableFuture<Map<Integer, FundedAsset>> terms = funded(key);
        final CompletableFuture<Map<String, Account.Balance>> balances = lookups.account(key.participantId(), 0)
            .thenApply(account -> account.balances().stream()
                .collect(Collectors.toMap(each -> each.asset().symbol(), each -> each, (first, other) -> first)));
        return listings.assets().thenCompose(assets -> balances.thenCombine(terms, (owned, funded) -> assets.stream()
            .map(asset -> coin(asset, owned.getOrDefault(asset.symbol(),
                new Account.Balance(asset, BigDecimal.ZERO, BigDecimal.ZERO)), funded.get(asset.assetId()))).toList()));
    }

    /** {@code open} is null for an asset without a custodian. */
    private static Object coin(final Asset asset, final Account.Balance balance, final FundedAsset open)
    {
        return object("coin", asset.symbol(), "name", asset.symbol(), "free", balance.available(),
            "locked", balance.held(), "freeze", "0", "withdrawing", "0", "ipoing", "0", "ipoable", "0",
            "storage", "0", "isLegalMoney", false, "trading", true, "depositAllEnable", null != open,
            "withdrawAllEnable", paysOut(open), "networkList", null == open ? List.of() : List.of(network(open)));
    }

    /** The assets that have a custodian, by their ids. */
    private CompletableFuture<Map<Integer, FundedAsset>> funded(final Key key)
    {
        return funding.assets(key.participantId()).thenApply(all ->
            all.stream().filter(each -> GavelOperator.NO_PARTICIPANT != each.terms().custodianId())
            .collect(Collectors.toMap(each -> each.asset().assetId(), each -> each)));
    }

    private static boolean paysOut(final FundedAsset asset)
    {
        return null != asset && !asset.isUnreconciled();
    }

    // Binance's amounts of withdrawals include the fee.
    private static BigDecimal minimum(final FundedAsset funded)
    {
        return funded.terms().minimum().max(funded.asset().toDecimal(1)).add(funded.terms().fee());
    }

    private static Object network(final FundedAsset funded)
    {
        final Asset asset = funded.asset();
        final FundingTerms terms = funded.terms();
        return object("network", asset.symbol(), "coin", asset.symbol(), "name", asset.symbol(), "isDefault", true,
            "depositEnable", true, "withdrawEnable", paysOut(funded), "withdrawFee", terms.fee(),
            "withdrawIntegerMultiple", asset.toDecimal(1), "withdrawMin", minimum(funded), "withdrawMax",
            null == terms.dayLimit() ? asset.toDecimal(AMOUNT_MAX_MINOR) : terms.dayLimit().add(terms.fee()));
    }

    /** The venue is in maintenance while the market is halted, and while it does not answer. */
    CompletableFuture<?> status()
    {
        return listings.tradingStates().thenApply(states -> !states.isMarketHalted() && !states.isMarketKilled())
            .completeOnTimeout(false, STATUS_PATIENCE_SECONDS, TimeUnit.SECONDS)
            .thenApply(isUp -> object("status", isUp ? 0 : 1, "msg", isUp ? "normal" : "system_maintenance"));
    }

    private CompletableFuture<FeeRates> rates(final Key key, final Listing instrument)
    {
        return rates(key).thenApply(all -> Optional.ofNullable(all.get(instrument)).orElseThrow(Symbols::invalid));
    }

    private CompletableFuture<Map<Listing, FeeRates>> rates(final Key key)
    {
        return lookups.fees(key.participantId()).thenCombine(listings.tradingStates(), (byClass, states) ->
        {
            final Map<Listing, FeeRates> rates = new LinkedHashMap<>();
            for (final TradingState state : states.instruments())
            {
                rates.put(state.instrument(), byClass.get(state.feeClass()));
            }
            return rates;
        });
    }

    /** Below 0 for a rebate. */
    private static int makerRate(final FeeRates rates)
    {
        return rates.makerRate() - rates.makerRebateRate();
    }

    private static int highest(final Map<Listing, FeeRates> rates, final ToIntFunction<FeeRates> which)
    {
        return rates.values().stream().mapToInt(which).max().orElse(0);
    }

    /** Rounded up, as Binance's are whole numbers. */
    private static int basisPoints(final int millionths)
    {
        return Math.floorDiv(millionths + MILLIONTHS_PER_BASIS_POINT - 1, MILLIONTHS_PER_BASIS_POINT);
    }

    private static Map<String, Object> byRole(final int maker, final int taker)
    {
        return object("maker", rate(maker), "taker", rate(taker));
    }

    private static Object bySide(final int maker, final int taker)
    {
        return with(byRole(maker, taker), "buyer", rate(0), "seller", rate(0));
    }

    private static BigDecimal rate(final int millionths)
    {
        return Wire.padded(BigDecimal.valueOf(millionths, 6));
    }
}

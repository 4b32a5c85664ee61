package io.gavel.sandbox;

import io.gavel.client.AdminReport;
import io.gavel.client.Collar;
import io.gavel.client.FundedAsset;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.ListingStatus;
import io.gavel.client.Participant;
import io.gavel.schema.Role;
import io.gavel.symbols.AssetUses;
import io.gavel.symbols.Pair;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

import static io.gavel.client.session.ClientSettings.check;
import static java.util.Objects.requireNonNullElse;

/** Lists instruments and adds participants, as an operator would. It checks what it can before the first command. */
final class Setup
{
    private static final int FIRST_PORT = 20_000;
    private static final int PORTS_PER_SHARD = 100;
    private static final int MONEY_DECIMALS = 8;
    private static final BigDecimal MONEY = BigDecimal.valueOf(1_000_000);
    private static final BigDecimal SHARES = BigDecimal.valueOf(10_000);

    private final Map<String, Trader> traders = new HashMap<>();
    private final Map<String, Custodian> custodians = new HashMap<>();
    private final Sandbox sandbox;
    private final Engine engine;
    private final GavelClient client;
    private final GavelOperator operator;

    Setup(final Sandbox sandbox, final Engine engine, final GavelClient client)
    {
        this.sandbox = sandbox;
        this.engine = engine;
        this.client = client;
        operator = client.operator().because(HouseTrader.WHY);
    }

    synchronized void list(final Market market)
    {
        final Shard shard = engine.shard(market.shardId);
        final List<Asset> assets = client.assets().join();
        final int lotDecimals = Math.max(0, market.lot.stripTrailingZeros().scale());
        final AssetUses uses = new AssetUses(client.listings().join().stream().map(ListingStatus::listing));
        final Pair pair = uses.pairOf(market.symbol, symbol -> assets.contains(asset(assets, symbol, 0)));
        final Asset base =
            asset(assets, requireNonNullElse(market.base, pair.base()), market.isPair() ? MONEY_DECIMALS : lotDecimals);
        final Asset quote = asset(assets, requireNonNullElse(market.quote, pair.quote()), MONEY_DECIMALS);
        checkAssets(uses, market, new Listing(0, market.symbol, base, quote, 1, 1));
        Listing.checkSteps(quote, market.tick, market.lot);
        final long tickSize = new Asset(0, quote.symbol(), Listing.TICK_SIZE_DECIMALS).toMinor(market.tick, "tick");
        Ladder.of(market, new Listing(0, market.symbol, base, quote, tickSize, base.toMinor(market.lot, "lot")));
        final boolean needsOutsideId = market.outsideId != null && lacksOutsideId(assets, base, market.outsideId);
        for (final Asset asset : List.of(quote, base))
        {
            if (!assets.contains(asset))
            {
                done("add " + asset.symbol(), operator.addAsset(asset.symbol(), asset.decimals()));
            }
        }
        if (needsOutsideId)
        {
            done("identify " + base.symbol(), operator.setOutsideId(base.symbol(), market.outsideId));
        }
        if (shard.id > 0 && shard != engine.home(asset(client.assets().join(), base.symbol(), 0).assetId()))
        {
            done("move " + base.symbol(), client.shards().move(base.symbol(), shard.id));
            settle();
        }
        done("list " + market.symbol,
            operator.addInstrument(market.symbol, base.symbol(), quote.symbol(), market.tick, market.lot, Collar.NONE));
    }

    /** Makes the engine's further state machines shards of the first. A courier must run. */
    void addShards()
    {
        for (int id = 1; id < engine.shardCount(); id++)
        {
            // Nothing connects to these members.
            done("add shard " + id,
                client.shards().add(engine.venueId(id), "127.0.0.1:" + (FIRST_PORT + id * PORTS_PER_SHARD), 1));
            settle();
        }
    }

    private void settle()
    {
        final CompletableFuture<Void> settled = client.shards().settled();
        Waiting.until(() -> settled.isDone() ? null : "the shards to settle");
        settled.join();
    }

    private boolean lacksOutsideId(final List<Asset> assets, final Asset base, final String id)
    {
        final Map<Integer, String> ids = client.outsideIds().join();
        ids.forEach((assetId, each) -> check(each.equals(id) == (assetId == base.assetId()), base.symbol() +
            " can't have the outside id " + id + ": the asset " + assets.get(assetId - 1).symbol() + " has " + each));
        return !ids.containsValue(id);
    }

    private static void checkAssets(final AssetUses uses, final Market market, final Listing listing)
    {
        check(!listing.base().symbol().equals(listing.quote().symbol()),
            market.symbol + " would be paid in itself: name another asset by Market.base or Market.quote");
        if (market.base == null && !uses.hasTraded(listing))
        {
            uses.baseClash(listing).ifPresent(clash -> check(false, clash + ": name its asset by Market.base"));
        }
        if (market.quote == null)
        {
            uses.quoteClash(listing).ifPresent(clash -> check(false, clash + ": name its asset by Market.quote"));
        }
    }

    private static Asset asset(final List<Asset> assets, final String symbol, final int decimals)
    {
        return assets.stream().filter((each) -> each.symbol().equals(symbol)).findFirst()
            .orElseGet(() -> new Asset(0, symbol, decimals));
    }

    synchronized Trader trader(final String name)
    {
        if (traders.containsKey(name))
        {
            return traders.get(name);
        }
        final Map<String, BigDecimal> funds = new HashMap<>();
        for (final Listing listing : client.instruments())
        {
            funds.put(listing.quote().symbol(), MONEY);
            funds.putIfAbsent(listing.base().symbol(), SHARES);
        }
        return add(name, funds);
    }

    synchronized Trader add(final String name, final Map<String, BigDecimal> funds)
    {
        checkName(name);
        final List<Asset> assets = client.assets().join();
        funds.forEach((symbol, amount) ->
        {
            final Asset asset = asset(assets, symbol, 0);
            check(assets.contains(asset), "asset '" + symbol + "': the sandbox has none of this symbol");
            check(amount != null && asset.toMinor(amount, symbol) > 0,
                amount + " " + symbol + ": expected an amount above zero");
            check(engine.canDeposit(asset.assetId(), asset.toMinor(amount, symbol)),
                amount.toPlainString() + " " + symbol + ": more than the venue has room for");
        });
        final int participantId =
            (int)done("add " + name, operator.addParticipant(name, Sandbox.PASSWORD.toCharArray(), Role.TRADER));
        final long accountId = done("open an account for " + name, operator.addAccount(participantId));
        new TreeMap<>(funds).forEach((symbol, amount) ->
            done("give " + name + " " + amount + " " + symbol, operator.deposit(accountId, symbol, amount)));
        final Trader trader = new Trader(sandbox, name, participantId, accountId);
        traders.put(name, trader);
        return trader;
    }

    synchronized Custodian custodian(final String name, final List<String> assets)
    {
        final List<Asset> known = client.assets().join();
        assets.forEach((symbol) -> check(known.contains(asset(known, symbol, 0)),
            "asset '" + symbol + "': the sandbox has none of this symbol"));
        final int id = system(name, Role.CUSTODIAN);
        final List<FundedAsset> funded = client.funding().assets().join();
        for (final String asset : assets)
        {
            final FundingTerms terms = funded.stream().map(FundedAsset::terms)
                .filter((each) -> each.asset().equals(asset)).findAny().orElseGet(() ->
                new FundingTerms(asset, id, BigDecimal.ZERO, BigDecimal.ZERO, null, null, Duration.ZERO, null));
            done("give " + asset + " a custodian", client.funding().because(HouseTrader.WHY).setTermsAlone(
                new FundingTerms(asset, id, terms.minimum(), terms.fee(), terms.dayLimit(), terms.approvalAbove(),
                terms.destinationWait(), terms.custodianDayLimit())));
        }
        return custodians.computeIfAbsent(name, (key) -> new Custodian(sandbox, name, id));
    }

    /** The id of an outside system, which is added where it is new. */
    synchronized int system(final String name, final Role role)
    {
        checkName(name);
        final Participant known = client.directory().participant(name).join().orElse(null);
        if (known == null)
        {
            return (int)done("add " + name, operator.addParticipant(name, Sandbox.PASSWORD.toCharArray(), role));
        }
        check(known.role() == role, name + " has the role " + known.role() + ": expected " + role + ", or a new name");
        return known.participantId();
    }

    private static void checkName(final String name)
    {
        check(!name.startsWith("sandbox-"), "name '" + name + "': those that begin so are the sandbox's own");
    }

    static long done(final String what, final CompletableFuture<AdminReport> answer)
    {
        final AdminReport report = answer.join();
        check(!report.isRejected(), "the sandbox could not " + what + ": " + report.rejectReason());
        return report.resultId();
    }
}

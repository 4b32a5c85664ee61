package io.gavel.ops.apply;

import io.gavel.client.GavelClient;
import io.gavel.client.Placement;
import io.gavel.engine.rule.Limits;
import io.gavel.ops.apply.Step.Stage;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.yaml.Entry;
import io.gavel.symbols.OutsideIds;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import io.gavel.venue.ShardMap;
import io.gavel.venue.Symbols;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Money, shares and coins. */
final class Assets implements Part
{
    private final Map<String, Asset> assets = new LinkedHashMap<>();
    // Both as the plan will leave them.
    private final Map<String, String> outsideIdBySymbol = new HashMap<>();
    private final Map<String, String> symbolByOutsideId = new HashMap<>();
    private final GavelClient client;
    private final Placement placement;
    // What is listed or was can't move without cancelling orders.
    private final Set<String> everListed = new HashSet<>();
    // As the file gives them.
    private final Map<String, Integer> shardBySymbol = new HashMap<>();

    Assets(final GavelClient client) throws InterruptedException
    {
        this.client = client;
        placement = client.isSharded() ? client.shards().placement() : Placement.NONE;
        if (client.isSharded())
        {
            VenueOptions.await(client.listings()).forEach(each -> everListed.add(each.listing().base().symbol()));
        }
        final Map<Integer, String> outsideIds = VenueOptions.await(client.outsideIds());
        for (final Asset asset : VenueOptions.await(client.assets()))
        {
            assets.put(asset.symbol(), asset);
            putOutsideId(asset.symbol(), outsideIds.getOrDefault(asset.assetId(), ""));
        }
    }

    static String symbol(final Entry entry, final String key)
    {
        if (!Symbols.isSymbol(entry.required(key)))
        {
            throw entry.expected(key, Symbols.RULE);
        }
        return entry.text(key);
    }

    @Override
    public void plan(final Plan plan) throws InterruptedException
    {
        plan.checkEach(Section.ASSETS, entry ->
        {
            final String symbol = symbol(entry, "symbol");
            plan.once(entry, "asset " + symbol);
            final int decimals = entry.whole("decimals", 0, Listing.TICK_SIZE_DECIMALS, 0);
            if (!has(symbol))
            {
                add(plan, entry, symbol, decimals);
            }
            else if (assets.get(symbol).decimals() != decimals)
            {
                throw entry.mistake("decimals",
                    symbol + " has " + assets.get(symbol).decimals() + " decimals, and an asset can't be changed");
            }
            planOutsideId(plan, entry, symbol);
            place(plan, entry, symbol);
        });
    }

    /** Gives an asset the shard that an entry names: its own, or that of one of its instruments. */
    void place(final Plan plan, final Entry entry, final String symbol)
    {
        final int shardId = entry.whole("shard", 0, ShardMap.SHARDS_MAX - 1, -1);
        if (shardId >= placement.map().count())
        {
            throw entry.mistake("shard", "the venue has no shard " + shardId + ": add it by ./gavel shard add");
        }
        final Integer given = shardId < 0 ? null : shardBySymbol.putIfAbsent(symbol, shardId);
        if (given != null && given != shardId)
        {
            throw entry.mistake("shard", "the file puts " + symbol + " on shard " + given + " too, and all " +
                "instruments " +
                "of an asset are on one shard");
        }
        final int now = shardOf(assets.get(symbol));
        if (shardId < 0 || given != null || shardId == now)
        {
            return;
        }
        if (everListed.contains(symbol))
        {
            throw entry.mistake("shard", symbol + " is on shard " + now + ": write that, or move it between days by " +
                "./gavel shard move " + symbol + " " + shardId);
        }
        // One that nobody holds is there at once. Else a courier carries the balances.
        plan.add(Stage.SHARDS, entry, "put " + symbol + " on shard " + shardId, operator ->
            isPlacedAlready(symbol, shardId) ? null : operator.shards().move(symbol, shardId)
            .thenCompose(report -> report.resultId() == 0 || report.isRejected() ?
            CompletableFuture.completedFuture(report) : operator.shards().settled().thenApply(done -> report)));
    }

    // The venue puts a new asset on the shard of its symbol's former bearer.
    private boolean isPlacedAlready(final String symbol, final int shardId) throws InterruptedException
    {
        final Placement now = VenueOptions.await(client.shards().freshPlacement());
        return now.homes().values().stream().anyMatch(home -> home.namesakeShards() != 0) &&
            VenueOptions.await(client.assets()).stream()
            .anyMatch(asset -> asset.symbol().equals(symbol) && now.home(asset.assetId()).shardId() == shardId);
    }

    private int shardOf(final Asset asset)
    {
        return placement.home(asset.assetId()).shardId();
    }

    /** Null where the entry gives none, and empty where it takes it away. */
    private static String outsideId(final Entry entry)
    {
        return OutsideIds.of(entry.text("isin"), entry.text("outsideId"));
    }

    /**
     * Gives the outside id of an instrument's entry to its base asset, which must not have another.
     *
     * @return whether the asset had it already, and so is the one that the entry means.
     */
    boolean identify(final Plan plan, final Entry entry, final String symbol)
    {
        final String id = outsideId(entry);
        final String old = outsideIdBySymbol.get(symbol);
        if (id != null && old != null && !id.equals(old))
        {
            throw entry.mistake(null, "the asset " + symbol + " has the outside id " + old + ". If this is another " +
                "company, rename that asset or name another base. If not, change the id under assets");
        }
        planOutsideId(plan, entry, symbol);
        return id != null && id.equals(old);
    }

    private void planOutsideId(final Plan plan, final Entry entry, final String symbol)
    {
        final String id = outsideId(entry);
        final String old = outsideIdBySymbol.getOrDefault(symbol, "");
        if (id == null || id.equals(old))
        {
            return;
        }
        if (symbolByOutsideId.containsKey(id))
        {
            throw entry.mistake(null, id + " is the outside id of the asset " + symbolByOutsideId.get(id) + ", so " +
                symbol + " can't have it. For a new symbol, use ./gavel corporate-action rename");
        }
        putOutsideId(symbol, id);
        plan.add(Stage.OUTSIDE_IDS, entry, id.isEmpty() ? "take the outside id " + old + " from " + symbol :
            "give " + symbol + " the outside id " + id + (old.isEmpty() ? "" : " in place of " + old),
            operator -> operator.setOutsideId(symbol, id));
    }

    private void putOutsideId(final String symbol, final String id)
    {
        symbolByOutsideId.remove(outsideIdBySymbol.remove(symbol));
        if (!id.isEmpty())
        {
            outsideIdBySymbol.put(symbol, id);
            symbolByOutsideId.put(id, symbol);
        }
    }

    /** One that the venue has. */
    Asset get(final String symbol)
    {
        return assets.get(symbol);
    }

    boolean has(final String symbol)
    {
        return assets.containsKey(symbol);
    }

    void add(final Plan plan, final Entry entry, final String symbol, final int decimals)
    {
        if (assets.size() >= Limits.ASSETS_MAX)
        {
            throw entry.mistake(null, "a venue holds at most " + Limits.ASSETS_MAX + " assets");
        }
        assets.put(symbol, new Asset(assets.size() + 1, symbol, decimals));
        plan.add(Stage.ASSETS, entry, "add asset " + symbol + " with " + decimals + " decimals",
            operator -> operator.addAsset(symbol, decimals));
    }

    /** The asset that a key of an entry means. */
    Asset named(final Entry entry, final String key, final String symbol)
    {
        if (!has(symbol))
        {
            throw entry.mistake(key, "there is no asset " + symbol + ": add it to assets, with its decimals");
        }
        return assets.get(symbol);
    }

    @Override
    public void export(final Export export)
    {
        assets.values().forEach(asset ->
            export.add(Section.ASSETS, asset.symbol(), asset.decimals(), outsideIdBySymbol.get(asset.symbol()), null,
            shardOf(asset) == 0 ? null : shardOf(asset)));
    }
}

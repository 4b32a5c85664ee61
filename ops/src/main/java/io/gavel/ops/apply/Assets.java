package io.gavel.ops.apply;

import io.gavel.client.GavelClient;
import io.gavel.engine.Limits;
import io.gavel.ops.apply.Step.Stage;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.yaml.Entry;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;

import java.util.LinkedHashMap;
import java.util.Map;

/** Money, shares and coins. */
final class Assets implements Part
{
    private final Map<String, Asset> assets = new LinkedHashMap<>();

    Assets(final GavelClient client) throws InterruptedException
    {
        VenueOptions.await(client.assets()).forEach(asset -> assets.put(asset.symbol(), asset));
    }

    static String symbol(final Entry entry, final String key)
    {
        return entry.matching(key, "[A-Z0-9./-]{1,16}", "1 to 16 of A-Z, 0-9, '.', '-' and '/'");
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
        });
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
        assets.values().forEach(asset -> export.add(Section.ASSETS, asset.symbol(), asset.decimals()));
    }
}

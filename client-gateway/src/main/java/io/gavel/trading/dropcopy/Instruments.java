package io.gavel.trading.dropcopy;

import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** What a price and a quantity mean; learned from the cluster at each logon, and from the events. Any thread. */
final class Instruments
{
    private final Map<Integer, Asset> assets = new ConcurrentHashMap<>();
    private final Map<Integer, Listing> byId = new ConcurrentHashMap<>();

    /** An asset is known from now on. */
    void putAsset(final int assetId, final String symbol, final int decimals)
    {
        assets.put(assetId, new Asset(assetId, symbol, decimals));
    }

    /** An instrument is known from now on, where its assets are. */
    void put(
        final int instrumentId,
        final String symbol,
        final int baseAssetId,
        final int quoteAssetId,
        final long tickSize,
        final long lotSize)
    {
        final Asset base = assets.get(baseAssetId);
        final Asset quote = assets.get(quoteAssetId);
        // They are not where all were added after the cluster was asked for its assets: then the events tell of them.
        if (null != base && null != quote)
        {
            byId.put(instrumentId, new Listing(instrumentId, symbol, base, quote, tickSize, lotSize));
        }
    }

    /** An instrument by its id, or null where it is not known. */
    Listing get(final int instrumentId)
    {
        return byId.get(instrumentId);
    }
}

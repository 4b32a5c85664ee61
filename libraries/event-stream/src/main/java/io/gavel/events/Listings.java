package io.gavel.events;

import io.gavel.schema.AssetAddedDecoder;
import io.gavel.schema.AssetRenamedDecoder;
import io.gavel.schema.InstrumentAddedDecoder;
import io.gavel.schema.InstrumentRenamedDecoder;
import io.gavel.schema.SnapshotAssetDecoder;
import io.gavel.schema.SnapshotInstrumentDecoder;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The instruments and assets that events have told of. They give ticks and lots their meaning. After a restore, an id
 * that is given out again replaces the lost one. Any thread may read.
 */
public final class Listings
{
    private final Map<Integer, Asset> assets = new ConcurrentHashMap<>();
    private final Map<Integer, Listing> instruments = new ConcurrentHashMap<>();

    /** A listener that keeps these listings up to date. Add your own handlers to it. */
    public TypedEvents listener()
    {
        return new TypedEvents()
            .on(new AssetAddedDecoder(), added -> put(added.assetId(), added.symbol(), added.decimals()))
            .on(new SnapshotAssetDecoder(), held -> put(held.assetId(), held.symbol(), held.decimals()))
            .on(new InstrumentAddedDecoder(), added -> put(added.instrumentId(), added.symbol(), added.baseAssetId(),
                added.quoteAssetId(), added.tickSize(), added.lotSize()))
            .on(new SnapshotInstrumentDecoder(), held -> put(held.instrumentId(), held.symbol(), held.baseAssetId(),
                held.quoteAssetId(), held.tickSize(), held.lotSize()))
            .on(new InstrumentRenamedDecoder(), renamed ->
                instruments.computeIfPresent(renamed.instrumentId(), (id, old) -> old.withSymbol(renamed.symbol())))
            .on(new AssetRenamedDecoder(), renamed -> rename(renamed.assetId(), renamed.symbol()));
    }

    private void rename(final int assetId, final String symbol)
    {
        final Asset asset = assets.computeIfPresent(assetId, (id, old) -> new Asset(id, symbol, old.decimals()));
        if (null != asset)
        {
            instruments.replaceAll((id, old) -> old.withAsset(asset));
        }
    }

    private void put(final int id, final String symbol, final int decimals)
    {
        assets.put(id, new Asset(id, symbol, decimals));
    }

    private void put(
        final int id, final String symbol, final int baseId, final int quoteId, final long tickSize, final long lotSize)
    {
        if (null == asset(baseId) || null == asset(quoteId))
        {
            throw new IllegalStateException("the assets of " + symbol + " are not known: take the listings from " +
                "VenueEvents.listings(), or follow from the first event");
        }
        instruments.put(id, new Listing(id, symbol, asset(baseId), asset(quoteId), tickSize, lotSize));
    }

    /** Null where there is none: a rejected order may name any id. */
    public Listing instrument(final int instrumentId)
    {
        return instruments.get(instrumentId);
    }

    /** Null where there is none. */
    public Asset asset(final int assetId)
    {
        return assets.get(assetId);
    }
}

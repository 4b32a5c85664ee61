package io.gavel.broker.books;

import io.gavel.broker.LedgerAsset;
import io.gavel.broker.store.Table;

import java.util.List;
import java.util.Optional;

/** Finds the ledger's assets: by their ids, by their symbols, and by what a venue calls them. */
final class Assets
{
    static final Table<LedgerAsset> ASSETS =
        new Table<>("assets", LedgerAsset.class, "asset_id", row -> List.of(row.assetId()));
    static final Table<AssetLink> LINKS = new Table<>("asset_links", AssetLink.class, "venue, venue_asset_id",
        row -> List.of(row.venue(), row.asset().venueAssetId()));

    private final Books books;

    Assets(final Books books)
    {
        this.books = books;
    }

    LedgerAsset get(final long assetId)
    {
        return books.tables.rows(ASSETS).get(assetId);
    }

    int decimals(final long assetId)
    {
        return get(assetId).decimals();
    }

    /** The asset that has a symbol now. Refuses where there is none. */
    LedgerAsset named(final String symbol)
    {
        return books.tables.first(LedgerAsset.class, "SELECT * FROM assets WHERE symbol = ?", symbol)
            .orElseThrow(() -> books.unknown(symbol));
    }

    Optional<LedgerAsset> at(final String venue, final long venueAssetId)
    {
        return books.tables.rows(LINKS).find(venue, venueAssetId).filter(link -> link.assetId() != 0)
            .map(link -> get(link.assetId()));
    }

    /** Without an id, it is the asset that has the symbol at that venue now, or else the last one that had it. */
    Optional<LedgerAsset> at(final String venue, final VenueAsset.Name name)
    {
        if (name.venueAssetId() != 0)
        {
            return at(venue, name.venueAssetId());
        }
        return books.tables.first(Long.class,
            "SELECT asset_id FROM asset_links WHERE venue = ? AND symbol = ? AND asset_id <> 0", venue, name.symbol())
            .or(() -> books.tables.first(Long.class,
                "SELECT asset_id FROM former_symbols WHERE symbol = ? ORDER BY until_at DESC LIMIT 1", name.symbol()))
            .map(this::get);
    }
}

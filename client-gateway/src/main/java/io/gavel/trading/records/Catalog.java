package io.gavel.trading.records;

import io.gavel.schema.AssetAddedDecoder;
import io.gavel.schema.InstrumentAddedDecoder;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Instruments and assets by their ids. The gateway may learn of a new one later than the records do, and the records
 * may have begun after an old one was added, so both are asked.
 */
record Catalog(Statements sql, IntFunction<Listing> instruments, IntFunction<Asset> assets)
{
    /** Null where there is none. */
    Listing instrument(final int id)
    {
        final Listing known = instruments.apply(id);
        return null != known ? known : sql.first(
            row -> new Listing(
                id, row.getString(1), asset(row.getInt(2)), asset(row.getInt(3)), row.getLong(4), row.getLong(5)),
            "SELECT symbol, base_id, quote_id, tick_size, lot_size FROM listings WHERE id = ?", id).orElse(null);
    }

    /** One that the venue is known to have. */
    Asset asset(final int id)
    {
        final Asset known = assets.apply(id);
        return null != known ? known : sql.first(
            row -> new Asset(id, row.getString(1), row.getInt(2)), "SELECT symbol, decimals FROM assets WHERE id = ?",
            id).orElseThrow(() -> new IllegalStateException("asset " + id + " is not known yet"));
    }

    /** An instrument that the venue is known to have. */
    Listing traded(final int id)
    {
        return Optional.ofNullable(instrument(id))
            .orElseThrow(() -> new IllegalStateException("instrument " + id + " is not known yet"));
    }

    void add(final InstrumentAddedDecoder event)
    {
        sql.update("INSERT INTO listings VALUES (?, ?, ?, ?, ?, ?)", event.instrumentId(), event.symbol(),
            event.baseAssetId(), event.quoteAssetId(), event.tickSize(), event.lotSize());
    }

    void add(final AssetAddedDecoder event)
    {
        sql.update("INSERT INTO assets VALUES (?, ?, ?)", event.assetId(), event.symbol(), (int)event.decimals());
    }
}

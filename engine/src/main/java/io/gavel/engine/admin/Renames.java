package io.gavel.engine.admin;

import io.gavel.engine.Venue;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.id.SymbolTable;
import io.gavel.engine.instrument.Instruments;
import io.gavel.schema.AssetRenamedEncoder;
import io.gavel.schema.InstrumentRenamedEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Symbols;

/**
 * Gives an asset another symbol, and the instruments that are named after it: FB and FB/EUR become META and META/EUR.
 * Ids stay. All instruments that have had one symbol are renamed together, as a snapshot links them by it.
 */
final class Renames
{
    private final SymbolTable assets;
    private final Instruments instruments;
    private final EventEncoder events;

    Renames(final Venue venue, final EventEncoder events)
    {
        this.events = events;
        assets = venue.assets().symbols();
        instruments = venue.instruments();
    }

    RejectReason check(final int assetId, final String symbol)
    {
        if (assets.contains(symbol))
        {
            return symbol.equals(assets.symbol(assetId)) ? RejectReason.ALREADY_SO : RejectReason.DUPLICATE_SYMBOL;
        }
        for (final int id : instruments.ids().all())
        {
            final String next = nextSymbol(id, assetId, symbol);
            if (null != next && !Symbols.isSymbol(next))
            {
                return RejectReason.INVALID_SYMBOL;
            }
            if (null != next && instruments.symbols().contains(next))
            {
                return RejectReason.DUPLICATE_SYMBOL;
            }
        }
        return RejectReason.NONE;
    }

    /** Emits InstrumentRenamed for each instrument, oldest first, and AssetRenamed. Every session is told. */
    void apply(final int assetId, final String symbol)
    {
        for (final int id : instruments.ids().all())
        {
            final String next = nextSymbol(id, assetId, symbol);
            if (null != next)
            {
                instruments.symbols().rename(id, next);
                events.begin(new InstrumentRenamedEncoder()).instrumentId(id).symbol(next);
                events.tellAllSessions();
            }
        }
        assets.rename(assetId, symbol);
        events.begin(new AssetRenamedEncoder()).assetId(assetId).symbol(symbol);
        events.tellAllSessions();
    }

    // Null where the instrument keeps its symbol.
    private String nextSymbol(final int instrumentId, final int assetId, final String symbol)
    {
        if (instruments.get(instruments.newestId(instrumentId)).baseAssetId() != assetId)
        {
            return null;
        }
        final String old = assets.symbol(assetId);
        final String own = instruments.symbols().symbol(instrumentId);
        return own.equals(old) || own.startsWith(old + "/") ? symbol + own.substring(old.length()) : null;
    }
}

package io.gavel.broker.books;

import io.gavel.broker.Instrument;
import io.gavel.broker.LedgerAsset;
import io.gavel.broker.store.Rows;
import io.gavel.broker.store.Table;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The venues' instruments, and which of the ledger's assets each one trades. */
public final class Listings
{
    private static final Table<Listed> INSTRUMENTS = new Table<>(
        "instruments", Listed.class, "venue, symbol", row -> List.of(row.instrument.venue(), row.instrument.symbol()));
    private static final Table<Alias> ALIASES = new Table<>("instrument_aliases", Alias.class,
        "venue, outside_id, quote_id", row -> List.of(row.venue, row.outsideId, row.quoteId));

    private final Books books;

    /** An instrument, with the venue's own ids of its assets. */
    public record Described(Instrument instrument, long venueBaseId, long venueQuoteId)
    {
    }

    /** The ledger's ids of what is bought, and of what pays for it. */
    record Pair(long baseId, long quoteId)
    {
    }

    record Listed(Instrument instrument, boolean isListed, Pair pair, long venueBaseId, long venueQuoteId)
    {
        Listed with(final Instrument changed, final boolean isStillListed)
        {
            return new Listed(changed, isStillListed, pair, venueBaseId, venueQuoteId);
        }
    }

    /** The symbol under which a venue trades an asset that has an outside id. */
    private record Alias(String venue, String outsideId, long quoteId, String symbol)
    {
    }

    Listings(final Books books)
    {
        this.books = books;
    }

    /** Stores all that a venue lists now. Its assets must have been stored. */
    public void list(final String venue, final List<Described> instruments)
    {
        final Map<String, Listed> changed = new HashMap<>();
        for (final Described each : instruments)
        {
            final AssetLink base = books.tables.rows(Assets.LINKS).get(venue, each.venueBaseId);
            final Pair pair =
                new Pair(base.assetId(), books.tables.rows(Assets.LINKS).get(venue, each.venueQuoteId).assetId());
            final String symbol = each.instrument.symbol();
            changed.put(symbol, new Listed(each.instrument, true, pair, each.venueBaseId, each.venueQuoteId));
            final String outsideId = base.asset().outsideId();
            if (!outsideId.isEmpty() && byAlias(venue, outsideId, pair).isEmpty())
            {
                books.tables.rows(ALIASES).put(new Alias(venue, outsideId, pair.quoteId, symbol));
            }
        }
        for (final Listed old : books.tables.list(Listed.class, "SELECT * FROM instruments WHERE venue = ?", venue))
        {
            changed.putIfAbsent(old.instrument.symbol(), old.with(old.instrument, false));
            changed.remove(old.instrument.symbol(), old);
        }
        changed.values().forEach(books.tables.rows(INSTRUMENTS)::put);
    }

    /** Has a venue's instruments follow an asset that has joined another one, or left it. */
    void relink(final AssetLink link)
    {
        final long id = link.asset().venueAssetId();
        for (final Listed old : books.tables.list(Listed.class,
            "SELECT * FROM instruments WHERE venue = ? AND ? IN (venue_base_id, venue_quote_id)", link.venue(), id))
        {
            final Pair pair = new Pair(old.venueBaseId == id ? link.assetId() : old.pair.baseId,
                old.venueQuoteId == id ? link.assetId() : old.pair.quoteId);
            books.tables.rows(INSTRUMENTS)
                .put(new Listed(old.instrument, old.isListed, pair, old.venueBaseId, old.venueQuoteId));
        }
    }

    /** Gives an instrument its first price with the trade. The venue's own list follows half a second later. */
    void noteTrade(final String venue, final String symbol, final Pair pair, final BigDecimal price)
    {
        final Rows<Listed> rows = books.tables.rows(INSTRUMENTS);
        at(venue, symbol, pair).filter(listed -> listed.instrument.lastPrice().signum() == 0)
            .ifPresent(listed -> rows.put(listed.with(listed.instrument.withLastPrice(price), true)));
    }

    Optional<Listed> listed(final String venue, final String symbol)
    {
        return books.tables.rows(INSTRUMENTS).find(venue, symbol).filter(Listed::isListed);
    }

    /** What a venue lists for an instrument of the home. Another symbol is trusted only by an outside id. */
    Optional<Listed> at(final String venue, final String symbol, final Pair pair)
    {
        return listed(venue, symbol).filter(listed -> listed.pair.equals(pair)).or(() ->
        {
            final LedgerAsset base = books.assets.get(pair.baseId);
            return base.outsideId().isEmpty() ? Optional.empty() : byAlias(venue, base.outsideId(), pair);
        });
    }

    /** The same for all venues, in the settings' order. */
    List<Instrument> alike(final String symbol, final Pair pair)
    {
        final List<Instrument> alike = new ArrayList<>();
        books.settings.venues()
            .forEach(venue -> at(venue.name(), symbol, pair).ifPresent(listed -> alike.add(listed.instrument)));
        return alike;
    }

    /** Whether a venue lists an instrument that buys an asset. */
    boolean isBase(final String venue, final long assetId)
    {
        return books.tables.first(String.class,
            "SELECT symbol FROM instruments WHERE venue = ? AND base_id = ? AND is_listed = 1 LIMIT 1", venue, assetId)
            .isPresent();
    }

    private Optional<Listed> byAlias(final String venue, final String outsideId, final Pair pair)
    {
        return books.tables.rows(ALIASES).find(venue, outsideId, pair.quoteId)
            .flatMap(alias -> listed(venue, alias.symbol)).filter(listed -> listed.pair.equals(pair));
    }
}

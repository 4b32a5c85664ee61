package io.gavel.symbols;

import io.gavel.venue.Asset;
import io.gavel.venue.Listing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tells shares from coins and money of the same name: BTC, ETH and USD are also the symbols of funds. An asset has no
 * kind, so this goes by the instruments that use it. Delisted ones count, because their assets still have holders.
 */
public final class AssetUses
{
    private final Map<String, List<Listing>> byBase = new HashMap<>();
    private final Map<String, Listing> firstByQuote = new HashMap<>();

    public AssetUses(final Stream<Listing> listings)
    {
        listings.forEach(this::add);
    }

    public void add(final Listing listing)
    {
        byBase.computeIfAbsent(listing.base().symbol(), first -> new ArrayList<>()).add(listing);
        firstByQuote.putIfAbsent(listing.quote().symbol(), listing);
    }

    /** As {@link Pair#of}, but what looks like a suffix may be a coin of the venue, as in {@code BTC/U}. */
    public Pair pairOf(final String symbol, final Predicate<String> isAsset)
    {
        final Pair parts = Pair.split(symbol);
        final boolean isPair = !isAsset.test(symbol) && isAsset.test(parts.base()) && isAsset.test(parts.quote()) &&
            share(parts.quote()).isEmpty();
        return isPair ? parts : Pair.of(symbol);
    }

    /**
     * Why a new listing, which names no base asset, may not take the one that its symbol suggests.
     *
     * @return a sentence without its remedy; empty if it may.
     */
    public Optional<String> baseClash(final Listing listing)
    {
        final Asset base = listing.base();
        if (Pair.isPair(listing))
        {
            return share(base.symbol()).filter(share -> !areOfOneShare(share, listing))
                .map(share -> listing.symbol() + " would trade the asset of the share " + share.symbol());
        }
        final Listing paid = firstByQuote.get(base.symbol());
        return trading(base.symbol()).filter(pair -> Pair.isPair(pair) && !areOfOneShare(listing, pair)).findFirst()
            .map(pair -> pair.symbol() + " trades")
            .or(() -> Optional.ofNullable(paid).map(each -> each.symbol() + " is paid in"))
            .map(use -> "the share " + listing.symbol() + " would be the asset " + base.symbol() + " that " + use);
    }

    /** As {@link #baseClash}, for the quote asset. */
    public Optional<String> quoteClash(final Listing listing)
    {
        // Money may have an instrument of its own symbol, if the operator has said so.
        return share(listing.quote().symbol()).filter(share -> !firstByQuote.containsKey(share.symbol()))
            .map(share -> listing.symbol() + " would be paid in the share " + share.symbol());
    }

    /** Whether an instrument of this symbol has traded this base asset before. */
    public boolean hasTraded(final Listing listing)
    {
        return trading(listing.base().symbol()).anyMatch(each -> each.symbol().equals(listing.symbol()));
    }

    /** Such as {@code AAPL/EUR trades the same asset as AAPL}; empty if no other symbol does. */
    public Optional<String> sharing(final String symbol, final String base)
    {
        return trading(base).filter(each -> !each.symbol().equals(symbol)).findFirst()
            .map(other -> symbol + " trades the same asset as " + other.symbol());
    }

    // As AAPL and AAPL/EUR: whole shares, in another currency.
    private static boolean areOfOneShare(final Listing share, final Listing pair)
    {
        return share.base().decimals() == 0 && !share.quote().symbol().equals(pair.quote().symbol());
    }

    /** The instrument that has the asset's own symbol, if there is one. */
    public Optional<Listing> share(final String asset)
    {
        return trading(asset).filter(each -> each.symbol().equals(asset)).findFirst();
    }

    private Stream<Listing> trading(final String asset)
    {
        return byBase.getOrDefault(asset, List.of()).stream();
    }
}

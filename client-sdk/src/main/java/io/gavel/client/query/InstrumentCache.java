package io.gavel.client.query;

import io.gavel.client.ListingStatus;
import io.gavel.schema.AssetRenamedDecoder;
import io.gavel.schema.InstrumentRenamedDecoder;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The instruments that the venue is known to list. For any thread. */
public final class InstrumentCache
{
    // A venue numbers its instruments from 1, and has no more than this. An id decides the length of an array here.
    private static final int INSTRUMENTS_MAX = 65_536;

    /** Whether the client may have missed a change of symbol, and has not asked since. */
    public volatile boolean isInDoubt;

    private final Map<String, Listing> bySymbol = new ConcurrentHashMap<>();
    private final Map<String, Asset> assets = new ConcurrentHashMap<>();

    private final Map<Integer, Asset> assetsById = new ConcurrentHashMap<>();
    private final Set<Integer> delistedIds = ConcurrentHashMap.newKeySet();
    private final Set<Integer> successorIds = ConcurrentHashMap.newKeySet();

    /** By instrumentId, with null for those that were skipped; a new array for each change. */
    private volatile Listing[] byId = new Listing[1];
    private volatile List<Listing> known = List.of();

    /** The asset; null where it is not known. */
    public Asset asset(final String symbol)
    {
        return assets.get(symbol);
    }

    /** The asset; null where it is not known. */
    public Asset asset(final int assetId)
    {
        return assetsById.get(assetId);
    }

    /** For a reply that names an asset. The reply is read again once the assets have been asked for. */
    Asset requireAsset(final int assetId)
    {
        return Optional.ofNullable(asset(assetId)).orElseThrow(() -> new NoSuchElementException("asset " + assetId));
    }

    void update(final Asset asset)
    {
        assets.put(asset.symbol(), asset);
        final Asset before = assetsById.put(asset.assetId(), asset);
        if (before != null && !before.symbol().equals(asset.symbol()))
        {
            assets.remove(before.symbol(), before);
        }
    }

    /** The instrument; null where it is not known. */
    public Listing get(final String symbol)
    {
        return bySymbol.get(symbol);
    }

    /** The instrument; null where it is not known. */
    public Listing get(final int instrumentId)
    {
        final Listing[] instruments = byId;
        return instrumentId > 0 && instrumentId < instruments.length ? instruments[instrumentId] : null;
    }

    Listing require(final int instrumentId)
    {
        final Listing instrument = get(instrumentId);
        if (instrument == null)
        {
            throw new NoSuchElementException("instrument " + instrumentId + " is not known here");
        }
        return instrument;
    }

    /** All of them, by ascending id. */
    public List<Listing> known()
    {
        return known;
    }

    /** The symbols of those that were not delisted when they were last fetched. */
    public List<String> listedSymbols()
    {
        return known.stream().filter((each) -> !delistedIds.contains(each.instrumentId())).map(Listing::symbol)
            .toList();
    }

    private void publish(final Listing[] instruments)
    {
        byId = instruments;
        known = Arrays.stream(instruments).filter(Objects::nonNull).toList();
    }

    /** Whether an instrument took its symbol over from another. */
    public boolean hasPredecessor(final Listing instrument)
    {
        return !successorIds.isEmpty() && successorIds.contains(instrument.instrumentId());
    }

    /** The instruments that have had the symbol of one, in the same assets, itself included. */
    public List<Listing> everUnder(final Listing instrument)
    {
        return known.stream().filter((each) -> each.symbol().equals(instrument.symbol()) &&
            each.base().equals(instrument.base()) && each.quote().equals(instrument.quote())).toList();
    }

    /** Forgets all but these, which were taken over before: a restore may have lost the others. */
    public synchronized void retain(final List<ListingStatus> listed)
    {
        final Set<Asset> used = new HashSet<>();
        final Map<String, Listing> newest = new HashMap<>();
        final Listing[] kept = new Listing[byId.length];
        for (final ListingStatus each : listed)
        {
            used.addAll(List.of(each.listing().base(), each.listing().quote()));
            newest.put(each.listing().symbol(), each.listing());
            kept[each.listing().instrumentId()] = get(each.listing().instrumentId());
        }
        assets.values().retainAll(used);
        assetsById.values().retainAll(used);
        bySymbol.putAll(newest);
        bySymbol.keySet().retainAll(newest.keySet());
        successorIds.retainAll(listed.stream().map(ListingStatus::successorId).collect(Collectors.toSet()));
        publish(kept);
    }

    /** An instrument has taken a symbol over. */
    public synchronized void onSuccessor(final Listing instrument)
    {
        final Listing known = bySymbol.get(instrument.symbol());
        if (known == null || known.instrumentId() < instrument.instrumentId())
        {
            successorIds.add(instrument.instrumentId());
            update(List.of(new ListingStatus(instrument, false, 0)));
        }
    }

    /** An instrument has another symbol. Those that have had one symbol come oldest first. */
    public synchronized void onRenamed(final InstrumentRenamedDecoder event)
    {
        final Listing before = get(event.instrumentId());
        if (before != null)
        {
            update(List.of(new ListingStatus(before.withSymbol(event.symbol()), false, 0)));
        }
    }

    /** An asset has another symbol. */
    public synchronized void onRenamed(final AssetRenamedDecoder event)
    {
        final Asset before = asset(event.assetId());
        if (before != null)
        {
            final Asset asset = new Asset(before.assetId(), event.symbol(), before.decimals());
            update(asset);
            bySymbol.replaceAll((symbol, each) -> each.withAsset(asset));
            publish(Arrays.stream(byId).map((each) -> each == null ? null : each.withAsset(asset))
                .toArray(Listing[]::new));
        }
    }

    // Another instrument may have taken the old symbol by now.
    private void forgetOldSymbol(final Listing instrument)
    {
        final Listing before = get(instrument.instrumentId());
        if (before != null && !before.symbol().equals(instrument.symbol()))
        {
            bySymbol.remove(before.symbol(), before);
        }
    }

    /** Takes over what the venue lists. */
    public synchronized void update(final List<ListingStatus> listed)
    {
        int idMax = byId.length - 1;
        for (final ListingStatus each : listed)
        {
            idMax = Math.max(idMax, Objects.checkIndex(each.listing().instrumentId(), INSTRUMENTS_MAX + 1));
            forgetOldSymbol(each.listing());
        }
        final Listing[] instruments = Arrays.copyOf(byId, idMax + 1);
        listed.forEach((each) -> instruments[each.listing().instrumentId()] = each.listing());
        publish(instruments);
        for (final ListingStatus each : listed)
        {
            final Listing instrument = each.listing();
            if (each.isDelisted())
            {
                delistedIds.add(instrument.instrumentId());
            }
            else
            {
                delistedIds.remove(instrument.instrumentId());
            }
            if (each.successorId() == 0)
            {
                bySymbol.put(instrument.symbol(), instrument);
            }
            else
            {
                successorIds.add(each.successorId());
            }
            update(instrument.base());
            update(instrument.quote());
        }
    }
}

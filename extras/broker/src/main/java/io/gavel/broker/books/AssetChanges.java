package io.gavel.broker.books;

import io.gavel.broker.Balance;
import io.gavel.broker.Entry;
import io.gavel.broker.FormerSymbol;
import io.gavel.broker.LedgerAsset;
import io.gavel.broker.Notification;
import io.gavel.broker.store.Rows;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Follows a venue's assets: new ones, new symbols and new outside ids. It serves one call. */
public final class AssetChanges
{
    private final Books books;
    private final Rows<LedgerAsset> rows;
    private final Map<Long, LedgerAsset> before = new HashMap<>();
    private final Map<String, Long> unlinked = new HashMap<>();
    private final Set<String> symbols = new HashSet<>();

    public AssetChanges(final Books books)
    {
        this.books = books;
        rows = books.tables.rows(Assets.ASSETS);
    }

    /** Stores all the assets that a venue has at an event. */
    public void follow(final String venue, final List<VenueAsset> assets, final long eventId)
    {
        final List<AssetLink> stored = books.tables.list(AssetLink.class, "SELECT * FROM asset_links");
        books.tables.list(LedgerAsset.class, "SELECT * FROM assets")
            .forEach(asset -> before.put(asset.assetId(), asset));
        before.values().forEach(asset -> unlinked.put(asset.symbol(), asset.assetId()));
        stored.stream().filter(link -> link.assetId() != 0)
            .forEach(link -> unlinked.remove(before.get(link.assetId()).symbol()));

        final List<AssetLink> links = new ArrayList<>(stored);
        links.removeIf(link -> link.venue().equals(venue) || link.assetId() == 0);
        for (final VenueAsset asset : assets)
        {
            links.add(books.tables.rows(Assets.LINKS).find(venue, asset.venueAssetId())
                .filter(old -> old.assetId() != 0)
                .map(old -> new AssetLink(venue, asset, old.seenId(), old.assetId()))
                .orElseGet(() -> new AssetLink(venue, asset, eventId, 0)));
        }
        links.sort(Comparator.comparing((AssetLink link) -> books.rank(link.venue()))
            .thenComparing(link -> link.asset().venueAssetId()));
        final List<AssetLink> matched = new AssetMatcher(links, books::rank).match(this::ownAsset);

        final Map<Long, AssetLink> firstLinks = new LinkedHashMap<>();
        matched.forEach(link -> firstLinks.putIfAbsent(link.assetId(), link));
        firstLinks.values().forEach(this::describe);
        for (int i = 0; i < links.size(); i++)
        {
            final long oldId = links.get(i).assetId();
            if (oldId != 0 && oldId != matched.get(i).assetId())
            {
                relink(matched.get(i), rows.get(oldId), firstLinks.containsKey(oldId));
            }
        }
        final Set<AssetLink> unchanged = new HashSet<>(stored);
        matched.stream().filter(link -> !unchanged.contains(link)).forEach(books.tables.rows(Assets.LINKS)::put);
        before.values().stream().filter(old -> !firstLinks.containsKey(old.assetId()) && symbols.contains(old.symbol()))
            .forEach(old -> store(
                new LedgerAsset(old.assetId(), old.symbol() + "@" + old.assetId(), old.decimals(), "")));
    }

    // An asset has no link after a migration, or where a venue was restored to a time before it.
    private long ownAsset(final AssetLink link)
    {
        final Long assetId = unlinked.remove(link.asset().symbol());
        return assetId == null ? rows.nextId() : assetId;
    }

    private void describe(final AssetLink first)
    {
        final VenueAsset asset = first.asset();
        final String symbol = symbols.add(asset.symbol()) ? asset.symbol() : asset.symbol() + "@" + first.venue();
        store(new LedgerAsset(first.assetId(), symbol, asset.decimals(), asset.outsideId()));
    }

    private void store(final LedgerAsset asset)
    {
        final LedgerAsset old = before.get(asset.assetId());
        if (asset.equals(old))
        {
            return;
        }
        rows.put(asset);
        if (old != null && !old.symbol().equals(asset.symbol()))
        {
            books.tables.update("INSERT INTO former_symbols VALUES (?, ?, ?)",
                new FormerSymbol(old.assetId(), old.symbol(), books.now));
            books.settings.venues().forEach(venue -> moveAt(venue.name(), old, asset));
            moveHolders(old, asset);
        }
    }

    private void relink(final AssetLink link, final LedgerAsset from, final boolean isStillLinked)
    {
        final LedgerAsset to = rows.get(link.assetId());
        books.listings.relink(link);
        books.orders.cancelAllIn(from.assetId());
        if (!isStillLinked)
        {
            books.tables.rows(Books.VENUES).find(link.venue())
                .ifPresent(omnibus -> new CorporateActions(books).carryOver(omnibus, from.assetId(), to.assetId()));
        }
        final boolean hasMoved = moveAt(link.venue(), from, to);
        if (!isStillLinked)
        {
            moveHolders(from, to);
        }
        else if (hasMoved && books.ledger.hasHolders(from.assetId()))
        {
            books.incident(link.asset().symbol() + " at " + link.venue() + " was taken for " + from.symbol() +
                ", but is another asset. The shares that are kept there now count as " + to.symbol());
        }
    }

    /** Returns whether the venue keeps any of the asset. */
    private boolean moveAt(final String venue, final LedgerAsset from, final LedgerAsset to)
    {
        return books.tables.rows(Books.VENUES).find(venue).map(omnibus ->
        {
            final BigDecimal kept = books.ledger.balance(omnibus.account(), from.assetId()).balance();
            move(Balance.HOUSE, omnibus.account(), kept, from, to);
            return kept.signum() != 0;
        }).orElse(false);
    }

    private void moveHolders(final LedgerAsset from, final LedgerAsset to)
    {
        books.orders.cancelAllIn(from.assetId());
        move(Balance.SUSPENSE, Balance.HOUSE, books.ledger.balance(Balance.SUSPENSE, from.assetId()).balance(), from,
            to);
        books.ledger.forEachHolder(from.assetId(), customerId ->
        {
            final BigDecimal held = books.ledger.balance(customerId, from.assetId()).balance();
            move(customerId, Balance.HOUSE, held, from, to);
            moveDebt(customerId, from.assetId(), to.assetId());
            if (held.signum() > 0 && !from.symbol().equals(to.symbol()))
            {
                books.notify(customerId, Notification.Kind.RENAME, 0,
                    "Your " + Books.text(held) + " " + from.symbol() + " are now called " + to.symbol());
            }
        });
    }

    private void moveDebt(final long customerId, final long fromId, final long toId)
    {
        if (fromId != toId)
        {
            final Ledger.Cause cause = new Ledger.Cause(Entry.Kind.RENAME, Balance.HOUSE, 0, 0);
            final BigDecimal debt = books.ledger.debt(customerId, fromId);
            books.ledger.settle(cause, customerId, fromId, debt);
            books.ledger.settle(cause, customerId, toId, debt.negate());
        }
    }

    // A new symbol alone makes two entries too, so that a customer's entries add up under each symbol.
    private void move(
        final long account, final long contra, final BigDecimal amount, final LedgerAsset from, final LedgerAsset to)
    {
        if (amount.signum() != 0)
        {
            final Ledger.Cause cause = new Ledger.Cause(Entry.Kind.RENAME, contra, 0, 0);
            books.ledger.post(cause, account, from, amount.negate());
            books.ledger.post(cause, account, to, amount);
        }
        books.ledger.relabel(account, to);
        books.ledger.relabel(contra, to);
    }
}

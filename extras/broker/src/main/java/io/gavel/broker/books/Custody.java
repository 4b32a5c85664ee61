package io.gavel.broker.books;

import io.gavel.broker.Balance;
import io.gavel.broker.Entry;
import io.gavel.broker.LedgerAsset;
import io.gavel.broker.store.Rows;
import io.gavel.client.Account;
import io.gavel.venue.Epochs;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Keeps an omnibus account of the ledger equal to the venue's, in all that is no trade. The house takes each move that
 * is explained, and the suspense account the others.
 */
public final class Custody
{
    private final Books books;
    private final String venue;

    /**
     * What one event moved in the omnibus account.
     *
     * @param kind SPLIT or DIVIDEND; DEPOSIT for all else, whichever way it went.
     */
    public record Transfer(long execId, Entry.Kind kind, Map<VenueAsset.Name, BigDecimal> amounts)
    {
    }

    public Custody(final Books books, final String venue)
    {
        this.books = books;
        this.venue = venue;
    }

    /**
     * Opens the venue's books with what the account has at an event, which goes to the house.
     *
     * @param actionId of the last action in the venue's log that is of no concern, or {@link Omnibus#NO_LOG}.
     */
    public Omnibus open(
        final Epochs epochs, final long eventSeq, final Account account, final List<VenueAsset> assets,
        final long actionId)
    {
        final Rows<Omnibus> rows = books.tables.rows(Books.VENUES);
        if (rows.find(venue).isEmpty())
        {
            final long id = epochs.id(eventSeq);
            final long number = books.tables.list(Long.class, "SELECT MIN(omnibus) FROM venues").get(0) - 1;
            rows.put(new Omnibus(venue, number, account.accountId(), epochs.venueId(), epochs.current(),
                epochs.afterSeq(), id, id, actionId, id));
            new AssetChanges(books).follow(venue, assets, id);
            move(Balance.HOUSE, id, Entry.Kind.DEPOSIT, difference(account));
            if (actionId != Omnibus.NO_LOG)
            {
                new CorporateActions(books).awaitRecent(venue);
            }
        }
        return omnibus();
    }

    public Optional<Omnibus> find()
    {
        return books.tables.rows(Books.VENUES).find(venue);
    }

    public Omnibus omnibus()
    {
        return books.tables.rows(Books.VENUES).get(venue);
    }

    /** By shard. None before the books are opened. */
    public NavigableMap<Integer, Omnibus> places()
    {
        return Books.places(books.tables, venue);
    }

    /** Stores the place on a shard. */
    public void store(final Omnibus place)
    {
        books.store(place);
    }

    /** Whether a gateway tells what an action moves in the account. */
    boolean isToldOfTransfers()
    {
        return books.settings.venues().get(books.rank(venue)).gateway() != null &&
            books.place(venue, BookedIds.MERGED).map(Omnibus::followsLog).orElse(true);
    }

    /** Stores up to which action of its log the venue is booked, or {@link Omnibus#NO_LOG}. */
    public void setActionId(final long actionId)
    {
        books.tables.rows(Books.VENUES).put(omnibus().afterAction(actionId));
    }

    /** What the venue shows beyond the ledger, by the ids of the assets where they differ. 0 is any unknown asset. */
    public Map<Long, BigDecimal> difference(final Account account)
    {
        final Map<Long, BigDecimal> difference = new TreeMap<>();
        account.balances().forEach(balance -> difference.merge(
            books.assets.at(venue, balance.asset().assetId()).map(LedgerAsset::assetId).orElse(0L), balance.balance(),
            BigDecimal::add));
        books.tables.list(Ledger.Holding.class, "SELECT * FROM balances WHERE account = ?", omnibus().account())
            .forEach(each -> difference.merge(each.assetId(), each.balance().balance().negate(), BigDecimal::add));
        difference.values().removeIf(amount -> amount.signum() == 0);
        difference.replaceAll((assetId, amount) -> amount.stripTrailingZeros());
        return difference;
    }

    /** Books a difference that nothing explains, and tells the staff. */
    public void suspend(final Map<Long, BigDecimal> difference, final long execId)
    {
        if (execId > books.placeOf(venue, execId).transferId())
        {
            move(Balance.SUSPENSE, execId, Entry.Kind.DEPOSIT, difference);
            books.incident("the account at " + venue + " differed from the ledger by " + text(difference) +
                " at event " + execId + ". The suspense account has the difference. If it is a split or a dividend, " +
                "book its notice. Otherwise release it");
        }
    }

    /** Books a transfer beyond the stored position. An action with known terms must be booked or held first. */
    void book(final Transfer transfer)
    {
        if (transfer.execId > books.placeOf(venue, transfer.execId).transferId())
        {
            // An asset that no name finds is left out. The next comparison of the balances shows it.
            final Map<Long, BigDecimal> amounts = new HashMap<>();
            transfer.amounts.forEach((name, amount) -> books.assets.at(venue, name)
                .ifPresent(asset -> amounts.merge(asset.assetId(), amount, BigDecimal::add)));
            book(transfer.execId, transfer.kind, amounts);
        }
    }

    /** Books what an action does to the account by its terms, as no gateway will tell it. */
    void bookByTerms(final long beginId, final Terms terms)
    {
        if (beginId > books.placeOf(venue, beginId).transferId())
        {
            book(beginId, terms.isSplit() ? Entry.Kind.SPLIT : Entry.Kind.DIVIDEND, movesByTerms(beginId, terms));
        }
    }

    /** What an action moves in the account, by asset, for the shares that it had up to an event. */
    Map<Long, BigDecimal> movesByTerms(final long eventId, final Terms terms)
    {
        final BigDecimal kept = books.ledger.balance(omnibus().account(), terms.assetId()).balance()
            .subtract(books.tables.list(BigDecimal.class,
            "SELECT amount FROM entries WHERE contra = ? AND exec_id > ? AND exec_id < ? AND asset_id = ?",
            omnibus().account(), eventId, BookedIds.end(eventId), terms.assetId()).stream()
            .reduce(BigDecimal.ZERO, BigDecimal::add));
        final Map<Long, BigDecimal> moves = new TreeMap<>();
        moves.put(terms.assetId(), terms.sharesFor(kept, this::decimals).subtract(kept));
        if (terms.cashAssetId() != 0)
        {
            moves.merge(terms.cashAssetId(), terms.cashFor(kept, this::decimals), BigDecimal::add);
        }
        return moves;
    }

    // The venue rounds to its own decimals, which may not be the ledger's.
    private int decimals(final long assetId)
    {
        return books.tables.list(AssetLink.class, "SELECT * FROM asset_links WHERE venue = ? AND asset_id = ?", venue,
            assetId).stream().map(link -> link.asset().decimals()).findFirst()
            .orElseGet(() -> books.assets.decimals(assetId));
    }

    // A venue makes one action at a time, so a transfer belongs to the last one that began before it.
    private void book(final long execId, final Entry.Kind kind, final Map<Long, BigDecimal> amounts)
    {
        // With shards, a gateway's number does not tell the action. Each is passed on or held by its shard's log.
        if (kind == Entry.Kind.DEPOSIT || BookedIds.shardOf(execId) == BookedIds.MERGED)
        {
            move(Balance.HOUSE, execId, kind, amounts);
            return;
        }
        final Omnibus place = books.placeOf(venue, execId);
        final long afterId = place.followsLog() ? place.transferId() : execId - 1;
        final Optional<ActionStates.Step> made =
            books.actions.madeUpTo(venue, execId).filter(step -> place.followsLog() || step.beginId() > afterId);
        final Optional<Suspense.Held> held = books.suspense.heldUpTo(venue, execId)
            .filter(each -> each.beginId() > made.map(ActionStates.Step::beginId).orElse(afterId));
        final boolean isPassedOn = made.isPresent() && held.isEmpty();
        move(isPassedOn ? Balance.HOUSE : Balance.SUSPENSE, execId, kind, amounts);
        if (isPassedOn)
        {
            books.suspense.notePassedOn(venue, execId, books.actions.action(made.get().actionId()).terms());
        }
        else
        {
            held.ifPresentOrElse(each -> books.suspense.addTransfer(each, execId), () -> hold(execId, kind, amounts));
        }
    }

    private void hold(final long execId, final Entry.Kind kind, final Map<Long, BigDecimal> amounts)
    {
        final Optional<Long> split = amounts.keySet().stream()
            .filter(assetId -> kind == Entry.Kind.SPLIT && books.listings.isBase(venue, assetId)).findFirst();
        split.ifPresent(assetId -> books.suspense.hold(new Suspense.Held(venue, execId, execId, assetId, true)));
        books.incident(venue + " moved " + text(amounts) + " for a " + kind + " at event " + execId +
            ", but its terms are not known. The suspense account has it until you book its notice, oldest first" +
            split.map(id -> ". Orders in " + books.assets.get(id).symbol() + " may wait for that").orElse(""));
    }

    private void move(final long account, final long execId, final Entry.Kind kind, final Map<Long, BigDecimal> amounts)
    {
        final Omnibus omnibus = books.placeOf(venue, execId);
        amounts.entrySet().stream().sorted(Comparator.comparing(Map.Entry::getKey)).forEach(each ->
        {
            final boolean isOut = kind == Entry.Kind.DEPOSIT && each.getValue().signum() < 0;
            books.ledger.settle(new Ledger.Cause(isOut ? Entry.Kind.WITHDRAWAL : kind, omnibus.account(), 0, execId),
                account, each.getKey(), each.getValue());
        });
        books.store(omnibus.at(omnibus.execId(), execId));
    }

    private String text(final Map<Long, BigDecimal> amounts)
    {
        return new TreeMap<>(amounts).entrySet().stream()
            .map(each -> Books.text(each.getValue()) + " " + books.assets.get(each.getKey()).symbol())
            .collect(Collectors.joining(" and "));
    }
}

package io.gavel.broker.books;

import io.gavel.broker.LedgerAsset;
import io.gavel.database.DatabaseException;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Books a venue's reports, corporate actions and transfers in the order in which they happened there. */
public final class VenueEvents
{
    private final Books books;
    private final String venue;
    private final Custody custody;
    private final List<Execution> reports;
    private final List<Custody.Transfer> transfers;

    /** Each list has each shard's events in their order. What is booked already may come again. */
    public VenueEvents(
        final Books books, final String venue, final List<Execution> reports, final List<Custody.Transfer> transfers)
    {
        this.books = books;
        this.venue = venue;
        this.reports = new ArrayList<>(reports);
        this.transfers = new ArrayList<>(transfers);
        custody = new Custody(books, venue);
    }

    /**
     * Books everything.
     *
     * @param unbookable why an earlier try failed at an action, by the id of its beginning.
     * @throws VenueAction.Unbookable where an action fails.
     */
    public void book(final List<VenueAction> actions, final Map<Long, String> unbookable)
    {
        // An asset's actions on two shards have a move between them, so their times tell their order.
        final Deque<VenueAction> left =
            new ArrayDeque<>(actions.stream().sorted(Comparator.comparing(VenueAction::time)).toList());
        while (!left.isEmpty())
        {
            bookBefore(left);
            final VenueAction action = left.remove();
            final Omnibus omnibus = books.placeOf(venue, action.beginId());
            final boolean isLogged = action.actionId() != 0;
            if (isLogged ? action.actionId() > omnibus.actionId() : action.beginId() > omnibus.transferId())
            {
                if (action.moves())
                {
                    bookOrHold(action, unbookable.get(action.beginId()));
                }
                if (isLogged)
                {
                    books.store(books.placeOf(venue, action.beginId()).afterAction(action.actionId()));
                }
            }
        }
        bookBefore(left);
    }

    // Each shard goes on to its own next action. What a former home did with an asset so precedes the new home's.
    private void bookBefore(final Collection<VenueAction> actions)
    {
        final Map<Integer, Long> ends = new HashMap<>();
        actions.forEach(action -> ends.putIfAbsent(BookedIds.shardOf(action.beginId()), action.beginId()));
        new Executions(books, venue).book(take(reports, Execution::execId, ends));
        take(transfers, Custody.Transfer::execId, ends).forEach(custody::book);
    }

    private static <T> List<T> take(final List<T> events, final ToLongFunction<T> id, final Map<Integer, Long> ends)
    {
        final Predicate<T> isDue =
            each -> id.applyAsLong(each) < ends.getOrDefault(BookedIds.shardOf(id.applyAsLong(each)), Long.MAX_VALUE);
        final List<T> due = events.stream().filter(isDue).toList();
        events.removeIf(isDue);
        return due;
    }

    private void bookOrHold(final VenueAction action, final String failure)
    {
        final long assetId = books.assets.at(venue, action.asset()).map(LedgerAsset::assetId).orElse(0L);
        final Optional<String> obstacle = Optional.ofNullable(failure).or(() -> Optional.ofNullable(
            books.suspense.heldSplits(venue, assetId) > 0 ? "an earlier split waits for its notice" : null))
            .or(() -> mayPayLate(action, assetId).map(earlier -> "it may be the late payment of action " +
            earlier.actionId() + ". If so, waive that one, release the amount, and book no notice"));
        if (obstacle.isPresent())
        {
            final boolean goesToHouse = books.place(venue, BookedIds.MERGED).isPresent() && custody.isToldOfTransfers();
            books.suspense.hold(new Suspense.Held(venue, action.beginId(), 0, assetId, action.isSplit()));
            books.incident("the " + (action.isSplit() ? "split" : "dividend") + " of " + action.asset() + " at event " +
                action.beginId() + " of " + venue + " can't be booked: " + obstacle.get() + ". The " +
                (goesToHouse ? "house" : "suspense account") +
                " has what it brings until you book its notice, oldest first");
            return;
        }
        try
        {
            book(action);
        }
        catch (final DatabaseException e)
        {
            throw e;
        }
        catch (final RuntimeException e)
        {
            throw new VenueAction.Unbookable(action.beginId(), e);
        }
    }

    private Optional<Action> mayPayLate(final VenueAction action, final long assetId)
    {
        return action.isSplit() ? Optional.empty() : books.assets.at(venue, action.cashAsset()).flatMap(cash ->
            new CorporateActions(books).mayPayLate(venue, action.time(),
            new Terms(assetId, 1, 1, action.cash(), cash.assetId())));
    }

    private void book(final VenueAction action)
    {
        final Terms terms = new Terms(assetId(action.asset()), action.newShares(), action.oldShares(), action.cash(),
            action.cash().signum() == 0 ? 0 : assetId(action.cashAsset()));
        final Omnibus omnibus = books.placeOf(venue, action.beginId());
        if (action.beginId() <= omnibus.openedId())
        {
            new CorporateActions(books).bookPast(omnibus, action.beginId(), action.time(), terms);
            return;
        }
        new CorporateActions(books).book(omnibus, action.beginId(), action.time(), terms);
        if (!custody.isToldOfTransfers())
        {
            custody.bookByTerms(action.beginId(), terms);
        }
    }

    private long assetId(final VenueAsset.Name name)
    {
        return books.assets.at(venue, name).map(LedgerAsset::assetId)
            .orElseThrow(() -> new IllegalStateException("the venue has no asset " + name));
    }
}

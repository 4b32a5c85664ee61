package io.gavel.broker.books;

import io.gavel.broker.Balance;
import io.gavel.broker.Entry;
import io.gavel.broker.LedgerAsset;
import io.gavel.broker.Notice;
import io.gavel.broker.RefusedException;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import static java.math.BigDecimal.ZERO;

/** Keeps what a venue has done and the broker can't book, until staff say what it was. */
public final class Suspense
{
    // The owner of the keys by which each event is passed on once.
    private static final long NOTICES = Long.MIN_VALUE;

    private final Books books;

    /**
     * An action that waits for its notice.
     *
     * @param beginId    below zero where the books of release 0.2.0 did not name the event.
     * @param transferId of the event that moved the firm's balances; 0 for none.
     */
    record Held(String venue, long beginId, long transferId, long assetId, boolean isSplit)
    {
    }

    Suspense(final Books books)
    {
        this.books = books;
    }

    /**
     * Passes on, once, a split or a dividend that the broker could not book by itself.
     *
     * @param isForced whether to take terms that don't fit what the event moved. The house then bears the difference.
     */
    public void bookNotice(final String venue, final long eventId, final Notice notice, final boolean isForced)
    {
        RefusedException.require(notice.newShares() > 0 && notice.oldShares() > 0 && notice.cash() != null &&
            (notice.isSplit() || notice.cash().signum() != 0),
            "expected two different numbers of shares above zero, or 1:1 with a dividend above zero");
        final boolean pays = notice.cash().signum() != 0;
        final Terms terms = new Terms(books.assets.named(notice.asset()).assetId(), notice.newShares(),
            notice.oldShares(), pays ? Requests.positive("cash", notice.cash()) : ZERO,
            pays ? books.assets.named(notice.cashAsset()).assetId() : 0);
        final Omnibus omnibus = books.tables.rows(Books.VENUES).find(venue).orElseThrow(
            () -> new RefusedException(RefusedException.Code.NOT_FOUND, "the books have no venue " + venue));
        new Requests(books).once(NOTICES, venue + " " + eventId, text(terms), () ->
        {
            passOn(omnibus, eventId, terms, isForced);
            return 0L;
        });
    }

    /** Gives the house a part of what the suspense account has of an asset, or of what it lacks. */
    Entry release(final LedgerAsset asset, final BigDecimal amount)
    {
        final BigDecimal balance = books.ledger.balance(Balance.SUSPENSE, asset.assetId()).balance();
        if (amount.compareTo(balance.abs()) > 0)
        {
            throw new RefusedException(RefusedException.Code.INSUFFICIENT_FUNDS,
                "the suspense account has " + Books.text(balance) + " " + asset.symbol());
        }
        return books.ledger.post(new Ledger.Cause(Entry.Kind.RELEASE, Balance.HOUSE, 0, 0), Balance.SUSPENSE, asset,
            balance.signum() > 0 ? amount.negate() : amount);
    }

    /** Makes a notice for an event do nothing, or be refused where it has other terms. */
    void notePassedOn(final String venue, final long eventId, final Terms terms)
    {
        new Requests(books).note(NOTICES, venue + " " + eventId, text(terms));
    }

    void hold(final Held held)
    {
        books.tables.update("INSERT INTO held_actions VALUES (?, ?, ?, ?, ?)", held);
        books.actions.recount(held.venue, held.assetId);
    }

    /** Notes the event that moved the balances for a held action. The notice must name the action's own event. */
    void addTransfer(final Held held, final long transferId)
    {
        books.tables.update("UPDATE held_actions SET transfer_id = ? WHERE venue = ? AND begin_id = ?", transferId,
            held.venue, held.beginId);
        if (transferId != held.beginId)
        {
            new Requests(books).note(NOTICES, held.venue + " " + transferId, "a part of event " + held.beginId);
        }
    }

    /** The last action of a venue up to an event that is still held. */
    Optional<Held> heldUpTo(final String venue, final long eventId)
    {
        return books.tables.first(Held.class,
            "SELECT * FROM held_actions WHERE venue = ? AND begin_id <= ? ORDER BY begin_id DESC LIMIT 1", venue,
            eventId).filter(held -> BookedIds.shardOf(held.beginId) == BookedIds.shardOf(eventId));
    }

    int heldSplits(final String venue, final long assetId)
    {
        return heldSplitsOf(venue, assetId).size();
    }

    /** Drops the actions that a venue has lost by a restore. */
    void dropAfter(final String venue, final long keptId)
    {
        books.tables.list(
            Held.class, "SELECT * FROM held_actions WHERE venue = ? AND begin_id > ? AND begin_id < ?", venue,
            keptId, BookedIds.end(keptId)).forEach(this::drop);
    }

    private void passOn(final Omnibus omnibus, final long eventId, final Terms terms, final boolean isForced)
    {
        final String venue = omnibus.venue();
        final Optional<Held> held = heldUpTo(venue, eventId).filter(each -> each.beginId == eventId);
        final List<Ledger.Line> got = books.tables.list(Ledger.Line.class, """
            SELECT * FROM entries WHERE contra = ? AND exec_id = ? AND exec_id > 0 AND account <= 0
            AND asset_id IN (?, ?)""",
            omnibus.account(), held.map(Held::transferId).orElse(eventId), terms.assetId(), terms.cashAssetId());
        if (got.isEmpty() && held.filter(each -> each.assetId == terms.assetId()).isEmpty())
        {
            throw new RefusedException(RefusedException.Code.NOT_FOUND,
                "event " + eventId + " of " + venue + " left neither of these assets to be booked");
        }
        final List<Held> splits = heldSplitsOf(venue, terms.assetId());
        held.or(() -> splits.stream().filter(each -> each.beginId < 0 && terms.isSplit()).findFirst())
            .ifPresent(this::drop);
        splits.stream().filter(each -> each.beginId > 0 && each.beginId < eventId).findFirst().ifPresent(earlier ->
        {
            throw new RefusedException(
                RefusedException.Code.CONFLICT, "book the notice of the split at event " + earlier.beginId + " first");
        });

        if (!got.isEmpty() && !isForced)
        {
            requireFit(omnibus, got, terms);
        }
        got.stream().filter(line -> line.entry().account() == Balance.SUSPENSE).forEach(this::releaseWhatIsLeft);
        final Instant time = got.stream().map(line -> line.entry().time()).findFirst().orElse(books.now);
        new CorporateActions(books).book(omnibus, eventId, time, terms);
    }

    // A notice can't be taken back, so a slip in its terms must not reach the customers.
    private void requireFit(final Omnibus omnibus, final List<Ledger.Line> got, final Terms terms)
    {
        final long execId = got.get(0).entry().execId();
        final Custody custody = new Custody(books, omnibus.venue());
        custody.movesByTerms(execId - 1, terms).forEach((assetId, due) ->
        {
            final BigDecimal moved = got.stream().filter(line -> line.assetId() == assetId)
                .map(line -> line.entry().amount()).reduce(ZERO, BigDecimal::add);
            RefusedException.require(due.compareTo(moved) == 0, "these terms would have brought the firm " +
                Books.text(due) + " " + books.assets.get(assetId).symbol() + ", but event " + execId + " brought " +
                Books.text(moved));
        });
    }

    private void releaseWhatIsLeft(final Ledger.Line line)
    {
        final BigDecimal left = books.ledger.balance(Balance.SUSPENSE, line.assetId()).balance();
        if (left.signum() == line.entry().amount().signum())
        {
            release(books.assets.get(line.assetId()), left.abs().min(line.entry().amount().abs()));
        }
    }

    private List<Held> heldSplitsOf(final String venue, final long assetId)
    {
        return books.tables.list(Held.class,
            "SELECT * FROM held_actions WHERE venue = ? AND asset_id = ? AND is_split = 1 ORDER BY begin_id", venue,
            assetId);
    }

    private void drop(final Held held)
    {
        books.tables.update("DELETE FROM held_actions WHERE venue = ? AND begin_id = ?", held.venue, held.beginId);
        books.actions.recount(held.venue, held.assetId);
    }

    private String text(final Terms terms)
    {
        return books.assets.get(terms.assetId()).symbol() + " " + terms.newShares() + ":" + terms.oldShares() + " " +
            Books.text(terms.cash()) + " " +
            (terms.cashAssetId() == 0 ? "" : books.assets.get(terms.cashAssetId()).symbol());
    }
}

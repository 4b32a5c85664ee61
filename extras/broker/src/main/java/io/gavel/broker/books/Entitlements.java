package io.gavel.broker.books;

import io.gavel.broker.Balance;
import io.gavel.broker.Entry;
import io.gavel.broker.Notification;
import io.gavel.broker.store.Rows;
import io.gavel.broker.store.Table;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.function.Consumer;

import static java.math.BigDecimal.ZERO;

/**
 * On how many shares each customer is entitled to an action, and what he has got for them. The house pays, and keeps
 * what the venues pay. A trade counts as before an action if its own venue had not made that action yet.
 */
final class Entitlements
{
    private static final Table<Claim> CLAIMS = new Table<>(
        "entitlements", Claim.class, "action_id, customer_id", row -> List.of(row.actionId, row.customerId));
    private static final int PAGE = 5000;

    private final Books books;

    /**
     * One customer's part in an action.
     *
     * @param quantity below zero where he owes shares, or bought after the action at one venue and sold before it at
     *                 another.
     * @param shares   that a split has added, or below zero taken.
     */
    record Claim(long actionId, long customerId, BigDecimal quantity, BigDecimal shares, BigDecimal cash)
    {
    }

    Entitlements(final Books books)
    {
        this.books = books;
    }

    /** Books the shares of a trade, a bust or a correction, with what they change in actions that the venue awaits. */
    void settle(
        final String venue, final Ledger.Cause cause, final long customerId, final long assetId,
        final BigDecimal quantity)
    {
        final List<Action> awaited = books.actions.awaited(venue, assetId);
        final BigDecimal added = quantity.signum() == 0 ? ZERO : carry(awaited, customerId, quantity);
        // What the customer gets comes first, so that he never seems to lack shares.
        books.ledger.settle(fromHouse(Entry.Kind.SPLIT), customerId, assetId, added.max(ZERO));
        books.ledger.settle(cause, customerId, assetId, quantity);
        books.ledger.settle(fromHouse(Entry.Kind.SPLIT), customerId, assetId, added.min(ZERO));
    }

    /** Entitles a customer on more shares, or on fewer. What a split makes of them counts for the actions after it. */
    void entitle(final Action action, final List<Action> following, final long customerId, final BigDecimal quantity)
    {
        final BigDecimal added = change(action, customerId, quantity);
        books.ledger.settle(fromHouse(Entry.Kind.SPLIT), customerId, action.terms().assetId(),
            added.signum() == 0 ? ZERO : added.add(carry(following, customerId, added)));
    }

    /**
     * Brings what each customer has got of a dividend up to the part that the venues have paid.
     *
     * @param paidShares on which they have paid; null where the customers are owed all of it.
     */
    void payDividend(final Action action, final String venue, final BigDecimal paidShares)
    {
        final BigDecimal[] total = {ZERO};
        forEach(action, claim -> total[0] = total[0].add(claim.quantity.max(ZERO)));
        final boolean isWhole = paidShares == null || paidShares.signum() > 0 && paidShares.compareTo(total[0]) >= 0;
        final Terms terms = action.terms();
        final int decimals = books.assets.get(terms.cashAssetId()).decimals();
        forEach(action, claim ->
        {
            final BigDecimal whole = terms.cashFor(claim.quantity, books.assets::decimals);
            final BigDecimal due = isWhole ? whole : paidShares.signum() == 0 ? ZERO :
                whole.multiply(paidShares).divide(total[0], decimals, RoundingMode.DOWN);
            final BigDecimal cash = due.subtract(claim.cash);
            if (cash.signum() != 0)
            {
                books.notify(claim.customerId, Notification.Kind.DIVIDEND, 0,
                    dividendText(terms, venue, claim.quantity, cash, cash.compareTo(whole) == 0));
                books.tables.rows(CLAIMS).put(new Claim(claim.actionId, claim.customerId, claim.quantity, ZERO, due));
                books.ledger.settle(fromHouse(Entry.Kind.DIVIDEND), claim.customerId, terms.cashAssetId(), cash);
            }
        });
    }

    /** Takes back all that an action gave, as no venue has made it after all. */
    void takeBack(final Action action)
    {
        final Terms terms = action.terms();
        final Ledger.Cause cause = fromHouse(Entry.Kind.BUST);
        Consents.revokeIfSplit(books.tables, terms);
        forEach(action, claim ->
        {
            books.notify(claim.customerId, Notification.Kind.BUST, 0, "The venue has lost its last events, and with " +
                "them the " + (terms.isSplit() ? "split" : "dividend") + " of " + symbol(terms.assetId()));
            books.tables.rows(CLAIMS).put(new Claim(claim.actionId, claim.customerId, ZERO, ZERO, ZERO));
            books.ledger.settle(cause, claim.customerId, terms.assetId(), claim.shares.negate());
            books.ledger.settle(cause, claim.customerId, terms.cashAssetId(), claim.cash.negate());
        });
    }

    void forEach(final Action action, final Consumer<Claim> visitor)
    {
        List<Claim> page = claims(action, 0);
        for (; !page.isEmpty(); page = claims(action, page.get(page.size() - 1).customerId))
        {
            page.forEach(visitor);
        }
    }

    /** Passes shares through actions in their order. Returns what the splits among them add, which is yet to book. */
    private BigDecimal carry(final List<Action> actions, final long customerId, final BigDecimal quantity)
    {
        BigDecimal added = ZERO;
        for (final Action action : actions)
        {
            added = added.add(change(action, customerId, quantity.add(added)));
        }
        return added;
    }

    // A dividend's cash follows when the next venue pays.
    private BigDecimal change(final Action action, final long customerId, final BigDecimal by)
    {
        if (by.signum() == 0)
        {
            return ZERO;
        }
        final Rows<Claim> rows = books.tables.rows(CLAIMS);
        final Claim old = rows.find(action.actionId(), customerId)
            .orElseGet(() -> new Claim(action.actionId(), customerId, ZERO, ZERO, ZERO));
        final BigDecimal quantity = old.quantity.add(by);
        final Terms terms = action.terms();
        if (!terms.isSplit())
        {
            rows.put(new Claim(old.actionId, customerId, quantity, ZERO, old.cash));
            return ZERO;
        }
        final BigDecimal shares = terms.sharesFor(quantity, books.assets::decimals);
        final BigDecimal cash = terms.cashFor(quantity, books.assets::decimals);
        books.notify(customerId, Notification.Kind.SPLIT, 0,
            (old.quantity.signum() == 0 ? "A" : "A trade changes what you held before the split. The") + " split of " +
            terms.newShares() + ":" + terms.oldShares() + " made your " + amount(quantity, terms.assetId()) + " " +
            Books.text(shares) + (cash.signum() == 0 ? "" : ", and paid " + amount(cash, terms.cashAssetId())));
        final Claim claim = rows.put(new Claim(old.actionId, customerId, quantity, shares.subtract(quantity), cash));
        books.ledger.settle(fromHouse(Entry.Kind.SPLIT), customerId, terms.cashAssetId(), cash.subtract(old.cash));
        return claim.shares.subtract(old.shares);
    }

    private String dividendText(
        final Terms terms, final String venue, final BigDecimal quantity, final BigDecimal cash, final boolean isWhole)
    {
        if (cash.signum() < 0 && quantity.signum() < 0)
        {
            return "A dividend cost you " + amount(cash.negate(), terms.cashAssetId()) + ", as you owed " +
                amount(quantity.negate(), terms.assetId());
        }
        if (cash.signum() < 0)
        {
            return "A dividend took back " + amount(cash.negate(), terms.cashAssetId()) + ", as your trades leave " +
                "you entitled on " + amount(quantity, terms.assetId());
        }
        return "A dividend paid " + amount(cash, terms.cashAssetId()) + " on your " +
            amount(quantity, terms.assetId()) + (isWhole ? "" : ". That is " + venue + "'s part of " +
            amount(terms.cash(), terms.cashAssetId()) + " a share, as several venues keep the shares");
    }

    private List<Claim> claims(final Action action, final long afterCustomerId)
    {
        return books.tables.list(Claim.class,
            "SELECT * FROM entitlements WHERE action_id = ? AND customer_id > ? ORDER BY customer_id LIMIT ?",
            action.actionId(), afterCustomerId, PAGE);
    }

    private String amount(final BigDecimal number, final long assetId)
    {
        return Books.text(number) + " " + symbol(assetId);
    }

    private String symbol(final long assetId)
    {
        return books.assets.get(assetId).symbol();
    }

    private static Ledger.Cause fromHouse(final Entry.Kind kind)
    {
        return new Ledger.Cause(kind, Balance.HOUSE, 0, 0);
    }
}

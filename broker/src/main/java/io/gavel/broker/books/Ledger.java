package io.gavel.broker.books;

import io.gavel.broker.Balance;
import io.gavel.broker.Entry;
import io.gavel.broker.Notification;
import io.gavel.broker.RefusedException;
import io.gavel.broker.store.Rows;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

import static java.math.BigDecimal.ZERO;

/**
 * Balances, and the entries that move them. The omnibus accounts are what the firm has, and the others what it owes.
 * Invariant: in each asset, customers and house add up to the omnibus accounts. No customer is below zero.
 */
public final class Ledger
{
    private static final int PAGE = 5000;

    private final Books books;

    /** Why something moves, and against which account. */
    record Cause(Entry.Kind kind, long contra, long orderId, long execId)
    {
    }

    Ledger(final Books books)
    {
        this.books = books;
    }

    Balance balance(final long account, final String asset)
    {
        return books.sql.rows(Books.BALANCES).find(account, asset)
            .orElseGet(() -> new Balance(account, asset, ZERO, ZERO));
    }

    /** Visits the customers who have ever had an asset. */
    void forEachHolder(final String asset, final Consumer<Long> visitor)
    {
        for (List<Long> page = holders(asset, 0); !page.isEmpty(); page = holders(asset, page.get(page.size() - 1)))
        {
            page.forEach(visitor);
        }
    }

    /** Refuses unless a customer has so much that is not held. */
    void requireAvailable(final long customerId, final String asset, final BigDecimal amount)
    {
        final BigDecimal available = balance(customerId, asset).available();
        if (available.compareTo(amount) < 0)
        {
            requireCustomer(customerId);
            throw new RefusedException(RefusedException.Code.INSUFFICIENT_FUNDS, "this needs " + Books.text(amount) +
                " " + asset + ", and " + Books.text(available.max(ZERO)) + " are available");
        }
    }

    void requireCustomer(final long customerId)
    {
        if (books.sql.rows(Books.CUSTOMERS).find(customerId).isEmpty())
        {
            throw new RefusedException(RefusedException.Code.NOT_FOUND, "there is no customer " + customerId);
        }
    }

    /** Holds more, or with an amount below zero less. */
    void hold(final long account, final String asset, final BigDecimal amount)
    {
        if (amount.signum() != 0)
        {
            change(account, asset, ZERO, amount);
        }
    }

    /**
     * Books what a venue has done, which can't be refused. The house advances what a customer lacks, and orders that
     * have lost their cover are cancelled.
     */
    void settle(final Cause cause, final long account, final String asset, final BigDecimal amount)
    {
        if (amount.signum() == 0)
        {
            return;
        }
        if (account != Balance.HOUSE && amount.signum() < 0)
        {
            final Balance before = balance(account, asset);
            final BigDecimal lacking = amount.negate().subtract(before.balance());
            if (lacking.signum() > 0)
            {
                post(new Cause(Entry.Kind.SHORTFALL, Balance.HOUSE, cause.orderId, 0), account, asset, lacking);
                final String debt = Books.text(lacking) + " " + asset + " after a " +
                    cause.kind.name().toLowerCase(Locale.ROOT);
                books.notify(account, Notification.Kind.SHORTFALL, cause.orderId, "You owe us " + debt);
                books.incident("customer " + account + " owes " + debt + ", which the house has advanced");
            }
            if (before.held().signum() > 0 && before.available().add(amount).signum() < 0)
            {
                books.orders.cancelUncovered(account, asset);
            }
        }
        post(cause, account, asset, amount);
    }

    Entry post(final Cause cause, final long account, final String asset, final BigDecimal amount)
    {
        change(cause.contra, asset, cause.contra == Balance.HOUSE ? amount.negate() : amount, ZERO);
        final BigDecimal balance = change(account, asset, amount, ZERO).balance();
        final Rows<Entry> entries = books.sql.rows(Books.ENTRIES);
        return entries.append(new Entry(entries.nextId(), books.now, cause.kind, account, cause.contra, asset, amount,
            balance, cause.orderId, cause.execId));
    }

    private List<Long> holders(final String asset, final long afterId)
    {
        return books.sql.list(Long.class,
            "SELECT account FROM balances WHERE account > ? AND asset = ? ORDER BY account LIMIT ?", afterId, asset,
            PAGE);
    }

    private Balance change(final long account, final String asset, final BigDecimal amount, final BigDecimal held)
    {
        final Balance before = balance(account, asset);
        final Balance after = new Balance(account, asset, before.balance().add(amount), before.held().add(held));
        if (after.held().signum() < 0 || account > 0 && after.balance().signum() < 0)
        {
            throw new IllegalStateException("a balance would fall below zero: " + after);
        }
        return books.sql.rows(Books.BALANCES).put(after);
    }
}

package io.gavel.broker;

import io.gavel.broker.books.Books;
import io.gavel.broker.books.CorporateActions;
import io.gavel.broker.books.Ledger;
import io.gavel.broker.books.Requests;
import io.gavel.broker.store.Database;
import io.gavel.broker.venue.Dealer;
import io.gavel.client.GavelClient;
import io.gavel.venue.OrderParties;

import java.math.BigDecimal;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A retail broker: customers, their ledger and their orders. Any instance takes requests, and the one that leads deals
 * with the venues. It is safe for any number of threads.
 *
 * <p>Each request has an idempotency key of 1 to 64 printable ASCII characters. A repeat does nothing, and gets the
 * result as it now stands. A future completes after the commit, on the database's thread: never block there. It fails
 * with a {@link RefusedException}. Reads block, and lists are newest first, below an id.
 */
public final class Broker implements AutoCloseable
{
    public static final int PAGE_MAX = 1000;

    private final BrokerSettings settings;
    private final Database database;
    private final Dealer dealer;

    Broker(
        final BrokerSettings settings,
        final Map<String, OrderParties> parties,
        final UnaryOperator<Connection> connections)
    {
        this.settings = settings;
        database = new Database(settings.database(), connections);
        try
        {
            requireEveryVenue();
        }
        catch (final RuntimeException e)
        {
            database.close();
            throw e;
        }
        dealer = new Dealer(database, settings, parties);
    }

    /**
     * Opens the database, and begins to reach the venues.
     *
     * @throws IllegalStateException where the database can't be used.
     */
    public static Broker start(final BrokerSettings settings)
    {
        return start(settings, Map.of());
    }

    /**
     * The same, with the parties of the orders at some venues, by their names. The broker adds each order's client:
     * {@link BrokerSettings#CLIENT_CODE_BASE} plus its customer's id.
     */
    public static Broker start(final BrokerSettings settings, final Map<String, OrderParties> parties)
    {
        GavelClient.checkJvm();
        return new Broker(settings, parties, UnaryOperator.identity());
    }

    /** Adds a customer. A repeat must have the same name, and keeps the first hash. */
    public CompletableFuture<Customer> openCustomer(final String key, final String name, final String passwordHash)
    {
        return request(requests -> requests.openCustomer(key, name, passwordHash));
    }

    /** Credits a customer from the house. Bringing the money or the shares to a venue is the firm's business. */
    public CompletableFuture<Entry> deposit(
        final long customerId, final String key, final String asset, final BigDecimal amount)
    {
        return request(requests -> requests.move(Entry.Kind.DEPOSIT, customerId, key, asset, amount));
    }

    /**
     * Debits what a customer without debts has available. One who has a second factor must have allowed it. The staff's
     * keys are apart from the customer's own.
     */
    public CompletableFuture<Entry> withdraw(
        final long customerId, final String key, final String asset, final BigDecimal amount)
    {
        return request(requests -> requests.move(Entry.Kind.WITHDRAWAL, customerId, key, asset, amount));
    }

    /** Has the house bear an amount that a customer owes. */
    public CompletableFuture<Entry> writeOff(
        final long customerId, final String key, final String asset, final BigDecimal amount)
    {
        return request(requests -> requests.writeOff(customerId, key, asset, amount));
    }

    /** Stores an order with its hold. It is sent afterwards, and expires if it reaches no venue within a minute. */
    public CompletableFuture<Order> place(final long customerId, final String key, final OrderRequest request)
    {
        return wakeAfter(request(requests -> requests.place(customerId, key, request)));
    }

    /** Answers CANCELING while a venue may have the order, which may then still fill. One that has ended stays so. */
    public CompletableFuture<Order> cancel(final long customerId, final String key, final long orderId)
    {
        return wakeAfter(request(requests -> requests.cancel(customerId, key, orderId)));
    }

    /**
     * Passes a split or a dividend on, once, whose terms the venue did not tell. An incident names its event. Terms
     * that don't fit what that event moved are refused.
     */
    public CompletableFuture<Notice> bookNotice(final String venue, final long execId, final Notice notice)
    {
        return bookNotice(venue, execId, notice, false);
    }

    /** The same, but a forced notice need not fit. The house bears the difference. */
    public CompletableFuture<Notice> bookNotice(
        final String venue, final long execId, final Notice notice, final boolean isForced)
    {
        return database.write(tables ->
        {
            new Books(tables, settings).suspense.bookNotice(venue, execId, notice, isForced);
            return notice;
        });
    }

    /** Gives the house an amount that {@link Balance#SUSPENSE} has, or has the house bear one that it lacks. */
    public CompletableFuture<Entry> release(final String key, final String asset, final BigDecimal amount)
    {
        return request(requests -> requests.release(key, asset, amount));
    }

    /** Goes on as if a venue had made an action. It gets orders again, and the house pays the rest of a dividend. */
    public CompletableFuture<BookedAction> waive(final long actionId, final String venue)
    {
        return database.write(tables ->
        {
            new CorporateActions(new Books(tables, settings)).waive(actionId, venue);
            return CorporateActions.list(tables, actionId + 1, 1).get(0);
        });
    }

    /** The splits and dividends that the venues have made. */
    public List<BookedAction> corporateActions(final long beforeId, final int limit)
    {
        return database.read(tables -> CorporateActions.list(tables, beforeId, page(limit)));
    }

    /** Every asset of the ledger, by ascending id. */
    public List<LedgerAsset> assets()
    {
        return list(LedgerAsset.class, "SELECT * FROM assets ORDER BY asset_id");
    }

    /** The symbols that the assets had before, oldest first. */
    public List<FormerSymbol> formerSymbols()
    {
        return list(FormerSymbol.class, "SELECT * FROM former_symbols ORDER BY until_at");
    }

    public Optional<Customer> customer(final String name)
    {
        // PostgreSQL takes no text with a NUL.
        return name.indexOf(0) >= 0 ? Optional.empty() :
            list(Customer.class, "SELECT * FROM customers WHERE name = ?", name).stream().findFirst();
    }

    /** Those of a customer, of {@link Balance#HOUSE} or of {@link Balance#SUSPENSE}, by asset. */
    public List<Balance> balances(final long account)
    {
        return list(Balance.class, "SELECT * FROM balances WHERE account = ? ORDER BY asset", account);
    }

    /** What a customer owes the house, by symbol. What the customer gets of an asset pays the debt in it first. */
    public Map<String, BigDecimal> debts(final long customerId)
    {
        return database.read(tables -> Ledger.debts(tables, customerId));
    }

    /** The customers who have debts. */
    public List<Customer> debtors(final long beforeId, final int limit)
    {
        return list(Customer.class, """
            SELECT * FROM customers WHERE customer_id IN (SELECT account FROM balances WHERE debt <> '0')
            AND customer_id < ? ORDER BY customer_id DESC LIMIT ?""", beforeId, page(limit));
    }

    public Optional<Order> order(final long customerId, final long orderId)
    {
        return list(Order.class, "SELECT * FROM orders WHERE order_id = ? AND customer_id = ?", orderId, customerId)
            .stream().findFirst();
    }

    /** What went to the venues for an order, oldest first. */
    public List<Child> children(final long customerId, final long orderId)
    {
        return list(Child.class, """
            SELECT children.* FROM orders JOIN children USING (order_id) WHERE order_id = ? AND customer_id = ?
            ORDER BY child_id""", orderId, customerId);
    }

    public List<Order> orders(final long customerId, final boolean isOpenOnly, final long beforeId, final int limit)
    {
        return list(Order.class, "SELECT * FROM orders WHERE customer_id = ? AND order_id < ?" +
            (isOpenOnly ? " AND status IN ('OPEN', 'CANCELING')" : "") + " ORDER BY order_id DESC LIMIT ?", customerId,
            beforeId, page(limit));
    }

    public List<Entry> entries(final long account, final long beforeId, final int limit)
    {
        return list(Entry.class, "SELECT * FROM entries WHERE account = ? AND entry_id < ? ORDER BY entry_id DESC " +
            "LIMIT ?", account, beforeId, page(limit));
    }

    public List<Notification> notifications(final long customerId, final long beforeId, final int limit)
    {
        return list(Notification.class, """
            SELECT * FROM notifications WHERE customer_id = ? AND notification_id < ?
            ORDER BY notification_id DESC LIMIT ?""", customerId, beforeId, page(limit));
    }

    public List<Incident> incidents(final long beforeId, final int limit)
    {
        return list(Incident.class, "SELECT * FROM incidents WHERE incident_id < ? ORDER BY incident_id DESC LIMIT ?",
            beforeId, page(limit));
    }

    /** What customers may trade: the instruments of the home venue, by symbol. */
    public List<Instrument> instruments()
    {
        return list(Instrument.class, "SELECT * FROM instruments WHERE venue = ? AND is_listed = 1 ORDER BY symbol",
            settings.venues().get(0).name());
    }

    /** Whether some venue has yet to make a split of this asset that another has made, or staff to book it. */
    public boolean isSplitting(final String asset)
    {
        return !list(String.class, """
            SELECT venue FROM assets JOIN lags USING (asset_id) WHERE symbol = ? AND splits > 0
            AND EXISTS (SELECT 1 FROM instruments
                WHERE instruments.venue = lags.venue AND base_id = lags.asset_id AND is_listed = 1)""", asset)
            .isEmpty();
    }

    /** What the omnibus account at a venue has by the ledger, by that venue's symbols. */
    public Map<String, BigDecimal> omnibus(final String venue)
    {
        return list(Balance.class, """
            SELECT account, COALESCE(symbol, asset), balance, held FROM venues JOIN balances ON account = omnibus
            LEFT JOIN asset_links ON venue = name AND asset_links.asset_id = balances.asset_id WHERE name = ?""", venue)
            .stream().collect(Collectors.toMap(Balance::asset, Balance::balance, BigDecimal::add, TreeMap::new));
    }

    /** The entries against an omnibus account, oldest event first. The limit counts events, so none is cut in two. */
    public List<Entry> venueEntries(final String venue, final long afterExecId, final int limit)
    {
        return list(Entry.class, """
            WITH page AS (SELECT DISTINCT contra, exec_id FROM entries
                WHERE contra = (SELECT omnibus FROM venues WHERE name = ?) AND exec_id > ?
                ORDER BY contra, exec_id LIMIT ?)
            SELECT entries.* FROM page JOIN entries USING (contra, exec_id) ORDER BY exec_id, entry_id""",
            venue, afterExecId, page(limit));
    }

    /** Whether the database answers and knows the home's instruments, so that orders can be taken. */
    public boolean isReady()
    {
        try
        {
            return !list(String.class, "SELECT name FROM venues WHERE name = ?", settings.venues().get(0).name())
                .isEmpty();
        }
        catch (final RefusedException unavailable)
        {
            return false;
        }
    }

    /** Whether this instance holds the venues' sessions. */
    public boolean isLeader()
    {
        return database.term() != 0;
    }

    /** For each venue "trading", or why this instance sends no order there. */
    public Map<String, String> venueStates()
    {
        return dealer.states();
    }

    /** Has the leader look for corporate actions and transfers at once. It does so twice a second anyway. */
    public void refresh()
    {
        dealer.refresh();
    }

    /** For the tables of whoever builds on the broker. */
    public Database database()
    {
        return database;
    }

    /** Stops at once. Open orders stay at the venues, and the next instance books what has happened meanwhile. */
    @Override
    public void close()
    {
        dealer.close();
        database.close();
    }

    private void requireEveryVenue()
    {
        for (final String name : list(String.class, "SELECT name FROM venues"))
        {
            if (settings.venues().stream().noneMatch(venue -> venue.name().equals(name)) &&
                omnibus(name).values().stream().anyMatch(balance -> balance.signum() != 0))
            {
                throw new IllegalStateException("the ledger has balances at " + name + ", which the settings lack");
            }
        }
    }

    private <T> CompletableFuture<T> request(final Function<Requests, T> work)
    {
        return database.write(tables -> work.apply(new Requests(new Books(tables, settings))));
    }

    private CompletableFuture<Order> wakeAfter(final CompletableFuture<Order> stored)
    {
        stored.thenRun(dealer::wake);
        return stored;
    }

    private <T> List<T> list(final Class<T> type, final String query, final Object... arguments)
    {
        return database.read(tables -> tables.list(type, query, arguments));
    }

    private static int page(final int limit)
    {
        RefusedException.require(limit >= 1 && limit <= PAGE_MAX, "limit: expected 1 to " + PAGE_MAX);
        return limit;
    }
}

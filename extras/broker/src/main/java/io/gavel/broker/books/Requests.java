package io.gavel.broker.books;

import io.gavel.broker.Balance;
import io.gavel.broker.Customer;
import io.gavel.broker.Entry;
import io.gavel.broker.LedgerAsset;
import io.gavel.broker.Notification;
import io.gavel.broker.Order;
import io.gavel.broker.OrderRequest;
import io.gavel.broker.RefusedException;
import io.gavel.broker.store.Rows;
import io.gavel.broker.store.Table;
import io.gavel.schema.Side;

import java.math.BigDecimal;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** What customers and staff ask for. Each is done once for its key. A refused request does not use up its key. */
public final class Requests
{
    private static final Table<Done> DONE =
        new Table<>("requests", Done.class, "owner, request_key", row -> List.of(row.owner, row.key));
    private static final Pattern KEY = Pattern.compile("[ -~]{1,64}");
    private static final Pattern SYMBOL = Pattern.compile("[!-~]{1,64}");
    private static final Pattern NAME = Pattern.compile("[^\\p{C}\\s]([^\\p{C}]{0,62}[^\\p{C}\\s])?");
    private static final Pattern HASH = Pattern.compile("[ -~]{0,512}");
    private static final int DIGITS_MAX = 18;

    private final Books books;

    /** The owner is the customer who asked; that id negated for staff who act for him; 0 for the firm. */
    private record Done(long owner, String key, String body, long resultId)
    {
    }

    public Requests(final Books books)
    {
        this.books = books;
    }

    public Customer openCustomer(final String key, final String name, final String passwordHash)
    {
        require(name, NAME, "name: expected 1 to 64 printable characters, without spaces at the ends");
        require(passwordHash, HASH, "passwordHash: expected at most 512 printable ASCII characters");
        final Rows<Customer> customers = books.tables.rows(Books.CUSTOMERS);
        return customers.get(once(0, key, name, () ->
        {
            if (books.tables.first(Long.class, "SELECT customer_id FROM customers WHERE name = ?", name).isPresent())
            {
                throw new RefusedException(RefusedException.Code.CONFLICT, "another customer has this name");
            }
            return customers.put(new Customer(customers.nextId(), name, passwordHash)).customerId();
        }));
    }

    /** Books a DEPOSIT or a WITHDRAWAL against the house. */
    public Entry move(
        final Entry.Kind kind, final long customerId, final String key, final String asset, final BigDecimal asked)
    {
        require(asset, SYMBOL, "asset: expected a symbol");
        final BigDecimal amount = positive("amount", asked);
        final String what = Books.text(amount) + " " + asset;
        books.ledger.requireCustomer(customerId);
        return entry(-customerId, key, kind + " " + what, asset, amount, named ->
        {
            final boolean isDeposit = kind == Entry.Kind.DEPOSIT;
            if (!isDeposit)
            {
                books.ledger.requireNoDebt(customerId);
                books.ledger.requireAvailable(customerId, named.assetId(), amount);
                Consents.use(books, customerId, named, amount);
            }
            books.notify(customerId, isDeposit ? Notification.Kind.DEPOSIT : Notification.Kind.WITHDRAWAL, 0,
                (isDeposit ? "Deposited " : "Withdrew ") + what);
            return books.ledger.post(
                new Ledger.Cause(kind, Balance.HOUSE, 0, 0), customerId, named, isDeposit ? amount : amount.negate());
        });
    }

    /** Has the house bear a part of a customer's debt, or all of it. */
    public Entry writeOff(final long customerId, final String key, final String asset, final BigDecimal asked)
    {
        require(asset, SYMBOL, "asset: expected a symbol");
        final BigDecimal amount = positive("amount", asked);
        books.ledger.requireCustomer(customerId);

        return entry(-customerId, key, "WRITE_OFF " + Books.text(amount) + " " + asset, asset, amount, named ->
        {
            final BigDecimal debt = books.ledger.debt(customerId, named.assetId());
            RefusedException.require(
                amount.compareTo(debt) <= 0, "amount: the customer owes " + Books.text(debt) + " " + asset);

            return books.ledger.post(
                new Ledger.Cause(Entry.Kind.WRITE_OFF, Balance.HOUSE, 0, 0), customerId, named, amount);
        });
    }

    /** Brings the suspense account nearer to zero, for the house. */
    public Entry release(final String key, final String asset, final BigDecimal asked)
    {
        require(asset, SYMBOL, "asset: expected a symbol");
        final BigDecimal amount = positive("amount", asked);
        return entry(0, key, "RELEASE " + Books.text(amount) + " " + asset, asset, amount,
            named -> books.suspense.release(named, amount));
    }

    public Order place(final long customerId, final String key, final OrderRequest asked)
    {
        require(asked.symbol(), SYMBOL, "symbol: expected one such as AAPL");
        RefusedException.require(asked.side() == Side.BUY || asked.side() == Side.SELL, "side: expected BUY or SELL");
        RefusedException.require(asked.type() != null && asked.algo() != null, "expected a type and an algo");
        final boolean isAtMarket = asked.type() == OrderRequest.Type.MARKET && asked.price() == null;
        final OrderRequest terms = new OrderRequest(asked.symbol(), asked.side(), asked.type(),
            positive("quantity", asked.quantity()), isAtMarket ? null : positive("price", asked.price()), asked.algo(),
            asked.endAt() == null ? null : asked.endAt().truncatedTo(ChronoUnit.MICROS));
        final String body = terms.side() + " " + Books.text(terms.quantity()) + " " + terms.symbol() + " " +
            terms.type() + (isAtMarket ? "" : " " + Books.text(terms.price())) +
            (terms.algo() == OrderRequest.Algo.NONE && terms.endAt() == null ? "" :
            " " + terms.algo() + " " + terms.endAt());
        return order(customerId, key, body, () -> books.orders.place(customerId, terms));
    }

    public Order cancel(final long customerId, final String key, final long orderId)
    {
        return order(customerId, key, "CANCEL " + orderId, () -> books.orders.cancel(
            books.tables.rows(Books.ORDERS).find(orderId).map(Orders.Stored::order)
                .filter(order -> order.customerId() == customerId).orElseThrow(
                () -> new RefusedException(RefusedException.Code.NOT_FOUND, "you have no order " + orderId)),
            "REQUESTED"));
    }

    /** A number without trailing zeros. Its size is checked first, as 1e999999999 would take for ever to print. */
    static BigDecimal positive(final String field, final BigDecimal number)
    {
        if (number == null || number.signum() <= 0 || number.scale() > DIGITS_MAX ||
            (long)number.precision() - number.scale() > DIGITS_MAX)
        {
            throw new RefusedException(RefusedException.Code.INVALID,
                field + ": expected a number above zero, with at most " + DIGITS_MAX + " digits on each side");
        }
        final BigDecimal stripped = number.stripTrailingZeros();
        return stripped.setScale(Math.max(0, stripped.scale()));
    }

    private Entry entry(
        final long owner, final String key, final String body, final String symbol, final BigDecimal amount,
        final Function<LedgerAsset, Entry> action)
    {
        final Rows<Ledger.Line> entries = books.tables.rows(Books.ENTRIES);
        return entries.get(once(owner, key, body, () ->
        {
            final LedgerAsset asset = books.assets.named(symbol);
            RefusedException.require(
                amount.scale() <= asset.decimals(), "amount: " + symbol + " has " + asset.decimals() + " decimals");
            return entries.keep(new Ledger.Line(action.apply(asset), asset.assetId())).entry().entryId();
        })).entry();
    }

    private Order order(final long customerId, final String key, final String body, final Supplier<Order> action)
    {
        if (customerId < 1)
        {
            books.ledger.requireCustomer(customerId);
        }
        return books.orders.get(once(customerId, key, body, () -> action.get().orderId()));
    }

    /** Returns the id that the action returned, now or at the first request with the key. */
    long once(final long owner, final String key, final String body, final Supplier<Long> action)
    {
        require(key, KEY, "the idempotency key: expected 1 to 64 printable ASCII characters");
        final Rows<Done> rows = books.tables.rows(DONE);
        final Done done = rows.find(owner, key).orElseGet(() -> rows.put(new Done(owner, key, body, action.get())));
        if (!done.body.equals(body))
        {
            throw new RefusedException(
                RefusedException.Code.CONFLICT, "this key was used for another request: " + done.body);
        }
        return done.resultId;
    }

    /** Uses a key up, unless it is in use. */
    void note(final long owner, final String key, final String body)
    {
        final Rows<Done> rows = books.tables.rows(DONE);
        if (rows.find(owner, key).isEmpty())
        {
            rows.put(new Done(owner, key, body, 0));
        }
    }

    private static void require(final String text, final Pattern form, final String message)
    {
        RefusedException.require(text != null && form.matcher(text).matches(), message);
    }
}

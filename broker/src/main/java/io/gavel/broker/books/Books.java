package io.gavel.broker.books;

import io.gavel.broker.Balance;
import io.gavel.broker.BrokerSettings;
import io.gavel.broker.Child;
import io.gavel.broker.Customer;
import io.gavel.broker.Entry;
import io.gavel.broker.Incident;
import io.gavel.broker.Instrument;
import io.gavel.broker.Notification;
import io.gavel.broker.Order;
import io.gavel.broker.RefusedException;
import io.gavel.broker.store.Rows;
import io.gavel.broker.store.Sql;
import io.gavel.broker.store.Table;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import static java.lang.System.Logger.Level.WARNING;

/** The broker's tables and rules, for one piece of work in a transaction. */
public final class Books
{
    static final Table<Customer> CUSTOMERS =
        new Table<>("customers", Customer.class, "customer_id", row -> List.of(row.customerId()));
    static final Table<Balance> BALANCES =
        new Table<>("balances", Balance.class, "account, asset", row -> List.of(row.account(), row.asset()));
    static final Table<Entry> ENTRIES = new Table<>("entries", Entry.class, "entry_id", row -> List.of(row.entryId()));
    static final Table<Order> ORDERS = new Table<>("orders", Order.class, "order_id", row -> List.of(row.orderId()));
    static final Table<Child> CHILDREN =
        new Table<>("children", Child.class, "child_id", row -> List.of(row.childId()));
    static final Table<Omnibus> VENUES = new Table<>("venues", Omnibus.class, "name", row -> List.of(row.venue()));

    private static final Table<Listed> INSTRUMENTS = new Table<>(
        "instruments", Listed.class, "venue, symbol", row -> List.of(row.instrument.venue(), row.instrument.symbol()));
    private static final Table<Notification> NOTIFICATIONS =
        new Table<>("notifications", Notification.class, "notification_id", row -> List.of(row.notificationId()));
    private static final Table<Incident> INCIDENTS =
        new Table<>("incidents", Incident.class, "incident_id", row -> List.of(row.incidentId()));
    private static final System.Logger LOG = System.getLogger(Books.class.getName());

    public final Ledger ledger = new Ledger(this);
    public final Orders orders = new Orders(this);

    final Sql sql;
    final BrokerSettings settings;
    final Instant now;

    // A delisted instrument stays, since its trades may still be reported or busted.
    private record Listed(Instrument instrument, boolean isListed)
    {
    }

    public Books(final Sql sql, final BrokerSettings settings)
    {
        this.sql = sql;
        this.settings = settings;
        now = settings.clock().instant().truncatedTo(ChronoUnit.MICROS);
    }

    /** Stores all that a venue lists now. */
    public void list(final String venue, final List<Instrument> instruments)
    {
        final Map<String, Listed> changed = new HashMap<>();
        instruments.forEach(instrument -> changed.put(instrument.symbol(), new Listed(instrument, true)));
        for (final Listed old : sql.list(Listed.class, "SELECT * FROM instruments WHERE venue = ?", venue))
        {
            changed.putIfAbsent(old.instrument.symbol(), new Listed(old.instrument, false));
            changed.remove(old.instrument.symbol(), old);
        }
        changed.values().forEach(sql.rows(INSTRUMENTS)::put);
    }

    /** Gives an instrument its first price with the trade. The venue's own list follows half a second later. */
    void noteTrade(final Instrument instrument, final BigDecimal price)
    {
        if (instrument.lastPrice().signum() == 0)
        {
            final Rows<Listed> rows = sql.rows(INSTRUMENTS);
            rows.put(new Listed(
                instrument.withLastPrice(price), rows.get(instrument.venue(), instrument.symbol()).isListed));
        }
    }

    /** Stores and logs something that staff must look at. */
    public void incident(final String text)
    {
        LOG.log(WARNING, text);
        sql.rows(INCIDENTS).append(new Incident(sql.rows(INCIDENTS).nextId(), now, text));
    }

    void notify(final long customerId, final Notification.Kind kind, final long orderId, final String text)
    {
        final Rows<Notification> rows = sql.rows(NOTIFICATIONS);
        rows.append(new Notification(rows.nextId(), customerId, now, kind, orderId, text));
    }

    String home()
    {
        return settings.venues().get(0).name();
    }

    Optional<Instrument> listed(final String venue, final String symbol)
    {
        return sql.rows(INSTRUMENTS).find(venue, symbol).filter(Listed::isListed).map(Listed::instrument);
    }

    Instrument instrument(final String venue, final String symbol)
    {
        return sql.rows(INSTRUMENTS).get(venue, symbol).instrument;
    }

    /** The venues' instruments that have the same symbol and assets, in the settings' order. */
    List<Instrument> alike(final Instrument home)
    {
        final List<Instrument> alike = new ArrayList<>();
        settings.venues().forEach(venue -> listed(venue.name(), home.symbol())
            .filter(other -> other.base().equals(home.base()) && other.quote().equals(home.quote()))
            .ifPresent(alike::add));
        return alike;
    }

    /** The decimals of an asset of the home's instruments. */
    int decimals(final String asset)
    {
        return sql.first(Integer.class, """
            SELECT CASE WHEN base = ? THEN base_decimals ELSE quote_decimals END FROM instruments
            WHERE venue = ? AND ? IN (base, quote) LIMIT 1""", asset, home(), asset).orElseThrow(() -> unknown(asset));
    }

    RefusedException unknown(final String name)
    {
        return sql.rows(VENUES).find(home()).isPresent() ?
            new RefusedException(RefusedException.Code.NOT_FOUND, "the venue does not list " + name) :
            new RefusedException(RefusedException.Code.UNAVAILABLE, "the broker has not reached its venue yet");
    }

    /** A number as people write it. */
    static String text(final BigDecimal number)
    {
        return number.stripTrailingZeros().toPlainString();
    }
}

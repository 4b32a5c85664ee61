package io.gavel.broker.books;

import io.gavel.broker.BrokerSettings;
import io.gavel.broker.Child;
import io.gavel.broker.Customer;
import io.gavel.broker.Incident;
import io.gavel.broker.Notification;
import io.gavel.broker.RefusedException;
import io.gavel.broker.store.Rows;
import io.gavel.broker.store.Table;
import io.gavel.broker.store.Tables;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

import static java.lang.System.Logger.Level.WARNING;

/** The broker's tables and rules, for one piece of work in a transaction. */
public final class Books
{
    static final Table<Customer> CUSTOMERS =
        new Table<>("customers", Customer.class, "customer_id", row -> List.of(row.customerId()));
    static final Table<Ledger.Line> ENTRIES =
        new Table<>("entries", Ledger.Line.class, "entry_id", row -> List.of(row.entry().entryId()));
    static final Table<Orders.Stored> ORDERS =
        new Table<>("orders", Orders.Stored.class, "order_id", row -> List.of(row.order().orderId()));
    static final Table<Action> ACTIONS =
        new Table<>("actions", Action.class, "action_id", row -> List.of(row.actionId()));
    static final Table<Child> CHILDREN =
        new Table<>("children", Child.class, "child_id", row -> List.of(row.childId()));
    static final Table<Omnibus> VENUES = new Table<>("venues", Omnibus.class, "name", row -> List.of(row.venue()));

    private static final Table<OnShard> SHARDS =
        new Table<>("shards", OnShard.class, "name, shard_id", row -> List.of(row.omnibus.venue(), row.shardId));
    private static final Table<Notification> NOTIFICATIONS =
        new Table<>("notifications", Notification.class, "notification_id", row -> List.of(row.notificationId()));
    private static final Table<Incident> INCIDENTS =
        new Table<>("incidents", Incident.class, "incident_id", row -> List.of(row.incidentId()));
    private static final System.Logger LOG = System.getLogger(Books.class.getName());

    public final Ledger ledger = new Ledger(this);
    public final Orders orders = new Orders(this);
    public final Listings listings = new Listings(this);
    public final Suspense suspense = new Suspense(this);

    final Assets assets = new Assets(this);
    final ActionStates actions = new ActionStates(this);
    final Entitlements entitlements = new Entitlements(this);
    final Tables tables;
    final BrokerSettings settings;
    final Instant now;

    private record OnShard(int shardId, Omnibus omnibus)
    {
    }

    public Books(final Tables tables, final BrokerSettings settings)
    {
        this.tables = tables;
        this.settings = settings;
        now = settings.clock().instant().truncatedTo(ChronoUnit.MICROS);
    }

    /** Stores and logs something that staff must look at. */
    public void incident(final String text)
    {
        LOG.log(WARNING, text);
        tables.rows(INCIDENTS).append(new Incident(tables.rows(INCIDENTS).nextId(), now, text));
    }

    public void notify(final long customerId, final Notification.Kind kind, final long orderId, final String text)
    {
        final Rows<Notification> rows = tables.rows(NOTIFICATIONS);
        rows.append(new Notification(rows.nextId(), customerId, now, kind, orderId, text));
    }

    /** A venue's places by shard. None before its books are opened. */
    public static NavigableMap<Integer, Omnibus> places(final Tables tables, final String venue)
    {
        final NavigableMap<Integer, Omnibus> places = new TreeMap<>();
        tables.first(Omnibus.class, "SELECT * FROM venues WHERE name = ?", venue)
            .ifPresent(first -> places.put(0, first));
        tables.list(OnShard.class, "SELECT * FROM shards WHERE name = ?", venue)
            .forEach(each -> places.put(each.shardId, each.omnibus));
        return places;
    }

    Optional<Omnibus> place(final String venue, final int shardId)
    {
        return shardId == 0 ? tables.rows(VENUES).find(venue) :
            tables.rows(SHARDS).find(venue, shardId).map(OnShard::omnibus);
    }

    /** The place on the shard of an event. */
    Omnibus placeOf(final String venue, final long eventId)
    {
        return place(venue, BookedIds.shardOf(eventId)).orElseThrow();
    }

    void store(final Omnibus place)
    {
        if (place.shardId() == 0)
        {
            tables.rows(VENUES).put(place);
        }
        else
        {
            tables.rows(SHARDS).put(new OnShard(place.shardId(), place));
        }
    }

    String home()
    {
        return settings.venues().get(0).name();
    }

    /** A venue's place in the settings, from 0 for the home. One that they no longer name comes last. */
    int rank(final String venue)
    {
        return (int)settings.venues().stream().takeWhile(each -> !each.name().equals(venue)).count();
    }

    RefusedException unknown(final String name)
    {
        return tables.rows(VENUES).find(home()).isPresent() ?
            new RefusedException(RefusedException.Code.NOT_FOUND, "the venue does not list " + name) :
            new RefusedException(RefusedException.Code.UNAVAILABLE, "the broker has not reached its venue yet");
    }

    /** A number as people write it. */
    static String text(final BigDecimal number)
    {
        return number.stripTrailingZeros().toPlainString();
    }
}

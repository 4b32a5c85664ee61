package io.gavel.broker.books;

import io.gavel.broker.Child;
import io.gavel.broker.Instrument;
import io.gavel.broker.Order;
import io.gavel.broker.Router;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import static java.math.BigDecimal.ZERO;

/** Asks the router about the orders that are due, checks its plans, and stores their children. */
public final class Routing
{
    /** Orders of one call. */
    public static final int BATCH = 1024;

    private static final int CHILDREN_MAX = 10_000;
    private static final String LACKS_FUNDS = "BROKER_LACKS_FUNDS";
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final Books books;
    private final Predicate<String> isTrading;
    private Predicate<Listings.Listed> isAlsoTrading = listed -> false;

    /** The predicate tells by a venue's name whether it takes orders now. */
    public Routing(final Books books, final Predicate<String> isTrading)
    {
        this.books = books;
        this.isTrading = isTrading;
    }

    /** Lets a venue take orders in some assets, by its ids for them, although it takes none in others. */
    public Routing alsoTo(final String venue, final LongPredicate isAssetTrading)
    {
        isAlsoTrading =
            listed -> listed.instrument().venue().equals(venue) && isAssetTrading.test(listed.venueBaseId());
        return this;
    }

    /** Routes the orders that are due, and returns their number. */
    public int routeDue()
    {
        final List<Long> due = books.tables.list(
            Long.class, "SELECT order_id FROM orders WHERE wake_at <= ? ORDER BY wake_at, order_id LIMIT " + BATCH,
            books.now);
        if (!due.isEmpty())
        {
            final Map<Long, List<Child>> children = books.tables.list(Child.class, """
                SELECT * FROM children WHERE order_id IN
                (SELECT order_id FROM orders WHERE wake_at <= ? ORDER BY wake_at, order_id LIMIT ?)""",
                books.now, BATCH).stream().sorted(Comparator.comparing(Child::childId))
                .collect(Collectors.groupingBy(Child::orderId));
            due.forEach(orderId -> route(books.orders.get(orderId), children.getOrDefault(orderId, List.of())));
        }
        return due.size();
    }

    /** Makes the orders due that may be waiting for a venue. */
    public void wakeWaiting()
    {
        books.tables.list(Order.class, "SELECT * FROM orders WHERE wake_at > ? AND wake_at <= ?", books.now,
            books.now.plus(RETRY)).forEach(order -> books.orders.store(order.wakingAt(books.now)));
    }

    private void route(final Order order, final List<Child> children)
    {
        final Instant lastChance =
            Objects.requireNonNullElse(order.terms().endAt(), order.placedAt()).plus(Orders.PATIENCE);
        if (books.now.isAfter(lastChance) || children.size() >= CHILDREN_MAX)
        {
            follow(order, children, Router.Plan.NOTHING, List.of());
            return;
        }
        final List<Router.Funds> venues = funds(order);
        final Router.Plan plan;
        try
        {
            plan = venues.isEmpty() ? new Router.Plan(List.of(), books.now.plus(RETRY)) :
                check(books.settings.router().plan(order, children, books.now, venues), order, venues);
        }
        catch (final RuntimeException e)
        {
            books.incident("the router failed on order " + order.orderId() + ", which is cancelled: " + e);
            books.orders.cancel(order, "ROUTER_FAILED");
            return;
        }
        follow(order, children, plan, venues);
    }

    private void follow(
        final Order order, final List<Child> children, final Router.Plan plan, final List<Router.Funds> venues)
    {
        if (plan.slices().isEmpty() && plan.askAgainAt() == null && order.progress().working().signum() == 0)
        {
            final Child last = children.isEmpty() ? null : children.get(children.size() - 1);
            final boolean isRejected =
                last != null && last.state() == Child.State.REJECTED && order.progress().filled().signum() == 0;
            final String reason = whyUnfilled(order, last == null ? "" : last.reason(), venues);
            if (LACKS_FUNDS.equals(reason))
            {
                books.incident("the omnibus accounts have too little " + order.hold().asset() + " for order " +
                    order.orderId());
            }
            books.orders.end(order, isRejected ? Order.Status.REJECTED : Order.Status.EXPIRED, reason);
            return;
        }
        books.orders.store(order.wakingAt(plan.askAgainAt()));
        plan.slices().forEach(slice -> books.orders.addChild(order.orderId(), slice));
    }

    // The customer's funds are held, so a balance that falls short is the firm's.
    private static String whyUnfilled(final Order order, final String childsReason, final List<Router.Funds> venues)
    {
        if (!childsReason.isEmpty())
        {
            return RejectReason.INSUFFICIENT_BALANCE.name().equals(childsReason) ? LACKS_FUNDS : childsReason;
        }
        if (venues.isEmpty())
        {
            return "NO_VENUE";
        }
        final boolean isShort =
            venues.stream().allMatch(funds -> funds.free().compareTo(order.hold().of(funds.instrument().lot())) < 0);
        return isShort ? LACKS_FUNDS : "NO_LIQUIDITY";
    }

    private List<Router.Funds> funds(final Order order)
    {
        final List<Router.Funds> funds = new ArrayList<>();
        final Orders.Stored stored = books.orders.stored(order.orderId());
        for (final Instrument instrument : books.listings.alike(order.terms().symbol(), stored.pair()))
        {
            final boolean takesOrders = isTrading.test(instrument.venue()) ||
                books.listings.at(instrument.venue(), order.terms().symbol(), stored.pair()).filter(isAlsoTrading)
                .isPresent();
            if (takesOrders && !books.actions.isSplitting(instrument.venue(), stored.pair().baseId()))
            {
                final long account = books.tables.rows(Books.VENUES).get(instrument.venue()).account();
                funds.add(new Router.Funds(
                    instrument, books.ledger.balance(account, stored.heldAssetId()).available().max(ZERO)));
            }
        }
        return funds;
    }

    private static Router.Plan check(final Router.Plan plan, final Order order, final List<Router.Funds> venues)
    {
        BigDecimal left = order.unrouted();
        for (final Router.Slice slice : plan.slices())
        {
            left = left.subtract(slice.quantity());
            final int worse = order.terms().side() == Side.BUY ? 1 : -1;
            final boolean fits = venues.stream().map(Router.Funds::instrument).anyMatch(instrument ->
                instrument.venue().equals(slice.venue()) && Orders.isMultiple(slice.quantity(), instrument.lot()) &&
                Orders.isMultiple(slice.price(), instrument.tick()));
            if (!fits || left.signum() < 0 || slice.price().compareTo(order.terms().price()) == worse ||
                slice.timeInForce() != TimeInForce.DAY && slice.timeInForce() != TimeInForce.IOC)
            {
                throw new IllegalArgumentException(slice + " does not fit the order, or the venue");
            }
        }
        return plan;
    }
}

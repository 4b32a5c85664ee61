package io.gavel.broker.books;

import io.gavel.broker.Child;
import io.gavel.broker.Instrument;
import io.gavel.broker.Notification;
import io.gavel.broker.Order;
import io.gavel.broker.OrderRequest;
import io.gavel.broker.RefusedException;
import io.gavel.broker.Router;
import io.gavel.broker.store.Rows;
import io.gavel.schema.CancelReason;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

import static java.math.BigDecimal.ZERO;

/** The life of parents and children. Invariant: a balance's held part is the sum of what its orders hold. */
public final class Orders
{
    /** An order that reaches no venue for so long expires, as its price may be stale by then. */
    public static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final BigDecimal MARKET_BAND = new BigDecimal("0.05");
    // About a minute's work. More would only expire.
    private static final int BACKLOG_MAX = 32_768;
    private static final int BACKLOG_CHECKED_EVERY = 64;
    private static final Duration WORKING_MAX = Duration.ofDays(1);
    private static final String IS_OPEN = "status IN ('OPEN', 'CANCELING')";

    private final Books books;

    /** An order, with the assets that its symbol meant when it was placed. */
    record Stored(Order order, Listings.Pair pair)
    {
        long heldAssetId()
        {
            return order.terms().side() == Side.SELL ? pair.baseId() : pair.quoteId();
        }
    }

    Orders(final Books books)
    {
        this.books = books;
    }

    /** Stores an order with its hold. The leader finds it by its time to wake. */
    Order place(final long customerId, final OrderRequest asked)
    {
        final Listings.Listed listed =
            books.listings.listed(books.home(), asked.symbol()).orElseThrow(() -> books.unknown(asked.symbol()));
        final Instrument home = listed.instrument();
        final Listings.Pair pair = listed.pair();
        final OrderRequest terms = asked.price() == null ? asked.withPrice(bound(asked.side(), home, pair)) : asked;
        requireSteps("quantity", terms.quantity(), home.lot());
        requireSteps("price", terms.price(), home.tick());
        requireTime(terms);
        final Order.Hold hold = hold(terms, home, pair);
        final long heldId = terms.side() == Side.SELL ? pair.baseId() : pair.quoteId();
        books.ledger.requireAvailable(customerId, heldId, hold.of(terms.quantity()));

        final Rows<Stored> rows = books.tables.rows(Books.ORDERS);
        requireRoom(rows);
        final Order order = new Order(
            rows.nextId(), customerId, books.now, terms, hold, Order.Progress.NONE, Order.Status.OPEN, "", books.now);
        books.ledger.hold(customerId, heldId, order.held());
        return rows.put(new Stored(order, pair)).order;
    }

    /** Ends an order once no venue can fill it any more. One that has ended stays as it is. */
    Order cancel(final Order order, final String reason)
    {
        if (order.status() != Order.Status.OPEN)
        {
            return order;
        }
        return order.progress().working().signum() == 0 ? end(order, Order.Status.CANCELED, reason) :
            store(order.with(Order.Status.CANCELING, reason).wakingAt(null));
    }

    void cancelUncovered(final long customerId, final long assetId)
    {
        books.tables.list(Stored.class, "SELECT * FROM orders WHERE customer_id = ? AND " + IS_OPEN, customerId)
            .stream()
            .filter(each -> each.heldAssetId() == assetId).forEach(each -> cancel(each.order, "INSUFFICIENT_FUNDS"));
    }

    /** Cancels what has prices or quantities from before a corporate action. */
    void cancelAllIn(final long assetId)
    {
        openIn(assetId).forEach(order -> cancel(order, CancelReason.CORPORATE_ACTION.name()));
    }

    /** A sale that a venue may still fill in old shares holds what a split has made of them. */
    void holdNewShares(final Terms split)
    {
        for (final Order old : openIn(split.assetId()))
        {
            if (old.terms().side() == Side.SELL)
            {
                final Order.Hold hold = old.hold();
                store(new Order(old.orderId(), old.customerId(), old.placedAt(), old.terms(),
                    new Order.Hold(hold.asset(), split.inNewShares(hold.perUnit()), hold.decimals()), old.progress(),
                    old.status(), old.reason(), old.wakeAt()));
            }
        }
    }

    private List<Order> openIn(final long assetId)
    {
        return books.tables.list(Order.class, """
            SELECT * FROM orders WHERE order_id IN (SELECT order_id FROM orders WHERE wake_at IS NOT NULL
                UNION SELECT order_id FROM children WHERE state IN ('UNKNOWN', 'OPEN'))
            AND base_id = ?""", assetId);
    }

    /** Stores a new child, and holds its funds in the omnibus account. */
    void addChild(final long orderId, final Router.Slice slice)
    {
        final Order order = get(orderId);
        if (slice.quantity().compareTo(order.unrouted()) > 0)
        {
            throw new IllegalStateException(slice + " would overfill " + order);
        }
        final Rows<Child> rows = books.tables.rows(Books.CHILDREN);
        final Child child =
            rows.put(new Child(rows.nextId(), orderId, books.now, slice, ZERO, Child.State.UNKNOWN, ""));
        holdAtVenue(order, child, ZERO);
        store(order.with(order.progress().plusWorking(slice.quantity())));
    }

    /** Counts a trade. The caller books its money. */
    void fill(final Child child, final BigDecimal quantity, final BigDecimal price, final BigDecimal fee)
    {
        final Order order = get(child.orderId());
        final BigDecimal filled = child.filled().add(quantity);
        final boolean isWhole = filled.compareTo(child.slice().quantity()) == 0;
        change(order.with(order.progress().plusFill(quantity, price, fee)), child,
            child.with(filled, isWhole ? Child.State.FILLED : Child.State.OPEN, ""));
    }

    /** Notes that a venue has accepted or ended a child. One that has ended stays as it is. */
    public void setState(final long childId, final Child.State state, final String reason)
    {
        final Child child = books.tables.rows(Books.CHILDREN).get(childId);
        if (!child.state().isFinal() && child.state() != state)
        {
            change(get(child.orderId()), child, child.with(child.filled(), state, reason));
        }
    }

    /** Releases the hold of an order that has nothing working, and tells the customer. */
    Order end(final Order order, final Order.Status status, final String reason)
    {
        final String rest = Books.text(order.unrouted()) + " " + order.terms().symbol();
        books.notify(order.customerId(), Notification.Kind.valueOf(status.name()), order.orderId(),
            "Your order to " + (order.terms().side() == Side.BUY ? "buy" : "sell") + " has ended with " + rest +
            " unfilled: " + inWords(reason));
        return store(order.with(status, reason).wakingAt(null));
    }

    private static String inWords(final String reason)
    {
        if (CancelReason.REQUESTED.name().equals(reason))
        {
            return "you cancelled it";
        }
        return reason.matches("[A-Z_]+") ? reason.toLowerCase(Locale.ROOT).replace('_', ' ') : reason;
    }

    Order get(final long orderId)
    {
        return stored(orderId).order;
    }

    Stored stored(final long orderId)
    {
        return books.tables.rows(Books.ORDERS).get(orderId);
    }

    Order store(final Order order)
    {
        final Stored old = stored(order.orderId());
        books.ledger.hold(order.customerId(), old.heldAssetId(), order.held().subtract(old.order.held()));
        return books.tables.rows(Books.ORDERS).put(new Stored(order, old.pair)).order;
    }

    private void change(final Order parent, final Child before, final Child child)
    {
        books.tables.rows(Books.CHILDREN).put(child);
        if (child.working().compareTo(before.working()) == 0)
        {
            return;
        }
        holdAtVenue(parent, child, before.working());
        final Order order = parent.with(parent.progress().plusWorking(child.working().subtract(before.working())));
        final boolean isIdle = order.progress().working().signum() == 0;
        final boolean hasLapsed = child.slice().timeInForce() == TimeInForce.DAY &&
            (child.state() == Child.State.EXPIRED || child.state() == Child.State.CANCELED);
        if (isIdle && order.unrouted().signum() == 0)
        {
            store(order.with(Order.Status.FILLED, "").wakingAt(null));
        }
        else if (isIdle && child.state() == Child.State.EXPIRED && hasLapsed)
        {
            end(order, Order.Status.EXPIRED, child.reason());
        }
        else if (order.status() == Order.Status.CANCELING)
        {
            if (isIdle)
            {
                end(order, Order.Status.CANCELED, order.reason());
            }
            else
            {
                store(order);
            }
        }
        else if (hasLapsed)
        {
            cancel(order, child.reason());
        }
        else
        {
            store(child.state().isFinal() ? order.wakingAt(books.now) : order);
        }
    }

    private void holdAtVenue(final Order order, final Child child, final BigDecimal workingBefore)
    {
        // The venue counts the child's own shares, whatever a split has made of the customer's.
        final Order.Hold hold = order.hold();
        books.ledger.hold(books.tables.rows(Books.VENUES).get(child.slice().venue()).account(),
            stored(order.orderId()).heldAssetId(), order.terms().side() == Side.SELL ?
            child.working().subtract(workingBefore) :
            hold.of(child.working()).subtract(hold.of(workingBefore)));
    }

    // A buy may go to any venue, so it holds the highest fee of all.
    private Order.Hold hold(final OrderRequest terms, final Instrument home, final Listings.Pair pair)
    {
        if (terms.side() == Side.SELL)
        {
            return new Order.Hold(home.base(), BigDecimal.ONE, home.baseDecimals());
        }
        BigDecimal fee = ZERO;
        int decimals = 0;
        for (final Instrument instrument : books.listings.alike(home.symbol(), pair))
        {
            fee = fee.max(instrument.highestFee());
            decimals = Math.max(decimals, instrument.quoteDecimals());
        }
        return new Order.Hold(home.quote(), terms.price().multiply(BigDecimal.ONE.add(fee)), decimals);
    }

    /** The worst price of a market order: without one, no hold could cover a buy. */
    private BigDecimal bound(final Side side, final Instrument instrument, final Listings.Pair pair)
    {
        final List<Action> awaited = books.actions.awaited(instrument.venue(), pair.baseId());
        final BigDecimal last = perNewShare(instrument.lastPrice(), instrument, awaited);
        RefusedException.require(
            last.signum() > 0, instrument.symbol() + " has no price yet: give the worst price that you accept");
        final BigDecimal band = last.multiply(MARKET_BAND).divide(instrument.tick(), 0, RoundingMode.UP)
            .multiply(instrument.tick());
        if (side == Side.SELL)
        {
            return last.subtract(band).max(perNewShare(instrument.floor(), instrument, awaited)).max(instrument.tick());
        }
        final BigDecimal ceiling = perNewShare(instrument.ceiling(), instrument, awaited);
        return ceiling.signum() > 0 ? last.add(band).min(ceiling) : last.add(band);
    }

    // A venue that awaits a split has the prices of old shares, and the customers count new ones.
    private static BigDecimal perNewShare(final BigDecimal old, final Instrument instrument, final List<Action> awaited)
    {
        BigDecimal price = old;
        for (final Action action : awaited)
        {
            price = action.terms().perNewShare(price).divide(instrument.tick(), 0, RoundingMode.HALF_UP)
                .multiply(instrument.tick());
        }
        return price;
    }

    // Orders are routed as they came, so an old one that was never routed tells of all those behind it.
    private static void requireRoom(final Rows<Stored> rows)
    {
        if (rows.lastId() % BACKLOG_CHECKED_EVERY == 0 && rows.find(rows.lastId() - BACKLOG_MAX + 1).map(Stored::order)
            .filter(old -> old.placedAt().equals(old.wakeAt())).isPresent())
        {
            throw new RefusedException(
                RefusedException.Code.UNAVAILABLE, "too many orders wait for a venue: repeat the request later");
        }
    }

    private void requireTime(final OrderRequest terms)
    {
        if (terms.algo() == OrderRequest.Algo.NONE)
        {
            RefusedException.require(terms.endAt() == null, "endAt: only TWAP and VWAP have one");
            return;
        }
        RefusedException.require(books.settings.router() != Router.DIRECT, "this broker works no order over time");
        RefusedException.require(terms.endAt() != null && terms.endAt().isAfter(books.now) &&
            !terms.endAt().isAfter(books.now.plus(WORKING_MAX)), "endAt: expected a time within the next 24 hours");
    }

    private static void requireSteps(final String field, final BigDecimal value, final BigDecimal step)
    {
        if (!isMultiple(value, step))
        {
            throw new RefusedException(RefusedException.Code.INVALID,
                field + " " + Books.text(value) + ": expected a multiple of " + Books.text(step));
        }
    }

    static boolean isMultiple(final BigDecimal value, final BigDecimal step)
    {
        return value.signum() > 0 && value.divide(step, 0, RoundingMode.DOWN).multiply(step).compareTo(value) == 0;
    }
}

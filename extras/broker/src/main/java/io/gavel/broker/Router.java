package io.gavel.broker;

import io.gavel.schema.TimeInForce;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;

/**
 * Decides what goes to which venue. It is asked when an order is placed, whenever one of its children ends, and at the
 * time that it named. It runs inside a transaction that may be repeated, so it must be quick and remember nothing.
 *
 * <p>The broker refuses a plan that exceeds {@link Order#unrouted()} or the order's price, or misses a tick or lot. It
 * ends the order without asking where a venue expires or cancels a DAY child, and after 10,000 children.
 */
public interface Router
{
    /** Sends each order whole to the first venue that is connected. It works no order over time. */
    Router DIRECT = (order, children, now, venues) -> !children.isEmpty() ? Plan.NOTHING : new Plan(List.of(new Slice(
        venues.get(0).instrument().venue(), order.unrouted(), order.terms().price(),
        order.terms().type() == OrderRequest.Type.LIMIT ? TimeInForce.DAY : TimeInForce.IOC)), null);

    /**
     * Plans the next children of an open order.
     *
     * @param children all that it has had, oldest first.
     * @param venues   those that are connected and list the order's assets, in the settings' order; never empty. Where
     *                 an outside id joins the shares, a venue's symbol may differ from the order's.
     */
    Plan plan(Order order, List<Child> children, Instant now, List<Funds> venues);

    /** What the omnibus account at a venue has free: of the quote asset for a buy, of the base asset for a sell. */
    record Funds(Instrument instrument, BigDecimal free)
    {
    }

    /** A limit order for a venue: IOC or DAY. */
    record Slice(String venue, BigDecimal quantity, BigDecimal price, TimeInForce timeInForce)
    {
    }

    /** What to send now. Where askAgainAt is null and nothing is sent or working, the order ends. */
    record Plan(List<Slice> slices, Instant askAgainAt)
    {
        public static final Plan NOTHING = new Plan(List.of(), null);
    }
}

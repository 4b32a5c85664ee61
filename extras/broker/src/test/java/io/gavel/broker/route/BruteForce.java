package io.gavel.broker.route;

import java.math.BigDecimal;
import java.util.List;

/** Finds the best split by trying every number of lots at every venue. It shares no code with the router. */
final class BruteForce
{
    static final long MILLION = 1_000_000;

    /**
     * A venue, for an order of one side.
     *
     * @param cents the price of each lot in the book, best first.
     * @param free  cents for a buy, shares for a sale.
     */
    record Venue(int lot, List<Long> cents, long feeMillionths, long free)
    {
    }

    /** The cost is in millionths of a cent, and below zero for a sale. */
    record Outcome(long quantity, long cost)
    {
        static Outcome of(final BigDecimal quantity, final BigDecimal dollars)
        {
            return new Outcome(quantity.longValueExact(), dollars.movePointRight(8).longValueExact());
        }
    }

    private BruteForce()
    {
    }

    static Outcome best(final List<Venue> venues, final boolean isBuy, final long quantity, final long limitCents)
    {
        if (venues.isEmpty())
        {
            return new Outcome(0, 0);
        }
        final Venue venue = venues.get(0);
        final List<Venue> others = venues.subList(1, venues.size());
        Outcome best = best(others, isBuy, quantity, limitCents);
        long taken = 0;
        long cost = 0;
        for (final long cents : venue.cents)
        {
            taken += venue.lot;
            cost += venue.lot * cents * (venue.feeMillionths + (isBuy ? MILLION : -MILLION));
            final long held = taken * (isBuy ? cents * (MILLION + venue.feeMillionths) : MILLION);
            final boolean isWithinLimit = isBuy ? cents <= limitCents : cents >= limitCents;
            if (taken <= quantity && held <= venue.free * MILLION && isWithinLimit)
            {
                final Outcome rest = best(others, isBuy, quantity - taken, limitCents);
                final Outcome both = new Outcome(taken + rest.quantity, cost + rest.cost);
                if (both.quantity > best.quantity || both.quantity == best.quantity && both.cost < best.cost)
                {
                    best = both;
                }
            }
        }
        return best;
    }
}

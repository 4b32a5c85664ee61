package io.gavel.broker.route;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A quantity divided over venues. The best split trades the most, and of those it costs the least after fees.
 *
 * @param cost after fees; below zero for a sale.
 */
record Split(List<Part> parts, BigDecimal quantity, BigDecimal cost)
{
    // Each venue whose share is also rounded up may double the work.
    private static final int ROUNDED_UP_MAX = 6;
    private static final Split NOTHING = new Split(List.of(), BigDecimal.ZERO, BigDecimal.ZERO);
    private static final Comparator<Split> BEST_FIRST =
        Comparator.comparing(Split::quantity).reversed().thenComparing(Split::cost);

    /** What one venue gets. */
    record Part(Liquidity liquidity, BigDecimal quantity)
    {
    }

    /** Splits at most this quantity. Between venues of equal price and lot, the earlier one wins. */
    static Split best(final List<Liquidity> venues, final BigDecimal quantity)
    {
        return search(venues.stream().sorted(Comparator.comparing(Liquidity::lot).reversed()).toList(), 0, quantity);
    }

    // Taking the cheapest levels first is best, but may give a venue a fraction of its lot. So the venue with the
    // largest lot tries its share rounded each way, and the finer venues make up the difference. That is
    // exact where each lot is a multiple of the finer ones.
    private static Split search(final List<Liquidity> venues, final int index, final BigDecimal quantity)
    {
        if (index == venues.size() || quantity.signum() == 0)
        {
            return NOTHING;
        }
        final Liquidity venue = venues.get(index);
        final BigDecimal share = share(venue, venues.subList(index + 1, venues.size()), quantity);
        return (index < ROUNDED_UP_MAX ? Stream.of(RoundingMode.UP, RoundingMode.DOWN) : Stream.of(RoundingMode.DOWN))
            .map(rounding -> share.divide(venue.lot(), 0, rounding).multiply(venue.lot())).distinct()
            .filter(rounded -> rounded.compareTo(quantity) <= 0)
            .map(rounded -> search(venues, index + 1, quantity.subtract(rounded)).with(venue, rounded))
            .min(BEST_FIRST).orElseThrow();
    }

    /** What a venue gets where the cheapest levels of all are taken first, whatever the lots. */
    private static BigDecimal share(final Liquidity venue, final List<Liquidity> others, final BigDecimal quantity)
    {
        BigDecimal share = BigDecimal.ZERO;
        for (final Level level : venue.levels())
        {
            final BigDecimal unitCost = venue.unitCost(level);
            final BigDecimal left = others.stream().map(other -> other.quantityCheaperThan(unitCost))
                .reduce(quantity.subtract(share), BigDecimal::subtract);
            if (left.signum() <= 0)
            {
                break;
            }
            share = share.add(level.quantity().min(left));
        }
        return share;
    }

    private Split with(final Liquidity venue, final BigDecimal more)
    {
        if (more.signum() == 0)
        {
            return this;
        }
        final List<Part> all = new ArrayList<>(List.of(new Part(venue, more)));
        all.addAll(parts);
        return new Split(all, quantity.add(more), cost.add(venue.cost(more)));
    }
}

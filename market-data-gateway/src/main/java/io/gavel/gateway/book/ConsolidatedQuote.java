package io.gavel.gateway.book;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * The best bid and offer of a symbol over all venues. Those that count are ranked by price, then size, then time.
 *
 * @param symbol without a venue.
 * @param venues by name.
 * @param vwap   of the day's trades at all venues; null before the first.
 * @param volume of those trades.
 */
public record ConsolidatedQuote(String symbol, List<Venue> venues, BigDecimal vwap, BigDecimal volume)
{
    /** Why a venue does not count. */
    public enum Exclusion
    {
        STALE, GAPPED, HALTED, AUCTION, CLOSED
    }

    /**
     * The best level of one side of a venue, in that venue's decimals.
     *
     * @param timeNs the venue's time at which price or size last changed.
     */
    public record Level(String venue, BigDecimal price, BigDecimal size, long timeNs)
    {
    }

    /**
     * A venue's own quote. An empty side is null.
     *
     * @param symbol    of its market in this gateway.
     * @param exclusion null where it counts.
     */
    public record Venue(String name, String symbol, Level bid, Level ask, Exclusion exclusion)
    {
    }

    /** Null where no venue that counts has one. */
    public Level bid()
    {
        return best(Venue::bid, Comparator.reverseOrder());
    }

    /** Null where no venue that counts has one. */
    public Level ask()
    {
        return best(Venue::ask, Comparator.naturalOrder());
    }

    private Level best(final Function<Venue, Level> side, final Comparator<BigDecimal> bestPriceFirst)
    {
        final Comparator<Level> rank = Comparator.comparing(Level::price, bestPriceFirst)
            .thenComparing(Level::size, Comparator.reverseOrder()).thenComparingLong(Level::timeNs);
        Level best = null;
        for (final Venue venue : venues)
        {
            final Level level = null == venue.exclusion() ? side.apply(venue) : null;
            best = null != level && (null == best || rank.compare(level, best) < 0) ? level : best;
        }
        return best;
    }

    /** Whether the best bid equals the best offer. */
    public boolean isLocked()
    {
        return 0 == bidToAsk();
    }

    /** Whether the best bid is above the best offer. */
    public boolean isCrossed()
    {
        return bidToAsk() > 0;
    }

    private int bidToAsk()
    {
        final Level bid = bid();
        final Level ask = ask();
        return null == bid || null == ask ? -1 : bid.price().compareTo(ask.price());
    }
}

package io.gavel.gateway.alerts;

import io.gavel.gateway.book.OutsideMarkets;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;

/**
 * What a user waits for.
 *
 * @param minutes of the window that it looks at, one of {@link #WINDOWS_MINUTES}; 0 where it looks at a price alone.
 * @param text    the price or the percentage, as people read it.
 * @param level   the same for {@link AlertBook}: a price in ticks, an average in 1/{@link #PARTS_OF_TICK} of a tick, a
 *                move in 1/{@link #PARTS_OF_PERCENT} of a percent.
 * @param assets  the ids of what its instrument trades; empty where they are not known.
 */
public record Condition(int instrumentId, String symbol, Kind kind, int minutes, String text, long level, String assets)
{
    /** Windows that averages and moves are over. */
    public static final List<Integer> WINDOWS_MINUTES = List.of(1, 5, 15);

    /** An average has four decimals more than a price. */
    public static final int PARTS_OF_TICK = 10_000;

    /** A move has four decimals. */
    public static final int PARTS_OF_PERCENT = 10_000;

    /** One for whichever instrument has the id. */
    public Condition(final int instrumentId, final String symbol, final Kind kind, final int minutes, final String text,
        final long level)
    {
        this(instrumentId, symbol, kind, minutes, text, level, "");
    }

    /** What {@link #assets()} has for an instrument. */
    public static String assetsOf(final Listing instrument)
    {
        return OutsideMarkets.isOutside(instrument.symbol()) ? "" :
            instrument.base().assetId() + "/" + instrument.quote().assetId();
    }

    /** False where a restore has lost its instrument, and given the id to this one or to a predecessor of it. */
    boolean isFor(final Listing instrument)
    {
        return assets.isEmpty() || assets.equals(assetsOf(instrument)) &&
            (instrumentId != instrument.instrumentId() || level == in(instrument).level);
    }

    /** The same condition in the ticks of a later instrument of its symbol, in which its price may be no whole one. */
    Condition in(final Listing successor)
    {
        final BigDecimal parts = BigDecimal.valueOf(Kind.AVERAGE_CROSSES == kind ? PARTS_OF_TICK : 1);
        final RoundingMode rounding = Kind.AT_OR_ABOVE == kind ? RoundingMode.UP :
            Kind.AT_OR_BELOW == kind ? RoundingMode.DOWN : RoundingMode.HALF_UP;
        return new Condition(successor.instrumentId(), symbol, kind, minutes, text, Kind.MOVES == kind ? level :
            new BigDecimal(text).multiply(parts).divide(successor.tick(), 0, rounding)
                .min(BigDecimal.valueOf(Long.MAX_VALUE)).longValueExact(), assets);
    }

    /** The same condition with its instrument's symbol of today. */
    Condition named(final Listing instrument)
    {
        final String today = isFor(instrument) ? instrument.symbol() : symbol;
        return new Condition(instrumentId, today, kind, minutes, text, level, assets);
    }

    /** Kinds of conditions; their order is stored. */
    public enum Kind
    {
        /** A trade at the price or above. */
        AT_OR_ABOVE(false),

        /** A trade at the price or below. */
        AT_OR_BELOW(false),

        /** A trade at or beyond the price, when the one before was on the other side of it. */
        CROSSES(false),

        /** A trade so many percent above the lowest, or below the highest price of the window. */
        MOVES(true),

        /** The volume-weighted average of the window, with a trade, gets to the price or beyond from the other side. */
        AVERAGE_CROSSES(true);

        private final boolean hasWindow;

        Kind(final boolean hasWindow)
        {
            this.hasWindow = hasWindow;
        }

        /** Whether it looks at the trades of the last minutes. */
        public boolean hasWindow()
        {
            return hasWindow;
        }
    }
}

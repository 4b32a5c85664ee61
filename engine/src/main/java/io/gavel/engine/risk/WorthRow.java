package io.gavel.engine.risk;

import io.gavel.schema.WorthType;

/**
 * One limit over all instruments of a quote asset. Snapshots share these rows, so the public fields change only in a
 * row that {@link LimitTable#writableWorth} has given. The others follow from the rest of the state.
 */
public final class WorthRow
{
    public final int assetId;
    public final WorthType type;
    /** For the whole venue. */
    public long valueMinor;
    /** Stands for the day of its last warning; 0 for none. */
    public long warnedDay;
    long shareMinor;
    // Whether it waits for the end of the input, to see if it is still nearly used up.
    boolean isDue;
    private final Use use;

    private static final class Use
    {
        private final Sum open = new Sum();
        private final Sum traded = new Sum();
        private int day;
    }

    /** Exact beyond 63 bits, as each instrument may have as much as a long holds. */
    private static final class Sum
    {
        private long low;
        private int high;

        private void add(final long minor)
        {
            low += minor;
            high += low < 0 ? Long.signum(minor) : 0;
            low &= Long.MAX_VALUE;
        }

        private long get()
        {
            return 0 == high ? low : high > 0 ? Long.MAX_VALUE : 0;
        }
    }

    WorthRow(final int assetId, final WorthType type)
    {
        this.assetId = assetId;
        this.type = type;
        use = new Use();
    }

    WorthRow(final WorthRow frozen)
    {
        assetId = frozen.assetId;
        type = frozen.type;
        valueMinor = frozen.valueMinor;
        warnedDay = frozen.warnedDay;
        shareMinor = frozen.shareMinor;
        isDue = frozen.isDue;
        use = frozen.use;
    }

    void count(final long openMinor, final long tradedMinor, final int day)
    {
        if (day != use.day)
        {
            use.day = day;
            use.traded.low = 0;
            use.traded.high = 0;
        }
        use.open.add(openMinor);
        use.traded.add(WorthType.MAX_DAY_WORTH == type ? tradedMinor : 0);
    }

    long usedMinor(final int day)
    {
        return Exposures.sum(use.open.get(), day == use.day ? use.traded.get() : 0);
    }
}

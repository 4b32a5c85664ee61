package io.gavel.engine.instrument;

import io.gavel.engine.rule.Limits;

/**
 * The price collars of an instrument: a static band around a reference price, outside of which no order is taken, and a
 * dynamic band around the last trade, which no trade may leave. Bands are in basis points, 1/10,000 of the reference.
 *
 * @param referenceTicks of the static band, 0 for none; an auction that trades moves it.
 * @param staticBandBps  to each side, 0 for none.
 * @param dynamicBandBps to each side, 0 for none.
 * @param pauseNs        how long the auction lasts that a move beyond the dynamic band begins.
 */
public record Collar(long referenceTicks, int staticBandBps, int dynamicBandBps, long pauseNs)
{
    /** A band is narrower than its reference. */
    public static final int BAND_BPS_MAX = 9_999;

    /** No bands. */
    public static final Collar NONE = new Collar(0, 0, 0, 0);

    private static final long BASIS = 10_000;

    /** Whether everything is in its range. */
    public boolean isValid()
    {
        final boolean isReferenceValid = referenceTicks >= 0 && referenceTicks <= Limits.PRICE_TICKS_MAX;
        return isReferenceValid && pauseNs >= 0 && isBand(staticBandBps) && isBand(dynamicBandBps);
    }

    private static boolean isBand(final long bps)
    {
        return bps >= 0 && bps <= BAND_BPS_MAX;
    }

    /** Whether there is a static band: both a band and a reference are set. */
    public boolean hasStaticBand()
    {
        return 0 != staticBandBps && 0 != referenceTicks;
    }

    /** The lowest price that is taken: rounded up, at least 1. */
    public long lowestTicks()
    {
        return hasStaticBand() ? Math.max(1, (referenceTicks * (BASIS - staticBandBps) + BASIS - 1) / BASIS) : 1;
    }

    /** The highest price that is taken: rounded down. */
    public long highestTicks()
    {
        return hasStaticBand() ? Math.min(Limits.PRICE_TICKS_MAX, referenceTicks * (BASIS + staticBandBps) / BASIS) :
            Limits.PRICE_TICKS_MAX;
    }

    /** Whether a trade would leave the dynamic band around the one before it, or without one around the reference. */
    public boolean isBeyondDynamicBand(final long priceTicks, final long lastTicks)
    {
        final long from = 0 == lastTicks ? referenceTicks : lastTicks;
        return 0 != dynamicBandBps && 0 != from && Math.abs(priceTicks - from) * BASIS > dynamicBandBps * from;
    }
}

package io.gavel.sandbox.crowd;

import java.math.BigDecimal;
import java.util.Random;

/**
 * What an instrument is worth: a seeded random walk that is drawn back to where it began. It moves by a basis point in
 * a second, and strays by about 0.4%. Crowds at several venues may share one, from any thread.
 */
public final class FairValue
{
    private static final double MOVE_IN_A_SECOND = 0.0001;
    private static final double RETURN_SECONDS = 3_600;

    private final String symbol;
    private final double start;
    // Random's algorithms and StrictMath's results are specified, so a seed means the same on every JVM.
    private final Random random;
    private double logDistance;
    private long timeNs = Long.MIN_VALUE;

    /**
     * A value that has not moved.
     *
     * @throws IllegalArgumentException where the price is not above 0.
     */
    public FairValue(final String symbol, final BigDecimal price, final long seed)
    {
        if (price.signum() <= 0)
        {
            throw new IllegalArgumentException("price " + price + " of " + symbol + ": expected more than 0");
        }
        this.symbol = symbol;
        start = price.doubleValue();
        random = new Random(seed);
    }

    /** The price at a time. The first call gives the starting price, and an earlier time the newest price. */
    public synchronized double at(final long nowNs)
    {
        if (Long.MIN_VALUE != timeNs && nowNs > timeNs)
        {
            // The exact step of an Ornstein-Uhlenbeck process, which is right for a gap of any length.
            final double kept = StrictMath.exp((timeNs - nowNs) / 1e9 / RETURN_SECONDS);
            final double deviation = MOVE_IN_A_SECOND * Math.sqrt(RETURN_SECONDS / 2 * (1 - kept * kept));
            logDistance = logDistance * kept + deviation * random.nextGaussian();
        }
        timeNs = Math.max(timeNs, nowNs);
        return start * StrictMath.exp(logDistance);
    }

    String symbol()
    {
        return symbol;
    }
}

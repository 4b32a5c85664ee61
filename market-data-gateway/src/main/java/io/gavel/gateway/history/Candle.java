package io.gavel.gateway.history;

import java.math.BigInteger;

/**
 * What was traded in one span of time. Price times quantity, summed up, is {@code notionalHigh * 2^32 + notionalLow}:
 * both parts can be added without a carry.
 *
 * @param timeSeconds start of the span, epoch seconds.
 * @param openTicks   first price; where nothing was traded, all four are the last price before.
 * @param closeTicks  last price.
 */
public record Candle(
    long timeSeconds,
    long openTicks,
    long highTicks,
    long lowTicks,
    long closeTicks,
    long volumeLots,
    long notionalHigh,
    long notionalLow,
    long trades)
{
    private static final int PART_BITS = 32;
    private static final BigInteger TEN_THOUSAND = BigInteger.valueOf(10_000);

    /** The candle of one trade. */
    static Candle of(final long timeSeconds, final long priceTicks, final long lots)
    {
        final long notional = priceTicks * lots;
        return new Candle(timeSeconds, priceTicks, priceTicks, priceTicks, priceTicks, lots,
            Math.multiplyHigh(priceTicks, lots) << PART_BITS | notional >>> PART_BITS, notional & 0xFFFF_FFFFL, 1);
    }

    /** A span without a trade. */
    static Candle empty(final long timeSeconds, final long lastTicks)
    {
        return new Candle(timeSeconds, lastTicks, lastTicks, lastTicks, lastTicks, 0, 0, 0, 0);
    }

    /** Both in one, at this one's time; an empty one adds nothing. */
    Candle followedBy(final Candle later)
    {
        if (0 == trades || 0 == later.trades)
        {
            return 0 == later.trades ? this : later.at(timeSeconds);
        }
        return new Candle(timeSeconds, openTicks, Math.max(highTicks, later.highTicks),
            Math.min(lowTicks, later.lowTicks), later.closeTicks, volumeLots + later.volumeLots,
            notionalHigh + later.notionalHigh, notionalLow + later.notionalLow, trades + later.trades);
    }

    /** The same candle in finer units: so many of them are one tick, and one lot. */
    Candle times(final long ticks, final long lots)
    {
        if (1 == ticks && 1 == lots)
        {
            return this;
        }
        final BigInteger notional = BigInteger.valueOf(notionalHigh).shiftLeft(PART_BITS)
            .add(BigInteger.valueOf(notionalLow)).multiply(BigInteger.valueOf(ticks))
            .multiply(BigInteger.valueOf(lots));
        return new Candle(timeSeconds, openTicks * ticks, Math.multiplyExact(highTicks, ticks), lowTicks * ticks,
            closeTicks * ticks, Math.multiplyExact(volumeLots, lots), notional.shiftRight(PART_BITS).longValueExact(),
            notional.longValue() & 0xFFFF_FFFFL, trades);
    }

    /** The same candle in the shares after a split, to the nearest tick and lot above 0. */
    Candle split(final BigInteger newShares, final BigInteger oldShares)
    {
        if (0 == trades || newShares.equals(oldShares))
        {
            return this;
        }
        final long lots = nearest(volumeLots, newShares, oldShares);
        // The rounded volume must not move the average price.
        final BigInteger notional = BigInteger.valueOf(notionalHigh).shiftLeft(PART_BITS)
            .add(BigInteger.valueOf(notionalLow)).multiply(BigInteger.valueOf(lots)).multiply(oldShares)
            .divide(BigInteger.valueOf(volumeLots).multiply(newShares));
        return new Candle(timeSeconds, nearest(openTicks, oldShares, newShares),
            nearest(highTicks, oldShares, newShares), nearest(lowTicks, oldShares, newShares),
            nearest(closeTicks, oldShares, newShares), lots, notional.shiftRight(PART_BITS).longValueExact(),
            notional.longValue() & 0xFFFF_FFFFL, trades);
    }

    private static long nearest(final long value, final BigInteger factor, final BigInteger divisor)
    {
        return Math.max(1,
            BigInteger.valueOf(value).multiply(factor).add(divisor.shiftRight(1)).divide(divisor).longValueExact());
    }

    /** The same volume in a candle of which only the first and the last price are known. */
    Candle withPrices(final long open, final long close, final long tradeCount)
    {
        return new Candle(timeSeconds, open, Math.max(open, close), Math.min(open, close), close, volumeLots,
            notionalHigh, notionalLow, tradeCount);
    }

    /** The same candle as the first part of a longer span. */
    Candle at(final long seconds)
    {
        return new Candle(seconds, openTicks, highTicks, lowTicks, closeTicks, volumeLots, notionalHigh, notionalLow,
            trades);
    }

    /** Volume weighted average price in 1/10,000 of a tick, rounded down; 0 where nothing was traded. */
    public long vwapTenThousandths()
    {
        return vwapTenThousandths(notionalHigh, notionalLow, volumeLots);
    }

    static long vwapTenThousandths(final long notionalHigh, final long notionalLow, final long lots)
    {
        return 0 == lots ? 0 : BigInteger.valueOf(notionalHigh).shiftLeft(PART_BITS)
            .add(BigInteger.valueOf(notionalLow)).multiply(TEN_THOUSAND).divide(BigInteger.valueOf(lots))
            .longValueExact();
    }
}

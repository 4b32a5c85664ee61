package io.gavel.engine.instrument;

import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.rule.Limits;

import java.math.BigInteger;
import java.util.function.LongUnaryOperator;

/**
 * The figures of an instrument's trading day: first, highest, lowest and last price in ticks, 0 before the first trade;
 * volume in lots, turnover and the number of trades. The turnover, ticks by lots, is kept exactly, in 128 bits.
 *
 * <p>A busted or corrected trade changes volume, turnover and the number of trades. The four prices stay: what they
 * would have been without the trade is not known from the figures, and they say what was published at the time.
 */
public final class DayStatistics
{
    private static final BigInteger VWAP_SCALE = BigInteger.valueOf(10_000);

    // Invariant: 0 for all four without a trade, else lowTicks <= openTicks, closeTicks <= highTicks.
    private long openTicks;
    private long highTicks;
    private long lowTicks;
    private long closeTicks;
    private long volumeLots;
    // Invariant: turnoverHigh * 2^64 + turnoverLow (unsigned) is the sum of price by lots of what was not busted.
    private long turnoverHigh;
    private long turnoverLow;
    private long tradeCount;

    public void onTrade(final long priceTicks, final long lots)
    {
        add(priceTicks, lots);
        tradeCount++;
        highTicks = Math.max(highTicks, priceTicks);
        lowTicks = 0 == openTicks ? priceTicks : Math.min(lowTicks, priceTicks);
        openTicks = 0 == openTicks ? priceTicks : openTicks;
        closeTicks = priceTicks;
    }

    /** Counts a trade of this day at another price or quantity: 0 lots where it was busted. */
    public void onCorrection(final long oldPriceTicks, final long oldLots, final long priceTicks, final long lots)
    {
        add(oldPriceTicks, -oldLots);
        if (0 == lots)
        {
            tradeCount--;
        }
        else
        {
            add(priceTicks, lots);
        }
    }

    // Lots below 0 are taken out.
    private void add(final long priceTicks, final long lots)
    {
        final long volume = volumeLots + lots;
        final long low = turnoverLow + priceTicks * lots;
        final long high = turnoverHigh + Math.multiplyHigh(priceTicks, lots) +
            (Long.compareUnsigned(low, turnoverLow) < 0 ? 1 : 0);
        final boolean isPrice = priceTicks > 0 && priceTicks <= Limits.PRICE_TICKS_MAX;
        final boolean isQuantity = 0 != lots && Math.abs(lots) <= Limits.ORDER_LOTS_MAX;
        if (!isPrice || !isQuantity || volume < 0 || high < 0)
        {
            throw new InvariantViolation("day statistics: " + lots + " lots at " + priceTicks +
                " ticks are out of bounds: volume " + volumeLots + ", trades " + tradeCount);
        }
        volumeLots = volume;
        turnoverLow = low;
        turnoverHigh = high;
    }

    /** Counts the day in the shares after a split. The average price is adjusted, and each trade keeps a lot. */
    public void convert(final LongUnaryOperator toTicks, final int newShares, final int oldShares, final long lots)
    {
        final BigInteger volume = BigInteger.valueOf(Math.max(lots, tradeCount));
        final BigInteger sum = turnover(turnoverHigh, turnoverLow).multiply(volume)
            .multiply(BigInteger.valueOf(oldShares)).divide(BigInteger.valueOf(newShares))
            .divide(BigInteger.valueOf(Math.max(1, volumeLots)))
            .max(volume).min(volume.multiply(BigInteger.valueOf(Limits.PRICE_TICKS_MAX)));
        restore(toTicks.applyAsLong(openTicks), toTicks.applyAsLong(highTicks), toTicks.applyAsLong(lowTicks),
            toTicks.applyAsLong(closeTicks), volume.longValueExact(), sum.shiftRight(Long.SIZE).longValueExact(),
            sum.longValue(), tradeCount);
    }

    /** Begins a new day. */
    public void reset()
    {
        restore(0, 0, 0, 0, 0, 0, 0, 0);
    }

    /** The volume weighted average price: 1/10,000 of a tick, rounded down; 0 without volume. */
    public long vwapTenThousandths()
    {
        return 0 == volumeLots ? 0 : turnover(turnoverHigh, turnoverLow).multiply(VWAP_SCALE)
            .divide(BigInteger.valueOf(volumeLots)).longValueExact();
    }

    private static BigInteger turnover(final long high, final long low)
    {
        return BigInteger.valueOf(high).shiftLeft(Long.SIZE).add(new BigInteger(Long.toUnsignedString(low)));
    }

    public long openTicks()
    {
        return openTicks;
    }

    public long highTicks()
    {
        return highTicks;
    }

    public long lowTicks()
    {
        return lowTicks;
    }

    public long closeTicks()
    {
        return closeTicks;
    }

    public long volumeLots()
    {
        return volumeLots;
    }

    /** Sum of price by lots, upper half. */
    public long turnoverHigh()
    {
        return turnoverHigh;
    }

    /** Sum of price by lots, lower half: unsigned. */
    public long turnoverLow()
    {
        return turnoverLow;
    }

    public long tradeCount()
    {
        return tradeCount;
    }

    /**
     * Puts the figures back as a snapshot has them.
     *
     * @throws InvariantViolation where no day has such figures.
     */
    public void restore(
        final long open, final long high, final long low, final long close,
        final long volume, final long sumHigh, final long sumLow, final long trades)
    {
        final BigInteger sum = turnover(sumHigh, sumLow);
        final BigInteger lots = BigInteger.valueOf(volume);
        final boolean hasNoPrices = 0 == open && 0 == high && 0 == low && 0 == close;
        final boolean isNone = hasNoPrices && 0 == trades;
        final boolean isOrdered = 0 < low && low <= Math.min(open, close) && Math.max(open, close) <= high &&
            high <= Limits.PRICE_TICKS_MAX;
        final boolean volumeFitsTrades = trades >= 0 && volume >= trades && (0 == trades) == (0 == volume);
        final boolean turnoverFitsVolume =
            lots.compareTo(sum) <= 0 && sum.compareTo(lots.multiply(BigInteger.valueOf(Limits.PRICE_TICKS_MAX))) <= 0;
        if (!isNone && !isOrdered || !volumeFitsTrades || !turnoverFitsVolume)
        {
            throw new InvariantViolation("snapshot: expected figures of a day, actual open " + open + ", high " + high +
                ", low " + low + ", close " + close + ", volume " + volume + ", turnover " + sum + " of " + trades);
        }
        openTicks = open;
        highTicks = high;
        lowTicks = low;
        closeTicks = close;
        volumeLots = volume;
        turnoverHigh = sumHigh;
        turnoverLow = sumLow;
        tradeCount = trades;
    }
}

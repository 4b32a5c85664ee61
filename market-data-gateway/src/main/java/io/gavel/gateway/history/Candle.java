package io.gavel.gateway.history;

import io.gavel.gateway.book.Sized;
import io.gavel.gateway.book.Trade;

import java.math.BigInteger;

/**
 * What was traded in one span of time. Price times quantity, summed up, is {@code notionalHigh * 2^32 + notionalLow}:
 * both parts can be added without a carry. Where longs don't hold the sums, they are capped as in {@link Sized}.
 *
 * @param timeSeconds   start of the span, epoch seconds.
 * @param openTicks     first price; where nothing was traded, all four are the last price before.
 * @param closeTicks    last price.
 * @param largeNotional price times quantity where its two parts don't hold it; else null.
 * @param details       null without a trade, and where they are not known for all trades.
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
    long trades,
    BigInteger largeLots,
    BigInteger largeNotional,
    CandleDetails details) implements Sized
{
    private static final int PART_BITS = 32;
    private static final long PART_MASK = 0xFFFF_FFFFL;
    private static final BigInteger TEN_THOUSAND = BigInteger.valueOf(10_000);

    /** A candle whose sums longs hold. */
    public Candle(final long timeSeconds, final long openTicks, final long highTicks, final long lowTicks,
        final long closeTicks, final long volumeLots, final long notionalHigh, final long notionalLow,
        final long trades)
    {
        this(timeSeconds, openTicks, highTicks, lowTicks, closeTicks, volumeLots, notionalHigh, notionalLow, trades,
            null, null);
    }

    /** A candle without details. */
    @SuppressWarnings("checkstyle:ParameterNumber")
    public Candle(final long timeSeconds, final long openTicks, final long highTicks, final long lowTicks,
        final long closeTicks, final long volumeLots, final long notionalHigh, final long notionalLow,
        final long trades, final BigInteger largeLots, final BigInteger largeNotional)
    {
        this(timeSeconds, openTicks, highTicks, lowTicks, closeTicks, volumeLots, notionalHigh, notionalLow, trades,
            largeLots, largeNotional, null);
    }

    static Candle of(final long timeSeconds, final Trade trade)
    {
        return of(timeSeconds, trade.priceTicks(), trade).withDetails(CandleDetails.of(trade));
    }

    /** The candle of one trade, without details. */
    static Candle of(final long timeSeconds, final long priceTicks, final Sized size)
    {
        final long notional = priceTicks * size.lots();
        final long upper = Math.multiplyHigh(priceTicks, size.lots());
        final Candle candle = new Candle(timeSeconds, priceTicks, priceTicks, priceTicks, priceTicks, size.lots(),
            upper << PART_BITS | notional >>> PART_BITS, notional & PART_MASK, 1);
        return null == size.largeLots() && upper <= Integer.MAX_VALUE ? candle :
            candle.withSums(size.exactLots(), size.exactLots().multiply(BigInteger.valueOf(priceTicks)));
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
        final Candle both = new Candle(timeSeconds, openTicks, Math.max(highTicks, later.highTicks),
            Math.min(lowTicks, later.lowTicks), later.closeTicks, volumeLots + later.volumeLots,
            notionalHigh + later.notionalHigh, notionalLow + later.notionalLow, trades + later.trades);
        final boolean isOverflow = (both.volumeLots | both.notionalHigh | both.notionalLow) < 0;
        final Candle exact = isOverflow || isLarge() || later.isLarge() ?
            both.withSums(exactLots().add(later.exactLots()), notional().add(later.notional())) : both;

        return null == details || null == later.details ? exact : exact.withDetails(details.followedBy(later.details));
    }

    /** The same candle in finer units: so many of them are one tick, and one lot. */
    Candle times(final long ticks, final long lots)
    {
        if (1 == ticks && 1 == lots)
        {
            return this;
        }
        final BigInteger factor = BigInteger.valueOf(lots);
        final BigInteger notionalFactor = factor.multiply(BigInteger.valueOf(ticks));
        final CandleDetails finer = null == details ? null : details.withSums(
            details.takerBuyLots().multiply(factor), details.takerBuyNotional().multiply(notionalFactor));
        return new Candle(timeSeconds, openTicks * ticks, Math.multiplyExact(highTicks, ticks), lowTicks * ticks,
            closeTicks * ticks, 0, 0, 0, trades)
            .withSums(exactLots().multiply(factor), notional().multiply(notionalFactor)).withDetails(finer);
    }

    /** The same candle in the shares after a split, to the nearest tick and lot above 0. */
    Candle split(final BigInteger newShares, final BigInteger oldShares)
    {
        if (0 == trades || newShares.equals(oldShares))
        {
            return this;
        }
        final BigInteger lots = nearest(exactLots(), newShares, oldShares);
        // The rounded volume must not move the average price.
        return new Candle(timeSeconds, nearest(openTicks, oldShares, newShares),
            nearest(highTicks, oldShares, newShares), nearest(lowTicks, oldShares, newShares),
            nearest(closeTicks, oldShares, newShares), 0, 0, 0, trades)
            .withSums(lots, notional().multiply(lots).multiply(oldShares).divide(exactLots().multiply(newShares)))
            .withDetails(null == details ? null : details.withSums(
                details.takerBuyLots().multiply(lots).divide(exactLots()), details.takerBuyNotional()));
    }

    private static long nearest(final long value, final BigInteger factor, final BigInteger divisor)
    {
        return nearest(BigInteger.valueOf(value), factor, divisor).longValueExact();
    }

    private static BigInteger nearest(final BigInteger value, final BigInteger factor, final BigInteger divisor)
    {
        return value.multiply(factor).add(divisor.shiftRight(1)).divide(divisor).max(BigInteger.ONE);
    }

    /** The same volume in a candle of which only the first and the last price are known. */
    Candle withPrices(final long open, final long close, final long tradeCount)
    {
        return new Candle(timeSeconds, open, Math.max(open, close), Math.min(open, close), close, volumeLots,
            notionalHigh, notionalLow, tradeCount, largeLots, largeNotional);
    }

    /** The same prices with other sums, of any size. */
    Candle withSums(final BigInteger lots, final BigInteger notional)
    {
        final BigInteger high = notional.shiftRight(PART_BITS);
        return new Candle(timeSeconds, openTicks, highTicks, lowTicks, closeTicks, Sized.capped(lots),
            Sized.capped(high), notional.longValue() & PART_MASK, trades, Sized.large(lots),
            null == Sized.large(high) ? null : notional, details);
    }

    Candle withDetails(final CandleDetails known)
    {
        return new Candle(timeSeconds, openTicks, highTicks, lowTicks, closeTicks, volumeLots, notionalHigh,
            notionalLow, trades, largeLots, largeNotional, known);
    }

    /** The same candle as the first part of a longer span. */
    Candle at(final long seconds)
    {
        return new Candle(seconds, openTicks, highTicks, lowTicks, closeTicks, volumeLots, notionalHigh, notionalLow,
            trades, largeLots, largeNotional, details);
    }

    private boolean isLarge()
    {
        return null != largeLots || null != largeNotional;
    }

    @Override
    public long lots()
    {
        return volumeLots;
    }

    /** What {@link #notionalHigh} stands for where it is capped; else null. */
    BigInteger largeNotionalHigh()
    {
        return null == largeNotional ? null : largeNotional.shiftRight(PART_BITS);
    }

    /** Price times quantity, in ticks and lots. */
    public BigInteger notional()
    {
        return null != largeNotional ? largeNotional : notional(BigInteger.valueOf(notionalHigh), notionalLow);
    }

    static BigInteger notional(final BigInteger high, final long low)
    {
        return high.shiftLeft(PART_BITS).add(BigInteger.valueOf(low));
    }

    /** Volume weighted average price in 1/10,000 of a tick, rounded down; 0 where nothing was traded. */
    public BigInteger exactVwap()
    {
        return 0 == volumeLots ? BigInteger.ZERO : notional().multiply(TEN_THOUSAND).divide(exactLots());
    }

    /** {@link #exactVwap()}, capped as in {@link Sized}. */
    public long vwapTenThousandths()
    {
        return Sized.capped(exactVwap());
    }
}

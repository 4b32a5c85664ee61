package io.gavel.gateway.alerts;

import io.gavel.gateway.book.Sized;
import io.gavel.gateway.book.Trade;
import org.agrona.collections.Int2ObjectHashMap;

import java.math.BigInteger;
import java.util.concurrent.TimeUnit;

/**
 * What was traded in the last minutes, in sixty parts a window: a trade leaves the window with its part, when that is
 * as old as the window is long.
 */
final class TradeWindows
{
    private static final int PARTS = 60;
    private static final int LOWER_BITS = 32;
    private static final long LOWER_MASK = (1L << LOWER_BITS) - 1;
    // The sums of all parts add up without an overflow.
    private static final long SUM_MAX = Long.MAX_VALUE / PARTS;
    private static final BigInteger PARTS_OF_TICK = BigInteger.valueOf(Condition.PARTS_OF_TICK);
    private static final long MOVE_PARTS = 100L * Condition.PARTS_OF_PERCENT;

    private final Int2ObjectHashMap<Window[]> windows = new Int2ObjectHashMap<>();

    /**
     * What conditions look at of a trade. A window is named by its place in {@link Condition#WINDOWS_MINUTES}.
     *
     * @param before the same as {@code after} for the trade before; {@link #NO_TRADE} for none.
     * @param after  the price, and then each window's average.
     */
    record Figures(long[] before, long[] after, long[] moves)
    {
        static final long[] NO_TRADE = new long[1 + Condition.WINDOWS_MINUTES.size()];

        /** For an instrument without a condition that has a window. */
        static Figures ofPrices(final long lastTicks, final long priceTicks)
        {
            return new Figures(ofPrice(lastTicks), ofPrice(priceTicks), NO_TRADE);
        }

        /** A price without averages. */
        static long[] ofPrice(final long ticks)
        {
            final long[] values = NO_TRADE.clone();
            values[0] = ticks;
            return values;
        }

        long lastTicks()
        {
            return before[0];
        }

        long priceTicks()
        {
            return after[0];
        }

        long averageBefore(final int window)
        {
            return before[1 + window];
        }

        long average(final int window)
        {
            return after[1 + window];
        }

        long move(final int window)
        {
            return moves[window];
        }
    }

    private record More(BigInteger lots, BigInteger notional)
    {
        More plus(final More other)
        {
            return null == other ? this : new More(lots.add(other.lots), notional.add(other.notional));
        }
    }

    /** The trades of an instrument in the last minutes. */
    private static final class Window
    {
        private final long partNs;
        private final long[] numbers = new long[PARTS];
        private final long[] lowTicks = new long[PARTS];
        private final long[] highTicks = new long[PARTS];
        private final long[] lots = new long[PARTS];
        // Price times lots does not fit into a long: these are the sums of its upper and lower bits.
        private final long[] upperNotional = new long[PARTS];
        private final long[] lowerNotional = new long[PARTS];
        // What those sums don't hold; null where there is none.
        private final More[] more = new More[PARTS];
        private long newest;

        Window(final int minutes)
        {
            partNs = TimeUnit.MINUTES.toNanos(minutes) / PARTS;
        }

        void add(final Trade trade)
        {
            final long priceTicks = trade.priceTicks();
            final long tradedLots = trade.lots();
            // From 1 on, as 0 says that a part was never used.
            newest = 1 + trade.timeNs() / partNs;
            final int part = (int)(newest % PARTS);
            if (newest != numbers[part])
            {
                numbers[part] = newest;
                lowTicks[part] = priceTicks;
                highTicks[part] = priceTicks;
                lots[part] = 0;
                upperNotional[part] = 0;
                lowerNotional[part] = 0;
                more[part] = null;
            }
            lowTicks[part] = Math.min(lowTicks[part], priceTicks);
            highTicks[part] = Math.max(highTicks[part], priceTicks);
            final long top = Math.multiplyHigh(priceTicks, tradedLots);
            final long upper = top << LOWER_BITS | priceTicks * tradedLots >>> LOWER_BITS;
            if (tradedLots > SUM_MAX - lots[part] || top > Integer.MAX_VALUE || upper > SUM_MAX - upperNotional[part])
            {
                final BigInteger exact = trade.exactLots();
                more[part] = new More(exact, exact.multiply(BigInteger.valueOf(priceTicks))).plus(more[part]);
                return;
            }
            lots[part] += tradedLots;
            upperNotional[part] += upper;
            lowerNotional[part] += priceTicks * tradedLots & LOWER_MASK;
        }

        private boolean has(final int part)
        {
            return numbers[part] > 0 && numbers[part] > newest - PARTS;
        }

        long average()
        {
            long allLots = 0;
            long upper = 0;
            long lower = 0;
            More allMore = null;
            for (int i = 0; i < PARTS; i++)
            {
                if (has(i))
                {
                    allLots += lots[i];
                    upper += upperNotional[i];
                    lower += lowerNotional[i];
                    allMore = null == more[i] ? allMore : more[i].plus(allMore);
                }
            }
            final More all = new More(BigInteger.valueOf(allLots),
                BigInteger.valueOf(upper).shiftLeft(LOWER_BITS).add(BigInteger.valueOf(lower))).plus(allMore);
            return 0 == all.lots.signum() ? 0 : Sized.capped(all.notional.multiply(PARTS_OF_TICK).divide(all.lots));
        }

        long move(final long priceTicks)
        {
            long low = priceTicks;
            long high = priceTicks;
            for (int i = 0; i < PARTS; i++)
            {
                if (has(i))
                {
                    low = Math.min(low, lowTicks[i]);
                    high = Math.max(high, highTicks[i]);
                }
            }
            return Math.max(moveOf(priceTicks - low, low), moveOf(high - priceTicks, high));
        }

        private static long moveOf(final long ticks, final long fromTicks)
        {
            return ticks <= Long.MAX_VALUE / MOVE_PARTS ? ticks * MOVE_PARTS / fromTicks : Sized.capped(BigInteger
                .valueOf(ticks).multiply(BigInteger.valueOf(MOVE_PARTS)).divide(BigInteger.valueOf(fromTicks)));
        }
    }

    /** Takes a trade in, and gives what conditions look at. */
    Figures figures(final int instrumentId, final long lastTicks, final Trade trade)
    {
        final long[] before = Figures.ofPrice(lastTicks);
        for (int i = 0; i < Condition.WINDOWS_MINUTES.size(); i++)
        {
            before[1 + i] = average(instrumentId, Condition.WINDOWS_MINUTES.get(i));
        }
        return figures(instrumentId, before, trade);
    }

    /** The same where the caller has {@link Figures#after()} of the trade before, whose window may not be here. */
    Figures figures(final int instrumentId, final long[] before, final Trade trade)
    {
        onTrade(instrumentId, trade);
        final long[] after = Figures.ofPrice(trade.priceTicks());
        final long[] moves = new long[Condition.WINDOWS_MINUTES.size()];
        for (int i = 0; i < moves.length; i++)
        {
            after[1 + i] = average(instrumentId, Condition.WINDOWS_MINUTES.get(i));
            moves[i] = move(instrumentId, Condition.WINDOWS_MINUTES.get(i), trade.priceTicks());
        }
        return new Figures(before, after, moves);
    }

    /** After a split, earlier prices say nothing about later ones. */
    void forget(final int instrumentId)
    {
        windows.remove(instrumentId);
    }

    void onTrade(final int instrumentId, final Trade trade)
    {
        final Window[] ofInstrument = windows.computeIfAbsent(
            instrumentId, (int id) -> Condition.WINDOWS_MINUTES.stream().map(Window::new).toArray(Window[]::new));
        for (final Window window : ofInstrument)
        {
            window.add(trade);
        }
    }

    private Window window(final int instrumentId, final int minutes)
    {
        final Window[] ofInstrument = windows.get(instrumentId);
        return null == ofInstrument ? null : ofInstrument[Condition.WINDOWS_MINUTES.indexOf(minutes)];
    }

    /**
     * The volume-weighted average as of the last trade.
     *
     * @param minutes one of {@link Condition#WINDOWS_MINUTES}.
     * @return in 1/{@link Condition#PARTS_OF_TICK} of a tick, rounded down; 0 where nothing was traded. It is capped
     *         at the largest long, which is above each alert's.
     */
    long average(final int instrumentId, final int minutes)
    {
        final Window window = window(instrumentId, minutes);
        return null == window ? 0 : window.average();
    }

    /** A price against the lowest and the highest of a window, in 1/{@link Condition#PARTS_OF_PERCENT} percent. */
    long move(final int instrumentId, final int minutes, final long priceTicks)
    {
        final Window window = window(instrumentId, minutes);
        return null == window ? 0 : window.move(priceTicks);
    }
}

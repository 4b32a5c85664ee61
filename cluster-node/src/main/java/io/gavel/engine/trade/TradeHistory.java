package io.gavel.engine.trade;

import io.gavel.engine.InvariantViolation;
import java.util.Arrays;
import java.util.function.LongUnaryOperator;

/**
 * The last {@link #TRADES_MAX} trades, which can still be busted or corrected. They are numbered without holes; when it
 * is full, the oldest is forgotten. A trade is written and read through one window, {@link Trade}.
 */
public final class TradeHistory
{
    /** Trades that are kept. */
    public static final int TRADES_MAX = 1 << 18;

    private final Trade trade = new Trade();
    private final LongUnaryOperator matchIds;
    // Invariant: the capacity is a power of two, and a trade is at its number modulo the capacity.
    private int capacity = 64;
    private long[] trades = new long[capacity * Trade.LENGTH];
    private int count;
    private long newest;

    /** For a venue whose trades have their numbers as ids. */
    public TradeHistory()
    {
        this(LongUnaryOperator.identity());
    }

    /** The function gives the id by which a trade of a number is known outside. This class takes numbers only. */
    public TradeHistory(final LongUnaryOperator matchIds)
    {
        this.matchIds = matchIds;
    }

    /** Adds the next trade, all of it zero, and forgets the oldest where there are {@link #TRADES_MAX}. */
    public Trade begin(final long matchId)
    {
        if (matchId <= 0 || count > 0 && matchId != newest + 1)
        {
            throw new InvariantViolation("trades: expected " + (0 == count ? "a number > 0" : newest + 1) +
                ", actual " + matchId);
        }
        if (count == capacity && capacity < TRADES_MAX)
        {
            grow();
        }
        count = Math.min(count + 1, TRADES_MAX);
        newest = matchId;
        final int index = index(matchId, capacity);
        Arrays.fill(trades, index * Trade.LENGTH, (index + 1) * Trade.LENGTH, 0);
        return trade.wrap(trades, index, matchIds.applyAsLong(matchId));
    }

    public boolean contains(final long matchId)
    {
        return matchId > newest - count && matchId <= newest;
    }

    /** A trade that is remembered. */
    public Trade get(final long matchId)
    {
        return get(matchId, trade);
    }

    /** The same in a window of its own, for whoever looks while a command has the shared one. */
    public Trade peek(final long matchId)
    {
        return get(matchId, new Trade());
    }

    private Trade get(final long matchId, final Trade window)
    {
        if (!contains(matchId))
        {
            throw new InvariantViolation("trades: expected one of " + oldest() + ".." + newest + ", actual " +
                matchId);
        }
        return window.wrap(trades, index(matchId, capacity), matchIds.applyAsLong(matchId));
    }

    public int count()
    {
        return count;
    }

    /** The oldest match id that is remembered, one above {@link #newest()} where there is none. */
    public long oldest()
    {
        return newest - count + 1;
    }

    /** The newest trade: match id, 0 where there is none. */
    public long newest()
    {
        return newest;
    }

    private void grow()
    {
        final long[] more = new long[trades.length * 2];
        for (long matchId = oldest(); matchId <= newest; matchId++)
        {
            System.arraycopy(trades, index(matchId, capacity) * Trade.LENGTH, more,
                index(matchId, capacity * 2) * Trade.LENGTH, Trade.LENGTH);
        }
        trades = more;
        capacity *= 2;
    }

    private static int index(final long matchId, final int capacity)
    {
        return (int)matchId & capacity - 1;
    }
}

package io.gavel.engine.trade;

import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.table.ArrayCopier;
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
    // A trade is at its number modulo TRADES_MAX. A chunk is made when it is first needed, so nothing is ever copied.
    private final Trade.Chunk[] chunks = new Trade.Chunk[TRADES_MAX / Trade.Chunk.TRADES];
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

    /** Copies the trades, for a snapshot to read. */
    public void copyTo(final TradeHistory copy, final ArrayCopier copier)
    {
        for (int i = 0; i < chunks.length; i++)
        {
            // The newest chunk is about to change again.
            if (null != chunks[i] && (copier.isCopying() || i != chunk(newest) || null == copy.chunks[i]))
            {
                copy.chunks[i] = chunks[i].copy(copy.chunks[i], copier);
            }
        }
        copy.count = count;
        copy.newest = newest;
    }

    /** Adds the next trade, all of it zero, and forgets the oldest where there are {@link #TRADES_MAX}. */
    public Trade begin(final long matchId)
    {
        if (matchId <= 0 || count > 0 && matchId != newest + 1)
        {
            throw new InvariantViolation("trades: expected " + (0 == count ? "a number > 0" : newest + 1) +
                ", actual " + matchId);
        }
        if (null == chunks[chunk(matchId)])
        {
            chunks[chunk(matchId)] = new Trade.Chunk();
        }
        count = Math.min(count + 1, TRADES_MAX);
        newest = matchId;
        return get(matchId).clear();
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
        final int index = (int)matchId & Trade.Chunk.TRADES - 1;
        return window.wrap(chunks[chunk(matchId)], index, matchIds.applyAsLong(matchId));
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

    private static int chunk(final long matchId)
    {
        return ((int)matchId & TRADES_MAX - 1) / Trade.Chunk.TRADES;
    }
}

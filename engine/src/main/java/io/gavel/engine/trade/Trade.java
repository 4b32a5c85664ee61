package io.gavel.engine.trade;

import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.table.ArrayCopier;
import io.gavel.schema.Side;

/**
 * A window on one trade of a {@link TradeHistory}: what it reads and sets is there, not here. It shows another trade
 * once the history is asked for one. Price, quantity and fees are as they are after corrections.
 */
public final class Trade
{
    // Fields, in longs. Where there are two, the buyer's comes first.
    private static final int PRICE = 0;
    private static final int ORDERS = 1;
    private static final int FEES = 3;
    /** The first word of each id, which is all of most. */
    private static final int CL_ORD_IDS = 5;
    // Fields that are half a long, counted in ints.
    private static final int LOTS = 14;
    private static final int INSTRUMENT = 15;
    private static final int DAY = 16;
    private static final int BUSTED = 17;
    private static final int ACCOUNTS = 18;
    private static final int CONNECTIONS = 20;
    private static final int RATES = 22;
    private static final int LENGTH = 12;
    private static final int MORE_WORDS = ClOrdId.WORDS_MAX - 1;

    private static final int READ_AHEAD_TRADES = 32;
    private static final int LINE_LONGS = 8;

    // Keeps the compiler from leaving the reads out. It has no meaning.
    private long readSum;
    private Chunk chunk;
    private long[] trades;
    private int index;
    private int at;
    private long matchId;

    /** The memory of neighbouring trades. */
    static final class Chunk
    {
        static final int TRADES = 1 << 13;

        private final long[] trades = new long[TRADES * LENGTH];
        // The other words of the ids: null where none had a second one.
        private long[] longIds;
        // Counts the windows that were put on it, as each may have changed it. A copy has the count at its making.
        private long visits;
        private long copiedVisits;

        /** Brings its last copy up to date, or makes the first. Trades seldom change, so it copies ahead too. */
        Chunk copy(final Chunk last, final ArrayCopier copier)
        {
            final long cells = trades.length + (null == longIds ? 0 : longIds.length);
            if (null != last && visits == last.copiedVisits || !copier.spend(cells * Long.BYTES))
            {
                return last;
            }
            final Chunk copy = null == last ? new Chunk() : last;
            System.arraycopy(trades, 0, copy.trades, 0, trades.length);
            if (null != longIds)
            {
                copy.longIds = null == copy.longIds ? new long[longIds.length] : copy.longIds;
                System.arraycopy(longIds, 0, copy.longIds, 0, longIds.length);
            }
            copy.copiedVisits = visits;
            return copy;
        }
    }

    Trade wrap(final Chunk ofHistory, final int indexInChunk, final long id)
    {
        chunk = ofHistory;
        ofHistory.visits++;
        trades = ofHistory.trades;
        index = indexInChunk;
        at = indexInChunk * LENGTH;
        matchId = id;
        return this;
    }

    Trade clear()
    {
        // Each trade goes to memory that has left the caches. Waiting for that of many at once costs less.
        if (0 == (index & READ_AHEAD_TRADES - 1))
        {
            long sum = 0;
            for (int cell = at + READ_AHEAD_TRADES * LENGTH - 1; cell >= at; cell -= LINE_LONGS)
            {
                sum ^= trades[cell];
            }
            readSum = sum;
        }
        // The compiler unrolls a loop of a constant length, and not that of Arrays.fill.
        for (int field = LENGTH - 1; field >= 0; field--)
        {
            put(field, 0);
        }
        return this;
    }

    private Trade put(final int field, final long value)
    {
        trades[at + field] = value;
        return this;
    }

    private Trade put(final int field, final long buy, final long sell)
    {
        return put(field, buy).put(field + 1, sell);
    }

    private int getInt(final int field)
    {
        return (int)(trades[at + field / 2] >> field % 2 * Integer.SIZE);
    }

    private Trade putInt(final int field, final int value)
    {
        return 0 == field % 2 ? putInts(field, value, getInt(field + 1)) : putInts(field - 1, getInt(field - 1), value);
    }

    private Trade putInts(final int field, final int first, final int second)
    {
        return put(field / 2, (long)second << Integer.SIZE | first & 0xFFFF_FFFFL);
    }

    private void put(final Side side, final ClOrdId clOrdId)
    {
        put(CL_ORD_IDS + side.ordinal(), clOrdId.word(0));
        for (int i = 1; i < clOrdId.wordCount(); i++)
        {
            chunk.longIds = null == chunk.longIds ? new long[Chunk.TRADES * 2 * MORE_WORDS] : chunk.longIds;
            chunk.longIds[wordAt(side, i)] = clOrdId.word(i);
        }
    }

    private int wordAt(final Side side, final int word)
    {
        return (2 * index + side.ordinal()) * MORE_WORDS + word - 1;
    }

    /** Sets what a trade that is not busted was of, and when. */
    public Trade terms(final int instrumentId, final long priceTicks, final int lots, final int day)
    {
        return putInts(DAY, day, 0).put(PRICE, priceTicks).putInts(LOTS, lots, instrumentId);
    }

    public long matchId()
    {
        return matchId;
    }

    public long priceTicks()
    {
        return trades[at + PRICE];
    }

    public Trade priceTicks(final long value)
    {
        return put(PRICE, value);
    }

    public int lots()
    {
        return getInt(LOTS);
    }

    public Trade lots(final int value)
    {
        return putInt(LOTS, value);
    }

    public int instrumentId()
    {
        return getInt(INSTRUMENT);
    }

    public Trade instrumentId(final int value)
    {
        return putInt(INSTRUMENT, value);
    }

    public int day()
    {
        return getInt(DAY);
    }

    public Trade day(final int value)
    {
        return putInt(DAY, value);
    }

    public boolean busted()
    {
        return 0 != getInt(BUSTED);
    }

    public Trade busted(final boolean value)
    {
        return putInt(BUSTED, value ? 1 : 0);
    }

    public long orderId(final Side side)
    {
        return trades[at + ORDERS + side.ordinal()];
    }

    public Trade orderIds(final long buy, final long sell)
    {
        return put(ORDERS, buy, sell);
    }

    /** What the buyer paid on top; the seller paid from the proceeds. */
    public long feeMinor(final Side side)
    {
        return trades[at + FEES + side.ordinal()];
    }

    public Trade fees(final long buy, final long sell)
    {
        return put(FEES, buy, sell);
    }

    public int accountId(final Side side)
    {
        return getInt(ACCOUNTS + side.ordinal());
    }

    public Trade accounts(final int buy, final int sell)
    {
        return putInts(ACCOUNTS, buy, sell);
    }

    /** Handle of the connection that entered the order. */
    public int connection(final Side side)
    {
        return getInt(CONNECTIONS + side.ordinal());
    }

    public Trade connections(final int buy, final int sell)
    {
        return putInts(CONNECTIONS, buy, sell);
    }

    /** The rate of the fee: millionths of the notional, below 0 for a rebate. */
    public int rate(final Side side)
    {
        return getInt(RATES + side.ordinal());
    }

    public Trade rates(final int buy, final int sell)
    {
        return putInts(RATES, buy, sell);
    }

    /** The client order id at the time. */
    public ClOrdId clOrdId(final Side side, final ClOrdId into)
    {
        final long first = trades[at + CL_ORD_IDS + side.ordinal()];
        into.word(0, first);
        for (int i = 1; i < ClOrdId.wordCount(first); i++)
        {
            into.word(i, chunk.longIds[wordAt(side, i)]);
        }
        return into;
    }

    public Trade clOrdIds(final ClOrdId buy, final ClOrdId sell)
    {
        put(Side.BUY, buy);
        put(Side.SELL, sell);
        return this;
    }
}

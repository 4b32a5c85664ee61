package io.gavel.engine.risk;

import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.table.ArrayCopier;
import io.gavel.engine.table.RowTable;
import io.gavel.schema.Side;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.function.LongUnaryOperator;

/**
 * What owners, accounts or participants, have at stake in each instrument: their open orders, and what they traded
 * today.
 *
 * <p>A new day is begun in one step: a row says of which day its traded figures are, and those of another day count as
 * zero. The open figures follow from the open orders; a snapshot needs the traded ones only.
 */
public final class Exposures extends RowTable
{
    /**
     * Added to an instrument's id, it names the row with the part of the day's worth that the instrument has taken over
     * from its predecessor. A sum over instruments subtracts that, as it counts where it was traded.
     */
    public static final int INHERITED = 1 << 30;
    private static final int OPEN_BUY = 1;
    private static final int OPEN_SELL = 2;
    private static final int OPEN_NOTIONAL = 3;
    private static final int DAY = 4;
    private static final int DAY_LOTS = 5;
    private static final int DAY_NOTIONAL = 6;
    // Its sign says whether the row is watched.
    private static final int BALANCES = 7;
    // A row is as long as a line of the cache.
    private static final int ROW_SHIFT = 3;

    // A copy has only the key, the lots and the notional of each row that has traded.
    private static final int COPIED_CELLS = 3;

    // Below this, idle rows are not worth the search.
    private static final int ROWS_KEPT = 1 << 16;

    Watcher watcher;
    private int day;
    // Rows with open orders; those and the rows that have traded today; and the most of the latter that there were.
    private int openRows;
    private int liveRows;
    private int peakRows;
    // Where the next idle row is looked for.
    private int hand;
    private long[][] copied = {};
    private int copiedRows;

    /** Follows the worth in the rows that it wants. It is not told of {@link #beginDay}. */
    interface Watcher
    {
        boolean wants(int row);

        /** @param mayWarn whether an order or a trade has added something. */
        void onChange(int row, long openMinor, long tradedMinor, boolean mayWarn);
    }

    public Exposures()
    {
        this(ROWS_MAX);
    }

    Exposures(final int rowsMax)
    {
        super(ROW_SHIFT, rowsMax);
    }

    /** Copies what was traded today, for {@link #forEachTraded} to tell a snapshot. */
    public void copyTo(final Exposures copy, final ArrayCopier copier)
    {
        final int chunkCount = rowCount() + CHUNK_MASK >> CHUNK_SHIFT;
        final int length = (cells(0).length >> ROW_SHIFT) * COPIED_CELLS;
        copy.copied = chunkCount == copy.copied.length ? copy.copied : Arrays.copyOf(copy.copied, chunkCount);
        for (int i = 0; i < chunkCount; i++)
        {
            if ((null == copy.copied[i] || copy.copied[i].length < length) && copier.spend((long)length * Long.BYTES))
            {
                copy.copied[i] = new long[length];
                // A trial run, so that a large table's loop is compiled before a snapshot waits for it.
                collectTraded(cells(i << CHUNK_SHIFT), copy.copied, i << CHUNK_SHIFT);
            }
        }
        copy.copiedRows = 0;
        for (int i = 0; i < chunkCount && copier.isCopying(); i++)
        {
            copy.copiedRows = collectTraded(cells(i << CHUNK_SHIFT), copy.copied, copy.copiedRows);
        }
    }

    // Gives the next free place.
    private int collectTraded(final long[] cells, final long[][] into, final int firstPlace)
    {
        int place = firstPlace;
        for (int at = 0; at < cells.length; at += 1 << ROW_SHIFT)
        {
            if (day == cells[at + DAY] && 0 != (cells[at + DAY_LOTS] | cells[at + DAY_NOTIONAL]))
            {
                final long[] chunk = into[place >> CHUNK_SHIFT];
                final int to = (place++ & CHUNK_MASK) * COPIED_CELLS;
                chunk[to] = cells[at];
                chunk[to + 1] = cells[at + DAY_LOTS];
                chunk[to + 2] = cells[at + DAY_NOTIONAL];
            }
        }
        return place;
    }

    private long copied(final int place, final int cell)
    {
        return copied[place >> CHUNK_SHIFT][(place & CHUNK_MASK) * COPIED_CELLS + cell];
    }

    /** Whether another row can be made. Those without figures do not count, as no snapshot has them. */
    public boolean hasRoom()
    {
        return hasRoomFor(1) || NIL != idleRow();
    }

    @Override
    protected int idleRow()
    {
        for (int i = 0; i < rowCount(); i++, hand = (hand + 1) % rowCount())
        {
            if (isIdle(hand))
            {
                return hand;
            }
        }
        return NIL;
    }

    @Override
    protected boolean hasManyIdleRows()
    {
        return rowCount() >= ROWS_KEPT && liveRows < rowCount() / 4 * 3;
    }

    @Override
    protected void onRow(final int row)
    {
        watchIfWanted(row);
    }

    boolean watchIfWanted(final int row)
    {
        set(row, BALANCES, balances(row) | (null != watcher && watcher.wants(row) ? Long.MIN_VALUE : 0));

        return isWatched(row);
    }

    boolean isWatched(final int row)
    {
        return get(row, BALANCES) < 0;
    }

    int day()
    {
        return day;
    }

    /** Whether a row has no figures, or is not there: the two are the same to all that is decided. */
    public boolean isIdle(final int row)
    {
        return !isOpen(row) && !hasTraded(row);
    }

    private boolean isOpen(final int row)
    {
        return 0 != (openBuyLots(row) | openSellLots(row) | openNotionalMinor(row));
    }

    private boolean hasTraded(final int row)
    {
        return 0 != (dayTradedLots(row) | dayTradedNotionalMinor(row));
    }

    /** Rows that are not idle. */
    public int liveRows()
    {
        return liveRows;
    }

    /** The most rows that were not idle at one time. */
    public int peakRows()
    {
        return peakRows;
    }

    public void restorePeak(final int rows)
    {
        peakRows = Math.max(rows, liveRows);
    }

    private void addLive(final int rows)
    {
        liveRows += rows;
        peakRows = Math.max(peakRows, liveRows);
    }

    /** What is told of each row, for the snapshot. */
    @FunctionalInterface
    public interface Visitor
    {
        /** An owner has traded today. */
        void onTraded(int ownerId, int instrumentId, long lots, long notionalMinor);
    }

    /** Tells what was traded today, by ascending owner and instrument. */
    public void forEachTraded(final Visitor visitor)
    {
        if (rowCount() > 0)
        {
            final Exposures copy = new Exposures();
            final ArrayCopier copier = new ArrayCopier();
            copier.beginCopy();
            copyTo(copy, copier);
            copy.forEachTraded(visitor);
            return;
        }
        final long[] keys = new long[copiedRows];
        Arrays.setAll(keys, (place) -> copied(place, 0));
        Arrays.sort(keys);
        final int[] places = new int[keys.length];
        for (int place = 0; place < keys.length; place++)
        {
            places[Arrays.binarySearch(keys, copied(place, 0))] = place;
        }
        for (int i = 0; i < keys.length; i++)
        {
            visitor.onTraded((int)(keys[i] >>> Integer.SIZE), (int)keys[i], copied(places[i], 1), copied(places[i], 2));
        }
    }

    /** Begins a day that never was before, on which nothing was traded. The current day just goes on. */
    public void beginDay(final int newDay)
    {
        liveRows = newDay == day ? liveRows : openRows;
        day = newDay;
    }

    /** Begins a day in some instruments only, which takes a look at each row. */
    public void forgetTraded(final IntPredicate isOfInstrument)
    {
        for (int first = 0; first < rowCount(); first += CHUNK_ROWS)
        {
            final long[] cells = cells(first);
            for (int at = 0; at < cells.length; at += 1 << ROW_SHIFT)
            {
                if (day == cells[at + DAY] && 0 != (cells[at + DAY_LOTS] | cells[at + DAY_NOTIONAL]) &&
                    isOfInstrument.test((int)cells[at] & ~INHERITED))
                {
                    restoreDay(first + (at >> ROW_SHIFT), 0, 0);
                }
            }
        }
    }

    /**
     * Whether {@link #copyTraded} has room, where each row that has traded makes so many more. Rows without figures do
     * not count, as no snapshot has them.
     */
    public boolean canCopyTraded(final int instrumentId, final int copies)
    {
        int needed = 0;
        for (int row = 0; row < rowCount(); row++)
        {
            needed += isIdle(row) ? -1 : instrumentId == item(row) && hasTraded(row) ? copies : 0;
        }
        return hasRoomFor(needed);
    }

    /** Counts what was traded today in an instrument as traded in a new one too, whose lots may be others. */
    public void copyTraded(final int fromId, final int toId, final LongUnaryOperator toLots)
    {
        for (int row = 0; row < rowCount(); row++)
        {
            if (fromId == item(row) && hasTraded(row))
            {
                restoreDay(obtain(owner(row), toId), toLots.applyAsLong(dayTradedLots(row)),
                    dayTradedNotionalMinor(row));
            }
        }
    }

    /** Adds open quantity, of an order that was accepted or grew; a sum that no long holds is an invariant violated. */
    public void addOpen(final int row, final Side side, final long lots, final long notionalMinor)
    {
        requirePositive(row, lots, notionalMinor);
        changeOpen(row, side.ordinal(), lots, notionalMinor);
    }

    /** Takes out what traded, was cancelled or expired; more than is there is an invariant violated. */
    public void removeOpen(final int row, final Side side, final long lots, final long notionalMinor)
    {
        requirePositive(row, lots, notionalMinor);
        changeOpen(row, side.ordinal(), -lots, -notionalMinor);
    }

    /** Adds open quantity, or takes it out where it is below 0: isSell is 1 for a sell, and 0 for a buy. */
    public void changeOpen(final int row, final int isSell, final long lots, final long notionalMinor)
    {
        final long[] cells = cells(row);
        final int at = at(row);
        // The outermost cells are read first: the compiler then checks the bounds of these two only.
        final long balances = cells[at + BALANCES];
        final long before = cells[at + OPEN_BUY] | cells[at + OPEN_SELL] | cells[at + OPEN_NOTIONAL];
        final long moreSold = lots & -isSell;
        final long buyLots = cells[at + OPEN_BUY] + lots - moreSold;
        final long sellLots = cells[at + OPEN_SELL] + moreSold;
        final long minor = cells[at + OPEN_NOTIONAL] + notionalMinor;
        final long after = buyLots | sellLots | minor;
        if (after < 0)
        {
            throw violation(row, lots, notionalMinor);
        }
        cells[at + OPEN_BUY] = buyLots;
        cells[at + OPEN_SELL] = sellLots;
        cells[at + OPEN_NOTIONAL] = minor;
        if (0 == Math.min(before, after))
        {
            // 1 with a row's first open order, and -1 with its last.
            final int opened = (int)(-after >>> 63) - (int)(-before >>> 63);
            final long traded = (cells[at + DAY_NOTIONAL] | cells[at + DAY_LOTS]) & todayMask(cells, at);
            openRows += opened;
            addLive(opened & (int)(traded - 1 >> 63));
        }
        if (balances < 0)
        {
            watcher.onChange(row, notionalMinor, 0, notionalMinor > 0);
        }
    }

    /** Counts a trade of today. What no long holds counts as the most that it does. */
    public void onTrade(final int row, final long lots, final long notionalMinor)
    {
        requirePositive(row, lots, notionalMinor);
        final int at = at(row);
        final long[] cells = cells(row);
        if (day == cells[at + DAY] && 0 != cells[at + DAY_LOTS] && cells[at + BALANCES] >= 0)
        {
            // It is not idle, before or after.
            cells[at + DAY_LOTS] = sum(cells[at + DAY_LOTS], lots);
            cells[at + DAY_NOTIONAL] = sum(cells[at + DAY_NOTIONAL], notionalMinor);
            return;
        }
        setDay(row, sum(dayTradedLots(row), lots), sum(dayTradedNotionalMinor(row), notionalMinor), true);
    }

    /** Takes a busted trade of today out again, but never below zero. */
    public void onBust(final int row, final long lots, final long notionalMinor)
    {
        requirePositive(row, lots, notionalMinor);
        restoreDay(row, Math.max(0, dayTradedLots(row) - lots),
            Math.max(0, dayTradedNotionalMinor(row) - notionalMinor));
    }

    /** Sets what was traded on this day, which must have been begun before. */
    public void restoreDay(final int row, final long lots, final long notionalMinor)
    {
        setDay(row, lots, notionalMinor, false);
    }

    private void setDay(final int row, final long lots, final long notionalMinor, final boolean isTrade)
    {
        requirePositive(row, lots, notionalMinor);
        if (isWatched(row))
        {
            watcher.onChange(row, 0, notionalMinor - dayTradedNotionalMinor(row), isTrade);
        }
        final int before = isIdle(row) ? 0 : 1;
        set(row, DAY, day);
        set(row, DAY_LOTS, lots);
        set(row, DAY_NOTIONAL, notionalMinor);
        addLive((isIdle(row) ? 0 : 1) - before);
    }

    /** Where an account's balances of the instrument are, the base asset's row above that of the quote asset; or 0. */
    public long balances(final int row)
    {
        return get(row, BALANCES) & Long.MAX_VALUE;
    }

    void balances(final int row, final long rows)
    {
        set(row, BALANCES, rows | get(row, BALANCES) & Long.MIN_VALUE);
    }

    public long openBuyLots(final int row)
    {
        return get(row, OPEN_BUY);
    }

    public long openSellLots(final int row)
    {
        return get(row, OPEN_SELL);
    }

    /** Open orders of both sides. */
    public long openNotionalMinor(final int row)
    {
        return NIL == row ? 0 : cells(row)[at(row) + OPEN_NOTIONAL];
    }

    public long dayTradedLots(final int row)
    {
        return day == get(row, DAY) ? get(row, DAY_LOTS) : 0;
    }

    public long dayTradedNotionalMinor(final int row)
    {
        return day == get(row, DAY) ? get(row, DAY_NOTIONAL) : 0;
    }

    /** What has traded today and what is open, with more lots, which may be below 0. */
    long dayLotsWith(final int row, final long lots)
    {
        if (NIL == row)
        {
            return lots;
        }
        final long[] cells = cells(row);
        final int at = at(row);
        // What is open stays far below what a long holds.
        return sum(cells[at + DAY_LOTS] & todayMask(cells, at), cells[at + OPEN_BUY] + cells[at + OPEN_SELL] + lots);
    }

    /** The same in minor units of the quote asset. */
    long dayNotionalMinorWith(final int row, final long notionalMinor)
    {
        if (NIL == row)
        {
            return notionalMinor;
        }
        final long[] cells = cells(row);
        final int at = at(row);
        return sum(sum(cells[at + DAY_NOTIONAL] & todayMask(cells, at), cells[at + OPEN_NOTIONAL]), notionalMinor);
    }

    // All bits where the traded figures of a row are today's, else none.
    private long todayMask(final long[] cells, final int at)
    {
        return (cells[at + DAY] ^ day) - 1 >> 63;
    }

    /** A sum that stops at the most that a long holds. */
    public static long sum(final long a, final long b)
    {
        final long sum = a + b;
        return sum < 0 && a > 0 && b > 0 ? Long.MAX_VALUE : sum;
    }

    private static int at(final int row)
    {
        return (row & CHUNK_MASK) << ROW_SHIFT;
    }

    private void requirePositive(final int row, final long lots, final long notionalMinor)
    {
        if (lots < 0 || notionalMinor < 0)
        {
            throw violation(row, lots, notionalMinor);
        }
    }

    private InvariantViolation violation(final int row, final long lots, final long notionalMinor)
    {
        return new InvariantViolation("exposures: " + lots + " lots, notional " + notionalMinor + " in row " + row +
            ": open to buy " + openBuyLots(row) + ", to sell " + openSellLots(row) + ", notional " +
            openNotionalMinor(row));
    }
}

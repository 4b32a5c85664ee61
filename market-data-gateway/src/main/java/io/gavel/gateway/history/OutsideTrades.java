package io.gavel.gateway.history;

import io.gavel.gateway.book.OutsideMarkets;
import io.gavel.gateway.book.Trade;
import io.gavel.gateway.book.TradeChange;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.projection.Projection;
import io.gavel.gateway.projection.ProjectionWriter;
import io.gavel.venue.Listing;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.agrona.DirectBuffer;

/**
 * The newest outside trades, in memory: what a venue's recording is to the history of its own trades. The feed's thread
 * adds them, and never waits. The history's thread reads them from any place on, as after a failed commit.
 */
final class OutsideTrades
{
    private static final Logger LOGGER = System.getLogger(OutsideTrades.class.getName());
    private static final int CAPACITY = 1 << 18;
    private static final int ENTRIES_PER_POLL = 1_024;

    private final AtomicReferenceArray<Entry> ring = new AtomicReferenceArray<>(CAPACITY);
    private volatile long count;
    // Of the history's thread: what the stream hands to the writer, in place of an event's bytes.
    private Entry delivered;
    private boolean isBehindGap;

    /** A trade, the change of one, or with neither the time. */
    private record Entry(long position, long id, Listing instrument, Trade trade, TradeChange change)
    {
    }

    /** Feed's thread. The ids rise. */
    void add(final long id, final Listing instrument, final Trade trade, final TradeChange change)
    {
        final long position = count;
        ring.set((int)(position % CAPACITY), new Entry(position, id, instrument, trade, change));
        count = position + 1;
    }

    /** Of the newest entry; 0 before the first. */
    long lastId()
    {
        return 0 == count ? 0 : ring.get((int)((count - 1) % CAPACITY)).id();
    }

    /** The entries behind an id. */
    final class Reader implements Projection.Stream
    {
        private final EventListener listener;
        private long position = Math.max(0, count - CAPACITY);
        private long reachedId;
        private boolean hasWarned;

        Reader(final Checkpoint from, final EventListener listener)
        {
            this.listener = listener;
            reachedId = from.eventSeq();
            // Until an entry shows that this gateway ran when the history ended.
            isBehindGap = reachedId > 0;
        }

        @Override
        public int poll()
        {
            int work = 0;
            for (; work < ENTRIES_PER_POLL && position < count; work++)
            {
                final Entry entry = ring.get((int)(position % CAPACITY));
                if (entry.position() != position)
                {
                    LOGGER.log(Level.WARNING, "the history of other venues is too far behind: it leaves trades out");
                    position = count - CAPACITY / 2;
                    isBehindGap = true;
                    continue;
                }
                if (entry.id() > reachedId)
                {
                    delivered = entry;
                    listener.onEvent(0, null, 0, 0, entry.id());
                    reachedId = entry.id();
                }
                else if (entry.position() == count - 1)
                {
                    warnOfClock(entry.id());
                }
                isBehindGap = false;
                position++;
            }
            return work;
        }

        // Ids are times, and must rise.
        private void warnOfClock(final long newestId)
        {
            final long aheadMinutes = TimeUnit.MICROSECONDS.toMinutes(reachedId - newestId);
            if (aheadMinutes > 0 && !hasWarned)
            {
                hasWarned = true;
                LOGGER.log(Level.WARNING, "the history of other venues ends " + aheadMinutes + " min ahead of this " +
                    "machine's clock: it leaves trades out until then");
            }
        }

        @Override
        public Checkpoint reached()
        {
            return new Checkpoint(reachedId, 0, OutsideMarkets.timeNsOf(reachedId));
        }

        @Override
        public void close()
        {
            delivered = null;
        }
    }

    /** Writes what a {@link Reader} delivers. */
    final class Writer implements ProjectionWriter
    {
        private final Map<Integer, Integer> rowIds = new HashMap<>();
        private final HistoryWriter history;
        private final Connection connection;

        Writer(final HistoryWriter history, final Connection connection)
        {
            this.history = history;
            this.connection = connection;
        }

        @Override
        public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length)
        {
            if (isBehindGap)
            {
                history.onGap(OutsideMarkets.timeNsOf(delivered.id()));
            }
            if (null != delivered.trade())
            {
                history.onTrade(rowId(delivered.instrument()), delivered.trade());
            }
            else if (null != delivered.change())
            {
                history.onTradeChange(rowId(delivered.instrument()), delivered.change());
            }
        }

        private int rowId(final Listing instrument)
        {
            return rowIds.computeIfAbsent(
                instrument.instrumentId(), id -> OutsideRows.findOrAdd(connection, instrument));
        }

        @Override
        public void commit(final Checkpoint reached)
        {
            history.commit(reached);
        }

        @Override
        public void clear()
        {
            history.clear();
            rowIds.clear();
        }
    }
}

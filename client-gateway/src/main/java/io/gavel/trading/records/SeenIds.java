package io.gavel.trading.records;

import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The client order ids of open and of recent orders, as a Bloom filter. It spares a new id the look into the records:
 * it never misses an id that it was given, and seldom claims another. It takes no memory until it is used.
 *
 * <p>A filter can't forget. So a new one is loaded from the records now and then, while the old one still answers.
 * For any thread.
 */
public final class SeenIds
{
    // A gateway with a heap of 256 MiB gets a million words.
    private static final int HEAP_BYTES_PER_WORD = 192;
    private static final int WORDS_MAX = 1 << 26;
    private static final int BITS_PER_ID = 6;
    private static final int BIT_INDEX_BITS = 6;
    private static final int PAGE_BLOCKS = 256;

    // Also how many ids a load takes beside those of open orders, and after how many more the next one is due.
    private final int wordCount;
    private volatile AtomicLongArray words;
    // Null unless one is being loaded. Invariant: it gets every id that the words get.
    private volatile AtomicLongArray next;
    private volatile boolean isComplete;
    // Written by the thread of the updates.
    private volatile long followedIds;
    private volatile long dueIds;

    SeenIds()
    {
        this((int)Math.min(WORDS_MAX, Long.highestOneBit(Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_WORD)));
    }

    /** @param wordCount a power of two. */
    SeenIds(final int wordCount)
    {
        this.wordCount = wordCount;
    }

    /** Fills a new filter with the open orders, and then with the rows from the newest back. */
    public final class Load
    {
        private final AtomicLongArray loaded = new AtomicLongArray(wordCount);
        private final long fromNs;
        private long beforeId = Long.MAX_VALUE;
        private long youngId;
        private long fromId;
        private int ids;

        private Load(final long fromNs)
        {
            this.fromNs = fromNs;
        }

        /**
         * Reads the next rows. The first call needs all events that the venue had when the load began.
         *
         * @return whether there are more.
         */
        public boolean readOn(final RecordsReader reader)
        {
            final RowStore store = reader.store;
            if (Long.MAX_VALUE == beforeId)
            {
                readOpenOrders(reader);
            }
            final List<Blocks.Block> blocks = store.blocks.newest(fromId, beforeId, PAGE_BLOCKS);
            for (final Blocks.Block block : blocks)
            {
                beforeId = block.id();
                for (final Row row : store.blocks.rows(block))
                {
                    if (0 != row.newClOrdIdOffset() && (row.timeNs() >= fromNs || row.id() >= youngId))
                    {
                        set(loaded, key(row));
                        ids++;
                    }
                }
            }
            final boolean hasMore = PAGE_BLOCKS == blocks.size() && (ids < wordCount || beforeId > youngId);
            if (!hasMore)
            {
                end(loaded);
            }
            return hasMore;
        }

        // The young ones among them have no place but the rows.
        private void readOpenOrders(final RecordsReader reader)
        {
            final RowStore store = reader.store;
            youngId = 0 == store.youngId() ? Long.MAX_VALUE : store.youngId();
            fromId = Math.min(store.blocks.during(fromNs, Long.MAX_VALUE, true).fromId(),
                store.blocks.batchEndBefore(youngId));
            store.sql.list(row -> key(row.getInt(1), OrderIndex.ofClient(
                ExecutionBody.of(row.getBytes(2)).execution(reader.catalog).order().last().clOrdId())),
                "SELECT participant_id, body FROM record_aged").forEach(key -> set(loaded, key));
        }
    }

    /** Begins a filter that leaves out the closed orders from before a log time. */
    public synchronized Load load(final long fromNs)
    {
        final Load load = new Load(fromNs);
        next = load.loaded;
        words = null == words ? next : words;
        return load;
    }

    private synchronized void end(final AtomicLongArray loaded)
    {
        if (next == loaded)
        {
            words = loaded;
            next = null;
            dueIds = followedIds + wordCount;
            isComplete = true;
        }
    }

    /** The updates have left rows out. */
    synchronized void onGap()
    {
        isComplete = false;
        next = null;
    }

    /** Whether it has the ids of all rows up to {@link Updates#tailSeq()}, as far back as it was loaded. */
    public boolean isComplete()
    {
        return isComplete;
    }

    /** Whether it has to be loaded anew, as it lacks rows or is getting full. */
    public boolean isDue()
    {
        return !isComplete || followedIds >= dueIds;
    }

    public boolean mayHave(final int participantId, final String clOrdId)
    {
        final long key = key(participantId, OrderIndex.ofClient(clOrdId));
        final AtomicLongArray filter = words;
        return null != filter && (filter.get(index(key)) & bits(key)) == bits(key);
    }

    /** Takes an id whose row may not have come yet. */
    public void add(final int participantId, final String clOrdId)
    {
        if (null == words)
        {
            allocate();
        }
        add(key(participantId, OrderIndex.ofClient(clOrdId)));
    }

    private synchronized void allocate()
    {
        words = null == words ? new AtomicLongArray(wordCount) : words;
    }

    boolean isInUse()
    {
        return null != words;
    }

    void onRow(final Row row)
    {
        if (isInUse() && 0 != row.newClOrdIdOffset())
        {
            add(key(row));
            followedIds++;
        }
    }

    private void add(final long key)
    {
        // In this order, since the next filter may take the place of the words meanwhile.
        final AtomicLongArray loading = next;
        if (null != loading)
        {
            set(loading, key);
        }
        set(words, key);
    }

    private void set(final AtomicLongArray filter, final long key)
    {
        filter.accumulateAndGet(index(key), bits(key), (word, bits) -> word | bits);
    }

    private static long key(final Row row)
    {
        final int offset = row.newClOrdIdOffset();
        return key(row.participantId(), OrderIndex.ofClient(row.body(), offset + 1, row.body()[offset]));
    }

    private static long key(final int participantId, final long idHash)
    {
        return OrderIndex.ofOrder(idHash + participantId);
    }

    // The low bits of a key choose its bits in a word, and those above them the word.
    private int index(final long key)
    {
        return (int)(key >>> BITS_PER_ID * BIT_INDEX_BITS) & wordCount - 1;
    }

    private static long bits(final long key)
    {
        long bits = 0;
        for (int i = 0; i < BITS_PER_ID; i++)
        {
            bits |= 1L << (key >>> i * BIT_INDEX_BITS);
        }
        return bits;
    }
}

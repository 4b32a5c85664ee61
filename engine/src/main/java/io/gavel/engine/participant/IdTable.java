package io.gavel.engine.participant;

import io.gavel.engine.rule.InvariantViolation;

import java.util.Arrays;
import java.util.function.LongConsumer;

import static io.gavel.engine.participant.IdBlocks.NIL;
import static io.gavel.engine.participant.IdBlocks.address;

/**
 * Entries of one long or of two, found by all but the lowest six bits of the first. It grows by linear hashing: one
 * bucket is split at a time, so no order waits for many entries to move. A bucket is a chain of blocks, of which only
 * the first is not full.
 */
public final class IdTable
{
    /** What a bucket counts for: its share of blocks, and its head in an array that doubles. */
    public static final int BUCKET_BYTES = 336;
    /** Buckets of a table at most. */
    public static final int BUCKETS_MAX = 1 << 26;

    /** The address of an entry that is not there. */
    static final long NONE = -1;
    /** The lowest bits of an entry, which it is not found by. */
    static final int LOW_BITS = 6;

    private static final int[] NO_HEADS = {};

    private final IdBlocks blocks;
    private final int width;
    private final int blockCells;
    private int[] heads = NO_HEADS;
    private int bucketCount;
    private long cellCount;

    /** A table whose entries have one cell or two. */
    IdTable(final IdBlocks blocks, final int width)
    {
        this.blocks = blocks;
        this.width = width;
        blockCells = IdBlocks.LINK / width * width;
    }

    /** A copy of this table in the same blocks, or in a copy of those that was made since its last change. */
    public IdTable in(final IdBlocks blocksOrCopy)
    {
        final IdTable copy = new IdTable(blocksOrCopy, width);
        copy.heads = Arrays.copyOf(heads, bucketCount);
        copy.bucketCount = bucketCount;
        copy.cellCount = cellCount;
        return copy;
    }

    /** Cells of an entry. */
    public int width()
    {
        return width;
    }

    public int bucketCount()
    {
        return bucketCount;
    }

    public long cellCount()
    {
        return cellCount;
    }

    boolean isEmpty()
    {
        return 0 == cellCount;
    }

    /** The address of an entry in the blocks, or {@link #NONE}. It holds until the table changes. */
    long find(final long key)
    {
        for (int block = isEmpty() ? NIL : heads[bucket(key)]; NIL != block; block = blocks.next(block))
        {
            final long first = address(block);
            for (int cell = blocks.usedCells(block) - width; cell >= 0; cell -= width)
            {
                if (0 == (blocks.get(first + cell) ^ key) >>> LOW_BITS)
                {
                    return first + cell;
                }
            }
        }
        return NONE;
    }

    /** Adds an entry that is not there. A table of single cells leaves the value out. */
    void add(final long key, final long value)
    {
        // Two blocks to a bucket on average: fewer would waste more of the first, and more would be slow to search.
        if (cellCount >= 2L * blockCells * bucketCount && bucketCount < BUCKETS_MAX)
        {
            addBucket();
            split(bucketCount - 1 - Integer.highestOneBit(bucketCount - 1));
        }
        restoreEntry(key, value);
    }

    /** Adds an entry without growing, as {@link #forEachCell} told it. */
    public void restoreEntry(final long key, final long value)
    {
        append(key, value);
        cellCount += width;
    }

    /** Gives an empty table the buckets that a snapshot says. */
    public void restoreBuckets(final int count)
    {
        if (0 != bucketCount || count < 1 || count > BUCKETS_MAX)
        {
            throw new InvariantViolation("client order ids: expected an empty table and 1 to " + BUCKETS_MAX +
                " buckets, actual " + bucketCount + " and " + count);
        }
        heads = new int[count];
        while (bucketCount < count)
        {
            addBucket();
        }
    }

    /** Takes an entry out: the newest of its bucket moves to its place. */
    void remove(final long entry)
    {
        final int bucket = bucket(blocks.get(entry));
        final int head = heads[bucket];
        final int used = blocks.usedCells(head) - width;
        for (int cell = 0; cell < width; cell++)
        {
            blocks.set(entry + cell, blocks.get(address(head) + used + cell));
        }
        blocks.link(head, blocks.next(head), used);
        heads[bucket] = 0 == used ? blocks.giveBack(head) : head;
        cellCount -= width;
    }

    /** Gives all blocks back. */
    void clear()
    {
        for (int bucket = 0; bucket < bucketCount; bucket++)
        {
            int block = heads[bucket];
            while (NIL != block)
            {
                block = blocks.giveBack(block);
            }
        }
        blocks.charge(-(long)bucketCount * BUCKET_BYTES);
        bucketCount = 0;
        cellCount = 0;
    }

    /** Forgets its blocks, as all tables do at once. */
    void beginDay()
    {
        heads = NO_HEADS;
        bucketCount = 0;
        cellCount = 0;
    }

    /** Tells all cells, in an order that makes the very same table again. */
    public void forEachCell(final LongConsumer consumer)
    {
        for (int bucket = 0; bucket < bucketCount; bucket++)
        {
            tell(heads[bucket], consumer);
        }
    }

    void forEachCell(final int bucket, final LongConsumer consumer)
    {
        tell(heads[bucket], consumer);
    }

    private void tell(final int block, final LongConsumer consumer)
    {
        if (NIL != block)
        {
            tell(blocks.next(block), consumer);
            for (int cell = 0; cell < blocks.usedCells(block); cell++)
            {
                consumer.accept(blocks.get(address(block) + cell));
            }
        }
    }

    private void addBucket()
    {
        if (bucketCount == heads.length)
        {
            heads = Arrays.copyOf(heads, Math.max(4, bucketCount * 2));
        }
        heads[bucketCount++] = NIL;
        blocks.charge(BUCKET_BYTES);
    }

    // Some entries of a bucket belong to the one that is new.
    private void split(final int bucket)
    {
        int block = heads[bucket];
        heads[bucket] = NIL;
        while (NIL != block)
        {
            for (int cell = 0; cell < blocks.usedCells(block); cell += width)
            {
                append(blocks.get(address(block) + cell), blocks.get(address(block) + cell + width - 1));
            }
            block = blocks.giveBack(block);
        }
    }

    private void append(final long key, final long value)
    {
        final int bucket = bucket(key);
        if (NIL == heads[bucket] || blockCells == blocks.usedCells(heads[bucket]))
        {
            heads[bucket] = blocks.take(heads[bucket]);
        }
        final int head = heads[bucket];
        final int used = blocks.usedCells(head);
        blocks.set(address(head) + used + width - 1, value);
        blocks.set(address(head) + used, key);
        blocks.link(head, blocks.next(head), used + width);
    }

    // As many bits of the key as the last bucket's number has; one bit fewer where there is no such bucket yet.
    private int bucket(final long key)
    {
        final int highest = Integer.highestOneBit(bucketCount - 1 | 1);
        final int bucket = (int)(key >>> LOW_BITS) & 2 * highest - 1;
        return bucket < bucketCount ? bucket : bucket - highest;
    }
}

package io.gavel.engine.participant;

import io.gavel.engine.table.ArrayCopier;

import java.util.Arrays;

/**
 * The memory of all participants' {@link IdTable}s: blocks of sixteen longs. They are made in chunks, so growing copies
 * no id. A block that is given back is used again, and the end of the day lets go of nearly all chunks.
 */
public final class IdBlocks
{
    /** No block. */
    static final int NIL = -1;
    /** The last cell of a block has the next block in its upper half, and in the lower how many cells are used. */
    static final int LINK = 15;

    private static final int BLOCK_SHIFT = 4;
    private static final int CHUNK_SHIFT = 10;
    private static final int CELLS_SHIFT = CHUNK_SHIFT + BLOCK_SHIFT;
    private static final int CHUNKS_KEPT = 32;

    private long[][] chunks = new long[CHUNKS_KEPT][];
    private int made;
    private int free = NIL;
    private long bytes;
    private long peakBytes;

    /** Has room for one participant's {@link FirstIds}, and no more: two blocks of each of two tables. */
    static IdBlocks small()
    {
        final IdBlocks blocks = new IdBlocks();
        blocks.chunks[0] = new long[4 << BLOCK_SHIFT];
        return blocks;
    }

    /** What the tables take now, as capacity counts it. */
    public long bytes()
    {
        return bytes;
    }

    /** The most that they took today. */
    public long peakBytes()
    {
        return peakBytes;
    }

    public void restorePeak(final long peak)
    {
        peakBytes = peak;
    }

    /** Copies the blocks, for a snapshot to read. */
    public void copyTo(final IdBlocks copy, final ArrayCopier copier)
    {
        copy.chunks = copier.copy(chunks, copy.chunks);
    }

    void charge(final long deltaBytes)
    {
        bytes += deltaBytes;
        peakBytes = Math.max(peakBytes, bytes);
    }

    /** Every table has forgotten its blocks. */
    void beginDay()
    {
        Arrays.fill(chunks, CHUNKS_KEPT, chunks.length, null);
        made = 0;
        free = NIL;
        bytes = 0;
        peakBytes = 0;
    }

    /** An empty block before another. */
    int take(final int next)
    {
        final int block = NIL == free ? make() : free;
        free = NIL == free ? NIL : next(free);
        link(block, next, 0);
        return block;
    }

    private int make()
    {
        final int chunk = made >> CHUNK_SHIFT;
        if (chunk == chunks.length)
        {
            chunks = Arrays.copyOf(chunks, chunk * 2);
        }
        if (null == chunks[chunk])
        {
            chunks[chunk] = new long[1 << CELLS_SHIFT];
        }
        return made++;
    }

    /** Gives a block back, and returns the one that followed it. */
    int giveBack(final int block)
    {
        final int next = next(block);
        link(block, free, 0);
        free = block;
        return next;
    }

    int next(final int block)
    {
        return (int)(get(address(block) + LINK) >> Integer.SIZE);
    }

    int usedCells(final int block)
    {
        return (int)get(address(block) + LINK);
    }

    void link(final int block, final int next, final int usedCells)
    {
        set(address(block) + LINK, (long)next << Integer.SIZE | usedCells);
    }

    /** The address of a block's first cell. */
    static long address(final int block)
    {
        return (long)block << BLOCK_SHIFT;
    }

    long get(final long address)
    {
        return chunks[(int)(address >> CELLS_SHIFT)][(int)address & (1 << CELLS_SHIFT) - 1];
    }

    void set(final long address, final long value)
    {
        chunks[(int)(address >> CELLS_SHIFT)][(int)address & (1 << CELLS_SHIFT) - 1] = value;
    }
}

package io.gavel.engine.participant;

import io.gavel.engine.table.SaltedHash;

import static io.gavel.engine.participant.IdTable.LOW_BITS;
import static io.gavel.engine.participant.IdTable.NONE;

/**
 * A set of 64-bit keys, in which neighbours cost little. Keys come in groups of 64. A key that is alone in its group is
 * one long. Two or more share a bitmap. A group that is complete becomes one bit in the bitmap of 64 groups.
 */
public final class IdSet
{
    private static final long LOW_MASK = (1 << LOW_BITS) - 1;
    private static final long COMPLETE = -1;

    private final IdBlocks blocks;
    private final IdTable singles;
    private final IdTable bitmaps;
    private final long salt;
    private long count;
    // The bitmap that was found last, which the next keys are likely to share. Forgotten when any bitmap comes or goes.
    private long recentGroupNumber = NONE;
    private long recentBitmap;
    // The group that was last looked for in vain. Each key is looked for before it is added, and one search will do.
    private long absentGroupNumber = NONE;

    IdSet(final IdBlocks blocks, final long salt)
    {
        this(blocks, salt, new IdTable(blocks, 1), new IdTable(blocks, 2));
    }

    private IdSet(final IdBlocks blocks, final long salt, final IdTable singles, final IdTable bitmaps)
    {
        this.blocks = blocks;
        this.salt = salt;
        this.singles = singles;
        this.bitmaps = bitmaps;
    }

    /** As {@link IdTable#in}. */
    IdSet in(final IdBlocks copy)
    {
        final IdSet set = new IdSet(copy, salt, singles.in(copy), bitmaps.in(copy));
        set.count = count;
        return set;
    }

    boolean contains(final long key)
    {
        return key >>> LOW_BITS == recentGroupNumber ? hasBit(recentBitmap, key) : 0 != count && find(key);
    }

    private boolean find(final long key)
    {
        final long group = group(key, salt);
        final long bitmap = bitmaps.find(group);
        if (NONE != bitmap)
        {
            recentGroupNumber = key >>> LOW_BITS;
            recentBitmap = bitmap;
            return hasBit(bitmap, key);
        }
        final long single = singles.find(group);
        if (NONE != single)
        {
            return blocks.get(single) == (group | key & LOW_MASK);
        }
        absentGroupNumber = key >>> LOW_BITS;
        final long groups = bitmaps.isEmpty() ? NONE : bitmaps.find(groups(key, salt));
        return NONE != groups && hasBit(groups, key >>> LOW_BITS);
    }

    /** Adds a key that is not there. */
    void add(final long key)
    {
        count++;
        final boolean isAbsent = key >>> LOW_BITS == absentGroupNumber;
        absentGroupNumber = NONE;
        if (isAbsent)
        {
            singles.add(cell(key, salt), 0);
            return;
        }
        final boolean isRecent = key >>> LOW_BITS == recentGroupNumber;
        final long group = isRecent ? 0 : group(key, salt);
        final long bitmap = isRecent ? recentBitmap : bitmaps.find(group);
        if (NONE == bitmap)
        {
            addWithoutBitmap(group, key);
        }
        else if (COMPLETE == setBit(bitmap, key))
        {
            recentGroupNumber = NONE;
            bitmaps.remove(bitmap);
            final long groups = bitmaps.find(groups(key, salt));
            if (NONE == groups)
            {
                bitmaps.add(groups(key, salt), 1L << (key >>> LOW_BITS));
            }
            else
            {
                setBit(groups, key >>> LOW_BITS);
            }
        }
    }

    /** A key as the table of single ones has it. */
    static long cell(final long key, final long salt)
    {
        return group(key, salt) | key & LOW_MASK;
    }

    /** Adds a key by its {@link #cell}. It must not complete its group. */
    void addCell(final long cell)
    {
        count++;
        absentGroupNumber = NONE;
        final long bitmap = bitmaps.find(cell);
        if (NONE == bitmap)
        {
            addWithoutBitmap(cell & ~LOW_MASK, cell);
        }
        else
        {
            setBit(bitmap, cell);
        }
    }

    private void addWithoutBitmap(final long group, final long key)
    {
        final long single = singles.find(group);
        if (NONE == single)
        {
            singles.add(group | key & LOW_MASK, 0);
        }
        else
        {
            recentGroupNumber = NONE;
            bitmaps.add(group, 1L << blocks.get(single) | 1L << key);
            singles.remove(single);
        }
    }

    // A shift takes the lowest six bits of its distance.
    private boolean hasBit(final long entry, final long key)
    {
        return 0 != (blocks.get(entry + 1) & 1L << key);
    }

    private long setBit(final long entry, final long key)
    {
        final long bits = blocks.get(entry + 1) | 1L << key;
        blocks.set(entry + 1, bits);
        return bits;
    }

    static long group(final long key, final long salt)
    {
        return SaltedHash.mix(key >>> LOW_BITS, salt) & ~LOW_MASK;
    }

    // Below zero, where no group is.
    static long groups(final long key, final long salt)
    {
        return SaltedHash.mix(~(key >>> 2 * LOW_BITS), salt) & ~LOW_MASK;
    }

    void clear()
    {
        singles.clear();
        bitmaps.clear();
        recentGroupNumber = NONE;
        count = 0;
    }

    /** How many keys were added. */
    public long count()
    {
        return count;
    }

    public void restoreCount(final long keys)
    {
        count = keys;
    }

    long bytes()
    {
        return ((long)singles.bucketCount() + bitmaps.bucketCount()) * IdTable.BUCKET_BYTES;
    }

    /** For a snapshot: 0 for the table of single keys, 1 for that of bitmaps. */
    public IdTable table(final int number)
    {
        return 0 == number ? singles : bitmaps;
    }
}

package io.gavel.engine.row;

/**
 * Finds the rows of a table by a hash of their keys, in 12 bytes a row. The caller compares the keys, and salts the
 * hash if somebody outside chooses them. It grows by one bucket at a time (linear hashing), so no addition waits long.
 * The order of rows with one hash depends on the table's past: no answer and no snapshot may follow it.
 */
public final class HashIndex
{
    /** No row. */
    public static final int NIL = -1;

    // Both hold a row plus 1, so that an unset cell is NIL.
    private final PagedInts firstInBucket = new PagedInts();
    private final PagedInts nextInBucket = new PagedInts();
    private final PagedInts hashes;
    private final int rowsPerBucket;
    private int bucketCount = 1;
    private int count;

    public HashIndex()
    {
        this(new PagedInts(), 1);
    }

    /** Keeps the hashes in a column that the caller may read. More rows for each bucket save bytes, and cost time. */
    public HashIndex(final PagedInts hashes, final int rowsPerBucket)
    {
        this.hashes = hashes;
        this.rowsPerBucket = rowsPerBucket;
    }

    /** A row with this hash, or {@link #NIL}. */
    public int first(final int hash)
    {
        return skipTo(hash, firstInBucket.get(bucket(hash)) - 1);
    }

    /** The next row with the same hash, or {@link #NIL}. */
    public int next(final int row)
    {
        return skipTo(hashes.get(row), nextInBucket.get(row) - 1);
    }

    /** Adds a row that is not in the index. The low bits of the hash must be well mixed. */
    public void add(final int row, final int hash)
    {
        if (++count > bucketCount * rowsPerBucket)
        {
            split();
        }
        hashes.set(row, hash);
        link(row);
    }

    /** Removes a row that is in the index. */
    public void remove(final int row)
    {
        count--;
        relink(bucket(hashes.get(row)), row);
    }

    private int skipTo(final int hash, final int from)
    {
        int row = from;
        while (NIL != row && hash != hashes.get(row))
        {
            row = nextInBucket.get(row) - 1;
        }
        return row;
    }

    private void split()
    {
        final int added = bucketCount++;
        relink(added - Integer.highestOneBit(added), NIL);
    }

    private void relink(final int bucket, final int removedRow)
    {
        int row = firstInBucket.get(bucket) - 1;
        firstInBucket.set(bucket, 0);
        while (NIL != row)
        {
            final int next = nextInBucket.get(row) - 1;
            if (row != removedRow)
            {
                link(row);
            }
            row = next;
        }
    }

    private void link(final int row)
    {
        final int bucket = bucket(hashes.get(row));
        nextInBucket.set(row, firstInBucket.get(bucket));
        firstInBucket.set(bucket, row + 1);
    }

    // As many bits of the hash as the last bucket's number has; one bit fewer where there is no such bucket yet.
    private int bucket(final int hash)
    {
        final int highest = Integer.highestOneBit(bucketCount - 1 | 1);
        final int bucket = hash & 2 * highest - 1;
        return bucket < bucketCount ? bucket : bucket - highest;
    }
}

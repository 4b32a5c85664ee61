package io.gavel.engine.participant;

import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.rule.Limits;

import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * The client order ids that a participant has used today under behaviour 1 to 4, as salted hashes; later ones are
 * {@link UsedIds}. Up to sixteen that were likely used one after the other share a record: their hashes differ in the
 * lowest four bits alone. The table that finds the records grows by one bucket with each, so that no order has to wait
 * until many others have been moved.
 */
public final class ClOrdIdHistory
{
    private static final int NIL = -1;
    private static final int NEIGHBOUR_BITS = 4;
    private static final int CHUNK_BITS = 7;
    private static final int CHUNK_MASK = (1 << CHUNK_BITS) - 1;

    // Record n has bucket n: there are as many buckets as records.
    private static final int RECORD_SHIFT = 3;
    private static final int HASH_LOW = 0;
    private static final int HASH_HIGH = 1;
    private static final int NEXT_IN_BUCKET = 2;
    private static final int BUCKET = 3;
    /** A bit for each id, by the lowest bits of its hash. */
    private static final int USED = 4;

    private int[][] chunks = new int[1][];
    private int recordCount;
    private int count;

    ClOrdIdHistory()
    {
    }

    /** Whether an id was used today. */
    public boolean contains(final long hash)
    {
        final int at = find(hash);
        return NIL != at && 0 != (get(at, USED) & bit(hash));
    }

    /** Whether there are {@link Limits#CL_ORD_IDS_PER_DAY_MAX}, so that no other may be used today. */
    public boolean isFull()
    {
        return count >= Limits.CL_ORD_IDS_PER_DAY_MAX;
    }

    /** Remembers an id that is not there yet until the day ends; {@link #isFull()} must have been asked. */
    public void add(final long hash)
    {
        if (isFull())
        {
            throw new InvariantViolation("client order ids: expected fewer than " + count + " of this day");
        }
        final int found = find(hash);
        final int at = NIL == found ? begin(hash) : found;
        put(at, USED, get(at, USED) | bit(hash));
        count++;
    }

    public void beginDay()
    {
        recordCount = 0;
        count = 0;
    }

    /** Begins a day on which none will be added. */
    void release()
    {
        beginDay();
        Arrays.fill(chunks, null);
    }

    /** What the records take. */
    public long bytes()
    {
        return (long)recordCount * Integer.BYTES << RECORD_SHIFT;
    }

    public int count()
    {
        return count;
    }

    /** Tells the hashes of all ids, in the order of their records. */
    public void forEach(final LongConsumer consumer)
    {
        for (int at = 0; at < recordCount; at++)
        {
            for (int used = get(at, USED); 0 != used; used &= used - 1)
            {
                consumer.accept(hash(at) | Integer.numberOfTrailingZeros(used));
            }
        }
    }

    private static int bit(final long hash)
    {
        return 1 << (hash & (1 << NEIGHBOUR_BITS) - 1);
    }

    private int find(final long hash)
    {
        int at = 0 == recordCount ? NIL : get(bucket(hash), BUCKET);
        while (NIL != at && 0 != (hash(at) ^ hash) >>> NEIGHBOUR_BITS)
        {
            at = get(at, NEXT_IN_BUCKET);
        }
        return at;
    }

    private int begin(final long hash)
    {
        final int at = recordCount++;
        final int chunk = at >> CHUNK_BITS;
        if (chunk == chunks.length)
        {
            chunks = Arrays.copyOf(chunks, chunk * 2);
        }
        if (null == chunks[chunk])
        {
            chunks[chunk] = new int[1 << CHUNK_BITS + RECORD_SHIFT];
        }
        put(at, HASH_LOW, (int)hash & -1 << NEIGHBOUR_BITS);
        put(at, HASH_HIGH, (int)(hash >>> 32));
        put(at, BUCKET, NIL);
        put(at, USED, 0);
        if (at > 0)
        {
            split(at - Integer.highestOneBit(at));
        }
        link(at);
        return at;
    }

    // Some records of a bucket belong to the one that is new.
    private void split(final int bucket)
    {
        int at = get(bucket, BUCKET);
        put(bucket, BUCKET, NIL);
        while (NIL != at)
        {
            final int next = get(at, NEXT_IN_BUCKET);
            link(at);
            at = next;
        }
    }

    private void link(final int at)
    {
        final int bucket = bucket(hash(at));
        put(at, NEXT_IN_BUCKET, get(bucket, BUCKET));
        put(bucket, BUCKET, at);
    }

    // As many bits of the hash as the last bucket's number has; one bit fewer where there is no such bucket yet.
    private int bucket(final long hash)
    {
        final int highest = Integer.highestOneBit(recordCount - 1 | 1);
        final int bucket = (int)(hash >>> NEIGHBOUR_BITS) & 2 * highest - 1;
        return bucket < recordCount ? bucket : bucket - highest;
    }

    private long hash(final int at)
    {
        return (long)get(at, HASH_HIGH) << 32 | get(at, HASH_LOW) & 0xFFFF_FFFFL;
    }

    private int get(final int at, final int field)
    {
        return chunks[at >> CHUNK_BITS][(at & CHUNK_MASK) << RECORD_SHIFT | field];
    }

    private void put(final int at, final int field, final int value)
    {
        chunks[at >> CHUNK_BITS][(at & CHUNK_MASK) << RECORD_SHIFT | field] = value;
    }
}

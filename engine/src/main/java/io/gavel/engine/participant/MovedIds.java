package io.gavel.engine.participant;

import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.table.SaltedHash;
import org.agrona.collections.LongArrayList;

import java.util.function.IntFunction;

/**
 * The client order ids that were used today on the shards from which instruments have moved here. A shard keeps only
 * hashes, under salts of its own. So this one table has all participants' bitmaps as in {@link IdSet}, and the salt of
 * each participant on each of those shards.
 */
public record MovedIds(IdBlocks blocks, IdTable table)
{
    // Ids may go from the singles to the bitmaps between two pages, and then to a bitmap in an earlier bucket.
    private static final int[] READING_ORDER = {0, 1, 1};
    private static final int PARTS_PER_PARTICIPANT = 1 + 2 * READING_ORDER.length;

    MovedIds(final IdBlocks blocks)
    {
        this(blocks, new IdTable(blocks, 2));
    }

    /**
     * Whether a move has brought an id, as a newer or an earlier one. A day may begin between two pages of a move, so
     * the salt need not be in the same table.
     *
     * @param reusedOrderId the order with which the id counts together, or 0.
     */
    public static boolean contains(
        final Participants all, final int participantId, final ClOrdId id, final long reusedOrderId,
        final int shardCount)
    {
        final MovedIds newer = all.movedIds();
        final MovedIds earlier = null == all.earlierIds() ? newer : all.earlierIds().moved();
        final boolean hasAny = !newer.table.isEmpty() || !earlier.table.isEmpty();
        for (int shardId = 0; hasAny && shardId < shardCount; shardId++)
        {
            final long saltKey = saltKey(participantId, shardId);
            final MovedIds ofSalt = IdTable.NONE != newer.table.find(saltKey) ? newer : earlier;
            final long entry = ofSalt.table.find(saltKey);
            if (IdTable.NONE != entry)
            {
                final long salt = ofSalt.blocks.get(entry + 1);
                final long key = 0 == reusedOrderId ? id.key(salt) : SaltedHash.mix(reusedOrderId, id.key(salt));
                if (newer.hasKey(key, salt) || earlier != newer && earlier.hasKey(key, salt))
                {
                    return true;
                }
            }
        }

        return false;
    }

    private boolean hasKey(final long key, final long salt)
    {
        return hasBit(IdSet.group(key, salt), key) || hasBit(IdSet.groups(key, salt), key >>> IdTable.LOW_BITS);
    }

    private boolean hasBit(final long key, final long bit)
    {
        final long entry = table.find(key);

        return IdTable.NONE != entry && 0 != (blocks.get(entry + 1) & 1L << bit);
    }

    public void add(final long key, final long bits)
    {
        final long entry = table.find(key);
        if (IdTable.NONE == entry)
        {
            table.add(key, bits);
        }
        else
        {
            blocks.set(entry + 1, blocks.get(entry + 1) | bits);
        }
    }

    /** A table's count of buckets, and the keys and bits of each. */
    public record Part(int buckets, IntFunction<long[]> entries)
    {
    }

    /** In how many parts this shard tells all ids that it knows. */
    public static int partCount(final Participants participants)
    {
        return partCountOfOneAge(participants) * (null == participants.earlierIds() ? 1 : 2);
    }

    private static int partCountOfOneAge(final Participants participants)
    {
        return 1 + participants.count() * PARTS_PER_PARTICIPANT;
    }

    /**
     * The newer ids come before the earlier ones, as they may become those between two pages. Of each, the moved ids
     * come first, and then each participant's salt and tables.
     */
    public static Part part(final Participants participants, final int ownId, final int number)
    {
        final boolean isEarlier = number >= partCountOfOneAge(participants);
        final EarlierIds earlier = participants.earlierIds();
        final int numberInAge = number % partCountOfOneAge(participants);
        if (0 == numberInAge)
        {
            return partOf(isEarlier ? earlier.moved().table : participants.movedIds().table);
        }

        final Participant owner = participants.at((numberInAge - 1) / PARTS_PER_PARTICIPANT);
        final int place = (numberInAge - 1) % PARTS_PER_PARTICIPANT - 1;
        final long bytes = isEarlier ? earlier.bytes(owner) : owner.usedIdBytes();
        if (place < 0 || 0 == bytes)
        {
            return new Part(Long.signum(bytes),
                (only) -> new long[]{saltKey(owner.participantId(), ownId), owner.hashSalt()});
        }

        final UsedIds ids = isEarlier ? earlier.reader().apply(owner.index()) : owner.usedIds();
        final IdSet generation = ids.generation(place / READING_ORDER.length);

        return partOf(generation.table(READING_ORDER[place % READING_ORDER.length]));
    }

    private static Part partOf(final IdTable from)
    {
        return new Part(from.bucketCount(), (bucket) -> entries(from, bucket));
    }

    // The lowest bits of a single id are its place in a bitmap.
    private static long[] entries(final IdTable from, final int bucket)
    {
        final LongArrayList cells = new LongArrayList();
        from.forEachCell(bucket, (cell) ->
        {
            cells.addLong(cell);
            if (1 == from.width())
            {
                cells.addLong(1L << cell);
            }
        });

        return cells.toLongArray();
    }

    private static long saltKey(final int participantId, final int shardId)
    {
        return SaltedHash.mix((long)participantId << Integer.SIZE | shardId, -1);
    }
}

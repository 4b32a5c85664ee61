package io.gavel.engine.account;

import java.util.Arrays;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.table.SaltedHash;
import org.agrona.collections.Long2LongHashMap;

/**
 * The newest idempotency keys of commands that move balances, each with a digest of its command and
 * with what it was answered. When it is full, the key that was added first is forgotten.
 */
public final class RequestKeys
{
    /** Keys that are kept of all operators together, and of each trader. */
    public static final int KEYS_MAX = 65_536;
    public static final int TRADER_KEYS_MAX = 1_024;
    /** In place of a trader's id. */
    public static final int OF_OPERATORS = -1;
    /** In place of a trader's id: the keys of the halts and kill switches that a shard has taken from clients. */
    public static final int OF_CONTROLS = -2;
    /** In place of a trader's id: the requests of other shards, each by its {@link #movedKey}. */
    public static final int OF_MOVES = -3;

    private static final long OPERATORS_SALT = 0x14057B7EF767814FL;
    private static final int FIELDS = 3;
    private static final long NIL = -1;

    private final Long2LongHashMap placeByKey = new Long2LongHashMap(NIL);
    private final int capacity;
    private final long salt;
    // A ring of key, digest and result.
    private long[] rows = new long[FIELDS];
    private long added;

    /** The keys that operators share. */
    public RequestKeys()
    {
        this(KEYS_MAX, OPERATORS_SALT);
    }

    /** So many keys, of somebody who does not know the salt. */
    public RequestKeys(final int capacity, final long salt)
    {
        this.capacity = capacity;
        this.salt = salt;
    }

    public RequestKeys copy()
    {
        final RequestKeys copy = new RequestKeys(capacity, salt);
        for (int i = 0; i < count(); i++)
        {
            copy.add(keyAt(i), digest(keyAt(i)), resultId(keyAt(i)));
        }
        return copy;
    }

    /** Names one request of one sender on all shards. It is above 0. */
    public static long movedKey(final int ownerId, final long key, final long digest)
    {
        return OF_MOVES == ownerId ? key : Math.max(1, SaltedHash.mix(key, SaltedHash.mix(ownerId, digest)) >>> 1);
    }

    /** Whether a key was used, as far as is remembered. */
    public boolean contains(final long key)
    {
        return NIL != placeByKey.get(SaltedHash.mix(key, salt));
    }

    /** The digest of the command that used a key, which must be remembered. */
    public long digest(final long key)
    {
        return rows[require(key) + 1];
    }

    /** What the command that used a key was answered, which must be remembered. */
    public long resultId(final long key)
    {
        return rows[require(key) + 2];
    }

    /** Remembers a key above 0 that is not remembered, and forgets the oldest for it where all are used. */
    public void add(final long key, final long digest, final long resultId)
    {
        if (key <= 0 || contains(key))
        {
            throw new InvariantViolation("request keys: expected a new key > 0, actual " + key);
        }
        final int at = (int)(added % capacity) * FIELDS;
        if (at == rows.length)
        {
            rows = Arrays.copyOf(rows, rows.length * 2);
        }
        if (added >= capacity)
        {
            placeByKey.remove(SaltedHash.mix(rows[at], salt));
        }
        rows[at] = key;
        rows[at + 1] = digest;
        rows[at + 2] = resultId;
        placeByKey.put(SaltedHash.mix(key, salt), at);
        added++;
    }

    public int count()
    {
        return (int)Math.min(added, capacity);
    }

    /** A key, in the order in which they were added: 0 for the oldest. */
    public long keyAt(final int position)
    {
        if (position < 0 || position >= count())
        {
            throw new InvariantViolation("request keys: expected a position below " + count() + ", actual " + position);
        }
        return rows[(int)((added - count() + position) % capacity) * FIELDS];
    }

    private int require(final long key)
    {
        if (!contains(key))
        {
            throw new InvariantViolation("request keys: expected a key that is remembered, actual " + key);
        }
        return (int)placeByKey.get(SaltedHash.mix(key, salt));
    }
}

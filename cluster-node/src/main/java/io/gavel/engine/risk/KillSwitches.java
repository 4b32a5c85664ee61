package io.gavel.engine.risk;

import io.gavel.engine.RowTable;
import io.gavel.schema.Scope;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2LongHashMap;

/** Who may enter no order until the switch is released: an account, a participant, or the market, as 0. */
public final class KillSwitches
{
    /** Who has a switch engaged, as bits: an operator or a risk officer, and the trader whom it binds. */
    public static final int BY_VENUE = 1;
    public static final int BY_TRADER = 2;
    /** The bits that shard 0 copies to the others. */
    public static final int COPIED = BY_VENUE | BY_TRADER;
    /** Above them lie the same two for a switch that was engaged on this shard alone. No copy releases those. */
    public static final int DIRECT_SHIFT = 2;

    private static final long SHARD_KEY = -1;

    private final Long2LongHashMap engaged = new Long2LongHashMap(0);
    private long hash;

    /** Equal on shards that stop the same owners. */
    public long hash()
    {
        return hash;
    }

    public boolean isAnyEngaged()
    {
        return !engaged.isEmpty();
    }

    public boolean isKilled(final Scope scope, final int ownerId)
    {
        return 0 != engagedBy(scope, ownerId);
    }

    public boolean isKilledByVenue(final Scope scope, final int ownerId)
    {
        return 0 != (engagedBy(scope, ownerId) & (BY_VENUE | BY_VENUE << DIRECT_SHIFT));
    }

    /** {@link #BY_VENUE}, {@link #BY_TRADER}, both, or 0 for nobody. */
    public int engagedBy(final Scope scope, final int ownerId)
    {
        return (int)engaged.get(key(scope, ownerId));
    }

    public void set(final Scope scope, final int ownerId, final int engagedBy)
    {
        hash ^= isKilled(scope, ownerId) == (0 != engagedBy) ? 0 : Hashing.hash(key(scope, ownerId));
        if (0 == engagedBy)
        {
            engaged.remove(key(scope, ownerId));
        }
        else
        {
            engaged.put(key(scope, ownerId), engagedBy);
        }
    }

    /** A shard that is not ready takes no orders either. It is kept here, so that an order has one thing to ask. */
    public void closeShard(final boolean isClosed)
    {
        if (isClosed)
        {
            engaged.put(SHARD_KEY, BY_VENUE);
        }
        else
        {
            engaged.remove(SHARD_KEY);
        }
    }

    public boolean isShardClosed()
    {
        return engaged.containsKey(SHARD_KEY);
    }

    private static long key(final Scope scope, final int ownerId)
    {
        return RowTable.key(scope.value(), ownerId);
    }
}

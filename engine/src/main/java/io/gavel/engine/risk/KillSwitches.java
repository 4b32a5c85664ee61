package io.gavel.engine.risk;

import io.gavel.engine.table.RowTable;
import io.gavel.engine.table.SortedKeys;
import io.gavel.schema.Scope;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2LongHashMap;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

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
    private static final long CLOSED_KEY = -2;

    private final Long2LongHashMap engaged = new Long2LongHashMap(0);
    private final SortedKeys keys = new SortedKeys();
    private long hash;

    /** What is told of each engaged switch, for the snapshot. */
    @FunctionalInterface
    public interface Visitor
    {
        void onEngaged(Scope scope, int ownerId, int engagedBy);
    }

    /** Tells later of the switches that are engaged now: those of accounts, then those of participants, ascending. */
    public Consumer<Visitor> freeze()
    {
        final long[] frozen = keys.all().toLongArray();
        final int[] engagedBy = new int[frozen.length];
        Arrays.setAll(engagedBy, (i) -> (int)engaged.get(frozen[i]));
        return (visitor) -> List.of(Scope.ACCOUNT, Scope.PARTICIPANT).forEach((scope) ->
        {
            for (int i = 0; i < frozen.length; i++)
            {
                if (frozen[i] == key(scope, (int)frozen[i]))
                {
                    visitor.onEngaged(scope, (int)frozen[i], engagedBy[i]);
                }
            }
        });
    }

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
        keys.set(key(scope, ownerId), 0 != engagedBy);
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

    /** The same for a venue that a restore has left closed. */
    public void closeVenue(final boolean isClosed)
    {
        if (isClosed)
        {
            engaged.put(CLOSED_KEY, BY_VENUE);
        }
        else
        {
            engaged.remove(CLOSED_KEY);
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

package io.gavel.engine.risk;

import io.gavel.schema.Scope;
import org.agrona.collections.Int2IntHashMap;

/** Who may enter no order until the switch is released: an account, a participant, or the market, as 0. */
public final class KillSwitches
{
    /** Who has a switch engaged, as bits: an operator or a risk officer, and the trader whom it binds. */
    public static final int BY_VENUE = 1;
    public static final int BY_TRADER = 2;

    private final Int2IntHashMap engaged = new Int2IntHashMap(0);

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
        return 0 != (engagedBy(scope, ownerId) & BY_VENUE);
    }

    /** {@link #BY_VENUE}, {@link #BY_TRADER}, both, or 0 for nobody. */
    public int engagedBy(final Scope scope, final int ownerId)
    {
        return engaged.get(key(scope, ownerId));
    }

    public void set(final Scope scope, final int ownerId, final int engagedBy)
    {
        if (0 == engagedBy)
        {
            engaged.remove(key(scope, ownerId));
        }
        else
        {
            engaged.put(key(scope, ownerId), engagedBy);
        }
    }

    // Ids are below 2^24.
    private static int key(final Scope scope, final int ownerId)
    {
        return scope.value() << 24 | ownerId;
    }
}

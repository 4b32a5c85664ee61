package io.gavel.cluster.metrics;

import io.gavel.engine.risk.KillSwitches;
import io.gavel.schema.Scope;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The kill switches of participants and accounts that staff has engaged, noted by the service's thread and read by any.
 * No query lists them.
 */
public final class KillFigures
{
    private static final int SHOWN_MAX = 10;
    // A look copies all switches, also those that traders have engaged. So with many it comes more rarely.
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long PAUSE_PER_SWITCH_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final Tally NONE = new Tally();

    // Null before the first look. It does not change once it is here.
    private volatile Tally newest;
    private long nextLookNs;

    private static final class Tally
    {
        private final List<Long> participantIds = new ArrayList<>();
        private final List<Long> accountIds = new ArrayList<>();
        private int ofStaff;
        private int ofAnybody;

        void add(final Scope scope, final int ownerId, final boolean isOfStaff)
        {
            final List<Long> ids = Scope.ACCOUNT == scope ? accountIds : participantIds;
            ofAnybody++;
            ofStaff += isOfStaff ? 1 : 0;
            if (isOfStaff && ids.size() < SHOWN_MAX)
            {
                ids.add((long)ownerId);
            }
        }
    }

    /** The time is that of {@link System#nanoTime()}. */
    public void look(final KillSwitches switches, final long nowNs)
    {
        if (null != newest && nowNs - nextLookNs < 0)
        {
            return;
        }
        final Tally tally = switches.isAnyEngaged() ? count(switches) : NONE;
        nextLookNs = nowNs + PAUSE_NS + tally.ofAnybody * PAUSE_PER_SWITCH_NS;
        newest = tally;
    }

    private static Tally count(final KillSwitches switches)
    {
        final Tally tally = new Tally();
        switches.freeze().accept(
            (scope, ownerId, engagedBy) -> tally.add(scope, ownerId, switches.isKilledByVenue(scope, ownerId)));

        return tally;
    }

    /** Adds the field {@code killSwitches}: their count, and the first ids of each kind. */
    public void appendTo(final ObjectNode json)
    {
        final Tally tally = newest;
        if (null != tally)
        {
            json.set("killSwitches", JsonNodeFactory.instance.objectNode().put("count", tally.ofStaff)
                .putPOJO("participants", tally.participantIds).putPOJO("accounts", tally.accountIds));
        }
    }
}

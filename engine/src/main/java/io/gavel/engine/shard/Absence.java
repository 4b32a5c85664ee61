package io.gavel.engine.shard;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.Venue;
import io.gavel.engine.session.Session;
import io.gavel.engine.shard.state.Lease;
import io.gavel.engine.shard.state.Shards;
import io.gavel.engine.timer.Timers;
import io.gavel.venue.Feature;

/**
 * Finds by a gap in the log that this shard was away, and so may have missed a halt or a kill switch. It is then
 * behind: nothing trades until it has caught up. A timer, the pulse, keeps an idle shard's log free of such gaps.
 */
public final class Absence
{
    // Clients wait about as long for a shard before they go on without it.
    private static final long GAP_NS_MAX = 3_000_000_000L;
    private static final long PULSE_NS = 500_000_000L;

    private final Venue venue;
    private final Shards shards;
    private final EngineOutput output;
    private final Runnable onThaw;
    private final Runnable onCaughtUp;

    public Absence(final Venue venue, final EngineOutput output, final Runnable onThaw, final Runnable onCaughtUp)
    {
        this.venue = venue;
        this.output = output;
        this.onThaw = onThaw;
        this.onCaughtUp = onCaughtUp;
        shards = venue.shards();
    }

    /** Finds that the shard was frozen, or that its {@link Lease} has run out. Call it before the time advances. */
    public void beforeEntry(final long nowNs)
    {
        if (shards.hasPulse && mayLackControls(nowNs) && shards.isReady())
        {
            shards.fallBehind(nowNs);
            expectBacklogs(nowNs + Session.BACKLOG_NS);
            onThaw.run();
        }
    }

    private boolean mayLackControls(final long nowNs)
    {
        return nowNs - venue.timeNs() > GAP_NS_MAX || shards.awaitsLease(nowNs) && !shards.isBehind();
    }

    public void onNewTerm()
    {
        if (applies() && shards.isReady() && venue.timeNs() - venue.previousTimeNs() > GAP_NS_MAX)
        {
            shards.fallBehind(venue.timeNs());
        }
        if (shards.isBehind())
        {
            // Until each client has resumed.
            expectBacklogs(Long.MAX_VALUE);
        }
        pulse();
    }

    public void onTimer(final long timerId)
    {
        shards.hasPulse |= applies() && Timers.PULSE == timerId % Timers.COUNT;
        shards.backlog.shrinkHistory();
        poll();
    }

    private void expectBacklogs(final long untilNs)
    {
        for (int i = 0; i < venue.sessions().count(); i++)
        {
            final Session session = venue.sessions().at(i);
            session.backlogUntilNs = Math.max(session.backlogUntilNs, untilNs);
        }
    }

    /** Opens the shard if that is due, and keeps the pulse going. A restored shard waits to be reconciled instead. */
    public void poll()
    {
        final boolean isDue =
            0 != shards.opensAtNs && shards.opensAtNs <= venue.timeNs() && !shards.awaitsLease(venue.timeNs());
        final boolean mayEnd = isDue || shards.isRestored() || !shards.isSharded();
        if (shards.isBehind() && !shards.lacksRoom && mayEnd)
        {
            shards.behindSince(0);
            shards.cutOff.onCaughtUp(venue);
            onCaughtUp.run();
        }
        pulse();
    }

    private void pulse()
    {
        if (applies() && shards.pulseNs <= venue.timeNs())
        {
            shards.pulseNs = venue.timeNs() + PULSE_NS;
            output.onTimerWanted(shards.pulseNs | Timers.PULSE, shards.pulseNs + Timers.SLICE_PAUSE_NS);
        }
    }

    private boolean applies()
    {
        return shards.isSharded() && venue.behaviour().has(Feature.CAUGHT_UP_SHARDS);
    }
}

package io.gavel.engine.shard.state;

import io.gavel.engine.Venue;
import io.gavel.venue.Feature;

/**
 * Lets a courier go first when a shard's network heals. A shard that hears nothing of the others can't tell whether it
 * is cut off or the couriers are down, so it trades on. But a cut ends sessions, so new ones wait for a short time.
 */
public final class CutOff
{
    /** A courier needs about three seconds to reconnect. */
    public static final long WAIT_NS = 5_000_000_000L;

    /** When a courier last asked for news. */
    public long courierNs;
    /** When sessions last began to wait. They do so once for each silence. */
    public long waitedNs;
    /** When a silence ended, until a courier has brought what the shard has missed; else 0. */
    public long healedNs;

    /** Ends the silence of the couriers, if there was one. */
    public void onCourier(final Venue venue)
    {
        if (applies(venue))
        {
            onHeard(venue, courierNs);
            courierNs = venue.timeNs();
        }
    }

    /** There is news from a source that was last heard at this time. */
    public void onHeard(final Venue venue, final long lastNs)
    {
        if (applies(venue) && Shards.isSilent(lastNs, venue.timeNs()))
        {
            healedNs = venue.timeNs();
        }
    }

    /** The shard has caught up after an absence, so nobody waits again for the silence that this has left. */
    public void onCaughtUp(final Venue venue)
    {
        if (applies(venue))
        {
            waitedNs = venue.timeNs() - WAIT_NS;
        }
    }

    /** Whether a silence has just ended, and a courier is to catch the shard up. */
    public boolean isHealing(final Venue venue)
    {
        return applies(venue) && venue.timeNs() < healedNs + WAIT_NS;
    }

    /** Whether a client that has lost its session would have to wait now. */
    public boolean isSuspected(final Venue venue)
    {
        return isHealing(venue) || applies(venue) && venue.shards().isAnySilent(venue.timeNs()) && isWaiting(venue);
    }

    // Whether the one wait of this silence has yet to begin, or to end.
    private boolean isWaiting(final Venue venue)
    {
        return isSilenceNew(venue) || venue.timeNs() < waitedNs + WAIT_NS;
    }

    /** Whether a trader's or a gateway's new session has to wait. The first one begins the wait for all. */
    public boolean holds(final Venue venue, final boolean wasHereBefore)
    {
        // With a courier here and no session lost, it is rather the other shard that is down.
        if (!wasHereBefore && !Shards.isSilent(courierNs, venue.timeNs()))
        {
            return isHealing(venue);
        }
        if (applies(venue) && isSilenceNew(venue))
        {
            waitedNs = venue.timeNs();
        }

        return isSuspected(venue);
    }

    private boolean isSilenceNew(final Venue venue)
    {
        return venue.shards().isAnySilent(venue.timeNs(), waitedNs);
    }

    private static boolean applies(final Venue venue)
    {
        return venue.shards().hasPulse && venue.shards().isReady() && venue.behaviour().has(Feature.HEALED_SHARDS);
    }
}

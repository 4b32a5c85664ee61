package io.gavel.engine.participant;

import io.gavel.venue.Retries;

/**
 * Knows how recent the client order ids are that a day's end has freed. Without its id, the venue can't tell a retry
 * from a new order. A gateway can, by its records, if they reach as far.
 */
public final class FreedIds
{
    private long usedNs;
    private long freedUsedNs;

    /** An order has used an id at this log time. */
    public void onUsed(final long timeNs)
    {
        usedNs = timeNs;
    }

    /** A day's end has freed some or all ids. */
    public void onFreed()
    {
        freedUsedNs = usedNs;
    }

    /** Whether an order can be the retry of one with a freed id, if its sender has looked at all up to a log time. */
    public boolean mayHideRetry(final long lookedUpToNs, final long nowNs)
    {
        return lookedUpToNs < freedUsedNs && nowNs - freedUsedNs < Retries.AFTER_DAY_END_NS;
    }

    /** When an id was last used; 0 for never. */
    public long usedNs()
    {
        return usedNs;
    }

    /** The same among the ids from before the last day's end. */
    public long freedUsedNs()
    {
        return freedUsedNs;
    }

    public void restore(final long newUsedNs, final long newFreedUsedNs)
    {
        usedNs = newUsedNs;
        freedUsedNs = newFreedUsedNs;
    }
}

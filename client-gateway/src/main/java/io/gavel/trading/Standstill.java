package io.gavel.trading;

import java.util.concurrent.TimeUnit;

/** Tells records that have stopped from those that only lag, or whose venue is quiet. */
final class Standstill
{
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(30);

    // The event at which the records were seen to be behind, and since when; -1 while they are not.
    private long behindAtSeq = -1;
    private long sinceNs;

    /** Takes the newest events of both. True once the records have been behind at the same one for the limit. */
    synchronized boolean hasLasted(final long recordsSeq, final long venueSeq, final long nowNs)
    {
        if (recordsSeq != behindAtSeq)
        {
            behindAtSeq = recordsSeq < venueSeq ? recordsSeq : -1;
            sinceNs = nowNs;
        }
        return recordsSeq < venueSeq && nowNs - sinceNs >= LIMIT_NS;
    }
}

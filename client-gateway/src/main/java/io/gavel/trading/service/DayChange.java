package io.gavel.trading.service;

import io.gavel.trading.records.DayStarts;
import io.gavel.trading.records.Records;
import io.gavel.trading.records.RecordsReader;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Tells whether a day has just ended, or is about to. The venue then forgets the ids of closed orders, and would take
 * a retry for a new order. For any thread.
 */
final class DayChange
{
    /** How long after its first try an order is known as a retry, although the day has ended between them. */
    static final long RETRY_NS = TimeUnit.MINUTES.toNanos(2);

    private static final System.Logger LOGGER = System.getLogger(DayChange.class.getName());
    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long READ_MS_MAX = 100;

    private final Records records;
    private volatile DayStarts starts = new DayStarts(0, 0, 0);
    private volatile long readNs;

    DayChange(final Records records)
    {
        this.records = records;
    }

    /** At a log time. Records that are behind or away hold no order up. */
    CompletableFuture<Boolean> isNear(final long nowNs)
    {
        if (Math.abs(nowNs - readNs) < FRESH_NS)
        {
            return completedFuture(isNear(starts, nowNs));
        }
        readNs = nowNs;

        return records.ask(0, 0, RecordsReader::dayStarts).thenAccept(read -> starts = read).copy()
            .orTimeout(READ_MS_MAX, TimeUnit.MILLISECONDS).handle((_, failure) ->
            {
                if (failure != null)
                {
                    LOGGER.log(System.Logger.Level.DEBUG, "the day's end is learnt later", failure);
                }
                return isNear(starts, nowNs);
            });
    }

    private static boolean isNear(final DayStarts starts, final long nowNs)
    {
        return nowNs - Math.max(starts.closedNs(), starts.rolledNs()) < RETRY_NS ||
            Math.abs(nowNs - starts.nextRollNs()) < RETRY_NS;
    }
}

package io.gavel.client;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Ids for orders: a letter for the connection, and then a number in ten digits and letters. It counts up by one from
 * the wall clock at the start, so the venue keeps these ids at next to no cost. Ids of two runs differ as long
 * as the clock is not set back between them and a run takes fewer than 1,024 ids a millisecond.
 */
final class ClOrdIds
{
    /** Milliseconds since 1970 at 2025-01-01T00:00:00Z. */
    private static final long EPOCH_MS = 1_735_689_600_000L;

    private static final int COUNTER_BITS = 10;
    private static final long FIRST_OF_A = Long.parseLong("a0000000000", Character.MAX_RADIX);
    private static final long IDS_OF_A_CONNECTION = Long.parseLong("10000000000", Character.MAX_RADIX);

    private final AtomicLong next;

    ClOrdIds(final long epochMs, final int connectionId)
    {
        next = new AtomicLong(FIRST_OF_A + connectionId * IDS_OF_A_CONNECTION +
            (Math.max(1, epochMs - EPOCH_MS) << COUNTER_BITS));
    }

    String next()
    {
        return Long.toString(next.getAndIncrement(), Character.MAX_RADIX);
    }
}

package io.gavel.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class SyncTimesTest
{
    private static final long MS = 1_000_000;

    private final SyncTimes times = new SyncTimes();
    private long nowNs;

    @Test
    void shouldKnowNothingBeforeTheFirstSync()
    {
        assertEquals(-1, times.syncMs(0));
    }

    @Test
    void shouldNotCallADiskSlowForOneSlowSync()
    {
        sync(2);

        assertEquals(2, sync(250));
    }

    @Test
    void shouldCallItSlowAfterSomeSecondsAndQuickAgainAtOnce()
    {
        sync(2);
        sync(120);
        sync(130);

        assertEquals(120, sync(140));
        assertEquals(3, sync(3));
    }

    @Test
    void shouldCountASyncThatHangs()
    {
        sync(2);
        times.onBegin(nowNs);

        assertEquals(2, times.syncMs(nowNs + 1_000 * MS));
        assertEquals(60_000, times.syncMs(nowNs + 60_000 * MS));
    }

    private long sync(final long durationMs)
    {
        nowNs += 1_000 * MS;
        times.onBegin(nowNs);
        nowNs += durationMs * MS;
        times.onEnd(nowNs);
        return times.syncMs(nowNs);
    }
}

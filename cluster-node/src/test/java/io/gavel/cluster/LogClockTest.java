package io.gavel.cluster;

import io.gavel.cluster.config.LogClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LogClockTest
{
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
    private static final long START_NS = 500_000 * HOUR_NS;

    private long ownNs = START_NS;
    private final LogClock clock = new LogClock(() -> ownNs);

    @Test
    void shouldGoOnFromTheLogAndRunSlowUntilTheNodesClockHasCaughtUp()
    {
        clock.onLogTime(START_NS - 1);
        assertEquals(START_NS, clock.timeNs());

        clock.onLogTime(START_NS + 8 * HOUR_NS);
        ownNs += 20 * HOUR_NS;
        clock.onLogTime(START_NS + 8 * HOUR_NS);
        assertEquals(START_NS + 27 * HOUR_NS, clock.timeNs());

        clock.onLogTime(clock.timeNs());
        ownNs += 141 * HOUR_NS;
        assertEquals(ownNs, clock.timeNs());
    }

    @Test
    void shouldPassTheEntriesThatAPowerCutHasLost(@TempDir final Path dir) throws IOException
    {
        final ClockMark mark = new ClockMark(dir, clock);
        mark.renew();
        assertFalse(Files.exists(dir.resolve("clock")));

        clock.onLogTime(START_NS + 8 * HOUR_NS);
        for (int second = 0; second < 20; second++)
        {
            mark.renew();
            ownNs += TimeUnit.SECONDS.toNanos(1);

            final LogClock afterCut = new LogClock(() -> ownNs);
            new ClockMark(dir, afterCut).passLostEntries();
            assertTrue(afterCut.timeNs() > clock.timeNs());
        }
    }

    @Test
    void shouldBeginEachRestoreOfOneCopyAfterAllThatCameBefore(@TempDir final Path dir) throws IOException
    {
        clock.onLogTime(START_NS + 8 * HOUR_NS);
        new ClockMark(dir, clock).renew();

        LogClock lost = clock;
        for (int restore = 0; restore < 3; restore++)
        {
            ownNs += HOUR_NS;
            final Path restored = Files.createDirectory(dir.resolve("restored" + restore));
            ClockMark.carryOver(dir, restored, ownNs);
            ownNs += TimeUnit.SECONDS.toNanos(1);
            final LogClock next = new LogClock(() -> ownNs);
            new ClockMark(restored, next).passLostEntries();

            assertTrue(next.timeNs() >= lost.timeNs() && next.timeNs() < lost.timeNs() + HOUR_NS / 60);
            lost = next;
        }
    }

    @Test
    void shouldReadAMarkWithoutTheWallClocksTime(@TempDir final Path dir) throws IOException
    {
        Files.writeString(dir.resolve("clock"), START_NS + HOUR_NS + "\n");

        new ClockMark(dir, clock).passLostEntries();

        assertEquals(START_NS + HOUR_NS, clock.timeNs());
    }
}

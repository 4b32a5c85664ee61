package io.gavel.priority;

import java.nio.file.Path;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * How short of cores the machine has been lately, from 0 to 1. A machine is <i>full</i> if its cores are hardly ever
 * idle. The level rises by a step for each period in which it was full, and falls by a step for each other one. It
 * begins to rise only after many full periods in a row, so that a burst of a compiler or a garbage collector does not
 * count. One thread updates it, and any thread may read it.
 */
final class Crowding
{
    static final Path CORE_TIMES = Path.of("/proc/stat");
    static final int STEPS = 12;
    static final int BURST_PERIODS = 50;

    private static final int FULL_BELOW_IDLE_PERCENT = 5;
    // The times after these eight are those of guests, which the first two include.
    private static final int TIMES = 8;
    private static final int IDLE = 3;
    private static final int WAITING_FOR_DISKS = 4;

    private long allTicks;
    private long idleTicks;
    private int fullPeriodsInARow;
    private volatile int step;

    /** Ends a period with the first line of {@link #CORE_TIMES}, which has the times of all cores together. */
    void onPeriod(final String line)
    {
        final long[] ticks = Stream.of(line.split(" +")).skip(1).limit(TIMES).mapToLong(Long::parseLong).toArray();
        final long all = LongStream.of(ticks).sum();
        final long idle = ticks[IDLE] + ticks[WAITING_FOR_DISKS];
        final boolean wasFull = (idle - idleTicks) * 100 < (all - allTicks) * FULL_BELOW_IDLE_PERCENT;
        fullPeriodsInARow = wasFull ? Math.min(BURST_PERIODS + 1, fullPeriodsInARow + 1) : 0;
        if (!wasFull)
        {
            step = Math.max(0, step - 1);
        }
        else if (step > 0 || fullPeriodsInARow > BURST_PERIODS)
        {
            step = Math.min(STEPS, step + 1);
        }
        allTicks = all;
        idleTicks = idle;
    }

    double level()
    {
        return (double)step / STEPS;
    }
}

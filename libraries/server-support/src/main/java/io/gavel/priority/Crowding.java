package io.gavel.priority;

import java.nio.file.Path;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * How much the order path has crowded the other threads lately, from 0 to 1. It crowds them if the machine's cores are
 * hardly ever idle, and it takes a large part of them itself. A machine that compilers or reports fill is no reason for
 * orders to wait. The level rises by a step for each crowded period, and falls by a step for each other one. One thread
 * updates it, and any thread may read it.
 */
final class Crowding
{
    static final Path CORE_TIMES = Path.of("/proc/stat");
    static final int STEPS = 12;
    /** Of all cores, for one process. With its two followers, a leader then takes about a third of a machine. */
    static final double LARGE_SHARE = 0.15;

    private static final int FULL_BELOW_IDLE_PERCENT = 5;
    // The times after these eight are those of guests, which the first two include.
    private static final int TIMES = 8;
    private static final int IDLE = 3;
    private static final int WAITING_FOR_DISKS = 4;

    private long allTicks;
    private long idleTicks;
    private volatile int step;

    /**
     * Ends a period.
     *
     * @param line           the first of {@link #CORE_TIMES}, which has the times of all cores together.
     * @param orderPathShare the part of all cores that this process's order path has taken, from 0 to 1.
     */
    void onPeriod(final String line, final double orderPathShare)
    {
        final long[] ticks = Stream.of(line.split(" +")).skip(1).limit(TIMES).mapToLong(Long::parseLong).toArray();
        final long all = LongStream.of(ticks).sum();
        final long idle = ticks[IDLE] + ticks[WAITING_FOR_DISKS];
        final boolean wasFull = (idle - idleTicks) * 100 < (all - allTicks) * FULL_BELOW_IDLE_PERCENT;
        final boolean wasCrowded = wasFull && orderPathShare >= LARGE_SHARE;
        step = wasCrowded ? Math.min(STEPS, step + 1) : Math.max(0, step - 1);
        allTicks = all;
        idleTicks = idle;
    }

    double level()
    {
        return (double)step / STEPS;
    }
}

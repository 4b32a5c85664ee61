package io.gavel.benchmarks.engine;

import io.gavel.benchmarks.load.Schedule;
import org.HdrHistogram.Histogram;

import java.util.function.IntConsumer;

/**
 * Runs commands at a fixed rate, whatever they take: what a command takes counts from when it was due, not from when
 * there was time for it. A command runs on this thread, in less than a microsecond. So this spins on the clock, and
 * fills the histogram afterwards. The pauses and polls of a {@code LoadLoop} would be most of what it measured.
 */
final class OpenLoop
{
    private static final int ALONE_COMMANDS = 1_000_000;
    private static final double ALONE_PER_SECOND = 1e6;

    private OpenLoop()
    {
    }

    /** Runs commands: nanoseconds from when each was due until it was done. */
    static Histogram run(final IntConsumer command, final int commands, final double perSecond)
    {
        final long[] latenciesNs = new long[commands];
        final Schedule schedule = new Schedule(commands, perSecond);
        long nowNs = schedule.startNs();
        for (int i = 0; i < commands; i++)
        {
            final long dueNs = schedule.dueNs(i);
            while (nowNs - dueNs < 0)
            {
                nowNs = System.nanoTime();
            }
            command.accept(i);
            nowNs = System.nanoTime();
            latenciesNs[i] = nowNs - dueNs;
        }
        final Histogram histogram = new Histogram(3);
        for (final long latencyNs : latenciesNs)
        {
            histogram.recordValue(latencyNs);
        }
        return histogram;
    }

    /** What it takes to read the clock: seconds, the mean of as many times as suit a flow of so many commands. */
    static double clockSeconds(final int commands)
    {
        final int times = times(commands);
        final long startNs = System.nanoTime();
        long nowNs = startNs;
        for (int i = 0; i < times; i++)
        {
            nowNs = System.nanoTime();
        }
        return (nowNs - startNs) / 1e9 / times;
    }

    /**
     * The same with nothing to execute, a second long unless the flows are short: what the machine takes away from any
     * side.
     *
     * @return nanoseconds.
     */
    static Histogram alone(final int commands)
    {
        final IntConsumer nothing = command ->
        {
        };
        // Once for the compiler.
        run(nothing, times(commands) / 10, ALONE_PER_SECOND);
        return run(nothing, times(commands), ALONE_PER_SECOND);
    }

    private static int times(final int commands)
    {
        return (int)Math.min(ALONE_COMMANDS, 10L * commands);
    }
}

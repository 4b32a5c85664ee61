package io.gavel.cluster.metrics;

import io.gavel.monitoring.Meters;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * How long the leader's commands took in the last five seconds. Reading a clock costs a good part of what a command
 * does, so a busy leader times only every n-th, about a thousand a second. The samples lie in a ring, which the reader
 * sorts. Followers take none: the log's time is of another machine's clock.
 */
public final class CommandTimes
{
    private static final long WINDOW_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int SAMPLES_PER_PERIOD = 50;
    private static final int SAMPLES_MAX = 8_192;
    // A sample is the duration of each stage, then the time of its end.
    private static final int END = Stage.values().length;
    private static final int SAMPLE_LENGTH = END + 1;

    private final AtomicLongArray ring = new AtomicLongArray(SAMPLES_MAX * SAMPLE_LENGTH);
    private final LongSupplier clockNs;
    private long leaderSinceNs = Long.MAX_VALUE;
    private long periodEndNs;
    private int periodCommands;
    private int stride = 1;
    private int untilSample;
    private int next;
    private long logTimeNs;
    private long beginNs;
    private boolean isTimed;

    /** A part of a command's path. */
    public enum Stage
    {
        /** From the append to the leader's log until the service has it: replication, and the queue. */
        COMMIT,
        /** In the service: the engine, publishing the events, offering the answer. */
        EXECUTE,
        /** Both together. */
        ANSWER
    }

    /** The durations of one stage, ascending. */
    public record Durations(long[] sortedNs)
    {
        /** The duration that a share of 0 to 1 did not exceed; NaN where there are none. */
        public double quantileNs(final double share)
        {
            return 0 == sortedNs.length ? Double.NaN : sortedNs[(int)Math.ceil(share * sortedNs.length) - 1];
        }

        /** The same in microseconds; 0 where there are none. */
        public long quantileUs(final double share)
        {
            return Math.round(quantileNs(share) / 1e3);
        }
    }

    /** Times by the clock that stamps this node's log entries. */
    public CommandTimes(final LongSupplier clockNs)
    {
        this.clockNs = clockNs;
    }

    public void onRoleChange(final boolean isLeader)
    {
        leaderSinceNs = isLeader ? clockNs.getAsLong() : Long.MAX_VALUE;
    }

    /** The service begins a command that was logged at a time. */
    public void begin(final long timestampNs)
    {
        if (timestampNs >= periodEndNs)
        {
            // Odd, so that a flow of orders and cancels in turn is not always timed at the same kind.
            stride = periodCommands / SAMPLES_PER_PERIOD | 1;
            untilSample = Math.min(untilSample, stride);
            periodCommands = 0;
            periodEndNs = timestampNs + PERIOD_NS;
        }
        periodCommands++;
        isTimed = timestampNs >= leaderSinceNs && --untilSample <= 0;
        if (isTimed)
        {
            untilSample = stride;
            logTimeNs = timestampNs;
            beginNs = clockNs.getAsLong();
        }
    }

    /** The command is answered. */
    public void end()
    {
        if (isTimed)
        {
            final long endNs = clockNs.getAsLong();
            ring.setRelease(next + Stage.COMMIT.ordinal(), beginNs - logTimeNs);
            ring.setRelease(next + Stage.EXECUTE.ordinal(), endNs - beginNs);
            ring.setRelease(next + Stage.ANSWER.ordinal(), endNs - logTimeNs);
            ring.setRelease(next + END, endNs);
            next = (next + SAMPLE_LENGTH) % ring.length();
        }
    }

    /** What was timed lately. A sample that is overwritten meanwhile gives the newer duration. */
    public Durations durations(final Stage stage)
    {
        final long sinceNs = clockNs.getAsLong() - WINDOW_NS;
        final long[] durationsNs = new long[SAMPLES_MAX];
        int count = 0;
        for (int at = 0; at < ring.length(); at += SAMPLE_LENGTH)
        {
            if (ring.get(at + END) > sinceNs)
            {
                durationsNs[count++] = ring.get(at + stage.ordinal());
            }
        }
        Arrays.sort(durationsNs, 0, count);
        return new Durations(Arrays.copyOf(durationsNs, count));
    }

    public void register(final Meters meters)
    {
        for (final Stage stage : Stage.values())
        {
            final Supplier<Durations> durations = meters.perScrape(() -> durations(stage));
            Map.of("50", 0.5, "99", 0.99, "99.9", 0.999, "100", 1.0).forEach((percentile, share) ->
                meters.gauge("gavel_command_stage_seconds", "Time of a stage on the leader, in the last 5 s.",
                    () -> durations.get().quantileNs(share) / 1e9,
                    "stage", Meters.label(stage), "percentile", percentile));
        }
    }
}

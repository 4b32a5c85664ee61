package io.gavel.benchmarks.engine;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Progress;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.HdrHistogram.Histogram;

/**
 * Runs all sides over one flow, in turns, each round from empty books: those that fill the books are not timed. Time
 * and allocations are taken slice by slice, and between two slices, untimed, the reports are read.
 */
final class EngineRounds
{
    private static final int WARM_UP_ROUNDS = 2;
    // The paced loop is other code than a slice: what queues up while that is compiled is no latency of the side's.
    private static final int PACED_WARM_UP_ROUNDS = 1;
    // A round of a fast side is some 30 ms: whoever else gets the processor for 5 of them decides over its median.
    private static final int PACED_ROUNDS = 3;
    // Books that take so many commands to fill are slow enough for one round, and fill too slowly for three.
    private static final int PACED_ONCE_FILL_MIN = 1_000_000;
    // A shorter flow is over long before a full collection would be, and too short for a figure that could gain by one.
    private static final int COLLECTED_COMMANDS_MIN = 50_000;

    private final com.sun.management.ThreadMXBean threads =
        (com.sun.management.ThreadMXBean)ManagementFactory.getThreadMXBean();
    private final OrderFlow flow;
    private final int rounds;
    private final Runnable onRun;
    private final List<SideStats> figures = new ArrayList<>();
    private final List<EngineSide.Maker> makers = new ArrayList<>();
    // What asking for allocated bytes allocates itself.
    private final long askingBytes;

    EngineRounds(final List<SideKind> sides, final OrderFlow flow, final int rounds, final Runnable onRun)
    {
        this.flow = flow;
        this.rounds = rounds;
        this.onRun = onRun;
        for (final SideKind side : sides)
        {
            figures.add(new SideStats(side.name()));
            makers.add(side.preparation().prepare(flow));
        }
        threads.getCurrentThreadAllocatedBytes();
        final long before = threads.getCurrentThreadAllocatedBytes();
        askingBytes = threads.getCurrentThreadAllocatedBytes() - before;
    }

    /** Tells, as each run begins, how many of all are done. A run is a side's, in a round. */
    static Runnable counter(final Progress progress, final String name, final int runs)
    {
        final AtomicInteger done = new AtomicInteger();
        return () -> progress.onProgress(name, done.getAndIncrement(), runs);
    }

    /** How often {@link #measure()} runs a side. */
    static int runs(final int sides, final int rounds, final OrderFlow flow)
    {
        return rateRuns(sides, rounds) + sides * (PACED_WARM_UP_ROUNDS + pacedRounds(flow));
    }

    /** How often {@link #measureRates()} runs a side. */
    static int rateRuns(final int sides, final int rounds)
    {
        return sides * (WARM_UP_ROUNDS + rounds);
    }

    private static int pacedRounds(final OrderFlow flow)
    {
        return flow.fillSize() >= PACED_ONCE_FILL_MIN ? 1 : PACED_ROUNDS;
    }

    /**
     * Measures rates in rounds, and then the latency: of the round whose median is the middle one.
     *
     * @throws CommandFailure where a side stops in the middle of the flow.
     */
    List<SideStats> measure()
    {
        measureRates();
        for (int side = 0; side < makers.size(); side++)
        {
            measureLatency(side);
        }
        return figures;
    }

    /** The same without the latency. */
    List<SideStats> measureRates()
    {
        for (int round = -WARM_UP_ROUNDS; round < rounds; round++)
        {
            measure(round);
        }
        return figures;
    }

    private void measureLatency(final int side)
    {
        final List<Histogram> counted = new ArrayList<>();
        // Half of the rate that it has where the clock is read behind each command: to a fast side that is half as much
        // again, and at half of its bare rate more would come than the two together can take.
        final double perSecond = 1 / (2 * (1 / figures.get(side).median() + OpenLoop.clockSeconds(flow.size())));
        for (int round = -PACED_WARM_UP_ROUNDS; round < pacedRounds(flow); round++)
        {
            final boolean isCounted = round >= 0;
            run(side, (paced, engine, digest) ->
            {
                final Histogram latencyNs = pace(engine, perSecond);
                if (isCounted)
                {
                    counted.add(latencyNs);
                }
            });
        }
        counted.sort(Comparator.comparingLong(latencyNs -> latencyNs.getValueAtPercentile(50)));
        figures.get(side).latency((long)perSecond, counted.get(counted.size() / 2));
    }

    /**
     * Measures the rates of one round.
     *
     * @param round from 0; below 0 it warms up, and is not counted.
     * @throws CommandFailure where a side stops in the middle of the flow.
     */
    void measure(final int round)
    {
        for (int i = 0; i < makers.size(); i++)
        {
            // The one that goes first changes from round to round.
            run(Math.floorMod(i + round, makers.size()), (side, engine, digest) -> time(round, side, engine, digest));
        }
    }

    /** What was measured until now: a side each. */
    List<SideStats> figures()
    {
        return figures;
    }

    /** What is done with books that are filled. */
    @FunctionalInterface
    private interface Run
    {
        void of(SideStats side, EngineSide engine, FlowDigest digest);
    }

    private void run(final int index, final Run run)
    {
        onRun.run();
        final SideStats side = figures.get(index);
        try (EngineSide engine = makers.get(index).make())
        {
            final FlowDigest digest = new FlowDigest();
            fill(engine, digest);
            if (flow.size() >= COLLECTED_COMMANDS_MIN)
            {
                System.gc();
            }
            run.of(side, engine, digest);
        }
        catch (final IllegalStateException e)
        {
            throw new CommandFailure("flow " + flow.name() + ", " + side.name() + ": " + e.getMessage(), e);
        }
    }

    private void time(final int round, final SideStats side, final EngineSide engine, final FlowDigest digest)
    {
        long wallNs = 0;
        long processorNs = 0;
        for (int from = flow.fillSize(); from < flow.size(); from += engine.slice())
        {
            final int to = Math.min(from + engine.slice(), flow.size());
            final long bytesBefore = threads.getCurrentThreadAllocatedBytes();
            final long processorBefore = threads.getCurrentThreadCpuTime();
            final long startNs = System.nanoTime();
            engine.run(from, to);
            wallNs += System.nanoTime() - startNs;
            processorNs += threads.getCurrentThreadCpuTime() - processorBefore;
            final long bytes = threads.getCurrentThreadAllocatedBytes() - bytesBefore - askingBytes;
            engine.drain(digest);
            if (round >= 0)
            {
                side.allocated(bytes, to - from);
            }
        }
        if (round >= 0)
        {
            final double commands = (flow.size() - flow.fillSize()) * 1e9;
            side.round(commands / wallNs, commands / Math.max(1, processorNs), digest);
        }
    }

    private void fill(final EngineSide engine, final FlowDigest digest)
    {
        for (int from = 0; from < flow.fillSize(); from += engine.slice())
        {
            engine.run(from, Math.min(from + engine.slice(), flow.fillSize()));
            engine.drain(digest);
        }
    }

    private Histogram pace(final EngineSide engine, final double perSecond)
    {
        return OpenLoop.run(i ->
        {
            engine.run(flow.fillSize() + i, flow.fillSize() + i + 1);
            if (i % EngineSide.SLICE == EngineSide.SLICE - 1)
            {
                engine.discard();
            }
        }, flow.size() - flow.fillSize(), perSecond);
    }
}

package io.gavel.chaos.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** What the parts of a simulation of shards share: the clock, the random, the clusters, and the rates of faults. */
final class ShardScene
{
    final VirtualTime time = new VirtualTime();
    final Coverage coverage = new Coverage();
    final SplittableRandom random;
    final Trace trace;
    /** Changes the messages on their way to a shard. Only a test does that, to see the simulation fail. */
    final UnaryOperator<byte[]> sabotage;
    /** By shard id. The last one may be no shard yet. */
    final List<SimulatedShard> shards = new ArrayList<>();
    /** All that there have been, by venue id. */
    final Map<Long, SimulatedShard> clusters = new HashMap<>();
    /** Of each of losing, doubling and delaying a message. */
    double faultRate;

    // A future's callback would swallow it.
    private Throwable failure;

    ShardScene(final long seed, final Trace trace, final UnaryOperator<byte[]> sabotage)
    {
        this.trace = trace;
        this.sabotage = sabotage;
        random = new SplittableRandom(seed);
        trace.clock(time);
    }

    int dice(final int sides)
    {
        return random.nextInt(sides);
    }

    <T> T any(final List<T> choices)
    {
        return choices.get(dice(choices.size()));
    }

    long upToMs(final long ms)
    {
        return random.nextLong(ms * VirtualTime.MILLISECOND);
    }

    boolean happens(final CoverageEvent fault)
    {
        final boolean happens = faultRate > 0 && random.nextDouble() < faultRate;
        coverage.count(fault, happens ? 1 : 0);

        return happens;
    }

    void note(final CoverageEvent event, final Object where)
    {
        coverage.count(event);
        trace.line(() -> event.text() + ": " + where);
    }

    /** Ends the run before its next step. */
    void fail(final Throwable cause)
    {
        failure = null == failure ? cause : failure;
    }

    void pass(final long durationNs)
    {
        final long untilNs = time.nowNs() + durationNs;
        boolean goesOn = true;
        while (goesOn)
        {
            goesOn = step(untilNs);
        }
    }

    /** Lets time pass until something holds, and fails after five minutes of it. */
    void until(final BooleanSupplier holds, final Supplier<String> what)
    {
        final long untilNs = time.nowNs() + 300 * VirtualTime.SECOND;
        while (!holds.getAsBoolean())
        {
            SimulationFailure.require(step(untilNs), () -> "waited in vain for " + what.get());
        }
    }

    <T> T await(final CompletableFuture<T> answer, final String what)
    {
        until(answer::isDone, () -> what);

        return answer.join();
    }

    private boolean step(final long untilNs)
    {
        if (null != failure)
        {
            throw new SimulationFailure(failure.toString(), failure);
        }

        return time.step(untilNs);
    }
}

package io.gavel.benchmarks.cluster;

import io.gavel.benchmarks.ProcessorUse;
import io.gavel.benchmarks.load.StepStats;
import io.gavel.ops.explain.Explanation;

import java.util.List;

/**
 * One side's round, whose answers were right.
 *
 * @param open the open loop at each rate, ascending.
 * @param explanation null where none was asked for.
 */
record RoundStats(
    List<StepStats> open, StepStats closed, Cost cost, long elections, long disconnects, Explanation explanation)
{
    /** What the closed loop took: processors of all nodes and the client, and bytes that one node recorded. */
    record Cost(ProcessorUse processors, long logBytes, long eventBytes)
    {
        Cost since(final Cost before)
        {
            return new Cost(
                processors.since(before.processors), logBytes - before.logBytes, eventBytes - before.eventBytes);
        }
    }
}

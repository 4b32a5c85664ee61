package io.gavel.chaos.drill.catalog;

import java.util.List;

/**
 * One step of a {@link FaultPlan}: a fault begins, or is mended.
 *
 * @param nodes        that it concerns. In a plan, 0 is the node that leads when the plan begins.
 * @param isAtSnapshot whether the step waits for the moment at which the leader takes a snapshot.
 * @param holdMs       how long nothing else is done afterwards.
 */
record FaultStep(boolean isMend, Fault fault, List<Integer> nodes, boolean isAtSnapshot, int holdMs)
{
    /** The same step for a venue whose nodes have these ids, in the order of the plan. */
    FaultStep on(final List<Integer> nodeIds)
    {
        return new FaultStep(isMend, fault, nodes.stream().map(nodeIds::get).toList(), isAtSnapshot, holdMs);
    }

    /** For a person. */
    String text()
    {
        return (isMend ? "mended: " : "") + fault.text + where() + (isAtSnapshot ? ", at a snapshot" : "");
    }

    private String where()
    {
        if (fault == Fault.KILLED_READERS)
        {
            return "";
        }
        return nodes.size() == 1 ? " on node " + nodes.get(0) : " on all nodes";
    }
}

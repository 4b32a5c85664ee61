package io.gavel.chaos.drill.catalog;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/** What the steps of one {@link FaultPlan} have done to a venue of three nodes so far. */
final class Damage
{
    private final Set<Hit> lasting = new HashSet<>();
    private final Set<Hit> all = new HashSet<>();
    // They may lack entries that they have acknowledged, and count as caught up only when the plan is over.
    private final Set<Integer> inDoubt = new HashSet<>();

    private record Hit(Fault fault, int node)
    {
    }

    void add(final FaultStep step)
    {
        for (final int node : step.nodes())
        {
            final Hit hit = new Hit(step.fault(), node);
            all.add(hit);
            if (step.isMend())
            {
                lasting.remove(hit);
            }
            else
            {
                lasting.add(hit);
            }
            if (step.fault() == Fault.BLANK_DISK)
            {
                doubt(node);
            }
        }
    }

    /** A node's log is in doubt. */
    void doubt(final int node)
    {
        inDoubt.add(node);
    }

    /** Whether a fault can begin on these nodes without taking hold of a part that another one has. */
    boolean hasRoomFor(final Fault fault, final Collection<Integer> nodes)
    {
        return nodes.stream().noneMatch(node -> has(lasting, node, other -> other.part == fault.part));
    }

    boolean lasts(final Fault fault)
    {
        return lasting.stream().anyMatch(hit -> hit.fault == fault);
    }

    boolean keepsDead(final int node)
    {
        return has(lasting, node, fault -> fault.effect == Fault.Effect.DEAD);
    }

    boolean explainsEndOf(final int node)
    {
        return has(all, node, Fault::mayEndNode);
    }

    boolean isUnable(final int node)
    {
        return inDoubt.contains(node) || has(lasting, node, fault -> fault.effect != Fault.Effect.NONE);
    }

    /** Whether the venue has to answer. */
    boolean leavesMajority()
    {
        return FaultPlan.ALL.stream().filter(this::isUnable).count() <= 1;
    }

    /** Whether the venue may begin an epoch: only if no majority of the logs is sure. */
    boolean explainsEpoch()
    {
        return inDoubt.size() > 1;
    }

    private static boolean has(final Set<Hit> hits, final int node, final Predicate<Fault> isMeant)
    {
        return hits.stream().anyMatch(hit -> hit.node == node && isMeant.test(hit.fault));
    }
}

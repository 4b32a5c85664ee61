package io.gavel.ops.watch;

import io.gavel.cluster.NodeState;
import io.gavel.ops.remote.NodeStatus;

import java.util.List;
import java.util.stream.Stream;

/** What is wrong between a venue's machines: a change of members, a path, or the standby region. */
final class NetworkFindings
{
    private static final long STANDBY_LAG_MS_MAX = 30_000;

    private NetworkFindings()
    {
    }

    static Stream<Verdict> idleNodes(final Sample sample)
    {
        return sample.nodes().stream().filter(node -> node.isReachable() && !node.status().isRunning()).map(node ->
        {
            final NodeState state = node.status().state();
            final String sentence = "Node " + node.nodeId() + " " + state.meaning() + ".";
            return new Verdict(NodeState.STANDBY == state ? Verdict.Level.WARNING : level(sample), sentence,
                List.of("Node " + node.nodeId() + " is " + state + "."),
                switch (state)
                {
                    case STANDBY -> sample.status().answers().stream().anyMatch(NodeStatus::isRunning) ?
                        "Give it its seat by ./gavel members resume." :
                        "In a standby region that is as it should be. For the venue, give --members " +
                        node.status().document().path("copiesFrom").asString() + ".";
                    case WAITING -> "Start the standby region, or mend the link. If you know that it has not been " +
                        "promoted, run ./gavel members resume.";
                    case RETIRED -> "Stop its machine, and give this command the present members.";
                    default -> "Let the command end. If it has been interrupted, run ./gavel members resume.";
                });
        });
    }

    static Stream<Verdict> stalls(final Sample sample)
    {
        return sample.status().stalls().stream().map(paths -> new Verdict(level(sample),
            "Data makes no progress between two machines, though small packets pass.",
            List.of("The same bytes are asked for again and again between " + paths + "."), Verdict.PACKETS_MEND));
    }

    static Stream<Verdict> standby(final Sample sample)
    {
        return sample.leader().stream().filter(leader -> lagMs(leader) > STANDBY_LAG_MS_MAX).map(leader -> new Verdict(
            Verdict.Level.WARNING, "The standby region is behind or silent: a promotion would lose what it lacks.",
            List.of("The standby region, " + leader.document().path("standby").asString() + ", is " +
            lagMs(leader) / 1000 + " s behind, or most of its nodes have not answered for so long."),
            "Run ./gavel members list, and start its nodes or mend the link."));
    }

    private static long lagMs(final NodeStatus node)
    {
        return node.document().path("standbyLagMs").asLong(-1);
    }

    private static Verdict.Level level(final Sample sample)
    {
        return sample.leader().isPresent() ? Verdict.Level.WARNING : Verdict.Level.CRITICAL;
    }
}

package io.gavel.ops.watch;

import io.gavel.cluster.config.NodeHeap;
import io.gavel.ops.capacity.NodeBound;
import io.gavel.ops.capacity.NodeCapacity;
import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.stream.Stream;

import static io.gavel.ops.capacity.NodeCapacity.text;

/** What a verdict says of a venue that runs out of memory or disk, or nears a bound. */
final class CapacityFindings
{
    private CapacityFindings()
    {
    }

    static Stream<Verdict> refusals(final Sample sample)
    {
        return leader(sample).filter(NodeCapacity::isDiskFull).map(capacity -> new Verdict(Verdict.Level.CRITICAL,
            "The venue refuses new orders, as the leader's disk is nearly full.", List.of("Cancels still work."),
            "Free space on the nodes' disks, or shorten their retention. Orders go on by themselves then."));
    }

    static Stream<Verdict> warnings(final Sample sample)
    {
        return Stream.of(
            floods(sample),
            leader(sample).filter(NodeCapacity::isTight).map(capacity -> new Verdict(Verdict.Level.WARNING,
                "The venue is " + capacity.percent() + "% full, and refuses its heaviest participants first.",
                List.of(capacity.causes()),
                "See ./gavel capacity show. Raise the capacity, as a full venue refuses sign-ups and deposits.")),
            leader(sample).flatMap(capacity -> capacity.nearBounds().stream()).map(CapacityFindings::bound),
            sample.nodes().stream().filter(Sample.Node::isReachable).flatMap(CapacityFindings::heap))
            .flatMap(found -> found);
    }

    private static Stream<Verdict> floods(final Sample sample)
    {
        return sample.nodes().stream().filter(node -> node.isReachable() && node.status().isLeader())
            .map(node -> node.status().document().path("throttled"))
            .filter(throttled -> !throttled.path("names").isEmpty()).map(CapacityFindings::flood);
    }

    private static Verdict flood(final JsonNode throttled)
    {
        final List<String> names = throttled.path("names").valueStream().map(JsonNode::asString).toList();
        final int others = throttled.path("count").asInt() - names.size();

        return new Verdict(Verdict.Level.WARNING,
            "The venue throttles " + String.join(", ", names) + (others > 0 ? " and " + others + " more." : "."),
            List.of("Too many of their messages were refused or changed nothing. Other members are not affected."),
            "Ask the member to stop his program. ./gavel report orders shows why his orders were rejected.");
    }

    private static Verdict bound(final NodeBound bound)
    {
        return new Verdict(Verdict.Level.WARNING,
            "The venue has used " + bound.percent() + "% of its bound " + bound.name() + ".",
            List.of("The bound " + bound.summary() + "."), bound.nextStep());
    }

    private static Stream<Verdict> heap(final Sample.Node node)
    {
        final NodeCapacity capacity = NodeCapacity.of(node.status());
        return capacity.bytes() <= capacity.nodeMaxBytes() ? Stream.empty() : Stream.of(new Verdict(
            Verdict.Level.WARNING, "The heap of node " + node.nodeId() + " is too small for the venue's capacity.",
            List.of("It holds " + text(capacity.nodeMaxBytes()) + " of " + text(capacity.bytes()) + "."),
            "Restart it with GAVEL_JAVA_OPTS=" + NodeHeap.flagFor(capacity.bytes()) + "."));
    }

    private static Stream<NodeCapacity> leader(final Sample sample)
    {
        return sample.nodes().stream().filter(node -> node.isReachable() && node.status().isLeader())
            .map(node -> NodeCapacity.of(node.status())).limit(1);
    }
}

package io.gavel.ops.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gavel.ops.cli.Output;
import io.gavel.ops.venue.NodeStatus;

import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Those that have seen a venue's events before it was lost. They show what a restore or a promotion lacks. */
public final class Witnesses
{
    // The newest event of each, by its name.
    private final Map<String, Long> seen = new LinkedHashMap<>();

    /** A negative number says nothing. */
    public void add(final String name, final long eventSeq)
    {
        if (eventSeq >= 0)
        {
            seen.put(name, eventSeq);
        }
    }

    /** Asks market data gateways, or client gateways in front of them. One that is silent is passed over. */
    public void ask(final List<URI> gateways)
    {
        gateways.parallelStream().map(url -> Map.entry("the gateway " + url, newestEvent(url)))
            .forEachOrdered(answer -> add(answer.getKey(), answer.getValue()));
    }

    private static long newestEvent(final URI gateway)
    {
        try
        {
            return NodeStatus.json(gateway.resolve("/v1/status")).map(status -> status.path("eventSeq").asLong(-1))
                .orElse(-1L);
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
            return -1;
        }
    }

    private long lostEvents(final long keptEventSeq)
    {
        return Math.max(0, seen.values().stream().mapToLong(Long::longValue).max().orElse(0) - keptEventSeq);
    }

    /** {@code lostEventsMin} is null where nobody has said anything. */
    public ObjectNode document(final long keptEventSeq)
    {
        final ObjectNode document =
            Output.object().put("lostEventsMin", seen.isEmpty() ? null : Long.valueOf(lostEvents(keptEventSeq)));
        seen.forEach(document.putObject("witnesses")::put);
        return document;
    }

    /** What is lost, or may be. */
    public String text(final long keptEventSeq)
    {
        if (seen.isEmpty())
        {
            return "MAY BE LOST: all that the venue answered after event " + keptEventSeq + ". No gateway has said how " +
                "far it had got.";
        }
        final String who = seen.entrySet().stream().map(each -> each.getKey() + " has seen event " + each.getValue())
            .collect(Collectors.joining("; "));
        return lostEvents(keptEventSeq) > 0 ?
            "LOST: at least " + lostEvents(keptEventSeq) + " events after event " + keptEventSeq + ", with their orders " +
            "and trades: " + who + "." :
            "No loss is known: " + who + ". One that was cut off may have missed the last events.";
    }
}

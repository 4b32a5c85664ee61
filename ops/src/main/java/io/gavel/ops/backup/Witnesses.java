package io.gavel.ops.backup;

import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.NodeStatus;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Those that have seen a venue's events before it was lost. They show what a restore or a promotion lacks. */
public final class Witnesses
{
    // What each has said, by its name.
    private final Map<String, JsonNode> statuses = new LinkedHashMap<>();
    private int shardId;
    private Path certificates;

    /** Refuses what can't be asked, before anything is done. */
    public static void check(final List<URI> gateways, final Output output)
    {
        for (final URI gateway : gateways)
        {
            if (gateway.getHost() == null || !gateway.toString().matches("https?://.*"))
            {
                throw output.wrongArgument(
                    "--gateway " + gateway + ": expected http://host:port/ or https://host:port/");
            }
        }
    }

    /** The venue's certificates, for gateways that serve only TLS. Null where they are not known. */
    public void trust(final Path file)
    {
        certificates = file;
    }

    /** A negative number says nothing. */
    public void add(final String name, final long eventSeq)
    {
        statuses.put(name, Output.object().put("eventSeq", eventSeq));
    }

    /** Each shard counts its own events. Without this call, those of shard 0 are compared. */
    public void aboutShard(final int id)
    {
        shardId = id;
    }

    // The newest event of each that knows one. A client gateway tells that of each shard.
    private Map<String, Long> seen()
    {
        final Map<String, Long> seen = new LinkedHashMap<>();
        statuses.forEach((name, status) -> seen.put(name,
            (status.has("shards") ? status.path("shards").path(shardId) : status).path("eventSeq").asLong(-1)));
        seen.values().removeIf(eventSeq -> eventSeq < 0);
        return seen;
    }

    /** Asks market data gateways, or client gateways in front of them. One that is silent is passed over. */
    public void ask(final List<URI> gateways)
    {
        gateways.parallelStream().map(url -> Map.entry("the gateway " + url, status(url)))
            .forEachOrdered(answer -> statuses.put(answer.getKey(), answer.getValue()));
    }

    private JsonNode status(final URI gateway)
    {
        try
        {
            // The gateways of init serve both on one port, and their authority may not be known here.
            final URI status = gateway.resolve("/v1/status");
            final URI plain = URI.create(status.toString().replaceFirst("^https:", "http:"));
            final Optional<JsonNode> answer = NodeStatus.jsonOfGateway(status, certificates);
            return (answer.isPresent() || plain.equals(status) ? answer : NodeStatus.json(plain))
                .orElseGet(Output::object);
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
            return Output.object();
        }
    }

    private long lostEvents(final long keptEventSeq)
    {
        return Math.max(0, seen().values().stream().mapToLong(Long::longValue).max().orElse(0) - keptEventSeq);
    }

    /** One that has seen less than was kept had been cut off, and proves nothing. */
    private boolean isAnyCurrent(final long keptEventSeq)
    {
        return seen().values().stream().anyMatch(eventSeq -> eventSeq >= keptEventSeq);
    }

    /** {@code lostEventsMin} is null where nobody can tell. */
    public ObjectNode document(final long keptEventSeq)
    {
        final ObjectNode document = Output.object()
            .put("lostEventsMin", isAnyCurrent(keptEventSeq) ? Long.valueOf(lostEvents(keptEventSeq)) : null);
        seen().forEach(document.putObject("witnesses")::put);
        return document;
    }

    /** What is lost, or may be. */
    public String text(final long keptEventSeq)
    {
        final String who = seen().entrySet().stream().map(each -> each.getKey() + " has seen event " + each.getValue())
            .collect(Collectors.joining("; "));
        if (!isAnyCurrent(keptEventSeq))
        {
            return "MAY BE LOST: all that the venue answered after event " + keptEventSeq + ". " + (seen().isEmpty() ?
                "No gateway has said how far it had got." : "Those that answer were behind themselves: " + who + ".");
        }
        return lostEvents(keptEventSeq) > 0 ?
            "LOST: at least " + lostEvents(keptEventSeq) + " events after event " + keptEventSeq +
            ", with their orders and trades: " + who + "." :
            "No loss is known: " + who + ". If that was cut off together with the copy, later events may be lost.";
    }
}

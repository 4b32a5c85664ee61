package io.gavel.ops.demo;

import io.gavel.ops.cli.Output;
import io.gavel.ops.watch.StateHash;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.math.RoundingMode;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What a demo did, and whether everything that should hold at its end does.
 *
 * @param shards   by id; one where the venue has no shards.
 * @param problems what does not hold, one sentence each.
 */
record DemoSummary(
    long seed,
    long elapsedMs,
    int symbols,
    DemoTotals.Counts counts,
    List<Shard> shards,
    int restarts,
    List<String> problems)
{
    /**
     * One cluster at the end.
     *
     * @param eventSeq its newest event.
     * @param hash     of every node's state at one log position.
     * @param gateway  its status, or null where it gave none.
     */
    record Shard(long eventSeq, StateHash hash, JsonNode gateway)
    {
        private void addTo(final ObjectNode document)
        {
            document.put("events", eventSeq).put("stateHash", hash.hash()).put("stateHashesEqual", hash.areEqual());
            final ArrayNode nodes = document.putArray("nodes");
            hash.status().nodes().forEach(node -> nodes.add(node.isPresent() ? node.get().document() : null));
            document.set("gateway", gateway);
        }

        private String text()
        {
            return String.format("%,d events; gateway: %s%n", eventSeq, gateway == null ? "no answer" :
                "event " + gateway.path("eventSeq").asLong() + ", gaps " + gateway.path("gaps").asLong() +
                ", duplicates " + gateway.path("duplicates").asLong() + ", switches " +
                gateway.path("switches").asLong()) + hash.text();
        }
    }

    /** Whether all holds: true where there is no problem. */
    boolean isGood()
    {
        return problems.isEmpty();
    }

    /**
     * All of it.
     *
     * @return for {@code --json}.
     */
    ObjectNode document()
    {
        final ObjectNode document = Output.object()
            .put("seed", seed)
            .put("elapsedMs", elapsedMs)
            .put("symbols", symbols)
            .put("commands", counts.commands())
            .put("answers", counts.answers())
            .put("orders", counts.orders())
            .put("rejects", counts.rejects())
            .put("trades", counts.newestMatchId())
            .put("turnover", counts.turnover().setScale(4, RoundingMode.UNNECESSARY).toPlainString())
            .put("restarts", restarts);
        shards.get(0).addTo(document);
        if (shards.size() > 1)
        {
            shards.forEach(shard -> shard.addTo(document.withArrayProperty("shards").addObject()));
        }
        document.put("good", isGood());
        final ArrayNode lines = document.putArray("problems");
        problems.forEach(lines::add);
        return document;
    }

    /** All of it. */
    String text()
    {
        final double seconds = elapsedMs / 1000.0;
        final StringBuilder text = new StringBuilder()
            .append(String.format("%,d orders, %,d trades, %,.2f %s in %.1f s on %d symbols%n",
                counts.orders(), counts.newestMatchId(), counts.turnover(), DemoMarket.CURRENCY,
                seconds, symbols))
            .append(String.format("%,d commands, each answered once: %s; %,d refused by the venue; %d restarts%n",
                counts.commands(), counts.commands() == counts.answers() ? "yes" : "NO, " + counts.answers() +
                " answers", counts.rejects(), restarts))
            .append(IntStream.range(0, shards.size())
                .mapToObj(id -> (shards.size() > 1 ? "shard " + id + ": " : "") + shards.get(id).text())
                .collect(Collectors.joining(System.lineSeparator())));
        problems.forEach(problem -> text.append(System.lineSeparator()).append("problem: ").append(problem));
        return text.toString();
    }
}

package io.gavel.trading.marketdata;

import io.gavel.http.ApiException;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** The summaries of many symbols. Each shard is asked once, for all symbols that it has or has had. */
record JoinedSummaries(MarketGateways gateways, ShardedQueries queries)
{
    private static final String LIST = "summaries";

    CompletableFuture<ObjectNode> answer(final MarketRequest request)
    {
        final Map<Integer, List<String>> symbols = new TreeMap<>();
        for (final String symbol : request.text("symbols").split(",", -1))
        {
            ApiException.check(!symbol.isEmpty(), "symbol is missing: name one of GET /v1/instruments");
            gateways.pastShards(symbol)
                .forEach(id -> symbols.computeIfAbsent(id, any -> new ArrayList<>()).add(symbol));
        }

        return ShardedQueries.all(symbols.keySet(),
            id -> queries.ask(id, request.with("symbols", String.join(",", symbols.get(id))).with("part", 1)))
            .thenApply(JoinedSummaries::join);
    }

    private static ObjectNode join(final List<Part> parts)
    {
        final Map<String, List<Part.Row>> bySymbol = parts.stream().flatMap(part -> part.rows(LIST))
            .sorted(Comparator.comparingLong(row -> row.number("instrumentId")))
            .collect(Collectors.groupingBy(row -> row.fields().get("symbol").asString(), TreeMap::new,
                Collectors.toList()));

        return ShardedQueries.first(parts)
            .with(parts, LIST, bySymbol.values().stream().map(JoinedSummaries::ofSymbol).toList(), null);
    }

    private static Part.Row ofSymbol(final List<Part.Row> oldestFirst)
    {
        // Each is like a shard's answer with candles of minutes.
        final List<Part> parts = oldestFirst.stream()
            .map(row -> new Part(row.part().shardId(), ((ObjectNode)row.fields()).put("interval", "1m"), null))
            .toList();
        final List<Part.Row> candles = List.copyOf(MovedCandles.join(parts, true).values());

        return new Part.Row(oldestFirst.getLast().part(),
            parts.getLast().with(parts, "candles", candles, null).retain("symbol", "candles"));
    }
}

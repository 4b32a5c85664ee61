package io.gavel.trading.marketdata;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.gavel.http.ApiException;
import io.gavel.http.ShardIds;
import tools.jackson.databind.node.ObjectNode;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The corporate actions of all shards, by time. Their ids are made unique by {@link ShardIds}. Every shard runs a
 * change
 * of symbol, and shard 0's stands for all.
 */
record JoinedActions(MarketGateways gateways, ShardedQueries queries)
{
    private static final String LIST = "actions";
    private static final String ID = "actionId";
    private static final int PAGE_MAX = 1_000;
    private static final Place START = new Place(0, 0);

    /** Where an action is in the joined list. */
    private record Place(long timeNs, long id) implements Comparable<Place>
    {
        static Place of(final Part.Row row)
        {
            return new Place(row.number("timeNs"), ShardIds.of(row.part().shardId(), row.number(ID)));
        }

        @Override
        public int compareTo(final Place other)
        {
            return timeNs != other.timeNs ? Long.compare(timeNs, other.timeNs) : Long.compare(id, other.id);
        }
    }

    CompletableFuture<ObjectNode> answer(final MarketRequest request)
    {
        if (Stream.of("after", "cursor", "startTime").allMatch(name -> request.text(name).isEmpty()))
        {
            return ShardedQueries.all(gateways.shards(), id -> queries.ask(id, request)).thenApply(parts -> joined(
                parts, Part.merged(parts, LIST, Comparator.comparing(Place::of).reversed()).stream().limit(PAGE_MAX)
                    .toList(), null));
        }
        final int limit = (int)request.number("limit", PAGE_MAX, 1, PAGE_MAX);
        final long fromSeconds = request.number("startTime", 0, 0, Long.MAX_VALUE);
        final long afterId =
            request.number(request.text("cursor").isEmpty() ? "after" : "cursor", 0, 0, Long.MAX_VALUE);
        final MarketRequest plain = request.with("limit", "").with("cursor", "").with("after", 0);

        return place(plain.with("startTime", ""), afterId).thenCompose(after -> ShardedQueries.all(gateways.shards(),
            id -> behind(
            id, plain.with("startTime", Math.max(fromSeconds, NANOSECONDS.toSeconds(after.timeNs))), after))
            .thenApply(parts -> page(parts, after, limit)));
    }

    private CompletableFuture<Place> place(final MarketRequest request, final long actionId)
    {
        final int shardId = ShardIds.shardOf(actionId);
        final long counted = actionId % ShardIds.PER_SHARD;
        if (0 == actionId)
        {
            return CompletableFuture.completedFuture(START);
        }
        if (0 == counted || !gateways.shards().contains(shardId))
        {
            throw unknown(actionId);
        }
        return queries.ask(shardId, request.with("after", counted - 1).with("limit", 1)).thenApply(part ->
        {
            part.answer();
            return new Place(part.rows(LIST).findFirst().map(Place::of).orElseThrow(() -> unknown(actionId)).timeNs,
                actionId);
        });
    }

    private static ApiException unknown(final long actionId)
    {
        return ApiException.invalidParameter("no action has the id " + actionId + ": expected one of the list, or 0");
    }

    /** A shard's first page that has an action behind a place, or its last. It selects by whole seconds. */
    private CompletableFuture<Part> behind(final int shardId, final MarketRequest request, final Place after)
    {
        return queries.ask(shardId, request).thenCompose(part ->
            part.hasNext() && part.rows(LIST).allMatch(row -> Place.of(row).compareTo(after) <= 0) ?
                behind(shardId, request.with("cursor", part.body().get("next").asString()), after) :
                CompletableFuture.completedFuture(part));
    }

    // A reader that went on without a shard would pass over its actions for good.
    private static ObjectNode page(final List<Part> parts, final Place after, final int limit)
    {
        parts.forEach(Part::answer);
        final List<Part.Row> rows = Part.merged(parts, LIST, Comparator.comparing(Place::of)).stream()
            .filter(row -> Place.of(row).compareTo(after) > 0).toList();
        final List<Part.Row> shown = rows.stream()
            .filter(row -> 0 == row.part().shardId() || !"SYMBOL_CHANGE".equals(row.fields().get("type").asString()))
            .toList();
        final Part.Row last = shown.size() > limit ? shown.get(limit - 1) :
            parts.stream().anyMatch(Part::hasNext) ? rows.get(rows.size() - 1) : null;
        return joined(parts, shown.stream().limit(limit).toList(),
            null == last ? null : Long.toString(Place.of(last).id));
    }

    private static ObjectNode joined(final List<Part> parts, final List<Part.Row> rows, final String next)
    {
        rows.forEach(row -> ((ObjectNode)row.fields()).put(ID, Place.of(row).id));
        return ShardedQueries.first(parts).with(parts, LIST, rows, next);
    }
}

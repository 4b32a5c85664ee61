package io.gavel.trading.marketdata;

import io.gavel.http.ShardIds;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A user's triggers of all shards in the order in which they were stored, so that the id of the last one is a cursor
 * for all. By the times of their trades, a gateway that lags would add triggers before the cursor.
 */
record JoinedTriggers(MarketGateways gateways, ShardedQueries queries, MarketRequest request)
{
    private static final String LIST = "triggers";
    private static final String ID = "triggerId";
    private static final int PAGE_MAX = 1_000;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final Comparator<Part.Row> BY_TIME =
        Comparator.comparingLong(JoinedTriggers::storedNs).thenComparingLong(row -> row.number(ID));

    CompletableFuture<ObjectNode> answer()
    {
        final long afterId = request.number("after", 0, 0, Long.MAX_VALUE);
        final int limit = (int)request.number("limit", 100, 1, PAGE_MAX);
        final int ownId = Math.min(ShardIds.shardOf(afterId), gateways.shards().size() - 1);
        return page(ownId, Math.max(0, afterId - 1), 1).thenCompose(own ->
        {
            // If that trigger is no longer kept, the other shards tell all theirs, so that none is lost.
            final Part.Row last = own.rows(LIST).filter(row -> row.number(ID) == afterId).findFirst().orElse(null);
            return ShardedQueries.all(gateways.shards(),
                id -> id == ownId ? page(id, afterId, limit) : behind(id, 0, last, limit));
        }).thenApply(parts ->
        {
            // A reader that went on without a shard would pass over its triggers for good.
            parts.stream().filter(part -> afterId > 0 || isAway(part)).forEach(Part::answer);
            return ShardedQueries.first(parts).with(parts, LIST, merged(parts, limit), null);
        });
    }

    private static boolean isAway(final Part part)
    {
        return !part.isAnswered() && part.refusal().httpStatus() >= TOO_MANY_REQUESTS;
    }

    // The triggers of an older gateway have only their trades' times.
    private static long storedNs(final Part.Row row)
    {
        return row.fields().path("storedNs").asLong(row.number("timeNs"));
    }

    private CompletableFuture<Part> page(final int shardId, final long afterId, final int limit)
    {
        return queries.ask(shardId, request.with("after", afterId).with("limit", limit));
    }

    private CompletableFuture<Part> behind(final int shardId, final long afterId, final Part.Row last, final int limit)
    {
        return page(shardId, afterId, null == last ? limit : PAGE_MAX).thenCompose(part -> part.rows(LIST)
            .takeWhile(row -> null != last && BY_TIME.compare(row, last) < 0).reduce((earlier, later) -> later)
            .map(seen -> behind(shardId, seen.number(ID), last, limit))
            .orElse(CompletableFuture.completedFuture(part)));
    }

    // Each shard's triggers keep their order. The list ends where any shard may still add one.
    private static List<Part.Row> merged(final List<Part> parts, final int limit)
    {
        final long endNs = parts.stream().filter(Part::isAnswered)
            .mapToLong(part -> part.body().path("readNs").asLong(Long.MAX_VALUE)).min().orElse(0);
        final List<ArrayList<Part.Row>> rest = parts.stream()
            .map(part -> new ArrayList<>(part.rows(LIST).takeWhile(row -> storedNs(row) < endNs).toList())).toList();
        final List<Part.Row> rows = new ArrayList<>();
        for (int i = 0; i < limit; i++)
        {
            rest.stream().filter(each -> !each.isEmpty()).min(Comparator.comparing(each -> each.get(0), BY_TIME))
                .ifPresent(earliest -> rows.add(earliest.remove(0)));
        }
        return rows;
    }
}

package io.gavel.trading.marketdata;

import io.gavel.http.ApiException;
import io.gavel.venue.Epochs;
import tools.jackson.databind.node.ObjectNode;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The history of a symbol that has moved. Each shard's gateway keeps what was traded there, and their answers are
 * joined
 * by time, as the symbol is on one shard at a time.
 */
record MovedHistory(MarketGateways gateways, ShardedQueries queries)
{
    private static final Pattern PATH = Pattern.compile("/v1/marketdata/(trades|candles|averages|auctions)");
    private static final Pattern CURSOR = Pattern.compile("(\\d{1,2}):(\\d{1,19})");
    private static final int PAGE_MAX = 1_000;

    boolean isInParts(final MarketRequest request)
    {
        return PATH.matcher(request.path()).matches() && gateways.pastShards(request.text("symbol")).size() > 1;
    }

    CompletableFuture<ObjectNode> answer(final MarketRequest request)
    {
        final String list = request.path().substring(request.path().lastIndexOf('/') + 1);
        final List<Integer> shards = gateways.pastShards(request.text("symbol"));
        return switch (list)
        {
            case "trades" -> doIdsRise(request, shards).thenCompose(rise -> trades(request, shards, rise));
            case "auctions" -> ask(shards, id -> request).thenApply(parts -> joined(parts, list,
                Part.merged(parts, list, byTime(false)).stream().limit(request.number("limit", 10, 1, PAGE_MAX))
                    .toList(), null));
            default -> ask(shards, id -> request.with("part", 1)).thenApply(parts -> series(request, list, parts));
        };
    }

    /** The last shard has to answer. One that has never listed the symbol is left out. */
    private CompletableFuture<List<Part>> ask(final List<Integer> shards, final IntFunction<MarketRequest> requests)
    {
        return ShardedQueries.all(shards, id -> queries.ask(id, requests.apply(id))).thenApply(parts ->
        {
            parts.get(parts.size() - 1).answer();
            return parts.stream().filter(part -> part.isAnswered() || 404 != part.refusal().httpStatus()).toList();
        });
    }

    private static Comparator<Part.Row> byTime(final boolean isForward)
    {
        return Comparator.comparingLong(row -> isForward ? row.number("timeNs") : -row.number("timeNs"));
    }

    /** Whether each shard's newest trade is in a later epoch than the one before. Older moves began the ids anew. */
    private CompletableFuture<Boolean> doIdsRise(final MarketRequest request, final List<Integer> shards)
    {
        final MarketRequest newest =
            request.with("after", "").with("cursor", "").with("startTime", "").with("endTime", "").with("limit", 1);
        return ask(shards, id -> newest).thenApply(parts ->
        {
            final List<Long> epochs = parts.stream().flatMap(part -> part.rows("trades")).sorted(byTime(true))
                .map(row -> row.number("matchId") / Epochs.IDS_PER_SECOND).toList();
            return epochs.equals(epochs.stream().distinct().sorted().toList());
        });
    }

    /** A cursor has a place for each shard. A plain id is one of the present shard, unless the ids rise over all. */
    private CompletableFuture<ObjectNode> trades(
        final MarketRequest request, final List<Integer> shards, final boolean idsRise)
    {
        final boolean isForward = !request.text("after").isEmpty();
        final String name = isForward ? "after" : "cursor";
        final Map<Integer, String> cursors = new TreeMap<>();
        final int home = shards.get(shards.size() - 1);
        shards.forEach(id -> cursors.put(id, isForward ? "0" : Long.toString(Long.MAX_VALUE)));
        if (request.text(name).contains(":"))
        {
            read(name, request.text(name), cursors);
        }
        else if (!request.text(name).isEmpty() && !cursors.get(home).equals(request.text(name)))
        {
            cursors.replaceAll(
                (id, start) -> idsRise || id == home ? request.text(name) : Long.toString(Long.MAX_VALUE));
        }
        return ask(shards, id -> request.with(name, cursors.get(id))).thenApply(parts ->
        {
            final List<Part.Row> rows = Part.merged(parts, "trades", byTime(isForward));
            final List<Part.Row> page = rows.stream().limit(request.number("limit", 50, 1, Integer.MAX_VALUE)).toList();
            page.forEach(row -> cursors.put(row.part().shardId(), row.fields().get("matchId").asString()));
            final boolean hasNext = page.size() < rows.size() || parts.stream().anyMatch(Part::hasNext);
            return joined(parts, "trades", page, !hasNext ? null : cursors.entrySet().stream()
                .map(each -> each.getKey() + ":" + each.getValue()).collect(Collectors.joining(",")));
        });
    }

    private static void read(final String name, final String text, final Map<Integer, String> cursors)
    {
        for (final String each : text.split(","))
        {
            final Matcher cursor = CURSOR.matcher(each);
            if (!cursor.matches())
            {
                throw ApiException.invalidParameter(name + " is neither a trade's id nor the next of a page");
            }
            cursors.replace(Integer.parseInt(cursor.group(1)),
                Long.toString(MarketRequest.number(name, cursor.group(2), 0, Long.MAX_VALUE)));
        }
    }

    /** Candles or averages. A page is cut to the time that the pages of all shards cover. */
    private static ObjectNode series(final MarketRequest request, final String list, final List<Part> parts)
    {
        final boolean isCandles = "candles".equals(list);
        final boolean isForward = isCandles && "forward".equals(request.text("direction"));
        final List<Part> oldestFirst = parts.stream().filter(Part::isAnswered)
            .sorted(Comparator.comparingInt(part -> part.body().path("instrumentId").asInt())).toList();
        final NavigableMap<Long, Part.Row> byTime = isCandles ?
            MovedCandles.join(oldestFirst, "true".equals(request.text("adjusted"))) : averages(oldestFirst);
        Long next = oldestFirst.stream().filter(Part::hasNext).map(part -> part.body().get("next").asLong())
            .reduce(isForward ? Math::min : Math::max).orElse(null);
        List<Part.Row> rows = List.copyOf(
            (null == next ? byTime : isForward ? byTime.headMap(next) : byTime.tailMap(next)).values());
        final int limit = (int)request.number("limit", PAGE_MAX, 1, PAGE_MAX);
        if (rows.size() > limit)
        {
            next = rows.get(isForward ? limit : rows.size() - limit).number("time");
            rows = isForward ? rows.subList(0, limit) : rows.subList(rows.size() - limit, rows.size());
        }
        return joined(parts, list, rows, Objects.toString(next, null)).remove(List.of("instrumentId", "splits"));
    }

    // A shard that the symbol has left goes on with its last price.
    private static NavigableMap<Long, Part.Row> averages(final List<Part> oldestFirst)
    {
        final NavigableMap<Long, Part.Row> byTime = new TreeMap<>();
        oldestFirst.stream().flatMap(part -> part.rows("averages")).forEach(row -> byTime.merge(row.number("time"), row,
            (older, newer) -> older.fields().hasNonNull("vwap") && !newer.fields().hasNonNull("vwap") ? older : newer));
        return byTime;
    }

    private static ObjectNode joined(
        final List<Part> parts, final String list, final List<Part.Row> rows, final String next)
    {
        final ObjectNode joined = parts.get(parts.size() - 1).with(parts, list, rows, next);
        parts.stream().filter(part -> part.isAnswered() && part.body().has("completeFrom"))
            .mapToLong(part -> part.body().get("completeFrom").asLong()).max()
            .ifPresent(seconds -> joined.put("completeFrom", seconds));
        return joined;
    }
}

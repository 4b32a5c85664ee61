package io.gavel.chaos.check;

import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.venue.Listing;
import tools.jackson.databind.JsonNode;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Checks that the market data gateway's history has every trade of a venue at rest once, as far as it claims. */
final class HistoryCheck
{
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long POLL_MS = 50;

    private HistoryCheck()
    {
    }

    static void check(final URI gateway, final List<Listing> instruments, final long eventSeq,
        final List<Long> expected, final Violations violations) throws InterruptedException
    {
        await(gateway.resolve("/v1/status"), status -> status.path("historyEventSeq").asLong() >= eventSeq);
        long completeNs = 0;
        final List<JsonNode> trades = new ArrayList<>();
        for (final String symbol : instruments.stream().map(Listing::symbol).toList())
        {
            String cursor = "";
            while (cursor != null)
            {
                final JsonNode page = await(gateway.resolve("/v1/marketdata/trades?limit=1000&symbol=" + symbol +
                    cursor), document -> document.has("trades"));
                page.path("trades").forEach(trades::add);
                completeNs = Math.max(completeNs, TimeUnit.SECONDS.toNanos(page.path("completeFrom").asLong()));
                cursor = page.hasNonNull("next") ? "&cursor=" + page.get("next").asString() : null;
            }
        }
        final long fromNs = completeNs;
        final List<Long> matchIds = trades.stream().filter(trade -> trade.path("timeNs").asLong() >= fromNs)
            .map(trade -> trade.path("matchId").asLong()).toList();
        final long firstId = fromNs == 0 ? 0 : matchIds.stream().min(Long::compare).orElse(0L);
        violations.compare("the history of trades", expected.stream().filter(id -> id >= firstId).toList(), matchIds);
    }

    private static JsonNode await(final URI uri, final Predicate<JsonNode> isReady) throws InterruptedException
    {
        final Optional<JsonNode> answer =
            new Patience(TIMEOUT, POLL_MS).poll(() -> NodeStatus.json(uri), found -> found.filter(isReady).isPresent());
        return answer.filter(isReady).orElseThrow(() -> new IllegalStateException("the history is not ready after " +
            TIMEOUT.toSeconds() + " s: " + uri + " answers " + answer.map(JsonNode::toString).orElse("nothing")));
    }
}

package io.gavel.trading.binance;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Gatherers;

import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Answers for the tickers of 24 hours. It asks the history once a minute for a symbol, and again after its trades. One
 * question covers many symbols.
 */
final class Tickers
{
    // The most that the market data gateway takes.
    private static final int SYMBOLS_PER_QUESTION = 100;
    // A request for all symbols must leave the history's threads to others too.
    private static final int QUESTIONS_AT_ONCE = 2;

    private final MarketQueries queries;
    // By the venue's symbol, so it has no more entries than the venue has instruments.
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    /** @param figures of the trading day when the window was read. Each trade, bust or split of today changes them. */
    private record Known(LastDay window, List<JsonNode> figures)
    {
    }

    private record Row(String name, JsonNode quote)
    {
        String symbol()
        {
            return quote.get("symbol").asString();
        }

        List<JsonNode> figures()
        {
            final JsonNode day = quote.get("statistics");

            return List.of(day.path("trades"), day.path("volume"), day.path("vwap"), quote.path("last"));
        }
    }

    Tickers(final MarketQueries queries)
    {
        this.queries = queries;
    }

    CompletableFuture<?> answer(final Parameters request)
    {
        final boolean isMini = "MINI".equals(request.option("type", "FULL", "MINI"));

        return queries.quotes(request, Row::new).thenCompose(rows -> windows(rows)
            .thenApply(windows -> rows.stream().map(row -> ticker(row, windows.get(row.symbol()), isMini)).toList()))
            .thenApply(tickers -> request.has("symbol") ? tickers.getFirst() : tickers);
    }

    private Object ticker(final Row row, final LastDay window, final boolean isMini)
    {
        return isMini ? MarketAnswers.miniTicker(row.name, window, row.quote, queries.clock.millis()) :
            MarketAnswers.ticker(row.name, window, row.quote, queries.clock.millis());
    }

    /** By the venue's symbol. */
    private CompletableFuture<Map<String, LastDay>> windows(final List<Row> rows)
    {
        final long startSeconds = LastDay.startAt(queries.clock.millis());
        final Map<String, LastDay> windows = new ConcurrentHashMap<>();
        final List<Row> changed = new ArrayList<>();
        for (final Row row : rows)
        {
            final Known before = known.get(row.symbol());
            if (null != before && startSeconds == before.window.startSeconds() && row.figures().equals(before.figures))
            {
                windows.put(row.symbol(), before.window);
            }
            else
            {
                changed.add(row);
            }
        }
        final List<CompletableFuture<?>> questions = new ArrayList<>();
        for (final List<Row> some : changed.stream().gather(Gatherers.windowFixed(SYMBOLS_PER_QUESTION)).toList())
        {
            final CompletableFuture<?> turn = questions.size() < QUESTIONS_AT_ONCE ?
                completedFuture(null) : questions.get(questions.size() - QUESTIONS_AT_ONCE);
            questions.add(turn.thenCompose(before -> ask(some, startSeconds)).thenAccept(windows::putAll));
        }

        return CompletableFuture.allOf(questions.toArray(CompletableFuture[]::new)).thenApply(all -> windows);
    }

    private CompletableFuture<Map<String, LastDay>> ask(final List<Row> rows, final long startSeconds)
    {
        return queries.lastDays(rows.stream().map(Row::symbol).toList(), startSeconds).thenApply(windows ->
        {
            rows.forEach(row -> known.put(row.symbol(), new Known(windows.get(row.symbol()), row.figures())));
            return windows;
        });
    }
}

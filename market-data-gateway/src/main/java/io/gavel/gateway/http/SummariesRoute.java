package io.gavel.gateway.http;

import io.gavel.candle.CandleInterval;
import io.gavel.gateway.book.Market;
import io.gavel.gateway.book.Succession;
import io.gavel.gateway.history.Candle;
import io.gavel.gateway.history.HistoryReader;
import io.gavel.gateway.republish.Json;
import io.gavel.gateway.republish.MarketJson;
import io.gavel.gateway.republish.Republisher;
import io.gavel.http.ApiException;
import tools.jackson.core.JsonGenerator;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Answers with what many of the venue's symbols have traded in one period, by one question to the history. */
record SummariesRoute(Republisher republisher, long staleMaxMs)
{
    private static final int SYMBOLS_MAX = 100;

    /** What the feed's thread knows of a symbol. */
    private record Asked(Succession succession, int instrumentId, long eventSeq, boolean isStale)
    {
    }

    private record Summary(Asked asked, List<Candle> candles, List<HistoryReader.Split> splits, boolean isStale)
    {
    }

    CompletableFuture<String> answer(final RestRequest request)
    {
        final List<String> symbols = request.symbols();
        ApiException.check(!symbols.isEmpty() && symbols.size() <= SYMBOLS_MAX,
            "symbols has " + symbols.size() + " symbols: expected 1 to " + SYMBOLS_MAX);
        final long start = request.number("startTime", -1, 0, MarketDataRoutes.TIME_MAX);
        ApiException.check(start >= 0 && start == CandleInterval.MINUTE.startOf(start),
            "startTime is missing or within a minute: expected the seconds since 1970 of a whole minute");
        final long latest = start + HistoryReader.SUMMARY_SECONDS_MAX;
        final long end = request.number("endTime", latest, start, latest);
        final boolean isPart = 1 == request.number("part", 0, 0, 1);

        return republisher.ask(desk -> find(desk, symbols)).thenCompose(asked -> read(asked, start, end))
            .thenApplyAsync(summaries -> Json.object(json ->
            {
                json.writeBooleanProperty("stale", summaries.stream().anyMatch(Summary::isStale));
                Json.objects(json, "summaries", summaries, summary -> write(json, summary, isPart));
            }), request.eventLoop());
    }

    private List<Asked> find(final Republisher desk, final List<String> symbols)
    {
        symbols.forEach(symbol -> desk.requireFresh(symbol, staleMaxMs));

        return symbols.stream().distinct().sorted().map(desk.markets()::lastOwn).filter(Objects::nonNull)
            .map(market -> asked(desk, market)).toList();
    }

    private static Asked asked(final Republisher desk, final Market market)
    {
        return new Asked(
            market.succession(), market.instrument().instrumentId(), market.eventSeq(), desk.isStale(market));
    }

    private CompletableFuture<List<Summary>> read(final List<Asked> all, final long start, final long end)
    {
        if (all.isEmpty())
        {
            return CompletableFuture.completedFuture(List.of());
        }
        final long eventSeq = all.stream().mapToLong(Asked::eventSeq).max().orElseThrow();

        return republisher.history().ask(eventSeq, MarketDataRoutes.HISTORY_WAIT_NS,
            history -> all.stream().map(asked -> summary(history, asked, start, end)).toList())
            .orTimeout(MarketDataRoutes.HISTORY_TIMEOUT_SECONDS, TimeUnit.SECONDS)
            .exceptionally(MarketDataRoutes::unanswered);
    }

    private Summary summary(final HistoryReader history, final Asked asked, final long start, final long end)
    {
        final boolean isStale = asked.isStale || republisher.history().eventSeq() < asked.eventSeq;
        final HistoryReader reader = history.of(asked.succession).adjusted(asked.instrumentId);

        return new Summary(asked, reader.summary(asked.instrumentId, start, end), reader.splits(), isStale);
    }

    private static void write(final JsonGenerator json, final Summary summary, final boolean isPart)
    {
        json.writeStringProperty("symbol", summary.asked.succession.units().symbol());
        Json.rows(json, "candles", summary.asked.succession.units(), summary.candles, MarketJson::detailedCandle);
        if (isPart)
        {
            MarketDataRoutes.writePart(json, summary.asked.instrumentId, summary.splits);
        }
    }
}

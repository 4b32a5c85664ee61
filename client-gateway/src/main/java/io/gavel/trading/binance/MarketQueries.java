package io.gavel.trading.binance;

import io.gavel.http.ApiException;
import io.gavel.trading.http.Errors;
import io.gavel.trading.market.Upstream;
import io.gavel.trading.marketdata.MarketGateways;
import io.gavel.trading.marketdata.MarketRequest;
import io.gavel.venue.Listing;
import tools.jackson.databind.JsonNode;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.gavel.trading.binance.Wire.decimal;
import static io.gavel.trading.binance.Wire.object;
import static io.gavel.trading.binance.Wire.rows;
import static io.gavel.trading.market.Upstream.unavailable;
import static java.util.concurrent.CompletableFuture.completedFuture;

/** Answers questions about the market by asking the market data gateway. It keeps no state. */
final class MarketQueries
{
    private static final int LEVELS_MAX = 5_000;
    private static final int REST_LEVELS_MAX = 1_000;

    final Clock clock;

    private final Function<MarketRequest, CompletableFuture<JsonNode>> queries;
    private final Upstream upstream;
    private final Symbols symbols;

    MarketQueries(final MarketGateways gateways, final Upstream upstream, final Symbols symbols, final Clock clock)
    {
        this.clock = clock;
        queries = gateways.wholeAnswers();
        this.upstream = upstream;
        this.symbols = symbols;
    }

    CompletableFuture<?> depth(final Parameters request)
    {
        return symbols.withStatus(request, List.of(symbols.of(request)))
            .thenCompose(one -> depth(one.get(0), levels(request)));
    }

    /** Of each side. Binance cuts a higher limit too. */
    static int levels(final Parameters request)
    {
        return request.limit(100, LEVELS_MAX);
    }

    private CompletableFuture<Object> depth(final Listing instrument, final int levels)
    {
        return get("orderBook/L2", instrument, "depth=" + Math.min(levels, REST_LEVELS_MAX)).thenCompose(book ->
        {
            final JsonNode bids = fresh(book).get("bids");
            final JsonNode asks = book.get("asks");
            final boolean mayBeCut = levels > REST_LEVELS_MAX && Math.max(bids.size(), asks.size()) == REST_LEVELS_MAX;
            return mayBeCut ? DeepBook.read(upstream, instrument, levels) :
                completedFuture(MarketAnswers.depth(book, rows(bids), rows(asks)));
        });
    }

    CompletableFuture<?> trades(final Parameters request, final Function<JsonNode, ?> translation)
    {
        final boolean isForward = request.has("fromId") || request.has("startTime");
        final long afterId = request.has("fromId") ? Math.max(0, request.number("fromId", 0, Long.MAX_VALUE) - 1) : 0;
        final long startMs = request.startTimeMs();
        final long endMs = request.endTimeMs();
        final int limit = request.limit(500);
        // The gateway selects by whole seconds, so it may send many trades that are not wanted.
        final int pageSize = request.isTimed() ? 1_000 : limit;
        final String path = path("trades", symbols.of(request), "limit=" + pageSize + "&startTime=" + startMs / 1_000 +
            "&endTime=" + (endMs / 1_000 + 1) + (isForward ? "&after=" : "&cursor="));
        final Predicate<JsonNode> isWanted = trade -> !trade.get("busted").asBoolean() &&
            MarketAnswers.timeMs(trade) >= startMs && MarketAnswers.timeMs(trade) <= endMs;
        return pages(path, Long.toString(isForward ? afterId : Long.MAX_VALUE), "trades", isWanted,
            request.isTimed() ? limit + Parameters.LIMIT_MAX : limit)
            .thenApply(trades -> Wire.page(trades, limit, request.isTimed(), MarketAnswers::timeMs).stream()
                .sorted(by("timeNs").thenComparing(by("matchId"))).map(translation).toList());
    }

    CompletableFuture<?> klines(final Parameters request)
    {
        final Listing instrument = symbols.of(request);
        final Kline.Interval interval = Kline.Interval.of(request.text("interval"));
        final int limit = request.limit(500);
        if (0 != request.secondsFromUtc("timeZone") % interval.seconds())
        {
            throw Refusal.error(-1130, "Invalid timeZone: expected 0, or a whole number of intervals from UTC.");
        }
        final long to = interval.endOf(request.endTimeMs() / 1_000);
        if (!request.has("startTime"))
        {
            return candles(instrument, interval, 0, to, limit).thenApply(interval::join)
                .thenApply(all -> all.stream().skip(Math.max(0, all.size() - limit)).map(Kline::row).toList());
        }
        final long from = Math.max(0, interval.endOf(Math.floorDiv(request.startTimeMs() - 1, 1_000)));
        final int count = limit * interval.parts();
        final String path = path("candles", instrument, "direction=forward&" + detailed(interval) +
            "&startTime=" + from + "&endTime=" + to + "&limit=" + Math.min(1_000, count) + "&cursor=");
        return from >= to ? completedFuture(List.of()) :
            pages(path, Long.toString(from), "candles", candle -> true, count)
            .thenApply(found -> interval.join(found.toList()).stream().limit(limit).map(Kline::row).toList());
    }

    /** The newest candles of a time, enough for a number of klines, oldest first. */
    CompletableFuture<List<JsonNode>> candles(final Listing instrument, final Kline.Interval interval,
        final long fromSeconds, final long toSeconds, final int klines)
    {
        final int count = klines * interval.parts();
        // Days are few, and a closed one has no candle: whole pages reach them all at once.
        final int pageSize = interval.part().isOfDays() ? 1_000 : Math.min(1_000, count);
        final String path = path("candles", instrument,
            detailed(interval) + "&startTime=" + fromSeconds + "&limit=" + pageSize + "&cursor=");
        return fromSeconds >= toSeconds ? completedFuture(List.of()) :
            pages(path, Long.toString(toSeconds), "candles", candle -> true, count)
            .thenApply(candles -> candles.sorted(by("time")).toList());
    }

    private static String detailed(final Kline.Interval interval)
    {
        return "details=true&interval=" + interval.part().text();
    }

    /** Counted in today's shares, so that a split is no change of the price. */
    CompletableFuture<LastDay> lastDay(final Listing instrument, final long startSeconds)
    {
        final long firstHour = LastDay.firstHour(startSeconds);
        final String query = "adjusted=true&limit=100&";
        final String minutes = query + detailed(LastDay.MINUTE) +
            "&startTime=" + Math.max(0, startSeconds - LastDay.MINUTE.seconds()) + "&endTime=" + firstHour;
        final String hours = query + detailed(LastDay.HOUR) + "&startTime=" + firstHour;

        return get("candles", instrument, minutes).thenCombine(get("candles", instrument, hours), (first, rest) ->
            LastDay.of(startSeconds, rows(first.get("candles")).toList(), rows(fresh(rest).get("candles")).toList()));
    }

    /** The same for many of the venue's symbols, by symbol. These windows can't take a stream's newer hours. */
    CompletableFuture<Map<String, LastDay>> lastDays(final List<String> wanted, final long startSeconds)
    {
        return get("/v1/marketdata/summaries?startTime=" + Math.max(0, startSeconds) + "&symbols=" +
            encoded(String.join(",", wanted))).thenApply(answer ->
            {
                final Map<String, LastDay> windows = rows(fresh(answer).get("summaries")).collect(Collectors.toMap(
                    summary -> summary.get("symbol").asString(),
                    summary -> LastDay.of(startSeconds, rows(summary.get("candles")).toList(), List.of())));
                if (!windows.keySet().containsAll(wanted))
                {
                    throw unavailable("it is behind the venue. Try again.");
                }
                return windows;
            });
    }

    CompletableFuture<?> averagePrice(final Parameters request)
    {
        return get("averages", symbols.of(request), "window=5m&interval=1s&limit=1").thenApply(answer ->
        {
            final JsonNode average = answer.get("averages").path(0);
            return object("mins", 5, "price", decimal(average, average.hasNonNull("vwap") ? "vwap" : "twap"),
                "closeTime", average.path("time").asLong() * 1_000);
        });
    }

    CompletableFuture<?> prices(final Parameters request)
    {
        return tickers(request, (symbol, quote) -> object("symbol", symbol, "price", decimal(quote, "last")));
    }

    /** One ticker where the request names a {@code symbol}, else a list. */
    CompletableFuture<?> tickers(final Parameters request, final BiFunction<String, JsonNode, Object> translation)
    {
        return quotes(request, translation).thenApply(tickers -> request.has("symbol") ? tickers.get(0) : tickers);
    }

    /** Translates the quote of each symbol that a request means. A quote has the trading day's statistics. */
    <T> CompletableFuture<List<T>> quotes(final Parameters request, final BiFunction<String, JsonNode, T> translation)
    {
        return symbols.withStatus(request, symbols.selected(request))
            .thenCompose(wanted -> wanted.isEmpty() ? completedFuture(List.of()) : quotes(wanted, translation));
    }

    private <T> CompletableFuture<List<T>> quotes(
        final List<Listing> wanted, final BiFunction<String, JsonNode, T> translation)
    {
        final Map<String, String> names = wanted.stream().collect(Collectors.toMap(Listing::symbol, symbols::name));
        final String only = names.size() > 100 ? "" : "&symbols=" + encoded(String.join(",", names.keySet()));
        final Function<JsonNode, String> name = quote -> names.get(quote.get("symbol").asString());
        return pages("/v1/quotes?statistics=1" + only + "&cursor=", "", "quotes",
            quote -> null != name.apply(quote), names.size())
            .thenApply(quotes -> quotes.map(quote -> translation.apply(name.apply(quote), fresh(quote))).toList());
    }

    /** Binance's answers cannot say that they are out of date. */
    private static JsonNode fresh(final JsonNode answer)
    {
        if (answer.get("stale").asBoolean())
        {
            throw unavailable("it is behind the venue. Try again.");
        }
        return answer;
    }

    private static Comparator<JsonNode> by(final String field)
    {
        return Comparator.comparingLong(row -> row.get(field).asLong());
    }

    /** Follows a list's cursors, which go to the end of the path, until it has at least so many wanted rows. */
    private CompletableFuture<Stream<JsonNode>> pages(
        final String path, final String cursor, final String list, final Predicate<JsonNode> isWanted, final int count)
    {
        return get(path + encoded(cursor)).thenCompose(page ->
        {
            final List<JsonNode> found = rows(page.get(list)).filter(isWanted).toList();
            return found.size() >= count || !page.hasNonNull("next") || page.get(list).isEmpty() ?
                completedFuture(found.stream()) :
                pages(path, page.get("next").asString(), list, isWanted, count - found.size())
                .thenApply(rest -> Stream.concat(found.stream(), rest));
        });
    }

    private CompletableFuture<JsonNode> get(final String what, final Listing instrument, final String query)
    {
        return get(path(what, instrument, query));
    }

    private CompletableFuture<JsonNode> get(final String path)
    {
        return queries.apply(MarketRequest.of(path, null)).handle((answer, failure) ->
        {
            if (null != failure)
            {
                final ApiException refusal = Errors.of(failure);
                throw refusal.getMessage().startsWith("No market data") ? refusal : unavailable(
                    502 == refusal.httpStatus() ? refusal.getMessage() + "." :
                    "its gateway answers " + refusal.httpStatus() + ". Try again.");
            }
            return answer;
        });
    }

    private static String path(final String what, final Listing instrument, final String query)
    {
        return "/v1/marketdata/" + what + "?symbol=" + encoded(instrument.symbol()) + "&" + query;
    }

    private static String encoded(final String text)
    {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}

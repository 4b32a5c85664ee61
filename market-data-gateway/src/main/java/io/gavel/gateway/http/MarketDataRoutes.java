package io.gavel.gateway.http;

import io.gavel.candle.CandleInterval;
import io.gavel.database.DatabaseException;
import io.gavel.format.Resources;
import io.gavel.gateway.book.AuctionHistory;
import io.gavel.gateway.book.BookOrder;
import io.gavel.gateway.book.DayStatistics;
import io.gavel.gateway.book.InstrumentState;
import io.gavel.gateway.book.Market;
import io.gavel.gateway.book.OutsideMarkets;
import io.gavel.gateway.book.Quote;
import io.gavel.gateway.book.Succession;
import io.gavel.gateway.book.Trade;
import io.gavel.gateway.book.TradeHistory;
import io.gavel.gateway.feed.FeedCounters;
import io.gavel.gateway.history.AverageWindow;
import io.gavel.gateway.history.Candle;
import io.gavel.gateway.history.History;
import io.gavel.gateway.history.HistoryReader;
import io.gavel.gateway.republish.ConsolidatedJson;
import io.gavel.gateway.republish.Json;
import io.gavel.gateway.republish.MarketJson;
import io.gavel.gateway.republish.Republisher;
import io.gavel.http.ApiException;
import io.gavel.http.ClientLimits;
import io.gavel.http.HttpSettings;
import io.gavel.schema.Side;
import io.gavel.venue.Listing;
import tools.jackson.core.JsonGenerator;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The REST answers. A question is put to the feed's thread, which copies what is asked for; the copy is written as
 * JSON on the connection's own event loop.
 */
final class MarketDataRoutes
{
    static final int DEPTH_MAX = 1_000;
    static final int DEPTH_DEFAULT = 10;
    static final int PAGE_MAX = 10_000;
    static final int ORDERS_MAX = 100_000;
    private static final int TRADES_DEFAULT = 50;
    private static final int AUCTIONS_DEFAULT = 10;
    private static final int HISTORY_MAX = 1_000;
    // Far behind any date, and far from where sums of times would overflow.
    static final long TIME_MAX = 1L << 40;
    static final long HISTORY_WAIT_NS = TimeUnit.SECONDS.toNanos(1);
    static final long HISTORY_TIMEOUT_SECONDS = 10;

    private final Republisher republisher;
    private final FeedCounters counters;
    private final StreamLimits streams;
    private final HttpSettings settings;
    private final ClientLimits clients;
    private final CompletableFuture<String> openApi;

    /** A copy of something of a market, and how current it is. */
    private record Answer<T>(Listing instrument, T what, long eventSeq, long timeNs, boolean stale)
    {
    }

    /** Writes the fields of an answer. */
    @FunctionalInterface
    private interface Fields<T>
    {
        void write(JsonGenerator json, Answer<T> answer);
    }

    /** A quote, and the figures of the day where they are asked for. */
    private record QuoteRow(Republisher.QuoteAnswer quote, Answer<DayStatistics> day)
    {
    }

    /** Both sides of a book. */
    private record Sides<T>(List<T> bids, List<T> asks)
    {
    }

    /** A part of a list, and the cursor of the next part; null where there is none. */
    private record Page<T>(List<T> rows, String next)
    {
        /** Takes at most so many of what is left of a list. */
        static <T> Page<T> of(final Stream<T> left, final int limit, final Function<T, String> cursor)
        {
            final List<T> rows = left.limit(limit + 1L).toList();
            return rows.size() <= limit ? new Page<>(rows, null) :
                new Page<>(rows.subList(0, limit), cursor.apply(rows.get(limit - 1)));
        }
    }

    MarketDataRoutes(
        final Republisher republisher,
        final FeedCounters counters,
        final StreamLimits streams,
        final HttpSettings settings,
        final ClientLimits clients) throws IOException
    {
        this.republisher = republisher;
        this.counters = counters;
        this.streams = streams;
        this.settings = settings;
        this.clients = clients;
        openApi = CompletableFuture.completedFuture(Resources.text(MarketDataRoutes.class, "/openapi.json"));
    }

    /** What this gateway answers. */
    List<Route> routes()
    {
        return List.of(
            Route.get("/v1/quotes/{symbol}", (request) -> quote(request.pathSymbol(), request)),
            Route.get("/v1/quotes", this::quotes),
            Route.get("/v1/consolidated/{symbol}", this::consolidated),
            Route.get("/v1/instruments/{symbol}", this::instrument),
            Route.get("/v1/instruments", this::instruments),
            Route.get("/v1/marketdata/orderBook/L1", (request) -> quote(request.symbol(), request)),
            Route.get("/v1/marketdata/orderBook/L2", this::levels),
            Route.get("/v1/marketdata/orderBook/L3", this::orders),
            Route.get("/v1/marketdata/trades", this::trades),
            Route.get("/v1/marketdata/candles", this::candles),
            Route.get("/v1/marketdata/averages", this::averages),
            Route.get("/v1/marketdata/summaries", new SummariesRoute(republisher, settings.staleMaxMs())::answer),
            Route.get("/v1/marketdata/auctions", this::auctions),
            Route.get("/v1/marketdata/statistics", this::statistics),
            Route.get("/v1/marketdata/corporateActions", new CorporateActionsRoute(republisher)::answer),
            Route.get("/v1/status", this::status),
            Route.get("/v1/openapi.json", (request) -> openApi));
    }

    private CompletableFuture<String> instruments(final RestRequest request)
    {
        final int limit = (int)request.number("limit", PAGE_MAX, 1, PAGE_MAX);
        final String cursor = request.text("cursor");
        final boolean hasOutside = hasOutside(request);
        return republisher.ask((desk) ->
            Page.of(desk.all(hasOutside).stream().dropWhile((market) -> symbol(market).compareTo(cursor) <= 0)
                .map((market) -> answer(desk, market, (each) -> new Terms(desk, each))),
                limit, (row) -> row.instrument().symbol()))
            .thenApplyAsync((page) -> Json.object((json) ->
            {
                Json.objects(json, "instruments", page.rows(), terms ->
                {
                    instrument(json, terms.instrument(), terms.what().outsideId());
                    json.writeNumberProperty("group", terms.what().state().groupId());
                    json.writeStringProperty("phase", terms.what().state().phase().name());
                });
                json.writeStringProperty("next", page.next());
            }), request.eventLoop());
    }

    /** Whether a list has the outside and consolidated markets, in which nobody can trade here. */
    private boolean hasOutside(final RestRequest request)
    {
        return 1 == request.number("outside", republisher.hasVenue() ? 0 : 1, 0, 1);
    }

    private CompletableFuture<String> consolidated(final RestRequest request)
    {
        final String symbol = request.pathSymbolOfAnyVenue();
        return republisher.ask((desk) -> answer(desk, desk.consolidated(symbol), desk.outside()::quote))
            .thenApplyAsync((answer) -> Json.object((json) ->
            {
                json.writeStringProperty("symbol", symbol);
                ConsolidatedJson.quote(json, answer.what());
                asOf(json, answer.eventSeq(), answer.timeNs(), answer.stale());
            }), request.eventLoop());
    }

    private static String symbol(final Market market)
    {
        return market.instrument().symbol();
    }

    private static <T> Answer<T> answer(
        final Republisher desk, final Market market, final Function<Market, T> question)
    {
        return new Answer<>(market.instrument(), question.apply(market), market.eventSeq(), market.timeNs(),
            desk.isStale(market));
    }

    /** Asks the feed's thread for a copy of something of a market, and writes it. */
    private <T> CompletableFuture<String> ask(
        final String symbol, final RestRequest request, final Function<Market, T> question, final Fields<T> fields)
    {
        return askFresh(symbol, question)
            .thenApplyAsync((answer) -> Json.object((json) -> fields.write(json, answer)), request.eventLoop());
    }

    private <T> CompletableFuture<Answer<T>> askFresh(final String symbol, final Function<Market, T> question)
    {
        return republisher.ask((desk) ->
        {
            desk.requireFresh(symbol, settings.staleMaxMs());
            return answer(desk, desk.market(symbol), question);
        });
    }

    /** As {@link #askFresh}, also of a symbol that has moved to another shard. */
    private <T> CompletableFuture<Answer<T>> askPast(final String symbol, final Function<Market, T> question)
    {
        return republisher.ask((desk) ->
        {
            desk.requireFresh(symbol, settings.staleMaxMs());
            return answer(desk, desk.pastMarket(symbol), question);
        });
    }

    private static void instrument(final JsonGenerator json, final Listing instrument, final String outsideId)
    {
        json.writeStringProperty("symbol", instrument.symbol());
        json.writeStringProperty("base", instrument.base().symbol());
        if (null != outsideId)
        {
            json.writeStringProperty("outsideId", outsideId);
        }
        json.writeStringProperty("quote", instrument.quote().symbol());
        Json.decimal(json, "tickSize", instrument.tick());
        Json.decimal(json, "lotSize", instrument.lot());
        if (OutsideMarkets.isOutside(instrument.symbol()))
        {
            json.writeStringProperty("venue", instrument.symbol().split(":")[0]);
        }
    }

    private record Terms(InstrumentState state, boolean isDelisted, String outsideId)
    {
        Terms(final Republisher desk, final Market market)
        {
            this(market.state(), market.isDelisted(), desk.markets().outsideId(market.instrument().base()));
        }
    }

    private CompletableFuture<String> instrument(final RestRequest request)
    {
        return ask(request.pathSymbol(), request, (market) -> new Terms(republisher, market), (json, state) ->
        {
            instrument(json, state.instrument(), state.what().outsideId());
            MarketJson.state(json, state.instrument(), state.what().state());
            if (state.what().isDelisted())
            {
                json.writeBooleanProperty("delisted", true);
            }
            asOf(json, state.eventSeq(), state.timeNs(), state.stale());
        });
    }

    private CompletableFuture<String> auctions(final RestRequest request)
    {
        final int limit =
            (int)request.number("limit", AUCTIONS_DEFAULT, 1, AuctionHistory.CAPACITY);
        return askPast(request.symbol(), (market) -> market.auctions().newest(limit)).thenApplyAsync(
            (auctions) -> Json.object((json) -> rows(json, "auctions", auctions, MarketJson::auction)),
            request.eventLoop());
    }

    private CompletableFuture<String> statistics(final RestRequest request)
    {
        return ask(request.symbol(), request, Market::statistics, (json, day) ->
        {
            head(json, day);
            MarketJson.statistics(json, day.instrument(), day.what());
        });
    }

    private CompletableFuture<String> quote(final String symbol, final RestRequest request)
    {
        return republisher.ask((desk) ->
        {
            desk.requireFresh(symbol, settings.staleMaxMs());
            return desk.quote(symbol);
        }).thenApplyAsync((answer) -> Json.object((json) -> quote(json, answer)), request.eventLoop());
    }

    private CompletableFuture<String> quotes(final RestRequest request)
    {
        final int limit = (int)request.number("limit", PAGE_MAX, 1, PAGE_MAX);
        final String cursor = request.text("cursor");
        final List<String> symbols = request.symbols();
        final boolean hasDay = 1 == request.number("statistics", 0, 0, 1);
        final boolean hasOutside = hasOutside(request);
        return republisher.ask((desk) ->
        {
            symbols.forEach((symbol) -> desk.requireFresh(symbol, settings.staleMaxMs()));
            if (symbols.isEmpty() && !hasOutside)
            {
                desk.requireFresh(settings.staleMaxMs());
            }
            final Stream<String> asked = symbols.isEmpty() ?
                desk.all(hasOutside).stream().map(MarketDataRoutes::symbol) : symbols.stream().distinct().sorted();
            return Page.of(asked.dropWhile((symbol) -> symbol.compareTo(cursor) <= 0).map((symbol) -> new QuoteRow(
                desk.quote(symbol), hasDay ? answer(desk, desk.market(symbol), Market::statistics) : null)),
                limit, (row) -> row.quote().symbol());
        }).thenApplyAsync((page) -> Json.object((json) ->
        {
            Json.objects(json, "quotes", page.rows(), row ->
            {
                quote(json, row.quote());
                if (hasDay)
                {
                    json.writeObjectPropertyStart("statistics");
                    head(json, row.day());
                    MarketJson.statistics(json, row.day().instrument(), row.day().what());
                    json.writeEndObject();
                }
            });
            json.writeStringProperty("next", page.next());
        }), request.eventLoop());
    }

    private static void quote(final JsonGenerator json, final Republisher.QuoteAnswer answer)
    {
        final Quote quote = answer.quote();
        json.writeStringProperty("symbol", answer.symbol());
        Json.decimal(json, "bid", quote.bid());
        Json.decimal(json, "bidSize", quote.bidSize());
        Json.decimal(json, "ask", quote.ask());
        Json.decimal(json, "askSize", quote.askSize());
        Json.decimal(json, "last", quote.last());
        Json.decimal(json, "lastSize", quote.lastSize());
        asOf(json, quote.eventSeq(), quote.timeNs(), answer.stale());
    }

    private CompletableFuture<String> levels(final RestRequest request)
    {
        final int depth = (int)request.number("depth", DEPTH_DEFAULT, 1, DEPTH_MAX);
        return ask(request.symbol(), request,
            (market) -> new Sides<>(market.book().levels(Side.BUY, depth), market.book().levels(Side.SELL, depth)),
            (json, book) ->
            {
                head(json, book);
                Json.levels(json, "bids", book.instrument(), book.what().bids());
                Json.levels(json, "asks", book.instrument(), book.what().asks());
            });
    }

    private CompletableFuture<String> orders(final RestRequest request)
    {
        return ask(request.symbol(), request,
            (market) -> new Sides<>(best(market.book().orders(Side.BUY)), best(market.book().orders(Side.SELL))),
            (json, book) ->
            {
                head(json, book);
                orderRows(json, "bids", book.instrument(), book.what().bids());
                orderRows(json, "asks", book.instrument(), book.what().asks());
            });
    }

    private static List<BookOrder> best(final List<BookOrder> orders)
    {
        return orders.size() > ORDERS_MAX ? List.copyOf(orders.subList(0, ORDERS_MAX)) : orders;
    }

    private static void head(final JsonGenerator json, final Answer<?> answer)
    {
        json.writeStringProperty("symbol", answer.instrument().symbol());
        asOf(json, answer.eventSeq(), answer.timeNs(), answer.stale());
    }

    private static void asOf(final JsonGenerator json, final long eventSeq, final long timeNs, final boolean stale)
    {
        json.writeNumberProperty("eventSeq", eventSeq);
        json.writeStringProperty("timeNs", Long.toString(timeNs));
        json.writeBooleanProperty("stale", stale);
    }

    private static void orderRows(
        final JsonGenerator json, final String name, final Listing instrument, final List<BookOrder> orders)
    {
        json.writeArrayPropertyStart(name);
        for (final BookOrder order : orders)
        {
            json.writeStartArray();
            json.writeString(instrument.price(order.priceTicks()).toPlainString());
            json.writeString(order.quantity(instrument).toPlainString());
            json.writeString(Long.toString(order.orderId()));
            json.writeEndArray();
        }
        json.writeEndArray();
    }

    /** What the feed's thread has of an instrument's trades, newest first, in the units of its succession. */
    private record NewestTrades(Succession succession, List<Trade> trades, boolean isAll)
    {
        static NewestTrades of(final Market market)
        {
            final Succession succession = market.succession();
            return new NewestTrades(succession, market.trades().newest(TradeHistory.CAPACITY).stream()
                .map(trade -> succession.inUnits(market.instrument(), trade)).toList(),
                market.trades().isWhole() && 1 == succession.listings().size());
        }
    }

    /** Those that the feed's thread has, and older ones from the history. */
    private CompletableFuture<String> trades(final RestRequest request)
    {
        final String symbol = request.symbol();
        final int limit = (int)request.number("limit", TRADES_DEFAULT, 1, TradeHistory.CAPACITY);
        final long cursor = request.number("cursor", Long.MAX_VALUE, Long.MIN_VALUE, Long.MAX_VALUE);
        final long after = request.number("after", -1, 0, Long.MAX_VALUE);
        final Times times = times(request);
        return askPast(symbol, NewestTrades::of).thenCompose(newest ->
        {
            final CompletableFuture<Kept<Page<Trade>>> found = after < 0 ? newest(newest, cursor, times, limit) :
                askHistory(newest, reader -> page(reader.of(newest.what().succession()).tradesAfter(
                newest.instrument().instrumentId(), times.fromSeconds(), times.toSeconds(), after, limit + 1), limit));
            return found.thenApplyAsync(kept -> Json.object(json ->
            {
                json.writeStringProperty("symbol", symbol);
                Json.rows(json, "trades", newest.what().succession().units(), kept.found().rows(), MarketJson::trade);
                json.writeStringProperty("next", kept.found().next());
                kept.write(json, times);
            }), request.eventLoop());
        });
    }

    private CompletableFuture<Kept<Page<Trade>>> newest(
        final Answer<NewestTrades> newest, final long cursor, final Times times, final int limit)
    {
        final List<Trade> kept = newest.what().trades();
        final List<Trade> found = new ArrayList<>(kept.stream()
            .dropWhile(trade -> trade.matchId() >= cursor || seconds(trade) >= times.toSeconds())
            .takeWhile(trade -> seconds(trade) >= times.fromSeconds()).limit(limit + 1L).toList());
        final boolean isAll = newest.what().isAll() || found.size() > limit ||
            !kept.isEmpty() && seconds(kept.get(kept.size() - 1)) < times.fromSeconds();
        return isAll ? CompletableFuture.completedFuture(new Kept<>(page(found, limit), 0)) :
            older(newest, found, cursor, times, limit);
    }

    private static long seconds(final Trade trade)
    {
        return TimeUnit.NANOSECONDS.toSeconds(trade.timeNs());
    }

    private static Page<Trade> page(final List<Trade> trades, final int limit)
    {
        return Page.of(trades.stream(), limit, trade -> Long.toString(trade.matchId()));
    }

    /** Adds trades to those found, from behind the oldest that the feed's thread has. */
    private CompletableFuture<Kept<Page<Trade>>> older(final Answer<NewestTrades> newest, final List<Trade> found,
        final long cursor, final Times times, final int limit)
    {
        final int instrumentId = newest.instrument().instrumentId();
        final List<Trade> kept = newest.what().trades();
        final long oldestId = kept.isEmpty() ? Long.MAX_VALUE : kept.get(kept.size() - 1).matchId();
        return askHistory(newest, history ->
        {
            final HistoryReader reader = history.of(newest.what().succession());
            final List<Trade> last = reader.trades(instrumentId, 0, TIME_MAX, Long.MAX_VALUE, 1);
            // What lies between the history's last trade and the oldest here would be missing without a word.
            final boolean isBehind = history(newest).eventSeq() < newest.eventSeq() &&
                (last.isEmpty() || last.get(0).matchId() < oldestId);
            return isBehind ? null : reader.trades(instrumentId, times.fromSeconds(), times.toSeconds(),
                Math.min(cursor, oldestId), limit + 1 - found.size());
        }).thenApply(older ->
        {
            if (null != older.found())
            {
                found.addAll(older.found());
                return new Kept<>(page(found, limit), older.completeSeconds());
            }
            if (found.isEmpty())
            {
                throw new ApiException(
                    503, "HISTORY_BEHIND", "the history has not come as far as these trades: try again later");
            }
            return new Kept<>(new Page<>(found, Long.toString(found.get(found.size() - 1).matchId())), 0);
        });
    }

    private static <T> void rows(
        final JsonGenerator json, final String name, final Answer<List<T>> answer, final Json.Row<T> row)
    {
        json.writeStringProperty("symbol", answer.instrument().symbol());
        Json.rows(json, name, answer.instrument(), answer.what(), row);
    }

    private CompletableFuture<String> candles(final RestRequest request)
    {
        final CandleInterval interval = interval(request);
        // A trading day may begin on the evening before its date.
        final long aheadSeconds = interval.isOfDays() ? TimeUnit.DAYS.toSeconds(1) : 0;
        final boolean isForward = "forward".equals(request.text("direction"));
        ApiException.check(isForward || List.of("", "backward").contains(request.text("direction")),
            "direction is not known: expected backward or forward");
        final boolean isAdjusted = isSet(request, "adjusted");
        final Json.Row<Candle> row = isSet(request, "details") ? MarketJson::detailedCandle : MarketJson::candle;
        final Json.Fields head = json -> json.writeStringProperty("interval", interval.text());
        return history(request, aheadSeconds, isForward, "candles", row, head, (stored, span) ->
        {
            final int id = span.instrumentId();
            final HistoryReader reader = isAdjusted ? stored.adjusted(id) : stored;
            return isForward ? reader.oldestCandles(id, interval, span.fromSeconds(), span.toSeconds(), span.limit()) :
                reader.candles(id, interval, span.fromSeconds(), span.toSeconds(), span.limit());
        });
    }

    private static boolean isSet(final RestRequest request, final String flag)
    {
        ApiException.check(List.of("", "false", "true").contains(request.text(flag)),
            flag + " is not known: expected true or false");

        return "true".equals(request.text(flag));
    }

    /** By its name, or as {@code resolution} in seconds; a minute where it is left out. */
    private static CandleInterval interval(final RestRequest request)
    {
        final String text = request.text("interval") + request.text("resolution");
        final CandleInterval interval = text.isEmpty() ? CandleInterval.MINUTE : CandleInterval.of(text);
        if (null == interval)
        {
            throw ApiException.invalidParameter(
                "interval is not known: expected one of " + CandleInterval.names());
        }
        return interval;
    }

    private CompletableFuture<String> averages(final RestRequest request)
    {
        final String text = request.text("window");
        final AverageWindow window = text.isEmpty() ? AverageWindow.MINUTE : AverageWindow.of(text);
        if (null == window)
        {
            throw ApiException.invalidParameter("window is not known: expected one of " + AverageWindow.names());
        }
        final CandleInterval step = interval(request);
        if (step.seconds() > CandleInterval.QUARTER_HOUR.seconds())
        {
            throw ApiException.invalidParameter("interval '" + step.text() + "' is too long: expected 1s to 15m");
        }
        return history(request, 0, false, "averages", MarketJson::average, json ->
        {
            json.writeStringProperty("window", window.text());
            json.writeStringProperty("interval", step.text());
        }, (reader, span) -> reader.averages(span.instrumentId(), window, span.fromSeconds(), span.toSeconds(),
            step.seconds(), span.limit()));
    }

    /** Epoch seconds: from, inclusive, and to, exclusive. */
    private record Times(long fromSeconds, long toSeconds)
    {
    }

    private static Times times(final RestRequest request)
    {
        final long start = request.number("startTime", 0, 0, TIME_MAX);
        final long end = request.number("endTime", TIME_MAX, 0, TIME_MAX);
        if (start > end)
        {
            throw ApiException.invalidParameter(
                "startTime '" + start + "' is after endTime '" + end + "': swap them, or leave one out");
        }
        return new Times(start, end);
    }

    /** The instruments of a symbol, and the venue's time in epoch seconds. */
    private record Now(Succession succession, long seconds)
    {
    }

    /** What is asked for of the history. */
    private record Span(int instrumentId, long fromSeconds, long toSeconds, int limit)
    {
    }

    /**
     * A page, and what a client gateway needs to join it with those of other shards.
     *
     * @param splits null where that is not asked for.
     */
    private record Part<T>(HistoryReader.Page<T> page, int instrumentId, List<HistoryReader.Split> splits)
    {
        void write(final JsonGenerator json)
        {
            if (null != splits)
            {
                writePart(json, instrumentId, splits);
            }
        }
    }

    static void writePart(final JsonGenerator json, final int instrumentId, final List<HistoryReader.Split> splits)
    {
        json.writeNumberProperty("instrumentId", instrumentId);
        Json.objects(json, "splits", splits, split ->
        {
            json.writeNumberProperty("instrumentId", split.instrumentId());
            json.writeNumberProperty("time", split.minuteSeconds());
            json.writeNumberProperty("newShares", split.newShares());
            json.writeNumberProperty("oldShares", split.oldShares());
        });
    }

    /** Asks the history for a page of rows, up to the venue's time, as soon as it has the market's last event. */
    private <T> CompletableFuture<String> history(
        final RestRequest request,
        final long aheadSeconds,
        final boolean isForward,
        final String name,
        final Json.Row<T> row,
        final Json.Fields head,
        final BiFunction<HistoryReader, Span, HistoryReader.Page<T>> question)
    {
        final String symbol = request.symbol();
        final int limit = (int)request.number("limit", HISTORY_MAX, 1, HISTORY_MAX);
        final Times times = times(request);
        final long cursor = request.number("cursor", isForward ? times.fromSeconds() : times.toSeconds(), 0, TIME_MAX);
        final CompletableFuture<Answer<Now>> fresh =
            askPast(symbol, market -> new Now(market.succession(), republisher.candles(market).timeSeconds()));
        final boolean isPart = 1 == request.number("part", 0, 0, 1);

        return fresh.thenCompose(now -> askHistory(now, stored ->
        {
            final HistoryReader reader = stored.of(now.what().succession());
            final int id = now.instrument().instrumentId();
            final Span span = new Span(id, isForward ? cursor : times.fromSeconds(),
                Math.min(isForward ? times.toSeconds() : cursor, now.what().seconds() + aheadSeconds + 1), limit);
            return new Part<>(question.apply(reader, span), id, isPart ? reader.splits(id) : null);
        })
            .thenApplyAsync(kept -> Json.object(json ->
            {
                final HistoryReader.Page<T> page = kept.found().page();
                kept.found().write(json);
                json.writeStringProperty("symbol", symbol);
                head.write(json);
                json.writeBooleanProperty("stale", now.stale() || history(now).eventSeq() < now.eventSeq());
                Json.rows(json, name, now.what().succession().units(), page.rows(), row);
                json.writeStringProperty("next", 0 == page.olderSeconds() ? null : Long.toString(page.olderSeconds()));
                // Candles of a day are never deleted.
                if (0 == aheadSeconds)
                {
                    kept.write(json, times);
                }
            }), request.eventLoop()));
    }

    /** An answer of the history, and the second from which that lacks no trade. */
    private record Kept<T>(T found, long completeSeconds)
    {
        void write(final JsonGenerator json, final Times asked)
        {
            if (asked.fromSeconds() < completeSeconds)
            {
                json.writeNumberProperty("completeFrom", completeSeconds);
            }
        }
    }

    private History history(final Answer<?> of)
    {
        return republisher.history(of.instrument().symbol());
    }

    /** Asks the history as soon as it has a market's last event, or after a second what there is. */
    private <T> CompletableFuture<Kept<T>> askHistory(final Answer<?> of, final Function<HistoryReader, T> question)
    {
        return history(of)
            .ask(of.eventSeq(), HISTORY_WAIT_NS, reader -> new Kept<>(question.apply(reader), reader.completeSeconds()))
            .orTimeout(HISTORY_TIMEOUT_SECONDS, TimeUnit.SECONDS).exceptionally(MarketDataRoutes::unanswered);
    }

    static <T> T unanswered(final Throwable error)
    {
        if (error instanceof RejectedExecutionException)
        {
            throw new ApiException(
                503, "OVERLOADED", "the history has too many requests waiting, or ends: try again later");
        }
        if (error instanceof SQLException || error instanceof DatabaseException || error instanceof TimeoutException)
        {
            throw new ApiException(
                503, "HISTORY_UNAVAILABLE", "the history's database does not answer: try again later");
        }
        throw new CompletionException(error);
    }

    private CompletableFuture<String> status(final RestRequest request)
    {
        return republisher.ask(Republisher::status).thenApplyAsync((status) -> Json.object((json) ->
        {
            json.writeStringProperty("state", status.state().name());
            json.writeNumberProperty("node", status.node());
            json.writeNumberProperty("eventSeq", status.eventSeq());
            json.writeNumberProperty(
                "historyEventSeq", null == republisher.history() ? 0 : republisher.history().eventSeq());
            json.writeNumberProperty("switches", counters.switches());
            json.writeNumberProperty("gaps", counters.gaps());
            json.writeNumberProperty("duplicates", counters.duplicates());
            json.writeNumberProperty("mismatches", counters.mismatches());
            json.writeNumberProperty("instruments", status.instruments());
            json.writeNumberProperty("staleBooks", status.staleBooks());
            json.writeNumberProperty("webSockets", streams.open());
            json.writeNumberProperty("slowConsumersDropped", streams.dropped());
            json.writeNumberProperty("widenedIntervals", status.widenedIntervals());
            json.writeNumberProperty("refused", clients.refused());
            json.writeObjectPropertyStart("limits");
            json.writeNumberProperty("connections", settings.limits().connections());
            json.writeNumberProperty("requestsPerSecond", settings.limits().requestsPerSecond());
            json.writeNumberProperty("userRequestsPerSecond", settings.limits().userRequests());
            json.writeNumberProperty("subscriptions", settings.limits().subscriptions());
            json.writeNumberProperty("messagesPerSecond", settings.limits().messagesPerSecond());
            json.writeEndObject();
        }), request.eventLoop());
    }
}

package io.gavel.trading.binance;

import io.gavel.trading.market.Upstream;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static io.gavel.trading.binance.Wire.decimal;
import static io.gavel.trading.binance.Wire.millis;
import static io.gavel.trading.binance.Wire.object;
import static io.gavel.trading.binance.Wire.with;

/** Translates documents of the market data gateway into Binance's. */
final class MarketAnswers
{
    /** What streams call the fields of a ticker. */
    private static final Map<String, Object> TICKER_LETTERS = object(
        "symbol", "s", "openPrice", "o", "highPrice", "h", "lowPrice", "l", "lastPrice", "c", "volume", "v",
        "quoteVolume", "q", "openTime", "O", "closeTime", "C", "firstId", "F", "lastId", "L", "count", "n",
        "priceChange", "p", "priceChangePercent", "P", "weightedAvgPrice", "w", "prevClosePrice", "x", "lastQty", "Q",
        "bidPrice", "b", "bidQty", "B", "askPrice", "a", "askQty", "A");

    private static final int PERCENT_DECIMALS = 3;
    /** Beyond those of a price. */
    private static final int AVERAGE_DECIMALS = 4;

    private MarketAnswers()
    {
    }

    static List<List<JsonNode>> levels(final Stream<JsonNode> rows)
    {
        return rows.map(row -> List.of(row.get(0), row.get(1))).toList();
    }

    static Object depth(final JsonNode book, final Stream<JsonNode> bids, final Stream<JsonNode> asks)
    {
        return object("lastUpdateId", book.get("eventSeq"), "bids", levels(bids), "asks", levels(asks));
    }

    static Object depth(final Upstream.Channel book, final int count)
    {
        return depth(book.message, book.bids.values().stream().limit(count), book.asks.values().stream().limit(count));
    }

    static long timeMs(final JsonNode document)
    {
        return millis(document.get("timeNs").asLong());
    }

    static Object trade(final JsonNode trade)
    {
        return object("id", trade.get("matchId"), "price", trade.get("price"), "qty", trade.get("quantity"),
            "quoteQty", decimal(trade, "price").multiply(decimal(trade, "quantity")), "time", timeMs(trade),
            "isBuyerMaker", isBuyerMaker(trade), "isBestMatch", true);
    }

    /** Each trade is an aggregate of its own, so that its id is the same wherever a list or stream begins. */
    static Map<String, Object> aggregateTrade(final JsonNode trade)
    {
        final JsonNode id = trade.get("matchId");
        return withTrade(object("a", id, "f", id, "l", id), trade);
    }

    static Map<String, Object> withTrade(final Map<String, Object> ids, final JsonNode trade)
    {
        return with(ids, "p", trade.get("price"), "q", trade.get("quantity"), "T", timeMs(trade),
            "m", isBuyerMaker(trade), "M", true);
    }

    private static boolean isBuyerMaker(final JsonNode trade)
    {
        return "SELL".equals(trade.get("aggressorSide").asString());
    }

    /** A gateway of an earlier release gives only the rounded average price. */
    static BigDecimal quoteVolume(final JsonNode candle)
    {
        return candle.has("value") ?
            decimal(candle, "value") : decimal(candle, "volume").multiply(decimal(candle, "vwap"));
    }

    static Map<String, Object> bookTicker(final String symbol, final JsonNode quote)
    {
        return object("symbol", symbol, "bidPrice", decimal(quote, "bid"), "bidQty", decimal(quote, "bidSize"),
            "askPrice", decimal(quote, "ask"), "askQty", decimal(quote, "askSize"));
    }

    static Map<String, Object> miniTicker(
        final String symbol, final LastDay window, final JsonNode quote, final long nowMs)
    {
        return miniTicker(symbol, figures(window, quote), window.startSeconds(), nowMs);
    }

    private static Map<String, Object> miniTicker(
        final String symbol, final Kline day, final long startSeconds, final long nowMs)
    {
        return object("symbol", symbol, "openPrice", day.open(), "highPrice", day.high(), "lowPrice", day.low(),
            "lastPrice", day.close(), "volume", day.volume(), "quoteVolume", day.quoteVolume(),
            "openTime", startSeconds * 1_000, "closeTime", nowMs, "firstId", day.details().firstId(),
            "lastId", day.details().lastId(), "count", day.trades());
    }

    /** Without a trade in the window, each price is the last one. The history may no longer have that. */
    private static Kline figures(final LastDay window, final JsonNode quote)
    {
        final Kline day = window.sum();
        final BigDecimal quoted = decimal(quote, "last");
        final BigDecimal last = 0 == quoted.signum() ? window.priceBefore() : quoted;

        return day.trades() > 0 ? day : new Kline(
            day.interval(), day.start(), last, last, last, last, day.volume(), day.quoteVolume(), 0, day.details());
    }

    static Map<String, Object> ticker(final String symbol, final LastDay window, final JsonNode quote, final long nowMs)
    {
        final Kline day = figures(window, quote);
        final BigDecimal change = day.close().subtract(day.open());
        final Map<String, Object> ticker = miniTicker(symbol, day, window.startSeconds(), nowMs);
        ticker.putAll(bookTicker(symbol, quote));

        return with(ticker, "priceChange", change,
            "priceChangePercent", quotient(change.movePointRight(2), day.open(), PERCENT_DECIMALS),
            "weightedAvgPrice", quotient(day.quoteVolume(), day.volume(), day.close().scale() + AVERAGE_DECIMALS),
            "prevClosePrice", window.priceBefore(), "lastQty", decimal(quote, "lastSize"));
    }

    private static BigDecimal quotient(final BigDecimal dividend, final BigDecimal divisor, final int decimals)
    {
        return 0 == divisor.signum() ? BigDecimal.ZERO : dividend.divide(divisor, decimals, RoundingMode.HALF_UP);
    }

    /** Any of the tickers as a stream has it. */
    static Map<String, Object> abbreviated(final Map<String, Object> ticker)
    {
        final Map<String, Object> event = object();
        ticker.forEach((name, value) -> event.put((String)TICKER_LETTERS.get(name), value));
        return event;
    }
}

package io.gavel.trading.binance;

import com.fasterxml.jackson.databind.JsonNode;
import io.gavel.trading.market.Upstream;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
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
        return "SELL".equals(trade.get("aggressorSide").asText());
    }

    static BigDecimal quoteVolume(final JsonNode figures)
    {
        return decimal(figures, "volume").multiply(decimal(figures, "vwap"));
    }

    static Map<String, Object> bookTicker(final String symbol, final JsonNode quote)
    {
        return object("symbol", symbol, "bidPrice", decimal(quote, "bid"), "bidQty", decimal(quote, "bidSize"),
            "askPrice", decimal(quote, "ask"), "askQty", decimal(quote, "askSize"));
    }

    /** A price of the day. Until the day's first trade, each is the last price before it. */
    private static BigDecimal price(final JsonNode day, final String name, final JsonNode quote)
    {
        return 0 == decimal(day, name).signum() ? decimal(quote, "last") : decimal(day, name);
    }

    static Map<String, Object> miniTicker(
        final String symbol, final JsonNode day, final JsonNode quote, final long nowMs)
    {
        return object("symbol", symbol, "openPrice", price(day, "open", quote), "highPrice", price(day, "high", quote),
            "lowPrice", price(day, "low", quote), "lastPrice", price(day, "close", quote),
            "volume", decimal(day, "volume"),
            "quoteVolume", quoteVolume(day), "openTime", nowMs - TimeUnit.DAYS.toMillis(1), "closeTime", nowMs,
            "firstId", -1, "lastId", -1, "count", day.get("trades"));
    }

    static Map<String, Object> ticker(final String symbol, final JsonNode day, final JsonNode quote, final long nowMs)
    {
        final BigDecimal open = price(day, "open", quote);
        final BigDecimal change = price(day, "close", quote).subtract(open);
        final Map<String, Object> ticker = miniTicker(symbol, day, quote, nowMs);
        ticker.putAll(bookTicker(symbol, quote));
        return with(ticker, "priceChange", change, "priceChangePercent",
            0 == open.signum() ? open : change.movePointRight(2).divide(open, 3, RoundingMode.HALF_UP),
            "weightedAvgPrice", decimal(day, "vwap"), "prevClosePrice", "0", "lastQty", decimal(quote, "lastSize"));
    }

    /** Any of the tickers as a stream has it. */
    static Map<String, Object> abbreviated(final Map<String, Object> ticker)
    {
        final Map<String, Object> event = object();
        ticker.forEach((name, value) -> event.put((String)TICKER_LETTERS.get(name), value));
        return event;
    }
}

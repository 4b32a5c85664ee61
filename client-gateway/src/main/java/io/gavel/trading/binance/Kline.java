package io.gavel.trading.binance;

import io.gavel.candle.CandleInterval;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.gavel.trading.binance.Wire.decimal;
import static io.gavel.trading.binance.Wire.object;
import static java.math.BigDecimal.ZERO;

/** A candle in Binance's terms. Its start is in seconds since 1970. */
record Kline(Interval interval, long start, BigDecimal open, BigDecimal high, BigDecimal low, BigDecimal close,
    BigDecimal volume, BigDecimal quoteVolume, long trades, Details details)
{
    /** Stands for no trade and no price. */
    private static final Kline NONE = new Kline(null, 0, ZERO, ZERO, ZERO, ZERO, ZERO, ZERO, 0, Details.NONE);

    /** The ids of the first and the last trade, and what aggressors have bought. */
    record Details(long firstId, long lastId, BigDecimal takerVolume, BigDecimal takerQuoteVolume)
    {
        /** Without a trade, or where the history has not kept them. */
        static final Details NONE = new Details(-1, -1, ZERO, ZERO);

        static Details of(final JsonNode candle)
        {
            return !candle.hasNonNull("firstMatchId") ? NONE :
                new Details(candle.get("firstMatchId").asLong(), candle.get("lastMatchId").asLong(),
                    decimal(candle, "takerBuyVolume"), decimal(candle, "takerBuyValue"));
        }

        Details followedBy(final Details next)
        {
            return new Details(firstId, next.lastId, takerVolume.add(next.takerVolume),
                takerQuoteVolume.add(next.takerQuoteVolume));
        }
    }

    /** How long a kline is: a number of the venue's candles. */
    record Interval(String name, CandleInterval part, int parts)
    {
        static Interval of(final String name)
        {
            return switch (name)
            {
                case "1s", "1m", "5m", "15m", "1h", "1d", "1w" -> new Interval(name, CandleInterval.of(name), 1);
                case "3m" -> new Interval(name, CandleInterval.MINUTE, 3);
                case "30m" -> new Interval(name, CandleInterval.QUARTER_HOUR, 2);
                case "2h", "4h", "6h", "8h", "12h" ->
                    new Interval(name, CandleInterval.HOUR, Integer.parseInt(name.replace("h", "")));
                case "3d" -> new Interval(name, CandleInterval.DAY, 3);
                case "1M" -> new Interval(name, CandleInterval.MONTH, 1);
                default -> throw Refusal.error(-1120, "Invalid interval.");
            };
        }

        long seconds()
        {
            return (long)parts * part.seconds();
        }

        long startOf(final long timeSeconds)
        {
            return 1 == parts ? part.startOf(timeSeconds) : timeSeconds - Math.floorMod(timeSeconds, seconds());
        }

        /** The start of the kline after the one that a time lies in. */
        long endOf(final long timeSeconds)
        {
            return startOf(startOf(timeSeconds) + seconds());
        }

        /** Joins candles of the market data gateway, oldest first. */
        List<Kline> join(final Collection<JsonNode> candles)
        {
            return List.copyOf(candles.stream().map(this::kline)
                .collect(Collectors.toMap(Kline::start, kline -> kline, Kline::followedBy, TreeMap::new)).values());
        }

        private Kline kline(final JsonNode candle)
        {
            return new Kline(this, startOf(candle.get("time").asLong()), decimal(candle, "open"),
                decimal(candle, "high"), decimal(candle, "low"), decimal(candle, "close"), decimal(candle, "volume"),
                MarketAnswers.quoteVolume(candle), candle.get("trades").asLong(), Details.of(candle));
        }
    }

    /** Of klines in the order of their time. Only its figures have a meaning. */
    static Kline sum(final Stream<Kline> klines)
    {
        return klines.reduce(NONE, Kline::followedBy);
    }

    private Kline followedBy(final Kline next)
    {
        // A candle without trades only repeats an earlier price.
        if (0 == trades || 0 == next.trades)
        {
            return 0 == trades ? next : this;
        }

        return new Kline(interval, start, open, high.max(next.high), low.min(next.low), next.close,
            volume.add(next.volume), quoteVolume.add(next.quoteVolume), trades + next.trades,
            details.followedBy(next.details));
    }

    private long closeTimeMs()
    {
        return interval.endOf(start) * 1_000 - 1;
    }

    List<Object> row()
    {
        return List.of(start * 1_000, open, high, low, close, volume, closeTimeMs(), quoteVolume, trades,
            details.takerVolume, details.takerQuoteVolume, "0");
    }

    Object event(final String symbol, final boolean isClosed, final long nowMs)
    {
        return object("e", "kline", "E", nowMs, "s", symbol, "k", object(
            "t", start * 1_000, "T", closeTimeMs(), "s", symbol, "i", interval.name,
            "f", details.firstId, "L", details.lastId,
            "o", open, "c", close, "h", high, "l", low, "v", volume, "n", trades, "x", isClosed, "q", quoteVolume,
            "V", details.takerVolume, "Q", details.takerQuoteVolume, "B", "0"));
    }
}

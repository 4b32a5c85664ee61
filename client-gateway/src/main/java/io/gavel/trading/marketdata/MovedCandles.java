package io.gavel.trading.marketdata;

import io.gavel.candle.CandleInterval;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Joins the candles that several shards have of one symbol. */
final class MovedCandles
{
    private static final List<String> PRICES = List.of("open", "high", "low", "close");

    private MovedCandles()
    {
    }

    /** By time. It changes the parts' rows. */
    static NavigableMap<Long, Part.Row> join(final List<Part> oldestFirst, final boolean isAdjusted)
    {
        final NavigableMap<Long, Part.Row> byTime = new TreeMap<>();
        for (final Part part : oldestFirst)
        {
            if (isAdjusted)
            {
                oldestFirst.stream().filter(other -> other != part).flatMap(other -> other.rows("splits"))
                    .forEach(split -> adjust(part, split));
            }
            part.rows("candles").forEach(row -> byTime.merge(row.number("time"), row, MovedCandles::followedBy));
        }
        // A shard that the symbol has left repeats its own last price, and not the venue's.
        JsonNode close = null;
        for (final Part.Row row : byTime.values())
        {
            if (row.number("trades") > 0)
            {
                close = row.fields().get("close");
            }
            else if (null != close)
            {
                for (final String price : PRICES)
                {
                    ((ObjectNode)row.fields()).set(price, close);
                }
            }
        }
        return byTime;
    }

    /** Converts the candles before another shard's split. A part has later ones only where the symbol came back. */
    private static void adjust(final Part part, final Part.Row split)
    {
        final boolean isAllBefore = part.body().get("instrumentId").asInt() < split.number("instrumentId");
        final long splitStart = CandleInterval.of(part.body().get("interval").asString()).startOf(split.number("time"));
        part.rows("candles").filter(row -> isAllBefore || row.number("time") < splitStart).forEach(row ->
        {
            Stream.concat(PRICES.stream(), Stream.of("vwap"))
                .forEach(price -> scale(row, price, split.number("oldShares"), split.number("newShares")));
            scale(row, "volume", split.number("newShares"), split.number("oldShares"));
            scale(row, "takerBuyVolume", split.number("newShares"), split.number("oldShares"));
        });
    }

    private static void scale(final Part.Row row, final String name, final long numerator, final long denominator)
    {
        if (row.fields().hasNonNull(name))
        {
            final BigDecimal value = decimal(row, name);
            put(row, name, value.multiply(BigDecimal.valueOf(numerator))
                .divide(BigDecimal.valueOf(denominator), value.scale(), RoundingMode.HALF_UP));
        }
    }

    private static Part.Row followedBy(final Part.Row older, final Part.Row newer)
    {
        if (0 == older.number("trades") || 0 == newer.number("trades"))
        {
            return 0 == older.number("trades") ? newer : older;
        }
        final BigDecimal volume = decimal(older, "volume").add(decimal(newer, "volume"));
        if (volume.signum() > 0 && older.fields().hasNonNull("vwap") && newer.fields().hasNonNull("vwap"))
        {
            put(newer, "vwap", notional(older).add(notional(newer))
                .divide(volume, decimal(newer, "vwap").scale(), RoundingMode.DOWN));
        }
        put(newer, "volume", volume);
        put(newer, "open", decimal(older, "open"));
        put(newer, "high", decimal(older, "high").max(decimal(newer, "high")));
        put(newer, "low", decimal(older, "low").min(decimal(newer, "low")));
        ((ObjectNode)newer.fields()).put("trades", older.number("trades") + newer.number("trades"));
        if (older.fields().has("value") && newer.fields().has("value"))
        {
            addDetails(older, newer);
        }
        return newer;
    }

    private static void addDetails(final Part.Row older, final Part.Row newer)
    {
        final ObjectNode fields = (ObjectNode)newer.fields();
        put(newer, "value", decimal(older, "value").add(decimal(newer, "value")));
        if (!older.fields().hasNonNull("firstMatchId") || !fields.hasNonNull("firstMatchId"))
        {
            List.of("firstMatchId", "lastMatchId", "takerBuyVolume", "takerBuyValue").forEach(fields::putNull);
            return;
        }
        fields.set("firstMatchId", older.fields().get("firstMatchId"));
        for (final String sum : List.of("takerBuyVolume", "takerBuyValue"))
        {
            put(newer, sum, decimal(older, sum).add(decimal(newer, sum)));
        }
    }

    private static BigDecimal notional(final Part.Row candle)
    {
        return decimal(candle, "vwap").multiply(decimal(candle, "volume"));
    }

    private static BigDecimal decimal(final Part.Row row, final String name)
    {
        return new BigDecimal(row.fields().get(name).asString());
    }

    private static void put(final Part.Row row, final String name, final BigDecimal value)
    {
        ((ObjectNode)row.fields()).put(name, value.toPlainString());
    }
}

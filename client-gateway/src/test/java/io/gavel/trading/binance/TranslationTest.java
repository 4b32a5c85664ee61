package io.gavel.trading.binance;

import io.gavel.http.ApiException;
import io.gavel.trading.http.TradingJson;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** What a young venue cannot show the clients. */
class TranslationTest
{
    @Test
    void shouldKeepOrderIdsWithinWhatJavaScriptCounts()
    {
        final long lastSlot = (1 << 24) - 1;
        final long young = (1L << 21) - 1 << 32 | lastSlot;
        assertEquals(young, Wire.foldOrderId(young));
        for (final long generation : new long[]{1 << 21, 123_456_789, (1 << 29) - 1})
        {
            final long id = generation << 32 | lastSlot;
            assertEquals(id, Wire.foldOrderId((long)(double)Wire.foldOrderId(id)));
        }
    }

    @Test
    void shouldJoinCandlesWithoutThePriceOfAnEmptyOne()
    {
        final List<Kline> klines = Kline.Interval.of("3m").join(
            List.of(candle(180, 1, 0), candle(240, 7, 2), candle(300, 5, 1), candle(360, 5, 0)));

        assertEquals(
            "[[180000, 7, 7, 5, 5, 3, 359999, 19, 3, 0, 0, 0], [360000, 5, 5, 5, 5, 0, 539999, 0, 0, 0, 0, 0]]",
            klines.stream().map(Kline::row).toList().toString());
    }

    @Test
    void shouldWeighEachClientAndMinuteApart() throws IOException
    {
        final Weights weights = new Weights(1);
        final InetAddress one = InetAddress.getByName("10.0.0.1");
        weights.requireWithinLimit(weights.add(one, 60, 0), 0);
        assertThrows(ApiException.class, () -> weights.requireWithinLimit(weights.add(one, 1, 59_999), 59_999));
        assertEquals(1, weights.add(InetAddress.getByName("10.0.0.2"), 1, 59_999));
        assertEquals(1, weights.add(one, 1, 60_000));
    }

    private static JsonNode candle(final long time, final int price, final int trades)
    {
        return TradingJson.MAPPER.valueToTree(Map.of("time", time, "open", price, "high", price, "low", price,
            "close", price, "vwap", price, "volume", trades, "trades", trades));
    }
}

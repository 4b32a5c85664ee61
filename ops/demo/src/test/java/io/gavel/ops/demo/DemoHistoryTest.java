package io.gavel.ops.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.gateway.book.Trade;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DemoHistoryTest
{
    private static final long END_NS = TimeUnit.DAYS.toNanos(20_000);

    @Test
    void shouldEndAtThePricesWhereTheTradersBegin()
    {
        final Map<Integer, List<Trade>> history = DemoHistory.until(END_NS, 2, new SplittableRandom(1));
        assertEquals(history, DemoHistory.until(END_NS, 2, new SplittableRandom(1)));

        final DemoMarket market = new DemoMarket(2, new SplittableRandom(2));
        history.forEach((instrumentId, trades) ->
        {
            assertEquals(trades.stream().sorted(Comparator.comparingLong(Trade::timeNs)).toList(), trades);
            assertEquals(trades.stream().sorted(Comparator.comparingLong(Trade::matchId)).toList(), trades);
            final Trade last = trades.get(trades.size() - 1);
            assertTrue(last.matchId() < 0 && last.timeNs() <= END_NS, last.toString());
            assertEquals(1, (double)last.priceTicks() / market.fairTicks(instrumentId - 1, 0), 0.01);
            assertTrue(trades.get(0).timeNs() < END_NS - TimeUnit.DAYS.toNanos(360));
        });
    }
}

package io.gavel.ops.demo;

import io.gavel.gateway.book.Trade;
import io.gavel.schema.Side;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Trades from before the demo's venue began, for its charts. They are made up: the walk that the simulated traders
 * follow, told backwards from the prices at which they begin. The venue knows nothing of them, and their match ids are
 * below 0. The older they are, the fewer there are.
 */
final class DemoHistory
{
    private static final long LONGEST_NS = TimeUnit.DAYS.toNanos(365);
    private static final long GAP_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long AGE_PER_GAP = 600;
    private static final double DAILY_MOVE = 0.012;
    private static final int LOTS_PER_SECOND = 1_000;

    private DemoHistory()
    {
    }

    /**
     * A year of trades.
     *
     * @param symbols as many instruments as the demo has.
     * @param endNs   when the last trades were: nanoseconds since 1970.
     * @return oldest first, by the number of the instrument, from 1.
     */
    static Map<Integer, List<Trade>> until(final long endNs, final int symbols, final SplittableRandom random)
    {
        final DemoMarket market = new DemoMarket(symbols, random.split());
        final double[] drift = new double[symbols];
        final Map<Integer, Deque<Trade>> trades = new HashMap<>();
        long matchId = 0;
        long gapNs;
        for (long ageNs = 0; ageNs < LONGEST_NS; ageNs += gapNs)
        {
            gapNs = Math.max(GAP_NS, ageNs / AGE_PER_GAP);
            for (int i = 0; i < symbols; i++)
            {
                drift[i] += DAILY_MOVE * random.nextGaussian() * Math.sqrt((double)gapNs / TimeUnit.DAYS.toNanos(1));
                final long fair = Math.round(market.fairTicks(i, ageNs) * Math.exp(drift[i]));
                final Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
                final long half = 1 + fair / 8_000;
                // One trade stands for all that its time would have had.
                final long lots = 1 + random.nextLong(LOTS_PER_SECOND * TimeUnit.NANOSECONDS.toSeconds(gapNs));
                trades.computeIfAbsent(i + 1, id -> new ArrayDeque<>()).addFirst(new Trade(
                    --matchId, Side.BUY == side ? fair + half : fair - half, lots, side,
                    endNs - ageNs - random.nextLong(gapNs)));
            }
        }
        final Map<Integer, List<Trade>> result = new HashMap<>();
        trades.forEach((instrumentId, all) -> result.put(instrumentId, List.copyOf(all)));
        return result;
    }
}

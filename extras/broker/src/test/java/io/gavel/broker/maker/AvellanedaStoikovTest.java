package io.gavel.broker.maker;

import io.gavel.schema.Side;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.Arrays;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The paper's simulation: mid 100, T 1, step 0.005, sigma 2, gamma 0.1, k 1.5, A 140. */
class AvellanedaStoikovTest implements Strategy.Quotes
{
    private static final double TICKS_PER_UNIT = 10_000;
    private static final int STEPS = 200;
    private static final double STEP = 0.005;
    private static final int RUNS = 10_000;
    private static final int PAPERS_RUNS = 1_000;

    private long bidTicks;
    private long askTicks;

    @Override
    public void set(final Side side, final long priceTicks, final long lots)
    {
        bidTicks = side == Side.BUY ? priceTicks : bidTicks;
        askTicks = side == Side.SELL ? priceTicks : askTicks;
    }

    @Test
    void shouldReproduceThePapersFigures()
    {
        final Strategy strategy = new AvellanedaStoikov(
            0.1 / TICKS_PER_UNIT, 2 * TICKS_PER_UNIT, 1.5 / TICKS_PER_UNIT, Duration.ofSeconds(1), 1);
        final Random random = new Random(1);
        final double[] profits = new double[RUNS];
        final double[] inventories = new double[RUNS];
        for (int run = 0; run < RUNS; run++)
        {
            final Situation now = new Situation();
            profits[run] = profit(strategy, now, random);
            inventories[run] = now.inventoryLots;
        }

        System.out.printf("profit %.2f, deviation %.2f, inventory deviation %.2f%n",
            mean(profits), deviation(profits), deviation(inventories));
        // Three standard errors of the difference of the two samples. That of a deviation is 1/sqrt(2) of a mean's.
        final double error = 3 * Math.sqrt(1.0 / PAPERS_RUNS + 1.0 / RUNS);
        assertEquals(65.0, mean(profits), 6.6 * error);
        assertEquals(6.6, deviation(profits), 6.6 * error / Math.sqrt(2));
        assertEquals(2.9, deviation(inventories), 2.9 * error / Math.sqrt(2));
    }

    @Test
    void shouldRefuseParametersThatGiveNoSpread()
    {
        final Duration horizon = Duration.ofSeconds(1);
        assertEquals("k 0: expected 0.000001 to 1000", assertThrows(IllegalArgumentException.class,
            () -> new AvellanedaStoikov(1, 1, 0, horizon, 1)).getMessage());
        assertThrows(IllegalArgumentException.class, () -> new AvellanedaStoikov(0, 1, 1, horizon, 1));
        assertThrows(IllegalArgumentException.class, () -> new AvellanedaStoikov(1, Double.NaN, 1, horizon, 1));
        assertThrows(IllegalArgumentException.class, () -> new AvellanedaStoikov(1, 1, 1, Duration.ZERO, 1));
    }

    private double profit(final Strategy strategy, final Situation now, final Random random)
    {
        double mid = 100;
        double cash = 0;
        for (int step = 0; step < STEPS; step++)
        {
            now.bidTicks = Math.round(mid * TICKS_PER_UNIT);
            now.askTicks = now.bidTicks;
            now.elapsedNs = Math.round(step * STEP * 1e9);
            strategy.quote(now, this);
            if (isFilled(mid - bidTicks / TICKS_PER_UNIT, random))
            {
                now.inventoryLots++;
                cash -= bidTicks / TICKS_PER_UNIT;
            }
            if (isFilled(askTicks / TICKS_PER_UNIT - mid, random))
            {
                now.inventoryLots--;
                cash += askTicks / TICKS_PER_UNIT;
            }
            mid += (random.nextBoolean() ? 2 : -2) * Math.sqrt(STEP);
        }
        return cash + now.inventoryLots * mid;
    }

    private static boolean isFilled(final double distance, final Random random)
    {
        return random.nextDouble() < 140 * Math.exp(-1.5 * distance) * STEP;
    }

    private static double mean(final double[] values)
    {
        return Arrays.stream(values).average().orElseThrow();
    }

    private static double deviation(final double[] values)
    {
        final double mean = mean(values);
        return Math.sqrt(Arrays.stream(values).map(value -> Math.pow(value - mean, 2)).sum() / (values.length - 1));
    }
}

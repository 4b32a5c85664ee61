package io.gavel.reporter.compliance;

import io.gavel.reporter.report.Query;

import java.util.concurrent.TimeUnit;

/**
 * From where on conduct is an alarm. Each is a name of the query.
 *
 * @param selfTrades        trades with oneself in an instrument and day.
 * @param layeringSize      how many usual orders the withdrawn ones add up to.
 * @param layeringImbalance how many times what the participant showed and traded on the other side.
 * @param layeringNs        how long before a trade they were placed, and how soon after it withdrawn.
 * @param closeNs           how long before a close trades count.
 * @param closePercent      the participant's share of their volume.
 * @param closeBps          how far the price moved its way.
 * @param countRatio        the highest ratio of orders to trades that is no alarm.
 * @param volumeRatio       the same by volume.
 */
record Thresholds(
    long selfTrades,
    long layeringSize,
    long layeringImbalance,
    long layeringNs,
    long closeNs,
    long closePercent,
    long closeBps,
    long countRatio,
    long volumeRatio)
{
    static final int BPS = 10_000;
    static final int PERCENT = 100;

    private static final long FACTOR_MAX = 1_000;
    private static final long COUNT_MAX = 1_000_000_000;

    static Thresholds of(final Query query)
    {
        return new Thresholds(
            read(query, "selfTrades", 1, COUNT_MAX),
            read(query, "layeringSize", 10, FACTOR_MAX),
            read(query, "layeringImbalance", 5, FACTOR_MAX),
            TimeUnit.SECONDS.toNanos(read(query, "layeringSeconds", 30, TimeUnit.HOURS.toSeconds(1))),
            TimeUnit.MINUTES.toNanos(read(query, "closeMinutes", 5, TimeUnit.DAYS.toMinutes(1))),
            read(query, "closePercent", 50, PERCENT),
            read(query, "closeBps", 100, BPS),
            read(query, "countRatio", 500, COUNT_MAX),
            read(query, "volumeRatio", 10_000, COUNT_MAX));
    }

    private static long read(final Query query, final String name, final long byDefault, final long max)
    {
        return query.read(name, "a whole number from 1 to " + max,
            text -> Long.parseLong(text) >= 1 && Long.parseLong(text) <= max ? Long.valueOf(text) : null)
            .orElse(byDefault);
    }
}

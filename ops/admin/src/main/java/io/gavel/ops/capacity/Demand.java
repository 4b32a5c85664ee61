package io.gavel.ops.capacity;

import java.time.Duration;

/**
 * What a venue is to carry.
 *
 * @param ordersPerDay new orders, replaces and cancels together.
 * @param tradingDay   in which they come.
 * @param keep         for how long events are kept.
 * @param positions    pairs of an account and an instrument that it holds or trades in a day.
 * @param randomIds    client order ids that do not count up and are kept at one time.
 * @param connections  of the SDK, those of gateways included.
 */
public record Demand(
    long ordersPerDay, Duration tradingDay, int symbols, int users, Duration keep, long openOrders, long positions,
    long randomIds, int connections)
{
    /** Of the orders, those that use a client order id, and those that make a trade: as in the benchmarks' mix. */
    static final double IDS_PER_ORDER = 0.45;
    static final double TRADES_PER_ORDER = 0.1;

    private static final int PEAK_FACTOR = 5;

    public double ordersPerSecond()
    {
        return (double)ordersPerDay / tradingDay.toSeconds();
    }

    /** At the open and the close. */
    public double peakOrdersPerSecond()
    {
        return PEAK_FACTOR * ordersPerSecond();
    }

    /** What one of so many shards carries if the instruments divide it evenly. Users and connections are on each. */
    public Demand ofShard(final int shards)
    {
        return new Demand(share(ordersPerDay, shards), tradingDay, (int)share(symbols, shards), users, keep,
            share(openOrders, shards), share(positions, shards), share(randomIds, shards), connections);
    }

    private static long share(final long whole, final int shards)
    {
        return (whole + shards - 1) / shards;
    }

    double keepDays()
    {
        return keep.toSeconds() / (double)Duration.ofDays(1).toSeconds();
    }

    double tradesPerDay()
    {
        return ordersPerDay * TRADES_PER_ORDER;
    }
}

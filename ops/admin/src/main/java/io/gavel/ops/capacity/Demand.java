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
 * @param paymentsPerDay deposits and withdrawals together.
 */
public record Demand(
    long ordersPerDay, Duration tradingDay, int symbols, int users, Duration keep, long openOrders, long positions,
    long randomIds, int connections, long paymentsPerDay)
{
    /** Of the orders, those that use a client order id, and those that make a trade: as in the benchmarks' mix. */
    static final double IDS_PER_ORDER = 0.45;
    public static final double TRADES_PER_ORDER = 0.1;
    /** So many users are taken to trade as members do. */
    static final int BUSY_USERS_MAX = 65_536;

    private static final int CUSTOMERS_PER_STREAM = 10;
    private static final int PEAK_FACTOR = 5;

    /** Without payments. */
    public Demand(
        final long ordersPerDay, final Duration tradingDay, final int symbols, final int users, final Duration keep,
        final long openOrders, final long positions, final long randomIds, final int connections)
    {
        this(ordersPerDay, tradingDay, symbols, users, keep, openOrders, positions, randomIds, connections, 0);
    }

    /** The users who are taken to be retail customers: they have a key and no password, and trade little. */
    public long customers()
    {
        return Math.max(0, users - BUSY_USERS_MAX);
    }

    /** Those who have a stream open at one time. */
    long onlineUsers()
    {
        return users - customers() + customers() / CUSTOMERS_PER_STREAM;
    }

    public double ordersPerSecond()
    {
        return (double)ordersPerDay / tradingDay.toSeconds();
    }

    /** At the open and the close. */
    public double peakOrdersPerSecond()
    {
        return PEAK_FACTOR * ordersPerSecond();
    }

    /** What shard 0 carries if the instruments divide it evenly. It has all users, connections and payments. */
    public Demand ofShard(final int shards)
    {
        return new Demand(share(ordersPerDay, shards), tradingDay, (int)share(symbols, shards), users, keep,
            share(openOrders, shards), share(positions, shards), share(randomIds, shards), connections, paymentsPerDay);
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

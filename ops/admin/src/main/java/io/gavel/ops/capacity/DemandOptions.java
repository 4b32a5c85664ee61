package io.gavel.ops.capacity;

import io.gavel.engine.rule.Limits;
import io.gavel.ops.cli.Output;
import picocli.CommandLine.Option;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;

/** The flags by which {@code plan} and {@code init} are told the size of a venue. */
public final class DemandOptions
{
    private static final long ORDERS_PER_DAY_MAX = 100_000_000_000L;
    private static final int HOLDINGS = 10;
    private static final int OPEN_ORDERS_PER_USER = 20;
    private static final int OPEN_ORDERS_PER_SYMBOL = 200;
    private static final int CUSTOMERS_PER_OPEN_ORDER = 5;
    private static final int DAYS_PER_PAYMENT = 30;
    private static final int PAYMENTS_PER_DAY_MAX = 100_000_000;
    private static final int CONNECTIONS_MAX = 200;
    private static final int OWN_CONNECTIONS = 16;

    @Option(names = "--orders-per-day", paramLabel = "COUNT",
        description = "New orders, replaces and cancels together, such as 250000 or 1e9 (default: 1e6).")
    private BigDecimal ordersPerDay;

    @Option(names = "--symbols", paramLabel = "COUNT", description = "Instruments (default: 100).")
    private BigDecimal symbols;

    @Option(names = "--users", paramLabel = "COUNT",
        description = "Participants, each with an account (default: 1000).")
    private BigDecimal users;

    @Option(names = "--keep", paramLabel = "DURATION", description = "How long events and trades stay (default: 30d).")
    private Duration keep;

    @Option(names = "--trading-day", paramLabel = "DURATION",
        description = "The time in which a day's orders come, such as 24h (default: 390m).")
    private Duration tradingDay;

    @Option(names = "--open-orders", paramLabel = "COUNT",
        description = "Open orders at one time (default: 200 for each instrument, 20 for each of the first 65,536 " +
            "users, and one for every five further users).")
    private BigDecimal openOrders;

    @Option(names = "--random-ids", paramLabel = "PERCENT",
        description = "Orders whose client order ids do not count up, such as UUIDs (default: 10).")
    private BigDecimal randomIdsPercent;

    @Option(names = "--payments-per-day", paramLabel = "COUNT",
        description = "Deposits and withdrawals together (default: one for every 30 users).")
    private BigDecimal paymentsPerDay;

    /** Whether any of the flags was given. */
    public boolean isGiven()
    {
        return Stream.of(ordersPerDay, symbols, users, keep, tradingDay, openOrders, randomIdsPercent, paymentsPerDay)
            .anyMatch(Objects::nonNull);
    }

    /** Refuses flags that are out of range. */
    public Demand demand(final Output output)
    {
        final long orders =
            ordersPerDay == null ? 1_000_000 : whole(output, "--orders-per-day", ordersPerDay, 1, ORDERS_PER_DAY_MAX);
        final int symbolCount = inRange(output, "--symbols", symbols, 100, 1, Limits.INSTRUMENTS_MAX);
        final int userCount = inRange(output, "--users", users, 1_000, 1, Limits.CUSTOMERS_MAX - Limits.STAFF_RESERVE);
        final int busy = Math.min(userCount, Demand.BUSY_USERS_MAX);
        final int customers = userCount - busy;
        final int usualOpen =
            OPEN_ORDERS_PER_USER * busy + customers / CUSTOMERS_PER_OPEN_ORDER + OPEN_ORDERS_PER_SYMBOL * symbolCount;
        final int open =
            inRange(output, "--open-orders", openOrders, Math.min(usualOpen, Limits.ORDERS_MAX), 1, Limits.ORDERS_MAX);
        final int payments = inRange(
            output, "--payments-per-day", paymentsPerDay, userCount / DAYS_PER_PAYMENT, 0, PAYMENTS_PER_DAY_MAX);
        final int percent = inRange(output, "--random-ids", randomIdsPercent, 10, 0, 100);
        final Duration day = Objects.requireNonNullElse(tradingDay, Duration.ofMinutes(390));
        final Duration kept = Objects.requireNonNullElse(keep, Duration.ofDays(30));
        output.checkRange("--trading-day, in minutes,", day.toMinutes(), 1, Duration.ofDays(1).toMinutes());
        output.checkRange("--keep, in hours,", kept.toHours(), 1, Duration.ofDays(36_500).toHours());
        return new Demand(orders, day, symbolCount, userCount, kept, open,
            (long)busy * Math.min(HOLDINGS, symbolCount) + customers,
            (long)((double)orders * Demand.IDS_PER_ORDER * percent / 100),
            Math.min(CONNECTIONS_MAX, userCount) + OWN_CONNECTIONS, payments);
    }

    private static int inRange(final Output output, final String option, final BigDecimal given, final int absent,
        final int min, final int max)
    {
        return given == null ? absent : (int)whole(output, option, given, min, max);
    }

    private static long whole(
        final Output output, final String option, final BigDecimal given, final long min, final long max)
    {
        final boolean isInRange =
            given.compareTo(BigDecimal.valueOf(min)) >= 0 && given.compareTo(BigDecimal.valueOf(max)) <= 0;
        output.checkValue(option, given, isInRange && given.stripTrailingZeros().scale() <= 0,
            "a whole number from " + min + " to " + max);
        return given.longValueExact();
    }
}

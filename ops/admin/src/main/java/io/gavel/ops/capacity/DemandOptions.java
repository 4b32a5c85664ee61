package io.gavel.ops.capacity;

import io.gavel.engine.Limits;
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
    private Integer symbols;

    @Option(names = "--users", paramLabel = "COUNT",
        description = "Participants, each with an account (default: 1000).")
    private Integer users;

    @Option(names = "--keep", paramLabel = "DURATION", description = "How long events and trades stay (default: 30d).")
    private Duration keep;

    @Option(names = "--trading-day", paramLabel = "DURATION",
        description = "The time in which a day's orders come, such as 24h (default: 390m).")
    private Duration tradingDay;

    @Option(names = "--open-orders", paramLabel = "COUNT",
        description = "Open orders at one time (default: 200 for each instrument, 20 for each of the first 65,536 " +
            "users, and one for every five further users).")
    private Integer openOrders;

    @Option(names = "--random-ids", paramLabel = "PERCENT",
        description = "Orders whose client order ids do not count up, such as UUIDs (default: 10).")
    private Integer randomIdsPercent;

    @Option(names = "--payments-per-day", paramLabel = "COUNT",
        description = "Deposits and withdrawals together (default: one for every 30 users).")
    private Integer paymentsPerDay;

    /** Whether any of the flags was given. */
    public boolean isGiven()
    {
        return Stream.of(ordersPerDay, symbols, users, keep, tradingDay, openOrders, randomIdsPercent, paymentsPerDay)
            .anyMatch(Objects::nonNull);
    }

    /** Refuses flags that are out of range. */
    public Demand demand(final Output output)
    {
        final BigDecimal given = Objects.requireNonNullElse(ordersPerDay, BigDecimal.valueOf(1_000_000));
        if (given.compareTo(BigDecimal.ONE) < 0 || given.compareTo(BigDecimal.valueOf(ORDERS_PER_DAY_MAX)) > 0 ||
            given.stripTrailingZeros().scale() > 0)
        {
            throw output.wrongArgument("--orders-per-day " + given + ": expected a whole number from 1 to 1e11");
        }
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
        return new Demand(given.longValueExact(), day, symbolCount, userCount, kept, open,
            (long)busy * Math.min(HOLDINGS, symbolCount) + customers,
            (long)(given.doubleValue() * Demand.IDS_PER_ORDER * percent / 100),
            Math.min(CONNECTIONS_MAX, userCount) + OWN_CONNECTIONS, payments);
    }

    private static int inRange(
        final Output output, final String option, final Integer given, final int absent, final int min, final int max)
    {
        final int value = Objects.requireNonNullElse(given, absent);
        output.checkRange(option, value, min, max);
        return value;
    }
}

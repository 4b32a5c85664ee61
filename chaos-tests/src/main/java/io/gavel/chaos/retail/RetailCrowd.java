package io.gavel.chaos.retail;

import io.gavel.chaos.check.Violations;
import io.gavel.client.Account;
import io.gavel.ops.remote.Patience;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A thousand customers of the retail broker, on a few threads. */
public final class RetailCrowd implements AutoCloseable
{
    /** A test takes fewer, as it is to start quickly. */
    public static final int CUSTOMERS = Boolean.getBoolean("tests.quick.start") ? 100 : 1_000;

    private static final int THREADS = 20;
    private static final Duration PATIENCE = Duration.ofSeconds(120);

    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    private final AtomicLong answers = new AtomicLong();
    private final RetailApi api;
    private final List<RetailCustomer> customers;
    private List<Future<Void>> trading = List.of();
    private volatile boolean isResting;

    private interface Step
    {
        void run(RetailCustomer customer) throws InterruptedException;
    }

    /** Customers whom the broker does not know yet. */
    public RetailCrowd(final RetailApi api, final SplittableRandom random)
    {
        this.api = api;
        customers = IntStream.range(0, CUSTOMERS)
            .mapToObj(i -> new RetailCustomer(api, "customer" + i, random.split())).toList();
    }

    /** What all customers deposit. */
    public static Map<String, BigDecimal> funds()
    {
        return RetailCustomer.DEPOSITS.entrySet().stream().collect(
            Collectors.toMap(Map.Entry::getKey, each -> each.getValue().multiply(BigDecimal.valueOf(CUSTOMERS))));
    }

    /** Opens their accounts, and returns once they begin to trade. */
    public void begin(final String staffSecret) throws InterruptedException, ExecutionException
    {
        await(start(customer -> customer.open(staffSecret), false));
        trading = start(customer ->
        {
            if (!isResting)
            {
                customer.trade();
                answers.incrementAndGet();
            }
        }, true);
    }

    /** Waits until so many more orders are answered, and fails where a customer has. */
    public void awaitAnswers(final int more) throws InterruptedException, ExecutionException
    {
        final long target = answers.get() + more;
        new Patience(PATIENCE, 5).await(() -> answers.get() >= target || trading.stream().anyMatch(Future::isDone),
            () -> new IllegalStateException("the customers got no " + more + " answers in " + PATIENCE.toSeconds() +
                " s"));
        await(trading.stream().filter(Future::isDone).toList());
    }

    /** Ends the trading, cancels what is open, and checks each customer's account. */
    public Violations rest() throws InterruptedException, ExecutionException
    {
        isResting = true;
        await(trading);
        await(start(RetailCustomer::cancel, false));
        // It is never renewed, so the threads only read it.
        final Patience patience = new Patience(PATIENCE, 50);
        await(start(customer -> customer.check(patience), false));
        final Violations violations = new Violations();
        customers.forEach(customer -> violations.addAll(customer.violations));
        return violations;
    }

    /** After {@link #rest}: the customers' balances must add up to the account at the venue, which holds nothing. */
    public void checkSums(final Account omnibus, final Violations violations)
    {
        for (final String asset : RetailCustomer.DEPOSITS.keySet())
        {
            final BigDecimal sum = customers.stream().map(each -> each.balances.getOrDefault(asset, BigDecimal.ZERO))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
            final Account.Balance there = omnibus.balance(asset);
            violations.check(sum.compareTo(there.balance()) == 0 && there.held().signum() == 0,
                Violations.Kind.DIVERGED, "the customers have " + sum + " " + asset + ", and the venue has " + there);
        }
    }

    /** After {@link #rest}: of how many trades the customers were told. */
    public int fills()
    {
        return sum(customer -> customer.fills);
    }

    /** After {@link #rest}: how many dividends the customers got. */
    public int dividends()
    {
        return sum(customer -> customer.dividends);
    }

    /** After {@link #rest}: what they did, for a person. */
    public String summary()
    {
        return CUSTOMERS + " customers: " + sum(RetailCustomer::orders) + " orders, " + fills() + " fills, " +
            dividends() + " dividends, " + sum(customer -> customer.refusals) + " refused for lack of funds, " +
            api.retries() + " retries";
    }

    private int sum(final ToIntFunction<RetailCustomer> count)
    {
        return customers.stream().mapToInt(count).sum();
    }

    /** Has each thread take its customers through a step: once, or until they rest. */
    private List<Future<Void>> start(final Step step, final boolean isRepeated)
    {
        return IntStream.range(0, THREADS).mapToObj(first -> threads.<Void>submit(() ->
        {
            do
            {
                for (int i = first; i < CUSTOMERS; i += THREADS)
                {
                    step.run(customers.get(i));
                }
            }
            while (isRepeated && !isResting);
            return null;
        })).toList();
    }

    private static void await(final List<Future<Void>> steps) throws InterruptedException, ExecutionException
    {
        for (final Future<Void> step : steps)
        {
            step.get();
        }
    }

    @Override
    public void close()
    {
        threads.shutdownNow();
    }
}

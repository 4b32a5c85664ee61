package io.gavel.broker;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A retail broker. */
public final class Broker implements AutoCloseable
{
    public static final int PAGE_MAX = 1000;

    private Broker()
    {
    }

    public static Broker start(final BrokerSettings settings)
    {
        return new Broker();
    }

    public CompletableFuture<Customer> openCustomer(final String key, final String name, final String passwordHash)
    {
        throw new UnsupportedOperationException();
    }

    public CompletableFuture<Entry> deposit(
        final long customerId, final String key, final String asset, final BigDecimal amount)
    {
        throw new UnsupportedOperationException();
    }

    public CompletableFuture<Entry> withdraw(
        final long customerId, final String key, final String asset, final BigDecimal amount)
    {
        throw new UnsupportedOperationException();
    }

    public CompletableFuture<Order> place(final long customerId, final String key, final OrderRequest request)
    {
        throw new UnsupportedOperationException();
    }

    public CompletableFuture<Order> cancel(final long customerId, final String key, final long orderId)
    {
        throw new UnsupportedOperationException();
    }

    public Optional<Customer> customer(final String name)
    {
        throw new UnsupportedOperationException();
    }

    public List<Balance> balances(final long account)
    {
        throw new UnsupportedOperationException();
    }

    public Optional<Order> order(final long customerId, final long orderId)
    {
        throw new UnsupportedOperationException();
    }

    public List<Child> children(final long customerId, final long orderId)
    {
        throw new UnsupportedOperationException();
    }

    public List<Order> orders(final long customerId, final boolean isOpenOnly, final long beforeId, final int limit)
    {
        throw new UnsupportedOperationException();
    }

    public List<Entry> entries(final long account, final long beforeId, final int limit)
    {
        throw new UnsupportedOperationException();
    }

    public List<Notification> notifications(final long customerId, final long beforeId, final int limit)
    {
        throw new UnsupportedOperationException();
    }

    public List<Incident> incidents(final long beforeId, final int limit)
    {
        throw new UnsupportedOperationException();
    }

    public List<Instrument> instruments()
    {
        throw new UnsupportedOperationException();
    }

    public Map<String, BigDecimal> omnibus(final String venue)
    {
        throw new UnsupportedOperationException();
    }

    public List<Entry> venueEntries(final String venue, final long afterExecId, final int limit)
    {
        throw new UnsupportedOperationException();
    }

    public boolean isReady()
    {
        return false;
    }

    public boolean isLeader()
    {
        return false;
    }

    public Map<String, String> venueStates()
    {
        throw new UnsupportedOperationException();
    }

    @Override
    public void close()
    {
    }
}

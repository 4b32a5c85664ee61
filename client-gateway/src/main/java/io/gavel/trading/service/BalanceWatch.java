package io.gavel.trading.service;

import io.gavel.client.BackPressureException;
import io.gavel.client.GavelClient;
import io.gavel.client.OutOfReachException;
import io.gavel.trading.records.Attributed;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.Movement;
import io.gavel.trading.records.PaymentUpdate;
import io.gavel.trading.records.Update;
import io.gavel.trading.records.Updates;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Hands updates on, and asks for the accounts that they changed: only the venue knows what is held. */
final class BalanceWatch implements Updates.PartiesListener
{
    private static final Executor SOON = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS, Runnable::run);

    private final GavelClient trader;
    private final AccountListener listener;
    private final Set<Long> changed = new LinkedHashSet<>();
    private boolean isAsking;
    private volatile boolean isClosed;
    // Balances wait for its end, while the reports go on.
    private volatile OutOfReachException outage;

    BalanceWatch(final GavelClient trader, final AccountListener listener)
    {
        this.trader = trader;
        this.listener = listener;
    }

    @Override
    public void onUpdates(final List<Update> updates, final Function<Execution, Attributed> attribution)
    {
        listener.onUpdates(updates, attribution);
        for (final Update update : updates)
        {
            if (update instanceof Movement movement)
            {
                onChange(movement.accountId());
            }
            else if (update instanceof Execution execution && !execution.report().isRejected())
            {
                onChange(execution.report().accountId());
            }
        }
    }

    // A withdrawal's request and its end change what is held.
    @Override
    public void onPayment(final PaymentUpdate update)
    {
        listener.onPayment(update);
        onChange(update.payment().accountId());
    }

    synchronized void onChange(final long accountId)
    {
        changed.add(accountId);
        if (!isAsking)
        {
            isAsking = true;
            SOON.execute(this::askNext);
        }
    }

    private synchronized void askNext()
    {
        isAsking = !isClosed && !changed.isEmpty();
        if (isAsking && !(listener.isReady() && (outage == null || outage.isOver()) && ask(changed.iterator().next())))
        {
            SOON.execute(this::askNext);
        }
    }

    /** False where too many questions wait already. */
    private boolean ask(final long accountId)
    {
        try
        {
            trader.account(accountId).thenAccept(listener::onBalances).whenComplete((told, failure) ->
            {
                if (failure == null)
                {
                    SOON.execute(this::askNext);
                }
                else if (failure.getCause() instanceof OutOfReachException e)
                {
                    outage = e;
                    SOON.execute(() -> onChange(accountId));
                    SOON.execute(this::askNext);
                }
                else
                {
                    listener.onFailure(failure);
                }
            });
            return changed.remove(accountId);
        }
        catch (final BackPressureException e)
        {
            return false;
        }
    }

    @Override
    public boolean isReady()
    {
        return listener.isReady();
    }

    @Override
    public void onFailure(final Throwable failure)
    {
        listener.onFailure(failure);
    }

    void close()
    {
        isClosed = true;
    }
}

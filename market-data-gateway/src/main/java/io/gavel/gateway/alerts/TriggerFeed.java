package io.gavel.gateway.alerts;

import io.gavel.database.DatabaseException;
import io.gavel.http.ApiException;
import io.gavel.notifier.Store;
import io.gavel.process.Threads;
import io.gavel.threads.VitalThreads;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import static java.util.concurrent.CompletableFuture.failedFuture;

/** Tells this gateway's clients of the triggers that any gateway has stored. It asks only while it has clients. */
final class TriggerFeed implements AutoCloseable
{
    private static final Logger LOGGER = System.getLogger(TriggerFeed.class.getName());
    private static final long POLL_MS = 20;
    private static final int AT_ONCE = 2_000;
    private static final int WAITING_MAX = 1 << 14;

    private final Store store;
    private final Subscribers subscribers = new Subscribers();
    private final Semaphore room = new Semaphore(WAITING_MAX);
    private final ScheduledExecutorService thread =
        Executors.newSingleThreadScheduledExecutor(Threads.daemons("alerts-triggers"));
    private AlertTables tables;
    // Invariant: each client has had its triggers up to this one.
    private long toldId;
    private boolean hasFailed;

    TriggerFeed(final Store store)
    {
        this.store = store;
        VitalThreads.repeat(thread, this::poll, POLL_MS, POLL_MS, TimeUnit.MILLISECONDS);
    }

    private void poll()
    {
        try
        {
            if (!subscribers.isEmpty())
            {
                tell();
            }
        }
        catch (final RuntimeException e)
        {
            hasFailed = true;
            // The store tells of its database.
            LOGGER.log(e instanceof DatabaseException ? Level.DEBUG : Level.ERROR,
                "alerts: triggers behind " + toldId + " wait", e);
        }
    }

    private void tell()
    {
        if (hasFailed)
        {
            // A gateway of release 0.3.0 gives out the ids of lost commits again.
            toldId = Math.min(toldId, store.run(tables::head).orElseThrow().triggerId());
            hasFailed = false;
        }
        List<Trigger> page;
        do
        {
            page = store.run(sql -> tables.triggers(sql, toldId, AT_ONCE, "true"));
            page.forEach(subscribers::tell);
            toldId = page.isEmpty() ? toldId : page.get(page.size() - 1).id();
        }
        while (AT_ONCE == page.size());
    }

    CompletableFuture<Void> subscribe(
        final AlertTables of, final String user, final long afterId, final Consumer<byte[]> client)
    {
        if (!room.tryAcquire())
        {
            return failedFuture(Refusals.overloaded());
        }
        return CompletableFuture.runAsync(() ->
        {
            room.release();
            tables = of;
            try
            {
                // The client may come from a gateway that has told it more than this one has read.
                if (subscribers.isEmpty())
                {
                    toldId = store.run(tables::head).orElseThrow().triggerId();
                }
                else
                {
                    tell();
                }
                subscribers.add(user, client, afterId, afterId < 0 ? List.of() : store.run(sql ->
                    tables.triggers(sql, afterId, AlertDesk.MISSED_MAX + 1, "owner = ? AND id <= ?", user, toldId)),
                    toldId);
            }
            catch (final DatabaseException e)
            {
                throw new ApiException(
                    503, Refusals.UNAVAILABLE, "the database of the alerts does not answer: subscribe again later");
            }
        }, thread);
    }

    /** After a subscription that still waits. */
    void unsubscribe(final String user, final Consumer<byte[]> client)
    {
        if (!thread.isShutdown())
        {
            thread.execute(() -> subscribers.remove(user, client));
        }
    }

    @Override
    public void close()
    {
        thread.shutdownNow();
    }
}

package io.gavel.ops.demo;

import io.gavel.client.BackPressureException;
import io.gavel.client.GavelClient;
import io.gavel.client.InvalidOrderException;
import io.gavel.client.UnknownSymbolException;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.sandbox.crowd.Crowd;
import io.gavel.venue.ShardMap;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** A crowd at one of the demo's venues, and the thread that moves it by the real clock. */
final class DemoCrowd implements AutoCloseable
{
    private static final long JOIN_MS = 30_000;
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final DemoTotals totals = new DemoTotals();
    private final Consumer<String> progress;
    private final Crowd crowd;
    private final Thread thread = new Thread(this::run, "demo-crowd");
    private volatile boolean isRunning = true;
    private volatile String failure;

    /**
     * Sets the market up with so many makers and as many takers, and connects them.
     *
     * @param rate     commands a second.
     * @param progress told what happens to their connections.
     */
    DemoCrowd(
        final DemoAccounts accounts,
        final LocalVenue venue,
        final DemoMarket market,
        final int pairs,
        final long seed,
        final int rate,
        final Consumer<String> progress) throws IOException, InterruptedException
    {
        this.progress = progress;
        final List<String> names = Crowd.names(pairs);
        accounts.setUp(names);
        final ShardMap shards = accounts.shardMap();
        final List<Crowd.Logon> logons = new ArrayList<>();
        for (final String name : names)
        {
            final GavelClient.Context context = accounts.funded(name).at(venue).errorHandler(e -> onError(name, e));
            logons.add(listener -> GavelClient.connect(context.executionListener(report ->
            {
                totals.onReport(report, shards.shardOfOrder(report.orderId()));
                listener.onExecution(report);
            })));
        }
        crowd = new Crowd(seed, rate, market.values(), logons.subList(0, pairs), logons.subList(pairs, 2 * pairs));
    }

    /** Begins to trade. */
    void start()
    {
        thread.start();
    }

    /** What was traded so far. */
    DemoTotals.Counts counts()
    {
        return totals.counts(crowd.commands(), crowd.answers());
    }

    /** Why it no longer trades: one line, or null where nothing is wrong. */
    String failure()
    {
        return failure;
    }

    private void run()
    {
        try
        {
            while (isRunning)
            {
                final long startNs = System.nanoTime();
                final long dueNs = startNs + round();
                while (isRunning && dueNs - System.nanoTime() > 0)
                {
                    LockSupport.parkNanos(dueNs - System.nanoTime());
                }
            }
        }
        catch (final RuntimeException e)
        {
            if (isRunning)
            {
                failure = "the simulated traders: " + Errors.describe(e);
            }
        }
    }

    /** Returns the time from its beginning to that of the next. */
    private long round()
    {
        final long nowNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
        try
        {
            return crowd.step(nowNs, nowNs) - nowNs;
        }
        catch (final BackPressureException | UnknownSymbolException | InvalidOrderException e)
        {
            // The venue is out of reach for too long, or an instrument has just changed.
            onError("the crowd", e);
            return RETRY_NS;
        }
    }

    // The client mends its connection by itself; what it cannot mend, it tells through the futures.
    private void onError(final String name, final Throwable error)
    {
        if (isRunning)
        {
            progress.accept(name + "'s connection: " + Errors.describe(error));
        }
    }

    /** Lets the round end, and begins no other. */
    void stop() throws InterruptedException
    {
        isRunning = false;
        LockSupport.unpark(thread);
        thread.join(JOIN_MS);
    }

    @Override
    public void close()
    {
        isRunning = false;
        LockSupport.unpark(thread);
        crowd.close();
    }
}

package io.gavel.chaos.load;

import io.gavel.client.GavelException;
import io.gavel.ops.venue.Shares;

import java.math.BigDecimal;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Moves all cash of one account after the other to a shard by chance, so that orders on the other shards keep needing
 * funds.
 */
final class CashSweeper implements AutoCloseable
{
    private static final BigDecimal ALL_CASH = new BigDecimal("100000000000");
    private static final long PAUSE_MS = 100;

    private final TradingLoad load;
    private final List<Long> accountIds;
    private final SplittableRandom random;
    private FutureTask<Void> sweeping;
    private volatile boolean isSweeping;

    CashSweeper(final TradingLoad load, final List<Long> accountIds, final long seed)
    {
        this.load = load;
        this.accountIds = accountIds;
        random = new SplittableRandom(seed);
    }

    void start()
    {
        if (isSweeping)
        {
            return;
        }
        isSweeping = true;
        sweeping = new FutureTask<>(() ->
        {
            while (isSweeping)
            {
                sweep();
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            }
            return null;
        });
        new Thread(sweeping, "drill-sweeper").start();
    }

    private void sweep() throws InterruptedException, ExecutionException
    {
        final int count = load.shardCount();
        if (count == 1)
        {
            return;
        }
        final int from = random.nextInt(count);
        try
        {
            load.operator().shards().moveFunds(accountIds.get(random.nextInt(accountIds.size())), Shares.CURRENCY,
                ALL_CASH, from, (from + 1 + random.nextInt(count - 1)) % count).get();
        }
        catch (final ExecutionException e)
        {
            // A shard that is down, new or restored moves nothing. The drills check that funds do move.
            if (!(e.getCause() instanceof GavelException || e.getCause() instanceof TimeoutException))
            {
                throw e;
            }
        }
    }

    /** Returns when the last move has been asked for and answered. */
    void rest() throws InterruptedException
    {
        isSweeping = false;
        try
        {
            if (sweeping != null)
            {
                sweeping.get();
            }
        }
        catch (final ExecutionException e)
        {
            throw new IllegalStateException("cash could not be moved: " + e.getCause().getMessage(), e);
        }
    }

    @Override
    public void close()
    {
        isSweeping = false;
        if (sweeping != null)
        {
            sweeping.cancel(true);
        }
    }
}

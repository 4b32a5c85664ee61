package io.gavel.client.shard;

import io.gavel.client.OutOfReachException;
import io.gavel.client.query.Futures;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import static java.util.concurrent.CompletableFuture.failedFuture;

/** Tells whether a shard is away, which means without a session for longer than an election takes. For any thread. */
final class Presence
{
    static final Duration CHECK_INTERVAL = Duration.ofMillis(250);
    private static final int MISSES_MAX = 12;
    private static final int KEPT_MAX = 128;

    /** Each is run at every check while the shard is away. The shard counts as back only once all have left. */
    final Set<Runnable> waiters = Collections.synchronizedSet(new LinkedHashSet<>());

    private final AtomicInteger keptTimers = new AtomicInteger();
    private final AtomicInteger keptOthers = new AtomicInteger();
    private final int shardId;
    private final BooleanSupplier isConnected;
    // A first logon gets twice the time.
    private volatile int misses = -MISSES_MAX;

    Presence(final int shardId, final BooleanSupplier isConnected)
    {
        this.shardId = shardId;
        this.isConnected = isConnected;
    }

    void check()
    {
        misses = isInReach() ? 0 : Math.min(misses + 1, MISSES_MAX);
        if (isAway())
        {
            new ArrayList<>(waiters).forEach(Runnable::run);
        }
        else
        {
            keptTimers.set(0);
            keptOthers.set(0);
        }
    }

    private boolean isInReach()
    {
        return isConnected.getAsBoolean() && (misses < MISSES_MAX || waiters.isEmpty());
    }

    boolean isAway()
    {
        if (misses == MISSES_MAX && isInReach())
        {
            misses = 0;
        }

        return misses == MISSES_MAX;
    }

    OutOfReachException failure(final boolean mayBeDone)
    {
        return new OutOfReachException(shardId, mayBeDone, this::isInReach);
    }

    /**
     * Gives this shard its part of a command for all shards. While it is away, only the first few are kept for it,
     * since a full queue would block the sender.
     */
    <T> CompletableFuture<T> share(final boolean isTimer, final Supplier<CompletableFuture<T>> command)
    {
        return isAway() && (isTimer ? keptTimers : keptOthers).incrementAndGet() > KEPT_MAX ?
            failedFuture(failure(true)) : untilAway(command.get(), true).exceptionallyCompose(
            (cause) -> failedFuture(Futures.cause(cause) instanceof OutOfReachException ? failure(true) : cause));
    }

    /** Fails an answer if the shard is away before it comes. */
    <T> CompletableFuture<T> untilAway(final CompletableFuture<T> answer, final boolean mayBeDone)
    {
        final Runnable waiter = () -> answer.completeExceptionally(failure(mayBeDone));
        if (isAway())
        {
            waiter.run();
        }
        waiters.add(waiter);

        return answer.whenComplete((value, failure) -> waiters.remove(waiter));
    }
}

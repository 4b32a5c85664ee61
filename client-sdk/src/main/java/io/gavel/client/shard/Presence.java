package io.gavel.client.shard;

import io.gavel.client.OutOfReachException;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** Tells whether a shard is away, which means without a session for longer than an election takes. For any thread. */
final class Presence
{
    static final Duration CHECK_INTERVAL = Duration.ofMillis(250);
    private static final int MISSES_MAX = 12;

    /** Each is run at every check while the shard is away. The shard counts as back only once all have left. */
    final Set<Runnable> waiters = ConcurrentHashMap.newKeySet();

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
            waiters.forEach(Runnable::run);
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

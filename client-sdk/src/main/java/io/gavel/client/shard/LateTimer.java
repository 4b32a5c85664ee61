package io.gavel.client.shard;

import io.gavel.client.Report;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Repeats a timer's command if a shard was added while it was on its way, unless a newer one has followed. The new
 * shard may have got the timers of shard 0 before the command arrived there.
 */
final class LateTimer implements Lanes.Step
{
    private final ShardRouter<?> router;
    private final byte[] command;
    private final int onBehalfOf;
    private final Routing routing;
    private final Object key;
    private final long shardCount;

    LateTimer(final ShardRouter<?> router, final UnsafeBuffer message, final int onBehalfOf)
    {
        this.router = router;
        this.onBehalfOf = onBehalfOf;
        command = new byte[message.capacity()];
        message.getBytes(0, command);
        routing = new Routing(new UnsafeBuffer(command));
        key = List.of(onBehalfOf, routing.templateId());
        shardCount = router.cores.filled().count();
    }

    /** Shard 0 tells of a new shard before it answers, so the map is fresh enough then. */
    void watch(final CompletableFuture<? extends Report> answer)
    {
        router.newestTimers.put(key, this);
        answer.thenAccept((report) -> router.cores.fresh().thenRun(() ->
        {
            if (!report.isRejected() && router.cores.filled().count() > shardCount)
            {
                router.cores.connected().thenRun(() -> router.laneOf(routing, onBehalfOf).add(this));
            }
        }));
    }

    @Override
    public Object names()
    {
        return null;
    }

    @Override
    public void onQueued()
    {
    }

    @Override
    public CompletableFuture<?> start()
    {
        return !router.newestTimers.remove(key, this) ? completedFuture(null) : new Trip<>(router,
            new UnsafeBuffer(command), null, onBehalfOf, ShardRouter.ANY, router.cores.core(0).newCommandFuture())
            .start();
    }
}

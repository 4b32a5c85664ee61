package io.gavel.trading.dropcopy;

import io.gavel.process.Threads;
import io.gavel.threads.VitalThreads;
import io.gavel.venue.KnownMembers;
import io.gavel.venue.Members;
import io.gavel.venue.ShardMap;
import io.gavel.venue.ShardPage;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The map of shards for a server without a session. It asks the nodes' status ports, once events tell of shards. */
final class PolledShards implements AutoCloseable
{
    private static final long INTERVAL_MS = 500;

    private final KnownMembers first;
    private final ScheduledExecutorService thread = Executors.newScheduledThreadPool(1, Threads.daemons("shard-map"));
    private volatile Consumer<ShardMap> listener = map -> {};
    private volatile ShardMap map = ShardMap.NONE;
    private boolean hasBegun;

    PolledShards(final KnownMembers first)
    {
        this.first = first;
    }

    void listener(final Consumer<ShardMap> next)
    {
        listener = next;
    }

    /** The venue has shards, or has had some. */
    synchronized void begin()
    {
        if (!hasBegun && !thread.isShutdown())
        {
            hasBegun = true;
            map = null;
            VitalThreads.repeat(thread, () -> ShardPage.ask(first.get()).ifPresent(told ->
            {
                map = told;
                listener.accept(told);
            }), 0, INTERVAL_MS, TimeUnit.MILLISECONDS);
        }
    }

    /** Null from {@link #begin()} until a node has answered. */
    ShardMap map()
    {
        return map;
    }

    Members members(final int shardId)
    {
        return Members.parse(map.shards().get(shardId).members());
    }

    @Override
    public synchronized void close()
    {
        thread.shutdownNow();
    }
}

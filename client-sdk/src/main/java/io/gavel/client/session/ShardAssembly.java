package io.gavel.client.session;

import io.gavel.client.query.ShardCore;
import io.gavel.client.query.ShardLinks;
import io.gavel.client.query.Shards;
import io.gavel.client.shard.CourierTasks;
import io.gavel.client.shard.ShardCores;
import io.gavel.client.shard.ShardRouter;
import io.gavel.venue.ShardMap;

import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** Puts the parts of the shard package together. The released classes, which they use, see only their interfaces. */
public final class ShardAssembly
{
    private ShardAssembly()
    {
    }

    /** A router over shard 0's connection and those that the connector will make. */
    public static <C extends ShardCore> Shards<C> router(final C first, final Function<ShardMap.Shard, C> connector,
        final Consumer<Throwable> errorHandler, final boolean isMerged)
    {
        return new ShardRouter<>(new ShardCores<>(first, connector, errorHandler), isMerged);
    }

    /** Starts a courier's tasks. */
    public static Shards.Tasks courier(final ShardLinks links, final BiConsumer<String, Throwable> listener)
    {
        return new CourierTasks(links, listener);
    }
}

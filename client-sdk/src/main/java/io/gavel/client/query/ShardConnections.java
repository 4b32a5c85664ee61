package io.gavel.client.query;

import io.gavel.client.GavelException;
import io.gavel.client.Placement;
import io.gavel.venue.ShardMap;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A client's connections to all shards, and their map. For any thread.
 *
 * @param <C> the connection to one shard.
 */
public interface ShardConnections<C> extends ShardLinks, AutoCloseable
{
    /** Shard 0 says that the map may have changed. */
    void onShardsChanged();

    /** Asks for the map. The news of a change comes only behind the answer to the command that made it. */
    CompletableFuture<Placement> refresh();

    /** Waits for the map, and a little for the shards: the others must stay usable while one is down. */
    void awaitStart();

    /** Completes once each shard of the newest map has let this client in. */
    CompletableFuture<Void> connected();

    void watch(Consumer<ShardMap> watcher);

    /** The map as it is known. */
    Placement placement();

    /** The map with all changes that shard 0 has told of. */
    CompletableFuture<Placement> fresh();

    /** False only while the venue is known to have no shards. */
    boolean isSharded();

    /** @throws GavelException where the shard has never let this client in. */
    C core(int shardId);

    /** Those of the shards that have let this client in, but for shard 0. */
    List<C> others();

    @Override
    void close();
}

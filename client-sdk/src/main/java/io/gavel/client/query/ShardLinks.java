package io.gavel.client.query;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The ways to a venue's shards, and a clock. A simulation has its own. */
public interface ShardLinks
{
    /** How many shards there are, as far as is known: 1 without shards. */
    int count();

    /** Whether a question to the shard would go out at once. */
    boolean isConnected(int shardId);

    /** Asks until the shard answers. It throws nothing: a failure is the future's. */
    <T> CompletableFuture<T> ask(int shardId, Query<?, ?, T> query);

    /** Completes after a time. */
    CompletableFuture<Void> after(Duration time);

    /** Asks each shard. The answers are by shard id. */
    default <T> CompletableFuture<List<T>> askAll(final Supplier<Query<?, ?, T>> query)
    {
        return Futures.all(IntStream.range(0, count()).mapToObj((id) -> ask(id, query.get())).toList());
    }
}

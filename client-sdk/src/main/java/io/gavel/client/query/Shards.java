package io.gavel.client.query;

import io.gavel.client.CommandFuture;
import io.gavel.client.CommandReport;
import io.gavel.client.Report;
import io.gavel.venue.Listing;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * What the released classes may ask of the shard package. For any thread.
 *
 * @param <C> the connection to one shard.
 */
public interface Shards<C>
{
    /** In place of a shard's id: the command says where it goes. */
    int ANY = -1;

    /** The tasks of a running courier. */
    interface Tasks
    {
        /** What fails now, by the name of the task. */
        Map<String, String> problems();

        /** Sends nothing more. */
        void close();
    }

    ShardConnections<C> cores();

    SpreadQueries reads();

    /** Sends a command to a shard, or with {@link #ANY} to where it belongs. */
    <T extends Report> CommandFuture<T> submit(
        UnsafeBuffer message, Listing instrument, int onBehalfOf, int shardId,
        CommandFuture<T> answer);

    /** Sends a command to each shard but shard 0, ahead of those that wait. Gives the answers of those within reach. */
    CompletableFuture<List<CommandReport>> submitToFurther(Supplier<UnsafeBuffer> command);

    /** A timer's command is about to be sent to all shards. It is repeated if one is added before its answer. */
    void watchTimer(UnsafeBuffer message, int onBehalfOf, CommandFuture<? extends Report> answer);

    /** Whether answers get their places in the one sequence. */
    boolean isMerged();

    /** The newest places in the one sequence. Only if {@link #isMerged()}. */
    CompletableFuture<Places> newestPlaces();

    /** Gives all events that a shard has by now their places in the one sequence. */
    CompletableFuture<Places> merge(int shardId);

    /** Tells a shard how far this process has read its events. Only if {@link #isMerged()}. */
    void onRead(int shardId, long eventSeq);

    /** How often {@link #newestPlaces()} has gone without a shard. */
    long omissions(int shardId);

    /** Gives the amount that was sent, once it is credited, or after ten seconds in transit. */
    CompletableFuture<Long> moveFunds(int onBehalfOf, long accountId, int assetId,
        long amountMinor, int sourceId, int targetId);

    /** A hash of a shard's copy of the reference data. */
    CompletableFuture<Long> copiedHash(int shardId);

    /** Makes restored shards agree with the others, and gives their ids. */
    CompletableFuture<List<Integer>> reconcile();
}

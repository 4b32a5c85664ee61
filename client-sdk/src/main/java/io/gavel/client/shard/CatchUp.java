package io.gavel.client.shard;

import io.gavel.client.GavelException;
import io.gavel.client.ShardStatus;
import io.gavel.client.query.Futures;
import io.gavel.client.query.Progress;
import io.gavel.client.query.ShardLinks;
import io.gavel.client.query.ShardQueries;
import io.gavel.schema.ShardStepType;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

import static java.util.concurrent.CompletableFuture.anyOf;
import static java.util.concurrent.CompletableFuture.completedFuture;

/** Brings a shard that was away the changes and stops of all shards that answer, and then lets it trade. */
record CatchUp(ShardLinks links, int targetId)
{
    private static final Duration ANSWER_WAIT = Duration.ofSeconds(3);

    /** Gives false if the shard refuses the question, as it does to all but operators. */
    CompletableFuture<Boolean> attempt(final boolean waits)
    {
        // A source may die halfway. The next attempt then goes on without it.
        return ShardReads.unlessRefused(step(waits ? 0 : -1)).thenCompose((absence) ->
            absence.isEmpty() || absence.get().value() == 0 ? completedFuture(absence.isPresent()) :
            end(absence.get().value()).thenApply((over) -> true));
    }

    /** Renews the shard's lease, if it has one. That waits for each of so many shards, however long it takes. */
    CompletableFuture<?> renewLease(final int shardCount)
    {
        final IntStream sources = IntStream.range(0, shardCount).filter((id) -> id != targetId);
        final LongFunction<CompletableFuture<Progress>> renew =
            (fromNs) -> links.ask(targetId, ShardQueries.step(ShardStepType.RENEW_LEASE, shardCount - 1, fromNs));

        return renew.apply(0).thenCompose((time) -> time.value() == 0 ? completedFuture(time) :
            Futures.all(sources.mapToObj(this::bringAllFrom).toList())
            .thenCompose((done) -> renew.apply(time.value())));
    }

    private CompletableFuture<Void> bringAllFrom(final int sourceId)
    {
        final CompletableFuture<Void> never = new CompletableFuture<>();

        return copy(sourceId, never).thenCompose((done) -> new Deliveries(links).allStops(sourceId, targetId))
            .thenCompose((done) -> copy(sourceId, never));
    }

    private CompletableFuture<Progress> step(final long value)
    {
        return links.ask(targetId, ShardQueries.step(ShardStepType.CATCH_UP, targetId, value));
    }

    private CompletableFuture<?> end(final long absence)
    {
        final CompletableFuture<Void> timeUp = links.after(ShardRouter.WAIT_MAX);
        final IntStream sources = IntStream.range(0, links.count()).filter((id) -> id != targetId);

        return anyOf(timeUp,
            Futures.all(sources.mapToObj((id) -> bringFrom(id, timeUp)).toList()).thenCompose((done) -> step(absence)));
    }

    // Copies go first, as a stop may name a new account. They go again, as one may confirm a stop meanwhile.
    private CompletableFuture<Void> bringFrom(final int sourceId, final CompletableFuture<Void> timeUp)
    {
        return anyOf(links.ask(sourceId, ShardQueries.status()), links.after(ANSWER_WAIT))
            .handle((first, outOfReach) -> first instanceof ShardStatus)
            .thenCompose((isThere) -> !isThere ? completedFuture(null) : copy(sourceId, timeUp)
            .thenCompose((done) -> new Deliveries(links).controls(sourceId, targetId, Duration.ZERO))
            .thenCompose((done) -> copy(sourceId, timeUp)));
    }

    private CompletableFuture<Void> copy(final int sourceId, final CompletableFuture<Void> timeUp)
    {
        return links.ask(sourceId, ShardQueries.status()).thenCompose((source) ->
            targetId == 0 || sourceId != 0 && source.isRestored() ? completedFuture(null) :
            Futures.repeat(() -> links.ask(targetId, ShardQueries.status()).thenCompose((target) ->
            target.copyCursor() >= source.copyCursor() ? completedFuture(false) :
            new Deliveries(links).copies(sourceId, targetId, target, 0, target.copyCursor(), false)
            .thenApply((progress) -> Deliveries.copied(progress, targetId) < source.copyCursor())
                    .thenApply((hasMore) -> goesOn(hasMore, timeUp)))));
    }

    // The next attempt has begun by then. With a long backlog, ever more of them would bring the same pages.
    private boolean goesOn(final boolean hasMore, final CompletableFuture<Void> timeUp)
    {
        if (hasMore && timeUp.isDone())
        {
            throw new GavelException("shard " + targetId + " still lacks changes");
        }

        return hasMore;
    }
}

package io.gavel.client.shard;

import io.gavel.client.GavelException;
import io.gavel.client.Identity;
import io.gavel.client.query.Places;
import io.gavel.client.query.Queries;
import io.gavel.client.query.ShardLinks;
import io.gavel.client.query.ShardQueries;
import io.gavel.client.query.SharedQuestion;
import io.gavel.venue.Epochs;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

/** Has shard 0 put the events of all shards into one sequence, and finds their places in it. For any thread. */
public final class MergedSequence
{
    private static final Duration COVER_WAIT = Duration.ofMillis(250);
    private static final int ATTEMPTS = 64;

    private final ShardLinks links;
    private final Map<Integer, Merging> shards = new ConcurrentHashMap<>();

    public MergedSequence(final ShardLinks links)
    {
        this.links = links;
    }

    private final class Merging
    {
        private final int shardId;
        private final AtomicLong firstWantedSeq = new AtomicLong(Long.MAX_VALUE);
        private final SharedQuestion<Places> question = new SharedQuestion<>(this::merge);

        Merging(final int shardId)
        {
            this.shardId = shardId;
        }

        // The answer to a question comes between two commands, so the events of one command stay together.
        private CompletableFuture<Places> merge()
        {
            final long fromSeq = firstWantedSeq.getAndSet(Long.MAX_VALUE);

            return shardId == 0 ? links.ask(0, ShardQueries.merge(0, 0, 0, 0, Epochs.NONE, fromSeq)) :
                links.ask(shardId, Queries.self())
                .thenCompose((self) -> merge(self, -1, Epochs.NONE, fromSeq).thenCompose(
                (places) -> places.epoch() >= self.epoch() ? completedFuture(places) :
                links.ask(shardId, Queries.epochs()).thenCompose(
                (epochs) -> epochs.current() != self.epoch() ? completedFuture(places) :
                merge(self, places.epoch(), epochs, fromSeq))));
        }

        private CompletableFuture<Places> merge(
            final Identity self, final int knownEpoch, final Epochs epochs, final long fromSeq)
        {
            return links.ask(
                0, ShardQueries.merge(shardId, self.epoch(), self.eventSeq(), knownEpoch, epochs, fromSeq));
        }
    }

    /** Gives all events that a shard has by now a place. */
    public CompletableFuture<Places> cover(final int shardId)
    {
        return shards.computeIfAbsent(shardId, Merging::new).question.ask();
    }

    /** The end of the sequence, once it has what the shards have by now that answer at once. */
    public CompletableFuture<Places> newest()
    {
        return CompletableFuture.anyOf(
            links.after(COVER_WAIT), CompletableFuture.allOf(IntStream.range(1, links.count())
            .filter(links::isConnected).mapToObj(this::cover).toArray(CompletableFuture[]::new)))
            .handle((covered, failure) -> null).thenCompose((covered) -> cover(0));
    }

    /** Places that include that of an event. It fails where a restore has lost the event, or it is long past. */
    public CompletableFuture<Places> place(final int shardId, final long eventSeq)
    {
        return place(shardId, eventSeq, ATTEMPTS);
    }

    private CompletableFuture<Places> place(final int shardId, final long eventSeq, final int attempts)
    {
        shards.computeIfAbsent(shardId, Merging::new).firstWantedSeq.accumulateAndGet(eventSeq, Math::min);

        return cover(shardId).thenCompose((places) -> places.of(eventSeq) > 0 ? completedFuture(places) :
            attempts > 1 ? place(shardId, eventSeq, attempts - 1) : failedFuture(new GavelException("shard " + shardId +
            " has executed the command, but shard 0 has no place for its event " + eventSeq +
            ": look up what came of it")));
    }
}

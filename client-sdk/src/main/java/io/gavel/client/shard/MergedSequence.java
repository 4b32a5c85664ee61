package io.gavel.client.shard;

import io.gavel.client.GavelException;
import io.gavel.client.Identity;
import io.gavel.client.query.Places;
import io.gavel.client.query.Progress;
import io.gavel.client.query.Queries;
import io.gavel.client.query.ShardLinks;
import io.gavel.client.query.ShardQueries;
import io.gavel.client.query.SharedQuestion;
import io.gavel.venue.Epochs;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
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
    private static final int COVER_WAITS_MAX = 16;
    private static final Duration TELL_PAUSE = Duration.ofMillis(1);
    private static final long UNTIL_DUE = -1;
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
        private final SharedQuestion<Void> telling = new SharedQuestion<>(this::tell);
        private final AtomicLong omissions = new AtomicLong();
        private volatile long readSeq;
        private volatile long awaitedSeq;
        // The event that a merge waits for this reader to have. Earlier ones are not worth a message.
        private volatile long dueSeq;

        Merging(final int shardId)
        {
            this.shardId = shardId;
        }

        // The answer to a question comes between two commands, so the events of one command stay together.
        private CompletableFuture<Places> merge()
        {
            final long fromSeq = firstWantedSeq.getAndSet(Long.MAX_VALUE);

            return shardId == 0 ? links.ask(0, ShardQueries.merge(0, 0, 0, 0, Epochs.NONE, fromSeq)) :
                links.ask(shardId, Queries.self()).thenCompose(this::awaitReaders)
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

        private CompletableFuture<Identity> awaitReaders(final Identity self)
        {
            final long seq = self.eventSeq();
            final long ownSeq = readSeq >= seq && readSeq != Long.MAX_VALUE ? seq : 0;

            return seq == awaitedSeq ? completedFuture(self) :
                eventsRead(ownSeq, seq).thenRun(() -> awaitedSeq = seq).thenApply((read) -> self);
        }

        private CompletableFuture<Void> tell()
        {
            final long seq = readSeq;
            if (seq < dueSeq)
            {
                return completedFuture(null);
            }

            // A reader without room for more events claims to have all, and must be free to take that back.
            return eventsRead(seq, seq == Long.MAX_VALUE ? 0 : UNTIL_DUE).thenCompose((due) ->
            {
                dueSeq = due;
                if (due == 0)
                {
                    return links.after(TELL_PAUSE);
                }
                telling.ask();

                return completedFuture(null);
            });
        }

        void onRead(final long eventSeq)
        {
            if (eventSeq < readSeq)
            {
                // A restore may have lost the event that was due.
                dueSeq = 0;
            }
            readSeq = eventSeq;
            telling.ask();
        }

        private CompletableFuture<Long> eventsRead(final long ownSeq, final long wantedSeq)
        {
            return links.ask(shardId, ShardQueries.eventsRead(ownSeq, wantedSeq)).thenApply(Progress::value);
        }

        CompletableFuture<?> coverOrOmit()
        {
            return (links.isConnected(shardId) ? isCovered(question.ask(), COVER_WAITS_MAX) : completedFuture(false))
                .handle((isCovered, failure) -> omissions.addAndGet(failure == null && isCovered ? 0 : 1));
        }

        // A shard that answers other questions only waits for its readers.
        private CompletableFuture<Boolean> isCovered(final CompletableFuture<Places> cover, final int waits)
        {
            return comesSoon(cover).thenCompose((hasCome) -> hasCome || waits == 1 ? completedFuture(hasCome) :
                comesSoon(links.ask(shardId, Queries.self()))
                .thenCompose((answers) -> answers ? isCovered(cover, waits - 1) : completedFuture(false)));
        }

        private CompletableFuture<Boolean> comesSoon(final CompletableFuture<?> answer)
        {
            return CompletableFuture.anyOf(answer, links.after(COVER_WAIT)).thenApply(Objects::nonNull);
        }
    }

    private Merging shard(final int shardId)
    {
        return shards.computeIfAbsent(shardId, Merging::new);
    }

    /** If this does not reach the shard, the next call does, or the shard stops waiting for this reader. */
    void onRead(final int shardId, final long eventSeq)
    {
        shard(shardId).onRead(eventSeq);
    }

    long omissions(final int shardId)
    {
        return shard(shardId).omissions.get();
    }

    /** Gives all events that a shard has by now a place. */
    public CompletableFuture<Places> cover(final int shardId)
    {
        return shard(shardId).question.ask();
    }

    /** The end of the sequence, once it has what the shards have by now that answer at once. */
    public CompletableFuture<Places> newest()
    {
        return CompletableFuture.allOf(IntStream.range(1, links.count()).mapToObj((id) -> shard(id).coverOrOmit())
            .toArray(CompletableFuture[]::new)).thenCompose((covered) -> cover(0));
    }

    /** Places that include that of an event. It fails where a restore has lost the event, or it is long past. */
    public CompletableFuture<Places> place(final int shardId, final long eventSeq)
    {
        return place(shardId, eventSeq, ATTEMPTS);
    }

    private CompletableFuture<Places> place(final int shardId, final long eventSeq, final int attempts)
    {
        shard(shardId).firstWantedSeq.accumulateAndGet(eventSeq, Math::min);

        return cover(shardId).thenCompose((places) -> places.of(eventSeq) > 0 ? completedFuture(places) :
            attempts > 1 ? place(shardId, eventSeq, attempts - 1) : failedFuture(new GavelException("shard " + shardId +
            " has executed the command, but shard 0 has no place for its event " + eventSeq +
            ": look up what came of it")));
    }
}

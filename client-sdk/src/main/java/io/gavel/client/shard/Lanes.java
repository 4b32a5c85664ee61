package io.gavel.client.shard;

import io.gavel.client.BackPressureException;
import io.gavel.client.query.Futures;
import io.gavel.client.query.ShardLinks;
import io.gavel.venue.ShardMap;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import java.util.stream.Stream;

import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Keeps each participant's commands in order, although an order may have to be sent again with funds. Commands go out
 * at once unless one before them waits, one is being funded, or they name an order that is not answered yet.
 */
final class Lanes
{
    /** The key of a command that concerns all orders before it. */
    static final Object ALL_ORDERS = new Object();
    /** The id of the newest transfer between accounts. */
    static final Object TRANSFER = new Object();

    private static final int WAITING_MAX = 1_024;

    // A lane matters only while a command refers to it. So a gateway keeps nothing for its idle customers.
    private final Map<Integer, LaneReference> lanes = new ConcurrentHashMap<>();
    private final ReferenceQueue<Lane> unused = new ReferenceQueue<>();
    private final ShardLinks links;
    private final Duration waitMax;

    /** One command. */
    interface Step
    {
        /** The id of the order that it changes, or {@link #ALL_ORDERS}; else null. */
        Object names();

        /** It has to wait. This may refuse it by an exception. */
        void onQueued();

        /** Completes once it is sent; null if a control may pass it before that. */
        default CompletableFuture<?> passable()
        {
            return null;
        }

        /** Sends it. Those behind it wait until the future completes. It must not fail. */
        CompletableFuture<?> start();
    }

    /** No command waits longer than this for the answer to another, whose shard may be down. */
    Lanes(final ShardLinks links, final Duration waitMax)
    {
        this.links = links;
        this.waitMax = waitMax;
    }

    Lane of(final int participantId)
    {
        final Lane lane = find(participantId);

        return lane != null ? lane : open(participantId);
    }

    private Lane find(final int participantId)
    {
        final LaneReference reference = lanes.get(participantId);

        return reference == null ? null : reference.get();
    }

    private synchronized Lane open(final int participantId)
    {
        while (unused.poll() instanceof LaneReference gone)
        {
            lanes.remove(gone.participantId, gone);
        }
        Lane lane = find(participantId);
        if (lane == null)
        {
            lane = new Lane();
            lanes.put(participantId, new LaneReference(participantId, lane));
        }

        return lane;
    }

    private final class LaneReference extends WeakReference<Lane>
    {
        private final int participantId;

        LaneReference(final int participantId, final Lane lane)
        {
            super(lane, unused);
            this.participantId = participantId;
        }
    }

    final class Lane
    {
        /** By an instrument's pair of assets, or a gate: completes once its newest resumption is sent. */
        final Map<Object, CompletableFuture<?>> resumed = new ConcurrentHashMap<>();
        /** Completes once all restrictions that were sent so far are answered. */
        volatile CompletableFuture<?> restricted = completedFuture(null);
        /** How many payments are not answered yet. */
        final AtomicInteger payments = new AtomicInteger();

        private final Queue<Step> waiting = new ArrayDeque<>();
        // By the ids of the orders whose last answer has not come.
        private final Map<Object, CompletableFuture<?>> unanswered = new ConcurrentHashMap<>();
        // By shard: the answer to the newest command that was sent there.
        private final AtomicReferenceArray<CompletableFuture<?>> newest =
            new AtomicReferenceArray<>(ShardMap.SHARDS_MAX);
        private CompletableFuture<?> funded = completedFuture(null);
        private boolean isRunning;
        private Step current;
        private volatile boolean hasWaitedInVain;

        void add(final Step step)
        {
            if (!takesTurnAtOnce(step))
            {
                return;
            }
            final CompletableFuture<?> started = step.start();
            if (!started.isDone() || !endsTurns())
            {
                started.whenComplete((done, failure) -> Futures.repeat(this::next));
            }
        }

        // Else it has been queued, and whoever runs the lane starts it.
        private boolean takesTurnAtOnce(final Step step)
        {
            synchronized (this)
            {
                final Object names = step.names();
                if (!isRunning && funded.isDone() && names != ALL_ORDERS && isAnswered(names))
                {
                    isRunning = true;
                    current = step;
                    return true;
                }
                if (waiting.size() >= WAITING_MAX)
                {
                    throw new BackPressureException(WAITING_MAX + " commands wait for funds or for earlier ones: " +
                        "nothing was sent, try again", Duration.ZERO);
                }
                step.onQueued();
                waiting.add(step);
                if (isRunning)
                {
                    return false;
                }
                isRunning = true;
            }
            Futures.repeat(this::next);

            return false;
        }

        private synchronized boolean endsTurns()
        {
            isRunning = !waiting.isEmpty();
            current = null;

            return !isRunning;
        }

        private boolean isAnswered(final Object names)
        {
            final CompletableFuture<?> answer = names == null ? null : unanswered.get(names);

            return answer == null || answer.isDone();
        }

        private CompletableFuture<Boolean> next()
        {
            final Step step;
            synchronized (this)
            {
                step = waiting.poll();
                isRunning = step != null;
                current = step;
            }
            if (step == null)
            {
                return completedFuture(false);
            }

            return earlier(step.names()).thenCompose((answered) -> funded()).thenCompose((done) -> step.start())
                .handle((started, failure) -> true);
        }

        synchronized void onRestriction(final CompletableFuture<?> answer)
        {
            restricted = CompletableFuture.allOf(restricted, answer).exceptionally((itsFailure) -> null);
        }

        /** Completes once a step may pass all that are still before it. */
        synchronized CompletableFuture<?> othersSent(final Step step)
        {
            return Stream.concat(Stream.ofNullable(current), waiting.stream()).takeWhile((each) -> each != step)
                .<CompletableFuture<?>>map(Step::passable).filter(Objects::nonNull)
                .reduce(completedFuture(null), (older, newer) -> newer);
        }

        /** Completes once the command with an id is answered, or has been waited for long enough. */
        CompletableFuture<?> earlier(final Object names)
        {
            final CompletableFuture<?> answer = names == ALL_ORDERS ?
                CompletableFuture.allOf(unanswered.entrySet().stream().filter((each) -> each.getKey() != TRANSFER)
                .map(Map.Entry::getValue).toArray(CompletableFuture[]::new)) :
                names == null ? null : unanswered.get(names);

            return answer == null || answer.isDone() ? completedFuture(null) :
                CompletableFuture.anyOf(answer, links.after(waitMax)).exceptionally((itsFailure) -> null);
        }

        // While one command is being funded, those that were sent behind it may turn out to need funds too.
        private CompletableFuture<?> funded()
        {
            return Futures.repeat(() ->
            {
                final CompletableFuture<?> last = lastFunded();
                return last.isDone() ? completedFuture(false) : last.thenApply((done) -> true);
            });
        }

        private synchronized CompletableFuture<?> lastFunded()
        {
            return funded;
        }

        <T> CompletableFuture<T> sent(final int shardId, final CompletableFuture<T> answer)
        {
            newest.lazySet(shardId, answer);

            return answer;
        }

        /** Completes once a shard has answered what was sent to it so far. It never fails. */
        CompletableFuture<?> executed(final int shardId)
        {
            final CompletableFuture<?> answer = newest.get(shardId);

            return answer == null ? completedFuture(null) : answer.handle((report, itsFailure) -> null);
        }

        /** Has commands that name this id wait for an answer; null is no id. */
        void awaits(final Object id, final CompletableFuture<?> answer)
        {
            if (id != null)
            {
                unanswered.put(id, answer);
            }
        }

        /** Forgets the id. */
        void onAnswer(final Object id, final CompletableFuture<?> answer)
        {
            if (id != null)
            {
                unanswered.remove(id, answer);
            }
        }

        /**
         * Funds one command at a time, in the order of their first answers. Each is given a future that says when its
         * time is up. That time begins with its turn, unless the funds of the one before it did not come.
         */
        <T> CompletableFuture<T> fund(final Function<CompletableFuture<Void>, CompletableFuture<T>> funding)
        {
            final CompletableFuture<Void> mine = new CompletableFuture<>();
            final CompletableFuture<?> before;
            synchronized (this)
            {
                before = funded;
                funded = mine;
            }
            final boolean waits = !before.isDone();
            final CompletableFuture<Void> sinceNow = links.after(waitMax);

            return before.thenCompose((turn) ->
            {
                final CompletableFuture<Void> timeUp = waits && !hasWaitedInVain ? links.after(waitMax) : sinceNow;
                final CompletableFuture<T> answer = Futures.attempt(() -> funding.apply(timeUp));
                final CompletableFuture<Void> turnOver = links.after(waitMax);
                CompletableFuture.anyOf(answer, turnOver).whenComplete((done, failure) ->
                {
                    hasWaitedInVain = timeUp.isDone();
                    // Completing a timer cancels it.
                    List.of(sinceNow, timeUp, turnOver, mine).forEach((each) -> each.complete(null));
                });

                return answer;
            });
        }
    }
}

package io.gavel.client;

import io.gavel.client.session.Futures;
import io.gavel.client.session.ShardLinks;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Keeps each participant's commands in order, although an order may have to be sent again with funds. Commands go out
 * at once unless one before them waits, one is being funded, or they name an order that is not answered yet.
 */
final class Lanes
{
    /** The key of a command that concerns all orders before it. */
    static final Object ALL_ORDERS = new Object();

    private static final int WAITING_MAX = 1_024;

    private final Map<Integer, Lane> lanes = new ConcurrentHashMap<>();
    private final ShardLinks links;
    private final Duration waitMax;

    /**
     * One command.
     *
     * @param names  the id of the order that it changes, or {@link #ALL_ORDERS}; else null.
     * @param start  sends it. Those behind it wait until the future completes. It must not fail.
     */
    record Step(Object names, Supplier<CompletableFuture<?>> start)
    {
    }

    /** No command waits longer than this for the answer to another, whose shard may be down. */
    Lanes(final ShardLinks links, final Duration waitMax)
    {
        this.links = links;
        this.waitMax = waitMax;
    }

    Lane of(final int participantId)
    {
        return lanes.computeIfAbsent(participantId, (id) -> new Lane());
    }

    final class Lane
    {
        private final Queue<Step> waiting = new ArrayDeque<>();
        // By the ids of the orders whose last answer has not come.
        private final Map<Object, CompletableFuture<?>> unanswered = new ConcurrentHashMap<>();
        private CompletableFuture<?> funded = completedFuture(null);
        private boolean isRunning;

        void add(final Step step)
        {
            synchronized (this)
            {
                if (waiting.size() >= WAITING_MAX)
                {
                    throw new BackPressureException(WAITING_MAX + " commands wait for funds or for earlier ones: " +
                        "nothing " +
                        "was sent, try again", Duration.ZERO);
                }
                waiting.add(step);
                if (isRunning)
                {
                    return;
                }
                isRunning = true;
            }
            Futures.repeat(this::next);
        }

        private CompletableFuture<Boolean> next()
        {
            final Step step;
            synchronized (this)
            {
                step = waiting.poll();
                isRunning = step != null;
            }
            if (step == null)
            {
                return completedFuture(false);
            }

            return earlier(step.names).thenCompose((answered) -> funded()).thenCompose((done) -> step.start.get())
                .handle((started, failure) -> true);
        }

        private CompletableFuture<?> earlier(final Object names)
        {
            final CompletableFuture<?> answer = names == ALL_ORDERS ?
                CompletableFuture.allOf(unanswered.values().toArray(CompletableFuture[]::new)) :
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

        /** Has commands that name this id wait for an answer. */
        void awaits(final Object id, final CompletableFuture<?> answer)
        {
            unanswered.put(id, answer);
            answer.whenComplete((report, failure) -> unanswered.remove(id, answer));
        }

        /** Funds one command at a time, in the order of their first answers. */
        <T> CompletableFuture<T> fund(final Supplier<CompletableFuture<T>> funding)
        {
            final CompletableFuture<Void> mine = new CompletableFuture<>();
            final CompletableFuture<?> before;
            synchronized (this)
            {
                before = funded;
                funded = mine;
            }

            return before.thenCompose((turn) ->
            {
                final CompletableFuture<T> answer = Futures.attempt(funding);
                CompletableFuture.anyOf(answer, links.after(waitMax))
                    .whenComplete((done, failure) -> mine.complete(null));

                return answer;
            });
        }
    }
}

package io.gavel.client.session;

import io.gavel.client.QueryRejectedException;
import io.gavel.client.query.FundsPage;
import io.gavel.client.query.Query;
import io.gavel.client.query.ShardQueries;
import io.gavel.client.transport.Message;
import io.gavel.venue.FundsTotal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** Brings an account's funds from the other shards to one that needs them. */
public final class Funding
{
    /** For all that is available. */
    public static final long ALL = Long.MAX_VALUE;

    // A question that waits takes one of a session's 64 places for questions.
    private static final int WAITING_MAX = 24;
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration RETRY = Duration.ofMillis(500);

    private final ShardLinks links;
    // The shards for which a command has waited in vain, each with the question that it was asked.
    private final Map<Integer, CompletableFuture<?>> silent = new ConcurrentHashMap<>();
    private final AtomicInteger waiting = new AtomicInteger();

    /** A balance on a shard. A gateway names the trader whose it is, and others {@link Message#ONESELF}. */
    public record Need(int onBehalfOf, long accountId, int assetId, int shardId)
    {
    }

    public Funding(final ShardLinks links)
    {
        this.links = links;
    }

    /**
     * The rounds in which one command gets its funds, with a try of the command after each. The time decides only when
     * the caller goes on: what is in transit still arrives.
     */
    public final class Search
    {
        private final CompletableFuture<Void> timeUp;
        // The totals that the last round saw, but for those of nothing; null where a shard did not tell its own.
        private Map<Integer, List<FundsPage.Row>> seen = Map.of();

        public Search(final CompletableFuture<Void> timeUp)
        {
            this.timeUp = timeUp;
        }

        /**
         * Has each other shard send an amount, as far as it has it, and waits for the credit. It never fails.
         *
         * @return false once the time is up, or the last try is known to have had all that the account had.
         */
        public CompletableFuture<Boolean> gather(final Need need, final long wantedMinor)
        {
            final CompletableFuture<Boolean> goesOn = new CompletableFuture<>();
            final Map<Integer, FundsPage> totals = new ConcurrentHashMap<>();
            final Map<Integer, CompletableFuture<FundsPage>> questions = new TreeMap<>();
            for (int id = 0; id < links.count(); id++)
            {
                if (id != need.shardId && isWorthAsking(id))
                {
                    questions.put(
                        id, ask(need, id,
                        ShardQueries.send(need.accountId, need.assetId, need.shardId, wantedMinor, true)));
                }
            }
            final List<CompletableFuture<Boolean>> sources = new ArrayList<>();
            questions.forEach((sourceId, question) -> sources.add(question.thenCompose(
                (sent) -> credit(need, sourceId, sent.with(need.shardId).sent(), timeUp).thenApply((own) ->
                {
                    totals.put(sourceId, sent);
                    totals.put(need.shardId, own);
                    if (sent.amountMinor() >= wantedMinor)
                    {
                        goesOn.complete(true);
                    }

                    return true;
                }))
                // A shard that refuses has nothing to give. After any other failure that is not known.
                .exceptionally((failure) -> Futures.cause(failure) instanceof QueryRejectedException)));
            Futures.all(sources).thenCompose((told) -> judge(need, new TreeMap<>(totals), !told.contains(false)))
                .whenComplete((isWorthIt, failure) -> goesOn.complete(failure != null || isWorthIt));
            final boolean hasTime = !timeUp.isDone();
            timeUp.thenRun(() ->
            {
                if (hasTime && !goesOn.isDone())
                {
                    questions.forEach(silent::put);
                }
                goesOn.complete(false);
            });

            return goesOn;
        }

        // Funds may have come and gone between the last try and this round. Only equal totals show that none have.
        private synchronized CompletableFuture<Boolean> judge(
            final Need need, final Map<Integer, FundsPage> totals, final boolean isComplete)
        {
            final Map<Integer, List<FundsPage.Row>> before = seen;
            seen = isComplete ? totals.entrySet().stream().filter((each) -> !each.getValue().rows().isEmpty())
                .collect(Collectors.toMap(Map.Entry::getKey, (each) -> each.getValue().rows())) : null;
            if (totals.values().stream().anyMatch((each) -> each.amountMinor() > 0))
            {
                return completedFuture(true);
            }
            final boolean hasChanged = !Objects.equals(before, seen);

            return !isComplete ? links.after(RETRY).thenApply((over) -> true) :
                awaitTransit(need, totals, timeUp).thenApply((wasInTransit) -> wasInTransit || hasChanged);
        }
    }

    // A shard that elects a leader is back soon. To wait each time for one that is down would hold up all commands.
    private boolean isWorthAsking(final int shardId)
    {
        final CompletableFuture<?> question = silent.get(shardId);
        if (question != null && question.isDone() && links.isConnected(shardId))
        {
            silent.remove(shardId, question);
        }

        return !silent.containsKey(shardId);
    }

    // Another command may have sent the funds on their way to some other shard.
    private CompletableFuture<Boolean> awaitTransit(
        final Need need, final Map<Integer, FundsPage> totals, final CompletableFuture<Void> timeUp)
    {
        for (final int sourceId : totals.keySet())
        {
            for (final int targetId : totals.keySet())
            {
                final FundsTotal sent = totals.get(sourceId).with(targetId).sent();
                if (!sent.equals(totals.get(targetId).with(sourceId).received()))
                {
                    return credit(
                        new Need(need.onBehalfOf, need.accountId, need.assetId, targetId), sourceId, sent, timeUp)
                        .thenApply((credited) -> true);
                }
            }
        }

        return completedFuture(false);
    }

    /** Waits until a balance has received a total from a shard, or the time is up. Gives its totals. */
    public CompletableFuture<FundsPage> credit(
        final Need need, final int sourceId, final FundsTotal total, final CompletableFuture<Void> timeUp)
    {
        final boolean mayWait = waiting.incrementAndGet() <= WAITING_MAX;

        return ask(need, need.shardId,
            ShardQueries.awaitFunds(need.accountId, need.assetId, sourceId, mayWait ? total : FundsTotal.ZERO))
            .whenComplete((own, failure) -> waiting.decrementAndGet())
            .thenCompose(
            (own) -> total.above(own.with(sourceId).received()) == 0 || timeUp.isDone() ? completedFuture(own) :
            links.after(POLL).thenCompose((over) -> credit(need, sourceId, total, timeUp)));
    }

    private <T> CompletableFuture<T> ask(final Need need, final int shardId, final Query<?, ?, T> query)
    {
        query.onBehalfOf(need.onBehalfOf);

        return links.ask(shardId, query);
    }
}

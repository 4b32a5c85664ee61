package io.gavel.client.shard;

import io.gavel.client.QueryRejectedException;
import io.gavel.client.query.FundsPage;
import io.gavel.client.query.Futures;
import io.gavel.client.query.Query;
import io.gavel.client.query.ShardQueries;
import io.gavel.client.transport.Message;
import io.gavel.schema.RejectReason;
import io.gavel.venue.FundsCodes;
import io.gavel.venue.FundsTotal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

/** Brings an account's funds from the other shards to one that needs them. */
final class Funding
{
    /** For all that is available. */
    static final long ALL = Long.MAX_VALUE;

    // A question that waits takes one of a session's 64 places for questions.
    private static final int WAITING_MAX = 24;
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration RETRY = Duration.ofMillis(500);

    private final ShardCores<?> links;
    // The shards for which a command has waited in vain, each with the question that it was asked.
    private final Map<Integer, CompletableFuture<?>> silent = new ConcurrentHashMap<>();
    private final AtomicInteger waiting = new AtomicInteger();

    /** A balance on a shard. A gateway names the trader whose it is, and others {@link Message#ONESELF}. */
    record Need(int onBehalfOf, long accountId, int assetId, int shardId)
    {
    }

    Funding(final ShardCores<?> links)
    {
        this.links = links;
    }

    /**
     * The rounds in which one command gets its funds, with a try of the command after each. The time decides only when
     * the caller goes on: what is in transit still arrives.
     */
    final class Search
    {
        private final CompletableFuture<Void> timeUp;
        private final IntFunction<CompletableFuture<?>> executed;
        // By shard: its totals as they were last read. A shard that has none is left out.
        private volatile Map<Integer, List<FundsPage.Row>> seen = Map.of();
        // Whether the shards have enough together, so that each sends what it can spare.
        private volatile boolean pools;
        // By shard: the cash of its stops, once nothing else is left and that would do.
        private volatile Map<Integer, Long> takeableMinor = Map.of();
        /** A shard that the last round found silent or unable to send, or whose funds are in transit; else -1. */
        volatile int missingId = -1;

        /**
         * @param executed says when a shard has executed the sender's commands. They may free funds, and a question
         *                 would overtake them.
         */
        Search(final CompletableFuture<Void> timeUp, final IntFunction<CompletableFuture<?>> executed)
        {
            this.timeUp = timeUp;
            this.executed = executed;
        }

        /**
         * Has each other shard send an amount, as far as it has it, and waits for the credit. It never fails.
         *
         * @param leastMinor less is of no use to the command; 0 if it would be accepted without.
         * @return false once the time is up, or the last try is known to have had all that the account had.
         */
        CompletableFuture<Boolean> gather(final Need need, final long wantedMinor, final long leastMinor)
        {
            final int mode = pools || leastMinor == 0 ? FundsCodes.SEND_SPARE : FundsCodes.SEND_SPARE_IF_ENOUGH;
            final boolean insists = leastMinor > 0 && !takeableMinor.isEmpty();
            final long amountMinor = insists && leastMinor > 1 ? leastMinor : wantedMinor;
            final CompletableFuture<Boolean> goesOn = new CompletableFuture<>();
            final Map<Integer, CompletableFuture<FundsPage>> questions = new TreeMap<>();
            long leftMinor = insists ? amountMinor : 0;
            for (int id = 0; id < links.count(); id++)
            {
                if (id != need.shardId && isWorthAsking(id))
                {
                    final int sourceId = id;
                    final long takenMinor = Math.min(leftMinor, takeableMinor.getOrDefault(id, 0L));
                    leftMinor -= takenMinor;
                    questions.put(id, executed.apply(id).thenCompose((done) -> ask(need, sourceId,
                        ShardQueries.send(need.accountId, need.assetId, need.shardId,
                        takenMinor > 0 ? takenMinor : amountMinor, takenMinor > 0 ? FundsCodes.SEND_ANY : mode))));
                }
            }
            missingId = IntStream.range(0, links.count())
                .filter((id) -> id != need.shardId && !questions.containsKey(id)).findFirst().orElse(-1);
            final List<CompletableFuture<Boolean>> fetches = new ArrayList<>();
            questions.forEach((sourceId, question) -> fetches.add(question.thenCompose((sent) ->
                sent.amountMinor() == 0 ? completedFuture(false) :
                credit(need, sourceId, sent.with(need.shardId).sent(), timeUp).thenApply((own) ->
                {
                    if (sent.amountMinor() >= amountMinor)
                    {
                        goesOn.complete(true);
                    }

                    return true;
                })).exceptionally((failure) -> false)));
            Futures.all(fetches)
                .thenCompose((haveSent) -> haveSent.contains(true) ? completedFuture(true) :
                    judge(need, questions, leastMinor))
                .whenComplete((isWorthIt, failure) -> goesOn.complete(failure != null || isWorthIt));
            final boolean hasTime = !timeUp.isDone();
            timeUp.thenRun(() ->
            {
                if (!goesOn.isDone())
                {
                    missingId = questions.keySet().stream()
                        .min(Comparator.comparing((id) -> questions.get(id).isDone())).orElse(missingId);
                    silent.putAll(hasTime ? questions : Map.of());
                }
                goesOn.complete(false);
            });

            return goesOn;
        }

        /** Has the other shards tell what the account's owner has there. Gives false if one of them is missing. */
        CompletableFuture<Boolean> tellPositions(final Need need)
        {
            return Futures.all(IntStream.range(0, links.count()).filter((id) -> id != need.shardId).mapToObj((id) ->
                CompletableFuture.anyOf(timeUp, isWorthAsking(id) ? tellPositions(need, id) : completedFuture(false))
                .handle((isTold, refusal) -> Boolean.TRUE.equals(isTold) ? -1 : id)).toList()).thenApply((ids) ->
                {
                    missingId = ids.stream().reduce(-1, Math::max);

                    return missingId < 0;
                });
        }

        private CompletableFuture<Boolean> tellPositions(final Need need, final int sourceId)
        {
            return executed.apply(sourceId).thenCompose((done) -> ask(need, sourceId,
                ShardQueries.send(need.accountId, need.assetId, need.shardId, 0, FundsCodes.SEND_POSITIONS)))
                .thenCompose((sent) -> sent.nextCursor() <= 0 ? completedFuture(sent.nextCursor() == 0) :
                credit(need, sourceId, new FundsTotal(FundsCodes.POSITION, sent.nextCursor()), timeUp)
                .thenApply((own) -> own.nextCursor() >= sent.nextCursor()));
        }

        // No shard had anything to send. But funds may be in transit, or may have come and gone since the last try.
        private CompletableFuture<Boolean> judge(
            final Need need, final Map<Integer, CompletableFuture<FundsPage>> questions, final long leastMinor)
        {
            final Map<Integer, FundsPage> totals = new ConcurrentSkipListMap<>();
            // A shard that refuses gives nothing now. After any other failure that is not known.
            final List<CompletableFuture<Void>> answers = new ArrayList<>();
            questions.forEach(
                (sourceId, question) -> answers.add(question.thenAccept((own) -> totals.put(sourceId, own))
                .exceptionallyCompose((failure) -> leaveOutIfRefused(sourceId, failure))));

            return Futures.all(answers).thenCompose((told) -> totals.isEmpty() ? completedFuture(false) :
                credit(need, totals.keySet().iterator().next(), FundsTotal.ZERO, timeUp).thenCompose((own) ->
                {
                    planNextRound(totals, leastMinor);
                    totals.put(need.shardId, own);
                    final Map<Integer, List<FundsPage.Row>> before = seen;
                    seen = totals.entrySet().stream().filter((each) -> !each.getValue().rows().isEmpty())
                        .collect(Collectors.toMap(Map.Entry::getKey, (each) -> each.getValue().rows()));

                    return awaitTransit(need, totals, timeUp)
                        .thenApply((wasInTransit) -> wasInTransit || pools || !before.equals(seen));
                })).exceptionallyCompose((failure) -> links.after(RETRY).thenApply((over) -> true));
        }

        // Spare cash goes before that of stops. A single shard keeps to that order by itself.
        private void planNextRound(final Map<Integer, FundsPage> totals, final long leastMinor)
        {
            final Map<Integer, Long> keptMinor = totals.keySet().stream()
                .filter((id) -> totals.get(id).nextCursor() > 0)
                .collect(Collectors.toMap((id) -> id, (id) -> totals.get(id).nextCursor()));
            final boolean isEnough = leastMinor > 0 && keptMinor.values().stream().reduce(0L, Long::sum) >= leastMinor;
            takeableMinor = isEnough && (pools || keptMinor.size() == 1) ? keptMinor : Map.of();
            pools = isEnough;
        }

        private CompletableFuture<Void> leaveOutIfRefused(final int sourceId, final Throwable failure)
        {
            if (!(Futures.cause(failure) instanceof QueryRejectedException refusal))
            {
                return failedFuture(failure);
            }
            if (refusal.reason() == RejectReason.SHARD_NOT_READY || refusal.reason() == RejectReason.TOO_MANY ||
                refusal.reason() == RejectReason.ACTION_UNDER_WAY)
            {
                missingId = sourceId;
            }

            return completedFuture(null);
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

        return !silent.containsKey(shardId) && !links.presence(shardId).isAway();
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
    CompletableFuture<FundsPage> credit(
        final Need need, final int sourceId, final FundsTotal total, final CompletableFuture<Void> timeUp)
    {
        final boolean mayWait = waiting.incrementAndGet() <= WAITING_MAX;

        return ask(need, need.shardId,
            ShardQueries.awaitFunds(need.accountId, need.assetId, sourceId, mayWait ? total : FundsTotal.ZERO))
            .whenComplete((own, failure) -> waiting.decrementAndGet())
            .thenCompose(
            (own) -> (total.high() == FundsCodes.POSITION ? own.nextCursor() >= total.low() :
            total.above(own.with(sourceId).received()) == 0) || timeUp.isDone() ? completedFuture(own) :
            links.after(POLL).thenCompose((over) -> credit(need, sourceId, total, timeUp)));
    }

    private <T> CompletableFuture<T> ask(final Need need, final int shardId, final Query<?, ?, T> query)
    {
        query.onBehalfOf(need.onBehalfOf);

        return links.ask(shardId, query);
    }
}

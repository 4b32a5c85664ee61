package io.gavel.client.session;

import io.gavel.client.query.FundsPage;
import io.gavel.client.query.Query;
import io.gavel.client.query.ShardQueries;
import io.gavel.client.transport.Message;
import io.gavel.venue.FundsTotal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** Brings an account's funds from the other shards to one that needs them. */
public final class Funding
{
    /** For all that is available. */
    public static final long ALL = Long.MAX_VALUE;

    // A question that waits takes one of a session's 64 places for questions.
    private static final int WAITING_MAX = 24;
    private static final Duration POLL = Duration.ofMillis(20);

    private final ShardLinks links;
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
     * Has each other shard send an amount, as far as it has it, and waits for the credit. It never fails: a shard that
     * refuses has nothing to give. The time decides only when the caller goes on, and what is in transit still arrives.
     *
     * @return whether funds have moved, so that it may be worth asking again.
     */
    public CompletableFuture<Boolean> gather(
        final Need need, final long wantedMinor, final CompletableFuture<Void> timeUp)
    {
        final CompletableFuture<Boolean> hasMoved = new CompletableFuture<>();
        final Map<Integer, FundsPage> totals = new ConcurrentHashMap<>();
        final List<CompletableFuture<Void>> sources = new ArrayList<>();
        for (int id = 0; id < links.count(); id++)
        {
            final int sourceId = id;
            // To wait for a shard that is down would hold up all of the participant's commands.
            if (sourceId != need.shardId && links.isConnected(sourceId))
            {
                sources.add(ask(
                    need, sourceId, ShardQueries.send(need.accountId, need.assetId, need.shardId, wantedMinor, true))
                    .thenCompose(
                    (sent) -> credit(need, sourceId, sent.with(need.shardId).sent(), timeUp).thenAccept((own) ->
                    {
                        totals.put(sourceId, sent);
                        totals.put(need.shardId, own);
                        if (sent.amountMinor() >= wantedMinor)
                        {
                            hasMoved.complete(true);
                        }
                    })).exceptionally((refusal) -> null));
            }
        }
        Futures.all(sources).thenCompose((done) -> totals.values().stream().anyMatch((each) -> each.amountMinor() > 0) ?
            completedFuture(true) : awaitTransit(need, new TreeMap<>(totals), timeUp))
            .whenComplete((moved, failure) -> hasMoved.complete(failure == null && moved));
        timeUp.thenRun(() -> hasMoved.complete(false));

        return hasMoved;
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

package io.gavel.client.shard;

import io.gavel.client.GavelException;
import io.gavel.client.QueryRejectedException;
import io.gavel.client.ShardStatus;
import io.gavel.client.query.Futures;
import io.gavel.client.query.Progress;
import io.gavel.client.query.ShardLinks;
import io.gavel.client.query.ShardQueries;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ShardStepType;
import io.gavel.venue.ShardMap;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static java.time.Duration.ZERO;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

/**
 * Makes restored shards agree with the others again, and lets them trade. It needs all shards, and no courier. It can
 * be repeated after any failure.
 */
public final class Reconciler
{
    private static final int ROUNDS_MAX = 32;

    private final GavelException changed = new GavelException("the shards keep changing while they are reconciled");
    private final ShardLinks links;
    private final Deliveries deliveries;

    private interface PairStep
    {
        CompletableFuture<?> take(int sourceId, int targetId);
    }

    public Reconciler(final ShardLinks links)
    {
        this.links = links;
        deliveries = new Deliveries(links);
    }

    /** Gives the ids of the shards that had been restored. */
    public CompletableFuture<List<Integer>> reconcile()
    {
        return endRestores(1).thenCompose((ids) -> links.askAll(ShardQueries::status)
            .thenCompose(this::collectDebts).thenApply((done) -> ids));
    }

    // A courier would do this too. But payments wait for it, and the caller is about to list the debts that are left.
    private CompletableFuture<?> collectDebts(final List<ShardStatus> shards)
    {
        final List<ShardStatus> sharing = shards.stream().filter((each) -> !each.debtVersions().isEmpty()).toList();

        return eachPair(sharing, deliveries::debts).thenCompose((told) -> eachPair(sharing, this::deliverFunds))
            .thenCompose((paid) -> eachPair(sharing, deliveries::debts));
    }

    // It begins anew if shard 0 gets back a shard that it had lost, or if a shard changes meanwhile.
    private CompletableFuture<List<Integer>> endRestores(final int round)
    {
        return links.askAll(ShardQueries::status).thenCompose((before) ->
        {
            final List<ShardStatus> restored = before.stream().filter(ShardStatus::isRestored).toList();

            // What is read after the fences can't be overtaken by a message of a lost epoch.
            return restored.isEmpty() ? completedFuture(List.<Integer>of()) : links.ask(0, ShardQueries.placement())
                .thenCompose((known) -> eachPair(before, (from, to) -> fence(known.map(), from, to)))
                .thenCompose((fenced) -> links.askAll(ShardQueries::status)).thenCompose((all) -> copy(before, all))
                .thenCompose((copied) -> links.askAll(ShardQueries::status)).thenCompose((now) ->
                {
                    requireSameShards(now.size() == before.size() && now.get(0).sentSeqs().size() == now.size());

                    // Receipts first, so that they can pay for the sendings. No shard opens before it has the debts.
                    return eachPair(now, this::repeatReceipts)
                        .thenCompose((done) -> eachPair(now, this::repeatSendings))
                        .thenCompose((done) -> eachPair(now, (from, to) -> deliveries.controls(from, to, ZERO)))
                        .thenCompose((done) -> eachPair(now, deliveries::debts))
                        .thenCompose((done) -> eachPair(now, deliveries::excess));
                })
                .thenCompose((done) -> Futures.all(restored.stream().map((each) -> links.ask(each.shardId(),
                ShardQueries.step(ShardStepType.END_RESTORE, each.shardId(), each.epoch()))).toList()))
                .thenApply((ended) -> restored.stream().map(ShardStatus::shardId).toList());
        }).exceptionallyCompose((failure) -> round < ROUNDS_MAX && Futures.cause(failure) == changed ?
            links.after(CourierTasks.PAUSE).thenCompose((over) -> endRestores(round + 1)) : failedFuture(failure));
    }

    // The others refuse a cluster that was taken back, if its successor has a later epoch. The copies will show that.
    private CompletableFuture<Long> fence(final ShardMap map, final int sourceId, final int targetId)
    {
        final boolean isJoining =
            map.shards().stream().anyMatch((each) -> each.shardId() == sourceId && each.isJoining());

        return deliveries.fence(sourceId, targetId).exceptionallyCompose((failure) ->
            isJoining && Futures.cause(failure) instanceof QueryRejectedException ? completedFuture(0L) :
            failedFuture(failure));
    }

    // Shard 0 may have gone back to when another cluster was being added under a shard's id, and was then taken back.
    private static boolean hasAskedAll(final List<ShardStatus> asked, final ShardMap map)
    {
        return map.shards().stream().allMatch((each) -> each.isJoining() ||
            each.shardId() < asked.size() && asked.get(each.shardId()).venueId() == each.venueId());
    }

    private void requireSameShards(final boolean areSame)
    {
        if (!areSame)
        {
            throw changed;
        }
    }

    // A shard that is not filled yet has no funds, and may not know of the others. So may a restored one.
    private static CompletableFuture<?> eachPair(final List<ShardStatus> shards, final PairStep step)
    {
        CompletableFuture<?> last = completedFuture(null);
        for (final ShardStatus source : shards)
        {
            for (final ShardStatus target : shards)
            {
                if (source != target && knows(source, target) && knows(target, source))
                {
                    last = last.thenCompose((before) -> step.take(source.shardId(), target.shardId()));
                }
            }
        }

        return last;
    }

    private static boolean knows(final ShardStatus shard, final ShardStatus other)
    {
        return shard.copyCursor() >= 0 && other.shardId() < shard.sentSeqs().size();
    }

    // Each shard has a beginning of the same changes. One that shard 0 had lost could give an account's id out again.
    private CompletableFuture<?> copy(final List<ShardStatus> fenced, final List<ShardStatus> shards)
    {
        final List<ShardStatus> filled =
            shards.stream().filter((each) -> each.copyCursor() >= 0 && !each.sentSeqs().isEmpty()).toList();
        final ShardStatus most = Collections.max(filled, Comparator.comparingLong(ShardStatus::copyCursor));
        final ShardStatus first = shards.get(0);

        return copy(first.isRestored() ? most : first, first, most.copyCursor())
            .thenCompose((copied) -> links.ask(0, ShardQueries.placement()))
            .thenAccept((placement) -> requireSameShards(hasAskedAll(fenced, placement.map())))
            .thenCompose((same) -> Futures.all(
            filled.stream().skip(1).map((each) -> copy(first, each, most.copyCursor())).toList()));
    }

    // At least one page, by which the target sees whether it has had the same changes so far.
    private CompletableFuture<Void> copy(final ShardStatus source, final ShardStatus target, final long count)
    {
        final long[] cursor = {target.copyCursor()};

        return source == target ? completedFuture(null) : Futures.repeat(() ->
            deliveries.copies(source.shardId(), target.shardId(), target, 0, cursor[0], false).thenApply((progress) ->
            {
                final long before = cursor[0];
                cursor[0] = Deliveries.copied(progress, target.shardId());
                requireSameShards(cursor[0] != before || before >= count);

                return cursor[0] < count;
            })).exceptionallyCompose((failure) ->
            Futures.cause(failure) instanceof QueryRejectedException && cursor[0] < count ?
            explain(failure, source.shardId(), target.shardId(), cursor[0]) : failedFuture(failure));
    }

    // Either shard may have refused.
    private CompletableFuture<Void> explain(
        final Throwable refusal, final int sourceId, final int targetId, final long cursor)
    {
        final String text = "shard " + targetId + " has lost more changes of reference data than shard " + sourceId +
            " keeps: restore it from a later backup, or all shards to about the same time";

        return ShardReads.unlessRefused(links.ask(sourceId, ShardQueries.copies(0, 0, cursor, false)))
            .thenCompose((page) ->
            failedFuture(page.isPresent() ? refusal : new QueryRejectedException(text, RejectReason.SHARD_NOT_READY)));
    }

    private CompletableFuture<Progress> deliverFunds(final int sourceId, final int targetId)
    {
        return deliveries.fence(sourceId, targetId)
            .thenCompose((seq) -> deliveries.funds(sourceId, targetId, seq, false));
    }

    private CompletableFuture<?> repeatReceipts(final int sourceId, final int targetId)
    {
        return deliverFunds(sourceId, targetId)
            .thenApply((progress) -> Deliveries.taken(progress, targetId, "funds from shard " + sourceId));
    }

    private CompletableFuture<?> repeatSendings(final int sourceId, final int targetId)
    {
        final long[] cursor = {0};

        return Futures.repeat(() -> links.ask(targetId, ShardQueries.rows(sourceId, cursor[0])).thenCompose((page) ->
            links.ask(sourceId, ShardQueries.receive(targetId, page, 0, true)).thenApply((progress) ->
            {
                Deliveries.taken(progress, sourceId, "its lost sendings to shard " + targetId);
                cursor[0] = page.nextCursor();

                return page.hasMore();
            })));
    }
}

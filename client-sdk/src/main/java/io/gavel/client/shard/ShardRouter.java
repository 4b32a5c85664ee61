package io.gavel.client.shard;

import io.gavel.client.CommandFuture;
import io.gavel.client.CommandReport;
import io.gavel.client.Identity;
import io.gavel.client.OutOfReachException;
import io.gavel.client.Report;
import io.gavel.client.query.Futures;
import io.gavel.client.query.Places;
import io.gavel.client.query.Queries;
import io.gavel.client.query.ShardConnections;
import io.gavel.client.query.ShardCore;
import io.gavel.client.query.ShardQueries;
import io.gavel.client.query.Shards;
import io.gavel.client.query.SharedQuestion;
import io.gavel.client.query.SpreadQueries;
import io.gavel.client.transport.Message;
import io.gavel.venue.Listing;
import io.gavel.venue.ShardMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** Takes each command to the shards that it is for, and fetches the funds that it needs there. For any thread. */
public final class ShardRouter<C extends ShardCore> implements Shards<C>
{
    static final Duration WAIT_MAX = Duration.ofSeconds(5);
    private static final Duration CREDIT_WAIT = Duration.ofSeconds(10);

    final ShardCores<C> cores;
    final ShardReads reads;
    final Funding funding;
    /** Null unless answers are to have their places in the one sequence. */
    final MergedSequence merged;

    final SentIds sentIds = new SentIds();
    final Lanes lanes;
    // A dead man's timer would run out while its renewal waits behind an order without funds.
    final Lanes timerLanes;
    /** By participant and kind of timer. */
    final Map<Object, LateTimer> newestTimers = new ConcurrentHashMap<>();
    final SharedQuestion<List<Integer>> copied = new SharedQuestion<>(this::awaitCopies);
    /** By shard: its newest event. */
    final List<SharedQuestion<Long>> newestSeqs;
    final SharedQuestion<Boolean> carried = new SharedQuestion<>(this::carryCopies);
    final SharedQuestion<List<Integer>> excessTold = new SharedQuestion<>(this::tellExcess);

    // The last cancel on disconnect that was set for all shards; else null.
    private volatile Protection protection;
    private volatile boolean mayCatchUp = true;

    private record Protection(byte[] command, Set<ShardCore> told)
    {
    }

    public ShardRouter(final ShardCores<C> cores, final boolean isMerged)
    {
        this.cores = cores;
        merged = isMerged ? new MergedSequence(cores) : null;
        reads = new ShardReads(cores, sentIds);
        funding = new Funding(cores);
        newestSeqs = IntStream.range(0, ShardMap.SHARDS_MAX).mapToObj((id) ->
            new SharedQuestion<>(() -> cores.ask(id, Queries.self()).thenApply(Identity::eventSeq))).toList();
        lanes = new Lanes(cores, WAIT_MAX);
        timerLanes = new Lanes(cores, WAIT_MAX);
        // Shard 0 tells the map after each logon, and every few seconds to an idle client.
        cores.watch(this::catchUp);
    }

    // So an operator needs no courier for a shard that was away. Where this fails, status says that the shard waits.
    private void catchUp(final ShardMap map)
    {
        if (map.isSharded() && mayCatchUp)
        {
            cores.filled().filter((id) -> !cores.presence(id).isAway())
                .forEach((id) -> new CatchUp(cores, id).attempt(false).thenAccept((may) -> mayCatchUp = may));
        }
    }

    Lanes.Lane laneOf(final Routing routing, final int onBehalfOf)
    {
        return (routing.setsTimer() ? timerLanes : lanes).of(onBehalfOf);
    }

    @Override
    public void watchTimer(
        final UnsafeBuffer message, final int onBehalfOf, final CommandFuture<? extends Report> answer)
    {
        new LateTimer(this, message, onBehalfOf).watch(answer);
    }

    /** A cancel on disconnect goes to the shards that there are now. */
    void onCancelOnDisconnect(final byte[] command)
    {
        protection = new Protection(command, ConcurrentHashMap.newKeySet());
        cores.filled().filter(cores::isConnected).forEach((id) -> protection.told.add(cores.core(id)));
    }

    /** A shard that was added since gets it before its first order. Shard 0 tells it too. */
    void protect(final ShardCore core)
    {
        final Protection last = protection;
        if (last != null && !last.told.contains(core))
        {
            core.submit(new UnsafeBuffer(last.command.clone()), null, core.newCommandFuture());
            last.told.add(core);
        }
    }

    @Override
    public <T extends Report> CommandFuture<T> submit(
        final UnsafeBuffer message, final Listing instrument, final int onBehalfOf, final int shardId,
        final CommandFuture<T> answer)
    {
        new Trip<>(this, message, instrument, onBehalfOf, shardId, answer).begin();

        return answer;
    }

    @Override
    public CompletableFuture<List<CommandReport>> submitToFurther(final Supplier<UnsafeBuffer> command)
    {
        return cores.fresh()
            .thenCompose((known) -> Futures.all(further().filter((id) -> !cores.presence(id).isAway())
                .mapToObj((id) -> submitUnlessAway(id, command.get())).toList()))
            .thenApply((answers) -> answers.stream().flatMap(Optional::stream).toList());
    }

    private CompletableFuture<Optional<CommandReport>> submitUnlessAway(final int shardId, final UnsafeBuffer command)
    {
        final CompletableFuture<CommandReport> answer =
            cores.coreSoon(shardId).thenCompose((core) -> core.submit(command, null, core.newCommandFuture()));
        return cores.presence(shardId).untilAway(answer, true).thenApply(Optional::of).exceptionallyCompose(
            (failure) -> Futures.cause(failure) instanceof OutOfReachException ?
                completedFuture(Optional.empty()) : CompletableFuture.failedFuture(failure));
    }

    @Override
    public ShardConnections<C> cores()
    {
        return cores;
    }

    @Override
    public SpreadQueries reads()
    {
        return reads;
    }

    @Override
    public boolean isMerged()
    {
        return merged != null;
    }

    @Override
    public CompletableFuture<Places> newestPlaces()
    {
        return merged.newest();
    }

    @Override
    public CompletableFuture<Places> merge(final int shardId)
    {
        return (merged != null ? merged : new MergedSequence(cores)).cover(shardId);
    }

    @Override
    public void onRead(final int shardId, final long eventSeq)
    {
        Objects.requireNonNull(merged, "the client's context needs mergedShards()").onRead(shardId, eventSeq);
    }

    @Override
    public long omissions(final int shardId)
    {
        return merged == null ? 0 : merged.omissions(shardId);
    }

    @Override
    public CompletableFuture<Long> moveFunds(final int onBehalfOf, final long accountId, final int assetId,
        final long amountMinor, final int sourceId, final int targetId)
    {
        final Presence shard = cores.presence(cores.presence(sourceId).isAway() ? sourceId : targetId);
        if (shard.isAway())
        {
            return CompletableFuture.failedFuture(shard.failure(false));
        }
        final Funding.Need need = new Funding.Need(onBehalfOf, accountId, assetId, targetId);

        return reads.ask(sourceId, onBehalfOf, ShardQueries.send(accountId, assetId, targetId, amountMinor, 0))
            .thenCompose((sent) -> funding.credit(need, sourceId, sent.with(targetId).sent(), cores.after(CREDIT_WAIT))
            .thenApply((credited) -> sent.amountMinor()));
    }

    @Override
    public CompletableFuture<Long> copiedHash(final int shardId)
    {
        return CopiedHash.of(cores, shardId);
    }

    @Override
    public CompletableFuture<List<Integer>> reconcile()
    {
        return cores.connected().thenCompose((done) -> new Reconciler(cores).reconcile());
    }

    /** Tells a shard of another's debts, without waiting for a courier. It gives false where that has failed. */
    CompletableFuture<Boolean> tellDebts(final int sourceId, final int targetId)
    {
        if (sourceId == targetId || !cores.isConnected(sourceId) || !cores.isConnected(targetId))
        {
            return completedFuture(sourceId == targetId);
        }

        return holdsSoon(new Deliveries(cores).debts(sourceId, targetId).thenApply((done) -> true));
    }

    /** Brings shard 0's debts to a shard before staff pays out there. The repeat of a done request needs none. */
    CompletableFuture<Boolean> clearPayout(final int shardId, final long requestKey)
    {
        if (shardId == 0 || !cores.isConnected(shardId))
        {
            return completedFuture(true);
        }

        // A trader may not ask this, and can pay nothing out there.
        return holdsSoon(cores.ask(shardId, ShardQueries.status()).thenApply((own) -> !own.debtVersions().isEmpty()))
            .thenCompose((needsDebts) -> needsDebts ? tellDebts(0, shardId) : completedFuture(true))
            .thenCompose((isTold) -> isTold || requestKey <= 0 ? completedFuture(isTold) :
            holdsSoon(cores.ask(shardId, ShardQueries.requestKey(requestKey)).thenApply((done) -> done.value() != 0)));
    }

    // False for a refusal, and where no answer comes in time.
    CompletableFuture<Boolean> holdsSoon(final CompletableFuture<Boolean> answer)
    {
        return CompletableFuture.anyOf(answer, cores.after(WAIT_MAX))
            .handle((first, refusal) -> Boolean.TRUE.equals(first));
    }

    // Only an operator may. Where this fails, a courier does it.
    private CompletableFuture<Boolean> carryCopies()
    {
        return holdsSoon(cores.ask(0, ShardQueries.awaitCopies(0)).thenCompose((first) ->
            Futures.all(cores.filled().filter((id) -> id > 0 && cores.isConnected(id))
            .mapToObj((id) -> new Deliveries(cores).catchUp(id, first.value(), cores.after(WAIT_MAX))).toList()))
            .thenApply((done) -> true));
    }

    /** Gives whether a shard gets shard 0's changes in time, from this client or from a courier. */
    CompletableFuture<Boolean> bringCopies(final int shardId)
    {
        carried.ask();

        // A gateway counts the shard as away until the caller's command has ended, so this asks regardless.
        return holdsSoon(cores.ask(0, ShardQueries.awaitCopies(0)).thenCompose((first) -> cores
            .ask(shardId, ShardQueries.awaitCopies(first.value())).thenApply((own) -> own.value() >= first.value())));
    }

    /** Fails a shard's answer that does not come in time. */
    <T> CompletableFuture<T> soon(final int shardId, final CompletableFuture<T> answer)
    {
        cores.after(WAIT_MAX).thenRun(() -> answer.completeExceptionally(cores.presence(shardId).failure(false)));

        return cores.presence(shardId).untilAway(answer, false);
    }

    /** Fails unless a restriction that shard 0 has taken comes to hold on each shard within reach. */
    CompletableFuture<Void> confirm(final boolean setsSharedLimit)
    {
        // Who has locked himself out can ask no more.
        return copied.ask().exceptionally((failure) -> further().filter(cores::isConnected).boxed().toList())
            .thenCompose((ids) -> ids.isEmpty() && setsSharedLimit ? excessTold.ask() : completedFuture(ids))
            .thenAccept((ids) ->
            {
                if (!ids.isEmpty())
                {
                    throw new OutOfReachException(ids);
                }
            });
    }

    private CompletableFuture<List<Integer>> tellExcess()
    {
        return lagging(cores.filled().filter(cores::isConnected), (targetId) -> CompletableFuture.allOf(
            cores.filled().filter((id) -> id != targetId && cores.isConnected(id))
            .mapToObj((id) -> new Deliveries(cores).excess(id, targetId)).toArray(CompletableFuture[]::new))
            .thenApply((done) -> true));
    }

    // Some seconds at most: a change is safe once shard 0 has it, and arrives when a courier runs.
    private CompletableFuture<List<Integer>> awaitCopies()
    {
        return cores.ask(0, ShardQueries.awaitCopies(0)).thenCompose((first) -> cores.fresh().thenCompose((known) ->
            lagging(further(), (id) -> hasCopies(id, first.value()))));
    }

    // A shard also answers without them, when the question is repeated after three seconds or to a new leader.
    private CompletableFuture<Boolean> hasCopies(final int shardId, final long count)
    {
        final Supplier<CompletableFuture<Boolean>> question = () ->
            reads.askUnlessAway(shardId, Message.ONESELF, ShardQueries.awaitCopies(count))
            .thenApply((copies) -> copies.value() >= count);

        return question.get().thenCompose((has) -> has ? completedFuture(true) : question.get());
    }

    private IntStream further()
    {
        return cores.filled().filter((id) -> id > 0);
    }

    // The shards within reach for which something does not hold in time.
    private CompletableFuture<List<Integer>> lagging(
        final IntStream shardIds, final IntFunction<CompletableFuture<Boolean>> holds)
    {
        return Futures.all(shardIds.mapToObj((id) -> holdsSoon(holds.apply(id))
            .thenApply((isSo) -> isSo || !cores.isConnected(id) ? ANY : id)).toList())
            .thenApply((ids) -> ids.stream().filter((id) -> id != ANY).toList());
    }
}

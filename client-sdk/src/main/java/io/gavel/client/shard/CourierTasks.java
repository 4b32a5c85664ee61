package io.gavel.client.shard;

import io.gavel.client.GavelException;
import io.gavel.client.ShardStatus;
import io.gavel.client.query.Futures;
import io.gavel.client.query.Query;
import io.gavel.client.query.ShardLinks;
import io.gavel.client.query.ShardQueries;
import io.gavel.client.query.Shards;
import io.gavel.schema.ShardStepType;
import io.gavel.venue.CopiedCommands;
import io.gavel.venue.ShardMap;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** The work behind a {@link io.gavel.client.Courier}. */
public final class CourierTasks implements Shards.Tasks
{
    static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration EXCESS_PAUSE = Duration.ofSeconds(1);
    private static final Duration LEASE_PAUSE = Duration.ofSeconds(1);
    private static final Duration MOVE_PAUSE = Duration.ofMillis(20);

    private final ShardLinks links;
    private final Deliveries deliveries;
    private final MergedSequence merged;
    private final BiConsumer<String, Throwable> listener;
    private final Set<String> running = ConcurrentHashMap.newKeySet();
    private final Map<String, String> problems = new ConcurrentHashMap<>();
    // By shard, as each was when it was last tended.
    private final Map<Integer, ShardStatus> statuses = new ConcurrentHashMap<>();
    private volatile int shardCount;
    private volatile int filledCount;
    private volatile boolean isClosed;

    /** Begins to work. */
    public CourierTasks(final ShardLinks links, final BiConsumer<String, Throwable> listener)
    {
        this.links = new UntilClosed(links);
        this.listener = listener;
        deliveries = new Deliveries(this.links);
        merged = new MergedSequence(this.links);
        run("watching shard 0", 0, this::watchFirst);
    }

    // A shard keeps a question until there is news, so its answer may come long after the courier was closed.
    private final class UntilClosed implements ShardLinks
    {
        private final ShardLinks open;

        UntilClosed(final ShardLinks open)
        {
            this.open = open;
        }

        @Override
        public int count()
        {
            return open.count();
        }

        @Override
        public boolean isConnected(final int shardId)
        {
            return open.isConnected(shardId);
        }

        @Override
        public <T> CompletableFuture<T> ask(final int shardId, final Query<?, ?, T> query)
        {
            return isClosed ? CompletableFuture.failedFuture(new GavelException("the courier is closed")) :
                open.ask(shardId, query);
        }

        @Override
        public CompletableFuture<Void> after(final Duration time)
        {
            return open.after(time);
        }
    }

    @Override
    public Map<String, String> problems()
    {
        return Map.copyOf(problems);
    }

    // Repeats a task for as long as a shard is there, with a pause after each failure.
    private void run(final String task, final int shardId, final Supplier<CompletableFuture<?>> step)
    {
        if (running.add(task))
        {
            Futures.repeat(() -> isClosed || shardId > 0 && shardId >= shardCount ? completedFuture(false) :
                Futures.attempt(() -> step.get().thenApply((done) -> true))
                .handle((done, failure) -> after(task, failure)).thenCompose((next) -> next))
                .whenComplete((done, failure) ->
                {
                    problems.remove(task);
                    running.remove(task);
                });
        }
    }

    private CompletableFuture<Boolean> after(final String task, final Throwable failure)
    {
        final Throwable cause = Futures.cause(failure);
        final String problem = cause == null ? null : String.valueOf(cause.getMessage());
        final String before = problem == null ? problems.remove(task) : problems.put(task, problem);
        if (!Objects.equals(problem, before) && !isClosed)
        {
            listener.accept(task, cause);
        }

        return failure == null ? completedFuture(true) : links.after(PAUSE).thenApply((over) -> true);
    }

    private CompletableFuture<?> watchFirst()
    {
        return links.ask(0, ShardQueries.status()).thenCompose((status) ->
        {
            shardCount = status.sentSeqs().size();

            return filledCount == shardCount ? completedFuture(filledCount) : links.ask(0, ShardQueries.placement())
                .thenApply((known) -> (int)known.map().shards().stream().filter((each) -> !each.isJoining()).count());
        }).thenCompose((filled) ->
        {
            filledCount = filled;
            for (int id = 0; id < shardCount; id++)
            {
                start(id);
            }

            return links.after(PAUSE);
        });
    }

    private void start(final int shardId)
    {
        if (shardId < filledCount)
        {
            run("catching shard " + shardId + " up", shardId, () -> new CatchUp(links, shardId).attempt(true)
                .thenCompose((isAnswered) -> isAnswered ? completedFuture(null) : links.after(PAUSE)));
            run("the lease of shard " + shardId, shardId, () -> new CatchUp(links, shardId).renewLease(filledCount)
                .thenCompose((done) -> links.after(LEASE_PAUSE)));
        }
        run("tending shard " + shardId, shardId, () -> tend(shardId));
        run("cash for stops on shard " + shardId, shardId, new StopFunding(links, shardId)::step);
        if (shardId > 0)
        {
            run("copies to shard " + shardId, shardId, new Copying(shardId)::step);
        }
        for (int id = 0; id < filledCount && shardId < filledCount; id++)
        {
            if (id != shardId)
            {
                run("funds from shard " + id + " to shard " + shardId, Math.max(id, shardId),
                    new Carrying(id, shardId)::step);
                startControls("stops", id, shardId, Duration.ZERO);
                startControls("releases", id, shardId, ShardRouter.WAIT_MAX);
                startVolumes(id, shardId);
                startDebts(id, shardId);
                startExcess(id, shardId);
            }
        }
    }

    private void startControls(final String what, final int sourceId, final int targetId, final Duration delay)
    {
        run(what + " from shard " + sourceId + " to shard " + targetId, Math.max(sourceId, targetId),
            () -> deliveries.controls(sourceId, targetId, delay).thenCompose((done) -> links.after(PAUSE.plus(delay))));
    }

    private void startExcess(final int sourceId, final int targetId)
    {
        run("excess orders from shard " + sourceId + " to shard " + targetId, Math.max(sourceId, targetId),
            () -> deliveries.excess(sourceId, targetId).thenCompose((done) -> links.after(EXCESS_PAUSE)));
    }

    // A venue that never had a debt or a restore is spared these tasks.
    private void startDebts(final int sourceId, final int targetId)
    {
        if (lacksDebts(sourceId, targetId))
        {
            run("debts from shard " + sourceId + " to shard " + targetId, Math.max(sourceId, targetId),
                () -> (lacksDebts(sourceId, targetId) ? deliveries.debts(sourceId, targetId) : completedFuture(null))
                .thenCompose((done) -> links.after(PAUSE)));
        }
        final List<Long> versions = statuses.containsKey(0) ? statuses.get(0).debtVersions() : List.of();
        if (sourceId == 0 && !versions.isEmpty() && versions.get(0) > 0)
        {
            run("announced debts to shard " + targetId, targetId,
                () -> links.ask(0, ShardQueries.step(ShardStepType.CONFIRM_DEBTS, targetId, 0))
                .handle((news, refusal) -> refusal == null ? deliveries.confirmDebts(targetId) : links.after(PAUSE))
                .thenCompose((next) -> next));
        }
    }

    private boolean lacksDebts(final int sourceId, final int targetId)
    {
        return statuses.containsKey(sourceId) && statuses.containsKey(targetId) &&
            statuses.get(targetId).lacksDebtsOf(statuses.get(sourceId));
    }

    // A venue without fee tiers is spared these tasks.
    private void startVolumes(final int sourceId, final int targetId)
    {
        if (statuses.containsKey(sourceId) && statuses.get(sourceId).volumeRollNs() > 0)
        {
            run("volumes from shard " + sourceId + " to shard " + targetId, Math.max(sourceId, targetId),
                () -> carryVolumes(sourceId, targetId).thenCompose((done) -> links.after(PAUSE)));
        }
    }

    private CompletableFuture<?> carryVolumes(final int sourceId, final int targetId)
    {
        final ShardStatus target = statuses.get(targetId);
        final long[] next = {target != null && target.lacksVolumesOf(statuses.get(sourceId)) ? 0 : -1};

        return Futures.repeat(() -> next[0] < 0 ? completedFuture(false) :
            links.ask(sourceId, ShardQueries.volumes((int)next[0]))
            .thenCompose((page) -> links.ask(targetId, ShardQueries.receive(sourceId, page))).thenApply((progress) ->
            {
                next[0] = progress.value();

                return true;
            }));
    }

    private final class Carrying
    {
        private final int sourceId;
        private final int targetId;
        private long creditedSeq = Long.MAX_VALUE;

        Carrying(final int sourceId, final int targetId)
        {
            this.sourceId = sourceId;
            this.targetId = targetId;
        }

        CompletableFuture<?> step()
        {
            return deliveries.funds(sourceId, targetId, creditedSeq, true).thenAccept((progress) ->
            {
                creditedSeq = progress.value();
                Deliveries.taken(progress, targetId, "funds, which stay in transit");
            });
        }
    }

    private final class Copying
    {
        private final int targetId;
        // Null until it has been asked, and after a failure: it may have been restored, or be another cluster.
        private ShardStatus known;
        private long cursor;

        Copying(final int targetId)
        {
            this.targetId = targetId;
        }

        CompletableFuture<?> step()
        {
            final ShardStatus target = known;
            known = null;

            return target == null ? find() : deliveries.copies(0, targetId, target, 0, cursor, true)
                .thenCompose((progress) -> goOn(target, Deliveries.copied(progress, targetId)));
        }

        private CompletableFuture<?> find()
        {
            return links.ask(0, ShardQueries.placement()).thenCompose((placement) ->
            {
                if (targetId >= placement.map().shards().size())
                {
                    throw new GavelException("the venue has no shard " + targetId + " any more");
                }
                final ShardMap.Shard target = placement.map().shards().get(targetId);

                return links.ask(targetId, ShardQueries.status()).thenCompose((status) ->
                {
                    final boolean isBlank = status.sentSeqs().isEmpty();
                    if (status.venueId() != target.venueId() || !target.isJoining() &&
                        (isBlank || status.copyCursor() < 0))
                    {
                        throw new GavelException("the cluster at " + target.members() + " is not shard " + targetId +
                            ", or was restored to before it was filled: restore it from a later backup");
                    }

                    return goOn(status, isBlank ? CopiedCommands.FIRST_CURSOR : status.copyCursor());
                });
            });
        }

        // Also where nothing is new, as shard 0 may have been restored to before it was told.
        private CompletableFuture<Void> goOn(final ShardStatus target, final long reached)
        {
            // A new shard must know all debtors before it gets funds, and who is above his new share of a limit.
            final IntStream sources = IntStream.range(0, targetId < filledCount ? 0 : targetId);

            return (reached < 0 ? completedFuture(null) :
                Futures.all(sources.mapToObj((id) -> deliveries.debts(id, targetId)
                .thenCompose((told) -> deliveries.catchUp(id, reached))
                .thenCompose((caughtUp) -> deliveries.excess(id, targetId)).thenApply((told) -> id)).toList())
                .thenCompose((done) ->
                links.ask(0, ShardQueries.step(ShardStepType.CONFIRM_COPIES, targetId, reached)))).thenAccept((told) ->
                {
                    cursor = reached;
                    known = target;
                });
        }
    }

    // Gateways merge what they need at once. This is for the readers of the one sequence that have no session.
    private CompletableFuture<?> tend(final int shardId)
    {
        return links.ask(shardId, ShardQueries.status()).thenCompose((status) ->
        {
            statuses.put(shardId, status);
            final boolean isReady = !status.isRestored() && status.copyCursor() >= 0 && !status.sentSeqs().isEmpty();

            return (isReady && status.strayAssets() > 0 ? deliveries.sweep(shardId) : completedFuture((Void)null))
                .thenCompose((swept) -> shardId > 0 ? merged.cover(shardId).thenApply((places) -> null) :
                isReady && status.move() != null ? advance(status.move()) : completedFuture(null));
        }).thenCompose((done) -> links.after(PAUSE));
    }

    // A move ends once no other shard has any of the asset, none is in transit, and the target has the terms.
    private CompletableFuture<Void> advance(final ShardStatus.Move move)
    {
        return links.askAll(ShardQueries::status).thenCompose((all) ->
        {
            final boolean isSwept = all.size() == shardCount && all.stream().allMatch((each) -> each.move() != null &&
                each.move().moveId() == move.moveId() && each.strayAssets() == 0 && !each.isRestored());

            return !isSwept ? completedFuture(null) : links.after(MOVE_PAUSE)
                .thenCompose((over) -> links.ask(move.targetId(), ShardQueries.status())).thenCompose((target) ->
                target.move() == null || target.move().moveId() != move.moveId() ||
                all.stream().anyMatch((each) -> each.inTransitTo(target) > 0) ? completedFuture(null) : finish(target));
        });
    }

    private CompletableFuture<Void> finish(final ShardStatus target)
    {
        return deliveries.terms(target)
            .thenCompose((done) -> links.ask(0, ShardQueries.step(ShardStepType.END_MOVE, 0, target.move().moveId())))
            .thenApply((ended) -> null);
    }

    @Override
    public void close()
    {
        isClosed = true;
    }
}

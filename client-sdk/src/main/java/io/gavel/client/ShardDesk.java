package io.gavel.client;

import io.gavel.client.query.Futures;
import io.gavel.client.query.Queries;
import io.gavel.client.query.ShardConnections;
import io.gavel.client.query.ShardQueries;
import io.gavel.client.query.Shards;
import io.gavel.client.transport.Message;
import io.gavel.schema.AddShardEncoder;
import io.gavel.schema.MoveAssetEncoder;
import io.gavel.schema.RemoveShardEncoder;
import io.gavel.schema.SetLeaseEncoder;
import io.gavel.schema.SettleDebtEncoder;
import io.gavel.schema.ShardStepType;
import io.gavel.venue.Asset;
import io.gavel.venue.CopiedCommands;
import io.gavel.venue.Members;
import io.gavel.venue.ShardMap;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static io.gavel.client.transport.Message.message;
import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * The shards of a venue. A trader may read the map and move his own funds, and the rest is for operators. Only a client
 * that was connected with {@link GavelClient.Context#allShards()} has one.
 */
public final class ShardDesk
{
    private static final Duration MOVE_POLL = Duration.ofMillis(50);

    private final Route route;
    private final Shards<ClientCore> router;
    private final ShardConnections<ClientCore> cores;
    private final int onBehalfOf;
    private final String why;

    /** What an account owes on a shard. */
    public record Debt(int shardId, long accountId, int assetId, long amountMinor)
    {
    }

    ShardDesk(final Route route, final int onBehalfOf, final String why)
    {
        if (route.router() == null)
        {
            throw new IllegalStateException("this client sees one cluster: connect it with allShards()");
        }
        this.route = route;
        this.onBehalfOf = onBehalfOf;
        this.why = why;
        router = route.router();
        cores = router.cores();
    }

    /** The map as this client knows it. Shard 0 tells it of each change. It never waits. */
    public Placement placement()
    {
        return cores.placement();
    }

    /** The map, with all changes that this client has heard of. */
    public CompletableFuture<Placement> freshPlacement()
    {
        return cores.fresh();
    }

    /**
     * Gives a listener the map now, and whenever it may have changed: then on the client's thread, so it must not
     * block.
     */
    public void watch(final Consumer<ShardMap> listener)
    {
        cores.watch(listener);
    }

    /**
     * What a shard adds to an account's balances: what it has, plus what it has sent, less what it has received. That
     * may be below zero. It comes on that shard's thread, behind just those of its reports that it includes.
     */
    public CompletableFuture<Account> partOf(final long accountId, final int shardId)
    {
        return router.reads().ask(shardId, onBehalfOf, Queries.account(accountId, true));
    }

    /** Whether this client has a session with a shard now. */
    public boolean isConnected(final int shardId)
    {
        return cores.isConnected(shardId);
    }

    /** Completes once each shard has let this client in, also one that was added a moment ago. */
    public CompletableFuture<Void> connected()
    {
        return cores.connected();
    }

    /**
     * Moves what is available of an amount to the same account on another shard. Orders do that by themselves, but for
     * {@link RawOrders}, and for cash on shard 0 of a trader who also has a client that sees only that shard. The
     * amount
     * may be moved twice where a leader changes meanwhile.
     *
     * @return what was sent, once it is credited, or after ten seconds in transit.
     */
    public CompletableFuture<BigDecimal> moveFunds(
        final long accountId, final String asset, final BigDecimal amount, final int fromShardId, final int toShardId)
    {
        AdminChecks.account(accountId);
        final Asset of = route.core().asset(asset);
        final long amountMinor = AdminChecks.amountMinor(amount, of);

        return router.moveFunds(onBehalfOf, accountId, of.assetId(), amountMinor, fromShardId, toShardId)
            .thenApply(of::toDecimal);
    }

    /**
     * Makes an empty cluster the next shard, or gives a shard other members. A courier then fills a new one. No asset
     * can move until it has.
     *
     * @param venueId    of that cluster, as its {@link GavelClient#epochs()} say.
     * @param slotRanges each has room for 1,048,576 open orders; the venue has 16, and shard 0 keeps those that are
     * left.
     * @return the report; its resultId is the shard's id.
     */
    public CompletableFuture<AdminReport> add(final long venueId, final String members, final int slotRanges)
    {
        final String list = Members.parse(members).toString();
        AdminChecks.check(list.length() <= AddShardEncoder.membersLength(),
            "members of " + list.length() + " characters: expected at most " + AddShardEncoder.membersLength());

        return changeMap(
            message(new AddShardEncoder()).venueId(venueId).members(list).slotRanges(slotRanges).why(why));
    }

    /**
     * Has each shard stop trading once it has not heard from every other one for this long: 5 s to 1 h. With zero, as
     * at first, it trades on. See also {@link GavelOperator#liftLease()}.
     */
    public CompletableFuture<AdminReport> setLease(final Duration duration)
    {
        return operator(0).submit(
            message(new SetLeaseEncoder()).durationNs(TimeUnit.NANOSECONDS.convert(duration)).why(why));
    }

    /** Takes {@link #add} back, while the shard is not filled yet. */
    public CompletableFuture<AdminReport> cancelAdd()
    {
        return changeMap(message(new RemoveShardEncoder()).why(why));
    }

    /**
     * Begins to move an asset to a shard, which a courier takes to its end. Its instruments' orders are cancelled, and
     * each gets a successor there with its prices, collars and limits.
     */
    public CompletableFuture<AdminReport> move(final String asset, final int shardId)
    {
        final Asset of = route.core().asset(asset);
        return changeMap(route.core().about(of, message(new MoveAssetEncoder())).assetId(of.assetId()).shardId(shardId)
            .why(why));
    }

    /** The same for a corporate action, by the asset's id, which outlasts a rename. It never waits. */
    CompletableFuture<AdminReport> move(final Asset asset, final int shardId)
    {
        return changeMap(message(new MoveAssetEncoder()).assetId(asset.assetId()).shardId(shardId)
            .visit(Message.flag(shardId == 0)).why(why));
    }

    /** Completes once no shard is being filled, no asset moves, and all have the changes that were made until then. */
    public CompletableFuture<Void> settled()
    {
        final CompletableFuture<Void> settled = new CompletableFuture<>();
        final AtomicLong dueCopies = new AtomicLong(Long.MAX_VALUE);
        Futures.repeat(() -> settled.isDone() ? completedFuture(false) : cores.connected()
            .thenCompose((known) -> isSettled(dueCopies)).thenCompose((isSettled) -> isSettled ?
            completedFuture(false) : cores.after(MOVE_POLL).thenApply((over) -> true)))
            .whenComplete((done, failure) ->
            {
                if (failure == null)
                {
                    settled.complete(null);
                }
                else
                {
                    settled.completeExceptionally(failure);
                }
            });

        return settled;
    }

    // The map comes first, as the end of a filling is a change too.
    private CompletableFuture<Boolean> isSettled(final AtomicLong dueCopies)
    {
        final boolean isFilled = cores.placement().map().shards().stream().noneMatch(ShardMap.Shard::isJoining);

        // Only operators may ask for unconfirmed stops and releases.
        return cores.askAll(() -> ShardQueries.copies(0, CopiedCommands.CONTROLS, 1, false))
            .handle((pages, refusal) -> pages == null || pages.stream().allMatch((each) -> each.commands().length == 0))
            .thenCompose((isAgreed) -> cores.askAll(ShardQueries::status).thenApply((all) ->
            {
                // While customers sign up, the shards may never be level.
                final boolean isQuiet = isFilled && isAgreed && all.stream().allMatch((each) -> each.move() == null);
                dueCopies.set(isQuiet ? Math.min(dueCopies.get(), all.get(0).copyCursor()) : Long.MAX_VALUE);

                return all.stream().allMatch((each) -> each.copyCursor() >= dueCopies.get());
            }));
    }

    /**
     * The ids of the traders who have a client that sees shard 0 alone: one is logged on, or got a report within a
     * week. They can't trade by it what has moved to another shard. It gives so many at most, the lowest first.
     */
    public CompletableFuture<List<Integer>> tradersOfFirstShard(final int countMax)
    {
        final List<Integer> ids = new ArrayList<>();
        return Futures.repeat(() -> ids.size() >= countMax ? completedFuture(false) : cores.ask(0,
            ShardQueries.step(ShardStepType.FIND_BLIND_TRADER, 0, ids.isEmpty() ? 0 : ids.get(ids.size() - 1)))
            .thenApply((next) -> next.value() != 0 && ids.add((int)next.value()))).thenApply((done) -> ids);
    }

    /** Pays as much of a debt as the account has on all shards. The report's resultId is what is left of it. */
    public CompletableFuture<AdminReport> settleDebt(final int shardId, final long accountId, final String asset)
    {
        final Asset of = route.core().asset(asset);
        return operator(shardId).submit(route.core().about(of, message(new SettleDebtEncoder())).accountId(accountId)
            .assetId(of.assetId()).why(why));
    }

    private CompletableFuture<AdminReport> changeMap(final MessageEncoderFlyweight command)
    {
        return operator(0).submit(command).thenCompose((report) -> cores.refresh().thenApply((known) -> report));
    }

    private GavelOperator operator(final int shardId)
    {
        return new GavelOperator(route.to(shardId), why);
    }

    public CompletableFuture<ShardStatus> status(final int shardId)
    {
        return cores.ask(shardId, ShardQueries.status());
    }

    /** Each asset's sums over all shards, by ascending id. What is in transit is exact only while no funds move. */
    public CompletableFuture<List<AssetTotal>> totals()
    {
        return cores.askAll(ShardQueries::totals).thenApply((parts) -> List.copyOf(parts.stream().flatMap(List::stream)
            .collect(Collectors.toMap(AssetTotal::assetId, (each) -> each, AssetTotal::plus, TreeMap::new)).values()));
    }

    /** The debts that restores have left on a shard. */
    public CompletableFuture<List<Debt>> debts(final int shardId)
    {
        return debts(shardId, false);
    }

    /** The same, and those of payments too. */
    public CompletableFuture<List<Debt>> allDebts(final int shardId)
    {
        return debts(shardId, true);
    }

    // Shard 0 has the debts of payments in its totals with itself.
    private CompletableFuture<List<Debt>> debts(final int shardId, final boolean withPayments)
    {
        final List<Debt> debts = new ArrayList<>();
        CompletableFuture<Void> last = completedFuture(null);
        for (final int id : IntStream.range(0, cores.count())
            .filter((other) -> other != shardId || other == 0 && withPayments).toArray())
        {
            final long[] cursor = {0};
            last = last.thenCompose(
                (before) -> Futures.repeat(() -> cores.ask(shardId, ShardQueries.debtRows(id, cursor[0]))
                .thenApply((page) ->
                {
                    page.rows().stream().filter((row) -> row.debtMinor() > 0)
                        .forEach((row) ->
                        debts.add(new Debt(shardId, row.accountId(), row.assetId(), row.debtMinor())));
                    cursor[0] = page.nextCursor();

                    return page.hasMore();
                })));
        }

        return last.thenApply((done) -> debts);
    }

    /** A hash of the reference data that every shard has. It is the same on all of them while none lacks a change. */
    public CompletableFuture<Long> copiedHash(final int shardId)
    {
        return router.copiedHash(shardId);
    }

    /** Makes restored shards agree with the others, and lets them trade again. Gives their ids. */
    public CompletableFuture<List<Integer>> reconcile()
    {
        return router.reconcile();
    }

    /** Runs a courier on this client's sessions, until it is closed. See {@link Courier#Courier} for the listener. */
    public Courier courier(final BiConsumer<String, Throwable> listener)
    {
        return new Courier(cores, listener);
    }

    /** Gives all events that a shard has by now their places in the one sequence. For gateways and operators. */
    public CompletableFuture<?> merge(final int shardId)
    {
        return router.merge(shardId);
    }

    /** For gateways: a shard's later events get no places until this is called again, or they have waited a second. */
    public void onRead(final int shardId, final long eventSeq)
    {
        router.onRead(shardId, eventSeq);
    }

    /** For gateways: how often {@link GavelClient#self()} has left out a shard's events, as that did not answer. */
    public long omissions(final int shardId)
    {
        return router.omissions(shardId);
    }
}

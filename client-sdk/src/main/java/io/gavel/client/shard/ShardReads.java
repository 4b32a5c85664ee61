package io.gavel.client.shard;

import io.gavel.client.Account;
import io.gavel.client.CorporateAction;
import io.gavel.client.Identity;
import io.gavel.client.InstrumentGroup;
import io.gavel.client.ListingStatus;
import io.gavel.client.OpenOrder;
import io.gavel.client.OutOfReachException;
import io.gavel.client.QueryRejectedException;
import io.gavel.client.RiskLimit;
import io.gavel.client.TradingState;
import io.gavel.client.TradingStates;
import io.gavel.client.WorthUse;
import io.gavel.client.query.Futures;
import io.gavel.client.query.Queries;
import io.gavel.client.query.Query;
import io.gavel.client.query.ShardQueries;
import io.gavel.client.query.SpreadQueries;
import io.gavel.client.query.WorthQueries;
import io.gavel.client.transport.Message;
import io.gavel.schema.Scope;
import io.gavel.schema.ShardStepType;
import io.gavel.schema.TradingPhase;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

/** Answers questions from all shards. Those that need a shard which is away fail. */
record ShardReads(ShardCores<?> cores, SentIds sentIds) implements SpreadQueries
{
    @Override
    public <T> CompletableFuture<T> ask(final int shardId, final int onBehalfOf, final Query<?, ?, T> query)
    {
        query.onBehalfOf(onBehalfOf);

        return cores.ask(shardId, query);
    }

    <T> CompletableFuture<T> askUnlessAway(final int shardId, final int onBehalfOf, final Query<?, ?, T> query)
    {
        final Presence shard = cores.presence(shardId);

        return shard.isAway() ? failedFuture(shard.failure(false)) :
            shard.untilAway(ask(shardId, onBehalfOf, query), false);
    }

    // A shard that has not heard of a new account or participant yet has nothing of it. Shard 0 decides on refusals.
    @Override
    public <T> CompletableFuture<List<T>> askAll(final int onBehalfOf, final Supplier<Query<?, ?, T>> query)
    {
        return cores.fresh().thenCompose((placement) -> Futures.all(cores.filled()
            .mapToObj((id) -> id == 0 ? ask(0, onBehalfOf, query.get()).thenApply(Optional::of) :
            unlessRefused(askUnlessAway(id, onBehalfOf, query.get()))).toList()))
            .thenApply((answers) -> answers.stream().flatMap(Optional::stream).toList());
    }

    static <T> CompletableFuture<Optional<T>> unlessRefused(final CompletableFuture<T> answer)
    {
        return answer.thenApply(Optional::ofNullable).exceptionallyCompose((failure) ->
            Futures.cause(failure) instanceof QueryRejectedException ? completedFuture(Optional.empty()) :
            failedFuture(failure));
    }

    /** How many orders for the day are open beyond shard 0. */
    CompletableFuture<Long> furtherDayOrders()
    {
        return Futures.all(cores.filled().filter((id) -> id > 0).mapToObj((id) -> unlessRefused(
            askUnlessAway(id, Message.ONESELF, ShardQueries.step(ShardStepType.COUNT_DAY_ORDERS, id, 0)))).toList())
            .thenApply((counts) -> counts.stream().flatMap(Optional::stream).mapToLong((each) -> each.value()).sum());
    }

    @Override
    public CompletableFuture<Boolean> isKilled(final int onBehalfOf)
    {
        return askAll(onBehalfOf, Queries::self).thenApply((parts) -> parts.stream().anyMatch(Identity::isKilled));
    }

    @Override
    public CompletableFuture<Account> account(final int onBehalfOf, final long accountId)
    {
        return askAll(onBehalfOf, () -> Queries.account(accountId, true)).thenApply((parts) ->
        {
            final Map<Integer, Account.Balance> sums = new TreeMap<>();
            parts.forEach((part) -> part.balances().forEach((each) -> sums.merge(each.asset().assetId(), each,
                (sum, more) -> new Account.Balance(sum.asset(), sum.balance().add(more.balance()),
                sum.held().add(more.held()), sum.debt().add(more.debt())))));
            final Account first = parts.get(0);

            return new Account(
                accountId, first.participantId(), first.status(), parts.stream().anyMatch(Account::isKilled),
                sums.values().stream().filter((each) -> each.balance().signum() != 0 || each.debt().signum() != 0)
                .toList());
        });
    }

    @Override
    public CompletableFuture<List<OpenOrder>> openOrders(final int onBehalfOf, final long accountId)
    {
        return askAll(onBehalfOf, () -> Queries.openOrders(accountId)).thenApply((parts) ->
        {
            final List<OpenOrder> orders = parts.stream().flatMap(List::stream).toList();
            orders.forEach((each) -> sentIds.addOpen(
                SentIds.hash(onBehalfOf, each.clOrdId()), cores.placement().map().shardOfOrder(each.orderId())));

            return orders;
        });
    }

    @Override
    public CompletableFuture<OpenOrder> order(final int onBehalfOf, final long orderId, final String clOrdId)
    {
        return orderId != 0 ? cores.fresh().thenCompose((placement) ->
            askUnlessAway(placement.map().shardOfOrder(orderId), onBehalfOf, Queries.order(orderId, ""))) :
            find(onBehalfOf, clOrdId).thenCompose((found) -> found.map(CompletableFuture::completedFuture)
            .orElseGet(() -> ask(0, onBehalfOf, Queries.order(0, clOrdId))));
    }

    /** The open order of a client's id, from the first shard that has it. That there is none takes all shards. */
    CompletableFuture<Optional<OpenOrder>> find(final int onBehalfOf, final String clOrdId)
    {
        final CompletableFuture<Optional<OpenOrder>> found = new CompletableFuture<>();
        final List<CompletableFuture<Void>> answers = cores.filled()
            .mapToObj((id) -> unlessRefused(askUnlessAway(id, onBehalfOf, Queries.order(0, clOrdId)))
            .thenAccept((order) -> order.ifPresent((open) -> found.complete(order)))).toList();
        Futures.all(answers)
            .whenComplete((none, failure) ->
            {
                if (failure == null)
                {
                    found.complete(Optional.empty());
                }
                else
                {
                    found.completeExceptionally(failure);
                }
            });

        final CompletableFuture<Void> timeUp = cores.after(cores.core(0).answerTimeout());
        timeUp.thenRun(() -> IntStream.range(0, answers.size()).filter((id) -> !answers.get(id).isDone())
            .forEach((id) -> found.completeExceptionally(cores.presence(id).failure(false))));
        found.whenComplete((order, failure) -> timeUp.cancel(false));

        return found;
    }

    @Override
    public CompletableFuture<List<RiskLimit>> limits(final int onBehalfOf, final Scope scope, final long ownerId)
    {
        return askAll(onBehalfOf, () -> Queries.limits(scope, ownerId))
            .thenApply((parts) -> Stream.concat(parts.get(0).stream(),
            parts.stream().skip(1).flatMap(List::stream).filter((each) -> each.symbol() != null)).toList());
    }

    @Override
    public CompletableFuture<List<WorthUse>> worthLimits(final int onBehalfOf, final int participantId)
    {
        return cores.fresh().thenCompose((placement) -> ask(0, onBehalfOf, WorthQueries.of(participantId))
            .thenCombine(askThoseInReach(cores.filled().filter((id) -> id > 0), onBehalfOf,
                () -> WorthQueries.of(participantId)), WorthQueries::merge));
    }

    private <T> CompletableFuture<List<T>> askThoseInReach(final Supplier<Query<?, ?, T>> query)
    {
        return askThoseInReach(
            IntStream.range(0, cores.count()).filter((id) -> id == 0 || cores.isConnected(id)), Message.ONESELF, query);
    }

    private <T> CompletableFuture<List<T>> askThoseInReach(
        final IntStream shardIds, final int onBehalfOf, final Supplier<Query<?, ?, T>> query)
    {
        return Futures.all(shardIds
            .mapToObj((id) -> unlessRefused(askUnlessAway(id, onBehalfOf, query.get()))
            .exceptionallyCompose((failure) -> Futures.cause(failure) instanceof OutOfReachException ?
            completedFuture(Optional.empty()) : failedFuture(failure))).toList())
            .thenApply((answers) -> answers.stream().flatMap(Optional::stream).toList());
    }

    @Override
    public CompletableFuture<List<InstrumentGroup>> groups(final int onBehalfOf)
    {
        return ask(0, onBehalfOf, Queries.groups()).thenCombine(askThoseInReach(Queries::groups), (first, parts) ->
        {
            final Map<Integer, InstrumentGroup> groups = new TreeMap<>();
            Stream.concat(first.stream(), parts.stream().flatMap(List::stream))
                .forEach((each) -> groups.putIfAbsent(each.groupId(), each));

            return List.copyOf(groups.values());
        });
    }

    @Override
    public CompletableFuture<TradingStates> tradingStates(final int onBehalfOf)
    {
        return ask(0, onBehalfOf, Queries.listings())
            .thenCompose((listings) -> askThoseInReach(Queries::tradingStates).thenApply((parts) ->
            {
                final Map<Integer, TradingState> states = new HashMap<>();
                parts.forEach(
                    (part) -> part.instruments().forEach((each) -> states.put(each.instrument().instrumentId(), each)));

                return new TradingStates(parts.stream().anyMatch(TradingStates::isMarketHalted),
                    parts.stream().anyMatch(TradingStates::isMarketKilled),
                    listings.stream().filter((each) -> !each.isDelisted()).map(ListingStatus::listing)
                    .map((each) -> states.getOrDefault(each.instrumentId(),
                    new TradingState(each, 0, 0, TradingPhase.HALTED, 0, false, 0, 0, 0, 0, 0))).toList());
            }));
    }

    @Override
    public CompletableFuture<Optional<CorporateAction>> corporateAction()
    {
        return cores.fresh()
            .thenCompose((placement) -> Futures.all(cores.filled().mapToObj(this::newestAction).toList()))
            .thenApply((parts) -> parts.stream().flatMap(Optional::stream)
            .max(Comparator.comparing((Begun each) -> each.action.isUnderWay()).thenComparing(Begun::timeNs))
            .map(Begun::action));
    }

    private record Begun(CorporateAction action, long timeNs)
    {
    }

    // The log lacks the actions from before behaviour 8, which are older than any shard.
    private CompletableFuture<Optional<Begun>> newestAction(final int shardId)
    {
        final CompletableFuture<Optional<CorporateAction>> asked =
            askUnlessAway(shardId, Message.ONESELF, Queries.corporateAction());

        return (shardId == 0 ? asked : unlessRefused(asked).thenApply((answer) -> answer.flatMap((each) -> each)))
            .thenCompose((newest) -> newest.isEmpty() ? completedFuture(Optional.empty()) :
            cores.ask(shardId, Queries.corporateActions(newest.get().actionId() - 1)).thenApply(
            (notices) -> Optional.of(new Begun(newest.get(), notices.isEmpty() ? 0 : notices.get(0).timeNs()))));
    }
}

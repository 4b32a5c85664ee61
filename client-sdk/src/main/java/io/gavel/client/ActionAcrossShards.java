package io.gavel.client;

import io.gavel.client.query.FundingQueries;
import io.gavel.client.query.FundsPage;
import io.gavel.client.query.Futures;
import io.gavel.client.query.Queries;
import io.gavel.client.query.ShardLinks;
import io.gavel.client.query.ShardQueries;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Asset;
import io.gavel.venue.FundsTotal;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import static io.gavel.schema.RejectReason.ACTION_UNDER_WAY;
import static io.gavel.schema.RejectReason.WRONG_SHARD;
import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * A split or a dividend needs its asset's balances, debts and payments on one shard, and a reused symbol needs its
 * former bearer's shard. This brings them together.
 */
final class ActionAcrossShards
{
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int POLLS_MAX = 25;
    private static final long SYMBOL_BOUND_NS = Duration.ofDays(7).toNanos();

    private final GavelOperator operator;
    private final ShardDesk shards;
    private final ShardLinks links;
    private final Asset asset;
    private final MessageEncoderFlyweight command;

    ActionAcrossShards(final GavelOperator operator, final Asset asset, final MessageEncoderFlyweight command)
    {
        this.operator = operator;
        this.asset = asset;
        this.command = command;
        shards = operator.shards();
        links = operator.route().router().cores();
    }

    CompletableFuture<AdminReport> run()
    {
        return operator.submit(command).thenCompose((first) -> !mayHelp(first.rejectReason()) ? completedFuture(first) :
            operator.core().ask(FundingQueries.assets()).thenCompose((funded) ->
            {
                final boolean isFundedAway =
                    homeId() != 0 && funded.stream().anyMatch((each) -> each.asset().assetId() == asset.assetId());

                return isFundedAway && first.rejectReason() == WRONG_SHARD ? askFirstShard() :
                    isFundedAway ? completedFuture(first) : retryAtHome(first).thenCompose(this::retryWithDebts);
            }));
    }

    /** Repeats a refused change of symbol, after a move to the shard that knows the retries by that symbol. */
    CompletableFuture<AdminReport> retryRename(final String symbol, final AdminReport first)
    {
        if (first.rejectReason() != WRONG_SHARD || !mayHelp(WRONG_SHARD))
        {
            return completedFuture(first);
        }

        return operator.core().ask(Queries.corporateActions(0)).thenCompose((log) ->
        {
            final List<Integer> homeIds = homesOfFormerBearers(log, symbol);
            if (homeIds.size() != 1 || homeIds.get(0) == homeId())
            {
                return completedFuture(first);
            }
            // As in runOnFirstShard, a task of this courier that fails is tried again.
            final Courier courier = shards.courier((task, failure) -> {});

            return move(homeIds.get(0))
                .thenCompose((moved) -> moved.isRejected() ? completedFuture(first) : operator.submit(command))
                .whenComplete((report, failure) -> courier.close());
        });
    }

    private List<Integer> homesOfFormerBearers(final List<CorporateActionNotice> log, final String symbol)
    {
        final long newestNs = log.stream().mapToLong(CorporateActionNotice::timeNs).max().orElse(0);

        return log.stream().filter((each) -> each.newSymbol() != null && each.timeNs() > newestNs - SYMBOL_BOUND_NS)
            .filter((each) -> symbol.equals(each.symbol()) || symbol.startsWith(each.symbol() + "/"))
            .filter((each) -> each.assetId() != asset.assetId())
            .map((each) -> shards.placement().home(each.assetId()).shardId()).distinct().toList();
    }

    // Shares that were fetched for another asset's dividend are on their way back.
    private CompletableFuture<AdminReport> retryAtHome(final AdminReport first)
    {
        return first.rejectReason() != WRONG_SHARD ? completedFuture(first) :
            until(() -> links.askAll(ShardQueries::status).thenApply((all) -> all.stream()
            .allMatch((each) -> each.strayAssets() == 0 && each.inTransitTo(all.get(homeId())) == 0)), POLLS_MAX)
            .thenCompose((isHome) -> operator.submit(command));
    }

    private boolean mayHelp(final RejectReason reason)
    {
        return (reason == WRONG_SHARD || reason == ACTION_UNDER_WAY) && links.count() > 1 &&
            IntStream.range(0, links.count()).allMatch(links::isConnected);
    }

    private int homeId()
    {
        return shards.placement().home(asset.assetId()).shardId();
    }

    // A move cancels orders, so shard 0 first says what it has against the action. It has no prices yet.
    private CompletableFuture<AdminReport> askFirstShard()
    {
        return new GavelOperator(operator.route().to(0), operator.why()).submit(command).thenCompose((trial) ->
            trial.rejectReason() == WRONG_SHARD || trial.rejectReason() == RejectReason.NO_REFERENCE_PRICE ?
            runOnFirstShard(homeId()) : completedFuture(trial));
    }

    // The caller must learn the action's outcome, also if the asset has to stay on shard 0.
    private CompletableFuture<AdminReport> runOnFirstShard(final int homeId)
    {
        // No instrument may stay halted for want of a courier. A task of it that fails is tried again.
        final Courier courier = shards.courier((task, failure) -> {});

        return move(0).thenCompose((moved) -> moved.isRejected() ? completedFuture(moved) :
            operator.submit(command).thenCompose(this::retryWithDebts).thenCompose((report) ->
            until(() -> move(homeId).thenApply((back) -> back.rejectReason() != ACTION_UNDER_WAY), POLLS_MAX)
            .handle((isBack, failure) -> report))).whenComplete((report, failure) -> courier.close());
    }

    private CompletableFuture<AdminReport> move(final int shardId)
    {
        return shards.move(asset, shardId).thenCompose((report) ->
            report.isRejected() ? completedFuture(report) : shards.settled().thenApply((done) -> report));
    }

    // The home shard first only announces the debts, so that no shard takes a debtor for free in between.
    private CompletableFuture<AdminReport> retryWithDebts(final AdminReport first)
    {
        return first.rejectReason() != ACTION_UNDER_WAY ? completedFuture(first) : debtsElsewhere().thenCompose(
            (debts) -> debts.isEmpty() ? completedFuture(first) : takeOver(debts)
            .thenCompose((isAnnounced) -> isAnnounced ? takeOver(debts) : completedFuture(false))
            .thenCompose((isTold) -> isTold ? operator.submit(command) : completedFuture(first)));
    }

    private CompletableFuture<List<ShardDesk.Debt>> debtsElsewhere()
    {
        return Futures.all(
            IntStream.range(0, links.count()).filter((id) -> id != homeId()).mapToObj(shards::allDebts).toList())
            .thenApply((lists) ->
            lists.stream().flatMap(List::stream).filter((each) -> each.assetId() == asset.assetId()).toList());
    }

    // Gives whether all shards have heard of it in time.
    private CompletableFuture<Boolean> takeOver(final List<ShardDesk.Debt> debts)
    {
        final var left = debts.iterator();

        return Futures.repeat(() -> takeOver(left.next()).thenApply((done) -> left.hasNext()))
            .thenCompose((done) -> until(() -> links.askAll(ShardQueries::status).thenApply((all) ->
            all.stream().allMatch((each) -> all.stream().noneMatch(each::lacksDebtsOf))), POLLS_MAX));
    }

    // The home shard lends the shares and sends them, as for a sending that a restore has lost. That is safe to repeat.
    private CompletableFuture<?> takeOver(final ShardDesk.Debt debt)
    {
        return awaitCredit(debt, FundsTotal.ZERO).thenCompose((own) ->
        {
            final FundsTotal total =
                own.with(homeId()).received().plus(own.rows().stream().mapToLong(FundsPage.Row::debtMinor).sum());
            final FundsPage page = new FundsPage(own.epoch(), 0, 0, false,
                List.of(new FundsPage.Row(debt.accountId(), debt.assetId(), homeId(), FundsTotal.ZERO, total, 0, 0)));

            return links.ask(homeId(), ShardQueries.receive(debt.shardId(), page, 0, true)).thenCompose(
                (sent) -> sent.reason() == RejectReason.NONE ? awaitCredit(debt, total) : completedFuture(own));
        });
    }

    private CompletableFuture<FundsPage> awaitCredit(final ShardDesk.Debt debt, final FundsTotal total)
    {
        return links.ask(debt.shardId(), ShardQueries.awaitFunds(debt.accountId(), debt.assetId(), homeId(), total));
    }

    private CompletableFuture<Boolean> until(final Supplier<CompletableFuture<Boolean>> step, final int triesLeft)
    {
        return step.get().thenCompose((holds) -> holds || triesLeft == 1 ? completedFuture(holds) :
            links.after(POLL).thenCompose((over) -> until(step, triesLeft - 1)));
    }
}

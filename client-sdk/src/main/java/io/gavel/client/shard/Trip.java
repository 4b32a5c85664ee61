package io.gavel.client.shard;

import io.gavel.client.AdminReport;
import io.gavel.client.CommandFuture;
import io.gavel.client.CommandReport;
import io.gavel.client.ExecutionReport;
import io.gavel.client.ListingStatus;
import io.gavel.client.Placement;
import io.gavel.client.QueryRejectedException;
import io.gavel.client.Report;
import io.gavel.client.query.Futures;
import io.gavel.client.query.Progress;
import io.gavel.client.query.Query;
import io.gavel.client.query.ShardCore;
import io.gavel.client.query.ShardQueries;
import io.gavel.client.transport.Message;
import io.gavel.schema.HaltDecoder;
import io.gavel.schema.KillDecoder;
import io.gavel.schema.NewOrderSingleDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SetCancelOnDisconnectDecoder;
import io.gavel.schema.SetPasswordDecoder;
import io.gavel.schema.SetRoleDecoder;
import io.gavel.schema.Side;
import io.gavel.venue.FundsCodes;
import io.gavel.venue.Listing;
import io.gavel.venue.Reach;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import static io.gavel.client.query.Shards.ANY;
import static io.gavel.client.shard.ShardRouter.WAIT_MAX;
import static io.gavel.venue.FundsCodes.FIRST_TRY;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

/** One command on its way through a {@link ShardRouter}, until its last answer. */
final class Trip<T extends Report> implements Lanes.Step
{
    private static final int FUNDINGS_MAX = 16;
    private static final CompletableFuture<Void> SENT = completedFuture(null);

    private final ShardRouter<?> router;
    private final ShardCores<?> cores;
    private final byte[] bytes;
    private final Routing routing;
    private final Listing instrument;
    private final int onBehalfOf;
    private final CommandFuture<T> answer;
    private final Lanes.Lane lane;
    private final int givenShardId;
    // Of the client order id that it gives an order. It is 0 for none, and in a gateway, which checks ids by itself.
    private final long idHash;
    private final Runnable waiter = this::onAway;
    private final CompletableFuture<Void> sent = new CompletableFuture<>();
    // Null unless it was routed to a further shard.
    private volatile Presence presence;
    // Null unless the journal has a note that the command waits here.
    private volatile Runnable noteDropper;
    // A transfer before it may bring its cash, and be answered later on another shard.
    private volatile CompletableFuture<?> transferred = SENT;
    // The event of its shard since which an order waits here, or 0. The shard applies later mass cancels to it.
    private volatile long queuedAtSeq;
    private volatile long waitsSinceSeq;

    Trip(final ShardRouter<?> router, final UnsafeBuffer message, final Listing instrument, final int onBehalfOf,
        final int givenShardId, final CommandFuture<T> answer)
    {
        this.router = router;
        cores = router.cores;
        this.instrument = instrument;
        this.onBehalfOf = onBehalfOf;
        this.givenShardId = givenShardId;
        this.answer = answer;
        bytes = new byte[message.capacity()];
        message.getBytes(0, bytes);
        routing = new Routing(message);
        idHash = router.merged == null ? SentIds.hash(onBehalfOf, routing.newClOrdId) : 0;
        lane = router.laneOf(routing, onBehalfOf);
    }

    /** Sends it, behind its participant's earlier commands unless it stops trading. */
    void begin()
    {
        if (routing.reach == Reach.URGENT)
        {
            start();
        }
        else if (routing.haltsInstrument || routing.resumesInstrument)
        {
            final Listing listed = listed();
            new PassingStep(this, lane).haltOrResume(routing.haltsInstrument,
                listed == null ? List.of() : List.of(listed.base().assetId(), listed.quote().assetId()));
        }
        else if (routing.isPayment)
        {
            lane.add(this);
            lane.payments.incrementAndGet();
            answer.whenComplete((report, failure) -> lane.payments.decrementAndGet());
        }
        else if (routing.opensGate)
        {
            new PassingStep(this, lane).haltOrResume(false, routing.gate);
        }
        else if (routing.passesPayments && lane.payments.get() > 0)
        {
            new PassingStep(this, lane).passPayments(routing.gate);
        }
        else
        {
            lane.add(this);
        }
    }

    @Override
    public Object names()
    {
        return routing.names();
    }

    @Override
    public void onQueued()
    {
        if (noteDropper == null)
        {
            noteDropper = cores.core(0).note(bytes);
        }
        final int shardId = waitsSinceSeq == 0 && routing.setsTerms ? shardOfOrderAtOnce() : ANY;
        if (shardId != ANY)
        {
            router.newestSeqs.get(shardId).ask().thenAccept((seq) -> queuedAtSeq = seq);
        }
    }

    @Override
    public CompletableFuture<?> passable()
    {
        return routing.isPayment || routing.haltsInstrument || routing.resumesInstrument || routing.opensGate ?
            null : sent;
    }

    private void dropNote()
    {
        final Runnable dropper = noteDropper;
        if (dropper != null)
        {
            noteDropper = null;
            dropper.run();
        }
    }

    @Override
    public CompletableFuture<?> start()
    {
        if (routing.reach != Reach.BY_ASSET)
        {
            transferred = lane.earlier(Lanes.TRANSFER);
        }
        if (routing.restricts)
        {
            lane.onRestriction(answer);
        }
        lane.awaits(routing.newId(), answer);
        lane.awaits(routing.replacedId(), answer);
        try
        {
            final int shardId = shardOfOrderAtOnce();
            if (shardId == ANY || otherShardsOfId(shardId) != 0)
            {
                return startSlowly();
            }
            waitFor(shardId);
            send(shardId, FIRST_TRY).whenComplete((report, failure) ->
            {
                if (failure != null || router.merged == null && report.rejectReason() != RejectReason.NEEDS_FUNDS &&
                    !lacksListing(shardId, report))
                {
                    end(report, failure);
                }
                else
                {
                    Futures.attempt(() -> afterFirstTry(shardId, report)).whenComplete(this::end);
                }
            });
        }
        catch (final RuntimeException e)
        {
            end(null, e);
        }
        sent.complete(null);

        return sent;
    }

    // Nearly all commands are orders whose shard is known. They are spared the futures that the others need.
    private int shardOfOrderAtOnce()
    {
        final boolean isKnown = cores.fresh().isDone() && !cores.fresh().isCompletedExceptionally();
        final int shardId = !isKnown ? ANY :
            routing.reach == Reach.BY_ORDER && routing.orderId != 0 ?
            cores.placement().map().shardOfOrder(routing.orderId) :
            routing.reach == Reach.BY_INSTRUMENT && instrument != null ?
            cores.placement().shardOf(instrument) : ANY;

        return givenShardId == ANY && shardId != ANY && cores.isConnected(shardId) ? shardId : ANY;
    }

    private CompletableFuture<?> startSlowly()
    {
        final boolean isUrgent = routing.reach == Reach.URGENT;
        if (!isUrgent)
        {
            onQueued();
        }
        // To stop trading must not wait for shard 0, which has the map.
        (isUrgent ? completedFuture(cores.placement()) : cores.fresh())
            .thenCompose((placement) -> givenShardId != ANY ? completedFuture(givenShardId) :
            shardOf(placement).thenCompose(this::shardOfNewId))
            .thenCompose((shardId) -> shardId == ANY ? toAll() :
            routing.closesDay && shardId == 0 ? closeDay() : toOne(shardId))
            .whenComplete((report, failure) ->
            {
                sent.complete(null);
                end(report, failure);
            });

        return sent;
    }

    // The client of one shard waits for it, as that of any cluster does.
    private void waitFor(final int shardId)
    {
        if (shardId > 0 && givenShardId == ANY)
        {
            presence = cores.presence(shardId);
            if (presence.isAway())
            {
                throw presence.failure(false);
            }
            presence.waiters.add(waiter);
        }
    }

    // A gateway can't wait. Its shard stays away until this trip ends, so that no later read misses the outcome.
    private void onAway()
    {
        if (router.merged == null)
        {
            release();
        }
        else if (!answer.isDone())
        {
            cores.core(0).end(answer, null, presence.failure(true));
        }
    }

    private void end(final T report, final Throwable failure)
    {
        dropNote();
        cores.core(0).end(answer, report, Futures.cause(failure));
        release();
    }

    private void release()
    {
        if (presence != null)
        {
            presence.waiters.remove(waiter);
        }
        lane.onAnswer(routing.newId(), answer);
        lane.onAnswer(routing.replacedId(), answer);
    }

    private Listing listed()
    {
        return instrument != null ? instrument : cores.core(0).cache().get(routing.instrumentId);
    }

    private CompletableFuture<Integer> shardOf(final Placement placement)
    {
        final Listing listed = listed();
        final Placement.Home home = placement.home(routing.assetId);

        return switch (routing.reach)
        {
            case LOCAL, FIRST_ONLY, COPIED, ONLY_AS_COPY -> completedFuture(0);
            case EACH, URGENT -> completedFuture(ANY);
            case BY_ASSET -> shardOfKey(home.shardId(), home.formerShards() | home.namesakeShards());
            case BY_INSTRUMENT -> completedFuture(listed == null ? 0 : placement.shardOf(listed));
            case BY_ORDER -> routing.orderId != 0 ? completedFuture(placement.map().shardOfOrder(routing.orderId)) :
                listed != null ? completedFuture(placement.shardOf(listed)) : shardOfClOrdId(placement);
            case BY_TRADE -> listed != null ? completedFuture(placement.shardOf(listed)) : failedFuture(
                new IllegalArgumentException("each shard counts its own trades: name the trade's symbol too"));
        };
    }

    // Shard 0 rejects the command for an order that no shard has.
    private CompletableFuture<Integer> shardOfClOrdId(final Placement placement)
    {
        final Listing expected = cores.core(0).cache().get(routing.expectedInstrumentId);

        return router.reads.find(onBehalfOf, routing.clOrdId)
            .thenApply((found) -> found.map((order) -> placement.map().shardOfOrder(order.orderId())).orElse(0))
            .exceptionallyCompose(
                (failure) -> expected == null ? failedFuture(failure) : completedFuture(placement.shardOf(expected)));
    }

    private long otherShardsOfId(final int shardId)
    {
        // Another client may have sent that order, or this program before a restart.
        final long ofReused =
            routing.reusedOrderId == 0 ? 0 : 1L << cores.placement().map().shardOfOrder(routing.reusedOrderId);
        final long ofNamesakes =
            instrument == null ? 0 : cores.placement().home(instrument.base().assetId()).namesakeShards();

        return idHash == 0 ? 0 : (router.sentIds.shardsOf(idHash) | ofReused | ofNamesakes) & ~(1L << shardId);
    }

    // A shard that still keeps the id gets the command, and refuses it as one engine would.
    private CompletableFuture<Integer> shardOfNewId(final int homeId)
    {
        final long others = otherShardsOfId(homeId);

        return Futures.all(cores.filled().filter((id) -> (others & 1L << id) != 0)
            .mapToObj((id) -> router.soon(id, lane.executed(id).thenCompose((done) -> router.reads
            .askUnlessAway(id, onBehalfOf, ShardQueries.clOrdId(routing.newClOrdId, routing.reusedOrderId))))
            .thenApply((kept) -> kept.value() != 0 ? id : ANY)).toList())
            .thenApply((ids) -> ids.stream().filter((id) -> id != ANY).findFirst().orElse(homeId));
    }

    // The shard that knows a key answers for it. Only a former home can have done this very request, and must answer.
    private CompletableFuture<Integer> shardOfKey(final int homeId, final int formerShards)
    {
        CompletableFuture<Integer> shard = completedFuture(ANY);
        for (int i = 0; i < cores.count() && routing.requestKey > 0; i++)
        {
            final int id = (homeId + i) % cores.count();
            final boolean isFormer = id != homeId && (formerShards & 1 << id) != 0;
            if (isFormer || cores.isConnected(id))
            {
                final Query<?, ?, Progress> query = ShardQueries.requestKey(routing.requestKey);
                final CompletableFuture<Boolean> knows = cores.presence(id).untilAway(
                    (id == homeId ? SENT : lane.executed(id))
                    .thenCompose((done) -> router.reads.askUnlessAway(id, onBehalfOf, query)), false)
                    .thenApply((known) -> known.value() != 0);
                shard = shard.thenCombine(isFormer ? knows : router.holdsSoon(knows),
                    (other, isKnown) -> isKnown && (isFormer || other == ANY) ? id : other);
            }
        }

        return shard.thenApply((id) -> id == ANY ? homeId : id);
    }

    private CompletableFuture<T> toOne(final int shardId)
    {
        waitFor(shardId);

        return cores.coreSoon(shardId).thenCompose((core) -> checkOtherShards(shardId))
            .thenCompose((reason) ->
            {
                if (reason != RejectReason.NONE)
                {
                    return completedFuture(refusal(reason, ""));
                }
                final CompletableFuture<T> first = send(shardId, FIRST_TRY);
                sent.complete(null);

                return first.thenCompose((report) -> afterFirstTry(shardId, report));
            });
    }

    // It fails while a shard is away, whose day would end late.
    @SuppressWarnings("unchecked")
    private CompletableFuture<T> closeDay()
    {
        return router.reads.furtherDayOrders().thenCompose((further) -> toOne(0).thenApply((report) ->
            report.isRejected() ? report :
            (T)with(report, report.eventSeq(), ((AdminReport)report).resultId() + further)));
    }

    // Why the command must not go, for a reason that its own shard can't see; else NONE.
    private CompletableFuture<RejectReason> checkOtherShards(final int shardId)
    {
        if (shardId > 0 && (routing.reach == Reach.BY_ASSET || routing.reach == Reach.BY_TRADE) &&
            !lane.restricted.isDone())
        {
            // It would overtake the copy, and might pay into an account that is closed.
            return router.holdsSoon(lane.restricted.thenApply((done) -> true)).thenCompose(
                (isDone) -> isDone ? checkOtherShards(shardId) : completedFuture(RejectReason.SHARD_NOT_READY));
        }
        if (routing.mayPayOut && onBehalfOf == Message.ONESELF)
        {
            return router.clearPayout(shardId, routing.requestKey)
                .thenApply((isClear) -> isClear ? RejectReason.NONE : RejectReason.SHARD_NOT_READY);
        }
        if (routing.reach == Reach.COPIED && routing.requestKey > 0)
        {
            return shardOfKey(0, 0).thenApply((id) -> id == 0 ? RejectReason.NONE : RejectReason.REQUEST_KEY_REUSED);
        }
        if (routing.closedAccountId == 0)
        {
            return completedFuture(RejectReason.NONE);
        }

        return CompletableFuture.allOf(cores.filled().filter((id) -> id > 0)
            .mapToObj((id) -> cores.presence(id).untilAway(lane.executed(id), false)).toArray(CompletableFuture[]::new))
            .thenCompose((done) -> router.reads.account(onBehalfOf, routing.closedAccountId))
            .thenApply((account) -> account.balances().isEmpty() ? RejectReason.NONE : RejectReason.ACCOUNT_NOT_EMPTY)
            .exceptionallyCompose((failure) -> Futures.cause(failure) instanceof QueryRejectedException ?
            completedFuture(RejectReason.NONE) : failedFuture(failure));
    }

    // Shard 0 has listed the instrument, as for a move, and staff's command has overtaken the copy.
    private boolean lacksListing(final int shardId, final T report)
    {
        return report.rejectReason() == RejectReason.UNKNOWN_INSTRUMENT && report instanceof AdminReport &&
            shardId > 0 && givenShardId == ANY && cores.core(0).cache().get(routing.instrumentId) != null;
    }

    // Only a halt is sent again: any other command might then undo a later one.
    private CompletableFuture<T> afterMissedListing(final int shardId)
    {
        final T refused = refusal(RejectReason.ACTION_UNDER_WAY,
            "shard " + shardId + " has not heard of the instrument yet");

        return !routing.haltsInstrument ? completedFuture(refused) :
            router.bringCopies(shardId).thenCompose((has) -> send(shardId, FIRST_TRY))
            .thenCompose((next) -> lacksListing(shardId, next) ? completedFuture(refused) : placed(shardId, next));
    }

    private CompletableFuture<T> afterFirstTry(final int shardId, final T first)
    {
        if (lacksListing(shardId, first))
        {
            return afterMissedListing(shardId);
        }
        if (routing.restricts && (!first.isRejected() || first.rejectReason() == RejectReason.ALREADY_SO))
        {
            router.carried.ask();

            return router.confirm(routing.setsSharedLimit).thenCompose((done) -> placed(shardId, first))
                .thenApply((done) -> namingMissed(cores.filled().filter(this::isOutOfReach), done));
        }

        return (first.rejectReason() != RejectReason.NEEDS_FUNDS ? completedFuture(first) : fund(shardId, first))
            .thenCompose((report) -> routing.reach == Reach.COPIED && !report.isRejected() ?
            router.copied.ask().handle((done, failure) -> report) : completedFuture(report))
            // It may have lifted an owner above his share. A courier tells the shards that this misses.
            .thenCompose((report) -> routing.correctsTrade && !report.isRejected() ?
            router.excessTold.ask().thenApply((missed) -> report) : completedFuture(report))
            .thenCompose((report) -> routing.settlesDebt ?
            tellOthersOfDebts(shardId).thenApply((told) -> report) : completedFuture(report))
            .thenCompose((report) -> placed(shardId, report));
    }

    // Who has ended a debt may pay out with his next command.
    private CompletableFuture<?> tellOthersOfDebts(final int shardId)
    {
        return CompletableFuture.allOf(
            cores.filled().mapToObj((id) -> router.tellDebts(shardId, id)).toArray(CompletableFuture[]::new));
    }

    @SuppressWarnings("unchecked")
    private T refusal(final RejectReason reason, final String why)
    {
        return (T)new AdminReport(0, 0, 0, 0, 0, routing.templateId(), reason, why);
    }

    private CompletableFuture<T> send(final int shardId, final int tryCode)
    {
        final ShardCore core = cores.core(shardId);
        final boolean namesTry = routing.setsTerms;
        final int tail = namesTry ? Long.BYTES + 1 : tryCode >= FundsCodes.LAST_TRY ? 1 : 0;
        final UnsafeBuffer message = new UnsafeBuffer(Arrays.copyOf(bytes, bytes.length + tail));
        Arrays.fill(message.byteArray(), bytes.length, message.capacity(), (byte)(namesTry ? tryCode : 1));
        if (namesTry)
        {
            message.putLong(bytes.length, tryCode == FIRST_TRY ? queuedAtSeq : waitsSinceSeq, ByteOrder.LITTLE_ENDIAN);
        }
        // The caller's listing may be one that a restore has lost, so only shard 0's is passed on.
        final Listing listed = instrument == null ? null : cores.core(0).cache().get(instrument.instrumentId());
        if (listed != null && core.cache().get(listed.instrumentId()) == null)
        {
            core.cache().update(List.of(new ListingStatus(listed, false, 0)));
        }
        final CommandFuture<T> attempt = core.newAttempt(answer);
        if (routing.templateId() == NewOrderSingleDecoder.TEMPLATE_ID)
        {
            router.protect(core);
        }
        if (idHash != 0)
        {
            router.sentIds.add(idHash, shardId);
        }
        dropNote();

        return lane.sent(shardId, core.submit(message, instrument, attempt));
    }

    private CompletableFuture<T> fund(final int shardId, final T first)
    {
        waitsSinceSeq = first.eventSeq();
        onQueued();

        return transferred.thenCompose(
            (done) -> lane.fund(
            (timeUp) -> fund(shardId, first, 1, router.funding.new Search(timeUp, lane::executed))));
    }

    private CompletableFuture<T> fund(
        final int shardId, final T report, final int round, final Funding.Search search)
    {
        onQueued();
        if (routing.mayLend())
        {
            // So an operator needs no courier for a debt. If this fails, as a custodian's does, the search waits.
            cores.filled().filter((id) -> id > 0 && cores.isConnected(id)).forEach(new Deliveries(cores)::confirmDebts);
        }

        return gather(shardId, report, round, search).thenCompose((goesOn) ->
        {
            final int missingId = !goesOn ? search.missingId : round == FUNDINGS_MAX ? shardId : -1;

            return missingId < 0 ? send(shardId, goesOn ? FundsCodes.NEXT_TRY : FundsCodes.LAST_TRY) :
                routing.setsTerms || routing.settlesDebt ?
                send(shardId, FundsCodes.TRY_WITHOUT_SHARD + missingId).thenApply((last) -> naming(missingId, last)) :
                completedFuture(refusal(RejectReason.SHARD_NOT_READY, "shard " + missingId + " is out of reach"));
        }).thenCompose((next) -> next.rejectReason() == RejectReason.NEEDS_FUNDS ?
            fund(shardId, next, round + 1, search) : completedFuture(next));
    }

    // Only the caller's answer names the shard. In the event, every reader would take that for a price.
    @SuppressWarnings("unchecked")
    private T naming(final int missingId, final T report)
    {
        return report instanceof ExecutionReport order && order.rejectReason() == RejectReason.SHARD_NOT_READY ?
            (T)at(order, order.eventSeq(), order.epoch(), 1 + missingId) : report;
    }

    // A shard that names no amount gets half of what there is, and then all.
    private CompletableFuture<Boolean> gather(
        final int shardId, final T report, final int round, final Funding.Search search)
    {
        final long guessMinor = round == 1 ? 1 : Funding.ALL;
        if (report instanceof AdminReport admin)
        {
            final boolean isNamed = admin.why().matches("lacks \\d{1,18}");
            final long minor = isNamed ? Long.parseLong(admin.why().split(" ")[1]) : guessMinor;

            return search.gather(
                new Funding.Need(onBehalfOf, admin.resultId() >>> Integer.SIZE, (int)admin.resultId(), shardId), minor,
                isNamed && !routing.mayLend() && !routing.settlesDebt ? minor : 1);
        }
        final ExecutionReport order = (ExecutionReport)report;
        final Listing listed = order.instrument();
        final boolean isNamed = FundsCodes.namesAmounts(order.rejectReason().value(), order.lastPxTicks());
        if (isNamed && order.stopPriceTicks() == FundsCodes.POSITION)
        {
            return search.tellPositions(
                new Funding.Need(onBehalfOf, order.accountId(), listed.base().assetId(), shardId));
        }

        // Where the report was lost, the next try brings another.
        return listed == null || order.isReconstructed() ? completedFuture(true) :
            search.gather(new Funding.Need(onBehalfOf, order.accountId(),
            (order.side() == Side.SELL ? listed.base() : listed.quote()).assetId(), shardId),
            isNamed ? order.lastPxTicks() : guessMinor, isNamed ? order.stopPriceTicks() : 1);
    }

    private CompletableFuture<T> toAll()
    {
        final boolean isUrgent = routing.reach == Reach.URGENT;
        if (routing.templateId() == SetCancelOnDisconnectDecoder.TEMPLATE_ID && onBehalfOf == Message.ONESELF)
        {
            router.onCancelOnDisconnect(bytes);
        }
        final List<CompletableFuture<T>> each = cores.filled().mapToObj((id) ->
            isUrgent ? cores.coreSoon(id).thenCompose((core) -> send(id, FIRST_TRY)) :
            cores.presence(id).share(routing.setsTimer(), () -> cores.coreSoon(id)
            .thenCompose((core) -> send(id, FIRST_TRY)).thenCompose((report) -> placed(id, report)))).toList();
        sent.complete(null);
        if (!isUrgent)
        {
            return Futures.all(each).thenApply(Trip::worst);
        }
        final CompletableFuture<?>[] awaited =
            IntStream.range(0, each.size()).filter((id) -> id > 0 || cores.isConnected(0))
            .mapToObj((id) -> cores.presence(id).untilAway(each.get(id).copy(), true))
            .toArray(CompletableFuture[]::new);

        return CompletableFuture.anyOf(CompletableFuture.allOf(awaited), cores.after(WAIT_MAX))
            .handle((done, failure) -> each.stream()
            .filter((one) -> one.isDone() && !one.isCompletedExceptionally())
            .min(Comparator.comparing((CompletableFuture<T> one) -> one.join().isRejected())).orElse(each.get(0)))
            .thenCompose((best) -> best)
            .thenCompose((report) ->
            routing.templateId() == KillDecoder.TEMPLATE_ID || routing.templateId() == HaltDecoder.TEMPLATE_ID ?
            completedFuture(
            namingMissed(IntStream.range(0, each.size()).filter((id) -> isMissed(each.get(id))), report)) :
            report.isRejected() || !cores.isConnected(0) ?
            completedFuture(report) : router.copied.ask().handle((done, failure) -> report));
    }

    // A shard that only this client can't reach trades on until a courier brings the stop.
    @SuppressWarnings("unchecked")
    private T namingMissed(final IntStream shardIds, final T report)
    {
        final List<Integer> missed = shardIds.boxed().toList();
        if (missed.isEmpty() || report.isRejected() && report.rejectReason() != RejectReason.ALREADY_SO)
        {
            return report;
        }
        if (router.merged != null && routing.reach == Reach.URGENT)
        {
            throw cores.presence(missed.get(0)).failure(true);
        }

        return (T)new AdminReport(report.eventSeq(), report.timeNs(), report.reportSeq(), report.clientSeq(),
            ((AdminReport)report).resultId(), routing.templateId(), report.rejectReason(),
            String.join(", ", missed.stream().map((id) -> "shard " + id + " is out of reach").toList()));
    }

    // The copy of a new password or role may end this very client's session.
    private boolean isOutOfReach(final int shardId)
    {
        final boolean endsSessions = routing.templateId() == SetPasswordDecoder.TEMPLATE_ID ||
            routing.templateId() == SetRoleDecoder.TEMPLATE_ID;

        return endsSessions ? cores.presence(shardId).isAway() : shardId > 0 && !cores.isConnected(shardId);
    }

    // A shard may lack the copy of the sender's new role.
    private boolean isMissed(final CompletableFuture<T> stop)
    {
        return !stop.isDone() || stop.isCompletedExceptionally() ||
            stop.join().rejectReason() == RejectReason.NOT_PERMITTED;
    }

    // A rejection if there is one. Else the earliest answer, which says so if any shard still cancels.
    @SuppressWarnings("unchecked")
    private static <T extends Report> T worst(final List<T> answers)
    {
        final T first = answers.stream().filter(Report::isRejected).findFirst()
            .orElse(Collections.min(answers, Comparator.comparingLong(Report::eventSeq)));
        final long resultId = answers.stream()
            .mapToLong((each) -> each instanceof AdminReport admin ? admin.resultId() :
            ((CommandReport)each).resultId())
            .max().orElseThrow();

        return first.isRejected() ? first : (T)with(first, first.eventSeq(), resultId);
    }

    private static Report with(final Report report, final long eventSeq, final long resultId)
    {
        return report instanceof AdminReport admin ?
            new AdminReport(eventSeq, admin.timeNs(), admin.reportSeq(), admin.clientSeq(), resultId,
            admin.commandTemplateId(), admin.rejectReason(), admin.why()) :
            new CommandReport(eventSeq, report.timeNs(), report.reportSeq(), report.clientSeq(), resultId,
            ((CommandReport)report).commandTemplateId(), report.rejectReason());
    }

    @SuppressWarnings("unchecked")
    private CompletableFuture<T> placed(final int shardId, final T report)
    {
        if (router.merged == null || report.eventSeq() <= 0 || !cores.placement().map().isSharded())
        {
            return completedFuture(report);
        }

        return router.merged.place(shardId, report.eventSeq())
            .thenCompose((places) -> cores.fresh().thenApply((placement) ->
        {
            final long place = places.of(report.eventSeq());

            return (T)(report instanceof ExecutionReport execution ?
                at(execution, place, placement.map().merged().epochOf(place), execution.lastPxTicks()) :
                with(report, place,
                report instanceof AdminReport admin ? admin.resultId() : ((CommandReport)report).resultId()));
        }));
    }

    // The same report at another place among the events.
    private static ExecutionReport at(
        final ExecutionReport report, final long place, final int placeEpoch, final long lastPxTicks)
    {
        return new ExecutionReport(
            place, report.timeNs(), report.reportSeq(), report.clientSeq(), report.participantId(), report.accountId(),
            report.orderId(), report.clOrdId(), report.origClOrdId(), report.matchId(), report.priceTicks(),
            report.orderQtyLots(), lastPxTicks, report.lastQtyLots(), report.cumQtyLots(),
            report.leavesQtyLots(), report.rejectReason(), report.execType(), report.ordStatus(), report.side(),
            report.ordType(), report.timeInForce(), report.cancelReason(), report.feeMinor(), report.stopPriceTicks(),
            report.liquidity(), report.instrument(), placeEpoch);
    }
}

package io.gavel.trading.service;

import io.gavel.client.CancelOrder;
import io.gavel.client.CommandRejectedException;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelException;
import io.gavel.client.MassCancel;
import io.gavel.client.ReplaceOrder;
import io.gavel.client.query.Futures;
import io.gavel.schema.Liquidity;
import io.gavel.schema.RejectReason;
import io.gavel.trading.link.VenueLink;
import io.gavel.trading.records.Attributed;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.records.RecordsQuery;
import io.gavel.trading.records.Updates;
import io.gavel.trading.service.EarlierTries.Look;
import io.gavel.venue.Asset;
import io.gavel.venue.Feature;
import io.gavel.venue.Listing;
import io.gavel.venue.OrderParties;

import java.math.BigDecimal;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

import static io.gavel.trading.link.VenueLink.accepted;
import static io.gavel.trading.link.VenueLink.rejected;
import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Sends traders' commands. No call blocks. The venue accepts a client's order id once per participant and day, and the
 * records have the first answer for whoever sends it again.
 */
public final class Trading
{
    /** The message of a {@code DUPLICATE_CL_ORD_ID} where the records can't tell whether it is the same order. */
    public static final String FIRST_ANSWER_NOT_KEPT = "an order with this id was placed, and its first answer is " +
        "not kept here: it may be this order, so look at your orders and balances before you send it with a new id";

    /** The venue gives these reasons before it looks at a new order's id. */
    public static final Set<RejectReason> BEFORE_THE_ID =
        Set.of(RejectReason.NOT_PERMITTED, RejectReason.RATE_EXCEEDED, RejectReason.THROTTLED);

    // An embedded venue has executed a command by then, also where it holds the answer back.
    private static final Duration EMBEDDED_TURN_MAX = Duration.ofMillis(250);
    // More than one, as each shard ends its day at a moment of its own.
    private static final int HAND_BACKS_MAX = 3;
    // Every earlier deadline means the same.
    private static final Instant LONG_AGO = Instant.parse("2000-01-01T00:00:00Z");

    final VenueLink link;

    private final Listings listings;
    private final Lookups lookups;
    private final Updates updates;
    private final Turns turns;
    private final IdHolders holders;
    private final ClOrdIds ids;
    private final EarlierTries tries;

    /** An order's first try, or else what came of {@link Placing#send()}. */
    private record Sent(Optional<Placed> firstTry, Optional<ExecutionReport> answer)
    {
    }

    public Trading(
        final VenueLink link, final Listings listings, final Lookups lookups, final Subscriptions subscriptions)
    {
        this.link = link;
        this.listings = listings;
        this.lookups = lookups;
        updates = subscriptions.updates;
        holders = new IdHolders(listings);
        ids = new ClOrdIds(link, listings, subscriptions.records, updates, holders);
        tries = new EarlierTries(link, lookups, subscriptions.records, holders);
        turns = new Turns(link.isEmbedded() ? EMBEDDED_TURN_MAX : null);
    }

    public Refusals refusals()
    {
        return new Refusals(link);
    }

    /** The gateway's time of day. Events have the log's. */
    public Clock clock()
    {
        return link.clock();
    }

    /** What the log's clock showed at a time of this gateway, in nanoseconds since 1970. */
    public long logTimeNs(final Instant time)
    {
        return link.logTimeNs(time);
    }

    public IdHolders idHolders()
    {
        return holders;
    }

    /** How long a client waits for the venue. */
    public Duration patience()
    {
        return link.patience();
    }

    /** The deadline of a request that comes now: the time at which its sender is told that there is no answer. */
    public Instant deadline()
    {
        return clock().instant().plus(patience());
    }

    /** The earlier of that and a client's own deadline, which may be null. */
    public Instant deadline(final Instant own)
    {
        final Instant latest = deadline();
        return own == null || own.isAfter(latest) ? latest : own.isBefore(LONG_AGO) ? LONG_AGO : own;
    }

    public Turns turns()
    {
        return turns;
    }

    /**
     * Checks what can be told of an order without the venue.
     *
     * @throws IllegalArgumentException where it can't be right.
     */
    public void check(final OrderRequest request)
    {
        if (request.refusal != null)
        {
            throw request.refusal;
        }
        final Listing instrument = listings.instrument(request.symbol);
        request.toNewOrder(instrument).account(1).check(instrument);
    }

    /**
     * Places an order, unless it was placed before. A rejected order uses up no id: sent again, it is looked at again.
     *
     * @return the report by which the venue accepted it, now or the first time. It fails with
     *     {@code DUPLICATE_CL_ORD_ID} where the client's id is that of another order.
     */
    public CompletableFuture<Placed> place(final int participantId, final OrderRequest request)
    {
        // It names what is missing before anything is looked up.
        request.toNewOrder();
        final Instant deadline = deadline(request.deadline);
        final CompletableFuture<Placing> placing = prepare(participantId, request, deadline);
        final CompletableFuture<Sent> sent = placing.thenCompose(order -> send(order, tries.look(), HAND_BACKS_MAX));
        return link.underWay(participantId, sent)
            .thenCompose(outcome -> outcome.firstTry.map(CompletableFuture::completedFuture)
                .orElseGet(() -> placing.join().onAnswer(outcome.answer)))
            .exceptionallyCompose(failure -> mayHideFirstTry(request, Futures.cause(failure)) ?
                tries.first(participantId, request, failure) : link.failed(failure, deadline));
    }

    /** Sends an order, unless it repeats one whose id a day's end has just freed. */
    private CompletableFuture<Sent> send(final Placing order, final Look look, final int handBacksLeft)
    {
        return tries.ofEndedDay(order.participantId(), order.request(), look).thenCompose(firstTry ->
        {
            if (firstTry.isPresent())
            {
                return completedFuture(new Sent(firstTry, Optional.empty()));
            }
            if (link.has(Feature.RETRIES_OVER_DAY_END))
            {
                order.target().order().repeatsNoneUpTo(look.timeNs());
            }
            return order.send().thenCompose(answer ->
            {
                final boolean isHandedBack =
                    answer.filter(report -> report.rejectReason() == RejectReason.DAY_JUST_ENDED).isPresent();
                return isHandedBack && handBacksLeft > 0 ?
                    tries.onDayEnded().thenCompose(next -> send(order, next, handBacksLeft - 1)) :
                    completedFuture(new Sent(Optional.empty(), answer));
            });
        });
    }

    private CompletableFuture<Placing> prepare(
        final int participantId, final OrderRequest request, final Instant deadline)
    {
        if (request.refusal != null)
        {
            return CompletableFuture.failedFuture(request.refusal);
        }
        return listings.find(request.symbol).thenCompose(instrument ->
            lookups.accountId(participantId, request.accountId).thenApply(id -> new Placing(link, lookups, ids,
            participantId, request, new Placing.Target(instrument, id,
            request.toNewOrder(instrument).account(id), deadline))));
    }

    /** Whether an order was refused before anybody had looked at its id. Its first try may have passed. */
    private static boolean mayHideFirstTry(final OrderRequest request, final Throwable cause)
    {
        return switch (cause)
        {
            case CommandRejectedException e -> BEFORE_THE_ID.contains(e.reason());
            case IllegalArgumentException _ -> true;
            default -> cause == request.refusal;
        };
    }

    /**
     * Places an order as {@link #place} does, and tells what is true of it.
     *
     * @return its acceptance, and what the command did to it at once. Of an order that was placed before: all reports.
     */
    public CompletableFuture<List<Execution>> placeAndFollow(final int participantId, final OrderRequest request)
    {
        updates.serve(participantId);
        return place(participantId, request).thenCompose(placed -> placed.isRepeat() ?
            recordedFrom(participantId, placed.acceptance()) : outcome(participantId, placed.acceptance()));
    }

    /** The execution that an answer of the venue reports. */
    public CompletableFuture<Attributed> execution(final int participantId, final ExecutionReport answer)
    {
        return lookups.readLive(answer.eventSeq(), reader -> reader.executionsFrom(answer)).thenCompose(live ->
            live.isPresent() ? completedFuture(live.get().getFirst()) : lookups.execution(participantId, answer));
    }

    /** An answer, and what its command did to the order at once: fills, and a rest that was cancelled. */
    private CompletableFuture<List<Execution>> outcome(final int participantId, final ExecutionReport answer)
    {
        // No event says that it is a command's last. But the venue answers this question only behind them all.
        return link.newestSeq()
            .thenCompose(newestSeq -> lookups.readLive(newestSeq, reader -> reader.executionsFrom(answer)))
            .thenCompose(live -> live.isEmpty() ? recordedFrom(participantId, answer) :
                completedFuture(live.get().stream().map(Attributed::execution).toList()))
            .thenApply(all -> all.stream().takeWhile(each -> isOfSameCommand(answer, each.report())).toList());
    }

    private CompletableFuture<List<Execution>> recordedFrom(final int participantId, final ExecutionReport first)
    {
        return lookups.readAtOnce(participantId,
            reader -> reader.allExecutions(participantId, first.orderId(), first.eventSeq() - 1).toList());
    }

    // The commands of a batch have one time. A later one answers for itself, or finds the order in the book.
    private static boolean isOfSameCommand(final ExecutionReport first, final ExecutionReport report)
    {
        return report.eventSeq() == first.eventSeq() ||
            report.timeNs() == first.timeNs() && 0 == report.clientSeq() && Liquidity.MAKER != report.liquidity();
    }

    /**
     * Cancels an open order, however late the venue gets the command: that is safer than to leave the order open. It
     * fails with {@code UNKNOWN_ORDER} where there is none.
     */
    public CompletableFuture<Execution> cancel(final int participantId, final OrderId id)
    {
        return cancel(participantId, id, null);
    }

    /** The same with a deadline that the client has asked for. */
    public CompletableFuture<Execution> cancel(final int participantId, final OrderId id, final Instant deadline)
    {
        return attributedCancel(participantId, id, deadline).thenApply(Attributed::execution);
    }

    public CompletableFuture<Attributed> attributedCancel(
        final int participantId, final OrderId id, final Instant deadline)
    {
        updates.serve(participantId);
        return link.send(participantId, deadline, id::cancelBy)
            .thenCompose(answer -> recorded(participantId, id, answer));
    }

    /** Cancels an open order of the participant's main account, if it fits a description. Otherwise it fails. */
    public CompletableFuture<Execution> cancelDescribed(
        final int participantId, final CancelOrder cancel, final Instant deadline)
    {
        updates.serve(participantId);
        return lookups.mainAccountId(participantId).thenCompose(accountId ->
            link.send(participantId, deadline, trader -> trader.cancelOrder(cancel.account(accountId))))
            .thenCompose(answer -> recorded(participantId, OrderId.of(answer.orderId()), answer))
            .thenApply(Attributed::execution);
    }

    /** Completes once a participant's commands so far are answered, so that the next one overtakes none. */
    public CompletableFuture<Void> answered(final int participantId)
    {
        return link.answeredTo(participantId);
    }

    /**
     * For a dialect that looks an order up before it cancels it. While the records {@link Lookups#stall() stall}, this
     * leaves it to the venue to find the order, in the participant's main account. Otherwise it does nothing.
     *
     * @return whether it has cancelled the order.
     */
    public CompletableFuture<Boolean> cancelIfStalled(
        final int participantId, final Supplier<CancelOrder> cancel, final Instant deadline)
    {
        return lookups.stall().isEmpty() ? completedFuture(false) :
            lookups.mainAccountId(participantId).thenCompose(accountId ->
            link.send(participantId, deadline, trader -> trader.cancelOrder(cancel.get().account(accountId))))
            .thenApply(answer -> !answer.isRejected());
    }

    /** Gives an open order new terms. It keeps the venue's id. Of the conventions, {@code STOP_MUST_WAIT} applies. */
    public CompletableFuture<Execution> change(final int participantId, final OrderId id, final OrderChange change,
        final Instant deadline, final Convention... conventions)
    {
        return attributedChange(participantId, id, change, OrderParties.NONE, deadline, conventions)
            .thenApply(Attributed::execution);
    }

    /** The same with new parties. Those that are not given stay. */
    public CompletableFuture<Attributed> attributedChange(final int participantId, final OrderId id,
        final OrderChange change, final OrderParties parties, final Instant deadline, final Convention... conventions)
    {
        final boolean mustStopWait = List.of(conventions).contains(Convention.STOP_MUST_WAIT);
        updates.serve(participantId);
        return link.send(participantId, deadline, trader ->
            (id.clOrdId() == null ? trader.order(id.orderId()) : trader.orderByClOrdId(id.clOrdId()))
            .thenCompose(order -> replace(participantId, trader, order.instrument(), change.clOrdId(),
            (mustStopWait ? change.of(id, order).requireStopToWait() : change.of(id, order)).parties(parties))))
            .exceptionallyCompose(failure -> link.failed(failure, deadline))
            .thenCompose(answer -> answer.rejectReason() == RejectReason.PARTIES_REQUIRED ?
            lookups.refuseForTerms(participantId, parties) : recorded(participantId, id, answer));
    }

    private CompletableFuture<ExecutionReport> replace(final int participantId, final GavelClient trader,
        final Listing instrument, final String newClOrdId, final ReplaceOrder replace)
    {
        return newClOrdId == null ? trader.replaceOrder(replace) :
            withClOrdId(participantId, newClOrdId, instrument, verdict -> verdict.thenCompose(isTaken -> isTaken ?
            CompletableFuture.failedFuture(rejected(RejectReason.DUPLICATE_CL_ORD_ID)) : trader.replaceOrder(replace)));
    }

    /**
     * Runs a command that gives an order of an instrument a client's id. A shard knows only the ids of its own orders,
     * so this looks for the id on the others.
     *
     * @param command is called at once, and gives the venue's answer. It must send nothing before it has been told
     *                that the id is not taken. For a new id that is known at once, and without shards always.
     */
    public <T> CompletableFuture<T> withClOrdId(final int participantId, final String clOrdId,
        final Listing instrument, final Function<CompletableFuture<Boolean>, CompletableFuture<T>> command)
    {
        return ids.use(participantId, clOrdId, instrument, 0, command);
    }

    private CompletableFuture<Attributed> recorded(
        final int participantId, final OrderId id, final ExecutionReport answer)
    {
        return (accepted(answer).isReconstructed() ? lookups.order(participantId, id).thenApply(OrderRecord::last) :
            completedFuture(answer)).thenCompose(report -> execution(participantId, report));
    }

    /**
     * Cancels the participant's open orders, whoever entered them. The venue cancels them also where the records
     * can't say which they were.
     *
     * @param accountId 0 for all accounts.
     * @param symbol    null for all instruments.
     * @return the orders that were cancelled at once, up to {@link RecordsQuery#LIMIT_MAX}.
     */
    public CompletableFuture<List<OrderRecord>> cancelAll(
        final int participantId, final long accountId, final String symbol)
    {
        return cancelAll(participantId, accountId, symbol, deadline());
    }

    /** The same for a request that came earlier. */
    public CompletableFuture<List<OrderRecord>> cancelAll(
        final int participantId, final long accountId, final String symbol, final Instant deadline)
    {
        return attributedCancelAll(participantId, accountId, symbol, deadline)
            .thenApply(all -> all.stream().map(Attributed::order).toList());
    }

    public CompletableFuture<List<Attributed>> attributedCancelAll(
        final int participantId, final long accountId, final String symbol, final Instant deadline)
    {
        updates.serve(participantId);
        return link.send(participantId, deadline, trader -> trader.massCancel(
            MassCancel.all().account(accountId).symbol(symbol == null ? null : listings.instrument(symbol).symbol())))
            .thenApply(VenueLink::accepted)
            .thenCompose(answer -> cancelledBy(participantId, answer.eventSeq(), symbol == null && link.hasShards()));
    }

    private CompletableFuture<List<Attributed>> cancelledBy(
        final int participantId, final long answerSeq, final boolean isOnShards)
    {
        return link.newestSeq()
            .thenCompose(seq -> lookups.readLive(seq, reader -> reader.cancels(participantId, answerSeq, isOnShards)))
            .thenCompose(live -> live.map(CompletableFuture::completedFuture).orElseGet(() -> lookups.readAtOnce(
                participantId, reader -> reader.attributedCancels(participantId, answerSeq, isOnShards))));
    }

    /**
     * Moves what is not held between two accounts of the participant.
     *
     * @param requestKey above 0; a transfer that is sent again with the same one is not done again.
     * @return the balance of the first account after it.
     */
    public CompletableFuture<BigDecimal> transfer(final int participantId, final long fromAccountId,
        final long toAccountId, final String symbol, final BigDecimal amount, final long requestKey)
    {
        final Instant deadline = deadline();
        return link.send(participantId, deadline, trader -> listings.assets().thenCompose(assets ->
        {
            final Asset asset = assets.stream().filter(each -> each.symbol().equals(symbol)).findFirst()
                .orElseThrow(() -> rejected(RejectReason.UNKNOWN_ASSET));
            link.requireAllShards();
            return trader.transfer(fromAccountId, toAccountId, symbol, amount, requestKey)
                .thenApply(answer -> asset.toDecimal(accepted(answer).resultId()))
                // A shard tells only its own part of the balance.
                .thenCompose(own -> !link.hasShards() ? completedFuture(own) : trader.account(fromAccountId)
                .thenApply(account -> account.balance(symbol).balance().setScale(own.scale()))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                new GavelException("the transfer is done, but the balance is not known", failure))));
        })).exceptionallyCompose(failure -> link.failed(failure, deadline));
    }

    /** Engages or releases the participant's own kill switch of an account, or with 0 of all that he has. */
    public CompletableFuture<?> killSwitch(final int participantId, final long accountId, final boolean isEngaged)
    {
        // To stop trading is never too late.
        final Instant deadline = isEngaged ? null : deadline();
        return link.send(participantId, deadline, trader -> trader.killSwitch(accountId, isEngaged))
            .thenApply(answer -> answer.rejectReason() == RejectReason.ALREADY_SO ? answer : accepted(answer));
    }

    /** Whether a kill switch binds the participant or the whole market. The market's state is up to a second old. */
    public CompletableFuture<Boolean> isKilled(final int participantId)
    {
        return lookups.isKilled(participantId)
            .thenCombine(listings.tradingStates(), (isKilled, states) -> isKilled || states.isMarketKilled());
    }

    /**
     * Has the venue cancel the participant's orders unless this is called again in time.
     *
     * @param timeout 1 second to 1 hour; zero stops the timer.
     * @return the log time at which it runs out, nanoseconds since 1970.
     */
    public CompletableFuture<Long> deadMansTimer(final int participantId, final Duration timeout)
    {
        // To start the timer is never too late. Its renewals hold up no read.
        return (timeout.isZero() ? link.send(participantId, deadline(), trader -> trader.deadMansTimer(timeout)) :
            link.onBehalfOf(participantId).deadMansTimer(timeout)).thenApply(answer -> accepted(answer).resultId());
    }
}

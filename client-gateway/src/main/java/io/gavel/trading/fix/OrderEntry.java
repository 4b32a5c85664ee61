package io.gavel.trading.fix;

import io.gavel.candle.DayEnd;
import io.gavel.client.BackPressureException;
import io.gavel.client.CancelOrder;
import io.gavel.client.CommandRejectedException;
import io.gavel.client.ExecutionReport;
import io.gavel.client.MassCancel;
import io.gavel.client.NewOrder;
import io.gavel.client.OutOfReachException;
import io.gavel.client.QueryRejectedException;
import io.gavel.client.RefusedOrder;
import io.gavel.client.ReplaceOrder;
import io.gavel.client.Report;
import io.gavel.client.TradingState;
import io.gavel.client.UnknownSymbolException;
import io.gavel.client.VersionMismatchException;
import io.gavel.client.query.Futures;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.trading.fix.Reports.Refusal;
import io.gavel.trading.records.Attributed;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.records.RecordsBehindException;
import io.gavel.trading.records.RecordsQuery;
import io.gavel.trading.records.RecordsReader;
import io.gavel.trading.service.Listings;
import io.gavel.trading.service.Lookups;
import io.gavel.trading.service.OrderId;
import io.gavel.trading.service.Trading;
import io.gavel.trading.service.TradingService;
import io.gavel.venue.Listing;
import io.gavel.venue.OrderParties;
import io.gavel.venue.OrderParties.ShortSale;
import quickfix.Message;
import quickfix.field.BusinessRejectReason;
import quickfix.field.ClOrdID;
import quickfix.field.MassCancelRequestType;
import quickfix.field.MassStatusReqType;
import quickfix.field.MsgType;
import quickfix.field.OrderQty;
import quickfix.field.OrigClOrdID;
import quickfix.field.Price;
import quickfix.field.Symbol;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** Hands a session's requests to the venue, and finds out what became of each. For the link's cycles. */
final class OrderEntry
{
    // The broker's clock is known only roughly.
    private static final Duration CLOCK_ERROR_MAX = Duration.ofMinutes(2);
    private static final int READ_TRIES = 20;
    private static final Executor LATER = CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS);

    /** By which the broker's clock is behind this machine's. */
    Duration brokerLag = Duration.ZERO;
    /** Whether the records lack events that may have answered the requests in doubt. */
    boolean isPastMissing;

    private final Trading trading;
    private final Lookups lookups;
    private final Listings listings;
    private final int participantId;
    private final Reports reports;
    private final RequestFields fields;
    // The open orders that this connection has reported, by ClOrdID. Their replaces need no look-up.
    private final Map<String, Attributed> open = new HashMap<>();

    /** Without messages, the report of the event is the answer. Else they are, once the event was reported. */
    record Outcome(long eventSeq, List<Message> messages)
    {
        Outcome(final long eventSeq)
        {
            this(eventSeq, List.of());
        }

        Outcome(final Attributed newest, final Message message)
        {
            this(newest == null ? 0 : newest.order().last().eventSeq(), List.of(message));
        }
    }

    OrderEntry(final TradingService service, final SessionDefinition session, final Reports reports)
    {
        trading = service.trading();
        lookups = service.lookups();
        listings = service.listings();
        participantId = session.participantId;
        fields = new RequestFields(listings, session);
        this.reports = reports;
    }

    void onReported(final Attributed newest)
    {
        final OrderRecord order = newest.order();
        open.remove(order.last().origClOrdId());
        open.compute(order.last().clOrdId(), (id, before) -> order.isOpen() ? newest : null);
    }

    /**
     * Commands reach the venue in the order of the calls. The future fails where the outcome is not known.
     *
     * @param afterSeq no event up to this one answers the request.
     * @throws BackPressureException where nothing was done, and the call is to be repeated.
     */
    CompletableFuture<Outcome> submit(final Request request, final long afterSeq)
    {
        try
        {
            final Optional<String> unsupported = fields.refusal(request.message());
            if (unsupported.isPresent())
            {
                return refuse(request, new Refusal(RejectReason.INVALID_ORD_TYPE, unsupported.get(), 0), afterSeq);
            }
            return switch (request.type())
            {
                case MsgType.ORDER_STATUS_REQUEST -> status(request);
                case MsgType.ORDER_MASS_STATUS_REQUEST -> massStatus(request);
                default -> command(request, afterSeq);
            };
        }
        catch (final IllegalArgumentException | ArithmeticException | CommandRejectedException |
            VersionMismatchException | CompletionException e)
        {
            return outcome(request, null, e, afterSeq);
        }
    }

    private CompletableFuture<Outcome> command(final Request request, final long afterSeq)
    {
        // The venue would take it for a new order if a day has begun since. No later command may pass this one.
        if (request.is(MsgType.NEW_ORDER_SINGLE) && request.isRepeat())
        {
            final Optional<Outcome> first = OrderFlow.await(read(reader -> firstTry(reader, request, afterSeq, false)));
            if (first.isPresent())
            {
                return completedFuture(first.get());
            }
        }
        final Instant deadline = request.deadline(trading.patience()).map(time -> time.plus(brokerLag)).orElse(null);
        if (deadline != null && deadline.isBefore(trading.clock().instant()))
        {
            return refuse(request, new Refusal(
                request.isInDoubt() ? RejectReason.CLIENT_SEQ_TOO_OLD : RejectReason.DEADLINE_PASSED,
                "it was sent too long ago: send it anew if you still mean it", 0), afterSeq);
        }
        final CompletableFuture<? extends Report> sent = switch (request.type())
        {
            case MsgType.NEW_ORDER_SINGLE -> place(request, deadline);
            case MsgType.ORDER_CANCEL_REQUEST -> cancel(request, deadline);
            case MsgType.ORDER_CANCEL_REPLACE_REQUEST -> replace(request, deadline);
            default -> Mapping.SHORT_SALE.find(request.message()) != null ? cancelShortSales(request, deadline) :
                trading.send(participantId,
                MassCancel.all().symbol(request.scope(MassCancelRequestType.FIELD)).side(request.side()), deadline);
        };
        return sent.handle((answer, failure) -> outcome(request, answer, failure, afterSeq))
            .thenCompose(outcome -> outcome);
    }

    /**
     * The venue's mass cancel knows only buys and sells, so these go one by one.
     *
     * @return the first refusal, or null.
     */
    private CompletableFuture<Report> cancelShortSales(final Request request, final Instant deadline)
    {
        return openOrders(request, MassCancelRequestType.FIELD).thenCompose(orders ->
        {
            CompletableFuture<Report> refusal = completedFuture(null);
            for (final Attributed each : orders)
            {
                refusal = refusal.thenCompose(before -> before != null ? completedFuture(before) :
                    trading.send(participantId, OrderId.of(each.order().orderId()), deadline).thenApply(answer ->
                    answer.isRejected() && answer.rejectReason() != RejectReason.UNKNOWN_ORDER ? answer : null));
            }
            return refusal;
        });
    }

    private CompletableFuture<? extends Report> place(final Request request, final Instant deadline)
    {
        final NewOrder order = terms(request).newOrder().parties(parties(request));
        final long accountId = request.accountId();
        order.account(accountId != 0 ? accountId : OrderFlow.await(lookups.mainAccountId(participantId)));
        return unlessIdIsTaken(request, () -> trading.send(participantId, order, deadline));
    }

    private CompletableFuture<? extends Report> replace(final Request request, final Instant deadline)
    {
        final ReplaceOrder replace = replace(request);
        return unlessIdIsTaken(request, () -> trading.send(participantId, replace, deadline));
    }

    /** It waits where the ClOrdID has to be looked up, so that no later command passes this one. */
    private CompletableFuture<? extends Report> unlessIdIsTaken(
        final Request request, final Supplier<CompletableFuture<? extends Report>> command)
    {
        return trading.withClOrdId(
            participantId, request.text(ClOrdID.FIELD), instrument(request.text(Symbol.FIELD)), isTaken ->
        {
            if (OrderFlow.await(isTaken))
            {
                throw new CommandRejectedException("another order has this ClOrdID", RejectReason.DUPLICATE_CL_ORD_ID);
            }
            return command.get().thenApply(Report.class::cast);
        });
    }

    private CompletableFuture<? extends Report> cancel(final Request request, final Instant deadline)
    {
        final OrderId id = request.target();
        final OrderRecord namesake = orderOf(open.get(request.text(ClOrdID.FIELD)));
        if (namesake != null && namesake.orderId() != id.orderId() && !namesake.last().clOrdId().equals(id.clOrdId()))
        {
            throw new CommandRejectedException("another order has this ClOrdID", RejectReason.DUPLICATE_CL_ORD_ID);
        }
        final CancelOrder cancel =
            id.clOrdId() == null ? CancelOrder.of(id.orderId()) : CancelOrder.ofClOrdId(id.clOrdId());
        request.given(OrigClOrdID.FIELD).ifPresent(cancel::clOrdId);
        request.given(Symbol.FIELD).ifPresent(symbol -> cancel.symbol(instrument(symbol).symbol()));
        cancel.side(request.side()).account(request.accountId());
        return trading.send(participantId, cancel, deadline);
    }

    private ReplaceOrder replace(final Request request)
    {
        final OrderId id = request.target();
        final Attributed known = open.get(request.text(OrigClOrdID.FIELD));
        final Attributed newest = known != null && (id.clOrdId() != null || id.orderId() == known.order().orderId()) ?
            known : OrderFlow.await(lookups.attributedOrder(participantId, id));
        final OrderRecord order = newest.order();
        final String name = request.given(OrigClOrdID.FIELD).orElse(null);
        if (id.clOrdId() == null && name != null && !name.equals(order.last().clOrdId()))
        {
            throw new CommandRejectedException("the two ids do not fit", RejectReason.ORDER_MISMATCH);
        }
        // Every replace has a Side, so a plain sell takes a short sale's mark back.
        final OrderParties given = parties(request);
        final boolean endsMark = given.shortSale() == null && newest.parties().shortSale() != null;
        return terms(request).replace(name == null ? id : OrderId.ofClient(name), order)
            .parties(endsMark ? given.withShortSale(ShortSale.LONG) : given);
    }

    private OrderParties parties(final Request request)
    {
        return new PartyFields(request.message(), true).checked();
    }

    private OrderTerms terms(final Request request)
    {
        return new OrderTerms(request, this::instrument, this::dayEnd);
    }

    private DayEnd dayEnd(final Listing instrument)
    {
        final int groupId = OrderFlow.await(listings.tradingStates()).instruments().stream()
            .filter(state -> instrument.equals(state.instrument())).findAny().map(TradingState::groupId).orElse(0);
        return OrderFlow.await(listings.dayEnd(groupId));
    }

    private Listing instrument(final String symbol)
    {
        try
        {
            return listings.instrument(symbol);
        }
        catch (final UnknownSymbolException e)
        {
            // It may have been listed a moment ago.
            OrderFlow.await(listings.tradingStates());
            return listings.instrument(symbol);
        }
    }

    private CompletableFuture<Outcome> outcome(
        final Request request, final Report answer, final Throwable failure, final long afterSeq)
    {
        final Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof VersionMismatchException)
        {
            return refuse(request, new Refusal(RejectReason.UNSUPPORTED_VERSION, cause.getMessage(), 0), afterSeq);
        }
        if (cause instanceof IllegalArgumentException || cause instanceof ArithmeticException)
        {
            final RejectReason reason = cause instanceof UnknownSymbolException ? RejectReason.UNKNOWN_INSTRUMENT :
                new OrderTerms(request, listings::instrument, null).fault();
            return refuse(request, new Refusal(reason, cause.getMessage(), 0), afterSeq);
        }
        if (cause instanceof CommandRejectedException e && e.reason() != RejectReason.CLIENT_SEQ_TOO_OLD)
        {
            return refuse(request, new Refusal(e.reason(), 0), afterSeq);
        }
        if (cause instanceof QueryRejectedException e)
        {
            return refuse(request, new Refusal(e.reason(), 0), afterSeq);
        }
        if (cause instanceof OutOfReachException e && (!e.mayBeDone() || request.isMass()))
        {
            return refuse(request, new Refusal(RejectReason.SHARD_NOT_READY, e.getMessage(), 0), afterSeq);
        }
        if (cause != null)
        {
            return CompletableFuture.failedFuture(stallOr(cause));
        }
        if (answer != null && answer.rejectReason() == RejectReason.PARTIES_REQUIRED)
        {
            return lookups.lackingTerms(participantId, parties(request)).thenCompose(
                text -> refuse(request, new Refusal(answer.rejectReason(), text, answer.eventSeq()), afterSeq));
        }
        if (answer != null && answer.isRejected())
        {
            return refuse(request, Refusal.of(answer), afterSeq);
        }
        if (answer instanceof ExecutionReport report)
        {
            // It is executed, so a stall must not refuse it.
            return report.isReconstructed() ?
                read(reader -> done(reader, request, afterSeq).orElseThrow(), READ_TRIES) :
                completedFuture(new Outcome(report.eventSeq()));
        }
        return completedFuture(
            new Outcome(null, reports.massCancelled(request, answer == null ? 0 : answer.eventSeq())));
    }

    private static RefusedOrder asSent(final Request request, final Refusal refusal)
    {
        // FIX has 1 for a buy, 2 for a sell, and 5 and 6 for short sales.
        final Side side = switch (String.valueOf(request.text(quickfix.field.Side.FIELD)))
        {
            case "1" -> Side.BUY;
            case "2", "5", "6" -> Side.SELL;
            default -> null;
        };

        return new RefusedOrder(request.text(ClOrdID.FIELD), request.text(Symbol.FIELD), side,
            request.text(Price.FIELD), request.text(OrderQty.FIELD), refusal.text());
    }

    CompletableFuture<Outcome> refuse(final Request request, final Refusal refusal, final long afterSeq)
    {
        final boolean isFirstTry = !request.isInDoubt() && !request.isRepeat();
        // The venue has an event of each order that it has rejected, and a count of those that it has throttled.
        final boolean isForTrail = request.is(MsgType.NEW_ORDER_SINGLE) && refusal.eventSeq() == 0 &&
            refusal.reason() != RejectReason.THROTTLED;
        if (isForTrail && isFirstTry)
        {
            trading.refusals().record(participantId, asSent(request, refusal));
        }
        if (request.is(MsgType.NEW_ORDER_SINGLE) && hadFreeId(refusal) && isFirstTry ||
            request.isMass() && lookups.stall().isPresent())
        {
            return completedFuture(new Outcome(null, reports.refused(request, refusal, null)));
        }

        final var absence = lookups.absence(request.text(Symbol.FIELD));
        final boolean isIdTaken = refusal.reason() == RejectReason.DUPLICATE_CL_ORD_ID;
        return readWithIds(reader -> firstTry(reader, request, afterSeq, isIdTaken).orElseGet(() ->
        {
            if (refusal.eventSeq() == 0 && !request.isMass() && !isFirstTry)
            {
                absence.get();
            }
            // An engine resends only what this gateway has not read, so the trail can't have it yet.
            if (isForTrail && !isFirstTry && !request.isInDoubt() && !request.isPossResend())
            {
                trading.refusals().record(participantId, asSent(request, refusal));
            }
            return rejection(reader, request, refusal, isFirstTry);
        }));
    }

    /** Whether the venue has refused a new order after it had found its id free. */
    private static boolean hadFreeId(final Refusal refusal)
    {
        return refusal.eventSeq() != 0 && refusal.reason() != RejectReason.DUPLICATE_CL_ORD_ID &&
            !Trading.BEFORE_THE_ID.contains(refusal.reason());
    }

    /**
     * The answer to a request that the venue has executed before.
     *
     * @param isIdTaken whether the venue has just said so of the request's ClOrdID.
     */
    private Optional<Outcome> firstTry(
        final RecordsReader reader, final Request request, final long afterSeq, final boolean isIdTaken)
    {
        // The command of an earlier connection may have reached the venue just before this one.
        final Optional<Outcome> unreported = request.isInDoubt() ? done(reader, request, afterSeq) : Optional.empty();
        if (unreported.isPresent() || !request.isRepeat() || done(reader, request, 0).isEmpty())
        {
            return unreported;
        }
        final Attributed newest = newest(reader, request);
        final boolean isItsOrder = isIdTaken || !request.is(MsgType.NEW_ORDER_SINGLE) ||
            !isClosedAndOlder(newest.order(), request);
        return isItsOrder ? Optional.of(status(request, newest)) : Optional.empty();
    }

    /** Such an order may be of an earlier day, whose ClOrdIDs brokers use again. */
    private boolean isClosedAndOlder(final OrderRecord order, final Request request)
    {
        final Instant sent = request.firstSent().orElseThrow().plus(brokerLag).minus(CLOCK_ERROR_MAX);
        return !order.isOpen() && order.placedNs() < trading.logTimeNs(sent);
    }

    /** It has the state of the order that the request names, as brokers take its status for that order's. */
    private Outcome rejection(
        final RecordsReader reader, final Request request, final Refusal refusal, final boolean isFirstTry)
    {
        final Attributed newest = newest(reader, request);
        final boolean isDuplicate = refusal.reason() == RejectReason.DUPLICATE_CL_ORD_ID;
        if (newest == null && request.is(MsgType.NEW_ORDER_SINGLE))
        {
            final boolean mayBeInPast = isPastMissing && request.isInDoubt() && !hadFreeId(refusal);
            if (mayBeInPast || isDuplicate && !isFirstTry)
            {
                // A rejection would say that the order has not traded.
                return new Outcome(null, reports.businessReject(request.message(), BusinessRejectReason.OTHER,
                    "order " + request.text(ClOrdID.FIELD) + " may have been executed: its reports are not kept"));
            }
            if (isDuplicate)
            {
                return new Outcome(null, reports.refused(request,
                    new Refusal(refusal.reason(), Trading.FIRST_ANSWER_NOT_KEPT, refusal.eventSeq()), null));
            }
        }
        final Attributed told = newest != null && isAbout(reader, request, refusal, newest.order()) ? newest : null;
        return new Outcome(told, reports.refused(request, refusal, told));
    }

    private boolean isAbout(
        final RecordsReader reader, final Request request, final Refusal refusal, final OrderRecord order)
    {
        if (order.isOpen() || request.isAboutAnother())
        {
            return true;
        }
        if (refusal.reason() == RejectReason.DUPLICATE_CL_ORD_ID)
        {
            return order.orderId() > 0;
        }
        return request.is(MsgType.NEW_ORDER_SINGLE) && !hadFreeId(refusal) &&
            trading.idHolders().find(reader, participantId, request.text(ClOrdID.FIELD)).isPresent();
    }

    /** The event by which the venue did what a request asks, if there is one behind {@code afterSeq}. */
    Optional<Outcome> done(final RecordsReader reader, final Request request, final long afterSeq)
    {
        final OrderRecord order = request.is(MsgType.ORDER_STATUS_REQUEST) ? null : order(reader, request);
        return order == null ? Optional.empty() :
            executions(reader, order.orderId(), afterSeq).filter(request::isDoneBy).findFirst()
            .map(report -> new Outcome(report.eventSeq()));
    }

    /** The order that a request names, or null. */
    OrderRecord order(final Request request)
    {
        return OrderFlow.await(read(reader -> order(reader, request)));
    }

    /** The ExecID that a bust or a correction refers to: the last one of the same trade. */
    Optional<Long> reversed(final ExecutionReport reversal)
    {
        return OrderFlow.await(read(reader -> executions(reader, reversal.orderId(), 0)
            .filter(each -> each.matchId() == reversal.matchId() && each.eventSeq() < reversal.eventSeq())
            .map(ExecutionReport::execId).max(Long::compare)));
    }

    private Stream<ExecutionReport> executions(final RecordsReader reader, final long orderId, final long afterSeq)
    {
        return reader.allExecutions(participantId, orderId, afterSeq).map(Execution::report);
    }

    private OrderRecord order(final RecordsReader reader, final Request request)
    {
        return orderOf(newest(reader, request));
    }

    private Attributed newest(final RecordsReader reader, final Request request)
    {
        return request.target().findIn(reader, participantId).orElse(null);
    }

    private static OrderRecord orderOf(final Attributed newest)
    {
        return newest == null ? null : newest.order();
    }

    private CompletableFuture<Outcome> status(final Request request)
    {
        final Predicate<OrderRecord> isDescribed = request.description();
        final var absence = lookups.absence(request.text(Symbol.FIELD));
        return read(reader ->
        {
            final Attributed newest = newest(reader, request);
            final boolean isFound = Optional.ofNullable(orderOf(newest)).or(absence).filter(isDescribed).isPresent();
            return status(request, isFound ? newest : null);
        });
    }

    private Outcome status(final Request request, final Attributed order)
    {
        return new Outcome(order, order != null ? reports.status(request, order) :
            reports.refused(request, new Refusal(RejectReason.UNKNOWN_ORDER, 0), null));
    }

    private CompletableFuture<Outcome> massStatus(final Request request)
    {
        return openOrders(request, MassStatusReqType.FIELD).thenApply(orders -> new Outcome(
            orders.stream().mapToLong(each -> each.order().last().eventSeq()).max().orElse(0),
            reports.massStatus(request, orders)));
    }

    /** Those that a mass request means, whose type is in this tag. */
    private CompletableFuture<List<Attributed>> openOrders(final Request request, final int typeTag)
    {
        final ShortSale mark = Mapping.SHORT_SALE.find(request.message());
        final String symbol = request.scope(typeTag);
        final RecordsQuery query = new RecordsQuery(participantId, request.accountId()).open(true).oldestFirst()
            .instrument(symbol == null ? 0 : instrument(symbol).instrumentId())
            .side(request.side()).limit(RecordsQuery.LIMIT_MAX);
        return read(reader -> Stream.iterate(reader.attributedOrders(query.after(null)), Objects::nonNull,
            page -> page.next() == null ? null : reader.attributedOrders(query.after(page.next())))
            .flatMap(page -> page.rows().stream()).filter(each -> mark == null || mark == each.parties().shortSale())
            .toList());
    }

    /** Asks the records, and again where they are busy or the venue elects a leader. */
    <T> CompletableFuture<T> read(final Function<RecordsReader, T> question)
    {
        return read(question, READ_TRIES)
            .exceptionallyCompose(failure -> CompletableFuture.failedFuture(stallOr(Futures.cause(failure))));
    }

    /** The same for a question about which order has a ClOrdID today. */
    private <T> CompletableFuture<T> readWithIds(final Function<RecordsReader, T> question)
    {
        return trading.idHolders().update().thenCompose(updated -> read(question));
    }

    /** A stall of the records is an outage, which does not end the connection. */
    private static Throwable stallOr(final Throwable cause)
    {
        return cause instanceof RecordsBehindException e && e.stall().isPresent() ? e.stall().get() : cause;
    }

    private <T> CompletableFuture<T> read(final Function<RecordsReader, T> question, final int tries)
    {
        final CompletableFuture<T> answer = lookups.read(participantId, question);
        return tries == 1 ? answer : answer.exceptionallyComposeAsync(
            failure -> stallOr(failure.getCause()) instanceof OutOfReachException ? answer : read(question, tries - 1),
            LATER);
    }
}

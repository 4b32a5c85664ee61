package io.gavel.trading.fix;

import io.gavel.client.ExecutionReport;
import io.gavel.client.OutOfReachException;
import io.gavel.client.RefusedOrder;
import io.gavel.client.query.Futures;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.trading.fix.LoggedSession.Verdict;
import io.gavel.trading.fix.Reports.Refusal;
import io.gavel.trading.link.VenueLink;
import io.gavel.trading.records.Attributed;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.records.RecordsBehindException;
import io.gavel.trading.records.RecordsQuery;
import io.gavel.trading.records.RecordsReader;
import io.gavel.trading.service.Lookups;
import io.gavel.trading.service.Trading;
import io.gavel.trading.service.TradingService;
import io.gavel.venue.OrderParties.ShortSale;
import org.agrona.collections.LongHashSet;
import quickfix.field.BusinessRejectReason;
import quickfix.field.ClOrdID;
import quickfix.field.MsgType;
import quickfix.field.OrderQty;
import quickfix.field.Price;
import quickfix.field.Symbol;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

import static io.gavel.trading.fix.LinkLoop.await;
import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Finds the answers that are no event's report: refusals, statuses, and what an earlier try of a request has done. It
 * asks the records only for what the {@link KnownOrders} can't tell. For the link's cycles.
 */
final class Answers
{
    private static final String NOT_TAKEN_OVER =
        "it was not executed before the session moved to this gateway: send it anew if you still mean it";
    // The broker's clock is known only roughly.
    private static final Duration CLOCK_ERROR_MAX = Duration.ofMinutes(2);
    private static final int LOADED_ORDERS_MAX = 20_000;
    private static final int READ_TRIES = 20;
    private static final Executor LATER = CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS);

    /** By which the broker's clock is behind this machine's. */
    Duration brokerLag = Duration.ZERO;
    /** Whether the records lack events that may have answered the requests in doubt. */
    boolean isPastMissing;

    private final Trading trading;
    private final VenueLink venue;
    private final Lookups lookups;
    private final int participantId;
    private final SessionJournal journal;
    private final Reports reports;
    private final KnownOrders known;
    private final LongFunction<CompletableFuture<Boolean>> hears;
    // The ids of repeated requests that were looked for in vain, until they are submitted.
    private final LongHashSet withoutFirstTry = new LongHashSet();

    Answers(final TradingService service, final int participantId, final SessionJournal journal, final Reports reports,
        final KnownOrders known, final LongFunction<CompletableFuture<Boolean>> hears)
    {
        this.participantId = participantId;
        this.journal = journal;
        this.reports = reports;
        this.known = known;
        this.hears = hears;
        trading = service.trading();
        venue = service.link();
        lookups = service.lookups();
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
        final CompletableFuture<Outcome> outcome = tell(request, refusal, afterSeq);
        return needsVerdict(request, refusal) ? outcome.thenApply(told -> told.withVerdict(refusal)) : outcome;
    }

    /** Whether another gateway might execute the request when it is resent, and surprise the broker with that. */
    private static boolean needsVerdict(final Request request, final Refusal refusal)
    {
        return switch (request.type())
        {
            // The records have such a rejection.
            case MsgType.NEW_ORDER_SINGLE -> !hadFreeId(refusal);
            case MsgType.ORDER_CANCEL_REPLACE_REQUEST -> refusal.reason() != RejectReason.UNKNOWN_ORDER;
            case MsgType.ORDER_MASS_CANCEL_REQUEST -> true;
            default -> false;
        };
    }

    private CompletableFuture<Outcome> tell(final Request request, final Refusal refusal, final long afterSeq)
    {
        final boolean isFirstTry = request.isFirstTry();
        // The venue has an event of each order that it has rejected, and a count of those that it has throttled.
        final boolean isForTrail = request.is(MsgType.NEW_ORDER_SINGLE) && refusal.eventSeq() == 0 &&
            refusal.reason() != RejectReason.THROTTLED;
        if (isForTrail && isFirstTry)
        {
            trading.refusals().record(participantId, asSent(request, refusal));
        }
        if (request.is(MsgType.NEW_ORDER_SINGLE) && hadFreeId(refusal) && isFirstTry || request.isMass())
        {
            return completedFuture(new Outcome(null, reports.refused(request, refusal, null)));
        }

        if (!isFirstTry)
        {
            return tellOfRepeat(request, refusal, afterSeq, isForTrail);
        }
        return remembered(request, refusal.eventSeq()).thenCompose(order ->
        {
            return order != null && explains(order.order(), request, refusal) ?
                completedFuture(new Outcome(order, reports.refused(request, refusal, order))) :
                trading.idHolders().update().thenCompose(
                    updated -> ask(request, reader -> rejection(reader, request, refusal, true)));
        });
    }

    /** Only the records tell whether an order that has ended still holds its ClOrdID against a new one. */
    private static boolean explains(final OrderRecord order, final Request request, final Refusal refusal)
    {
        return order.isOpen() ? refusal.reason() != RejectReason.UNKNOWN_ORDER : !request.is(MsgType.NEW_ORDER_SINGLE);
    }

    private CompletableFuture<Outcome> tellOfRepeat(
        final Request request, final Refusal refusal, final long afterSeq, final boolean isForTrail)
    {
        final var absence = lookups.absence(request.text(Symbol.FIELD));
        final boolean isIdTaken = refusal.reason() == RejectReason.DUPLICATE_CL_ORD_ID;
        return trading.idHolders().update().thenCompose(
            updated -> read(reader -> firstTry(reader, request, afterSeq, isIdTaken).orElseGet(() ->
            {
                if (refusal.eventSeq() == 0)
                {
                    absence.get();
                }
                // An engine resends only what this gateway has not read, so the trail can't have it yet.
                if (isForTrail && !request.isInDoubt() && !request.isPossResend())
                {
                    trading.refusals().record(participantId, asSent(request, refusal));
                }
                return rejection(reader, request, refusal, false);
            })));
    }

    /** Whether the venue has refused a new order after it had found its id free. */
    private static boolean hadFreeId(final Refusal refusal)
    {
        return refusal.eventSeq() != 0 && refusal.reason() != RejectReason.DUPLICATE_CL_ORD_ID &&
            !Trading.BEFORE_THE_ID.contains(refusal.reason());
    }

    /**
     * Finds out what an earlier connection has made of requests, with one question to the records.
     *
     * @param isOfFormerOwner true for those that another gateway may have answered.
     * @return for each, empty where it has to be submitted.
     */
    List<Optional<Outcome>> earlier(
        final List<Request> requests, final Predicate<Request> isOfFormerOwner, final long afterSeq)
    {
        final List<Optional<Outcome>> found = await(
            read(reader -> requests.stream().map(each -> recorded(reader, each, afterSeq)).toList())
            // In an outage each is asked for again when it is submitted.
            .exceptionallyCompose(failure -> Futures.cause(failure) instanceof OutOfReachException ?
                completedFuture(null) : CompletableFuture.failedFuture(failure)));
        final List<Optional<Outcome>> outcomes = new ArrayList<>();
        for (final Request request : requests)
        {
            final Optional<Outcome> recorded = found == null ? Optional.empty() : found.get(outcomes.size());
            outcomes.add(recorded.or(() -> verdict(request, isOfFormerOwner.test(request), afterSeq)));
            if (found != null && outcomes.getLast().isEmpty() && isResentOrderInDoubt(request))
            {
                withoutFirstTry.add(request.id());
            }
        }
        return outcomes;
    }

    private static boolean isResentOrderInDoubt(final Request request)
    {
        return request.isInDoubt() && request.is(MsgType.NEW_ORDER_SINGLE) && request.isResentByEngine();
    }

    private Optional<Outcome> recorded(final RecordsReader reader, final Request request, final long afterSeq)
    {
        if (isResentOrderInDoubt(request))
        {
            return firstTry(reader, request, afterSeq, false).or(() -> rejected(reader, request));
        }
        return request.isInDoubt() ? done(reader, request, afterSeq) : Optional.empty();
    }

    /** The rejection of a new order that the broker may have heard of, and so must stay rejected. */
    private Optional<Outcome> rejected(final RecordsReader reader, final Request request)
    {
        return Optional.ofNullable(newest(reader, request))
            .filter(order -> order.order().last().isRejected() && order.origin().sessionKey() == journal.key())
            .filter(order -> !isClosedAndOlder(order.order(), request))
            .map(order -> new Outcome(null, reports.refused(request, Refusal.of(order.order().last()), null)));
    }

    /** The answer that the log has, or may have had, for a request that the venue has not executed. */
    private Optional<Outcome> verdict(final Request request, final boolean isOfFormerOwner, final long afterSeq)
    {
        if (!isOfFormerOwner || request.isQuestion() || request.is(MsgType.ORDER_CANCEL_REQUEST))
        {
            return Optional.empty();
        }
        final Verdict verdict = journal.logged().verdict(request.seqNum()).orElse(null);
        if (verdict != null && verdict.reason() == RejectReason.NONE)
        {
            return Optional.of(new Outcome(null, reports.massCancelled(request, verdict.eventSeq())));
        }
        if (verdict != null)
        {
            final Refusal refusal = new Refusal(verdict.reason(), verdict.eventSeq());
            return Optional.of(lookups.stall().isPresent() ?
                new Outcome(null, reports.refused(request, refusal, null)) : await(tell(request, refusal, afterSeq)));
        }
        if (!isPastMissing && !journal.logged().mayHaveForgotten(request.seqNum()))
        {
            return Optional.empty();
        }
        return Optional.of(request.isMass() || lookups.stall().isPresent() ?
            new Outcome(null, reports.businessReject(request.message(), BusinessRejectReason.OTHER,
            request.text(ClOrdID.FIELD) + " may have been executed: ask for the status of your orders")) :
            await(refuse(request, new Refusal(RejectReason.CLIENT_SEQ_TOO_OLD, NOT_TAKEN_OVER, 0), afterSeq)));
    }

    /** The answer to a repeated new order that the venue has executed before. It may wait for the records. */
    Optional<Outcome> firstTry(final Request request, final long afterSeq)
    {
        return withoutFirstTry.remove(request.id()) ? Optional.empty() :
            await(read(reader -> firstTry(reader, request, afterSeq, false)));
    }

    /** The event of a command that is known to be executed. So a stall must not refuse it. */
    CompletableFuture<Outcome> executed(final Request request, final long afterSeq)
    {
        return read(reader -> done(reader, request, afterSeq).orElseThrow(), READ_TRIES);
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
    private Optional<Outcome> done(final RecordsReader reader, final Request request, final long afterSeq)
    {
        final OrderRecord order = request.isQuestion() || request.isMass() ? null : order(reader, request);
        return order == null ? Optional.empty() :
            executions(reader, order.orderId(), afterSeq).filter(request::isDoneBy).findFirst()
            .map(report -> new Outcome(report.eventSeq()));
    }

    /** The order that a request names, from the records. */
    Optional<Attributed> orderOf(final Request request)
    {
        return await(read(reader -> request.target().findIn(reader, participantId)));
    }

    /** The order that a replace names. It waits for one that is not known, so that no command passes it. */
    Attributed toReplace(final Request request)
    {
        final Attributed heard = known.namedBy(request);
        return heard != null && heard.order().isOpen() ? heard : await(remembered(request, 0).thenCompose(order ->
            order != null ? completedFuture(order) : lookups.attributedOrder(participantId, request.target())));
    }

    /**
     * How the order that a request names stands; null where memory can't tell.
     *
     * @param eventSeq that it has to be behind; 0 for all that the venue has done.
     */
    private CompletableFuture<Attributed> remembered(final Request request, final long eventSeq)
    {
        if (lookups.stall().isPresent())
        {
            return completedFuture(null);
        }
        // The records are asked where the venue gives no answer.
        return (eventSeq != 0 ? completedFuture(eventSeq) : venue.newestSeq(participantId)).thenCompose(hears::apply)
            .handle((hasHeard, failure) -> Boolean.TRUE.equals(hasHeard) ? known.namedBy(request) : null);
    }

    /** Has the known orders take those that were open before the logon, as soon as the records tell them. */
    void loadOpenOrders(final boolean isDropCopy)
    {
        final RecordsQuery query = new RecordsQuery(participantId, 0).open(true).limit(RecordsQuery.LIMIT_MAX);
        // Each order that it lacks is looked up by itself.
        (isDropCopy ? completedFuture(List.<Attributed>of()) :
            lookups.read(participantId, reader -> pages(reader, query).limit(LOADED_ORDERS_MAX).toList()))
            .exceptionally(failure -> List.of()).thenAccept(known::addOlder);
    }

    /** The ExecID that a bust or a correction refers to: the last one of the same trade. */
    Optional<Long> reversed(final ExecutionReport reversal)
    {
        return await(read(reader -> executions(reader, reversal.orderId(), 0)
            .filter(each -> each.matchId() == reversal.matchId() && each.eventSeq() < reversal.eventSeq())
            .map(ExecutionReport::execId).max(Long::compare)));
    }

    private Stream<ExecutionReport> executions(final RecordsReader reader, final long orderId, final long afterSeq)
    {
        return reader.allExecutions(participantId, orderId, afterSeq).map(Execution::report);
    }

    private OrderRecord order(final RecordsReader reader, final Request request)
    {
        return request.target().findIn(reader, participantId).map(Attributed::order).orElse(null);
    }

    private Attributed newest(final RecordsReader reader, final Request request)
    {
        return request.target().findIn(reader, participantId).orElse(null);
    }

    CompletableFuture<Outcome> status(final Request request)
    {
        final Predicate<OrderRecord> isDescribed = request.description();
        final var absence = lookups.absence(request.text(Symbol.FIELD));
        final Function<Attributed, Outcome> answer = newest ->
        {
            final Optional<OrderRecord> order = Optional.ofNullable(newest).map(Attributed::order).or(absence);
            return status(request, order.filter(isDescribed).isPresent() ? newest : null);
        };
        return remembered(request, 0).thenCompose(order -> order != null ? completedFuture(answer.apply(order)) :
            ask(request, reader -> answer.apply(newest(reader, request))));
    }

    private Outcome status(final Request request, final Attributed order)
    {
        return new Outcome(order, order != null ? reports.status(request, order) :
            reports.refused(request, new Refusal(RejectReason.UNKNOWN_ORDER, 0), null));
    }

    /** The instrument is 0 for all. */
    CompletableFuture<Outcome> massStatus(final Request request, final int instrumentId)
    {
        final Function<RecordsReader, List<Attributed>> orders = meantBy(request, instrumentId);
        return ask(request, reader -> new Outcome(reports.massStatus(request, orders.apply(reader))));
    }

    /** Those that a mass request means. */
    CompletableFuture<List<Attributed>> openOrders(final Request request, final int instrumentId)
    {
        return read(meantBy(request, instrumentId));
    }

    private Function<RecordsReader, List<Attributed>> meantBy(final Request request, final int instrumentId)
    {
        final ShortSale mark = Mapping.SHORT_SALE.find(request.body());
        final RecordsQuery query = new RecordsQuery(participantId, request.accountId()).open(true).oldestFirst()
            .instrument(instrumentId).side(request.side()).limit(RecordsQuery.LIMIT_MAX);
        return reader ->
            pages(reader, query).filter(each -> mark == null || mark == each.parties().shortSale()).toList();
    }

    private static Stream<Attributed> pages(final RecordsReader reader, final RecordsQuery query)
    {
        return Stream.iterate(reader.attributedOrders(query.after(null)), Objects::nonNull,
            page -> page.next() == null ? null : reader.attributedOrders(query.after(page.next())))
            .flatMap(page -> page.rows().stream());
    }

    /** Asks the records about a request that has changed nothing. The broker is told if they are too far behind. */
    private CompletableFuture<Outcome> ask(final Request request, final Function<RecordsReader, Outcome> question)
    {
        return lookups.read(participantId, question).exceptionallyCompose(failure ->
            Futures.cause(failure) instanceof RecordsBehindException behind && behind.stall().isEmpty() ?
            completedFuture(tryAgain(request, behind)) : read(question));
    }

    /** The answer to a request that was not executed, where more can't be told. */
    Outcome tryAgain(final Request request, final RecordsBehindException cause)
    {
        final Outcome reject = new Outcome(null, reports.businessReject(request.message(),
            BusinessRejectReason.APPLICATION_NOT_AVAILABLE, "the request was not done: " + cause.getMessage()));
        return request.isQuestion() ? reject : reject.withVerdict(new Refusal(RejectReason.NOT_PERMITTED, 0));
    }

    /** Asks the records, and again where they are busy or the venue elects a leader. */
    <T> CompletableFuture<T> read(final Function<RecordsReader, T> question)
    {
        return read(question, READ_TRIES)
            .exceptionallyCompose(failure -> CompletableFuture.failedFuture(stallOr(Futures.cause(failure))));
    }

    /** A stall of the records is an outage, which does not end the connection. */
    static Throwable stallOr(final Throwable cause)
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

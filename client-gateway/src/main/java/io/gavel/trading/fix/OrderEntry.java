package io.gavel.trading.fix;

import io.gavel.client.BackPressureException;
import io.gavel.client.CommandRejectedException;
import io.gavel.client.ExecutionReport;
import io.gavel.client.MassCancel;
import io.gavel.client.NewOrder;
import io.gavel.client.QueryRejectedException;
import io.gavel.client.ReplaceOrder;
import io.gavel.client.Report;
import io.gavel.client.UnknownSymbolException;
import io.gavel.schema.RejectReason;
import io.gavel.trading.OrderId;
import io.gavel.trading.TradingService;
import io.gavel.trading.fix.Reports.Refusal;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.records.RecordsQuery;
import io.gavel.trading.records.RecordsReader;
import io.gavel.venue.Listing;
import quickfix.Message;
import quickfix.field.MassCancelRequestType;
import quickfix.field.MassStatusReqType;
import quickfix.field.MsgType;
import quickfix.field.OrigClOrdID;
import quickfix.field.Symbol;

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
import java.util.function.LongFunction;
import java.util.stream.Stream;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** Hands a session's requests to the venue, and finds out what became of each. For the link's thread. */
final class OrderEntry
{
    private static final int READ_TRIES = 20;
    private static final Executor LATER = CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS);

    private final TradingService service;
    private final int participantId;
    private final Reports reports;
    // The open orders that this connection has reported, by ClOrdID. Their replaces need no look-up.
    private final Map<String, ExecutionReport> open = new HashMap<>();

    /** Without messages, the report of the event is the answer. Else they are, once the event was reported. */
    record Outcome(long eventSeq, List<Message> messages)
    {
        Outcome(final long eventSeq)
        {
            this(eventSeq, List.of());
        }

        Outcome(final OrderRecord order, final Message message)
        {
            this(order == null ? 0 : order.last().eventSeq(), List.of(message));
        }
    }

    OrderEntry(final TradingService service, final int participantId, final Reports reports)
    {
        this.service = service;
        this.participantId = participantId;
        this.reports = reports;
    }

    void onReported(final OrderRecord order)
    {
        open.remove(order.last().origClOrdId());
        open.compute(order.last().clOrdId(), (id, before) -> order.isOpen() ? order.last() : null);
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
            return switch (request.type())
            {
                case MsgType.ORDER_STATUS_REQUEST -> read(reader -> status(request, order(reader, request)));
                case MsgType.ORDER_MASS_STATUS_REQUEST -> massStatus(request);
                default -> request.isStale() && !request.is(MsgType.ORDER_CANCEL_REQUEST) ?
                    refuse(request, new Refusal(RejectReason.CLIENT_SEQ_TOO_OLD,
                    "the session was away for too long: send it again if you still mean it", 0), afterSeq) :
                    command(request).handle((answer, failure) -> outcome(request, answer, failure, afterSeq))
                    .thenCompose(outcome -> outcome);
            };
        }
        catch (final IllegalArgumentException | ArithmeticException | CommandRejectedException | CompletionException e)
        {
            return outcome(request, null, e, afterSeq);
        }
    }

    private CompletableFuture<? extends Report> command(final Request request)
    {
        final OrderId id = request.target();
        switch (request.type())
        {
            case MsgType.ORDER_SINGLE:
                final NewOrder order = request.newOrder();
                instrument(request.text(Symbol.FIELD));
                final long accountId = request.accountId();
                order.account(accountId != 0 ? accountId : OrderFlow.await(service.mainAccountId(participantId)));
                return service.command(participantId, trader -> trader.placeOrder(order));

            case MsgType.ORDER_CANCEL_REQUEST:
                return service.command(participantId, trader -> id.clOrdId() == null ?
                    trader.cancelOrder(id.orderId()) : trader.cancelOrderByClOrdId(id.clOrdId()));

            case MsgType.ORDER_CANCEL_REPLACE_REQUEST:
                final ExecutionReport known = open.get(request.text(OrigClOrdID.FIELD));
                final ReplaceOrder replace = request.replace(
                    known != null && (id.clOrdId() != null || id.orderId() == known.orderId()) ? known :
                    OrderFlow.await(service.order(participantId, id)).last());
                return service.command(participantId, trader -> trader.replaceOrder(replace));

            default:
                final MassCancel filter = MassCancel.all().symbol(request.scope(MassCancelRequestType.FIELD))
                    .side(Mapping.SIDE.read(request.message())).account(request.accountId());
                return service.command(participantId, trader -> trader.massCancel(filter));
        }
    }

    private Listing instrument(final String symbol)
    {
        try
        {
            return service.instrument(symbol);
        }
        catch (final UnknownSymbolException e)
        {
            // It may have been listed a moment ago.
            OrderFlow.await(service.tradingStates());
            return service.instrument(symbol);
        }
    }

    private CompletableFuture<Outcome> outcome(
        final Request request, final Report answer, final Throwable failure, final long afterSeq)
    {
        final Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof IllegalArgumentException || cause instanceof ArithmeticException)
        {
            return refuse(request, new Refusal(cause instanceof UnknownSymbolException ?
                RejectReason.UNKNOWN_INSTRUMENT : request.fault(service::instrument), cause.getMessage(), 0), afterSeq);
        }
        if (cause instanceof CommandRejectedException e && e.reason() != RejectReason.CLIENT_SEQ_TOO_OLD)
        {
            return refuse(request, new Refusal(e.reason(), 0), afterSeq);
        }
        if (cause instanceof QueryRejectedException e)
        {
            return refuse(request, new Refusal(e.reason(), 0), afterSeq);
        }
        if (cause != null)
        {
            return CompletableFuture.failedFuture(cause);
        }
        if (answer.isRejected())
        {
            return refuse(request, new Refusal(answer.rejectReason(), answer.eventSeq()), afterSeq);
        }
        if (answer instanceof ExecutionReport report)
        {
            return report.isReconstructed() ? read(reader -> done(reader, request, afterSeq).orElseThrow()) :
                completedFuture(new Outcome(report.eventSeq()));
        }
        return completedFuture(new Outcome(null, reports.massCancelled(request, answer.eventSeq())));
    }

    CompletableFuture<Outcome> refuse(final Request request, final Refusal refusal, final long afterSeq)
    {
        if (request.is(MsgType.ORDER_SINGLE) && !request.isInDoubt() && !request.isPossResend())
        {
            return completedFuture(new Outcome(null, reports.refused(request, refusal, null)));
        }
        // The command of an earlier connection may have reached the venue just before this one.
        return read(reader -> (request.isInDoubt() ? done(reader, request, afterSeq) : Optional.<Outcome>empty())
            .orElseGet(() ->
            {
                final OrderRecord order = order(reader, request);
                return request.isPossResend() && done(reader, request, 0).isPresent() ?
                    status(request, order) : new Outcome(order, reports.refused(request, refusal, order));
            }));
    }

    /** The event by which the venue did what a request asks, if there is one behind {@code afterSeq}. */
    Optional<Outcome> done(final RecordsReader reader, final Request request, final long afterSeq)
    {
        final OrderRecord order = request.is(MsgType.ORDER_STATUS_REQUEST) ? null : order(reader, request);
        return order == null ? Optional.empty() :
            executions(reader, order.orderId(), afterSeq).filter(request::isDoneBy).findFirst()
            .map(report -> new Outcome(report.eventSeq()));
    }

    /** The ExecID that a bust or a correction refers to: the last one of the same trade. */
    Optional<Long> reversed(final ExecutionReport reversal)
    {
        return OrderFlow.await(read(reader -> executions(reader, reversal.orderId(), 0)
            .filter(each -> each.matchId() == reversal.matchId() && each.eventSeq() < reversal.eventSeq())
            .map(ExecutionReport::eventSeq).max(Long::compare)));
    }

    private Stream<ExecutionReport> executions(final RecordsReader reader, final long orderId, final long afterSeq)
    {
        final LongFunction<List<Execution>> behind =
            eventSeq -> reader.executions(participantId, orderId, eventSeq, RecordsQuery.LIMIT_MAX);
        return Stream.iterate(behind.apply(afterSeq), page -> !page.isEmpty(),
            page -> behind.apply(page.get(page.size() - 1).eventSeq())).flatMap(List::stream).map(Execution::report);
    }

    private OrderRecord order(final RecordsReader reader, final Request request)
    {
        final OrderId id = request.target();
        return (id.clOrdId() == null ? reader.order(participantId, id.orderId()) :
            reader.order(participantId, id.clOrdId())).orElse(null);
    }

    private Outcome status(final Request request, final OrderRecord order)
    {
        return new Outcome(order, order != null ? reports.status(request, order) :
            reports.refused(request, new Refusal(RejectReason.UNKNOWN_ORDER, 0), null));
    }

    private CompletableFuture<Outcome> massStatus(final Request request)
    {
        final String symbol = request.scope(MassStatusReqType.FIELD);
        final RecordsQuery query = new RecordsQuery(participantId, request.accountId()).open(true).oldestFirst()
            .instrument(symbol == null ? 0 : instrument(symbol).instrumentId())
            .side(Mapping.SIDE.read(request.message())).limit(RecordsQuery.LIMIT_MAX);
        return read(reader ->
        {
            final List<OrderRecord> orders = Stream.iterate(reader.orders(query.after(null)), Objects::nonNull,
                page -> page.next() == null ? null : reader.orders(query.after(page.next())))
                .flatMap(page -> page.rows().stream()).toList();
            return new Outcome(orders.stream().mapToLong(order -> order.last().eventSeq()).max().orElse(0),
                reports.massStatus(request, orders));
        });
    }

    /** Asks the records, and again where they are busy or the venue elects a leader. */
    <T> CompletableFuture<T> read(final Function<RecordsReader, T> question)
    {
        return read(question, READ_TRIES);
    }

    private <T> CompletableFuture<T> read(final Function<RecordsReader, T> question, final int tries)
    {
        final CompletableFuture<T> answer = service.read(participantId, question);
        return tries == 1 ? answer : answer.exceptionallyComposeAsync(failure -> read(question, tries - 1), LATER);
    }
}

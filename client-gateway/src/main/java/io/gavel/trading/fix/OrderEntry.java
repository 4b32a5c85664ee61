package io.gavel.trading.fix;

import io.gavel.candle.DayEnd;
import io.gavel.client.BackPressureException;
import io.gavel.client.CancelOrder;
import io.gavel.client.CommandRejectedException;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.MassCancel;
import io.gavel.client.NewOrder;
import io.gavel.client.OutOfReachException;
import io.gavel.client.QueryRejectedException;
import io.gavel.client.ReplaceOrder;
import io.gavel.client.Report;
import io.gavel.client.TradingState;
import io.gavel.client.UnknownSymbolException;
import io.gavel.client.VersionMismatchException;
import io.gavel.schema.RejectReason;
import io.gavel.trading.fix.Reports.Refusal;
import io.gavel.trading.link.VenueLink;
import io.gavel.trading.records.Attributed;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.records.RecordsBehindException;
import io.gavel.trading.service.Listings;
import io.gavel.trading.service.Lookups;
import io.gavel.trading.service.OrderId;
import io.gavel.trading.service.Trading;
import io.gavel.trading.service.TradingService;
import io.gavel.venue.Listing;
import io.gavel.venue.OrderParties;
import io.gavel.venue.OrderParties.ShortSale;
import quickfix.field.ClOrdID;
import quickfix.field.MassCancelRequestType;
import quickfix.field.MassStatusReqType;
import quickfix.field.MsgType;
import quickfix.field.OrigClOrdID;
import quickfix.field.Symbol;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** Hands a session's requests to the venue, and finds out what became of each. For the link's cycles. */
final class OrderEntry
{
    final Answers answers;

    private final Trading trading;
    private final VenueLink venue;
    private final Lookups lookups;
    private final Listings listings;
    private final int participantId;
    private final SessionJournal journal;
    private final KnownOrders known;
    private final Reports reports;
    private final SecurityIds securityIds;
    private final RequestFields fields;

    /** {@code hears} completes with whether the known orders have all events up to one. */
    OrderEntry(final BrokerSession.Shared shared, final SessionDefinition session, final SessionJournal journal,
        final Reports reports, final KnownOrders known, final LongFunction<CompletableFuture<Boolean>> hears)
    {
        final TradingService service = shared.service();
        securityIds = shared.securityIds();
        this.journal = journal;
        this.reports = reports;
        this.known = known;
        trading = service.trading();
        venue = service.link();
        lookups = service.lookups();
        listings = service.listings();
        participantId = session.participantId;
        fields = new RequestFields(listings, securityIds, session);
        answers = new Answers(service, participantId, journal, reports, known, hears);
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
            securityIds.addSymbol(request.body());
            if (SecurityIds.standsAlone(request.body()))
            {
                return answers.refuse(request,
                    new Refusal(RejectReason.UNKNOWN_INSTRUMENT, securityIds.fault(request.body()), 0), afterSeq);
            }
            final Optional<String> unsupported = fields.refusal(request.message());
            if (unsupported.isPresent())
            {
                return answers.refuse(
                    request, new Refusal(RejectReason.INVALID_ORD_TYPE, unsupported.get(), 0), afterSeq);
            }
            return switch (request.type())
            {
                case MsgType.ORDER_STATUS_REQUEST -> answers.status(request);
                case MsgType.ORDER_MASS_STATUS_REQUEST ->
                    answers.massStatus(request, scope(request, MassStatusReqType.FIELD));
                default -> command(request, afterSeq);
            };
        }
        catch (final IllegalArgumentException | ArithmeticException | CommandRejectedException |
            VersionMismatchException | CompletionException e)
        {
            return outcome(request, null, e, afterSeq);
        }
    }

    /** Whether {@link #submit} may wait for the venue's answers to earlier commands. */
    boolean mayWait(final Request request)
    {
        return !request.isFirstTry() ||
            request.is(MsgType.ORDER_CANCEL_REPLACE_REQUEST) && known.namedBy(request) == null;
    }

    private CompletableFuture<Outcome> command(final Request request, final long afterSeq)
    {
        // The venue would take it for a new order if a day has begun since. No later command may pass this one.
        if (request.is(MsgType.NEW_ORDER_SINGLE) && request.isRepeat())
        {
            final Optional<Outcome> first = answers.firstTry(request, afterSeq);
            if (first.isPresent())
            {
                return completedFuture(first.get());
            }
        }
        final Instant deadline = request.deadline(trading.patience()).map(time -> time.plus(answers.brokerLag))
            .orElse(null);
        if (deadline != null && deadline.isBefore(trading.clock().instant()))
        {
            return answers.refuse(request, new Refusal(
                request.isInDoubt() ? RejectReason.CLIENT_SEQ_TOO_OLD : RejectReason.DEADLINE_PASSED,
                "it was sent too long ago: send it anew if you still mean it", 0), afterSeq);
        }
        final CompletableFuture<? extends Report> sent = switch (request.type())
        {
            case MsgType.NEW_ORDER_SINGLE -> place(request, deadline);
            case MsgType.ORDER_CANCEL_REQUEST -> cancel(request, deadline);
            case MsgType.ORDER_CANCEL_REPLACE_REQUEST -> replace(request, deadline);
            default -> Mapping.SHORT_SALE.find(request.body()) != null ?
                cancelShortSales(request, deadline) : massCancel(request, deadline);
        };
        return sent.handle((answer, failure) -> outcome(request, answer, failure, afterSeq))
            .thenCompose(outcome -> outcome);
    }

    private <T extends Report> CompletableFuture<T> send(
        final Request request, final Instant deadline, final Function<GavelClient, CompletableFuture<T>> command)
    {
        final Route route = request.is(MsgType.NEW_ORDER_SINGLE) || request.is(MsgType.ORDER_CANCEL_REPLACE_REQUEST) ?
            request.route() : Route.NONE;
        final CompletableFuture<T> answer =
            venue.send(participantId, deadline, trader -> command.apply(journal.naming(trader, route)));
        return venue.isEmbedded() ? answer.thenCompose(venue::delivered) : answer;
    }

    private CompletableFuture<? extends Report> massCancel(final Request request, final Instant deadline)
    {
        final MassCancel cancel =
            MassCancel.all().symbol(request.scope(MassCancelRequestType.FIELD)).side(request.side());
        return send(request, deadline, trader -> trader.massCancel(cancel));
    }

    /** The instrument that a mass request means, whose type is in this tag; 0 for all. */
    private int scope(final Request request, final int typeTag)
    {
        final String symbol = request.scope(typeTag);
        return symbol == null ? 0 : instrument(symbol).instrumentId();
    }

    /**
     * The venue's mass cancel knows only buys and sells, so these go one by one.
     *
     * @return the first refusal, or null.
     */
    private CompletableFuture<Report> cancelShortSales(final Request request, final Instant deadline)
    {
        return answers.openOrders(request, scope(request, MassCancelRequestType.FIELD)).thenCompose(orders ->
        {
            CompletableFuture<Report> refusal = completedFuture(null);
            for (final Attributed each : orders)
            {
                refusal = refusal.thenCompose(before -> before != null ? completedFuture(before) :
                    send(request, deadline, trader -> trader.cancelOrder(each.order().orderId())).thenApply(answer ->
                    answer.isRejected() && answer.rejectReason() != RejectReason.UNKNOWN_ORDER ? answer : null));
            }
            return refusal;
        });
    }

    private CompletableFuture<? extends Report> place(final Request request, final Instant deadline)
    {
        final NewOrder order = terms(request).newOrder().parties(parties(request));
        final long accountId = request.accountId();
        order.account(accountId != 0 ? accountId : LinkLoop.await(lookups.mainAccountId(participantId)));
        return unlessIdIsTaken(request, () -> send(request, deadline, trader -> trader.placeOrder(order)));
    }

    private CompletableFuture<? extends Report> replace(final Request request, final Instant deadline)
    {
        final ReplaceOrder replace = replace(request);
        return unlessIdIsTaken(request, () -> send(request, deadline, trader -> trader.replaceOrder(replace)));
    }

    /** It waits where the ClOrdID has to be looked up, so that no later command passes this one. */
    private <T> CompletableFuture<T> unlessIdIsTaken(
        final Request request, final Supplier<CompletableFuture<T>> command)
    {
        return trading.withClOrdId(
            participantId, request.text(ClOrdID.FIELD), instrument(request.text(Symbol.FIELD)), isTaken ->
        {
            if (LinkLoop.await(isTaken))
            {
                throw new CommandRejectedException("another order has this ClOrdID", RejectReason.DUPLICATE_CL_ORD_ID);
            }
            return command.get();
        });
    }

    private CompletableFuture<? extends Report> cancel(final Request request, final Instant deadline)
    {
        final OrderId id = request.target();
        final Attributed namesake = known.open(request.text(ClOrdID.FIELD));
        if (namesake != null && namesake.origin().sessionKey() == journal.key() &&
            namesake.order().orderId() != id.orderId() && !request.text(ClOrdID.FIELD).equals(id.clOrdId()))
        {
            throw new CommandRejectedException("another order has this ClOrdID", RejectReason.DUPLICATE_CL_ORD_ID);
        }
        final CancelOrder cancel =
            id.clOrdId() == null ? CancelOrder.of(id.orderId()) : CancelOrder.ofClOrdId(id.clOrdId());
        request.given(OrigClOrdID.FIELD).ifPresent(cancel::clOrdId);
        request.given(Symbol.FIELD).ifPresent(symbol -> cancel.symbol(instrument(symbol).symbol()));
        cancel.side(request.side()).account(request.accountId());
        return send(request, deadline, trader -> trader.cancelOrder(cancel));
    }

    private ReplaceOrder replace(final Request request)
    {
        final OrderId id = request.target();
        final Attributed newest = answers.toReplace(request);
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
        return new PartyFields(request.body(), true).checked();
    }

    private OrderTerms terms(final Request request)
    {
        return new OrderTerms(request, this::instrument, this::dayEnd);
    }

    private DayEnd dayEnd(final Listing instrument)
    {
        final int groupId = LinkLoop.await(listings.tradingStates()).instruments().stream()
            .filter(state -> instrument.equals(state.instrument())).findAny().map(TradingState::groupId).orElse(0);
        return LinkLoop.await(listings.dayEnd(groupId));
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
            LinkLoop.await(listings.tradingStates());
            return listings.instrument(symbol);
        }
    }

    private CompletableFuture<Outcome> outcome(
        final Request request, final Report answer, final Throwable failure, final long afterSeq)
    {
        final Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (answer != null && answer.rejectReason() == RejectReason.SESSION_FENCED)
        {
            return CompletableFuture.failedFuture(new IOException(SessionJournal.TAKEN_OVER));
        }
        if (cause instanceof RecordsBehindException e && e.stall().isEmpty() && !request.isInDoubt())
        {
            return completedFuture(answers.tryAgain(request, e));
        }
        if (cause instanceof VersionMismatchException)
        {
            return answers.refuse(
                request, new Refusal(RejectReason.UNSUPPORTED_VERSION, cause.getMessage(), 0), afterSeq);
        }
        if (cause instanceof IllegalArgumentException || cause instanceof ArithmeticException)
        {
            final RejectReason reason = cause instanceof UnknownSymbolException ? RejectReason.UNKNOWN_INSTRUMENT :
                new OrderTerms(request, listings::instrument, null).fault();
            return answers.refuse(request, new Refusal(reason, cause.getMessage(), 0), afterSeq);
        }
        if (cause instanceof CommandRejectedException e && e.reason() != RejectReason.CLIENT_SEQ_TOO_OLD)
        {
            return answers.refuse(request, new Refusal(e.reason(), 0), afterSeq);
        }
        if (cause instanceof QueryRejectedException e)
        {
            return answers.refuse(request, new Refusal(e.reason(), 0), afterSeq);
        }
        if (cause instanceof OutOfReachException e && (!e.mayBeDone() || request.isMass()))
        {
            return answers.refuse(request, new Refusal(RejectReason.SHARD_NOT_READY, e.getMessage(), 0), afterSeq);
        }
        if (cause != null)
        {
            return CompletableFuture.failedFuture(Answers.stallOr(cause));
        }
        if (answer != null && answer.rejectReason() == RejectReason.PARTIES_REQUIRED)
        {
            return lookups.lackingTerms(participantId, parties(request)).thenCompose(
                text -> answers.refuse(request, new Refusal(answer.rejectReason(), text, answer.eventSeq()), afterSeq));
        }
        if (answer != null && answer.isRejected())
        {
            return answers.refuse(request, Refusal.of(answer), afterSeq);
        }
        if (answer instanceof ExecutionReport report)
        {
            return report.isReconstructed() ?
                answers.executed(request, afterSeq) : completedFuture(new Outcome(report.eventSeq()));
        }
        final long eventSeq = answer == null ? 0 : answer.eventSeq();
        return completedFuture(new Outcome(null, reports.massCancelled(request, eventSeq))
            .withVerdict(new Refusal(RejectReason.NONE, eventSeq)));
    }
}

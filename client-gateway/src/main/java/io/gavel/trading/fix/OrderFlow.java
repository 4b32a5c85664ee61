package io.gavel.trading.fix;

import io.gavel.client.ExecutionReport;
import io.gavel.client.OutOfReachException;
import io.gavel.client.query.Futures;
import io.gavel.schema.ExecType;
import io.gavel.schema.RejectReason;
import io.gavel.trading.fix.LoggedSession.Verdict;
import io.gavel.trading.fix.Reports.Refusal;
import io.gavel.trading.fix.SessionStore.Mark;
import io.gavel.trading.fix.Submissions.Submitted;
import io.gavel.trading.records.Attributed;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.RecordsQuery;
import io.gavel.trading.records.Update;
import io.gavel.trading.records.Updates;
import io.gavel.trading.records.VenueRestoredException;
import io.gavel.trading.service.AccountListener;
import io.gavel.trading.service.Subscriptions;
import io.gavel.trading.service.TradingService;
import io.gavel.venue.Epochs;
import org.agrona.CloseHelper;
import org.agrona.collections.Long2ObjectHashMap;
import quickfix.field.BusinessRejectReason;
import quickfix.field.ClOrdID;
import quickfix.field.ExecRefID;
import quickfix.field.MsgType;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import static io.gavel.trading.fix.LinkLoop.await;

/**
 * Answers each request of a session once, and reports each event of its orders once and in order. A request is in the
 * store from its arrival to its answer, and meanwhile goes through these states:
 *
 * <ol>
 * <li><em>doubtful</em>, only if an earlier connection may have handed it in: the records are asked;</li>
 * <li>one of the {@link Submissions}, until its {@link Outcome} is known;</li>
 * <li><em>accepted</em>, until the event comes whose report answers it, or <em>replied</em> to, until the reports
 *     before that reply are sent.</li>
 * </ol>
 *
 * <p>For the link's cycles.
 */
final class OrderFlow implements AccountListener, Updates.PartiesListener, AutoCloseable
{
    private static final int UNANSWERED_MAX = 2_048;
    private static final int EVENTS_MAX = 4_096;
    private static final long RESEND_NS_MAX = TimeUnit.SECONDS.toNanos(3);

    private final Link link;
    private final SessionStore store;
    private final SessionJournal journal;
    private final TradingService service;
    private final Subscriptions subscriptions;
    private final Reports reports;
    private final KnownOrders known;
    private final OwnOrders own;
    private final OrderEntry entry;
    private final Queue<Attributed> events = new LinkedBlockingQueue<>();
    private final List<Request> doubtful = new ArrayList<>();
    private final Submissions submissions;
    private final Long2ObjectHashMap<Request> accepted = new Long2ObjectHashMap<>();
    private final Queue<Replied> replied =
        new PriorityQueue<>(Comparator.comparingLong(Replied::afterSeq).thenComparingLong(each -> each.request.id()));
    private volatile long heardSeq;
    private volatile Updates.Subscription subscription;
    private ReportPosition position;
    private long begunNs;
    private long acceptedSeq;
    private int unanswered;
    private int unansweredBytes;
    private int massRequests;
    private boolean isStalled;

    /** @param verdictNumber what the journal has to save first; 0 for nothing. */
    private record Replied(Request request, long afterSeq, Outcome outcome, long verdictNumber)
    {
    }

    OrderFlow(final Link link, final BrokerSession.Shared shared, final SessionJournal journal, final Reports reports)
    {
        this.link = link;
        service = shared.service();
        this.journal = journal;
        this.reports = reports;
        store = link.store();
        subscriptions = service.subscriptions();
        known = new KnownOrders(journal.key(), shared.openOrders());
        own = new OwnOrders(store, journal.key());
        entry = new OrderEntry(shared, link.definition(), journal, reports, known, this::hears);
        submissions = new Submissions(shared.commands(), entry::mayWait);
    }

    /** Takes the time that the broker's clock shows now. */
    void onClock(final Instant time)
    {
        entry.answers.brokerLag = Duration.between(time, service.trading().clock().instant());
    }

    /** Goes on where the store ends, or replays from behind an ExecID unless that is {@code FROM_NOW}. */
    void begin(final long lastExecId)
    {
        final int participantId = link.definition().participantId;
        final long newestSeq = await(subscriptions.eventSeq());
        final Epochs epochs = subscriptions.epochs();
        SessionDefinition.expect(
            lastExecId <= epochs.id(newestSeq), "LastExecID: expected at most " + epochs.id(newestSeq));
        // Nothing is changed before the records have this epoch.
        await(subscriptions.keptAfter(participantId, newestSeq));
        position = new ReportPosition(store, epochs, lastExecId);
        reports.epoch(epochs.current());
        final boolean isBlank = !store.has(Mark.REPORTED_SEQ);
        final long reportedSeq = isBlank ? newestSeq : position.everReportedSeq();
        long afterSeq = isBlank ? newestSeq : store.get(Mark.REPORTED_SEQ);
        store.requests().forEach(stored -> add(Request.stored(stored.getKey(), stored.getValue())));
        final boolean hasDoubts = unanswered > 0 || awaitsResends();
        entry.answers.isPastMissing =
            hasDoubts && await(subscriptions.keptAfter(participantId, answerableAfterSeq())) > answerableAfterSeq();
        lookUpDoubtful();
        if (lastExecId != Subscriptions.FROM_NOW)
        {
            // No event is skipped that may answer a request.
            afterSeq = hasDoubts ? Math.min(epochs.seq(lastExecId), afterSeq) : epochs.seq(lastExecId);
            adoptOrdersOfLostStore();
        }
        afterSeq = kept(participantId, afterSeq);
        subscription = await(subscriptions.follow(participantId, epochs.id(afterSeq), this));
        store.set(Mark.REPLAYED_SEQ, Math.min(reportedSeq, newestSeq));
        store.set(Mark.REPORTED_SEQ, afterSeq);
        begunNs = System.nanoTime();
        entry.answers.loadOpenOrders(link.definition().isDropCopy);
    }

    /** A session that neither store nor log has seen may stand for one that was lost. */
    private void adoptOrdersOfLostStore()
    {
        if (!store.has(Mark.REQUEST_ID) && journal.logged().isBlank())
        {
            final RecordsQuery newest = new RecordsQuery(link.definition().participantId, 0).limit(1);
            await(entry.answers.read(reader -> reader.orders(newest))).rows().forEach(order ->
            {
                store.raise(Mark.ADOPTED_NS, order.placedNs());
                store.raise(Mark.UNNAMED_NS, order.placedNs());
            });
        }
    }

    private long kept(final int participantId, final long afterSeq)
    {
        final long keptSeq = await(subscriptions.keptAfter(participantId, afterSeq));
        if (keptSeq > afterSeq)
        {
            link.publish(Reports.news("Reports are not kept", "If you had reports from ExecID " +
                subscriptions.epochs().id(afterSeq + 1) + " to " + subscriptions.epochs().id(keptSeq) +
                ", they are no longer kept: ask for the status of your orders"));
            accepted.keySet().stream().filter(eventSeq -> eventSeq <= keptSeq).toList()
                .forEach(eventSeq -> onAnswerNotKept(accepted.remove(eventSeq)));
        }
        return keptSeq;
    }

    /** The order is the session's all the same, so its later fills are reported. */
    private void onAnswerNotKept(final Request request)
    {
        entry.answers.orderOf(request).filter(order -> order.order().isOpen())
            .ifPresent(order -> own.onAnswer(order, request));
        onAnswered(request);
    }

    boolean hasBegun()
    {
        return subscription != null;
    }

    boolean isFull()
    {
        return unanswered >= UNANSWERED_MAX || unansweredBytes > Inbox.WAITING_BYTES_MAX;
    }

    /** Whether the end of the connection would leave requests undone that wait behind a mass request. */
    boolean isBarred()
    {
        return massRequests > 0;
    }

    /** After a takeover, the broker resends what the former owner may have read. */
    private boolean awaitsResends()
    {
        return store.get(Mark.RECEIVED_SEQ_NUM) < store.get(Mark.RESENT_SEQ_NUM);
    }

    private boolean isOfFormerOwner(final Request request)
    {
        return request.isInDoubt() && request.id() > store.get(Mark.RESET_REQUEST_ID) &&
            request.seqNum() <= store.get(Mark.RESENT_SEQ_NUM);
    }

    /** No event up to this one answers a request that is unanswered. */
    private long answerableAfterSeq()
    {
        return store.get(Mark.RESENT_SEQ_NUM) > store.answeredSeqNum() ?
            store.get(Mark.REPORTED_SEQ) : position.everReportedSeq();
    }

    void take(final Incoming message)
    {
        add(new Request(store.addRequest(message.text()), message, awaitsResends()));
    }

    /** Takes a request that is not to be executed, unless a former owner has. */
    void refuse(final Incoming message, final Outgoing reject)
    {
        if (awaitsResends())
        {
            take(message);
            return;
        }
        final Request request = new Request(store.addRequest(message.text()), message, false);
        count(request, 1);
        onOutcome(request, new Outcome(null, reject).withVerdict(new Refusal(RejectReason.NOT_PERMITTED, 0)));
    }

    private void add(final Request request)
    {
        count(request, 1);
        if (request.isInDoubt() || !doubtful.isEmpty())
        {
            doubtful.add(request);
        }
        else
        {
            submissions.add(request);
        }
    }

    private void count(final Request request, final int change)
    {
        unanswered += change;
        unansweredBytes += change * request.message().text().length();
        massRequests += request.isMass() ? change : 0;
    }

    private void lookUpDoubtful()
    {
        if (doubtful.isEmpty())
        {
            return;
        }
        final List<Optional<Outcome>> outcomes =
            entry.answers.earlier(doubtful, this::isOfFormerOwner, answerableAfterSeq());
        for (int i = 0; i < doubtful.size(); i++)
        {
            final Request request = doubtful.get(i);
            final Outcome outcome = outcomes.get(i).orElse(null);
            if (outcome != null && !outcome.isByEvent())
            {
                onOutcome(request, outcome);
            }
            else if (outcome == null || !accept(request, outcome.eventSeq()))
            {
                submissions.add(request);
            }
        }
        doubtful.clear();
        link.wake();
    }

    /** Hands in the requests, all of which are committed. Returns false where some wait for room. */
    boolean submit()
    {
        if (!hasBegun())
        {
            return true;
        }
        lookUpDoubtful();
        return submissions.submit(this::submit);
    }

    private Submitted submit(final Request request)
    {
        final long beforeSeq = request.isInDoubt() ? 0 : heardSeq;
        final CompletableFuture<Outcome> outcome =
            entry.submit(request, request.isInDoubt() ? answerableAfterSeq() : position.everReportedSeq());
        outcome.whenComplete((value, failure) ->
        {
            // An acceptance is sent when its event comes, which wakes the link too.
            if (failure != null || !value.isByEvent() || !events.isEmpty() || value.eventSeq() <= heardSeq)
            {
                link.wake();
            }
        });
        return new Submitted(request, beforeSeq, outcome);
    }

    /** Sends what is due. An event waits until it is known whether it answers a request. */
    void report()
    {
        if (!hasBegun())
        {
            return;
        }
        if (subscriptions.epochs().current() != position.epoch())
        {
            // Answers that wait here may be of lost events. The next logon finds out.
            onFailure(new VenueRestoredException());
            return;
        }
        position.takeNotice().ifPresent(link::send);
        tellOfStall();
        for (Submitted next = submissions.pollDone(); next != null; next = submissions.pollDone())
        {
            if (next.outcome().isCompletedExceptionally() &&
                Futures.cause(next.outcome().exceptionNow()) instanceof OutOfReachException outage)
            {
                onOutage(next.request(), outage);
            }
            else
            {
                // Any other failure ends the connection, and the next logon finds the outcome.
                onOutcome(next.request(), next.outcome().join());
            }
        }
        final boolean areResendsComing = awaitsResends() && !isFull() && System.nanoTime() - begunNs < RESEND_NS_MAX;
        final boolean hasDoubt = areResendsComing || !doubtful.isEmpty() || submissions.hasDoubt();
        while (sendReplies() && !hasDoubt && !events.isEmpty() && isKnown(events.element().execution()))
        {
            onEvent(events.remove());
        }
    }

    private void tellOfStall()
    {
        final Optional<OutOfReachException> stall = service.lookups().stall();
        if (stall.isPresent() && !isStalled)
        {
            link.send(Reports.news("Reports are delayed", stall.get().getMessage() + ". Requests are still executed"));
        }
        isStalled = stall.isPresent();
    }

    /** Whether it is certain which request an event answers, if any. */
    private boolean isKnown(final Execution event)
    {
        final long eventSeq = event.eventSeq();
        // A request may be executed before an earlier one. Only an answer has a command's number.
        return submissions.isBeforeAll(eventSeq) ||
            eventSeq <= acceptedSeq && (accepted.containsKey(eventSeq) || event.report().clientSeq() == 0);
    }

    private void onOutcome(final Request request, final Outcome outcome)
    {
        if (!outcome.isByEvent())
        {
            final long afterSeq = Math.max(acceptedSeq, outcome.eventSeq());
            replied.add(new Replied(request, afterSeq, outcome, log(request, outcome)));
        }
        else if (!accept(request, outcome.eventSeq()))
        {
            // The broker asked for the same twice, and the event answers the first.
            final RejectReason reason = request.is(MsgType.ORDER_CANCEL_REQUEST) ?
                RejectReason.UNKNOWN_ORDER : RejectReason.DUPLICATE_CL_ORD_ID;
            final Outcome refusal = await(entry.answers.refuse(request.inDoubt(false), new Refusal(reason, 0), 0));
            replied.add(new Replied(request, acceptedSeq, refusal, 0));
        }
    }

    private long log(final Request request, final Outcome outcome)
    {
        // Nobody resends a request from before a reset.
        return outcome.verdict() == null || request.id() <= store.get(Mark.RESET_REQUEST_ID) ? 0 :
            journal.add(new Verdict(request.seqNum(), outcome.verdict().reason(), outcome.verdict().eventSeq()));
    }

    private void onOutage(final Request request, final OutOfReachException outage)
    {
        // An engine resends without its application's knowledge, so nobody would repeat a request that it has resent.
        final boolean mayHaveAnEarlierTry = !request.isMass() && (request.isInDoubt() || request.isResentByEngine());
        if (outage.mayBeDone() || mayHaveAnEarlierTry)
        {
            submissions.park(request, outage);
            link.send(Reports.news("An answer is delayed",
                "The outcome of " + request.text(ClOrdID.FIELD) + " follows when all of the venue is in reach"));
        }
        else
        {
            // A rejected order or an unknown status would say that the venue does not have it.
            final Outcome reject = new Outcome(null, reports.businessReject(
                request.message(), BusinessRejectReason.APPLICATION_NOT_AVAILABLE, outage.getMessage()));
            onOutcome(request,
                request.isQuestion() ? reject : reject.withVerdict(new Refusal(RejectReason.SHARD_NOT_READY, 0)));
        }
    }

    private boolean accept(final Request request, final long eventSeq)
    {
        acceptedSeq = Math.max(acceptedSeq, eventSeq);
        return accepted.putIfAbsent(eventSeq, request) == null;
    }

    /** Returns false where one is due, and waits for the journal. No report may pass it, as it tells a status. */
    private boolean sendReplies()
    {
        // In a stall the earlier reports don't come, and an unanswered mass request would bar all later cancels.
        while (!replied.isEmpty() &&
            (isStalled && events.isEmpty() || replied.element().afterSeq <= store.get(Mark.REPORTED_SEQ)))
        {
            if (!journal.hasSaved(replied.element().verdictNumber))
            {
                return false;
            }
            final Replied next = replied.remove();
            for (final Outcome.Reply reply : next.outcome.replies())
            {
                reply.message().isPossResend = isOfFormerOwner(next.request);
                final Route ofOrder = reply.order() == null ? Route.NONE : own.route(reply.order());
                link.send(reply.message().via(next.request.route().or(ofOrder)));
            }
            onAnswered(next.request);
        }
        return true;
    }

    private void onAnswered(final Request request)
    {
        count(request, -1);
        store.removeRequest(request.id());
        submissions.onAnswered(request);
    }

    private void onEvent(final Attributed attributed)
    {
        final ExecutionReport event = attributed.execution().report();
        if (submissions.hasParked() && event.eventSeq() > answerableAfterSeq())
        {
            submissions.unpark(event, request -> accept(request, event.eventSeq()));
        }
        final Request request = accepted.remove(event.eventSeq());
        if (request != null)
        {
            onAnswered(request);
            own.onAnswer(attributed, request);
        }
        // A rejected request has had its reply.
        final boolean isRepliedTo = event.isRejected() && event.clientSeq() != 0;
        if (request != null || link.definition().isDropCopy || !isRepliedTo && own.has(attributed))
        {
            send(attributed, request);
        }
        store.set(Mark.REPORTED_SEQ, event.eventSeq());
    }

    private void send(final Attributed attributed, final Request request)
    {
        final ExecutionReport event = attributed.execution().report();
        final Outgoing report = reports.execution(attributed, request);
        if (event.execType() == ExecType.TRADE_CANCEL || event.execType() == ExecType.TRADE_CORRECT)
        {
            entry.answers.reversed(event).ifPresent(execId -> report.set(ExecRefID.FIELD, execId));
        }
        report.isPossResend = event.eventSeq() <= store.get(Mark.REPLAYED_SEQ);
        final Route route = own.route(attributed);
        link.send(report.via(request == null ? route : request.route().or(route)));
        if (!link.definition().isDropCopy)
        {
            own.onReported(attributed);
        }
    }

    /** For any thread: completes with whether the known orders have all events up to this one. */
    private CompletableFuture<Boolean> hears(final long eventSeq)
    {
        return subscriptions.reached(eventSeq).thenApply(_ -> hasBegun() && subscription.deliveredSeq() >= eventSeq);
    }

    @Override
    public void onUpdates(final List<Update> updates, final Function<Execution, Attributed> attribution)
    {
        for (final Update update : updates)
        {
            if (update instanceof Execution execution)
            {
                final Attributed attributed = attribution.apply(execution);
                if (!link.definition().isDropCopy)
                {
                    known.onExecution(attributed);
                }
                events.add(attributed);
                heardSeq = execution.eventSeq();
            }
        }
        link.wake();
    }

    @Override
    public boolean isReady()
    {
        return events.size() < EVENTS_MAX;
    }

    @Override
    public void onFailure(final Throwable failure)
    {
        link.logOut("the reports can't go on: " + failure.getMessage());
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(subscription, known);
    }
}

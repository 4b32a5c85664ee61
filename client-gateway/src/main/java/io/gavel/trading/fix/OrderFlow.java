package io.gavel.trading.fix;

import io.gavel.client.BackPressureException;
import io.gavel.client.ExecutionReport;
import io.gavel.client.OutOfReachException;
import io.gavel.client.query.Futures;
import io.gavel.schema.ExecType;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.RejectReason;
import io.gavel.trading.fix.OrderEntry.Outcome;
import io.gavel.trading.fix.SessionStore.Mark;
import io.gavel.trading.records.Attributed;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.OrderRecord;
import io.gavel.trading.records.RecordsQuery;
import io.gavel.trading.records.Update;
import io.gavel.trading.records.Updates;
import io.gavel.trading.records.VenueRestoredException;
import io.gavel.trading.service.AccountListener;
import io.gavel.trading.service.Lookups;
import io.gavel.trading.service.Subscriptions;
import io.gavel.trading.service.TradingService;
import io.gavel.venue.Epochs;
import org.agrona.CloseHelper;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.MessageUtils;
import quickfix.field.BeginString;
import quickfix.field.BusinessRejectReason;
import quickfix.field.ClOrdID;
import quickfix.field.ExecRefID;
import quickfix.field.MsgType;
import quickfix.field.PossResend;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * Answers each request of a session once, and reports each event of its orders once and in order. A request is stored
 * before the venue sees it, and leaves the store in the commit that has its answer. For the link's cycles.
 */
final class OrderFlow implements AccountListener, Updates.PartiesListener, AutoCloseable
{
    private static final int UNANSWERED_MAX = 2_048;
    private static final int COMMANDS_MAX = 256;
    private static final int OWN_COMMANDS = 4;
    private static final int EVENTS_MAX = 4_096;
    private static final int WAIT_SECONDS = 30;
    // A replace may wait for the records, and heartbeats must go on.
    private static final long SUBMIT_NS_MAX = TimeUnit.MILLISECONDS.toNanos(50);
    private static final Pattern EXIT = Pattern.compile("exitOf:(\\d{1,18})");

    private final Link link;
    private final SessionStore store;
    private final Subscriptions subscriptions;
    private final Lookups lookups;
    private final Clock clock;
    private final Reports reports;
    private final OrderEntry entry;
    private final Semaphore sharedCommands;
    private final AtomicInteger commands = new AtomicInteger();
    private final Queue<Attributed> events = new LinkedBlockingQueue<>();
    // A request waits, is submitted, and then stays in one of the last two until the events have come that far.
    private final Deque<Request> waiting = new ArrayDeque<>();
    private final Queue<Submitted> submitted = new ArrayDeque<>();
    private final Map<Long, Request> accepted = new HashMap<>();
    private final Queue<Reply> replies =
        new PriorityQueue<>(Comparator.comparingLong(Reply::afterSeq).thenComparingLong(reply -> reply.request.id()));
    // In doubt until an outage is over, or their event comes. They hold up nothing.
    private final List<Parked> parked = new ArrayList<>();
    private volatile long heardSeq;
    private long acceptedSeq;
    private int inDoubt;
    private int unanswered;
    private int unansweredBytes;
    private int massRequests;
    private boolean isStalled;
    // A mass request that is unanswered. Nothing passes it, so that it means the same orders if it is repeated.
    private Request barrier;
    private Updates.Subscription subscription;
    private Epochs sessionEpochs;
    // Of a restore, until it is sent. The store stays in its old epoch until then, so no crash can drop it.
    private Message notice;

    /** The events up to {@code heardSeq} happened before it. */
    private record Submitted(Request request, long heardSeq, CompletableFuture<Outcome> outcome)
    {
    }

    private record Parked(Request request, OutOfReachException outage)
    {
        boolean isAnsweredBy(final ExecutionReport event)
        {
            return request.isDoneBy(event) && (!request.is(MsgType.ORDER_CANCEL_REQUEST) ||
                request.target().orderId() == event.orderId() || event.clOrdId().equals(request.target().clOrdId()));
        }
    }

    private record Reply(Request request, long afterSeq, List<Message> messages)
    {
    }

    OrderFlow(final Link link, final TradingService service, final Reports reports, final Semaphore sharedCommands)
    {
        this.link = link;
        subscriptions = service.subscriptions();
        lookups = service.lookups();
        clock = service.trading().clock();
        this.reports = reports;
        this.sharedCommands = sharedCommands;
        store = link.store();
        entry = new OrderEntry(service, link.definition(), reports);
    }

    static <T> T await(final CompletableFuture<T> answer)
    {
        if (answer.isDone())
        {
            return answer.join();
        }
        LinkLoop.leave();
        return answer.copy().orTimeout(WAIT_SECONDS, TimeUnit.SECONDS).join();
    }

    /** Takes the time that the broker's clock shows now. */
    void onClock(final Instant time)
    {
        entry.brokerLag = Duration.between(time, clock.instant());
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
        enter(epochs, lastExecId);
        final boolean isBlank = !store.has(Mark.REPORTED_SEQ);
        final long reportedSeq = isBlank ? newestSeq : reportedSeq();
        recover(reportedSeq);
        entry.isPastMissing = inDoubt > 0 && await(subscriptions.keptAfter(participantId, reportedSeq)) > reportedSeq;
        long afterSeq = isBlank ? newestSeq : store.get(Mark.REPORTED_SEQ);
        if (lastExecId != Subscriptions.FROM_NOW)
        {
            // No event is skipped that may answer a request.
            final long lastSeq = epochs.seq(lastExecId);
            afterSeq = accepted.isEmpty() && waiting.isEmpty() ? lastSeq : Math.min(lastSeq, reportedSeq);
            // A store that has never seen a request may stand for one that was lost.
            if (!store.has(Mark.REQUEST_ID))
            {
                await(entry.read(reader -> reader.orders(new RecordsQuery(participantId, 0).limit(1)))).rows()
                    .forEach(newest -> store.set(Mark.ADOPTED_NS, newest.placedNs()));
            }
        }
        afterSeq = kept(participantId, afterSeq);
        subscription = await(subscriptions.follow(participantId, epochs.id(afterSeq), this));
        store.set(Mark.REPLAYED_SEQ, Math.min(reportedSeq, newestSeq));
        store.set(Mark.REPORTED_SEQ, afterSeq);
    }

    /** Takes the store into the venue's epoch, and tells the broker what a restore has lost. */
    private void enter(final Epochs epochs, final long lastExecId)
    {
        final long venueId = store.get(Mark.VENUE_ID);
        SessionDefinition.expect(venueId == 0 || venueId == epochs.venueId(), "the session's store is of venue " +
            venueId + ", and this is venue " + epochs.venueId() + ": the operator has to move the store away");
        final long keptSeq = Math.min(epochs.isLost(lastExecId) ? epochs.seq(lastExecId) : Long.MAX_VALUE,
            store.has(Mark.REPORTED_SEQ) ? epochs.keptSeq((int)store.get(Mark.EPOCH)) : Long.MAX_VALUE);
        if (keptSeq != Long.MAX_VALUE)
        {
            final long commonSeq = epochs.keptSeq((int)store.get(Mark.EPOCH), store.get(Mark.EPOCH_AFTER_SEQ));
            Stream.of(Mark.REPORTED_SEQ, Mark.REPLAYED_SEQ).filter(store::has)
                .forEach(mark -> store.set(mark, Math.min(store.get(mark), commonSeq)));
            store.onRestore(commonSeq);
            notice = Reports.news("The venue was restored", "Reports with an ExecID from " + (epochs.id(keptSeq) + 1) +
                " to " + (epochs.id(keptSeq + 1) - 1) + " are void: ask for the status of your orders");
        }
        sessionEpochs = epochs;
        reports.epoch(epochs.current());
        if (notice == null)
        {
            storeEpoch();
        }
    }

    private void storeEpoch()
    {
        store.set(Mark.VENUE_ID, sessionEpochs.venueId());
        store.set(Mark.EPOCH, sessionEpochs.current());
        store.set(Mark.EPOCH_AFTER_SEQ, sessionEpochs.afterSeq());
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
        Optional.ofNullable(entry.order(request)).ifPresent(order -> own(order.orderId(), request));
        onAnswered(request);
    }

    /** Later reports go to whoever has placed the order, or has last replaced it with a route of his own. */
    private void own(final long orderId, final Request request)
    {
        final Route before = store.route(orderId);
        final Route asker = Route.backTo(request.message());
        final Route route = switch (request.type())
        {
            case MsgType.NEW_ORDER_SINGLE -> asker;
            case MsgType.ORDER_CANCEL_REPLACE_REQUEST -> asker.or(before);
            default -> before.or(asker);
        };
        store.addOrder(orderId);
        if (!route.equals(before))
        {
            store.setRoute(orderId, route);
        }
    }

    /** The exit of a bracket begins with the route of its entry. */
    private Route route(final OrderRecord order)
    {
        final Route route = store.route(order.orderId());
        return route.isNone() ? store.route(parentId(order)) : route;
    }

    private void recover(final long reportedSeq)
    {
        final List<Request> requests = store.requests().stream().map(OrderFlow::stored).toList();
        final List<Optional<Outcome>> outcomes = requests.isEmpty() ? List.of() : await(entry.read(
            reader -> requests.stream().map(request -> entry.done(reader, request, reportedSeq)).toList()));
        requests.forEach(request -> count(request, 1));
        for (int i = 0; i < requests.size(); i++)
        {
            if (outcomes.get(i).isEmpty() || !accept(requests.get(i), outcomes.get(i).get().eventSeq()))
            {
                waiting.add(requests.get(i));
                inDoubt++;
            }
        }
    }

    private static Request stored(final Map.Entry<Long, String> row)
    {
        try
        {
            final FixVersion version = FixVersion.of(MessageUtils.getStringField(row.getValue(), BeginString.FIELD));
            return new Request(row.getKey(), version.parse(row.getValue()), true);
        }
        catch (final InvalidMessage e)
        {
            throw new IllegalStateException("the store has a request that can't be read", e);
        }
    }

    boolean hasBegun()
    {
        return subscription != null;
    }

    boolean isFull()
    {
        return unanswered >= UNANSWERED_MAX || unansweredBytes > Link.WAITING_BYTES_MAX;
    }

    /** Whether the end of the connection would leave requests undone that wait behind a mass request. */
    boolean isBarred()
    {
        return massRequests > 0;
    }

    void take(final Message message)
    {
        final Request request = new Request(store.addRequest(message.toRawString()), message, false);
        count(request, 1);
        waiting.add(request);
    }

    private void onAnswered(final Request request)
    {
        count(request, -1);
        store.removeRequest(request.id());
    }

    private void count(final Request request, final int change)
    {
        unanswered += change;
        unansweredBytes += change * request.message().toRawString().length();
        massRequests += request.isMass() ? change : 0;
    }

    /** Hands in the requests, all of which are committed. Returns false where some wait for room. */
    boolean submit()
    {
        for (int i = parked.size() - 1; i >= 0 && barrier == null; i--)
        {
            if (parked.get(i).outage.isOver())
            {
                waiting.addFirst(parked.remove(i).request);
                inDoubt++;
            }
        }
        final long endNs = System.nanoTime() + SUBMIT_NS_MAX;
        while (hasBegun() && barrier == null && !waiting.isEmpty())
        {
            // A session has a few commands for itself, whatever the others send.
            final int permits = commands.get() < OWN_COMMANDS ? 0 : 1;
            if (System.nanoTime() - endNs > 0 || commands.get() >= COMMANDS_MAX || !sharedCommands.tryAcquire(permits))
            {
                return false;
            }
            commands.incrementAndGet();
            final Request request = waiting.element();
            final long beforeSeq = request.isInDoubt() ? 0 : heardSeq;
            CompletableFuture<Outcome> outcome = completedFuture(null);
            try
            {
                outcome = entry.submit(request, reportedSeq());
            }
            catch (final BackPressureException e)
            {
                return false;
            }
            finally
            {
                outcome.whenComplete((value, failure) ->
                {
                    commands.decrementAndGet();
                    sharedCommands.release(permits);
                });
            }
            outcome.whenComplete((value, failure) ->
            {
                // An acceptance is sent when its event comes, which wakes the link too.
                if (failure != null || !value.messages().isEmpty() || !events.isEmpty() || value.eventSeq() <= heardSeq)
                {
                    link.wake();
                }
            });
            submitted.add(new Submitted(waiting.remove(), beforeSeq, outcome));
            if (request.isMass())
            {
                barrier = request;
            }
        }
        return true;
    }

    /** Sends what is due. An event waits until it is known whether it answers a request. */
    void report()
    {
        if (hasBegun() && subscriptions.epochs().current() != sessionEpochs.current())
        {
            // Answers that wait here may be of lost events. The next logon finds out.
            onFailure(new VenueRestoredException());
            return;
        }
        if (hasBegun() && notice != null)
        {
            link.send(notice);
            notice = null;
            storeEpoch();
        }
        tellOfStall();
        while (!submitted.isEmpty() && submitted.element().outcome.isDone())
        {
            final Submitted next = submitted.remove();
            inDoubt -= next.request.isInDoubt() ? 1 : 0;
            if (next.outcome.handle((value, failure) -> Futures.cause(failure)).join() instanceof OutOfReachException e)
            {
                onOutage(next.request, e);
            }
            else
            {
                // Any other failure ends the connection, and the next logon finds the outcome.
                onOutcome(next.request, next.outcome.join());
            }
        }
        // What is in doubt behind a barrier was never submitted.
        final boolean isDoubtful = barrier == null ? inDoubt > 0 : barrier.isInDoubt() && !submitted.isEmpty();
        sendReplies();
        while (!isDoubtful && !events.isEmpty() && isKnown(events.element().execution()))
        {
            onEvent(events.remove());
            sendReplies();
        }
    }

    private void tellOfStall()
    {
        final Optional<OutOfReachException> stall = hasBegun() ? lookups.stall() : Optional.empty();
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
        if (submitted.isEmpty() || eventSeq <= submitted.element().heardSeq)
        {
            return true;
        }
        // A request may be executed before an earlier one. Only an answer has a command's number.
        return eventSeq <= acceptedSeq && (accepted.containsKey(eventSeq) || event.report().clientSeq() == 0);
    }

    private void onOutcome(final Request request, final Outcome outcome)
    {
        if (!outcome.messages().isEmpty())
        {
            replies.add(new Reply(request, Math.max(acceptedSeq, outcome.eventSeq()), outcome.messages()));
        }
        else if (!accept(request, outcome.eventSeq()))
        {
            // The broker asked for the same twice, and the event answers the first.
            final RejectReason reason = request.is(MsgType.ORDER_CANCEL_REQUEST) ?
                RejectReason.UNKNOWN_ORDER : RejectReason.DUPLICATE_CL_ORD_ID;
            replies.add(new Reply(request, acceptedSeq, await(entry.refuse(
                new Request(request.id(), request.message(), false), new Reports.Refusal(reason, 0), 0)).messages()));
        }
    }

    private void onOutage(final Request request, final OutOfReachException outage)
    {
        // An engine resends without its application's knowledge, so nobody would repeat a request that it has resent.
        final boolean isResentByEngine = request.isRepeat() && !request.isPossResend();
        final boolean mayHaveAnEarlierTry = !request.isMass() && (request.isInDoubt() || isResentByEngine);
        if (outage.mayBeDone() || mayHaveAnEarlierTry)
        {
            parked.add(new Parked(new Request(request.id(), request.message(), true), outage));
            link.send(Reports.news("An answer is delayed",
                "The outcome of " + request.text(ClOrdID.FIELD) + " follows when all of the venue is in reach"));
        }
        else
        {
            // A rejected order or an unknown status would say that the venue does not have it.
            onOutcome(request, new Outcome(null, reports.businessReject(
                request.message(), BusinessRejectReason.APPLICATION_NOT_AVAILABLE, outage.getMessage())));
        }
    }

    private boolean accept(final Request request, final long eventSeq)
    {
        acceptedSeq = Math.max(acceptedSeq, eventSeq);
        return accepted.putIfAbsent(eventSeq, request) == null;
    }

    private void sendReplies()
    {
        // In a stall the earlier reports don't come, and an unanswered mass request would bar all later cancels.
        final long dueSeq = isStalled && events.isEmpty() ? Long.MAX_VALUE : store.get(Mark.REPORTED_SEQ);
        while (!replies.isEmpty() && replies.element().afterSeq <= dueSeq)
        {
            final Reply reply = replies.remove();
            final Route asker = Route.backTo(reply.request.message());
            reply.messages.forEach(answer -> link.send(asker.or(store.route(Reports.orderId(answer))).address(answer)));
            onAnswered(reply.request);
            barrier = barrier == reply.request ? null : barrier;
        }
    }

    private void onEvent(final Attributed attributed)
    {
        final Execution execution = attributed.execution();
        final ExecutionReport event = execution.report();
        if (!parked.isEmpty() && event.eventSeq() > reportedSeq())
        {
            parked.removeIf(each -> each.isAnsweredBy(event) && accept(each.request, event.eventSeq()));
        }
        final Request request = accepted.remove(event.eventSeq());
        if (request != null)
        {
            onAnswered(request);
            own(event.orderId(), request);
        }
        if (request != null || link.definition().isDropCopy || isOwn(execution.order()) || mayBeOwn(execution))
        {
            final Message report = reports.execution(attributed, request);
            if (event.execType() == ExecType.TRADE_CANCEL || event.execType() == ExecType.TRADE_CORRECT)
            {
                entry.reversed(event).ifPresent(execId -> report.setString(ExecRefID.FIELD, execId.toString()));
            }
            if (event.eventSeq() <= store.get(Mark.REPLAYED_SEQ))
            {
                report.getHeader().setBoolean(PossResend.FIELD, true);
            }
            final Route asker = request == null ? Route.NONE : Route.backTo(request.message());
            final Route route = route(execution.order());
            link.send(asker.or(route).address(report));
            entry.onReported(attributed);
            keepWhileOpen(execution, route);
        }
        store.set(Mark.REPORTED_SEQ, event.eventSeq());
    }

    /** The exit of a bracket outlasts its entry, so the store has its id and route too. */
    private void keepWhileOpen(final Execution execution, final Route route)
    {
        final OrderRecord order = execution.order();
        if (link.definition().isDropCopy || order.orderId() < 0)
        {
            return;
        }
        if (!order.isOpen())
        {
            store.endOrder(execution.eventSeq(), order.orderId(), clock.millis());
        }
        else if (order.terms().parentOrderId() != 0)
        {
            store.addOrder(order.orderId());
            if (!route.isNone())
            {
                store.setRoute(order.orderId(), route);
            }
        }
    }

    /** Where the store has deleted an order's id, a replayed report or a late bust is sent rather than dropped. */
    private boolean mayBeOwn(final Execution execution)
    {
        final long goneSeq = store.trimmer().goneEventSeq();
        final ExecutionReport last = execution.order().last();
        // The records don't know the status of an order that they have deleted.
        return goneSeq != 0 && (execution.eventSeq() <= goneSeq || last.ordStatus() == OrdStatus.NULL_VAL ||
            !execution.order().isOpen() && last.eventSeq() <= goneSeq);
    }

    private static long parentId(final OrderRecord order)
    {
        // The exit of a bracket that the venue rejects has no terms: only its id names the entry.
        final Matcher exit = order.last().clientSeq() == 0 ? EXIT.matcher(order.last().clOrdId()) : null;
        return exit != null && exit.matches() ? Long.parseLong(exit.group(1)) : order.terms().parentOrderId();
    }

    private boolean isOwn(final OrderRecord order)
    {
        final long parentId = parentId(order);
        return order.placedNs() <= store.get(Mark.ADOPTED_NS) || store.hasOrder(order.orderId()) ||
            parentId != 0 && store.hasOrder(parentId);
    }

    /** The newest event that was ever reported. */
    private long reportedSeq()
    {
        return Math.max(store.get(Mark.REPORTED_SEQ), store.get(Mark.REPLAYED_SEQ));
    }

    @Override
    public void onUpdates(final List<Update> updates, final Function<Execution, Attributed> attribution)
    {
        for (final Update update : updates)
        {
            if (update instanceof Execution execution)
            {
                events.add(attribution.apply(execution));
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
        CloseHelper.close(subscription);
    }
}

package io.gavel.trading.fix;

import io.gavel.client.BackPressureException;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.OutOfReachException;
import quickfix.field.MsgType;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;

import static java.util.concurrent.CompletableFuture.completedFuture;

/**
 * A session's requests without an outcome. Each <em>waits</em> for its turn, and is then <em>submitted</em>.
 * If an outage hides its outcome, it is <em>parked</em>, and waits again afterwards. For the link's cycles.
 */
final class Submissions
{
    private static final int COMMANDS_MAX = 256;
    private static final int OWN_COMMANDS = 4;
    // A replace may wait for its order, and heartbeats must go on.
    private static final long SUBMIT_NS_MAX = TimeUnit.MILLISECONDS.toNanos(50);

    private final Semaphore sharedCommands;
    private final Predicate<Request> mayWait;
    private final AtomicInteger commands = new AtomicInteger();
    private final Deque<Request> waiting = new ArrayDeque<>();
    private final Queue<Submitted> submitted = new ArrayDeque<>();
    // They hold up nothing.
    private final List<Parked> parked = new ArrayList<>();
    private int inDoubt;
    private boolean hasRoom;
    // A mass request that is unanswered. Nothing passes it, so that it means the same orders if it is repeated.
    private Request barrier;

    /** The events up to {@code heardSeq} happened before it. */
    record Submitted(Request request, long heardSeq, CompletableFuture<Outcome> outcome)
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

    /**
     * @param sharedCommands from which all sessions take their further commands.
     * @param mayWait        true for a request that may need a look-up before it is sent.
     */
    Submissions(final Semaphore sharedCommands, final Predicate<Request> mayWait)
    {
        this.mayWait = mayWait;
        this.sharedCommands = sharedCommands;
    }

    void add(final Request request)
    {
        waiting.add(request);
        inDoubt += request.isInDoubt() ? 1 : 0;
    }

    /** Hands in the waiting requests. Returns false where some wait for room. */
    boolean submit(final Function<Request, Submitted> entry)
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
        hasRoom = true;
        while (hasRoom && hasNext() && System.nanoTime() - endNs < 0)
        {
            GavelClient.together(() -> submitSome(entry));
        }
        return !hasNext();
    }

    private boolean hasNext()
    {
        return barrier == null && !waiting.isEmpty();
    }

    /** It ends before a request that may wait for the answers to those before it. */
    private void submitSome(final Function<Request, Submitted> entry)
    {
        do
        {
            hasRoom = submitNext(entry);
        }
        while (hasRoom && hasNext() && !mayWait.test(waiting.element()));
    }

    private boolean submitNext(final Function<Request, Submitted> entry)
    {
        // A session has a few commands for itself, whatever the others send.
        final int permits = commands.get() < OWN_COMMANDS ? 0 : 1;
        if (commands.get() >= COMMANDS_MAX || !sharedCommands.tryAcquire(permits))
        {
            return false;
        }
        commands.incrementAndGet();
        CompletableFuture<Outcome> outcome = completedFuture(null);
        try
        {
            final Submitted next = entry.apply(waiting.element());
            outcome = next.outcome;
            submitted.add(next);
            barrier = waiting.remove().isMass() ? next.request : null;
            return true;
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
    }

    /** Takes out the oldest submitted request, if it has its outcome; else null. */
    Submitted pollDone()
    {
        if (submitted.isEmpty() || !submitted.element().outcome.isDone())
        {
            return null;
        }
        inDoubt -= submitted.element().request.isInDoubt() ? 1 : 0;
        return submitted.remove();
    }

    void park(final Request request, final OutOfReachException outage)
    {
        parked.add(new Parked(request.inDoubt(true), outage));
    }

    /** Takes out a parked request that an event answers, if {@code takes} does. */
    void unpark(final ExecutionReport event, final Predicate<Request> takes)
    {
        parked.removeIf(each -> each.isAnsweredBy(event) && takes.test(each.request));
    }

    boolean hasParked()
    {
        return !parked.isEmpty();
    }

    void onAnswered(final Request request)
    {
        barrier = barrier == request ? null : barrier;
    }

    /** Whether an event of any age may turn out to answer a request. */
    boolean hasDoubt()
    {
        // What is in doubt behind a barrier was never submitted.
        return barrier == null ? inDoubt > 0 : barrier.isInDoubt() && !submitted.isEmpty();
    }

    /** Whether an event happened before all that are submitted. */
    boolean isBeforeAll(final long eventSeq)
    {
        return submitted.isEmpty() || eventSeq <= submitted.element().heardSeq;
    }
}

package io.gavel.benchmarks;

import io.gavel.client.CommandFuture;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.NewOrder;
import io.gavel.client.ReplaceOrder;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Progress;
import io.gavel.schema.ExecType;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import org.HdrHistogram.Histogram;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A closed loop: so many orders are under way at all times, each of which is placed, replaced where that is wanted, and
 * cancelled, one command after the answer to the last, and followed by the next one. Every answer is checked. A lock
 * guards all state: nearly all happens on the client's thread, but the first answers may come while the first orders
 * are still being sent.
 */
public final class OrderLoop
{
    private static final long STALL_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long LATENCY_NS_MAX = 2 * STALL_NS;
    private static final int DIGITS = 3;
    private static final long WAIT_MS = 100;
    private static final int FIRST_TICK = 1_000;

    private final long accountId;
    private final int window;
    private final boolean withReplaces;
    private final Set<Long> openIds = new HashSet<>();
    // Slots whose next order is not due yet.
    private final Queue<Integer> early = new ArrayDeque<>();
    private int ordersPerSecond;
    private long startNs;
    private long placed;
    private Histogram latencyNs;
    private GavelClient client;
    private String failure;
    // Invariant: answers equals the reports that the listener was given, and those that were made from short records.
    private long answers;
    private long reports;
    private long reconstructed;
    private long orders;
    private long lastEventSeq;
    private long firstNs;
    private long lastAnswerNs;
    private long endNs;
    private long commandsLeft;
    private int active;

    /**
     * What a run was like.
     *
     * @param firstNs   from the first order to its answer.
     * @param elapsedNs from the first order to the last answer.
     */
    public record Run(long orders, long firstNs, long elapsedNs, Histogram latencyNs)
    {
    }

    /**
     * A loop that has not begun.
     *
     * @param window orders under way, &gt; 0.
     */
    public OrderLoop(final long accountId, final int window, final boolean withReplaces)
    {
        this.accountId = accountId;
        this.window = window;
        this.withReplaces = withReplaces;
    }

    /** Holds the next runs to a rate. Latencies still count from the sending, not from when an order was due. */
    public synchronized void pace(final int ordersPerSecondMax)
    {
        ordersPerSecond = ordersPerSecondMax;
    }

    /** The listener of the client: what it is told has to be the answers, and nothing else. */
    public synchronized void onExecution(final ExecutionReport report)
    {
        reports++;
        // The venue's counter of events: each answer is one of its own.
        if (report.execType() == ExecType.TRADE || report.isRejected() || report.eventSeq() <= lastEventSeq)
        {
            fail("a report that nothing should have caused: " + report);
        }
        lastEventSeq = report.eventSeq();
    }

    /**
     * Runs for a time or a number of commands, and until all is answered that was sent by then: a stall at the end
     * counts. What is open when there were enough commands is cancelled unmeasured.
     *
     * @param connected with {@link #onExecution} as its listener.
     * @throws CommandFailure where an answer is wrong, or none comes for a minute.
     */
    public synchronized Run run(
        final GavelClient connected,
        final Duration time,
        final long commands,
        final String step,
        final Progress progress) throws InterruptedException
    {
        client = connected;
        latencyNs = new Histogram(LATENCY_NS_MAX, DIGITS);
        orders = 0;
        firstNs = 0;
        placed = 0;
        startNs = System.nanoTime();
        lastAnswerNs = startNs;
        endNs = startNs + time.toNanos();
        commandsLeft = commands;
        active = window;
        for (int slot = 0; slot < window; slot++)
        {
            place(slot);
        }
        while (active > 0 && null == failure)
        {
            wait(0 == ordersPerSecond ? WAIT_MS : 1);
            while (!early.isEmpty() && isDue())
            {
                place(early.remove());
            }
            final long nowNs = System.nanoTime();
            if (nowNs - lastAnswerNs > STALL_NS)
            {
                fail("no answer for " + TimeUnit.NANOSECONDS.toSeconds(STALL_NS) + " s to " + active + " orders");
            }
            progress.onProgress(step, Math.min(nowNs, endNs) - startNs, endNs - startNs);
        }
        if (null == failure && reports != answers - reconstructed)
        {
            fail(reports + " reports for " + (answers - reconstructed) + " answers");
        }
        if (null != failure)
        {
            throw new CommandFailure(step + ": " + failure);
        }
        return new Run(orders, firstNs - startNs, lastAnswerNs - startNs, latencyNs);
    }

    private boolean isDue()
    {
        return 0 == ordersPerSecond || placed * 1e9 <= (double)(System.nanoTime() - startNs) * ordersPerSecond;
    }

    private void place(final int slot)
    {
        if (commandsLeft <= 0 || lastAnswerNs - endNs >= 0)
        {
            active--;
            notifyAll();
            return;
        }
        if (!isDue())
        {
            early.add(slot);
            return;
        }
        placed++;
        final String clOrdId = client.nextClOrdId();
        final NewOrder order = NewOrder.limit(TraderVenue.SYMBOL, Side.BUY, 1, price(slot)).account(accountId)
            .clOrdId(clOrdId).timeInForce(TimeInForce.DAY);
        send(() -> client.placeOrder(order), ExecType.NEW, clOrdId, report ->
        {
            if (!openIds.add(report.orderId()))
            {
                fail("order " + report.orderId() + " has the id of an open one");
            }
            else if (withReplaces && commandsLeft > 0)
            {
                replace(slot, report);
            }
            else
            {
                cancel(slot, report);
            }
        });
    }

    private void replace(final int slot, final ExecutionReport placed)
    {
        final String clOrdId = client.nextClOrdId();
        final ReplaceOrder replace = ReplaceOrder.of(placed.orderId()).symbol(TraderVenue.SYMBOL).clOrdId(clOrdId)
            .price(price(slot + 1)).quantity(1);
        send(() -> client.replaceOrder(replace), ExecType.REPLACED, clOrdId, report -> cancel(slot, report));
    }

    private void cancel(final int slot, final ExecutionReport open)
    {
        send(() -> client.cancelOrder(open.orderId()), ExecType.CANCELED, open.clOrdId(), report ->
        {
            if (!openIds.remove(report.orderId()))
            {
                fail("order " + report.orderId() + " was cancelled, and is not open");
            }
            orders++;
            place(slot);
        });
    }

    private static BigDecimal price(final int slot)
    {
        return BigDecimal.valueOf(FIRST_TICK + slot, 2);
    }

    private void send(
        final Supplier<CommandFuture<ExecutionReport>> command,
        final ExecType expected,
        final String clOrdId,
        final Consumer<ExecutionReport> next)
    {
        final boolean isMeasured = commandsLeft-- > 0;
        final long sentNs = System.nanoTime();
        command.get().whenComplete((report, error) ->
        {
            final long elapsedNs = System.nanoTime() - sentNs;
            try
            {
                onAnswer(report, error, expected, clOrdId, isMeasured ? elapsedNs : -1, next);
            }
            catch (final RuntimeException e)
            {
                // Nobody looks at the future behind this one.
                fail("an order could not be sent: " + e.getMessage());
            }
        });
    }

    private synchronized void onAnswer(
        final ExecutionReport report,
        final Throwable error,
        final ExecType expected,
        final String clOrdId,
        final long elapsedNs,
        final Consumer<ExecutionReport> next)
    {
        if (null != failure)
        {
            return;
        }
        if (null != error || report.isRejected() || report.execType() != expected || report.cumQtyLots() != 0 ||
            expected != ExecType.CANCELED && !report.clOrdId().equals(clOrdId) ||
            !report.isReconstructed() && (report.accountId() != accountId ||
            report.leavesQtyLots() != (expected == ExecType.CANCELED ? 0 : 1)))
        {
            fail("expected order " + clOrdId + " of account " + accountId + " to be " + expected + ", actual " +
                (null != error ? error.getMessage() : report));
            return;
        }
        answers++;
        reconstructed += report.isReconstructed() ? 1 : 0;
        if (elapsedNs >= 0)
        {
            lastAnswerNs = System.nanoTime();
            firstNs = 0 == firstNs ? lastAnswerNs : firstNs;
            latencyNs.recordValue(Math.min(elapsedNs, LATENCY_NS_MAX));
        }
        next.accept(report);
    }

    private synchronized void fail(final String reason)
    {
        if (null == failure)
        {
            failure = reason;
        }
        notifyAll();
    }
}

package io.gavel.benchmarks;

import io.gavel.benchmarks.load.ChainedLoad;
import io.gavel.benchmarks.load.LoadLoop;
import io.gavel.benchmarks.load.Wires;
import io.gavel.client.CommandFuture;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.NewOrder;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Progress;
import io.gavel.schema.ExecType;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import org.HdrHistogram.Histogram;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The trader of a {@link TraderVenue}. Each of its orders is placed, and cancelled once it is answered. Every answer is
 * checked. A lock guards all state: nearly all happens on the client's thread, but the first answers may come while the
 * first orders are still being sent.
 */
public final class TraderLoad extends ChainedLoad implements AutoCloseable
{
    private static final int FIRST_TICK = 1_000;

    private final String symbol;
    private final long accountId;
    private final int window;
    private final Set<Long> openIds = new HashSet<>();
    private final GavelClient client;
    // The reports that the listener was given, less the answers that were not made from short records.
    private long surplusReports;
    private long orders;
    private long lastEventSeq;
    private long firstNs;
    private long lastAnswerNs;
    private long commandsLeft;

    /**
     * What a run was like.
     *
     * @param firstNs   from the first order to its answer.
     * @param elapsedNs from the first order to the last answer.
     */
    public record Run(long orders, long firstNs, long elapsedNs, Histogram latencyNs)
    {
        public double ordersPerSecond()
        {
            return orders * 1e9 / elapsedNs;
        }
    }

    /**
     * Logs on.
     *
     * @param context what is special about the connection.
     * @param window  orders under way at most, &gt; 0.
     */
    public TraderLoad(final TraderVenue venue, final GavelClient.Context context, final int window)
    {
        this(venue::connect, context, TraderVenue.SYMBOL, venue.accountId(), window);
    }

    /** The same at any venue where nobody sells this symbol. */
    public TraderLoad(final Function<GavelClient.Context, GavelClient> logon, final String symbol, final long accountId,
        final int window)
    {
        this(logon, new GavelClient.Context(), symbol, accountId, window);
    }

    private TraderLoad(
        final Function<GavelClient.Context, GavelClient> logon, final GavelClient.Context context, final String symbol,
        final long accountId, final int window)
    {
        this.symbol = symbol;
        this.accountId = accountId;
        this.window = window;
        client = logon.apply(context.executionListener(this::onExecution));
    }

    public GavelClient client()
    {
        return client;
    }

    /** Runs a closed loop for a time. */
    public Run closed(final int seconds, final String step, final Progress progress)
    {
        return run(Long.MAX_VALUE, step, progress, Duration.ofSeconds(seconds));
    }

    /** Runs a closed loop for a number of commands. What is open after those is cancelled unmeasured. */
    public Run count(final long commands, final String step, final Progress progress)
    {
        return run(commands, step, progress, Duration.ofHours(1));
    }

    private Run run(final long commands, final String step, final Progress progress, final Duration time)
    {
        final LoadLoop loop = new LoadLoop(this, step, progress);
        orders = 0;
        firstNs = 0;
        commandsLeft = commands;
        try
        {
            final long startNs = System.nanoTime();
            final Histogram latencyNs = loop.closed(window, time).latencyNs();
            Wires.expect(0 == surplusReports, "no more reports than answers", surplusReports + " more");
            return new Run(orders, firstNs - startNs, lastAnswerNs - startNs, latencyNs);
        }
        catch (final CommandFailure e)
        {
            throw new CommandFailure(step + ": " + e.getMessage(), e);
        }
    }

    // What the listener is told has to be the answers, and nothing else.
    private synchronized void onExecution(final ExecutionReport report)
    {
        surplusReports++;
        // The venue's counter of events: each answer is one of its own.
        if (report.execType() == ExecType.TRADE || report.isRejected() || report.eventSeq() <= lastEventSeq)
        {
            fail("a report that nothing should have caused: " + report);
        }
        lastEventSeq = report.eventSeq();
    }

    @Override
    public synchronized boolean hasMore()
    {
        return commandsLeft > 0;
    }

    @Override
    public synchronized boolean send(final long dueNs)
    {
        return hasMore() && unanswered() < window && super.send(dueNs);
    }

    @Override
    protected synchronized void sendNext(final int slot)
    {
        final String clOrdId = client.nextClOrdId();
        final NewOrder order = NewOrder.limit(symbol, Side.BUY, 1, price(slot)).account(accountId)
            .clOrdId(clOrdId).timeInForce(TimeInForce.DAY);
        send(() -> client.placeOrder(order), ExecType.NEW, clOrdId, report ->
        {
            if (!openIds.add(report.orderId()))
            {
                fail("order " + report.orderId() + " has the id of an open one");
            }
            else
            {
                cancel(slot, report);
            }
        });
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
            onDone(slot);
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
                check(report, error, expected, clOrdId, isMeasured ? elapsedNs : -1, next);
            }
            catch (final RuntimeException e)
            {
                // Nobody looks at the future behind this one.
                fail("an order could not be sent: " + e.getMessage());
            }
        });
    }

    private synchronized void check(
        final ExecutionReport report,
        final Throwable error,
        final ExecType expected,
        final String clOrdId,
        final long elapsedNs,
        final Consumer<ExecutionReport> next)
    {
        if (null != error || report.isRejected() || report.execType() != expected || report.cumQtyLots() != 0 ||
            expected != ExecType.CANCELED && !report.clOrdId().equals(clOrdId) ||
            !report.isReconstructed() && (report.accountId() != accountId ||
            report.leavesQtyLots() != (expected == ExecType.CANCELED ? 0 : 1)))
        {
            fail("expected order " + clOrdId + " of account " + accountId + " to be " + expected + ", actual " +
                (null != error ? error.getMessage() : report));
            return;
        }
        surplusReports -= report.isReconstructed() ? 0 : 1;
        if (elapsedNs >= 0)
        {
            lastAnswerNs = System.nanoTime();
            firstNs = 0 == firstNs ? lastAnswerNs : firstNs;
            onAnswer(elapsedNs);
        }
        next.accept(report);
    }

    @Override
    public void close()
    {
        client.close();
    }
}

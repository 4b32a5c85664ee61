package io.gavel.benchmarks.fix;

import io.gavel.benchmarks.load.ChainedLoad;
import io.gavel.benchmarks.load.LoadLoop;
import io.gavel.benchmarks.load.StepStats;
import io.gavel.benchmarks.load.Wires;
import io.gavel.chaos.load.FixInitiator;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.remote.Patience;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.field.ClOrdID;
import quickfix.field.ExecID;
import quickfix.field.ExecType;
import quickfix.field.MsgType;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * The sessions of one acceptor. Each sends its next order when it has an answer. Nine of ten orders buy a share and
 * rest. The tenth sells one, which trades.
 */
public final class FixLoad extends ChainedLoad implements AutoCloseable
{
    public static final String SYMBOL = "BENCH";

    private static final BigDecimal PRICE = new BigDecimal("10.00");

    private final List<Sender> senders = new ArrayList<>();
    private final boolean hasBook;
    // Answers and reports of trades that have yet to come.
    private final AtomicLong due = new AtomicLong();
    // 0 where all take turns, on the loop's thread.
    private volatile int sessions;
    private int turn;

    private record Sent(int slot, long sentNs)
    {
    }

    /** Where the acceptor has a book behind it, each sale has to be reported to both sides. */
    public FixLoad(final boolean hasBook)
    {
        this.hasBook = hasBook;
    }

    /** Adds a session, which begins to log on. */
    public void add(final FixInitiator.Logon logon)
    {
        senders.add(new Sender(logon));
    }

    /** Keeps so many orders under way, spread over some sessions. The step lasts until the last trade has come. */
    StepStats run(
        final int count, final int window, final Duration time, final String step, final ReadingProgress progress)
        throws InterruptedException
    {
        return run(count, loop -> loop.closed(window, time), step, progress);
    }

    /** The same at a rate, with the sessions in turns. */
    public StepStats runAt(final int ordersPerSecond, final int seconds, final String step) throws InterruptedException
    {
        return run(0, loop -> loop.open(ordersPerSecond, seconds), step, ReadingProgress.NONE);
    }

    /** Of the orders so far, where the acceptor has a book. */
    public long openOrders()
    {
        return senders.stream().mapToLong(sender -> sender.orders - 2 * (sender.orders / 10)).sum();
    }

    private StepStats run(final int count, final Function<LoadLoop, StepStats> manner, final String step,
        final ReadingProgress progress) throws InterruptedException
    {
        for (final Sender sender : senders)
        {
            sender.initiator.awaitLogon();
        }
        // Sessions take turns at being the only one, as a participant may have only so many open orders.
        Collections.rotate(senders, 1);
        sessions = count;
        final long startNs = System.nanoTime();
        final StepStats stats = manner.apply(new LoadLoop(this, step, progress));
        new Patience(Wires.PATIENCE, 5).await(() -> 0 == poll() && 0 == due.get(),
            () -> new CommandFailure("expected two reports of each trade, actual " + due + " too few"));
        return stats.since(startNs);
    }

    @Override
    protected void sendNext(final int slot)
    {
        senders.get(0 == sessions ? turn++ % senders.size() : slot % sessions).send(slot);
    }

    @Override
    public int poll()
    {
        senders.forEach(sender -> sender.initiator.check());
        return super.poll();
    }

    @Override
    public void close()
    {
        senders.forEach(sender -> sender.initiator.close());
    }

    private final class Sender
    {
        private final Map<String, Sent> unanswered = new HashMap<>();
        private final FixInitiator initiator;
        private long orders;
        private long execId;

        private Sender(final FixInitiator.Logon logon)
        {
            initiator = new FixInitiator(logon, false, this::onReport);
        }

        private synchronized void send(final int slot)
        {
            final String clOrdId = "order-" + ++orders;
            final boolean isBuy = orders % 10 != 0;
            due.addAndGet(isBuy || !hasBook ? 1 : 3);
            unanswered.put(clOrdId, new Sent(slot, System.nanoTime()));
            initiator.send(FixInitiator.request(MsgType.NEW_ORDER_SINGLE, clOrdId, SYMBOL, isBuy, 1, PRICE));
        }

        private synchronized void onReport(final Message report) throws FieldNotFound
        {
            final char execType = report.getChar(ExecType.FIELD);
            if (execType != ExecType.TRADE)
            {
                final Sent sent = unanswered.remove(report.getString(ClOrdID.FIELD));
                Wires.expect(execType == ExecType.NEW && sent != null, "the acceptance of an unanswered order", report);
                onAnswer(System.nanoTime() - sent.sentNs);
                onDone(sent.slot);
            }
            final long before = execId;
            execId = Long.parseLong(report.getString(ExecID.FIELD));
            Wires.expect(execId > before, "a later ExecID than the last", report);
            due.decrementAndGet();
        }
    }
}

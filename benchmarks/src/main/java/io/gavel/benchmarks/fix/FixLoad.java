package io.gavel.benchmarks.fix;

import io.gavel.chaos.load.FixInitiator;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.venue.Patience;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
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

/**
 * The sessions of one acceptor. Each sends its next order when it has an answer. Nine of ten orders buy a share and
 * rest. The tenth sells one, which trades.
 */
final class FixLoad implements AutoCloseable
{
    static final String SYMBOL = "BENCH";

    private static final BigDecimal PRICE = new BigDecimal("10.00");
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final List<Sender> senders = new ArrayList<>();
    private final boolean hasBook;
    // Answers and reports of trades that have yet to come.
    private final AtomicLong due = new AtomicLong();
    private volatile long untilNs;
    private volatile Histogram latencyNs;

    /** What a round measured; it lasts until the last answer and the last trade have come. */
    record Round(double seconds, Histogram latencyNs)
    {
        double ordersPerSecond()
        {
            return latencyNs.getTotalCount() / seconds;
        }
    }

    /** Where the acceptor has a book behind it, each sale has to be reported to both sides. */
    FixLoad(final boolean hasBook)
    {
        this.hasBook = hasBook;
    }

    /** Adds a session, which begins to log on. */
    void add(final FixInitiator.Logon logon)
    {
        senders.add(new Sender(logon));
    }

    /** Keeps so many orders under way, spread over the first sessions, and waits for all that has to come of them. */
    Round run(final int sessions, final int window, final Duration time) throws InterruptedException
    {
        for (final Sender sender : senders)
        {
            sender.initiator.awaitLogon();
        }
        // Sessions take turns at being the only one, as a participant may have only so many open orders.
        Collections.rotate(senders, 1);
        latencyNs = new ConcurrentHistogram(PATIENCE.plus(time).toNanos(), 3);
        final long startNs = System.nanoTime();
        untilNs = startNs + time.toNanos();
        for (int i = 0; i < window; i++)
        {
            senders.get(i % sessions).send();
        }
        new Patience(PATIENCE.plus(time), 5).await(() ->
        {
            senders.forEach(sender -> sender.initiator.check());
            return due.get() == 0;
        }, () -> new CommandFailure("expected an answer to each order and two reports of each trade, actual " +
            due + " too few"));
        return new Round((System.nanoTime() - startNs) / 1e9, latencyNs);
    }

    @Override
    public void close()
    {
        senders.forEach(sender -> sender.initiator.close());
    }

    private final class Sender
    {
        private final Map<String, Long> sentNs = new HashMap<>();
        private final FixInitiator initiator;
        private long orders;
        private long execId;

        private Sender(final FixInitiator.Logon logon)
        {
            initiator = new FixInitiator(logon, false, this::onReport);
        }

        private synchronized void send()
        {
            final String clOrdId = "order-" + ++orders;
            final boolean isBuy = orders % 10 != 0;
            due.addAndGet(isBuy || !hasBook ? 1 : 3);
            sentNs.put(clOrdId, System.nanoTime());
            initiator.send(FixInitiator.request(MsgType.ORDER_SINGLE, clOrdId, SYMBOL, isBuy, 1, PRICE));
        }

        private synchronized void onReport(final Message report) throws FieldNotFound
        {
            final char execType = report.getChar(ExecType.FIELD);
            if (execType != ExecType.TRADE)
            {
                final Long startNs = sentNs.remove(report.getString(ClOrdID.FIELD));
                expect(execType == ExecType.NEW && startNs != null, "the acceptance of an unanswered order");
                final long nowNs = System.nanoTime();
                latencyNs.recordValue(nowNs - startNs);
                if (nowNs - untilNs < 0)
                {
                    send();
                }
            }
            final long before = execId;
            execId = Long.parseLong(report.getString(ExecID.FIELD));
            expect(execId > before, "a later ExecID than the last");
            due.decrementAndGet();
        }
    }

    private static void expect(final boolean isSo, final String expected)
    {
        if (!isSo)
        {
            throw new CommandFailure("expected " + expected);
        }
    }
}

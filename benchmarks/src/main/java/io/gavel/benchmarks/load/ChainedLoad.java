package io.gavel.benchmarks.load;

import io.gavel.ops.cli.CommandFailure;
import org.HdrHistogram.Histogram;

import java.util.BitSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A load of a closed loop in which the thread that takes an answer sends the next message, so that no hand-over to the
 * loop's thread is measured. Each message under way has a slot, counted from 0. Latencies count from the sending.
 */
public abstract class ChainedLoad implements Load
{
    private static final long CHAINED_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final BitSet busy = new BitSet();
    private Thread loop;
    private Histogram latencyNs;
    private boolean isChained;
    private long untilNs;
    private int answers;
    private String failure;

    /** Sends a slot's next message. Its end must lead to {@link #onDone} or to {@link #fail}. */
    protected abstract void sendNext(int slot);

    @Override
    public synchronized void begin(final Histogram latencies, final long chainedNs)
    {
        loop = Thread.currentThread();
        latencyNs = latencies;
        isChained = chainedNs > 0;
        untilNs = System.nanoTime() + chainedNs;
    }

    @Override
    public boolean send(final long dueNs)
    {
        final int slot;
        synchronized (this)
        {
            slot = busy.nextClearBit(0);
            busy.set(slot);
        }
        sendNext(slot);
        return true;
    }

    /** Whether an open loop sends each message. */
    protected synchronized boolean isPaced()
    {
        return !isChained;
    }

    /** Counts an answer that took so long. */
    protected final synchronized void onAnswer(final long elapsedNs)
    {
        answers++;
        latencyNs.recordValue(Math.min(elapsedNs, LATENCY_NS_MAX));
    }

    /** A slot's message needs no more answers. */
    protected final void onDone(final int slot)
    {
        if (goesOn(slot))
        {
            sendNext(slot);
        }
    }

    private synchronized boolean goesOn(final int slot)
    {
        if (System.nanoTime() - untilNs < 0 && null == failure && hasMore())
        {
            return true;
        }
        busy.clear(slot);
        if (isChained && busy.isEmpty())
        {
            LockSupport.unpark(loop);
        }
        return false;
    }

    /** Has the loop fail. The first reason counts. */
    protected final synchronized void fail(final String reason)
    {
        failure = null == failure ? reason : failure;
    }

    @Override
    public synchronized int poll()
    {
        if (null != failure)
        {
            throw new CommandFailure(failure);
        }
        final int count = answers;
        answers = 0;
        return count;
    }

    @Override
    public synchronized long unanswered()
    {
        return busy.cardinality();
    }

    @Override
    public void idle()
    {
        LockSupport.parkNanos(isChained ? CHAINED_PAUSE_NS : PAUSE_NS);
    }

    @Override
    public long patienceNs()
    {
        return Wires.PATIENCE.toNanos();
    }
}

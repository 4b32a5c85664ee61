package io.gavel.trading.records;

import io.gavel.trading.records.LiveRows.Page;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** One listener, and its place in the rows. For the thread of the {@link Updates}, except as a subscription. */
final class Subscriber implements Updates.Subscription
{
    /** The most rows of one call. */
    static final int PAGE_ROWS = 100;

    final int participantId;
    final int epoch;
    /** It has all rows up to this event. Unless it is behind, it also has those up to the tail. */
    long afterSeq;
    boolean isBehind;
    volatile boolean isCaughtUp;
    /** Its next rows, while the records are asked for them; else null. */
    CompletableFuture<Subscribers.Stored> asked;
    /** After a failure it is left alone until this time. */
    long retryNs = System.nanoTime();

    private final Subscribers all;
    private final Updates.Listener listener;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    Subscriber(final Subscribers all, final int participantId, final int epoch, final long afterSeq,
        final Updates.Listener listener)
    {
        this.all = all;
        this.participantId = participantId;
        this.epoch = epoch;
        this.afterSeq = afterSeq;
        this.listener = listener;
    }

    /** Delivers the rows that it lacks, for as long as the listener is ready. They begin at or before its place. */
    void take(final Page page, final DecodedRows decoded)
    {
        final List<Row> rows = page.rows();
        int from = 0;
        while (from < rows.size() && rows.get(from).eventSeq() <= afterSeq)
        {
            from++;
        }
        while (from < rows.size() && isReady())
        {
            // Room stays for the second half of a transfer.
            int to = Math.min(from + PAGE_ROWS - 1, rows.size());
            if (to < rows.size() && rows.get(to).eventSeq() == rows.get(to - 1).eventSeq())
            {
                to++;
            }
            deliverRows(rows.subList(from, to), decoded);
            from = to;
        }
        if (from == rows.size())
        {
            afterSeq = Math.max(afterSeq, page.reachedSeq());
        }
    }

    private void deliverRows(final List<Row> rows, final DecodedRows decoded)
    {
        List<Update> updates = new ArrayList<>(rows.size());
        for (final Row row : rows)
        {
            final Runnable call = callOfItsOwn(row, decoded);
            if (null != call)
            {
                deliver(updates, row.eventSeq(), decoded);
                updates = new ArrayList<>();
                call(call);
            }
            else if (!row.isKeyChange())
            {
                updates.add(decoded.update(row));
            }
        }
        deliver(updates, rows.getLast().eventSeq(), decoded);
    }

    /** Null for a row that is an update, or tells the listener nothing. */
    private Runnable callOfItsOwn(final Row row, final DecodedRows decoded)
    {
        if (PaymentRows.isWarning(row))
        {
            return () -> listener.onLimitWarning(PaymentRows.warning(row));
        }
        if (PaymentRows.isDestination(row))
        {
            final NewDestination added = PaymentRows.destination(row, decoded.catalog);
            return () -> listener.onNewDestination(added);
        }
        if (row.isPayment())
        {
            final PaymentUpdate payment = PaymentRows.update(row, decoded.catalog);
            return () -> listener.onPayment(payment);
        }
        if (!(listener instanceof Updates.Watcher watcher) || !row.isMarked())
        {
            return null;
        }
        if (row.isKeyChange())
        {
            return () -> watcher.onNewKey(row.eventSeq(), row.timeNs());
        }
        final Execution cancel = (Execution)decoded.update(row);
        return () -> watcher.onCancelByOperator(cancel);
    }

    private void deliver(final List<Update> updates, final long endSeq, final DecodedRows decoded)
    {
        afterSeq = Math.max(afterSeq, endSeq);
        if (!updates.isEmpty())
        {
            call(() -> listener.onUpdates(Collections.unmodifiableList(updates), decoded));
        }
    }

    private void call(final Runnable ofListener)
    {
        try
        {
            if (!isClosed.get())
            {
                ofListener.run();
            }
        }
        catch (final RuntimeException e)
        {
            fail(e);
        }
    }

    boolean isReady()
    {
        try
        {
            return !isClosed.get() && listener.isReady();
        }
        catch (final RuntimeException e)
        {
            fail(e);
            return false;
        }
    }

    /** As {@link Updates.Listener#onCaughtUp}. */
    boolean onCaughtUp(final long tailSeq)
    {
        isCaughtUp = true;
        try
        {
            return listener.onCaughtUp(tailSeq);
        }
        catch (final RuntimeException e)
        {
            fail(e);
            return true;
        }
    }

    @Override
    public long deliveredSeq()
    {
        // It falls behind, or ends, before the tail passes a row that it lacks.
        final long seq = isCaughtUp ? all.tailSeq() : -1;
        return isCaughtUp && !isClosed.get() ? seq : -1;
    }

    boolean isClosed()
    {
        return isClosed.get();
    }

    void fail(final RuntimeException failure)
    {
        if (!isClosed.getAndSet(true))
        {
            all.onChanged(this);
            listener.onFailure(failure);
        }
    }

    @Override
    public void close()
    {
        isClosed.set(true);
        all.onChanged(this);
    }
}

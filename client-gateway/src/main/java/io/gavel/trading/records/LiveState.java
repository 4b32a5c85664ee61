package io.gavel.trading.records;

import io.gavel.gateway.feed.Checkpoint;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.List;

/**
 * Makes the records' rows from memory alone. It keeps the balances, and of each open order what a row needs and an
 * event lacks. A row that needs more is a <i>hole</i>, which only the records can fill: a bust or a correction, a later
 * row of that order, and a row of an order or an account for which there was no room. For one thread.
 */
final class LiveState implements RowMaker.Keeper
{
    // An ExecutionBody, and its slot in the map.
    private static final int BYTES_PER_ORDER = 128;
    private static final int PAGE_ROWS = 10_000;

    /** The commit with which it began. */
    final Checkpoint from;

    private final LiveBalances balances;
    private final RowMaker maker;
    private final Sink sink;
    private final Long2ObjectHashMap<ExecutionBody> orders = new Long2ObjectHashMap<>();
    private long freeBytes;
    // Whether the present event has asked for something that is not here.
    private boolean hasMissed;

    /** Takes the rows. */
    interface Sink
    {
        /** Whether it needs a row that reports to a participant. Otherwise it has only taken note of the event. */
        boolean needsReport(int participantId, long eventSeq);

        /** A hole has the right ids and the right report. All else in it may be wrong. */
        void onRow(Row row, boolean isHole);
    }

    /** Reads one commit of the records. Two thirds of its bytes are for orders, and the rest for balances. */
    LiveState(final Records records, final RecordsReader reader, final long bytesMax, final Sink sink)
    {
        this.sink = sink;
        freeBytes = bytesMax * 2 / 3;
        balances = new LiveBalances(reader.sql, records.coverage().participants(), bytesMax / 3);
        maker = new RowMaker(reader.catalog, balances, this, records.keepsReportsOnly());
        from = maker.resume(reader.sql);
        readOrders(reader.store);
    }

    private void readOrders(final RowStore store)
    {
        List<Row> page = store.openBehind(0, PAGE_ROWS);
        while (!page.isEmpty())
        {
            page.forEach(this::follow);
            page = store.openBehind(page.getLast().orderId(), PAGE_ROWS);
        }
        final long youngId = store.youngId();
        if (0 != youngId)
        {
            store.blocks.scanAll(youngId - 1, Blocks.ANY, this::follow);
        }
    }

    private boolean follow(final Row row)
    {
        if (row.orderId() > 0)
        {
            keep(row.orderId(), row.leavesOpen() ? ExecutionBody.withoutReports(row.body()) : null);
        }
        return true;
    }

    /** Null forgets the order. */
    private void keep(final long orderId, final ExecutionBody newest)
    {
        final boolean isKept = null != newest && (bytesOf(newest) <= freeBytes || orders.containsKey(orderId));
        final ExecutionBody before = isKept ? orders.put(orderId, newest) : orders.remove(orderId);
        freeBytes += bytesOf(before) - (isKept ? bytesOf(newest) : 0);
    }

    private static int bytesOf(final ExecutionBody order)
    {
        return null == order ? 0 : BYTES_PER_ORDER + order.terms().length + order.origin().length;
    }

    long eventSeq()
    {
        return maker.eventSeq();
    }

    /** As {@link RowMaker#settledSeq()}. */
    long settledSeq()
    {
        return maker.settledSeq();
    }

    /** Takes the event behind {@link #eventSeq()}. */
    void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        hasMissed = false;
        maker.onEvent(templateId, buffer, offset, length);
    }

    @Override
    public ExecutionBody ofOpen(final long orderId)
    {
        final ExecutionBody known = orders.get(orderId);
        hasMissed |= null == known;
        return known;
    }

    @Override
    public ExecutionBody ofAny(final int participantId, final long orderId)
    {
        hasMissed = true;
        return null;
    }

    @Override
    public ExecutionBody ofTrade(final int participantId, final long orderId, final long matchId)
    {
        hasMissed = true;
        return null;
    }

    @Override
    public void addReport(final long id, final int participantId, final long orderId, final ExecutionBody body)
    {
        if (orderId > 0)
        {
            keep(orderId, !hasMissed && body.reportsOpen() ? body.withoutReports() : null);
        }
        if (sink.needsReport(participantId, maker.eventSeq()))
        {
            add(new Row(id, participantId, maker.rowNs(), orderId, body.bytes()));
        }
    }

    @Override
    public void add(final Row row)
    {
        final boolean hasBalance = row.matchId() > 0 || row.isMovement() && !row.isPayment();
        sink.onRow(row, hasMissed || hasBalance && balances.isLeftOut(row.accountId()));
    }
}

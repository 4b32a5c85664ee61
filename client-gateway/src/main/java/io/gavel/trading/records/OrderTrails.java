package io.gavel.trading.records;

import io.gavel.schema.ExecType;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * All rows of some orders, for the dialects whose answers depend on an order's whole past. A <i>trail</i> has the rows
 * of an order and of its exit. It is kept whole or not at all, and only for participants who have asked for trails
 * before the order began. One thread adds to them, and any thread may read.
 */
final class OrderTrails
{
    private static final int BYTES_PER_TRAIL = 160;
    private static final int BYTES_PER_ROW = 64;
    private static final int ENDED_MAX = 4_096;

    private final ParticipantFilter served = new ParticipantFilter();
    // Both by the id of the first order, oldest first.
    private final SequencedMap<Long, Trail> open = new LinkedHashMap<>();
    private final SequencedMap<Long, Trail> ended = new LinkedHashMap<>();
    private final Map<Long, Trail> byExit = new HashMap<>();
    private final long bytesMax;
    private long bytes;

    private static final class Trail
    {
        private final long orderId;
        private final List<Row> rows = new ArrayList<>(2);
        private long exitId;
        private long bytes;

        Trail(final long orderId)
        {
            this.orderId = orderId;
        }
    }

    OrderTrails(final long bytesMax)
    {
        this.bytesMax = bytesMax;
    }

    void serve(final int participantId)
    {
        served.add(participantId);
    }

    synchronized void clear()
    {
        open.clear();
        ended.clear();
        byExit.clear();
        bytes = 0;
    }

    void onRow(final Row row, final boolean isHole)
    {
        if (0 != row.orderId() && served.mayHave(row.participantId()))
        {
            add(row, isHole);
        }
    }

    private synchronized void add(final Row row, final boolean isHole)
    {
        final Trail trail = trailOf(row);
        if (null == trail)
        {
            return;
        }
        if (isHole)
        {
            remove(trail);
            return;
        }
        final long more = BYTES_PER_ROW + row.body().length + (trail.rows.isEmpty() ? BYTES_PER_TRAIL : 0);
        trail.rows.add(row);
        trail.bytes += more;
        bytes += more;
        (row.leavesOpen() ? ended : open).remove(trail.orderId);
        (row.leavesOpen() ? open : ended).putLast(trail.orderId, trail);
        while (ended.size() > ENDED_MAX || bytes > bytesMax)
        {
            remove((ended.isEmpty() ? open : ended).firstEntry().getValue());
        }
    }

    /** The trail that a row goes on or begins; else null. */
    private Trail trailOf(final Row row)
    {
        if (!row.is(ExecType.NEW) && !row.is(ExecType.REJECTED))
        {
            return byExit.getOrDefault(row.orderId(), find(row.orderId()));
        }
        final ExecutionBody body = ExecutionBody.of(row.body());
        final long entryId = Origins.entryId(ExecutionBody.decode(body.report()), body.terms());
        if (entryId <= 0)
        {
            return row.orderId() > 0 ? new Trail(row.orderId()) : null;
        }
        final Trail ofEntry = find(entryId);
        if (null != ofEntry)
        {
            byExit.remove(ofEntry.exitId);
            ofEntry.exitId = row.orderId();
            byExit.put(row.orderId(), ofEntry);
        }
        return ofEntry;
    }

    private Trail find(final long orderId)
    {
        final Trail trail = open.get(orderId);
        return null != trail ? trail : ended.get(orderId);
    }

    private void remove(final Trail trail)
    {
        open.remove(trail.orderId);
        ended.remove(trail.orderId);
        byExit.remove(trail.exitId);
        bytes -= trail.bytes;
    }

    /** The trail of a participant's order up to an event; empty where it is not kept. */
    synchronized List<Row> rows(final int participantId, final long orderId, final long toSeq)
    {
        final Trail trail = find(orderId);
        return null == trail ? List.of() :
            trail.rows.stream().filter(row -> participantId == row.participantId() && row.eventSeq() <= toSeq).toList();
    }
}

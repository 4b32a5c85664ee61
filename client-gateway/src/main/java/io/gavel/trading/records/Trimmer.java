package io.gavel.trading.records;

import io.gavel.gateway.projection.Retention;
import io.gavel.trading.records.Blocks.Batches;
import io.gavel.trading.records.Blocks.Block;
import io.gavel.trading.records.Blocks.Span;
import org.agrona.collections.LongHashSet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Deletes what the records keep no longer, a little in each commit. For the thread that commits. */
final class Trimmer
{
    // Requests are sent again for minutes, and get their first answer from here. So these rows stay, whatever the size.
    private static final long KEPT_NS_MIN = TimeUnit.MINUTES.toNanos(5);
    // A step reads whole batches, so it waits until there is something to gain.
    private static final long STEP_NS = TimeUnit.SECONDS.toNanos(2);
    private static final int FORGOTTEN_MIN = 1_000;
    // About what a row takes in a full block.
    private static final int ROW_BYTES = 50;

    private final RowStore store;
    private final Retention limits;
    // Rows up to this one were looked at, whether they are too old. The next one is of that time, or later.
    private long lookedAtId;
    private long nextNs;
    // Rows that it may look at now: about twice as many as came, so that no commit takes long.
    private long dueRows;

    /** The days of the limits count from an order's end. */
    Trimmer(final RowStore store, final Retention limits)
    {
        this.store = store;
        this.limits = limits;
    }

    /** Looks at all rows again. */
    void reset()
    {
        lookedAtId = 0;
        nextNs = 0;
    }

    /** Follows a transaction that has added so many rows, up to a log time. */
    void trim(final int addedRows, final long newestNs)
    {
        dueRows = Math.min(dueRows + FORGOTTEN_MIN + 2L * addedRows, 4L * RowStore.ROWS_MAX);
        while (dueRows > 0)
        {
            final long excessBytes =
                0 == limits.bytes() ? 0 : store.sql.number("SELECT stored_bytes FROM record_state") - limits.bytes();
            final long keptNs = excessBytes > 0 ? KEPT_NS_MIN : TimeUnit.DAYS.toNanos(limits.days());
            if (0 == keptNs || newestNs - keptNs - STEP_NS <= nextNs)
            {
                return;
            }
            forget(newestNs - keptNs, excessBytes > 0 ? FORGOTTEN_MIN + excessBytes / ROW_BYTES : dueRows, newestNs);
        }
    }

    /** Looks at the next rows of before a time. An order goes as a whole, with the row that ends it. */
    private void forget(final long oldestNs, final long rowsMax, final long newestNs)
    {
        final Batches next = store.blocks.batches(lookedAtId, Blocks.ANY);
        final List<Row> rows =
            null == next ? List.of() : next.rows().stream().filter(row -> row.id() > lookedAtId).toList();
        final List<Row> old = rows.stream().takeWhile(row -> row.timeNs() < oldestNs).limit(rowsMax).toList();
        dueRows -= 1 + rows.size();
        nextNs = null == next ? newestNs : rows.get(Math.min(old.size(), rows.size() - 1)).timeNs();
        if (old.isEmpty())
        {
            return;
        }
        final Row last = old.get(old.size() - 1);
        final LongHashSet ended = new LongHashSet();
        final Map<Integer, List<Row>> begunBefore = new HashMap<>();
        for (final Row row : old)
        {
            if (!row.leavesOpen() && ended.add(row.orderId()) && 0 != row.firstId() && row.firstId() <= lookedAtId)
            {
                begunBefore.computeIfAbsent(row.participantId(), id -> new ArrayList<>()).add(row);
            }
        }
        final Map<Long, Block> blocks = new LinkedHashMap<>();
        next.blocks().forEach(block -> blocks.put(block.id(), block));
        begunBefore.forEach((participantId, ends) -> addEarlierBlocks(participantId, ends, ended, blocks));
        store.index.onChanged(store.blocks.filter(List.copyOf(blocks.values()),
            row -> row.id() > last.id() || !ended.contains(row.orderId())), last.id());
        Tables.completeFrom(store.sql, last.timeNs() + 1);
        Tables.forgetUpTo(store.sql, last.eventSeq());
        store.sql.update("DELETE FROM record_keys WHERE event_seq <= ?", last.eventSeq());
        lookedAtId = last.id();
    }

    private void addEarlierBlocks(
        final int participantId, final List<Row> ends, final LongHashSet ended, final Map<Long, Block> blocks)
    {
        final long[] seenId = {0};
        store.index.scan(participantId,
            ends.stream().map(row -> OrderIndex.ofOrder(row.ofOrderId())).collect(Collectors.toSet()),
            new Span(ends.stream().mapToLong(Row::firstId).min().orElseThrow(), lookedAtId, true), row ->
            {
                if (row.id() > seenId[0] && ended.contains(row.orderId()))
                {
                    final Block block = store.blocks.at(participantId, row.id());
                    blocks.put(block.id(), block);
                    seenId[0] = block.lastId();
                }
                return true;
            });
    }
}

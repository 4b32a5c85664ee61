package io.gavel.trading.records;

import io.gavel.database.Sql;
import io.gavel.trading.records.Blocks.Block;
import io.gavel.trading.records.Blocks.Choice;
import io.gavel.trading.records.Blocks.Span;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.LongArrayList;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds the {@link Blocks} that have an order's rows. An index of the database would cost a written page for nearly
 * every order. So each 32 blocks of a participant get a <i>run</i> of hashes, and each 32 of those runs are replaced by
 * one. A run covers all that lies behind his run before it. The blocks behind his last run are simply read.
 *
 * <p>A <i>key</i> is the hash of an order's id, of a client's id or of a bracket's entry. Its low bits choose a part of
 * a run. A part has entries of eight bytes: the key's top 16 bits, and the id of a row. For one thread.
 */
final class OrderIndex
{
    private static final int FAN_IN = 32;
    private static final int PART_ENTRIES = 400;
    private static final int RECENT_CELLS_MAX = 4 << 20;
    private static final int PARTICIPANTS_MAX = 131_072;
    private static final long ID_MASK = -1L >>> Short.SIZE;
    private static final String RUNS =
        "SELECT last_id, level, parts FROM record_index WHERE participant_id = ? AND part = 0 AND ";

    private final Sql sql;
    private final Blocks blocks;
    // Of each participant who was written for: his blocks behind his last run.
    private final Int2IntHashMap unindexed = new Int2IntHashMap(-1);

    // So that a busy participant's runs are written without reading his blocks again, which would hold up a commit.
    private final Int2ObjectHashMap<Keys> recent = new Int2ObjectHashMap<>();
    private int recentCells;
    int recentCellsMax = RECENT_CELLS_MAX;

    /** The keys of all of a participant's rows behind an id, each followed by its row's id. */
    private static final class Keys
    {
        private final LongArrayList keysAndIds = new LongArrayList(16, Long.MIN_VALUE);
        private final long afterId;
        private long lastId;

        Keys(final long afterId)
        {
            this.afterId = afterId;
        }
    }

    private record Run(long lastId, int level, int parts)
    {
    }

    OrderIndex(final Sql sql, final Blocks blocks)
    {
        this.sql = sql;
        this.blocks = blocks;
    }

    // These hashes are stored, and never change. This one is the last step of SplitMix64.
    static long ofOrder(final long orderId)
    {
        long hash = (orderId ^ orderId >>> 30) * 0xBF58476D1CE4E5B9L;
        hash = (hash ^ hash >>> 27) * 0x94D049BB133111EBL;
        return hash ^ hash >>> 31;
    }

    static long ofParent(final long parentOrderId)
    {
        return ofOrder(ofOrder(parentOrderId));
    }

    static long ofClient(final String clOrdId)
    {
        final byte[] text = clOrdId.getBytes(StandardCharsets.ISO_8859_1);
        return ofClient(text, 0, text.length);
    }

    /** By FNV-1a. */
    static long ofClient(final byte[] text, final int offset, final int length)
    {
        long hash = 0xCBF29CE484222325L;
        for (int i = offset; i < offset + length; i++)
        {
            hash = (hash ^ text[i] & 0xFF) * 0x100000001B3L;
        }
        return ofOrder(hash);
    }

    /**
     * Gives a visitor a participant's rows that have one of some keys, and others beside them, until it says false.
     *
     * @param keys the visitor may take out those that it needs no more.
     */
    void scan(final int participantId, final Set<Long> keys, final Span span, final Predicate<Row> wantsMore)
    {
        final long indexedId = endBefore(participantId, Long.MAX_VALUE);
        final Span tail = span.within(indexedId + 1, Long.MAX_VALUE);
        if (span.isOldestFirst())
        {
            if (scanRuns(participantId, keys, span.within(0, indexedId), wantsMore))
            {
                blocks.scan(participantId, tail, Choice.ALL, wantsMore);
            }
        }
        else if (blocks.scan(participantId, tail, Choice.ALL, wantsMore))
        {
            scanRuns(participantId, keys, span.within(0, indexedId), wantsMore);
        }
    }

    private boolean scanRuns(
        final int participantId, final Set<Long> keys, final Span span, final Predicate<Row> wantsMore)
    {
        if (0 == span.toId() || span.fromId() > span.toId())
        {
            return true;
        }
        Span rest = new Span(span.fromId(), covering(participantId, span.toId()).lastId, span.isOldestFirst());
        while (true)
        {
            final List<Run> runs = runs("last_id >= ? AND last_id <= ? ORDER BY last_id" +
                (span.isOldestFirst() ? "" : " DESC") + " LIMIT " + FAN_IN, participantId, rest.fromId(), rest.toId());
            if (!runs.stream().allMatch(run -> visit(participantId, find(participantId, run, keys), span, wantsMore)))
            {
                return false;
            }
            if (runs.size() < FAN_IN)
            {
                return true;
            }
            final long lastId = runs.get(FAN_IN - 1).lastId;
            rest = span.isOldestFirst() ? rest.within(lastId + 1, Long.MAX_VALUE) : rest.within(0, lastId - 1);
        }
    }

    private NavigableSet<Long> find(final int participantId, final Run run, final Set<Long> keys)
    {
        final NavigableSet<Long> ids = new TreeSet<>();
        keys.stream().collect(Collectors.groupingBy(key -> (int)(key & run.parts - 1))).forEach((part, wanted) ->
        {
            final ByteBuffer entries = ByteBuffer.wrap(sql.first(row -> row.getBytes(1), "SELECT entries FROM " +
                "record_index WHERE participant_id = ? AND part = ? AND last_id = ?", participantId, part, run.lastId)
                .orElse(ExecutionBody.EMPTY));
            final Set<Long> tops = wanted.stream().map(key -> key & ~ID_MASK).collect(Collectors.toSet());
            while (entries.hasRemaining())
            {
                final long entry = entries.getLong();
                if (tops.contains(entry & ~ID_MASK))
                {
                    ids.add(entry & ID_MASK);
                }
            }
        });
        return ids;
    }

    // An entry's row may be deleted by now, and a block may reach into another run.
    private boolean visit(
        final int participantId, final NavigableSet<Long> ids, final Span span, final Predicate<Row> wantsMore)
    {
        Block visited = null;
        for (final long id : span.isOldestFirst() ? ids : ids.descendingSet())
        {
            if (null == visited || id < visited.id() || id > visited.lastId())
            {
                final Block block = blocks.at(participantId, id);
                if (null != block && block.id() <= id)
                {
                    visited = block;
                    if (!blocks.visit(block, span.within(ids.first(), ids.last()), wantsMore))
                    {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    /** Writes the runs that are due after new blocks. */
    void onAppended(final List<Block> appended, final List<Row> rows)
    {
        if (unindexed.size() > PARTICIPANTS_MAX)
        {
            unindexed.clear();
            forgetRecent();
        }
        remember(rows);
        final Map<Integer, Integer> counts = new HashMap<>();
        appended.forEach(block -> counts.merge(block.participantId(), 1, Integer::sum));
        counts.forEach((participantId, count) ->
        {
            final int known = unindexed.get((int)participantId);
            final int now = known >= 0 ? known + count : (int)sql.number("SELECT COUNT(*) FROM record_blocks WHERE " +
                "participant_id = ? AND last_id > ?", participantId, endBefore(participantId, Long.MAX_VALUE));
            unindexed.put((int)participantId, now < FAN_IN ? now : 0);
            if (now >= FAN_IN)
            {
                final List<Run> small = runs("1 = 1 ORDER BY last_id DESC LIMIT " + (FAN_IN - 1), participantId)
                    .stream().takeWhile(run -> 1 == run.level).toList();
                final Keys own = recent.get((int)participantId);
                // Where memory is short, a busy participant's keys make a large run early, and are then let go.
                final boolean isLarge = FAN_IN - 1 == small.size() || null != own &&
                    recentCells > recentCellsMax / 2 && own.keysAndIds.size() > recentCellsMax / FAN_IN / 2;
                if (isLarge)
                {
                    small.forEach(run -> delete(participantId, run));
                }
                write(participantId, Long.MAX_VALUE, isLarge ? 2 : 1);
            }
        });
    }

    private void remember(final List<Row> rows)
    {
        if (recentCells > recentCellsMax)
        {
            forgetRecent();
        }
        for (final Row row : rows)
        {
            final Keys own = recent.get(row.participantId());
            if (null != own)
            {
                recentCells -= own.keysAndIds.size();
                addKeys(row, own.keysAndIds);
                recentCells += own.keysAndIds.size();
                own.lastId = row.id();
            }
        }
    }

    private void forgetRecent()
    {
        recent.clear();
        recentCells = 0;
    }

    private void forgetRecent(final int participantId)
    {
        final Keys own = recent.remove(participantId);
        recentCells -= null == own ? 0 : own.keysAndIds.size();
    }

    /** Writes the runs anew that cover added or deleted rows, and end by an id. */
    void onChanged(final Collection<Row> changed, final long toId)
    {
        final Map<Integer, NavigableSet<Long>> ids = changed.stream().collect(Collectors.groupingBy(
            Row::participantId, Collectors.mapping(Row::id, Collectors.toCollection(TreeSet::new))));
        ids.forEach((participantId, own) ->
        {
            if (recent.containsKey((int)participantId) && own.last() > recent.get((int)participantId).afterId)
            {
                forgetRecent(participantId);
            }
            Run run = covering(participantId, own.first());
            while (null != run && run.lastId <= toId)
            {
                delete(participantId, run);
                write(participantId, run.lastId, run.level);
                final Long nextId = own.higher(run.lastId);
                run = null == nextId ? null : covering(participantId, nextId);
            }
        });
    }

    /** Deletes a participant's runs that cover rows behind an id. */
    void cut(final int participantId, final long keptId)
    {
        runs("last_id > ?", participantId, keptId).forEach(run -> delete(participantId, run));
        unindexed.remove(participantId);
        forgetRecent();
    }

    /** Covers the rows behind the run before an id, up to that id. */
    private void write(final int participantId, final long toId, final int level)
    {
        final long afterId = endBefore(participantId, toId);
        final boolean isNewest = Long.MAX_VALUE == toId;
        final Keys known = isNewest ? recent.get(participantId) : null;
        final Keys keys = null != known && known.afterId <= afterId ? known : read(participantId, afterId, toId);
        if (keys.lastId <= afterId)
        {
            return;
        }
        if (isNewest && (keys != known || level > 1))
        {
            forgetRecent(participantId);
            recent.put(participantId, level > 1 ? new Keys(keys.lastId) : keys);
            recentCells += level > 1 ? 0 : keys.keysAndIds.size();
        }
        final List<byte[]> parts = parts(keys.keysAndIds, afterId);
        sql.updateEach("INSERT INTO record_index (participant_id, part, last_id, level, parts, entries) " +
            "VALUES (?, ?, ?, ?, ?, ?)", IntStream.range(0, parts.size()).boxed().toList(),
            part -> new Object[]{participantId, part, keys.lastId, level, parts.size(), parts.get(part)});
        Tables.addBytes(sql, parts.stream().mapToLong(part -> Tables.ROW_BYTES + part.length).sum());
    }

    private Keys read(final int participantId, final long afterId, final long toId)
    {
        final Keys keys = new Keys(afterId);
        blocks.scan(participantId, new Span(afterId + 1, toId, true), Choice.ALL, row ->
        {
            addKeys(row, keys.keysAndIds);
            keys.lastId = row.id();
            return true;
        });
        return keys;
    }

    private static void addKeys(final Row row, final LongArrayList keysAndIds)
    {
        if (0 == row.firstId())
        {
            return;
        }
        final int idOffset = row.newClOrdIdOffset();
        final long parentId = row.parentId();
        keysAndIds.addLong(ofOrder(row.ofOrderId()));
        keysAndIds.addLong(row.id());
        if (0 != idOffset)
        {
            keysAndIds.addLong(ofClient(row.body(), idOffset + 1, row.body()[idOffset]));
            keysAndIds.addLong(row.id());
        }
        if (parentId > 0)
        {
            keysAndIds.addLong(ofParent(parentId));
            keysAndIds.addLong(row.id());
        }
    }

    private static List<byte[]> parts(final LongArrayList keysAndIds, final long afterId)
    {
        int from = keysAndIds.size();
        while (from > 0 && keysAndIds.getLong(from - 1) > afterId)
        {
            from -= 2;
        }
        final int count = Integer.highestOneBit((keysAndIds.size() - from) / PART_ENTRIES | 1);
        final int[] sizes = new int[count];
        for (int i = from; i < keysAndIds.size(); i += 2)
        {
            sizes[(int)keysAndIds.getLong(i) & count - 1] += Long.BYTES;
        }
        final List<ByteBuffer> parts = new ArrayList<>();
        IntStream.of(sizes).forEach(size -> parts.add(ByteBuffer.allocate(size)));
        for (int i = from; i < keysAndIds.size(); i += 2)
        {
            final long key = keysAndIds.getLong(i);
            parts.get((int)key & count - 1).putLong(key & ~ID_MASK | keysAndIds.getLong(i + 1));
        }
        return parts.stream().map(ByteBuffer::array).toList();
    }

    private void delete(final int participantId, final Run run)
    {
        final String parts = " FROM record_index WHERE participant_id = ? AND last_id = ?";
        Tables.addBytes(sql,
            -sql.number("SELECT SUM(" + Tables.ROW_BYTES + " + LENGTH(entries))" + parts, participantId, run.lastId));
        sql.update("DELETE" + parts, participantId, run.lastId);
    }

    /** Where a participant's last run before an id ends; 0 for none. */
    private long endBefore(final int participantId, final long id)
    {
        return runs("last_id < ? ORDER BY last_id DESC LIMIT 1", participantId, id).stream().mapToLong(Run::lastId)
            .findFirst().orElse(0);
    }

    private Run covering(final int participantId, final long id)
    {
        return runs("last_id >= ? ORDER BY last_id LIMIT 1", participantId, id).stream().findFirst().orElse(null);
    }

    private List<Run> runs(final String condition, final Object... values)
    {
        return sql.list(row -> new Run(row.getLong(1), row.getInt(2), row.getInt(3)), RUNS + condition, values);
    }
}

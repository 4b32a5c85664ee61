package io.gavel.trading.records;

import io.gavel.database.Sql;
import org.agrona.collections.Int2ObjectHashMap;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * The rows, in blocks of one participant each. A <i>batch</i> is the blocks that were written together. Batches follow
 * each other by the ids of their rows, and so do the blocks of one participant. For one thread.
 */
final class Blocks
{
    // Conditions on blocks. A query has to repeat the condition of a partial index to use it.
    static final String ANY = "1 = 1";
    static final String HAS_TRADE = "last_match_id > 0";
    static final String IS_RARE = "kinds > 0";
    static final String HAS_MOVEMENT = IS_RARE + " AND (kinds & 1) > 0";
    static final String HAS_REVERSAL = IS_RARE + " AND (kinds & 2) > 0";
    static final String HAS_KEY_CHANGE = IS_RARE + " AND (kinds & 4) > 0";

    private static final String SELECT = "SELECT id, last_id, participant_id, body FROM record_blocks WHERE ";
    private static final int ACTIVE_BLOCKS = 1_024;
    private static final int ROWS_MAX = 256;
    private static final int FIRST_PAGE_BLOCKS = 2;
    private static final int PAGE_BLOCKS_MAX = 128;

    private final Sql sql;
    private final PackedRows packing = new PackedRows();

    /** Its id is that of its first row. */
    record Block(long id, long lastId, int participantId, byte[] body)
    {
    }

    /** Ids of rows, both ends included, and the end at which to begin. */
    record Span(long fromId, long toId, boolean isOldestFirst)
    {
        static final Span NEWEST_FIRST = new Span(0, Long.MAX_VALUE, false);

        static Span from(final long fromId)
        {
            return new Span(fromId, Long.MAX_VALUE, true);
        }

        Span within(final long leastId, final long mostId)
        {
            return new Span(Math.max(fromId, leastId), Math.min(toId, mostId), isOldestFirst);
        }
    }

    /** Which blocks to read: a condition, and the values of its parameters. */
    record Choice(String condition, Object... values)
    {
        static final Choice ALL = new Choice(ANY);
    }

    /** Everybody's rows of some whole batches, oldest first. The last of them ends with an id. */
    record Batches(List<Block> blocks, List<Row> rows, long lastId)
    {
    }

    Blocks(final Sql sql)
    {
        this.sql = sql;
    }

    /** The bit by which a block's columns say that it may have rows of an instrument or an account. */
    static long bit(final long id)
    {
        return 1L << id;
    }

    /** Gives a participant's rows to a visitor until that says false, and then says false itself. */
    boolean scan(final int participantId, final Span span, final Choice choice, final Predicate<Row> wantsMore)
    {
        final String query = SELECT + choice.condition + " AND participant_id = ? AND last_id >= ? AND last_id <= ? " +
            (span.isOldestFirst ? "ORDER BY last_id LIMIT ?" : "ORDER BY last_id DESC LIMIT ?");
        Span rest = new Span(span.fromId, endOfBlock(participantId, span.toId), span.isOldestFirst);
        for (int limit = FIRST_PAGE_BLOCKS; ; limit = Math.min(4 * limit, PAGE_BLOCKS_MAX))
        {
            final List<Object> values = new ArrayList<>(List.of(choice.values));
            values.addAll(List.of(participantId, rest.fromId, rest.toId, limit));
            final List<Block> page = list(query, values.toArray());
            if (!page.stream().allMatch(block -> visit(block, span, wantsMore)))
            {
                return false;
            }
            if (page.size() < limit)
            {
                return true;
            }
            final long lastId = page.get(limit - 1).lastId;
            rest = span.isOldestFirst ? rest.within(lastId + 1, Long.MAX_VALUE) : rest.within(0, lastId - 1);
        }
    }

    private long endOfBlock(final int participantId, final long id)
    {
        return Long.MAX_VALUE == id ? id : sql.first(row -> row.getLong(1), "SELECT last_id FROM record_blocks " +
            "WHERE participant_id = ? AND last_id >= ? ORDER BY last_id LIMIT 1", participantId, id).orElse(id);
    }

    /** A participant's block that has a row, or else his next one; null for none. */
    Block at(final int participantId, final long id)
    {
        return list(SELECT + "participant_id = ? AND last_id >= ? ORDER BY last_id LIMIT 1", participantId, id)
            .stream().findFirst().orElse(null);
    }

    boolean visit(final Block block, final Span span, final Predicate<Row> wantsMore)
    {
        final List<Row> rows = rows(block);
        for (int i = 0; i < rows.size(); i++)
        {
            final Row row = rows.get(span.isOldestFirst ? i : rows.size() - 1 - i);
            if (row.id() >= span.fromId && row.id() <= span.toId && !wantsMore.test(row))
            {
                return false;
            }
        }
        return true;
    }

    List<Row> rows(final Block block)
    {
        return packing.unpack(block.participantId, block.body);
    }

    /** Gives everybody's rows behind an id to a visitor, oldest first, until that says false. */
    void scanAll(final long afterId, final String condition, final Predicate<Row> wantsMore)
    {
        Batches next = batches(afterId, condition);
        while (null != next && next.rows.stream().allMatch(row -> row.id() <= afterId || wantsMore.test(row)))
        {
            next = batches(next.lastId, condition);
        }
    }

    /** Of the next batches, the blocks that meet a condition and have rows behind an id; null where there are none. */
    Batches batches(final long afterId, final String condition)
    {
        final long beginId = batchEndBefore(afterId + 1);
        final String behind = condition + " AND id > ? AND last_id > ?";
        final long someId = sql.number("SELECT MAX(id) FROM (SELECT id FROM record_blocks WHERE " + behind +
            " ORDER BY id LIMIT " + PAGE_BLOCKS_MAX / 4 + ") AS next", beginId, afterId);
        if (0 == someId)
        {
            return null;
        }
        final long lastId = batchEndFrom(someId);
        final List<Block> blocks = list(SELECT + behind + " AND id <= ?", beginId, afterId, lastId);
        final List<Row> rows = new ArrayList<>();
        blocks.forEach(block -> rows.addAll(rows(block)));
        rows.sort(Comparator.comparingLong(Row::id));
        return new Batches(blocks, rows, lastId);
    }

    /** The ids between which all rows of a time lie: log time, the end exclusive. */
    Span during(final long beginNs, final long endNs, final boolean isOldestFirst)
    {
        final long lateNs = beginNs <= 0 && Long.MAX_VALUE == endNs ? 0 : Lateness.ns(sql);
        return new Span(beginNs <= 0 ? 0 : sql.number("SELECT last_id + 1 FROM record_batches WHERE last_ns < ? " +
            "ORDER BY last_ns DESC, last_id DESC LIMIT 1", beginNs - lateNs),
            endNs >= Long.MAX_VALUE - lateNs ? Long.MAX_VALUE : sql.first(row -> row.getLong(1), "SELECT last_id " +
            "FROM record_batches " +
            "WHERE last_ns >= ? ORDER BY last_ns, last_id LIMIT 1", endNs + lateNs).orElse(Long.MAX_VALUE),
            isOldestFirst);
    }

    /** Everybody's newest blocks that begin between two ids, the end exclusive. */
    List<Block> newest(final long fromId, final long toId, final int limit)
    {
        return list(SELECT + "id >= ? AND id < ? ORDER BY id DESC LIMIT ?", fromId, toId, limit);
    }

    /** The id up to which about a thousand more blocks reach, in whole batches; 0 where none follows. */
    long pageEnd(final long afterId)
    {
        final long someId = sql.number("SELECT MAX(id) FROM (SELECT id FROM record_blocks WHERE id > ? AND " +
            "last_id > ? ORDER BY id LIMIT " + ACTIVE_BLOCKS + ") AS next", batchEndBefore(afterId + 1), afterId);
        return 0 == someId ? 0 : batchEndFrom(someId);
    }

    /** Whose blocks meet a condition, and reach between two ids. The first id is left out. */
    List<Integer> owners(final long afterId, final long toId, final String condition)
    {
        return sql.list(row -> row.getInt(1), "SELECT participant_id FROM record_blocks WHERE " + condition +
            " AND id > ? AND id <= ? AND last_id > ?", batchEndBefore(afterId + 1), toId, afterId)
            .stream().distinct().toList();
    }

    long lastId()
    {
        return batchEndBefore(Long.MAX_VALUE);
    }

    /** Writes rows as one batch that ends with an id, and gives its blocks. */
    List<Block> write(final List<Row> rows, final long lastId, final long lastNs)
    {
        final Int2ObjectHashMap<List<Row>> unfilled = new Int2ObjectHashMap<>();
        final List<List<Row>> parts = new ArrayList<>();
        for (final Row row : rows)
        {
            List<Row> own = unfilled.get(row.participantId());
            if (null == own || ROWS_MAX == own.size())
            {
                own = new ArrayList<>();
                unfilled.put(row.participantId(), own);
                parts.add(own);
            }
            own.add(row);
        }
        sql.update("INSERT INTO record_batches (last_id, last_ns) VALUES (?, ?)", lastId, lastNs);
        return insert(parts);
    }

    /** Keeps only some rows of blocks, and gives one deleted row of each block. A batch goes with its last block. */
    List<Row> filter(final List<Block> blocks, final Predicate<Row> stays)
    {
        final List<Block> changed = new ArrayList<>();
        final List<Row> deleted = new ArrayList<>();
        final List<List<Row>> left = new ArrayList<>();
        for (final Block block : blocks)
        {
            final List<Row> rows = rows(block);
            rows.stream().filter(stays.negate()).findFirst().ifPresent(row ->
            {
                changed.add(block);
                deleted.add(row);
                left.add(rows.stream().filter(stays).toList());
            });
        }
        delete(changed);
        left.removeIf(List::isEmpty);
        insert(left);
        deleted.sort(Comparator.comparingLong(Row::id));
        long endId = 0;
        for (final Row row : deleted)
        {
            if (row.id() > endId)
            {
                endId = batchEndFrom(row.id());
                sql.update("DELETE FROM record_batches WHERE last_id = ? AND NOT EXISTS (SELECT 1 FROM record_blocks " +
                    "WHERE id > ? AND id <= ?)", endId, batchEndBefore(endId), endId);
            }
        }
        return deleted;
    }

    /** Where the last batch before an id ends; 0 for none. */
    long batchEndBefore(final long id)
    {
        return sql.number("SELECT MAX(last_id) FROM record_batches WHERE last_id < ?", id);
    }

    private long batchEndFrom(final long id)
    {
        return sql.number("SELECT MIN(last_id) FROM record_batches WHERE last_id >= ?", id);
    }

    void delete(final List<Block> blocks)
    {
        sql.updateEach("DELETE FROM record_blocks WHERE id = ?", blocks, block -> new Object[]{block.id});
        Tables.addBytes(sql, -bytes(blocks));
    }

    /** Makes one batch of those that end between two ids and the next one. */
    void joinBatches(final long fromId, final long toId)
    {
        sql.update("DELETE FROM record_batches WHERE last_id >= ? AND last_id <= ?", fromId, toId);
    }

    private List<Block> insert(final List<List<Row>> parts)
    {
        final List<Block> blocks = new ArrayList<>();
        sql.updateEach("INSERT INTO record_blocks (id, last_id, participant_id, kinds, last_match_id, instruments, " +
            "accounts, body) VALUES (?, ?, ?, ?, ?, ?, ?, ?)", parts, rows ->
            {
                final Row first = rows.get(0);
                blocks.add(
                    new Block(first.id(), rows.get(rows.size() - 1).id(), first.participantId(), packing.pack(rows)));
                return columns(blocks.get(blocks.size() - 1), rows);
            });
        Tables.addBytes(sql, bytes(blocks));
        return blocks;
    }

    private static Object[] columns(final Block block, final List<Row> rows)
    {
        int kinds = 0;
        long lastMatchId = 0;
        long instruments = 0;
        long accounts = 0;
        for (final Row row : rows)
        {
            kinds |= row.isMovement() ? 1 : row.isReversal() ? 2 : row.isKeyChange() ? 4 : 0;
            lastMatchId = Math.max(lastMatchId, row.matchId());
            instruments |= bit(row.instrumentId());
            accounts |= bit(row.accountId());
        }
        return new Object[]{
            block.id, block.lastId, block.participantId, kinds, lastMatchId, instruments, accounts, block.body};
    }

    private static long bytes(final List<Block> blocks)
    {
        return blocks.stream().mapToLong(block -> Tables.ROW_BYTES + block.body.length).sum();
    }

    private List<Block> list(final String query, final Object... values)
    {
        return sql.list(
            row -> new Block(row.getLong(1), row.getLong(2), row.getInt(3), row.getBytes(4)), query, values);
    }
}

package io.gavel.reporter.ledger;

import io.gavel.schema.Liquidity;
import io.gavel.trading.records.Statements;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Writes and finds the rows of the entries. Their ids count from 1 without holes. */
final class Entries
{
    /** A query has to repeat the condition of a partial index to use it. */
    static final String IS_RARE = "kind <> 'TRADE'";

    private static final String SELECT = "SELECT * FROM report_entries WHERE ";
    private static final String INSERT = "INSERT INTO report_entries VALUES (?" + ", ?".repeat(28) + ")";
    private static final int SEGMENT_ENTRIES = 32_768;
    private static final int PAGE_ENTRIES = 1_000;

    private final Statements sql;
    private final Runnable betweenPages;

    Entries(final Statements sql, final Runnable betweenPages)
    {
        this.sql = sql;
        this.betweenPages = betweenPages;
    }

    long nextId()
    {
        return sql.number("SELECT MAX(id) FROM report_entries") + 1;
    }

    void insert(final List<Entry> entries)
    {
        sql.updateEach(INSERT, entries, Entries::values);
    }

    /** From one id to before another, in pages that are read when they are reached. */
    Stream<List<Entry>> all(final long firstId, final long endId)
    {
        return LongStream.iterate(firstId, id -> id < endId, id -> id + PAGE_ENTRIES).mapToObj(id ->
        {
            betweenPages.run();
            return sql.list(
                Entries::read, SELECT + "id >= ? AND id < ? ORDER BY id", id, Math.min(endId, id + PAGE_ENTRIES));
        });
    }

    /** The same of some accounts, without the fees that they earn. */
    Stream<List<Entry>> of(final Collection<Long> accountIds, final long firstId, final long endId)
    {
        return LongStream.range(firstId / SEGMENT_ENTRIES, (endId - 1) / SEGMENT_ENTRIES + 1).mapToObj(segment ->
        {
            betweenPages.run();
            final Map<Long, Entry> found = new TreeMap<>();
            for (final long accountId : accountIds)
            {
                for (final String side : List.of("to", "from"))
                {
                    sql.list(Entries::read, SELECT + "segment = ? AND " + side + "_account_id = ? AND id >= ? AND " +
                        "id < ?", segment, accountId, firstId, endId).forEach(entry -> found.put(entry.id(), entry));
                }
            }
            return List.copyOf(found.values());
        });
    }

    /** All of a kind that is not TRADE. */
    void of(final Entry.Kind kind, final Consumer<Entry> consumer)
    {
        long afterId = 0;
        List<Entry> page;
        while (!(page = sql.list(Entries::read, SELECT + IS_RARE + " AND kind = ? AND id > ? ORDER BY id LIMIT ?",
            kind.name(), afterId, PAGE_ENTRIES)).isEmpty())
        {
            page.forEach(consumer);
            afterId = page.get(page.size() - 1).id();
            betweenPages.run();
        }
    }

    /** Those that hold and were made behind an event, newest first. */
    void behind(final long eventSeq, final Consumer<Entry> consumer)
    {
        for (long endId = nextId(); endId > 1; endId -= PAGE_ENTRIES)
        {
            for (final Entry entry :
                sql.list(Entries::read, SELECT + "id >= ? AND id < ? ORDER BY id DESC", endId - PAGE_ENTRIES, endId))
            {
                if (entry.holds() && entry.stamp().eventSeq() <= eventSeq)
                {
                    return;
                }
                if (entry.holds())
                {
                    consumer.accept(entry);
                }
            }
        }
    }

    private static Object[] values(final Entry entry)
    {
        final Entry.Stamp stamp = entry.stamp();
        final Entry.Terms terms = entry.terms();
        final Entry.Party to = entry.to();
        final Entry.Party from = entry.from();
        return new Object[]{
            entry.id(), stamp.dayId(), stamp.timeNs(), stamp.eventSeq(), stamp.epoch(), entry.kind().name(),
            terms.matchId(), terms.instrumentId(), terms.priceTicks(), terms.newShares(), terms.oldShares(),
            entry.base().assetId(), entry.base().minor(), entry.quote().assetId(), entry.quote().minor(),
            to.accountId(), to.orderId(), to.clOrdId().getBytes(UTF_8), liquidity(to), to.feeMinor(),
            from.accountId(), from.orderId(), from.clOrdId().getBytes(UTF_8), liquidity(from), from.feeMinor(),
            entry.feeAccountId(), entry.reversesId(), 0, entry.id() / SEGMENT_ENTRIES};
    }

    private static String liquidity(final Entry.Party party)
    {
        return null == party.liquidity() ? null : party.liquidity().name();
    }

    private static Entry read(final ResultSet row) throws SQLException
    {
        return new Entry(row.getLong(1), new Entry.Stamp(row.getInt(2), row.getLong(3), row.getLong(4), row.getInt(5)),
            Entry.Kind.valueOf(row.getString(6)),
            new Entry.Terms(row.getLong(7), row.getInt(8), row.getLong(9), row.getInt(10), row.getInt(11)),
            new Entry.Amount(row.getInt(12), row.getLong(13)), new Entry.Amount(row.getInt(14), row.getLong(15)),
            party(row, 16), party(row, 21), row.getLong(26), row.getLong(27), 1 == row.getInt(28));
    }

    private static Entry.Party party(final ResultSet row, final int first) throws SQLException
    {
        final byte[] clOrdId = row.getBytes(first + 2);
        final String liquidity = row.getString(first + 3);
        return new Entry.Party(row.getLong(first), row.getLong(first + 1),
            null == clOrdId ? "" : new String(clOrdId, UTF_8),
            null == liquidity ? null : Liquidity.valueOf(liquidity), row.getLong(first + 4));
    }
}

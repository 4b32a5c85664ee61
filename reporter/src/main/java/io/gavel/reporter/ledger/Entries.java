package io.gavel.reporter.ledger;

import io.gavel.database.Migration;
import io.gavel.database.Sql;
import io.gavel.schema.Liquidity;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Writes and finds the rows of the entries. Their ids count from 1 without holes. */
final class Entries
{
    /** A query has to repeat the condition of a partial index to use it. */
    static final String IS_RARE = "kind <> 'TRADE'";

    /** The kinds that reports seek in an account's whole past. A released step names them, so they never change. */
    static final List<Entry.Kind> SOUGHT = List.of(Entry.Kind.BUST, Entry.Kind.CORRECTION, Entry.Kind.TRANSFER,
        Entry.Kind.DEPOSIT_REVERSED, Entry.Kind.DEBT, Entry.Kind.DEBT_PAID);

    private static final String IS_SOUGHT =
        SOUGHT.stream().map(kind -> "kind = '" + kind + "'").collect(Collectors.joining(" OR "));
    private static final String IS_SPLIT = "kind = 'SPLIT' AND is_lost = 0 AND reverses_id = 0";

    /** The table has each account's segments before the end. An older build leaves the end where it is. */
    static final Migration INDEX_STEP = Migration.additive(
        "CREATE TABLE report_segments (account_id BIGINT, segment BIGINT, PRIMARY KEY (account_id, segment))",
        "CREATE TABLE report_segments_end (segment BIGINT NOT NULL)",
        "INSERT INTO report_segments_end VALUES (0)",
        "CREATE INDEX report_entries_sought_to ON report_entries (to_account_id, kind, id) WHERE " + IS_SOUGHT,
        "CREATE INDEX report_entries_sought_from ON report_entries (from_account_id, kind, id) WHERE " + IS_SOUGHT,
        "CREATE INDEX report_entries_splits ON report_entries (match_id, id) WHERE " + IS_SPLIT);

    private static final String SELECT = "SELECT * FROM report_entries WHERE ";
    private static final String OF_SIDE = SELECT + "segment = ? AND %s_account_id = ? AND id >= ? AND id < ?";
    private static final String OF_ACCOUNT = OF_SIDE.formatted("to") + " UNION ALL " + OF_SIDE.formatted("from");
    private static final String INSERT = "INSERT INTO report_entries VALUES (?" + ", ?".repeat(28) + ")";
    private static final int SEGMENT_ENTRIES = 32_768;
    // In report_segments, it marks a lost account whose rows have its new id. An older build leaves them the old one.
    private static final int RENUMBERED = -1;
    private static final int PAGE_ENTRIES = 1_000;

    private final Sql sql;
    private final Runnable betweenPages;
    // The first segment that is not in report_segments; -1 until it is read.
    private long endSegment = -1;

    Entries(final Sql sql, final Runnable betweenPages)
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
        // One at a time, so that no commit waits for the whole past of an older ledger.
        if (endSegment() < nextId() / SEGMENT_ENTRIES)
        {
            sql.update("INSERT INTO report_segments SELECT to_account_id, segment FROM report_entries " +
                "WHERE segment = ? UNION SELECT from_account_id, segment FROM report_entries WHERE segment = ?",
                endSegment, endSegment);
            sql.update("UPDATE report_segments_end SET segment = ?", ++endSegment);
        }
    }

    private long endSegment()
    {
        endSegment = endSegment < 0 ? sql.number("SELECT segment FROM report_segments_end") : endSegment;
        return endSegment;
    }

    /** Those from one to another in which some accounts may have entries. */
    private Set<Long> segments(final Collection<Long> accountIds, final long first, final long last)
    {
        final Set<Long> segments = new TreeSet<>();
        accountIds.forEach(accountId ->
        {
            final boolean isListed = accountId >= 0 || 1 == sql.number(
                "SELECT 1 FROM report_segments WHERE account_id = ? AND segment = ?", accountId, RENUMBERED);
            LongStream.rangeClosed(isListed ? Math.max(first, endSegment()) : first, last).forEach(segments::add);
            segments.addAll(sql.list(row -> row.getLong(1), "SELECT segment FROM report_segments " +
                "WHERE account_id = ? AND segment >= ? AND segment <= ?", accountId, first, last));
        });
        return segments;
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
        return segments(accountIds, firstId / SEGMENT_ENTRIES, (endId - 1) / SEGMENT_ENTRIES).stream().map(segment ->
        {
            betweenPages.run();
            final Map<Long, Entry> found = new TreeMap<>();
            for (final long accountId : accountIds)
            {
                sql.list(Entries::read, OF_ACCOUNT, segment, accountId, firstId, endId, segment, accountId, firstId,
                    endId).forEach(entry -> found.put(entry.id(), entry));
            }
            return List.copyOf(found.values());
        });
    }

    /** All of a kind that is not TRADE. */
    void of(final Entry.Kind kind, final Consumer<Entry> consumer)
    {
        where(IS_RARE + " AND kind = ?", kind.name(), consumer);
    }

    /** All of a {@link #SOUGHT} kind that have one of some accounts as a party, each once. */
    void of(final Entry.Kind kind, final Set<Long> accountIds, final Consumer<Entry> consumer)
    {
        for (final long accountId : accountIds)
        {
            where("kind = '" + kind + "' AND to_account_id = ?", accountId, consumer);
            where("kind = '" + kind + "' AND from_account_id = ?", accountId, entry ->
            {
                if (!accountIds.contains(entry.to().accountId()))
                {
                    consumer.accept(entry);
                }
            });
        }
    }

    /** The first entry of each split that holds. */
    void splits(final Consumer<Entry> consumer)
    {
        final String next = SELECT + IS_SPLIT + " AND match_id > ? ORDER BY match_id, id LIMIT 1";
        Optional<Entry> split = sql.first(Entries::read, next, Long.MIN_VALUE);
        while (split.isPresent())
        {
            consumer.accept(split.get());
            split = sql.first(Entries::read, next, split.get().terms().matchId());
        }
    }

    private void where(final String condition, final Object value, final Consumer<Entry> consumer)
    {
        long afterId = 0;
        List<Entry> page;
        while (!(page = sql.list(Entries::read, SELECT + condition + " AND id > ? ORDER BY id LIMIT ?",
            value, afterId, PAGE_ENTRIES)).isEmpty())
        {
            page.forEach(consumer);
            afterId = page.get(page.size() - 1).id();
            betweenPages.run();
        }
    }

    /** Gives accounts other ids in the entries from one on. */
    void renumber(final long firstId, final Map<Long, Long> newIds)
    {
        newIds.forEach((oldId, newId) ->
        {
            sql.update("UPDATE report_segments SET account_id = ? WHERE account_id = ?", newId, oldId);
            sql.update("INSERT INTO report_segments VALUES (?, ?)", newId, RENUMBERED);
        });
        all(firstId, nextId()).forEach(page -> sql.updateEach(
            "UPDATE report_entries SET to_account_id = ?, from_account_id = ?, fee_account_id = ? WHERE id = ?", page,
            entry -> new Object[]{
                newIds.getOrDefault(entry.to().accountId(), entry.to().accountId()),
                newIds.getOrDefault(entry.from().accountId(), entry.from().accountId()),
                newIds.getOrDefault(entry.feeAccountId(), entry.feeAccountId()), entry.id()}));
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

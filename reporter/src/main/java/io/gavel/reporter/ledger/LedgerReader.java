package io.gavel.reporter.ledger;

import io.gavel.client.PaymentArchive;
import io.gavel.client.PaymentPage;
import io.gavel.database.Database;
import io.gavel.database.DatabaseException;
import io.gavel.database.Sql;
import io.gavel.events.TypedEvents;
import io.gavel.gateway.feed.Checkpoint;
import org.agrona.CloseHelper;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;

/** Reads the ledger as of one commit, from any process. A failure is a {@link DatabaseException}. For one thread. */
public final class LedgerReader implements LedgerView
{
    // For more accounts, reading all entries is quicker than looking each one's up.
    private static final int LOOKED_UP_MAX = 200;
    private static final int PAGE_ACCOUNTS = 1_000;
    private static final int CACHED_OWNERS_MAX = 100_000;
    // A customer's page has a row or two, and a new transaction costs more than those.
    private static final int TRANSACTION_PAGES = 64;

    private final Connection connection;
    private final Sql sql;
    private final Entries entries;
    private final Map<Long, Integer> owners = new HashMap<>();
    private boolean readsOnlyThePast;
    private long pages;
    // Both are null until they are asked for.
    private List<Day> knownDays;
    private Catalog newest;

    /** The days from one id to before another. */
    public record Range(int firstDayId, int endDayId)
    {
    }

    LedgerReader(final Connection connection)
    {
        this.connection = connection;
        sql = Sql.caching(connection);
        entries = new Entries(sql, this::betweenPages);
    }

    /** Connects, and checks the format version. */
    public static LedgerReader open(final Database database)
    {
        Connection connection = null;
        try
        {
            connection = database.connect();
            Tables.schema(database).check(connection);
            return new LedgerReader(connection);
        }
        catch (final SQLException e)
        {
            CloseHelper.quietClose(connection);
            throw new DatabaseException("cannot read the ledger in " + database, e);
        }
        catch (final RuntimeException e)
        {
            CloseHelper.quietClose(connection);
            throw e;
        }
    }

    /** Promises to read only days that are over. They don't change, so no transaction has to stay open for long. */
    public void readOnlyThePast()
    {
        readsOnlyThePast = true;
    }

    // SQLite's log grows for as long as any transaction is open.
    private void betweenPages()
    {
        if (Thread.currentThread().isInterrupted())
        {
            throw new CancellationException("nobody waits for the report any more");
        }
        if (readsOnlyThePast && 0 == ++pages % TRANSACTION_PAGES)
        {
            Sql.run("cannot read the ledger", connection::rollback);
        }
    }

    /** The last event that the ledger has. */
    public Checkpoint reached()
    {
        return Sql.call("cannot read the ledger", () -> Tables.REACHED.read(connection));
    }

    /** The event behind which the ledger began with a snapshot; 0 where it has all events. */
    public long snapshotSeq()
    {
        return sql.number("SELECT snapshot_seq FROM report_state");
    }

    @Override
    public List<LedgerReader> parts()
    {
        return List.of(this);
    }

    @Override
    public Range rangeOf(final int part, final Range days)
    {
        return days;
    }

    @Override
    public List<Day> days()
    {
        knownDays = null == knownDays ? sql.list(Day::of, Day.SELECT + "ORDER BY id") : knownDays;
        return knownDays;
    }

    @Override
    public Range daysAt(final long timeNs)
    {
        final int id = (int)days().stream().filter(day -> day.beginNs() <= timeNs).count();
        return new Range(Math.max(1, id), id + 1);
    }

    @Override
    public Catalog catalog(final int endDayId)
    {
        if (Integer.MAX_VALUE != endDayId)
        {
            return new Catalog(sql, endDayId);
        }
        newest = null == newest ? new Catalog(sql, endDayId) : newest;
        return newest;
    }

    /** The calendar date of a log time within a day, in the zone that the venue had on that day. */
    public LocalDate calendarDate(final Day day, final long timeNs)
    {
        return catalog(Integer.MAX_VALUE).calendarDate(day, timeNs);
    }

    /** The calendar date of the last event. */
    public LocalDate calendarToday()
    {
        final Day last = days().get(days().size() - 1);
        return calendarDate(last, Math.max(last.beginNs(), Math.abs(reached().timeNs())));
    }

    /** Which shard the ledger is of, as far as its events have told. */
    public Catalog.Shard shard()
    {
        return catalog(Integer.MAX_VALUE).shard();
    }

    @Override
    public int participantId(final long accountId)
    {
        if (owners.size() > CACHED_OWNERS_MAX)
        {
            owners.clear();
        }
        return owners.computeIfAbsent(accountId, id ->
            sql.first(row -> row.getInt(1), "SELECT participant_id FROM report_accounts WHERE id = ?", id).orElse(-1));
    }

    @Override
    public void accounts(final int participantId, final LongConsumer consumer)
    {
        accounts(participantId, Long.MIN_VALUE, Long.MAX_VALUE, consumer);
    }

    /** Those between two ids. */
    void accounts(final int participantId, final long aboveId, final long belowId, final LongConsumer consumer)
    {
        long afterId = aboveId;
        List<Long> page;
        while (!(page = sql.list(row -> row.getLong(1), "SELECT id FROM report_accounts WHERE participant_id " +
            (participantId < 0 ? "<>" : "=") + " ? AND id > ? AND id < ? ORDER BY id LIMIT ?", participantId, afterId,
            belowId, PAGE_ACCOUNTS)).isEmpty())
        {
            page.forEach(consumer::accept);
            afterId = page.get(page.size() - 1);
            betweenPages();
        }
    }

    @Override
    public SortedMap<Integer, Long> balances(final long accountId, final int endDayId)
    {
        final SortedMap<Integer, Long> balances = new TreeMap<>();
        sql.list(row -> Map.entry(row.getInt(1), row.getLong(2)), "SELECT asset_id, SUM(minor) FROM report_changes " +
            "WHERE account_id = ? AND day_id < ? GROUP BY asset_id HAVING SUM(minor) <> 0", accountId, endDayId)
            .forEach(row -> balances.put(row.getKey(), row.getValue()));
        return balances;
    }

    /** An account's totals with other shards before a day. */
    public Map<Funds, Long> funds(final long accountId, final int endDayId)
    {
        return new FundsTotals(sql).of(accountId, endDayId);
    }

    /** All totals with other shards, as of the last event. */
    public Map<Funds, Long> funds()
    {
        return new FundsTotals(sql).all();
    }

    @Override
    public void entries(final Range days, final Consumer<Entry> consumer)
    {
        pages(days).forEachRemaining(page -> page.forEach(consumer));
    }

    @Override
    public void entries(
        final Range days, final Set<Long> accountIds, final Catalog catalog, final Consumer<Entry> consumer)
    {
        activeDayIds(days, accountIds).forEach(dayId ->
            pages(new Range(dayId, dayId + 1), accountIds, catalog).forEachRemaining(page -> page.forEach(consumer)));
    }

    /** The days on which one of some accounts has an entry. */
    NavigableSet<Integer> activeDayIds(final Range days, final Set<Long> accountIds)
    {
        final NavigableSet<Integer> ids = new TreeSet<>();
        accountIds.forEach(accountId -> ids.addAll(sql.list(row -> row.getInt(1),
            "SELECT DISTINCT day_id FROM report_changes WHERE account_id = ? AND day_id >= ? AND day_id < ?",
            accountId, days.firstDayId, days.endDayId)));
        return ids;
    }

    Iterator<List<Entry>> pages(final Range days)
    {
        return entries.all(firstEntryId(days.firstDayId), firstEntryId(days.endDayId)).iterator();
    }

    Iterator<List<Entry>> pages(final Range days, final Set<Long> accountIds, final Catalog catalog)
    {
        final long firstId = firstEntryId(days.firstDayId);
        final long endId = firstEntryId(days.endDayId);
        if (areLookedUp(accountIds, catalog))
        {
            return entries.of(accountIds, firstId, endId).iterator();
        }
        return entries.all(firstId, endId).map(page -> page.stream().filter(entry ->
            accountIds.contains(entry.to().accountId()) || accountIds.contains(entry.from().accountId()) ||
            accountIds.contains(entry.feeAccountId())).toList()).iterator();
    }

    @Override
    public Comparator<Entry> order()
    {
        return Comparator.comparingLong(Entry::id);
    }

    @Override
    public void entries(final Entry.Kind kind, final Consumer<Entry> consumer)
    {
        entries.of(kind, consumer);
    }

    @Override
    public void entries(final Entry.Kind kind, final Set<Long> accountIds, final Consumer<Entry> consumer)
    {
        if (Entries.SOUGHT.contains(kind) && areLookedUp(accountIds, catalog(Integer.MAX_VALUE)))
        {
            entries.of(kind, accountIds, consumer);
        }
        else
        {
            entries.of(kind, consumer);
        }
    }

    private static boolean areLookedUp(final Set<Long> accountIds, final Catalog catalog)
    {
        return accountIds.size() <= LOOKED_UP_MAX && accountIds.stream().noneMatch(catalog::hasEarnedFees);
    }

    @Override
    public void splits(final Consumer<Entry> consumer)
    {
        entries.splits(consumer);
    }

    /** Each payment at the end of some days, with how it stood before them. Only shard 0 has payments. */
    public void payments(final Range days, final Consumer<PaymentHistory> consumer)
    {
        new Payments(sql).read(days, this::betweenPages, consumer);
    }

    /** A page of payments as they stand now. */
    public PaymentPage payments(final PaymentArchive.Search search)
    {
        return new PaymentPages(sql, catalog(Integer.MAX_VALUE)).find(search);
    }

    /** The entries that hold and were made behind an event, newest first. */
    public void entriesBehind(final long eventSeq, final Consumer<Entry> consumer)
    {
        entries.behind(eventSeq, consumer);
    }

    private long firstEntryId(final int dayId)
    {
        return day(dayId).map(Day::firstEntryId).orElseGet(entries::nextId);
    }

    private long firstBlockId(final int dayId)
    {
        return day(dayId).map(Day::firstBlockId).orElseGet(() -> Blocks.nextId(sql));
    }

    private Optional<Day> day(final int dayId)
    {
        return dayId <= days().size() ?
            Optional.of(days().get(dayId - 1)) : sql.first(Day::of, Day.SELECT + "WHERE id = ?", dayId);
    }

    /** Whether all of a day's events are still kept. */
    public boolean hasEvents(final Day day)
    {
        return day.firstBlockId() == firstBlockId(day.id() + 1) || hasBlock(day.firstBlockId());
    }

    private boolean hasBlock(final long id)
    {
        return 1 == sql.number("SELECT COUNT(*) FROM report_blocks WHERE id = ?", id);
    }

    /**
     * Gives every event of some days to a listener, as they came. An EpochBegan marks each restore: all that came
     * before it with the same or a higher eventSeq is void. The first day begins with its snapshot's orders, if any.
     *
     * @return false where it stopped at events that are not kept any more.
     */
    public boolean events(final Range days, final TypedEvents listener)
    {
        return events(firstBlockId(days.firstDayId), firstBlockId(days.endDayId), listener, id -> id + 1);
    }

    /**
     * The same, but it skips stretches that say nothing of one participant's orders.
     *
     * @param wantsNext whether the listener needs the events that follow, whoever they are of.
     */
    public boolean events(
        final Range days, final int participantId, final TypedEvents listener, final BooleanSupplier wantsNext)
    {
        final long firstId = firstBlockId(days.firstDayId);
        final long endId = firstBlockId(days.endDayId);
        if (firstId < endId && !hasBlock(firstId))
        {
            return false;
        }
        final NavigableSet<Long> needed = new BlockOwners(sql).needed(participantId, firstId, endId);
        needed.add(endId);
        return events(needed.first(), endId, listener, id -> wantsNext.getAsBoolean() ? id + 1 : needed.higher(id));
    }

    private boolean events(
        final long firstId, final long endId, final TypedEvents listener, final LongUnaryOperator next)
    {
        for (long id = firstId; id < endId; id = next.applyAsLong(id))
        {
            if (!Blocks.read(sql, id, listener))
            {
                return false;
            }
            betweenPages();
        }
        return true;
    }

    @Override
    public void close()
    {
        CloseHelper.close(connection);
    }
}

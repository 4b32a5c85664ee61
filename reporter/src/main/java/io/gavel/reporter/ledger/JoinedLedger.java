package io.gavel.reporter.ledger;

import io.gavel.reporter.ledger.LedgerReader.Range;
import org.agrona.CloseHelper;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The ledgers of all shards as that of one engine. Funds that go between shards are left out, so a balance is the sum
 * of what each shard has, has sent and has not received. No transfer changes any shard's part of that sum, so the
 * ledgers need not be read at the same moment. A day is a whole date. For one thread.
 */
public final class JoinedLedger implements LedgerView
{
    // Each ledger numbers the accounts that a restore has lost from -1 down. Here each shard has so many such ids.
    private static final long LOST_IDS = 1_000_000_000;
    // Shards that end their days in different zones are never further apart.
    private static final int DATES_APART_MAX = 2;

    private final List<LedgerReader> shards;
    private final List<Day> days = new ArrayList<>();
    // By shard: the id here of each of its days, which ascends.
    private final List<int[]> dayIds = new ArrayList<>();
    private final List<List<Day>> ownDays;

    /** Takes the readers over, by shard id. None is blank. */
    public JoinedLedger(final List<LedgerReader> shards)
    {
        this.shards = List.copyOf(shards);
        ownDays = shards.stream().map(LedgerReader::days).toList();
        final Map<LocalDate, Long> beginsNs = new TreeMap<>();
        ownDays.forEach(own -> own.forEach(day -> beginsNs.merge(day.date(), day.beginNs(), Math::min)));
        beginsNs.forEach((date, beginNs) -> days.add(new Day(days.size() + 1, date, 1, beginNs, 0, 0, isOver(date))));
        final Map<LocalDate, Integer> ids = days.stream().collect(Collectors.toMap(Day::date, Day::id));
        ownDays.forEach(own -> dayIds.add(own.stream().mapToInt(day -> ids.get(day.date())).toArray()));
    }

    /** Whether every ledger has come to the end of a date. */
    public boolean isOver(final LocalDate date)
    {
        return ownDays.stream().map(own -> own.get(own.size() - 1))
            .allMatch(last -> last.date().isAfter(date) || last.date().equals(date) && last.isOver());
    }

    @Override
    public List<LedgerReader> parts()
    {
        return shards;
    }

    @Override
    public Range rangeOf(final int shardId, final Range range)
    {
        return new Range(ownDayId(shardId, range.firstDayId()), ownDayId(shardId, range.endDayId()));
    }

    /** The first of a shard's days that is not before a day here. */
    private int ownDayId(final int shardId, final int dayId)
    {
        final int[] ids = dayIds.get(shardId);
        int index = Arrays.binarySearch(ids, dayId);
        while (index > 0 && ids[index - 1] == dayId)
        {
            index--;
        }
        return index < 0 ? -index : index + 1;
    }

    @Override
    public List<Day> days()
    {
        return Collections.unmodifiableList(days);
    }

    @Override
    public Range daysAt(final long timeNs)
    {
        int firstId = Integer.MAX_VALUE;
        int lastId = 0;
        for (int shardId = 0; shardId < shards.size(); shardId++)
        {
            final Range own = shards.get(shardId).daysAt(timeNs);
            final int dayId = dayIds.get(shardId)[own.firstDayId() - 1];
            firstId = Math.min(firstId, dayId);
            lastId = own.firstDayId() < own.endDayId() ? Math.max(lastId, dayId) : lastId;
        }
        return new Range(Math.max(firstId, lastId - DATES_APART_MAX), lastId + 1);
    }

    @Override
    public Catalog catalog(final int endDayId)
    {
        return new Catalog(each(id -> shards.get(id)
            .catalog(endDayId > days.size() ? Integer.MAX_VALUE : ownDayId(id, endDayId))));
    }

    private <T> List<T> each(final IntFunction<T> ofShard)
    {
        return IntStream.range(0, shards.size()).mapToObj(ofShard).toList();
    }

    private static long joinedId(final long ownId, final int shardId)
    {
        return ownId < 0 ? ownId - shardId * LOST_IDS : ownId;
    }

    /** An account's id on a shard, unless another shard has lost it. */
    private static LongStream ownId(final long accountId, final int shardId)
    {
        return accountId >= 0 ? LongStream.of(accountId) :
            accountId / LOST_IDS == -shardId ? LongStream.of(accountId % LOST_IDS) : LongStream.empty();
    }

    // Shard 0 gives the ids out, but its ledger may be behind another.
    @Override
    public int participantId(final long accountId)
    {
        for (int shardId = 0; shardId < shards.size(); shardId++)
        {
            final int ownerId = ownId(accountId, shardId).mapToInt(shards.get(shardId)::participantId).max().orElse(-1);
            if (ownerId >= 0)
            {
                return ownerId;
            }
        }
        return -1;
    }

    @Override
    public void accounts(final int participantId, final LongConsumer consumer)
    {
        for (int id = shards.size() - 1; id >= 0; id--)
        {
            final int shardId = id;
            shards.get(id).accounts(participantId, Long.MIN_VALUE, 0, lost -> consumer.accept(joinedId(lost, shardId)));
        }
        final long[] lastId = {0};
        shards.forEach(shard -> shard.accounts(participantId, lastId[0], Long.MAX_VALUE, accountId ->
        {
            lastId[0] = accountId;
            consumer.accept(accountId);
        }));
    }

    @Override
    public SortedMap<Integer, Long> balances(final long accountId, final int endDayId)
    {
        final SortedMap<Integer, Long> sums = new TreeMap<>();
        for (int shardId = 0; shardId < shards.size(); shardId++)
        {
            final LedgerReader shard = shards.get(shardId);
            final int ownEndId = ownDayId(shardId, endDayId);
            ownId(accountId, shardId).forEach(id ->
            {
                shard.balances(id, ownEndId).forEach((assetId, minor) -> sums.merge(assetId, minor, Long::sum));
                shard.funds(id, ownEndId)
                    .forEach((key, minor) -> sums.merge(key.assetId(), key.isSent() ? minor : -minor, Long::sum));
            });
        }
        sums.values().removeIf(minor -> 0 == minor);
        return sums;
    }

    @Override
    public void entries(final Range range, final Consumer<Entry> consumer)
    {
        final EntryMerge merge = new EntryMerge();
        for (int dayId = range.firstDayId(); dayId < range.endDayId(); dayId++)
        {
            final Range day = new Range(dayId, dayId + 1);
            merge.merge(each(id -> shards.get(id).pages(rangeOf(id, day))), joining(consumer));
        }
    }

    @Override
    public void entries(
        final Range range, final Set<Long> accountIds, final Catalog catalog, final Consumer<Entry> consumer)
    {
        final List<Set<Long>> ownIds = each(shardId -> ownIds(accountIds, shardId));
        final List<NavigableSet<Integer>> active =
            each(id -> shards.get(id).activeDayIds(rangeOf(id, range), ownIds.get(id)));
        final Set<Integer> activeDayIds = new TreeSet<>();
        IntStream.range(0, shards.size())
            .forEach(id -> active.get(id).forEach(ownDayId -> activeDayIds.add(dayIds.get(id)[ownDayId - 1])));
        if (activeDayIds.isEmpty())
        {
            return;
        }
        final EntryMerge merge = new EntryMerge(each(id -> funds(id, ownIds.get(id), range.firstDayId())));
        for (final int dayId : activeDayIds)
        {
            merge.merge(each(id ->
            {
                final Range own = rangeOf(id, new Range(dayId, dayId + 1));
                return active.get(id).subSet(own.firstDayId(), own.endDayId()).isEmpty() ?
                    Collections.emptyIterator() : shards.get(id).pages(own, ownIds.get(id), catalog);
            }), joining(consumer));
        }
    }

    private Map<Funds, Long> funds(final int shardId, final Set<Long> ownIds, final int endDayId)
    {
        final Map<Funds, Long> totals = new HashMap<>();
        ownIds.forEach(id -> totals.putAll(shards.get(shardId).funds(id, ownDayId(shardId, endDayId))));
        return totals;
    }

    @Override
    public void entries(final Entry.Kind kind, final Consumer<Entry> consumer)
    {
        IntStream.range(0, kind.isBetweenShards() ? 0 : shards.size())
            .forEach(id -> shards.get(id).entries(kind, entry -> joining(consumer).accept(entry, id)));
    }

    @Override
    public void entries(final Entry.Kind kind, final Set<Long> accountIds, final Consumer<Entry> consumer)
    {
        IntStream.range(0, kind.isBetweenShards() ? 0 : shards.size()).forEach(id ->
            shards.get(id).entries(kind, ownIds(accountIds, id), entry -> joining(consumer).accept(entry, id)));
    }

    @Override
    public void splits(final Consumer<Entry> consumer)
    {
        IntStream.range(0, shards.size())
            .forEach(id -> shards.get(id).splits(entry -> joining(consumer).accept(entry, id)));
    }

    private static Set<Long> ownIds(final Set<Long> accountIds, final int shardId)
    {
        return accountIds.stream().flatMapToLong(id -> ownId(id, shardId)).boxed().collect(Collectors.toSet());
    }

    /** Gives entries their shard, and the ids that days and accounts have here. */
    private ObjIntConsumer<Entry> joining(final Consumer<Entry> consumer)
    {
        return (own, shardId) -> consumer.accept(new Entry(own.id(),
            new Entry.Stamp(dayIds.get(shardId)[own.stamp().dayId() - 1], own.stamp().timeNs(),
            own.stamp().eventSeq(), own.stamp().epoch(), shardId),
            own.kind(), own.terms(), own.base(), own.quote(), joined(own.to(), shardId), joined(own.from(), shardId),
            joinedId(own.feeAccountId(), shardId), own.reversesId(), own.isLost()));
    }

    private static Entry.Party joined(final Entry.Party own, final int shardId)
    {
        return own.accountId() >= 0 ? own : new Entry.Party(
            joinedId(own.accountId(), shardId), own.orderId(), own.clOrdId(), own.liquidity(), own.feeMinor());
    }

    @Override
    public Comparator<Entry> order()
    {
        return Comparator.comparing(Entry::stamp, Comparator.comparingInt(Entry.Stamp::dayId)
            .thenComparingLong(Entry.Stamp::timeNs).thenComparingInt(Entry.Stamp::shardId))
            .thenComparingLong(Entry::id);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(shards);
    }
}

package io.gavel.reporter.ledger;

import io.gavel.reporter.ledger.LedgerReader.Range;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** What reports ask of a ledger, or of the ledgers of a venue's shards as one. For one thread. */
public interface LedgerView extends AutoCloseable
{
    /** The ledgers behind it, by shard id. A single ledger gives itself. */
    List<LedgerReader> parts();

    /** The days of one of the {@link #parts()} that some of these days are made of. */
    Range rangeOf(int part, Range days);

    /** Oldest first, so a day's id is its index plus 1. */
    List<Day> days();

    /** The days at whose end the balances are those of a log time, but for those days' later entries. */
    Range daysAt(long timeNs);

    /** As it stood before a day. */
    Catalog catalog(int endDayId);

    /** The owner's id; -1 where there is no such account. */
    int participantId(long accountId);

    /** The accounts of a participant, or of all for -1, by id. Those that a restore has lost are below 0. */
    void accounts(int participantId, LongConsumer consumer);

    /** What an account had before a day, by asset id, in minor units. Balances of 0 are left out. */
    SortedMap<Integer, Long> balances(long accountId, int endDayId);

    /** All entries of some days, in order. */
    void entries(Range days, Consumer<Entry> consumer);

    /** The same for those that name one of some accounts. */
    void entries(Range days, Set<Long> accountIds, Catalog catalog, Consumer<Entry> consumer);

    /** All entries of a kind other than TRADE. Those of one shard are in order. */
    void entries(Entry.Kind kind, Consumer<Entry> consumer);

    /** The same in any order, where those that name none of some accounts may be left out. */
    void entries(Entry.Kind kind, Set<Long> accountIds, Consumer<Entry> consumer);

    /** The first entry that holds of each split on each shard. */
    void splits(Consumer<Entry> consumer);

    /** Which of two entries came first. Between shards, their clocks decide. */
    Comparator<Entry> order();

    @Override
    void close();
}

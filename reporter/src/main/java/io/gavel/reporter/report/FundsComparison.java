package io.gavel.reporter.report;

import io.gavel.events.TypedEvents;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.reporter.ledger.Funds;
import io.gavel.reporter.ledger.LedgerReader;
import io.gavel.schema.SnapshotFundsDecoder;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Compares the totals of funds between shards: each ledger's with its engine's, and what one shard has received with
 * what the other has sent. The snapshots are of different moments, so each is held against the other shard's ledger as
 * it is now. A single shard has only the first comparison.
 */
final class FundsComparison
{
    private final List<VenueSnapshot> snapshots;
    private final List<LedgerReader> ledgers;
    // Both are by shard.
    private final List<Map<Funds, Long>> ofEngines;
    private final List<Map<Funds, Long>> ofLedgers;

    /** A total on a shard that is not as it should be. Theirs is that shard's engine's. */
    record Break(int shardId, Funds key, long oursMinor, long theirsMinor, String what)
    {
    }

    FundsComparison(final List<VenueSnapshot> snapshots, final List<LedgerReader> ledgers)
    {
        this.snapshots = snapshots;
        this.ledgers = ledgers;
        ofEngines = snapshots.stream().map(FundsComparison::read).toList();
        ofLedgers = ledgers.stream().map(LedgerReader::funds).toList();
    }

    private static Map<Funds, Long> read(final VenueSnapshot snapshot)
    {
        final Map<Funds, Long> totals = new TreeMap<>();
        new TypedEvents().on(new SnapshotFundsDecoder(), record -> record.rows().forEach(row ->
        {
            totals.put(new Funds(row.accountId(), row.assetId(), row.shardId(), true), row.sentLow());
            totals.put(new Funds(row.accountId(), row.assetId(), row.shardId(), false), row.receivedLow());
        })).onSnapshot(snapshot);
        totals.values().removeIf(minor -> 0 == minor);
        return totals;
    }

    long count(final Predicate<Funds> isMeant)
    {
        return ofEngines.stream().flatMap(totals -> totals.keySet().stream()).filter(isMeant).count();
    }

    /** Where a ledger differs from its engine, at the event of the snapshot. */
    List<Break> unlike()
    {
        final List<Break> breaks = new ArrayList<>();
        for (int id = 0; id < snapshots.size(); id++)
        {
            final int shardId = ledgers.get(id).shard().id();
            final Map<Funds, Long> theirs = ofEngines.get(id);
            final Map<Funds, Long> ours = new TreeMap<>(ofLedgers.get(id));
            theirs.keySet().forEach(key -> ours.putIfAbsent(key, 0L));
            ledgers.get(id).entriesBehind(snapshots.get(id).place().eventSeq(), later ->
            {
                if (later.kind().isBetweenShards())
                {
                    ours.merge(Funds.of(later), -later.base().minor(), Long::sum);
                }
            });
            ours.forEach((key, minor) ->
            {
                if (!minor.equals(theirs.getOrDefault(key, 0L)))
                {
                    breaks.add(new Break(shardId, key, minor, theirs.getOrDefault(key, 0L),
                        (key.isSent() ? "sent to shard " : "received from shard ") + key.shardId()));
                }
            });
        }
        return breaks;
    }

    /** Where a shard has received more than its source has sent. */
    List<Break> unsent()
    {
        final List<Break> breaks = new ArrayList<>();
        forEachExcess(false, breaks::add);
        return breaks;
    }

    /** By asset id: what was sent before a snapshot, and has still not arrived. */
    Map<Integer, Long> inTransit(final Predicate<Funds> isMeant)
    {
        final Map<Integer, Long> sums = new TreeMap<>();
        forEachExcess(true, each ->
        {
            if (isMeant.test(each.key))
            {
                sums.merge(each.key.assetId(), each.theirsMinor - each.oursMinor, Long::sum);
            }
        });
        return sums;
    }

    /** The engines' totals of one direction that are above the opposite ones in the other shards' ledgers. */
    private void forEachExcess(final boolean isSent, final Consumer<Break> consumer)
    {
        IntStream.range(0, snapshots.size() > 1 ? snapshots.size() : 0)
            .forEach(id -> ofEngines.get(id).forEach((key, minor) ->
        {
            final long oppositeMinor = key.shardId() < ofLedgers.size() ?
                ofLedgers.get(key.shardId()).getOrDefault(key.opposite(id), 0L) : 0;
            if (key.isSent() == isSent && minor - oppositeMinor > 0)
            {
                consumer.accept(new Break(id, key, oppositeMinor, minor,
                    "received more than shard " + key.shardId() + " has sent"));
            }
        }));
    }
}

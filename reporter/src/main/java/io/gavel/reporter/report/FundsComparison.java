package io.gavel.reporter.report;

import io.gavel.events.TypedEvents;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.reporter.ledger.Funds;
import io.gavel.reporter.ledger.LedgerReader;
import io.gavel.schema.SnapshotFundsDecoder;

import java.nio.ByteBuffer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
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

    /** A total on a shard that is not as it should be. Theirs is that shard's engine's. */
    record Break(int shardId, Funds key, long oursMinor, long theirsMinor, String what)
    {
    }

    /** What the ledger or the engine adds to a total. These are sorted by account. */
    private record Part(Funds key, long oursMinor, long theirsMinor)
    {
        private static final int BYTES = 3 * Integer.BYTES + 2 * Long.BYTES;

        static Part read(final ResultSet row) throws SQLException
        {
            final ByteBuffer value = ByteBuffer.wrap(row.getBytes(2));
            final Funds key = new Funds(row.getLong(1), value.getInt(), value.getInt(), 1 == value.getInt());
            return new Part(key, value.getLong(), value.getLong());
        }

        void addTo(final DiskSort parts)
        {
            parts.add(key.accountId(), ByteBuffer.allocate(BYTES).putInt(key.assetId()).putInt(key.shardId())
                .putInt(key.isSent() ? 1 : 0).putLong(oursMinor).putLong(theirsMinor).array());
        }

        Part plus(final Part other)
        {
            return new Part(key, oursMinor + other.oursMinor, theirsMinor + other.theirsMinor);
        }
    }

    FundsComparison(final List<VenueSnapshot> snapshots, final List<LedgerReader> ledgers)
    {
        this.snapshots = snapshots;
        this.ledgers = ledgers;
    }

    /** The totals that are not 0 in a shard's snapshot. */
    private void ofEngine(final int id, final BiConsumer<Funds, Long> consumer)
    {
        new TypedEvents().on(new SnapshotFundsDecoder(), record -> record.rows().forEach(row ->
        {
            for (final boolean isSent : List.of(false, true))
            {
                final long minor = isSent ? row.sentLow() : row.receivedLow();
                if (0 != minor)
                {
                    consumer.accept(new Funds(row.accountId(), row.assetId(), row.shardId(), isSent), minor);
                }
            }
        })).onSnapshot(snapshots.get(id));
    }

    long count(final Predicate<Funds> isMeant)
    {
        final long[] count = {0};
        IntStream.range(0, snapshots.size())
            .forEach(id -> ofEngine(id, (key, minor) -> count[0] += isMeant.test(key) ? 1 : 0));
        return count[0];
    }

    /** Where a ledger differs from its engine, at the event of the snapshot. */
    List<Break> unlike()
    {
        final List<Break> breaks = new ArrayList<>();
        for (int id = 0; id < snapshots.size(); id++)
        {
            final LedgerReader ledger = ledgers.get(id);
            try (DiskSort parts = new DiskSort())
            {
                ofEngine(id, (key, minor) -> new Part(key, 0, minor).addTo(parts));
                ledger.accounts(-1, accountId -> ledger.funds(accountId, Integer.MAX_VALUE)
                    .forEach((key, minor) -> new Part(key, minor, 0).addTo(parts)));
                ledger.entriesBehind(snapshots.get(id).place().eventSeq(), later ->
                {
                    if (later.kind().isBetweenShards())
                    {
                        new Part(Funds.of(later), -later.base().minor(), 0).addTo(parts);
                    }
                });
                addUnlike(ledger.shard().id(), parts.sorted(Part::read), breaks);
            }
        }
        return breaks;
    }

    private static void addUnlike(final int shardId, final DiskSort.Cursor<Part> parts, final List<Break> breaks)
    {
        while (null != parts.peek())
        {
            final long accountId = parts.peek().key.accountId();
            final Map<Funds, Part> sums = new TreeMap<>();
            parts.takeWhile(part -> part.key.accountId() == accountId, part -> sums.merge(part.key, part, Part::plus));
            sums.values().removeIf(sum -> sum.oursMinor == sum.theirsMinor);
            sums.forEach((key, sum) -> breaks.add(new Break(shardId, key, sum.oursMinor, sum.theirsMinor,
                (key.isSent() ? "sent to shard " : "received from shard ") + key.shardId())));
        }
    }

    /** Where a shard has received more than its source has sent. */
    List<Break> unsent()
    {
        final List<Break> breaks = new ArrayList<>();
        forEachExcess(false, breaks::add);
        breaks.sort(Comparator.comparingInt(Break::shardId).thenComparing(Break::key));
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
            .forEach(id -> ofEngine(id, (key, minor) ->
        {
            final long oppositeMinor = key.isSent() != isSent || key.shardId() >= ledgers.size() ? 0 :
                    ledgers.get(key.shardId()).funds(key.accountId(), Integer.MAX_VALUE)
                        .getOrDefault(key.opposite(id), 0L);
            if (key.isSent() == isSent && minor - oppositeMinor > 0)
            {
                consumer.accept(new Break(id, key, oppositeMinor, minor,
                    "received more than shard " + key.shardId() + " has sent"));
            }
        }));
    }
}

package io.gavel.trading.records;

import io.gavel.database.SqliteDatabase;
import io.gavel.events.LostEvents;
import io.gavel.events.LostEventsException;
import io.gavel.gateway.ReplayedBatches;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.projection.Projection;
import io.gavel.gateway.projection.Retention;
import io.gavel.schema.AdminReportEncoder;
import io.gavel.schema.BalanceAdjustedEncoder;
import io.gavel.schema.FeeAccountSetEncoder;
import io.gavel.schema.OrderTermsEncoder;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import io.gavel.venue.Sleeper;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The rows that are made from memory are those that the records store. The property seed chooses the events. */
@Timeout(300)
class LiveEqualsStoredTest
{
    private static final long SEED = Long.getLong("seed", 1);
    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(2);
    private static final int ROUNDS = 6;
    private static final int STEPS = 250;
    private static final List<Long> ACCOUNTS = List.of(0L, 1L, 10L, 11L);
    private static final Listing SHARE =
        new Listing(1, "ACME", new Asset(2, "ACME", 0), new Asset(1, "USD", 2), 10_000_000_000L, 10);

    // The seed of each batch that the venue has kept.
    private final List<Long> seeds = new ArrayList<>();
    private final Random random = new Random(SEED);
    private ReportedOrders orders;
    private volatile Epoch epoch;

    @TempDir
    private Path directory;

    /** The venue's events since a restore, with those that it has kept. */
    private record Epoch(int number, Checkpoint kept, List<byte[]> batches)
    {
    }

    /** The small room has no place for most orders and balances. */
    @ParameterizedTest
    @ValueSource(longs = {1 << 20, 1_000})
    void shouldMakeTheSameBytesOverRestartsBustsAndRestores(final long roomBytes)
    {
        restore(0, 0);
        int rows = 0;
        int holes = 0;
        for (int round = 0; round < ROUNDS; round++)
        {
            final Taken taken = new Taken();
            try (Records records = launch();
                LiveFeed feed = new LiveFeed(records, EpochStream::new, new Sleeper(), roomBytes, taken))
            {
                trade(records, () -> follow(feed, taken));
                if (1 == round % 2)
                {
                    restore(epoch.number + 1, seeds.size() - 1 - random.nextInt(STEPS / 2));
                    records.expectEpoch(epoch.number);
                    trade(records, () -> follow(feed, taken));
                }
                final List<Row> stored = records.askBehind(orders.eventSeq(), PATIENCE_NS,
                    reader -> reader.rows(taken.beginSeq, Integer.MAX_VALUE)).join();
                assertEquals(stored.stream().map(row -> text(row, taken.holeIds.contains(row.id()))).toList(),
                    taken.rows, "seed " + SEED + ", round " + round);
                rows += stored.size();
                holes += taken.holeIds.size();
            }
        }
        assertTrue(holes > 0 && holes < (roomBytes > 1_000 ? rows / 4 : rows), holes + " holes in " + rows + " rows");
    }

    @ParameterizedTest
    @ValueSource(longs = {1 << 20, 1_000})
    void shouldStreamWhatTheRecordsHaveHoweverLittleRoomThereIs(final long roomBytes)
    {
        restore(0, 0);
        final Heard quick = new Heard();
        final Heard slow = new Heard();
        slow.callsMax = 3;
        try (Records records = launch(); Updates updates =
            new Updates(records, EpochStream::new, id -> {}, new Updates.Room(roomBytes, roomBytes, roomBytes)))
        {
            updates.subscribe(0, 0, 0, quick);
            updates.subscribe(0, 0, 0, slow);
            for (int round = 0; round < ROUNDS; round++)
            {
                trade(records, () -> assertTrue(updates.reached(0, orders.eventSeq(), PATIENCE_NS).join()));
                slow.callsMax += random.nextInt(50);
            }
            slow.callsMax = Integer.MAX_VALUE;
            final List<Update> stored = records.askBehind(orders.eventSeq(), PATIENCE_NS,
                reader -> reader.rows(0, 0, Integer.MAX_VALUE).stream().map(reader::update).toList()).join();
            for (final Heard heard : List.of(quick, slow))
            {
                heard.expect(stored.stream().map(Update::eventSeq).toList());
                assertEquals(stored, heard.calls.stream().flatMap(List::stream).toList(), "seed " + SEED);
            }
        }
    }

    private void trade(final Records records, final Runnable follow)
    {
        follow.run();
        for (int step = 0; step < STEPS; step++)
        {
            seeds.add(random.nextLong());
            epoch.batches.add(batch(seeds.getLast()));
            if (0 == random.nextInt(20))
            {
                records.askBehind(orders.eventSeq(), PATIENCE_NS, reader -> 0).join();
            }
        }
        follow.run();
    }

    private void follow(final LiveFeed feed, final Taken taken)
    {
        await().pollInSameThread().pollInterval(1, TimeUnit.MILLISECONDS).atMost(2, TimeUnit.MINUTES).until(() ->
        {
            int work = feed.poll();
            while (work > 0)
            {
                work = feed.poll();
            }
            return taken.reached.epoch() == epoch.number && taken.reached.eventSeq() == orders.eventSeq();
        });
    }

    /** Makes the first so many batches again, and one that begins an epoch. */
    private void restore(final int number, final int keptSteps)
    {
        seeds.subList(keptSteps, seeds.size()).clear();
        orders = new ReportedOrders();
        ACCOUNTS.forEach(id -> orders.addAccount(id, (int)(id / 10)));
        orders.next(new FeeAccountSetEncoder()).accountId(1);
        final List<byte[]> batches = new CopyOnWriteArrayList<>(List.of(orders.batch()));
        seeds.forEach(seed -> batches.add(batch(seed)));
        final Checkpoint kept = new Checkpoint(orders.eventSeq(), batches.size(), 0, 0, Math.max(0, number - 1));
        seeds.add(0L);
        batches.add(batch(0));
        epoch = new Epoch(number, kept, batches);
    }

    private byte[] batch(final long seed)
    {
        final Random own = new Random(seed);
        final long accountId = ACCOUNTS.get(own.nextInt(ACCOUNTS.size()));
        switch (0 == seed ? -1 : own.nextInt(12))
        {
            case -1 -> orders.other();
            // These two end a batch before their report.
            case 0 -> orders.origin(0, 1 + own.nextInt(3), "route" + own.nextInt(3));
            case 1 -> orders.next(new OrderTermsEncoder()).minQtyLots(1 + own.nextInt(3));
            case 2 ->
            {
                orders.next(new AdminReportEncoder());
                orders.next(new BalanceAdjustedEncoder()).accountId(accountId).assetId(1 + own.nextInt(2))
                    .deltaMinor(1).balanceMinor(own.nextInt(3));
            }
            default -> orders.step(own);
        }
        return orders.batch();
    }

    private Records launch()
    {
        return Records.launch(new SqliteDatabase(directory.resolve(Records.FILE_NAME)), Retention.ofDays(0),
            id -> SHARE, id -> SHARE.quote(), EpochStream::new);
    }

    private static String text(final Row row, final boolean isHole)
    {
        return row.id() + " " + row.participantId() + " " + row.timeNs() + " " + row.orderId() + " " +
            (isHole ? "hole" : HexFormat.of().formatHex(row.body()));
    }

    /** Keeps the rows since the feed last began. */
    private static final class Taken implements LiveFeed.Follower
    {
        private final List<String> rows = new ArrayList<>();
        private final List<Long> holeIds = new ArrayList<>();
        private Checkpoint reached = Checkpoint.BEGINNING;
        private long beginSeq;

        @Override
        public void onBegin(final Checkpoint place, final List<Integer> keyChanges)
        {
            rows.clear();
            holeIds.clear();
            beginSeq = place.eventSeq();
            reached = place;
        }

        @Override
        public boolean needsReport(final int participantId, final long eventSeq)
        {
            return true;
        }

        @Override
        public void onRow(final Row row, final boolean isHole)
        {
            rows.add(text(row, isHole));
            if (isHole)
            {
                holeIds.add(row.id());
            }
        }

        @Override
        public void onReached(final Checkpoint place, final long sharedSeq)
        {
            reached = place;
        }

        @Override
        public void onEnd(final boolean isRestored)
        {
            assertTrue(isRestored);
            reached = Checkpoint.BEGINNING;
        }
    }

    /** Finds its events lost once the venue has been restored. */
    private final class EpochStream implements Projection.Stream
    {
        private final Epoch own = epoch;
        private final Projection.Stream events;
        private final boolean isLostAlready;

        EpochStream(final Checkpoint from, final EventListener listener)
        {
            events = new ReplayedBatches(own.batches, from, listener);
            isLostAlready = from.epoch() < own.number && from.eventSeq() > own.kept.eventSeq();
        }

        @Override
        public int poll()
        {
            final Epoch now = epoch;
            if (isLostAlready || now != own)
            {
                throw new LostEventsException(
                    new LostEvents(now.kept.eventSeq(), events.reached().eventSeq(), now.number, now.kept));
            }
            return events.poll();
        }

        @Override
        public Checkpoint reached()
        {
            final Checkpoint place = events.reached();
            final int number = place.eventSeq() > own.kept.eventSeq() ? own.number : own.kept.epoch();
            return new Checkpoint(place.eventSeq(), place.position(), 0, 0, number);
        }

        @Override
        public void close()
        {
            events.close();
        }
    }
}

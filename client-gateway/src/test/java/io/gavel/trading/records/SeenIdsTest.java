package io.gavel.trading.records;

import io.gavel.gateway.ReplayedBatches;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(120)
class SeenIdsTest
{
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final Listing SHARE =
        new Listing(1, "ACME", new Asset(2, "ACME", 0), new Asset(1, "USD", 2), 10_000_000_000L, 10);

    private final ReportedOrders orders = new ReportedOrders();
    private final List<byte[]> batches = new CopyOnWriteArrayList<>();
    private Records records;

    @BeforeEach
    void launch(@TempDir final Path directory) throws IOException
    {
        records = Records.launch(directory, 0, id -> SHARE, id -> SHARE.quote(),
            (from, listener) -> new ReplayedBatches(batches, from, listener));
    }

    @AfterEach
    void close()
    {
        records.close();
    }

    @Test
    void shouldLoadTheIdsOfTheDayAndOfOpenOrders()
    {
        orders.cancel(orders.place(0, 0, 1, "closed", 1));
        orders.rename(orders.place(0, 0, 1, "renamed", 1), "open");
        commit();
        orders.at(ReportedOrders.FIRST_NS + DAY_NS);
        orders.cancel(orders.place(0, 0, 1, "today", 1));
        orders.place(1, 1, 1, "another's", 1);

        final SeenIds seen = load(new SeenIds(1 << 10), ReportedOrders.FIRST_NS + DAY_NS);
        assertEquals(List.of("open", "today"), Stream.of("closed", "renamed", "open", "today", "another's", "new")
            .filter(id -> seen.mayHave(0, id)).toList());
        assertFalse(seen.isDue());
    }

    @Test
    void shouldFollowTheRowsAndKeepTheNewestIdsOnceItIsFull()
    {
        try (Updates updates = new Updates(records, participantId -> {}))
        {
            orders.place(0, 0, 1, "open", 1);
            commit();
            await().until(() -> updates.tailSeq() == orders.eventSeq());
            load(updates.seenIds(), 0);
            orders.place(0, 0, 1, "later", 1);
            commit();
            await().until(() -> updates.seenIds().mayHave(0, "later"));
        }
        orders.at(ReportedOrders.FIRST_NS + DAY_NS);
        IntStream.range(0, 100_000).forEach(i -> orders.cancel(orders.place(0, 0, 1, "id-" + i, 1)));
        final SeenIds seen = load(new SeenIds(1 << 15), 0);

        assertTrue(seen.mayHave(0, "open"));
        assertTrue(IntStream.range(100_000 - (1 << 15), 100_000).allMatch(i -> seen.mayHave(0, "id-" + i)));
        assertTrue(IntStream.range(0, 10_000).filter(i -> seen.mayHave(0, "id-" + i)).count() < 20);
    }

    @Test
    void shouldNotTrustALoadThatAGapHasOvertaken()
    {
        final SeenIds seen = new SeenIds(1 << 10);
        final SeenIds.Load load = seen.load(0);
        seen.add(0, "own");
        seen.onGap();
        assertFalse(records.askBehind(0, DAY_NS, load::readOn).join());
        assertFalse(seen.isComplete());
        assertTrue(seen.mayHave(0, "own"));
    }

    private void commit()
    {
        batches.add(orders.batch());
        records.askBehind(orders.eventSeq(), DAY_NS, reader -> true).join();
    }

    private SeenIds load(final SeenIds seen, final long fromNs)
    {
        orders.other();
        commit();
        final SeenIds.Load load = seen.load(fromNs);
        await().until(() -> !records.askBehind(0, DAY_NS, load::readOn).join());
        assertTrue(seen.isComplete());
        return seen;
    }
}

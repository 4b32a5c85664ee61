package io.gavel.trading.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.gateway.ReplayedBatches;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.projection.Database;
import io.gavel.gateway.projection.Projection;
import io.gavel.gateway.projection.SqliteDatabase;
import io.gavel.schema.OrdStatus;
import io.gavel.trading.records.RecordsQuery.Cursor;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is known of orders and executions, whatever happened on the way. */
class RecordsTest
{
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(120);
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final Listing SHARE =
        new Listing(1, "ACME", new Asset(2, "ACME", 0), new Asset(1, "USD", 2), 10_000_000_000L, 10);

    final ReportedOrders orders = new ReportedOrders();
    final List<byte[]> batches = new CopyOnWriteArrayList<>();
    Database database;

    @TempDir
    private Path directory;

    /** An empty one. */
    Database newDatabase() throws SQLException
    {
        return new SqliteDatabase(directory.resolve(Records.FILE_NAME));
    }

    @BeforeEach
    void begin() throws SQLException
    {
        database = newDatabase();
    }

    /** One of the gateways that share a database. */
    final Records launch(final Database shared)
    {
        return launch(shared, 0, (from, listener) -> new ReplayedBatches(batches, from, listener));
    }

    private Records launch(final int retentionDays)
    {
        return launch(database, retentionDays, (from, listener) -> new ReplayedBatches(batches, from, listener));
    }

    private static Records launch(
        final Database database, final int retentionDays,
        final BiFunction<Checkpoint, EventListener, Projection.Stream> streams)
    {
        return Records.launch(database, retentionDays, id -> SHARE, id -> SHARE.quote(), streams);
    }

    /** Reads behind all that has happened. */
    final <T> T read(final Records records, final Function<RecordsReader, T> question)
    {
        return records.askBehind(orders.eventSeq(), PATIENCE_NS, question).join();
    }

    final void happen()
    {
        batches.add(orders.batch());
    }

    /** The process ends at any time, and another one goes on behind the last commit. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void shouldKnowEveryOrderAndTrade(final long seed) throws SQLException
    {
        final Random random = new Random(seed);
        for (int i = 0; i < 80; i++)
        {
            for (int step = random.nextInt(6); step >= 0; step--)
            {
                orders.step(random);
            }
            happen();
            if (0 == random.nextInt(10))
            {
                writeForAWhile(random);
            }
        }
        try (Records records = launch(0))
        {
            read(records, reader ->
            {
                check(reader, "seed " + seed);
                return 0;
            });
        }
    }

    private void writeForAWhile(final Random random) throws SQLException
    {
        try (Connection connection = database.connect())
        {
            assertTrue(Tables.claim(database, connection));
            final RecordsWriter writer = new RecordsWriter(
                database, connection, new Catalog(new Statements(connection), id -> SHARE, id -> SHARE.quote()), 0);
            final ReplayedBatches stream =
                new ReplayedBatches(batches, Tables.REACHED.read(connection), new EventListener()
                {
                    @Override
                    public void onEvent(final int templateId, final DirectBuffer buffer, final int offset,
                        final int length, final long eventSeq)
                    {
                        writer.onEvent(templateId, buffer, offset, length);
                    }

                    @Override
                    public void onStateChange(final FeedState state, final int node)
                    {
                    }
                });
            while (0 != stream.poll() && 0 != random.nextInt(20))
            {
                if (0 == random.nextInt(4))
                {
                    writer.commit(stream.reached());
                }
            }
            connection.rollback();
        }
    }

    private void check(final RecordsReader reader, final String seed)
    {
        for (final ReportedOrders.Order order : orders.all)
        {
            final OrderRecord record = reader.order(order.participantId, order.orderId).orElseThrow();
            assertEquals(order.lastSeq, record.last().eventSeq(), seed);
            assertEquals(order.status, record.last().ordStatus(), seed);
            assertEquals(order.placedNs, record.placedNs(), seed);
            assertEquals(order.value, record.value(), seed);
            assertEquals(order.feeMinor, record.feeMinor(), seed);
            assertEquals(order.reports, reader.executions(order.participantId, order.orderId, 0, 1_000).size(), seed);
            assertTrue(reader.order(order.participantId + 1, order.orderId).isEmpty(), seed);
            for (final String clOrdId : order.clOrdIds)
            {
                assertEquals(order.orderId, reader.order(order.participantId, clOrdId).orElseThrow().orderId(), seed);
            }
        }
        for (int participantId = 0; participantId < ReportedOrders.PARTICIPANTS; participantId++)
        {
            // A rejected order may name an account of the other one.
            for (final long accountId : List.of(0L, 1L, 10L, 11L))
            {
                checkLists(reader, seed, participantId, accountId);
            }
        }
    }

    private void checkLists(
        final RecordsReader reader, final String seed, final int participantId, final long accountId)
    {
        final long middleNs = orders.all.get(orders.all.size() / 2).placedNs;
        final Predicate<ReportedOrders.Order> isOf =
            order -> order.participantId == participantId && (0 == accountId || order.accountId == accountId);
        checkOrders(reader, seed, () -> new RecordsQuery(participantId, accountId), isOf);
        checkOrders(reader, seed, () -> new RecordsQuery(participantId, accountId).open(true),
            isOf.and(ReportedOrders.Order::isOpen));
        checkOrders(reader, seed, () -> new RecordsQuery(participantId, accountId).open(false).instrument(2),
            isOf.and(order -> !order.isOpen() && 2 == order.instrumentId));
        checkOrders(reader, seed, () -> new RecordsQuery(participantId, accountId).between(middleNs, middleNs + 50),
            isOf.and(order -> order.placedNs >= middleNs && order.placedNs < middleNs + 50));

        final List<ReportedOrders.Trade> trades =
            orders.trades.stream().filter(trade -> isOf.test(trade.order())).toList();
        assertEquals(trades.stream().map(ReportedOrders.Trade::eventSeq).toList(),
            all(reader::trades, () -> new RecordsQuery(participantId, accountId).oldestFirst()).stream()
                .map(Execution::eventSeq).toList(), seed);
        if (!trades.isEmpty())
        {
            final ReportedOrders.Order order = trades.get(0).order();
            assertEquals(trades.stream().filter(trade -> trade.order() == order).count(), all(reader::trades, () ->
                new RecordsQuery(participantId, accountId).order(order.orderId).instrument(order.instrumentId)).size(),
                seed);
        }
    }

    /** A query is changed by its pages: each time a new one. */
    private interface Wanted
    {
        RecordsQuery query();
    }

    private void checkOrders(final RecordsReader reader, final String seed, final Wanted wanted,
        final Predicate<ReportedOrders.Order> isWanted)
    {
        final List<Long> expected =
            orders.all.stream().filter(isWanted).map(order -> order.orderId).toList();
        assertEquals(expected, all(reader::orders, () -> wanted.query().oldestFirst()).stream()
            .map(OrderRecord::orderId).toList(), seed);
        final List<Long> newestFirst =
            new ArrayList<>(all(reader::orders, wanted).stream().map(OrderRecord::orderId).toList());
        Collections.reverse(newestFirst);
        assertEquals(expected, newestFirst, seed);
    }

    private static <T> List<T> all(final Function<RecordsQuery, RecordsReader.Page<T>> list, final Wanted wanted)
    {
        final List<T> result = new ArrayList<>();
        Cursor next = null;
        do
        {
            final RecordsReader.Page<T> page = list.apply(wanted.query().limit(7).after(next));
            result.addAll(page.rows());
            next = null == page.next() ? null : Cursor.of(page.next().toString());
        }
        while (null != next);
        return result;
    }

    @Test
    void shouldSayWhatAnOrderCost()
    {
        final ReportedOrders.Order order = orders.place(0, 0, 1, "a", 5);
        orders.trade(order, 2, 150);
        orders.trade(order, 3, 100);
        happen();
        try (Records records = launch(0))
        {
            final OrderRecord record = read(records, reader -> reader.order(0, "a")).orElseThrow();
            // A tick is 0.01 USD, a lot 10 shares.
            assertEquals(0, new BigDecimal("60").compareTo(record.cost()));
            assertEquals(new BigDecimal("0.05"), record.fee());
            assertEquals("ACME", record.last().symbol());
            assertEquals(OrdStatus.FILLED, record.last().ordStatus());
        }
    }

    @Test
    void shouldFindTheOrderOfTheDayByTheClientsId()
    {
        final ReportedOrders.Order first = orders.place(0, 0, 1, "a", 5);
        orders.cancel(first);
        orders.at(ReportedOrders.FIRST_NS + DAY_NS);
        final ReportedOrders.Order second = orders.place(0, 0, 1, "a", 5);
        // A second order with the same id was refused.
        orders.reject(0, 0, 1, "a");
        final ReportedOrders.Order refused = orders.reject(0, 0, 1, "b");
        happen();
        try (Records records = launch(0))
        {
            assertEquals(second.orderId, read(records, reader -> reader.order(0, "a")).orElseThrow().orderId());
            assertEquals(first.orderId, read(records, reader -> reader.order(
                0, "a", ReportedOrders.FIRST_NS, ReportedOrders.FIRST_NS + DAY_NS)).orElseThrow().orderId());
            assertEquals(refused.orderId, read(records, reader -> reader.order(0, "b")).orElseThrow().orderId());
            assertTrue(read(records, reader -> reader.order(1, "a")).isEmpty());
            assertTrue(read(records, reader -> reader.order(0, "a' OR 'a' = 'a")).isEmpty());
        }
    }

    @Test
    void shouldNotAnswerWithoutTheEventThatIsWaitedFor()
    {
        orders.place(0, 0, 1, "a", 5);
        happen();
        try (Records records = launch(0))
        {
            read(records, reader -> 0);
            final CompletionException refusal = assertThrows(CompletionException.class,
                () -> records.askBehind(orders.eventSeq() + 1, 1, reader -> reader.order(0, "b")).join());
            assertInstanceOf(RecordsBehindException.class, refusal.getCause());
            assertEquals("expected event 2, the records reach event 1", refusal.getCause().getMessage());
        }
    }

    @Test
    void shouldForgetAnOrderSomeDaysAfterItsEnd()
    {
        final ReportedOrders.Order open = orders.place(0, 0, 1, "open", 5);
        orders.trade(open, 1, 100);
        final ReportedOrders.Order closed = orders.place(0, 0, 1, "closed", 5);
        orders.trade(closed, 1, 100);
        orders.cancel(closed);
        orders.reject(0, 0, 1, "rejected");
        final ReportedOrders.Order ending = orders.place(0, 0, 1, "ending", 5);
        happen();
        try (Records records = launch(10))
        {
            read(records, reader -> 0);
            orders.at(ReportedOrders.FIRST_NS + 11 * DAY_NS);
            orders.cancel(ending);
            happen();
            assertEquals(List.of(ending.orderId, open.orderId), read(records, reader ->
                reader.orders(new RecordsQuery(0, 0))).rows().stream().map(OrderRecord::orderId).toList());
            assertEquals(2, read(records, reader -> reader.executions(0, open.orderId, 0, 10)).size());
            assertTrue(read(records, reader -> reader.order(0, "closed")).isEmpty());
            assertTrue(read(records, reader -> reader.executions(0, closed.orderId, 0, 10)).isEmpty());

            orders.at(ReportedOrders.FIRST_NS + 22 * DAY_NS);
            orders.trade(open, 1, 100);
            happen();
            assertEquals(List.of(open.orderId), read(records, reader ->
                reader.orders(new RecordsQuery(0, 0))).rows().stream().map(OrderRecord::orderId).toList());
        }
    }

    /** The venue was restored from a backup, and has other events now. */
    @Test
    void shouldBeginAnewWithARestoredVenue()
    {
        orders.place(0, 0, 1, "lost", 5);
        happen();
        final ReportedOrders restored = new ReportedOrders();
        restored.place(0, 0, 1, "kept", 5);
        restored.place(0, 0, 1, "new", 5);
        final List<byte[]> others = List.of(restored.batch());
        final List<Projection.Stream> after = new CopyOnWriteArrayList<>();
        final List<Boolean> isRestored = new CopyOnWriteArrayList<>();
        try (Records records = launch(database, 0, (from, listener) ->
        {
            final Projection.Stream before = new ReplayedBatches(batches, from, listener);
            return new Projection.Stream()
            {
                @Override
                public int poll()
                {
                    if (!isRestored.isEmpty() && after.isEmpty())
                    {
                        after.add(new ReplayedBatches(others, Checkpoint.BEGINNING, listener));
                    }
                    return (after.isEmpty() ? before : after.get(0)).poll();
                }

                @Override
                public Checkpoint reached()
                {
                    return (after.isEmpty() ? before : after.get(0)).reached();
                }

                @Override
                public void close()
                {
                }
            };
        }))
        {
            assertTrue(read(records, reader -> reader.order(0, "lost")).isPresent());
            isRestored.add(true);
            assertTrue(records.askBehind(2, PATIENCE_NS, reader -> reader.order(0, "new")).join().isPresent());
            assertTrue(records.askBehind(2, PATIENCE_NS, reader -> reader.order(0, "lost")).join().isEmpty());
        }
    }

    @Test
    void shouldRefuseWhatIsNoCursorOrLimit()
    {
        assertEquals("cursor '17': expected the one of the page before, as in 1580371200000000000_17",
            assertThrows(IllegalArgumentException.class, () -> Cursor.of("17")).getMessage());
        assertEquals("limit 1001: expected 1 to 1000",
            assertThrows(IllegalArgumentException.class, () -> new RecordsQuery(0, 0).limit(1_001)).getMessage());
        assertNull(new RecordsQuery(0, 0).after);
    }
}

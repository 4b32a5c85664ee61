package io.gavel.trading.records;

import io.gavel.database.Database;
import io.gavel.database.Sql;
import io.gavel.database.SqliteDatabase;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.gateway.projection.Retention;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.trading.records.RecordsQuery.Cursor;
import io.gavel.trading.records.RecordsReader.Page;
import io.gavel.trading.records.ReportedOrders.Order;
import io.gavel.venue.Asset;
import io.gavel.venue.EventStream;
import io.gavel.venue.Listing;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Records with enough blocks for every level of their index, against a list of all that has happened. */
class ManyBlocksTest
{
    private static final long SEED = Long.getLong("seed", 1);
    private static final Listing SHARE =
        new Listing(1, "ACME", new Asset(2, "ACME", 0), new Asset(1, "USD", 2), 10_000_000_000L, 10);
    private static final Catalog CATALOG = new Catalog(id -> SHARE, id -> SHARE.quote());

    private final Random random = new Random(SEED);
    private final ReportedOrders orders = new ReportedOrders();
    private final List<byte[]> batches = new ArrayList<>();
    private final List<Checkpoint> places = new ArrayList<>(List.of(Checkpoint.BEGINNING));
    private Database database;
    private Connection connection;
    private RecordsWriter writer;
    private RecordsReader reader;

    @TempDir
    private Path directory;

    Database newDatabase() throws SQLException
    {
        return new SqliteDatabase(directory.resolve(Records.FILE_NAME));
    }

    @BeforeEach
    void open() throws SQLException
    {
        database = newDatabase();
        connection = database.connect();
        assertTrue(Tables.schema(database).claim(connection));
        reader = new RecordsReader(connection, CATALOG);
    }

    @AfterEach
    void close() throws SQLException
    {
        writer.onRelease();
        connection.close();
    }

    @Test
    void shouldFindEverythingOverRestartsAndRestores() throws SQLException
    {
        restart(0);
        for (int i = 1; i <= 1_500; i++)
        {
            // Orders stay young for about a hundred commits.
            orders.at(ReportedOrders.FIRST_NS + TimeUnit.MILLISECONDS.toNanos(300 * i));
            happen(0 == i % 500 ? 700 : 4);
            if (0 == random.nextInt(100))
            {
                restart(0);
                final int kept = Math.max(1, batches.size() - random.nextInt(60));
                assertTrue(writer.goBack(places.get(kept)));
                restart(0);
                for (int again = kept; again < batches.size(); again++)
                {
                    write(again);
                }
            }
        }
        assertEquals(List.of(1L, 2L), Sql.numbers(connection, "SELECT DISTINCT level FROM record_index ORDER BY 1"));
        check(order -> true);
        assertEquals(orders.all.stream().mapToInt(order -> order.reports).sum(),
            reader.rows(0, Integer.MAX_VALUE).size());
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 4_000})
    void shouldFindEverythingWithLittleMemoryForRecentKeys(final int cells) throws SQLException
    {
        restart(0);
        writer.store.index.recentCellsMax = cells;
        for (int i = 0; i < 400; i++)
        {
            happen(4);
        }
        check(order -> true);
    }

    @Test
    void shouldFindByTimeWhatAShardWithASlowClockHasDone() throws SQLException
    {
        restart(0);
        orders.addShard();
        for (int i = 1; i <= 100; i++)
        {
            orders.at(ReportedOrders.FIRST_NS + TimeUnit.SECONDS.toNanos(i % 2 == 0 ? i : i - 30));
            orders.place(1, 1, 1, "order-" + i, 1);
            happen(0);
        }
        final long fromNs = ReportedOrders.FIRST_NS + TimeUnit.SECONDS.toNanos(20);
        final long toNs = ReportedOrders.FIRST_NS + TimeUnit.SECONDS.toNanos(60);

        assertEquals(orders.all.stream().filter(order -> order.placedNs >= fromNs && order.placedNs < toNs)
            .map(order -> order.orderId).toList(),
            reader.orders(new RecordsQuery(1, 0).oldestFirst().between(fromNs, toNs)).rows().stream()
            .map(OrderRecord::orderId).toList());
    }

    @Test
    void shouldJudgeATradeIdByItsOwnShardWhenOlderTradesAreGone() throws SQLException
    {
        restart(0);
        orders.addShard();
        orders.nextMatchId(900);
        orders.trade(orders.place(1, 1, 1, "busy", 1), 1, 100);
        orders.nextMatchId(7);
        orders.trade(orders.place(1, 1, 2, "quiet", 1), 1, 100);
        happen(0);
        Tables.completeFrom(reader.sql, ReportedOrders.FIRST_NS);

        assertEquals(1, reader.trades(new RecordsQuery(1, 0).instrument(2).fromMatchId(7)).rows().size());
        assertThrows(
            IllegalArgumentException.class, () -> reader.trades(new RecordsQuery(1, 0).instrument(2).fromMatchId(6)));
    }

    @Test
    void shouldBeRipeForACommitBeforeItIsFull() throws SQLException
    {
        restart(0);
        for (int i = 1; i <= 4_096; i++)
        {
            assertFalse(writer.isBatchRipe());
            orders.place(0, 0, 1, "order-" + i, 1);
            deliver(orders.batch());
        }
        assertTrue(writer.isBatchRipe());
        assertFalse(writer.isBatchFull());
    }

    @Test
    void shouldGiveAnOpenOrderItsRowOnlyOnceItIsOfAge() throws SQLException
    {
        restart(0);
        for (int i = 1; i <= 100; i++)
        {
            orders.at(ReportedOrders.FIRST_NS + TimeUnit.SECONDS.toNanos(i));
            happen(20);
        }
        final long agedNs = ReportedOrders.FIRST_NS + TimeUnit.MILLISECONDS.toNanos(70_500);
        final List<Order> open = orders.all.stream().filter(Order::isOpen).toList();
        assertTrue(open.stream().anyMatch(order -> order.placedNs > agedNs));
        assertEquals(open.stream().filter(order -> order.placedNs < agedNs).map(order -> order.orderId).toList(),
            Sql.numbers(connection, "SELECT order_id FROM record_aged ORDER BY first_id"));
        check(order -> true);

        restart(0);
        assertEquals(List.of((long)open.size()), Sql.numbers(connection, "SELECT COUNT(*) FROM record_aged"));
        check(order -> true);
    }

    @Test
    void shouldWriteFewPagesForOpenOrdersWhoseIdsComeInNoOrder() throws SQLException
    {
        restart(0);
        final int count = 200;
        listAsOpen(1, 20 * count);
        Sql.execute(connection, "COMMIT", "PRAGMA wal_checkpoint(TRUNCATE)", "BEGIN");

        listAsOpen(20 * count + 1, count);

        final long logPages = directory.resolve(Records.FILE_NAME + "-wal").toFile().length() / 4_096;
        assertTrue(logPages > 0 && logPages < count / 3, logPages + " pages for " + count + " orders");
    }

    private void listAsOpen(final long firstId, final int count) throws SQLException
    {
        orders.place(0, 0, 1, "order-" + firstId, 1);
        happen(0);
        final byte[] body = reader.rows(0, 1).get(0).body();
        writer.store.open(LongStream.range(firstId, firstId + count)
            .mapToObj(id -> new Row(id, 0, id, (1L + random.nextInt(1_000)) << 32 | id, body))
            .map(row -> new YoungOrders.OpenOrder(row, row)).toList());
        connection.commit();
    }

    @Test
    void shouldForgetWholeOrdersAndAtLastKeepNothing() throws SQLException
    {
        restart(1);
        for (int i = 1; i <= 400; i++)
        {
            orders.at(ReportedOrders.FIRST_NS + TimeUnit.MINUTES.toNanos(10 * i));
            happen(4);
            if (0 == i % 130)
            {
                restart(1);
            }
        }
        final long forgottenSeq = reader.extent().forgottenSeq();
        final long keptMinutes = 4_000 - ChronoUnit.MINUTES.between(
            Instant.EPOCH.plusNanos(ReportedOrders.FIRST_NS), reader.completeFrom().orElseThrow());
        assertTrue(keptMinutes >= 1_440 && keptMinutes <= 1_450, keptMinutes + " minutes");
        check(order -> order.isOpen() || order.lastSeq > forgottenSeq);

        orders.all.stream().filter(Order::isOpen).forEach(orders::cancel);
        happen(0);
        orders.at(ReportedOrders.FIRST_NS + TimeUnit.DAYS.toNanos(10));
        happen(0);
        for (final String table : List.of("record_blocks", "record_batches", "record_index", "record_aged"))
        {
            assertEquals(List.of(0L), Sql.numbers(connection, "SELECT COUNT(*) FROM " + table), table);
        }
        assertEquals(List.of(0L), Sql.numbers(connection, "SELECT stored_bytes FROM record_state"));
    }

    @Test
    void shouldKeepEndedOrdersAndAllTradesOverAGap() throws SQLException
    {
        restart(0);
        for (int i = 0; i < 200; i++)
        {
            happen(4);
        }
        final Checkpoint place = new Checkpoint(orders.eventSeq() + 9, 1, -ReportedOrders.FIRST_NS);
        writer.onSnapshot(new VenueSnapshot(place, List.of()));
        writer.commit(place);

        check(order -> !order.isOpen());
        assertEquals(orders.trades.stream().filter(trade -> 0 == trade.order().participantId)
            .map(ReportedOrders.Trade::eventSeq).toList(),
            all(reader::trades, () -> new RecordsQuery(0, 0)).stream().map(Execution::eventSeq).toList());
    }

    @Test
    void shouldFindTheOrdersOfASnapshotAmongOlderRows() throws SQLException
    {
        restart(0);
        for (int i = 0; i < 200; i++)
        {
            orders.place(i % 2, 0, 1, "resting-" + i, 1_000_000);
            orders.other();
            happen(3);
        }
        final RowStore store = new RowStore(Sql.caching(connection));
        store.listYoung();
        final List<Row> imported = new ArrayList<>();
        final List<Row> rows = reader.rows(0, Integer.MAX_VALUE);
        for (final Row row : rows)
        {
            if (String.valueOf(row.newClOrdId()).startsWith("resting-") && row.orderId() > 0 &&
                RowStore.newestOfOpen(Sql.caching(connection), row.orderId()).isPresent())
            {
                // One event later, where no row is.
                final byte[] body = row.body().clone();
                ByteBuffer.wrap(body).putLong(row.id() + 2);
                imported.add(new Row(row.id() + 2, row.participantId(), row.timeNs(), row.orderId(), body));
            }
        }
        store.replaceOpenOrders(imported);

        assertTrue(imported.size() > 100, imported.size() + " orders");
        for (final Row row : imported)
        {
            assertEquals(row.orderId(), reader.order(row.participantId(), row.newClOrdId()).orElseThrow().orderId());
            assertEquals(1, reader.executions(row.participantId(), row.orderId(), 0, 9).size());
        }
        final List<Long> expected =
            imported.stream().filter(row -> 1 == row.participantId()).map(Row::orderId).toList();
        assertEquals(expected, all(reader::orders, () -> new RecordsQuery(1, 0).open(true)).stream()
            .map(OrderRecord::orderId).toList());
        assertEquals(expected, all(reader::orders, () -> new RecordsQuery(1, 0)).stream().filter(OrderRecord::isOpen)
            .map(OrderRecord::orderId).toList());
    }

    private void restart(final int retentionDays) throws SQLException
    {
        if (null != writer)
        {
            writer.onRelease();
        }
        writer = new RecordsWriter(database, connection, CATALOG, Retention.ofDays(retentionDays));
    }

    private void happen(final int steps)
    {
        for (int i = 0; i < steps; i++)
        {
            orders.step(random);
        }
        batches.add(orders.batch());
        places.add(new Checkpoint(orders.eventSeq(), batches.size()));
        write(batches.size() - 1);
    }

    private void write(final int index)
    {
        deliver(batches.get(index));
        writer.commit(places.get(index + 1));
    }

    private void deliver(final byte[] batch)
    {
        EventStream.forEachEvent(new MessageHeaderDecoder(), new UnsafeBuffer(batch), 0, batch.length,
            (templateId, buffer, offset, length, eventSeq) -> writer.onEvent(templateId, buffer, offset, length));
    }

    private void check(final Predicate<Order> isKept)
    {
        for (final Order order : orders.all)
        {
            final int id = order.participantId;
            if (isKept.test(order) && 0 == random.nextInt(3))
            {
                assertEquals(text(order), text(reader.order(id, order.orderId).orElseThrow()), "seed " + SEED);
                assertEquals(order.reports, reader.executions(id, order.orderId, 0, 1_000).size(), "seed " + SEED);
                order.clOrdIds.forEach(clOrdId -> assertEquals(
                    Optional.of(order.orderId), reader.order(id, clOrdId).map(OrderRecord::orderId), "seed " + SEED));
            }
        }
        final long fromNs = orders.all.get(orders.all.size() * 3 / 4).placedNs;
        final long toNs = orders.all.get(orders.all.size() * 7 / 8).placedNs;
        final Predicate<Order> isOwn = isKept.and(order -> 1 == order.participantId);
        checkList(() -> new RecordsQuery(1, 0), isOwn);
        checkList(() -> new RecordsQuery(1, 0).open(true), isOwn.and(Order::isOpen));
        checkList(() -> new RecordsQuery(1, 11).open(false).instrument(2),
            isOwn.and(order -> !order.isOpen() && 11 == order.accountId && 2 == order.instrumentId));
        if (reader.completeFrom().filter(Instant.EPOCH.plusNanos(fromNs)::isBefore).isEmpty())
        {
            checkList(() -> new RecordsQuery(1, 0).between(fromNs, toNs),
                isOwn.and(order -> order.placedNs >= fromNs && order.placedNs < toNs));
        }
    }

    private void checkList(final Supplier<RecordsQuery> query, final Predicate<Order> isWanted)
    {
        assertEquals(orders.all.stream().filter(isWanted).map(ManyBlocksTest::text).toList(),
            all(reader::orders, query).stream().map(ManyBlocksTest::text).toList(), "seed " + SEED);
    }

    /** Oldest first. It pages through the list from both ends. */
    private static <T> List<T> all(final Function<RecordsQuery, Page<T>> list, final Supplier<RecordsQuery> query)
    {
        final List<T> oldestFirst = pages(list, () -> query.get().oldestFirst());
        final List<T> newestFirst = pages(list, query);
        Collections.reverse(newestFirst);
        assertEquals(oldestFirst, newestFirst);
        return oldestFirst;
    }

    private static <T> List<T> pages(final Function<RecordsQuery, Page<T>> list, final Supplier<RecordsQuery> query)
    {
        final List<T> rows = new ArrayList<>();
        Cursor next = null;
        do
        {
            final Page<T> page = list.apply(query.get().limit(61).after(next));
            rows.addAll(page.rows());
            next = page.next();
        }
        while (null != next);
        return rows;
    }

    private static String text(final Order order)
    {
        return List.of(order.orderId, order.lastSeq, order.status, order.placedNs, order.value).toString();
    }

    private static String text(final OrderRecord order)
    {
        return List.of(order.orderId(), order.last().eventSeq(), order.last().ordStatus(), order.placedNs(),
            order.value()).toString();
    }
}

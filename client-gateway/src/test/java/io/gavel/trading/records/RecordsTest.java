package io.gavel.trading.records;

import io.gavel.client.Account;
import io.gavel.client.NewOrder;
import io.gavel.client.ReplaceOrder;
import io.gavel.database.Database;
import io.gavel.database.Schema;
import io.gavel.database.Sql;
import io.gavel.database.SqliteDatabase;
import io.gavel.gateway.FrozenStores;
import io.gavel.gateway.ReplayedBatches;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.gateway.projection.Projection;
import io.gavel.gateway.projection.Retention;
import io.gavel.schema.ApiKeyRevokedEncoder;
import io.gavel.schema.FeeAccountSetEncoder;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.OrderTermsEncoder;
import io.gavel.schema.PostOnly;
import io.gavel.schema.Side;
import io.gavel.trading.groups.NotServedException;
import io.gavel.trading.groups.ParticipantSet;
import io.gavel.trading.records.RecordsQuery.Cursor;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import org.agrona.DirectBuffer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What is known of orders and executions, whatever happened on the way. */
class RecordsTest
{
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(120);
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final Retention FOR_EVER = Retention.ofDays(0);
    private static final Listing SHARE =
        new Listing(1, "ACME", new Asset(2, "ACME", 0), new Asset(1, "USD", 2), 10_000_000_000L, 10);

    final ReportedOrders orders = new ReportedOrders();
    final List<byte[]> batches = new CopyOnWriteArrayList<>();
    final List<Integer> keyChanges = new CopyOnWriteArrayList<>();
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
        return Records.launch(database, Retention.ofDays(retentionDays), id -> SHARE, id -> SHARE.quote(), streams);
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

    @Test
    void shouldShareGivenIdsAndDeleteOnlyOldOnesWhoseOrdersAreGone()
    {
        final long nowMs = TimeUnit.DAYS.toMillis(2);
        final GivenIds.Entry open = new GivenIds.Entry(new GivenIds.Key(1, "open", 7), "limit", "stop");
        final GivenIds.Entry gone = new GivenIds.Entry(new GivenIds.Key(1, "gone", 0), "long", null);
        final GivenIds.Entry young = new GivenIds.Entry(new GivenIds.Key(1, "young", 0), "stop", null);
        try (GivenIds one = new GivenIds(database); GivenIds other = new GivenIds(database))
        {
            one.add(open, 0).join();
            one.add(gone, 0).join();
            other.add(young, nowMs).join();

            other.trim(nowMs, due -> completedFuture(due.stream().filter(key -> !open.key().equals(key)).toList()))
                .join();

            assertEquals(Map.of(open.key(), open, young.key(), young),
                one.of(List.of(open.key(), gone.key(), young.key())).join());
            assertEquals(List.of(open), other.withLeg(1, "stop").join());
        }
    }

    /** The process ends at any time, and another one goes on behind the last commit. */
    @ParameterizedTest
    @ValueSource(longs = 1)
    void shouldKnowEveryOrderAndTrade(final long seed) throws SQLException
    {
        final Random random = new Random(seed);
        for (int i = 0; i < 80; i++)
        {
            if (40 == i)
            {
                // A newer build has run in between.
                FrozenStores.migrateFurther(Tables.schema(database), FrozenStores.widening("record_blocks",
                    "record_batches", "record_index", "record_aged", "record_reached", "record_state",
                    "record_young", "record_accounts", "record_balances", "record_positions"));
            }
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

    @ParameterizedTest
    @ValueSource(longs = 2)
    @Tag("long")
    void shouldKnowThemWithAnotherSeed(final long seed) throws SQLException
    {
        shouldKnowEveryOrderAndTrade(seed);
    }

    private void writeForAWhile(final Random random) throws SQLException
    {
        try (Connection connection = database.connect())
        {
            assertTrue(Tables.schema(database).claim(connection));
            final RecordsWriter writer = new RecordsWriter(
                database, connection, new Catalog(id -> SHARE, id -> SHARE.quote()), FOR_EVER);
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
            assertTrue(read(records, reader -> reader.order(0, "a\0")).isEmpty());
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
            assertEquals(List.of(7L, 8L, 8L), read(records,
                reader -> List.of(reader.keptAfter(0, 2), reader.keptAfter(0, 8), reader.keptAfter(1, 2))));
            assertEquals(List.of(Updates.ANYBODY), read(records, reader -> reader.keyChanges(6)));
            try (Updates updates = new Updates(records, keyChanges::add))
            {
                assertTrue(listen(updates, 0, 6).awaitFailure().startsWith("afterSeq 6: updates are kept after 7"));
                listen(updates, 0, 7).expect(List.of(8L));
            }

            orders.at(ReportedOrders.FIRST_NS + 22 * DAY_NS);
            orders.trade(open, 1, 100);
            happen();
            assertEquals(List.of(open.orderId), read(records, reader ->
                reader.orders(new RecordsQuery(0, 0))).rows().stream().map(OrderRecord::orderId).toList());
        }
    }

    private Records launch(final Retention retention)
    {
        return Records.launch(database, retention, id -> SHARE, id -> SHARE.quote(),
            (from, listener) -> new ReplayedBatches(batches, from, listener));
    }

    @Test
    void shouldLevelOffAtItsSizeAndKeepOpenAndNewOrders() throws SQLException
    {
        final long size = 200_000;
        final ReportedOrders.Order open = orders.place(0, 0, 1, "open", 5);
        try (Records records = launch(new Retention(0, size)); Connection connection = database.connect())
        {
            for (int minute = 0; minute < 60; minute++)
            {
                orders.at(ReportedOrders.FIRST_NS + TimeUnit.MINUTES.toNanos(minute));
                for (int i = 0; i < 100; i++)
                {
                    orders.cancel(orders.place(0, 0, 1, minute + "-" + i, 5));
                }
                happen();
                read(records, reader -> 0);
            }
            final long bytes = Sql.numbers(connection, "SELECT SUM(LENGTH(body)) FROM record_blocks").get(0);
            assertTrue(bytes > size / 4 && bytes < size, bytes + " bytes");
            assertEquals(List.of(true, false, true), read(records, reader -> Stream.of("open", "1-0", "55-0")
                .map(id -> reader.order(0, id).isPresent()).toList()));

            final RecordsQuery early = new RecordsQuery(0, 0).between(ReportedOrders.FIRST_NS, Long.MAX_VALUE);
            final Instant complete = read(records, RecordsReader::completeFrom).orElseThrow();
            assertTrue(assertThrows(CompletionException.class, () -> read(records, reader -> reader.orders(early)))
                .getMessage().contains("complete from " + complete));
            assertEquals(open.orderId,
                read(records, reader -> reader.orders(early.open(true))).rows().get(0).orderId());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldDeleteByDefaultOnlyInRecordsThatAreNew(final boolean isNew) throws SQLException
    {
        if (!isNew)
        {
            final Schema now = Tables.schema(database);
            try (Connection connection = database.connect())
            {
                new Schema(database, now.name(), "updates", now.commitTable(), now.steps().subList(0, 3))
                    .migrate(connection);
                RowTables.REACHED.commit(connection, Checkpoint.BEGINNING);
            }
        }
        orders.cancel(orders.place(0, 0, 1, "old", 5));
        orders.at(ReportedOrders.FIRST_NS + 31 * DAY_NS);
        orders.place(0, 0, 1, "new", 5);
        happen();
        try (Records records = launch(Retention.DEFAULT))
        {
            assertEquals(isNew, read(records, reader -> reader.order(0, "old")).isEmpty());
        }
    }

    @Test
    void shouldRefuseToListTradesThatAreDeleted()
    {
        final ReportedOrders.Order old = orders.place(0, 0, 1, "old", 2);
        orders.trade(old, 1, 100);
        orders.trade(old, 1, 100);
        orders.at(ReportedOrders.FIRST_NS + 3 * DAY_NS);
        orders.trade(orders.place(0, 0, 1, "new", 5), 1, 100);
        happen();
        try (Records records = launch(1))
        {
            final long kept = read(records, reader -> reader.trades(new RecordsQuery(0, 0).fromMatchId(1)))
                .rows().get(0).report().matchId();
            assertEquals(1,
                read(records, reader -> reader.trades(new RecordsQuery(0, 0).fromMatchId(kept))).rows().size());
            for (final RecordsQuery gone : List.of(new RecordsQuery(0, 0).fromMatchId(kept - 1),
                new RecordsQuery(0, 0).order(old.orderId), new RecordsQuery(0, 0).between(0, ReportedOrders.FIRST_NS)))
            {
                assertTrue(assertThrows(CompletionException.class, () -> read(records, reader -> reader.trades(gone)))
                    .getMessage().contains("complete from"));
            }
        }
    }

    @Test
    void shouldReplaceItsOpenOrdersByThoseOfASnapshotBehindAPurge() throws SQLException
    {
        orders.cancel(orders.place(0, 0, 1, "closed", 5));
        final ReportedOrders.Order unseen = orders.place(0, 0, 1, "ended-unseen", 5);
        orders.trade(unseen, 1, 100);
        orders.trade(unseen, 1, 100);
        orders.bust(orders.trades.get(0));
        happen();
        try (Records records = launch(0))
        {
            read(records, reader -> 0);
        }
        try (Connection connection = database.connect())
        {
            final Catalog catalog = new Catalog(id -> SHARE, id -> SHARE.quote());
            final RecordsWriter writer = new RecordsWriter(database, connection, catalog, FOR_EVER);
            final Checkpoint place = new Checkpoint(900, 64_000, -ReportedOrders.FIRST_NS - DAY_NS);
            writer.onSnapshot(new VenueSnapshot(place, List.of()));
            writer.commit(place);

            final RecordsReader reader = new RecordsReader(connection, catalog);
            assertEquals(List.of("closed"),
                reader.orders(new RecordsQuery(0, 0)).rows().stream().map(order -> order.last().clOrdId()).toList());
            assertEquals(Instant.EPOCH.plusNanos(1 - place.timeNs()), reader.completeFrom().orElseThrow());
            assertTrue(reader.order(0, unseen.orderId).isEmpty());
            final List<Execution> trades = reader.trades(new RecordsQuery(0, 0).oldestFirst()).rows();
            assertEquals(3, trades.size());
            assertEquals(3, reader.trades(new RecordsQuery(0, 0).order(unseen.orderId)).rows().size());
            assertEquals(1, trades.stream().limit(2).flatMap(each -> reader.standing(each.report()).stream()).count());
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
        final List<Boolean> isRestored = new CopyOnWriteArrayList<>();
        try (Records records = launch(database, 0, (from, listener) ->
        {
            final Projection.Stream before = new ReplayedBatches(batches, from, listener);
            final List<Projection.Stream> after = new ArrayList<>();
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
            try (Updates updates = new Updates(records, keyChanges::add))
            {
                final Heard heard = listen(updates, 0, 0);
                heard.expect(List.of(1L));
                isRestored.add(true);
                assertTrue(heard.awaitFailure().startsWith("the venue was restored"));
            }
            assertTrue(records.askBehind(2, PATIENCE_NS, reader -> reader.order(0, "new")).join().isPresent());
            assertTrue(records.askBehind(2, PATIENCE_NS, reader -> reader.order(0, "lost")).join().isEmpty());
        }
    }

    @Test
    @Tag("slow")
    @Timeout(600)
    void shouldHaveTheBalancesPositionsAndTermsOfARealVenue()
    {
        try (RecordedVenue venue = new RecordedVenue())
        {
            final int participantId = venue.trader.participantId();
            final long accountId = venue.accounts.get(1);
            venue.trade(1, 2, 1, "100.1");
            venue.trade(1, 2, 3, "120.5");
            checkHoldings(venue, "4.000 at 115.4", 1, 2);
            venue.operator.ledger().correctTrade(2, RecordedVenue.SYMBOL, new BigDecimal(110), new BigDecimal(2))
                .join();
            checkHoldings(venue, "3.000 at 106.7", 1, 2);
            venue.operator.withdraw(accountId, "USD", BigDecimal.TEN).join();
            venue.trader.transfer(venue.accounts.get(2), accountId, "BTC", BigDecimal.ONE, 0).join();
            venue.trade(0, 1, 2, "130.3");
            checkHoldings(venue, "1.000 at 106.7", 0, 1);
            venue.operator.ledger().bustTrade(1).join();
            venue.operator.ledger().bustTrade(3).join();
            checkHoldings(venue, "2.000 at 106.7", 0, 1);

            final long orderId = venue.trader.placeOrder(NewOrder.limit(RecordedVenue.SYMBOL, Side.BUY, 5, "90")
                .account(accountId).displayQuantity(1).postOnly(PostOnly.REJECT)).join().orderId();
            venue.trader.replaceOrder(ReplaceOrder.of(orderId).symbol(RecordedVenue.SYMBOL).price("90").quantity(5)
                .displayQuantity(2)).join();
            venue.trader.cancelOrder(orderId).join();
            venue.read(database, reader ->
            {
                assertEquals(List.of("1.000 REJECT", "2.000 REJECT", "2.000 REJECT"),
                    reader.executions(participantId, orderId, 0, 10).stream().map(each -> each.order().terms())
                        .map(terms -> terms.displayQty() + " " + terms.postOnly()).toList());
                assertEquals(List.of("TRANSFER 1.00000000", "WITHDRAWAL -10.0000", "DEPOSIT 100000.0000"),
                    reader.movements(new RecordsQuery(participantId, accountId)).rows().stream()
                        .map(each -> each.kind() + " " + each.amount()).toList());
                assertEquals(List.of("TRADE_CORRECT FILLED 120.5", "TRADE FILLED 120.5"),
                    reader.trades(new RecordsQuery(participantId, accountId).side(Side.BUY).fromMatchId(2)).rows()
                        .stream().map(each -> each.report().execType() + " " + each.order().last().ordStatus() + " " +
                            each.order().averagePrice()).toList());
                return 0;
            });
        }
    }

    @Test
    @Tag("slow")
    @Timeout(600)
    void shouldGoBackToWhatItHadAtAnEvent() throws SQLException
    {
        try (RecordedVenue venue = new RecordedVenue(); Connection connection = database.connect())
        {
            venue.trade(1, 2, 1, "100");
            final long accountId = venue.accounts.get(1);
            venue.trader.placeOrder(NewOrder.limit(RecordedVenue.SYMBOL, Side.BUY, 5, "90").account(accountId)).join();
            final long cancelled = venue.trader.placeOrder(
                NewOrder.limit(RecordedVenue.SYMBOL, Side.BUY, 5, "80").account(accountId)).join().orderId();
            venue.read(database, reader -> 0);
            final Checkpoint kept = Tables.REACHED.read(connection);
            final List<String> before = rows(connection);

            venue.trade(1, 2, 3, "120");
            venue.trade(1, 2, 5, "90");
            venue.trader.cancelOrder(cancelled).join();
            venue.operator.withdraw(accountId, "USD", BigDecimal.TEN).join();
            venue.trader.transfer(venue.accounts.get(2), accountId, "BTC", BigDecimal.ONE, 0).join();
            venue.read(database, reader -> 0);
            assertNotEquals(before, rows(connection));
            final Listing listing = venue.trader.instrument(RecordedVenue.SYMBOL);
            final Catalog catalog = new Catalog(id -> listing, id -> listing.quote());

            assertTrue(new RecordsWriter(database, connection, catalog, FOR_EVER).goBack(kept));
            assertEquals(before, rows(connection));
            assertEquals(kept, Tables.REACHED.read(connection));
            connection.rollback();

            venue.operator.ledger().bustTrade(1).join();
            venue.read(database, reader -> 0);
            assertFalse(new RecordsWriter(database, connection, catalog, FOR_EVER).goBack(kept),
                "a bust can't be undone");
        }
    }

    private static List<String> rows(final Connection connection) throws SQLException
    {
        final Sql sql = Sql.caching(connection);
        new RowStore(sql).listYoung();
        final List<String> rows = Stream.of("id, last_id, LENGTH(body) FROM record_blocks",
            "order_id, first_id, last_id FROM record_aged", "account_id, asset_id, minor FROM record_balances",
            "account_id, lots, ROUND(CAST(average_ticks AS NUMERIC)) FROM record_positions")
            .flatMap(table -> sql.list(row -> row.getLong(1) + " " + row.getString(2) + " " + row.getLong(3),
                "SELECT " + table).stream()).sorted().toList();
        connection.rollback();
        return rows;
    }

    /** The second account has a position, and the newest trades of some have the balances that the venue has. */
    private void checkHoldings(final RecordedVenue venue, final String position, final int... traded)
    {
        final int participantId = venue.trader.participantId();
        assertEquals(List.of(position), venue.read(database, reader ->
        {
            for (final int place : traded)
            {
                final long accountId = venue.accounts.get(place);
                final Account account = venue.trader.account(accountId).join();
                final Execution newest = reader.trades(new RecordsQuery(participantId, accountId)).rows().get(0);
                assertEquals(0, account.balance("BTC").balance().compareTo(newest.baseBalance()), position);
                assertEquals(account.balance("USD").balance(), newest.quoteBalance(), position);
            }
            return reader.positions(participantId, venue.accounts.get(1));
        }).stream().map(each -> each.quantity() + " at " + each.averageEntryPrice()).toList());
    }

    private Records launch(final String serves, final boolean forgetsOthers)
    {
        return Records.launch(database, FOR_EVER, new Coverage(ParticipantSet.parse(serves), forgetsOthers),
            new Catalog(id -> SHARE, id -> SHARE.quote()),
            (from, listener) -> new ReplayedBatches(batches, from, listener));
    }

    private void happenRandomly(final Random random)
    {
        for (int step = 0; step < 150; step++)
        {
            orders.step(random);
            if (0 == step % 10)
            {
                happen();
            }
        }
        happen();
    }

    /** Participant 1 gets the fees of both. */
    @Test
    void shouldAnswerForItsParticipantsAsWholeRecordsDoAndKeepNothingOfOthers()
    {
        LongStream.of(0, 1, 10, 11).forEach(accountId -> orders.addAccount(accountId, (int)accountId / 10));
        orders.next(new FeeAccountSetEncoder()).accountId(10);
        final Random random = new Random(3);
        happenRandomly(random);
        final Function<RecordsReader, Object> ofOne = reader -> List.of(reader.positions(1, 0),
            reader.rows(1, 0, 1_000).stream().map(row -> row.id() + Arrays.toString(row.body())).toList());
        try (Records whole = launch(0))
        {
            read(whole, ofOne);
        }
        happenRandomly(random);

        final Object ofPart;
        try (Records part = launch("1/2", true))
        {
            ofPart = read(part, ofOne);
            assertEquals(List.of(), read(part, reader -> reader.rows(0, 0, 1)));
            assertEquals(List.of(), read(part, reader -> reader.orders(new RecordsQuery(0, 0).open(true)).rows()));
            assertInstanceOf(NotServedException.class, assertThrows(CompletionException.class,
                () -> part.askBehind(0, 0, PATIENCE_NS, reader -> 0).join()).getCause());
            part.forget();
            assertEquals(ofPart, read(part, ofOne));
        }
        Sql.run("cannot clear", () ->
        {
            try (Connection connection = database.connect())
            {
                Tables.clear(database, connection);
                connection.commit();
            }
        });
        try (Records whole = launch(0))
        {
            assertEquals(read(whole, ofOne), ofPart);
        }
    }

    @ParameterizedTest
    @CsvSource({"all, true, lack participant 0", "1/4, false, --forget-others", "0/2, true, --serves 1/2"})
    void shouldRefuseRecordsOfOtherParticipants(final String serves, final boolean forgetsOthers, final String said)
    {
        happenRandomly(new Random(4));
        try (Records part = launch("1/2", false))
        {
            read(part, reader -> 0);
        }

        try (Records other = launch(serves, forgetsOthers))
        {
            final String message =
                other.refusal().toCompletableFuture().orTimeout(60, TimeUnit.SECONDS).join().getMessage();
            assertTrue(message.contains(said), message);
        }
        try (Records same = launch("1/4,3/4", false))
        {
            assertFalse(read(same, reader -> reader.rows(1, 0, 1)).isEmpty());
        }
    }

    @Test
    void shouldNotGuessBalancesThatPurgedEventsMayHaveChanged()
    {
        orders.addAccount(1, 0);
        orders.transfer(9, 1, 10_000);
        final ReportedOrders.Order order = orders.place(0, 1, 1, "a", 5);
        orders.trade(order, 1, 100);
        happen();
        // Nobody gets this batch.
        orders.batch();
        orders.transfer(9, 1, 20_000);
        orders.trade(order, 1, 100);
        orders.next(new FeeAccountSetEncoder()).accountId(9);
        orders.transfer(9, 1, 30_000);
        orders.trade(order, 1, 100);
        happen();
        try (Records records = launch(0))
        {
            assertEquals(List.of("10 89.99", "null null", "null 289.99"),
                read(records, reader -> reader.trades(new RecordsQuery(0, 1).oldestFirst())).rows().stream()
                    .map(each -> each.baseBalance() + " " + each.quoteBalance()).toList());
        }
    }

    @Test
    void shouldListBehindAnOrderAmongOthersOfTheSameTime()
    {
        final List<ReportedOrders.Order> placed =
            Stream.of("a", "b", "c").map(id -> orders.place(0, 0, 1, id, 1)).toList();
        happen();
        try (Records records = launch(0))
        {
            final RecordsQuery query = new RecordsQuery(0, 0).oldestFirst()
                .after(Cursor.behind(placed.get(1).placedNs, placed.get(1).lastSeq));
            assertEquals(List.of(placed.get(2).orderId),
                read(records, reader -> reader.orders(query)).rows().stream().map(OrderRecord::orderId).toList());
        }
    }

    @Test
    void shouldKeepTermsWhoseReportComesAfterARestart()
    {
        orders.next(new OrderTermsEncoder()).parentOrderId(77);
        happen();
        try (Records records = launch(0))
        {
            read(records, reader -> 0);
        }
        final ReportedOrders.Order exit = orders.place(0, 0, 1, "exit", 5);
        orders.place(0, 0, 1, "plain", 5);
        happen();
        try (Records records = launch(0))
        {
            assertEquals(exit.orderId, read(records, reader -> reader.exitOf(0, 77)).orElseThrow().orderId());
            assertTrue(read(records, reader -> reader.exitOf(1, 77)).isEmpty());
            assertEquals(Terms.NONE, read(records, reader -> reader.order(0, "plain")).orElseThrow().terms());
        }
    }

    @Test
    void shouldAnswerOthersWhileOneParticipantsQuestionsTakeLong()
    {
        happen();
        final CompletableFuture<Integer> slow = new CompletableFuture<Integer>().orTimeout(2, TimeUnit.MINUTES);
        try (Records records = launch(0))
        {
            final List<CompletableFuture<Integer>> asked = IntStream.rangeClosed(0, 256)
                .mapToObj(i -> records.askBehind(1, 1, PATIENCE_NS, reader -> slow.join())).toList();
            assertEquals(2, records.askBehind(2, 1, PATIENCE_NS, reader -> 2).join());
            assertInstanceOf(RejectedExecutionException.class,
                assertThrows(CompletionException.class, asked.get(256)::join).getCause());
            slow.complete(1);
            assertEquals(1, asked.get(255).join());
        }
    }

    @Test
    void shouldKeepTheConnectionOfAQuestionThatRefuses()
    {
        happen();
        try (Records records = launch(0))
        {
            final RecordsReader used = read(records, reader -> reader);
            assertThrows(CompletionException.class, () -> read(records, reader -> reader.order(0, 1).orElseThrow()));
            assertSame(used, read(records, reader -> reader));
        }
    }

    static Heard listen(final Updates updates, final int participantId, final long afterSeq)
    {
        final Heard heard = new Heard();
        updates.subscribe(participantId, afterSeq, heard);
        return heard;
    }

    /** Orders and transfers of the first participant, between orders of another; returns the eventSeqs of his. */
    private List<Long> beBusy(final Random random, final int events)
    {
        final List<Long> own = new ArrayList<>();
        for (int i = 0; i < events; i++)
        {
            // A new leader's clock may be behind.
            orders.at(ReportedOrders.FIRST_NS + orders.eventSeq() - random.nextInt(5));
            final int rows = random.nextInt(3);
            if (2 == rows)
            {
                orders.transfer(1, 2, 1);
            }
            else
            {
                orders.reject(1 - rows, 1, 1, "");
            }
            own.addAll(Collections.nCopies(rows, orders.eventSeq()));
        }
        happen();
        return own;
    }

    @Test
    void shouldGiveEachListenerItsUpdatesOnceAndInOrderFromWhereverItBegins()
    {
        final Random random = new Random(1);
        orders.addAccount(1, 0);
        orders.addAccount(2, 0);
        final List<Long> expected = beBusy(random, 300);
        try (Records records = launch(0); Updates updates = new Updates(records, keyChanges::add))
        {
            final Heard quick = listen(updates, 0, 0);
            final Heard slow = new Heard();
            slow.callsMax = 6;
            updates.subscribe(0, 0, slow);
            final Map<Long, Heard> resumed = new HashMap<>();
            for (int i = 0; i < 20; i++)
            {
                final long afterSeq = orders.eventSeq() - 30 + random.nextInt(60);
                resumed.put(afterSeq, listen(updates, 0, afterSeq));
                expected.addAll(beBusy(random, 10 == i ? 3_000 : 20));
                quick.expect(expected);
            }
            assertEquals(6, slow.calls.size());
            slow.callsMax = Integer.MAX_VALUE;
            slow.expect(expected);
            resumed.forEach((afterSeq, heard) -> heard.expect(expected.stream().filter(at -> at > afterSeq).toList()));
            Stream.concat(quick.calls.stream(), slow.calls.stream()).forEach(call ->
            {
                assertTrue(call.size() <= 100);
                assertEquals(0, call.stream().filter(Movement.class::isInstance)
                    .mapToInt(half -> ((Movement)half).amount().signum()).sum(), "a transfer was split");
            });
        }
    }

    @Test
    void shouldTellTenThousandListenersTheirOwnAndNothingAfterTheirEnd()
    {
        happen();
        try (Records records = launch(0); Updates updates = new Updates(records, keyChanges::add))
        {
            read(records, reader -> 0);
            final List<Heard> all = IntStream.range(0, 10_000).mapToObj(id -> listen(updates, id, 1)).toList();
            final Heard closed = new Heard();
            updates.subscribe(7, 1, closed).close();
            orders.next(new ApiKeyRevokedEncoder()).participantId(7);
            IntStream.range(0, all.size()).forEach(id -> orders.reject(id, 0, 1, "a"));
            happen();
            Awaitility.await().atMost(2, TimeUnit.MINUTES).until(() -> all.stream().noneMatch(h -> h.calls.isEmpty()));
            for (int id = 0; id < all.size(); id++)
            {
                assertEquals(List.of(id + 3L), all.get(id).calls.get(0).stream().map(Update::eventSeq).toList());
            }
            assertEquals(List.of(), closed.calls);
            assertEquals(List.of(7), keyChanges);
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

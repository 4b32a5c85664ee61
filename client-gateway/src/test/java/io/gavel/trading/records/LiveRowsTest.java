package io.gavel.trading.records;

import io.gavel.client.ExecutionReport;
import io.gavel.database.Database;
import io.gavel.database.SqliteDatabase;
import io.gavel.events.LostEvents;
import io.gavel.events.LostEventsException;
import io.gavel.gateway.ReplayedBatches;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.projection.Projection;
import io.gavel.gateway.projection.Retention;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.LongStream;

import static io.gavel.trading.records.RecordsTest.listen;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What streams and answers get while the database's commits wait or fail. */
@Timeout(300)
class LiveRowsTest
{
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(120);
    private static final Listing SHARE =
        new Listing(1, "ACME", new Asset(2, "ACME", 0), new Asset(1, "USD", 2), 10_000_000_000L, 10);

    private final ReportedOrders orders = new ReportedOrders();
    private final List<byte[]> batches = new CopyOnWriteArrayList<>();
    // Commits of rows wait for it, and fail where it gives false.
    private volatile CompletableFuture<Boolean> mayCommit = CompletableFuture.completedFuture(true);
    private volatile boolean isCommitWaiting;
    // What a restore has lost; null before it.
    private volatile LostEvents lost;

    @TempDir
    private Path directory;

    @Test
    void shouldStreamWhatIsNotCommittedAndHaveReadsWaitForIt()
    {
        final ReportedOrders.Order old = orders.place(0, 0, 1, "old", 5);
        orders.trade(old, 1, 100);
        try (Records records = launch("a"))
        {
            commit(records);
        }
        try (Records records = launch("a"); Updates updates = new Updates(records, id -> {}))
        {
            final ReportedOrders.Order young = orders.place(0, 0, 1, "young", 5);
            commit(records);
            final Heard heard = listen(updates, 0, 0);
            heard.expect(upTo(3));
            orders.trade(young, 1, 10);
            final CompletableFuture<Long> read = holdCommit(records);

            orders.trade(old, 1, 200);
            orders.trade(young, 1, 20);
            happen();
            heard.expect(upTo(6));
            listen(updates, 0, 0).expect(upTo(6));
            final List<Execution> all = updatesOf(heard).stream().map(Execution.class::cast).toList();
            assertEquals(List.of(0L, 100L, 0L, 10L, 300L, 30L), all.stream().map(at -> at.order().value()).toList());
            final ExecutionReport newest = all.get(5).report();
            assertEquals(all.get(5), updates.read(0, 6, PATIENCE_NS, id -> SHARE, live -> live.executionsFrom(newest))
                .join().orElseThrow().getFirst().execution());
            assertEquals(3, records.eventSeq());
            assertFalse(read.isDone());

            mayCommit.complete(true);
            assertEquals(4, read.join());
            assertEquals(30, records.askBehind(6, PATIENCE_NS, reader -> reader.order(0, "young")).join()
                .orElseThrow().value());
        }
    }

    @Test
    void shouldHaveAReadWaitOnlyForTheCommitOfItsOwnParticipantsRows()
    {
        try (Records records = launch("a"); Updates updates = new Updates(records, id -> {}))
        {
            final ReportedOrders.Order quiet = orders.place(1, 10, 1, "quiet", 5);
            orders.place(0, 0, 1, "first", 5);
            commit(records);
            awaitTail(updates);
            orders.place(0, 0, 1, "busy", 5);
            holdCommit(records);
            final Supplier<CompletableFuture<Boolean>> isOpen = () -> records.askBehind(
                1, orders.eventSeq(), PATIENCE_NS, reader -> reader.order(1, "quiet").orElseThrow().isOpen());
            assertTrue(isOpen.get().join());

            orders.cancel(quiet);
            happen();
            final CompletableFuture<Boolean> later = isOpen.get();
            records.askOwn(2, orders.eventSeq(), PATIENCE_NS, reader -> 0).join();
            assertFalse(later.isDone());
            mayCommit.complete(true);
            assertFalse(later.join());
        }
    }

    @Test
    void shouldStreamBeyondTwoBatchesAndTellEachOnceAfterACommitHasFailed()
    {
        try (Records records = launch("a"); Updates updates = new Updates(records, id -> {}))
        {
            orders.reject(0, 0, 1, "");
            commit(records);
            final Heard heard = listen(updates, 0, 0);
            heard.expect(upTo(1));
            orders.reject(0, 0, 1, "");
            holdCommit(records);
            for (int i = 1; i <= 42_000; i++)
            {
                orders.reject(0, 0, 1, "");
                if (0 == i % 1_000)
                {
                    happen();
                }
            }
            heard.expect(upTo(42_002));
            assertEquals(1, records.eventSeq());
            final CompletionException refusal = assertThrows(CompletionException.class,
                () -> records.askBehind(0, orders.eventSeq(), 1_000_000, reader -> 0).join());
            assertInstanceOf(RecordsBehindException.class, refusal.getCause());

            final CompletableFuture<Boolean> failing = mayCommit;
            mayCommit = CompletableFuture.completedFuture(true);
            failing.complete(false);
            final Heard resumed = listen(updates, 0, 0);
            resumed.expect(upTo(42_002));
            assertEquals(42_002, records.askBehind(orders.eventSeq(), PATIENCE_NS,
                reader -> reader.rows(0, 0, Integer.MAX_VALUE).size()).join());
            heard.expect(upTo(42_002));
        }
    }

    @Test
    void shouldEndAStreamWhoseUncommittedRowsARestoreHasLost()
    {
        try (Records records = launch("a"); Updates updates = new Updates(records, id -> {}))
        {
            orders.place(0, 0, 1, "kept", 1);
            commit(records);
            final Heard heard = listen(updates, 0, 0);
            heard.expect(upTo(1));
            // Should a commit come by itself, the lost rows are in the database, and the rest holds all the same.
            List.of("lost", "lost too", "lost as well").forEach(id -> orders.place(0, 0, 1, id, 1));
            happen();
            heard.expect(upTo(4));

            final ReportedOrders restored = new ReportedOrders();
            restored.place(0, 0, 1, "kept", 1);
            restored.batch();
            restored.place(0, 0, 1, "new", 1);
            batches.set(1, restored.batch());
            lost = new LostEvents(1, 4, 7, new Checkpoint(1, 1));
            assertTrue(heard.awaitFailure().startsWith("the venue was restored"));

            Awaitility.await().until(() -> 7 == records.epoch());
            final Heard again = listen(updates, 0, 1);
            restored.place(0, 0, 1, "newer", 1);
            batches.add(restored.batch());
            again.expect(List.of(2L, 3L));
            assertEquals(List.of("new", "newer"),
                updatesOf(again).stream().map(each -> ((Execution)each).report().clOrdId()).toList());
        }
    }

    @Test
    void shouldTellWhatAnotherGatewayFindsInItsRecordsWheneverTheCommitsCome()
    {
        final long seed = Long.getLong("seed", 1);
        final Random random = new Random(seed);
        final Heard heard = new Heard();
        for (int starts = 0; starts < 4; starts++)
        {
            try (Records records = launch("a"); Updates updates = new Updates(records, id -> {}))
            {
                updates.subscribe(0, orders.eventSeq(), heard);
                for (int i = 0; i < 300; i++)
                {
                    orders.step(random);
                    happen();
                    if (0 == random.nextInt(10))
                    {
                        records.askBehind(orders.eventSeq(), PATIENCE_NS, reader -> 0);
                    }
                }
                orders.reject(0, 0, 1, "last");
                happen();
                awaitLast(heard);
            }
        }
        try (Records records = launch("b"))
        {
            records.askBehind(orders.eventSeq(), PATIENCE_NS, reader -> 0).join();
            assertEquals(updatesOf(heard), records.askBehind(0, PATIENCE_NS,
                reader -> reader.rows(0, 0, Integer.MAX_VALUE).stream().map(reader::update).toList()).join(),
                "seed " + seed);
        }
    }

    private void awaitTail(final Updates updates)
    {
        assertTrue(updates.reached(0, orders.eventSeq(), PATIENCE_NS).join());
    }

    private void awaitLast(final Heard heard)
    {
        Awaitility.await().pollInterval(5, TimeUnit.MILLISECONDS).atMost(2, TimeUnit.MINUTES)
            .until(() -> updatesOf(heard).stream().anyMatch(each -> each.eventSeq() == orders.eventSeq()));
    }

    private static List<Update> updatesOf(final Heard heard)
    {
        return heard.calls.stream().flatMap(List::stream).toList();
    }

    private static List<Long> upTo(final long lastSeq)
    {
        return LongStream.rangeClosed(1, lastSeq).boxed().toList();
    }

    private void happen()
    {
        batches.add(orders.batch());
    }

    private CompletableFuture<Long> happenAndRead(final Records records)
    {
        happen();
        return records.askBehind(orders.eventSeq(), PATIENCE_NS, reader -> reader.extent().reachedSeq());
    }

    private void commit(final Records records)
    {
        happenAndRead(records).join();
    }

    /** Has the commit of what has happened begin and wait. Gives the read that has asked for it. */
    private CompletableFuture<Long> holdCommit(final Records records)
    {
        mayCommit = new CompletableFuture<Boolean>().completeOnTimeout(true, 2, TimeUnit.MINUTES);
        final CompletableFuture<Long> read = happenAndRead(records);
        Awaitility.await().atMost(2, TimeUnit.MINUTES).until(() -> isCommitWaiting);
        return read;
    }

    private Records launch(final String file)
    {
        final Database database = new SqliteDatabase(directory.resolve(file));
        return Records.launch(watched(Database.class, database), Retention.ofDays(0), id -> SHARE,
            id -> SHARE.quote(), RestorableStream::new);
    }

    /** A database or a connection whose commits of rows ask {@link #mayCommit}. */
    private <T> T watched(final Class<T> type, final T real)
    {
        return type.cast(Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{type}, (self, call, with) ->
        {
            if ("commit".equals(call.getName()) && "records-commit".equals(Thread.currentThread().getName()))
            {
                final CompletableFuture<Boolean> asked = mayCommit;
                isCommitWaiting = !asked.isDone();
                if (!asked.join())
                {
                    throw new SQLException("the disk is full");
                }
            }
            try
            {
                final Object result = call.invoke(real, with);
                return result instanceof Connection connection ? watched(Connection.class, connection) : result;
            }
            catch (final InvocationTargetException e)
            {
                throw e.getCause();
            }
        }));
    }

    private final class RestorableStream implements Projection.Stream
    {
        private final Projection.Stream events;
        private final boolean isOfLostEpoch;

        private RestorableStream(final Checkpoint from, final EventListener listener)
        {
            events = new ReplayedBatches(batches, from, listener);
            isOfLostEpoch = null == lost || 0 == from.epoch() && from.eventSeq() > lost.keptSeq();
        }

        @Override
        public int poll()
        {
            final LostEvents found = lost;
            if (null != found && isOfLostEpoch)
            {
                throw new LostEventsException(found);
            }
            return events.poll();
        }

        @Override
        public Checkpoint reached()
        {
            final Checkpoint place = events.reached();
            final boolean isNew = !isOfLostEpoch && place.eventSeq() > lost.keptSeq();
            return new Checkpoint(place.eventSeq(), place.position(), 0, 0, isNew ? 7 : 0);
        }

        @Override
        public void close()
        {
            events.close();
        }
    }
}

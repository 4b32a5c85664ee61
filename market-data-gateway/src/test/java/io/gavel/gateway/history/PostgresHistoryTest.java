package io.gavel.gateway.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gavel.candle.CandleInterval;
import io.gavel.database.Migration;
import io.gavel.database.Sql;
import io.gavel.format.UnknownFormatException;
import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.FrozenStores;
import io.gavel.gateway.ReplayedBatches;
import io.gavel.gateway.projection.PostgresServer;
import io.gavel.gateway.projection.Retention;
import io.gavel.schema.Side;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same history in PostgreSQL. */
@Tag("slow")
class PostgresHistoryTest extends HistoryTest
{
    private static final int AAPL = 7;

    private static PostgresServer server;

    private final EventEncoder events = new EventEncoder();
    private final List<byte[]> batches = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void startServer() throws IOException
    {
        server = new PostgresServer();
    }

    @AfterAll
    static void endServer()
    {
        CloseHelper.close(server);
    }

    @Override
    HistoryStore newStore() throws SQLException
    {
        return new PostgresStore(server.newSchema());
    }

    private void trade(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            events.executed(AAPL, 1, Side.BUY, 100, 1, 1);
        }
        batches.add(events.batch());
    }

    /** One of the gateways that share a database. */
    private History launch(final HistoryStore store)
    {
        return History.launch(store, Retention.DEFAULT,
            (from, listener) -> new ReplayedBatches(batches, from, listener));
    }

    private void awaitAll(final History history)
    {
        Awaitility.await().atMost(120, TimeUnit.SECONDS).until(() -> history.eventSeq() == events.eventSeq());
    }

    private static long trades(final History history)
    {
        final long end = TimeUnit.NANOSECONDS.toSeconds(EventEncoder.FIRST_TIME_NS) + 1;
        return history.ask(0, 0, reader -> reader.candles(AAPL, CandleInterval.DAY, 0, end, 1)).join()
            .rows().stream().mapToLong(Candle::trades).sum();
    }

    @Test
    void shouldGoOnWhenTheServerIsBack() throws IOException, SQLException
    {
        try (History history = launch(newStore()))
        {
            trade(3);
            awaitAll(history);
            server.kill();
            trade(4);
            assertThrows(CompletionException.class, () -> trades(history));
            server.start();
            awaitAll(history);
            assertEquals(7, trades(history));
        }
    }

    @Test
    void shouldCountTheRowsThatTheServersStatisticsHaveForgotten() throws SQLException
    {
        final HistoryStore store = newStore();
        try (Connection connection = store.connect())
        {
            Sql.execute(connection, "CREATE TABLE marks WITH (autovacuum_enabled = off) AS " +
                "SELECT generate_series(1, 1000)", "SELECT pg_stat_force_next_flush()");
            connection.commit();
            // As a crash does.
            Sql.execute(connection, "SELECT pg_stat_reset_single_table_counters(CAST('marks' AS regclass))");
            connection.commit();

            assertEquals(1_000, store.usedBytes(connection, "marks", 1));
        }
    }

    @Test
    void shouldAnswerTheFirstReadAfterARestartOfTheServer() throws IOException, SQLException
    {
        try (History history = launch(newStore()))
        {
            trade(3);
            awaitAll(history);
            assertEquals(3, trades(history));
            server.kill();
            server.start();

            assertEquals(3, trades(history));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"113992e2", "96832047"})
    @Tag("frozen")
    void shouldOpenAReleasedDatabase(final String release) throws IOException, SQLException
    {
        FrozenHistoryTest.assertOpensWhole(
            release, new PostgresStore(FrozenStores.load(release + "/history.sql", server)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a00d52fb", "560c011bd"})
    @Tag("frozen")
    void shouldOpenTheReleasedDatabaseOfARestoredVenue(final String release) throws IOException, SQLException
    {
        FrozenHistoryTest.assertOpensRestored(
            release, new PostgresStore(FrozenStores.load(release + "/history.sql", server)));
    }

    @Test
    void shouldRunBesideANewerBuildUntilAStepBreaksIt() throws Exception
    {
        final HistoryStore store = newStore();
        final Migration widening = FrozenStores.widening("trade", "candle", "trading_day", "reached");
        try (History history = launch(store))
        {
            trade(3);
            awaitAll(history);
            FrozenStores.migrateFurther(store.schema(), widening);
            trade(4);
            awaitAll(history);
            assertEquals(7, trades(history));

            FrozenStores.migrateFurther(store.schema(), widening, Migration.breaking("UPDATE candle SET trades = 0"));
            assertThrows(CompletionException.class, () -> trades(history));
            assertEquals(assertThrows(UnknownFormatException.class, () -> launch(store)).getMessage(),
                history.refusal().toCompletableFuture().get(120, TimeUnit.SECONDS).getMessage());
        }
    }

    /** Sessions are cut off while they have trades that are not committed; whoever is first goes on. */
    @Test
    void shouldWriteEachTradeOnceWhicheverGatewayWrites() throws SQLException
    {
        cutOffWriters(2);
    }

    @Test
    @Tag("long")
    void shouldWriteEachTradeOnceThroughManyCuts() throws SQLException
    {
        cutOffWriters(5);
    }

    private void cutOffWriters(final int times) throws SQLException
    {
        final String url = server.newSchema();
        try (History other = launch(new PostgresStore(url)))
        {
            try (History one = launch(new PostgresStore(url)))
            {
                for (int i = 0; i < times; i++)
                {
                    trade(10);
                    server.cutOff();
                    awaitAll(one);
                    awaitAll(other);
                }
                assertEquals(10 * times, trades(one));
            }
            trade(10);
            awaitAll(other);
            assertEquals(10 * times + 10, trades(other));
        }
    }
}

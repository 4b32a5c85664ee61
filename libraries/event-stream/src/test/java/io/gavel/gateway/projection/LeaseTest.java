package io.gavel.gateway.projection;

import io.gavel.database.Database;
import io.gavel.database.DatabaseException;
import io.gavel.database.Migration;
import io.gavel.database.PostgresDatabase;
import io.gavel.database.Schema;
import io.gavel.database.Sql;
import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.ReplayedBatches;
import io.gavel.gateway.feed.Checkpoint;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.postgresql.PGConnection;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Who loses the right to write a shared database, and who does not. */
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
class LeaseTest
{
    private static final Logger LOG = Logger.getLogger(Projection.class.getName());
    private static final Progress REACHED = new Progress("reached");
    private static final Migration TABLES =
        Migration.additive("CREATE TABLE written (writer BIGINT)", REACHED.definition());
    private static final ConditionFactory AWAIT = Awaitility.await().atMost(Duration.ofSeconds(20)).pollInSameThread();

    private static PostgresServer server;

    private final EventEncoder events = new EventEncoder();
    private final List<byte[]> batches = new CopyOnWriteArrayList<>();
    private final List<String> logged = new CopyOnWriteArrayList<>();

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

    @BeforeEach
    void readLog()
    {
        LOG.setFilter(line -> logged.add(line.getMessage()));
    }

    @AfterEach
    void leaveLog()
    {
        LOG.setFilter(null);
    }

    @Test
    void shouldReplaceAWriterThatStandsStillInATransaction() throws SQLException
    {
        final Schema schema = schema(server.newSchema(), TABLES);
        try (Gateway first = new Gateway(schema, 1))
        {
            happen(first);
            try (Gateway second = new Gateway(schema, 2))
            {
                first.running = new CompletableFuture<>();
                try
                {
                    happen(second);
                }
                finally
                {
                    first.running.complete(null);
                }
                happen(first);

                assertEquals(List.of(1L, 2L, 2L), first.ask(0, 0, LeaseTest::writers).join());
                assertTrue(logged.stream().anyMatch(line -> line.contains("this process writes now")));
                assertTrue(logged.stream().anyMatch(line -> line.contains("this one reads now")));
            }
        }
    }

    /** All begin before the stuck writer does, so they have been silent for longer when its lease ends. */
    @Test
    void shouldEndAWriterThatIsStuckInAStatementAndNoHealthyOne() throws SQLException
    {
        final Schema ofReleased = schema(server.newSchema(), TABLES);
        final Schema ofStuck = schema(server.newSchema(), TABLES);
        ofStuck.tryMigrate();
        final String url = server.newSchema();
        try (Gateway quiet = new Gateway(schema(server.newSchema(), TABLES), 1);
            Gateway blocked = new Gateway(schema(url, TABLES), 2);
            Connection released = ofReleased.database().connect())
        {
            happen(quiet);
            happen(blocked);
            assertTrue(ofReleased.claim(released));
            final Schema newer = schema(url, TABLES, new Migration(false, connection ->
            {
                Sql.execute(connection, "LOCK TABLE written");
                batches.add(events.deposit(1, 1).batch());
                replaceStuckWriter(ofStuck);
            }));
            try (Connection migrating = newer.database().connectWithLease())
            {
                newer.migrate(migrating);
            }

            happen(blocked);
            happen(quiet);
            assertEquals(List.of(1, 1), List.of(quiet.terms.get(), blocked.terms.get()));
            assertTrue(released.isValid(0));
        }
    }

    private void replaceStuckWriter(final Schema schema) throws SQLException
    {
        try (Connection stuck = schema.database().connectWithLease())
        {
            assertTrue(schema.claim(stuck));
            // The server waits for the rest of a statement, and none of its timeouts ends the session.
            stuck.unwrap(PGConnection.class).getCopyAPI().copyIn("COPY written FROM STDIN");
            try (Connection other = schema.database().connect(); Gateway successor = new Gateway(schema, 3))
            {
                assertFalse(schema.claim(other));
                AWAIT.until(() -> successor.eventSeq() > 0);
            }
        }
    }

    @Test
    void shouldFailToRenewALeaseThatIsOver() throws SQLException
    {
        final Database database = new PostgresDatabase(server.newSchema());
        try (Connection connection = database.connectWithLease())
        {
            database.renewLease(connection);
            server.cutOff();
            AWAIT.untilAsserted(() -> assertThrows(SQLException.class, () -> database.renewLease(connection)));
        }
    }

    private static Schema schema(final String url, final Migration... steps)
    {
        return new Schema(new PostgresDatabase(url), "written", "written", "reached", List.of(steps));
    }

    /** Adds an event, and waits until a gateway knows that it is committed. */
    private void happen(final Gateway gateway)
    {
        batches.add(events.deposit(1, 1).batch());
        AWAIT.until(() -> gateway.eventSeq() == events.eventSeq());
    }

    private static List<Long> writers(final Connection connection)
    {
        try
        {
            return Sql.numbers(connection, "SELECT writer FROM written ORDER BY writer");
        }
        catch (final SQLException e)
        {
            throw new DatabaseException("cannot read", e);
        }
    }

    /** Writes its own number for each event. */
    private final class Gateway extends Projection<Connection>
    {
        // How often it has become the writer.
        final AtomicInteger terms = new AtomicInteger();
        // Until this is complete, it stands still before its commit.
        volatile CompletableFuture<Void> running = CompletableFuture.completedFuture(null);
        private final Schema schema;
        private final int number;

        Gateway(final Schema schema, final int number)
        {
            super("test", schema.database(), REACHED, 1_000_000, (from, to) -> new ReplayedBatches(batches, from, to));
            this.schema = schema;
            this.number = number;
            start();
        }

        @Override
        protected boolean claim(final Connection connection) throws SQLException
        {
            return schema.claim(connection);
        }

        @Override
        protected Connection reader(final Connection connection)
        {
            return connection;
        }

        @Override
        protected ProjectionWriter writer(final Connection connection)
        {
            terms.incrementAndGet();
            return new ProjectionWriter()
            {
                private int rows;

                @Override
                public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length)
                {
                    rows++;
                }

                @Override
                public void commit(final Checkpoint reached)
                {
                    try
                    {
                        Sql.update(connection, "INSERT INTO written SELECT ? FROM generate_series(1, ?)", number, rows);
                        rows = 0;
                        running.join();
                        REACHED.commit(connection, reached);
                    }
                    catch (final SQLException e)
                    {
                        throw new DatabaseException("cannot commit", e);
                    }
                }

                @Override
                public void clear()
                {
                }
            };
        }
    }
}

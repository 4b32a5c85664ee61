package io.gavel.broker;

import io.gavel.broker.store.Database;
import io.gavel.broker.store.Tables;
import io.gavel.database.DatabaseException;
import io.gavel.gateway.projection.PostgresServer;
import io.gavel.schema.Side;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Groups of writes, and the stored format. A new format needs a new frozen file: {@code -Dfreeze} writes it. */
class DatabaseTest
{
    private static final Path FROZEN = Path.of("src/test/resources/frozen");

    @TempDir
    Path directory;

    @Test
    void shouldUndoOnlyTheWorkThatFailsHalfWay()
    {
        try (Database database = open())
        {
            final CompletableFuture<Object> gate = new CompletableFuture<>();
            database.write(tables -> gate.join());
            final CompletableFuture<Integer> first = database.write(tables -> note(tables, 1));
            final CompletableFuture<Integer> refused = database.write(tables ->
            {
                RefusedException.require(note(tables, 2) == 0, "too late");
                return 0;
            });
            final CompletableFuture<Integer> duplicate = database.write(tables -> note(tables, 3) + note(tables, 1));
            final CompletableFuture<Integer> last = database.write(tables -> note(tables, 4));
            gate.complete(null);

            assertEquals(2, first.join() + last.join());
            Firm.refused(RefusedException.Code.INVALID, refused);
            assertInstanceOf(DatabaseException.class,
                assertThrows(CompletionException.class, duplicate::join).getCause());
            assertEquals(List.of(1L, 4L),
                database.read(tables -> tables.list(Long.class, "SELECT incident_id FROM incidents")));
        }
    }

    @Test
    void shouldBeginANewTermWhereCommitsAreLost() throws SQLException
    {
        try (Database database = open(); Connection connection = DriverManager.getConnection(Firm.sqlite(directory));
            Statement statement = connection.createStatement())
        {
            database.write(tables -> note(tables, 1)).join();
            final long term = database.term();

            statement.execute("UPDATE broker SET version = 0");

            Firm.until(() -> database.term() > term);
            Firm.refused(RefusedException.Code.UNAVAILABLE, database.writeAsLeader(term, tables -> note(tables, 2)));
        }
    }

    @Test
    void shouldRefuseAtOnceBeyondItsQueueAndAfterClosing()
    {
        final Database database = open();
        final CompletableFuture<Object> gate = new CompletableFuture<>();
        final CompletableFuture<Object> begun = new CompletableFuture<>();
        database.write(tables -> begun.complete(null) ? gate.join() : null);
        // A writer that begins later takes a part of the queue, and so makes room for the last one.
        begun.join();
        final List<CompletableFuture<Object>> queued =
            IntStream.range(0, 20_000).mapToObj(i -> database.write(tables -> null)).toList();

        Firm.refused(RefusedException.Code.UNAVAILABLE, queued.get(queued.size() - 1));
        gate.complete(null);
        database.close();

        assertTrue(queued.stream().allMatch(CompletableFuture::isDone));
        Firm.refused(RefusedException.Code.UNAVAILABLE, database.write(tables -> null));
    }

    @Test
    @Tag("slow")
    void shouldSetIsolationAndDurabilityWhateverPostgresHasAsDefaults() throws IOException, SQLException
    {
        try (PostgresServer server = new PostgresServer())
        {
            final String url = server.newSchema();
            try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement())
            {
                statement.execute("ALTER ROLE ALL SET default_transaction_isolation = 'repeatable read'; " +
                    "ALTER ROLE ALL SET synchronous_commit = off");
            }
            try (Database database = new Database(url, UnaryOperator.identity()))
            {
                assertEquals(List.of("read committed, on"), database.write(tables -> tables.list(String.class,
                    "SELECT current_setting('transaction_isolation') || ', ' || current_setting('synchronous_commit')"))
                    .join());
            }
        }
    }

    @Test
    void shouldRefuseASecondInstanceALaterFormatAndOtherFiles() throws IOException, SQLException
    {
        try (Database database = open())
        {
            assertEquals(PosixFilePermissions.fromString("rw-------"),
                Files.getPosixFilePermissions(directory.resolve("broker.db")));
            assertRefusal("several instances need PostgreSQL");
            database.write(tables -> tables.update("UPDATE broker SET format = ?", Database.format() + 1)).join();
        }
        assertRefusal("use a later release");

        try (Connection connection = DriverManager.getConnection(Firm.sqlite(directory));
            Statement statement = connection.createStatement())
        {
            statement.execute("DROP TABLE broker");
        }
        assertRefusal("the tables of something else");
        Files.writeString(directory.resolve("broker.db"), "not a database, but a letter that somebody wrote");
        assertRefusal("not a database");
    }

    @Test
    void shouldReadTheFrozenFileOfEachReleaseAndFormat() throws IOException
    {
        if (Boolean.getBoolean("freeze"))
        {
            freeze();
        }
        final List<String> newest = tables();
        final List<String> files = new ArrayList<>(List.of("96832047/broker.db"));
        IntStream.rangeClosed(1, Database.format()).forEach(format -> files.add(frozenFile(format)));
        for (final String file : files)
        {
            Files.write(directory.resolve("broker.db"), Files.readAllBytes(FROZEN.resolve(file)));
            assertEquals(newest, tables(), "the tables have changed: that needs a new format, and a migration");
            try (Firm firm = new Firm(Firm.sqlite(directory)))
            {
                final Broker broker = firm.launch(UnaryOperator.identity());
                final Order order = broker.place(1, "order", Firm.limit(Side.BUY, 10, "100")).join();

                assertEquals(1, order.orderId());
                assertEquals("6", Firm.text(broker.children(1, 1).get(0).working()));
                assertEquals("AAPL 4, USD 9603.604 (600.6 held)", firm.balances(1));
                assertEquals(List.of("Bought 4 AAPL at 99 USD, fee 0.396"), firm.notified(1));
                assertEquals(Entry.Kind.FEE, broker.entries(1, Long.MAX_VALUE, 1).get(0).kind());
                assertEquals("USD", broker.instruments().get(0).quote());
            }
        }
    }

    private void freeze() throws IOException
    {
        final Path source = Files.createDirectory(directory.resolve("source"));
        try (Firm firm = new Firm(Firm.sqlite(source)))
        {
            firm.street.sell("AAPL", 4, "99.00").join();
            firm.start().place(firm.customer("10000", 0), "order", Firm.limit(Side.BUY, 10, "100"));
            Firm.until(() -> firm.notified(1).size() == 1);
        }
        try (Connection connection = DriverManager.getConnection(Firm.sqlite(source));
            Statement statement = connection.createStatement())
        {
            statement.executeUpdate("PRAGMA journal_mode = DELETE; PRAGMA page_size = 512; VACUUM");
        }
        catch (final SQLException e)
        {
            throw new IOException(e);
        }
        final Path file = FROZEN.resolve(frozenFile(Database.format()));
        Files.createDirectories(file.getParent());
        Files.copy(source.resolve("broker.db"), file);
    }

    // Each later format has a folder with its own sums, so that no released list of sums changes.
    private static String frozenFile(final int format)
    {
        return (format == 1 ? "" : "format-" + format + "/") + "broker-" + format + ".db";
    }

    private List<String> tables()
    {
        try (Database database = open())
        {
            return database.read(
                tables -> tables.list(String.class,
                "SELECT sql FROM sqlite_master WHERE sql IS NOT NULL ORDER BY name"));
        }
    }

    private void assertRefusal(final String words)
    {
        final String message = assertThrows(IllegalStateException.class, this::open).getMessage();
        assertTrue(message.contains(words), message);
    }

    private Database open()
    {
        return new Database(Firm.sqlite(directory), UnaryOperator.identity());
    }

    private static int note(final Tables tables, final long id)
    {
        return tables.update("INSERT INTO incidents VALUES (?, 0, '')", id);
    }
}

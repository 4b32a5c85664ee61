package io.gavel.database;

import io.gavel.format.UnknownFormatException;
import io.gavel.gateway.FrozenStores;
import io.gavel.process.Jvm;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Migrations of an SQLite file, with steps that only tests have. */
@Timeout(120)
@Execution(ExecutionMode.SAME_THREAD)
class SchemaTest
{
    // None of them can be taken twice unnoticed.
    static final Migration FIRST =
        Migration.additive("CREATE TABLE stock (lots BIGINT)", "INSERT INTO stock VALUES (7)");
    static final Migration ADDITIVE = Migration.additive("ALTER TABLE stock ADD COLUMN note TEXT");
    static final Migration BREAKING = Migration.breaking("UPDATE stock SET lots = lots * 10");

    private static final String SQLITE = "jdbc:sqlite:";
    private static final int STARTS = 4;

    String url;

    @TempDir
    private Path directory;

    /** Of an empty database. */
    String newUrl() throws IOException, SQLException
    {
        return SQLITE + Files.createTempDirectory(directory, "a b%20#").resolve("stock.db");
    }

    @BeforeEach
    void begin() throws IOException, SQLException
    {
        url = newUrl();
    }

    static Schema schema(final String url, final Migration... steps)
    {
        final Database database = url.startsWith(SQLITE) ?
            new SqliteDatabase(Path.of(url.substring(SQLITE.length()))) : new PostgresDatabase(url);
        return new Schema(database, "stock", "stock", "stock", List.of(steps));
    }

    /** Starts a build that has these steps. */
    static void start(final String url, final Migration... steps) throws SQLException
    {
        final Schema schema = schema(url, steps);
        schema.inspect();
        try (Connection connection = schema.database().connect())
        {
            schema.migrate(connection);
        }
    }

    final void assertStored(final long version, final long steps, final Long... lots) throws SQLException
    {
        try (Connection connection = DriverManager.getConnection(url))
        {
            assertEquals(List.of(version), Sql.numbers(connection, "SELECT version FROM format_version"));
            assertEquals(List.of(steps), Sql.numbers(connection, "SELECT steps FROM format_version"));
            assertEquals(List.of(lots), Sql.numbers(connection, "SELECT lots FROM stock ORDER BY lots"));
        }
    }

    @Test
    void shouldTakeAnUnmarkedDatabaseForVersionOne() throws SQLException
    {
        FrozenStores.execute(url, "CREATE TABLE stock (lots BIGINT)", "INSERT INTO stock VALUES (3)");
        start(url, FIRST);
        assertStored(1, 1, 3L);
        start(url, FIRST, ADDITIVE, BREAKING);
        assertStored(2, 3, 30L);
    }

    @Test
    void shouldStartAnOlderBuildUntilAStepBreaksIt() throws IOException, SQLException
    {
        start(url, FIRST, ADDITIVE);
        start(url, FIRST);
        assertStored(1, 2, 7L);
        start(url, FIRST, ADDITIVE, BREAKING);
        FrozenStores.assertRefused(directory, "stock", schema(url).database(), 1, () -> start(url, FIRST, ADDITIVE));
        assertStored(2, 3, 70L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"version = 0", "version = 2", "version = 99", "steps = 0", "steps = -1", "steps = 2"})
    void shouldRefuseAMarkThatNoBuildWrote(final String change) throws SQLException
    {
        start(url, FIRST);
        FrozenStores.execute(url, "UPDATE format_version SET " + change);
        assertThrows(UnknownFormatException.class, () -> start(url, FIRST, BREAKING));
    }

    @Test
    void shouldKeepNothingOfAStepThatFails() throws SQLException
    {
        assertThrows(SQLException.class, () -> start(url, FIRST, Migration.breaking("DELETE FROM stock", "nonsense")));
        assertStored(1, 1, 7L);
    }

    @Test
    void shouldTakeEachStepOnceWhenSeveralStartAtOnce() throws Exception
    {
        final ExecutorService threads = Executors.newFixedThreadPool(STARTS);
        final CyclicBarrier together = new CyclicBarrier(STARTS);
        final Callable<Void> starting = () ->
        {
            together.await();
            start(url, FIRST, ADDITIVE, BREAKING);
            return null;
        };
        try
        {
            // The race to switch a new SQLite file to WAL mode is lost in about one round of forty.
            final int rounds = url.startsWith(SQLITE) ? 40 : 5;
            for (int round = 0; round < rounds; round++)
            {
                url = newUrl();
                for (final Future<Void> started : threads.invokeAll(Collections.nCopies(STARTS, starting)))
                {
                    started.get();
                }
                assertStored(2, 3, 70L);
            }
        }
        finally
        {
            threads.shutdownNow();
        }
    }

    @Test
    @Tag("slow")
    void shouldGoOnAfterAKillInTheMiddleOfAStep() throws Exception
    {
        final Process process =
            new Jvm(Killed.class, "-Djava.io.tmpdir=" + directory).process(url).start().process();
        try
        {
            assertTrue(process.inputReader().lines().anyMatch(Killed.READY::equals));
        }
        finally
        {
            process.toHandle().destroyForcibly();
        }
        assertEquals(128 + 9, process.waitFor());
        // In SQLite the mark is only in the log that the process left.
        FrozenStores.assertRefused(directory, "stock", schema(url).database(), 1, () -> start(url, FIRST));
        assertStored(2, 2, 70L);
        start(url, FIRST, BREAKING, ADDITIVE, BREAKING);
        assertStored(3, 4, 700L);
    }

    /** A process that takes two steps, and waits in the third. */
    static final class Killed
    {
        static final String READY = "half done";

        public static void main(final String[] args) throws SQLException
        {
            start(args[0], FIRST, BREAKING, new Migration(true, connection ->
            {
                ADDITIVE.change().apply(connection);
                BREAKING.change().apply(connection);
                System.out.println(READY);
                ProcessHandle.current().parent().orElseThrow().onExit().join();
            }));
        }
    }
}

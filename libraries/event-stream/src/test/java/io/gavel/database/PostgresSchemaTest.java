package io.gavel.database;

import io.gavel.cluster.TestCluster;
import io.gavel.format.UnknownFormatException;
import io.gavel.gateway.FrozenStores;
import io.gavel.gateway.projection.PostgresServer;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The same migrations in PostgreSQL, and two builds that share it. */
@Tag("slow")
class PostgresSchemaTest extends SchemaTest
{
    private static final String INSERT = "INSERT INTO stock (lots) VALUES (?)";

    private static PostgresServer server;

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
    String newUrl() throws SQLException
    {
        return server.newSchema();
    }

    @ParameterizedTest
    @ValueSource(strings = {"secret", "another"})
    void shouldFindEachHostsPasswordAndTakeOnlyAPrimary(final String ofFirstHost) throws Exception
    {
        final String address = url.split("/")[2];
        final String absent = "127.0.0.1:" + TestCluster.freeMembers(1).nodes().get(0).basePort();
        final String both = server.urlWithoutPassword().replace(address, absent + "," + address);
        System.setProperty("org.postgresql.pgpassfile", Files.writeString(server.passwordFile(),
            absent + ":postgres:gavel:" + ofFirstHost + "\n" + address + ":postgres:gavel:secret\n").toString());
        try
        {
            new PostgresDatabase(both).connect().close();
            assertFails("primary",
                () -> new PostgresDatabase(both + "&options=-c%20default_transaction_read_only=on").connect());
        }
        finally
        {
            System.clearProperty("org.postgresql.pgpassfile");
        }
    }

    @Test
    void shouldRefuseConnectionsThatShareASession() throws SQLException
    {
        final Database database = new PostgresDatabase(url);
        try (Connection first = database.connect(); Connection second = database.connect())
        {
            PostgresConnections.requireOwnSessions(first, second);
            assertFails("pool_mode = session", () -> PostgresConnections.requireOwnSessions(first, first));
        }
    }

    /** PgBouncer refuses these in the logon. */
    @Test
    void shouldSetParametersAfterTheLogonUnlessTheUrlHasThem() throws SQLException
    {
        try (Connection connection = new PostgresDatabase(url + "&options=-c%20client_min_messages=error").connect())
        {
            assertEquals(List.of("error client", url.replaceFirst(".*=", "") + " session", "25000 session"),
                Sql.list(connection, row -> row.getString(1), "SELECT setting || ' ' || source FROM pg_settings " +
                "WHERE name IN ('client_min_messages', 'search_path', 'statement_timeout') ORDER BY name", List.of()));
        }
    }

    @Test
    void shouldLetAnOlderWriterGoOnThroughAnAdditiveStep() throws SQLException
    {
        final Schema older = schema(url, FIRST);
        final Schema newer = schema(url, FIRST, ADDITIVE);
        try (Connection writer = older.database().connect(); Connection other = newer.database().connect())
        {
            assertTrue(older.claim(writer));
            Sql.update(writer, INSERT, 8);
            // The step gives way to the open transaction, and the newer build reads nothing until it is taken.
            assertFails("lock timeout", () -> newer.claim(other));
            assertFails("not migrated yet", () -> newer.check(other));
            writer.commit();
            assertFalse(newer.claim(other));
            older.check(writer);
            Sql.update(writer, INSERT, 9);
            writer.commit();
        }
        assertStored(1, 2, 7L, 8L, 9L);
    }

    @Test
    void shouldTakeOverFromAnOlderWriterAtABreakingStep() throws SQLException
    {
        final Schema older = schema(url, FIRST);
        final Schema newer = schema(url, FIRST, BREAKING);
        try (Connection writer = older.database().connect(); Connection standby = older.database().connect();
            Connection other = newer.database().connect())
        {
            assertTrue(older.claim(writer));
            assertFalse(older.claim(standby));
            Sql.update(writer, INSERT, 8);
            assertTrue(newer.claim(other));
            assertThrows(SQLException.class, writer::commit);
            assertThrows(UnknownFormatException.class, () -> older.claim(standby));
            Sql.update(other, INSERT, 80);
            other.commit();
        }
        assertStored(2, 2, 70L, 80L);
    }

    @Test
    void shouldStopAWriterThatChecksNoVersion() throws SQLException
    {
        start(url, FIRST, BREAKING);
        assertFails("found format version 2", () -> FrozenStores.execute(url, "INSERT INTO stock VALUES (8)"));
        assertFails("found format version 2", () -> FrozenStores.execute(url, "TRUNCATE stock"));
        assertStored(2, 2, 70L);
    }

    @Test
    void shouldKeepTheVersionsOfTwoStoresApart() throws SQLException
    {
        start(url, FIRST, BREAKING);
        final Schema other = new Schema(new PostgresDatabase(url), "cash", "cash", "cash",
            List.of(Migration.additive("CREATE TABLE cash (minor BIGINT)")));
        try (Connection connection = other.database().connect())
        {
            assertTrue(other.claim(connection));
            assertEquals(List.of(1L, 2L), Sql.numbers(connection, "SELECT version FROM format_version ORDER BY store"));
        }
    }

    private static void assertFails(final String reason, final Executable action)
    {
        final String message = assertThrows(SQLException.class, action).getMessage();
        assertTrue(message.contains(reason), message);
    }
}

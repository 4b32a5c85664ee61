package io.gavel.database;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SqlTest
{
    private static final String INSERT = "INSERT INTO stock VALUES (?)";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepAStatementOnlyIfAskedAndNotAfterItsFailure(final boolean caches) throws SQLException
    {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite::memory:"))
        {
            final Sql sql = caches ? Sql.caching(connection) : Sql.on(connection);
            sql.execute("CREATE TABLE stock (lots UNIQUE)");
            assertEquals(1, sql.update(INSERT, 1));

            final String message = assertThrows(DatabaseException.class,
                () -> sql.updateEach(INSERT, List.of(List.of(1), List.of(2)))).getMessage();
            assertTrue(message.startsWith("cannot write the database: ") && message.contains("UNIQUE"), message);
            sql.updateEach(INSERT, List.of(List.of(4)));

            assertEquals(5, sql.number("SELECT SUM(lots) FROM stock"));
            final Statement query = sql.first(row -> row.getStatement(), "SELECT 1").orElseThrow();
            assertEquals(!caches, query.isClosed());
        }
    }
}

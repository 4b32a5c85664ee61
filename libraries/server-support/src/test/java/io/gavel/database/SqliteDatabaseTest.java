package io.gavel.database;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;

import static org.junit.jupiter.api.Assertions.assertTrue;

class SqliteDatabaseTest
{
    @Test
    void shouldLetOnlyAFewMegabytesGatherForOneCheckpoint(@TempDir final Path dir) throws IOException, SQLException
    {
        final SqliteDatabase database = new SqliteDatabase(dir.resolve("records.db"));
        try (Connection connection = database.connect())
        {
            Sql.execute(connection, "CREATE TABLE blocks (body BYTEA)");
            assertTrue(database.claim(connection, "blocks"));

            for (int i = 0; i < 24; i++)
            {
                Sql.execute(connection, "INSERT INTO blocks VALUES (zeroblob(500000))");
                connection.commit();
            }

            // SQLite uses the log's file again.
            final long longestBytes = Files.size(dir.resolve("records.db-wal"));
            assertTrue(longestBytes < 5_000_000, longestBytes + " bytes");
        }
    }

    @Test
    void shouldShortenALogThatHasGrownBesideAReader(@TempDir final Path dir) throws IOException, SQLException
    {
        final SqliteDatabase database = new SqliteDatabase(dir.resolve("ledger.db"));
        final Path log = dir.resolve("ledger.db-wal");
        try (Connection writer = database.connect())
        {
            Sql.execute(writer, "CREATE TABLE blocks (body BYTEA)");
            database.claim(writer, "blocks");
            try (Connection reader = database.connect())
            {
                Sql.numbers(reader, "SELECT COUNT(*) FROM blocks");
                Sql.execute(writer, "INSERT INTO blocks VALUES (zeroblob(50000000))");
                writer.commit();
                assertTrue(Files.size(log) > 50_000_000);
            }

            for (int i = 0; i < 2; i++)
            {
                Sql.execute(writer, "INSERT INTO blocks VALUES (zeroblob(1))");
                writer.commit();
            }

            assertTrue(Files.size(log) <= 32 << 20, Files.size(log) + " bytes");
        }
    }
}

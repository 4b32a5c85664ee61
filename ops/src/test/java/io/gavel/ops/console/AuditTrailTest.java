package io.gavel.ops.console;

import io.gavel.gateway.projection.Sql;
import io.gavel.ops.cli.CommandFailure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class AuditTrailTest
{
    @Test
    void shouldWriteAgainAfterAWriteHasFailed(@TempDir final Path directory) throws IOException, SQLException
    {
        final Path file = directory.resolve("audit.db");
        try (AuditTrail trail = new AuditTrail(file))
        {
            // SQLite ends the transaction by itself here, as it does on a full disk.
            try (Connection other = DriverManager.getConnection("jdbc:sqlite:" + file))
            {
                Sql.execute(other, "CREATE TRIGGER full BEFORE INSERT ON audit WHEN NEW.why = 'lost' " +
                    "BEGIN SELECT RAISE(ROLLBACK, 'the disk is full'); END");
            }
            assertThrows(CommandFailure.class, () -> trail.begin("ann", "127.0.0.1", "Kill", "", "lost"));

            trail.begin("ann", "127.0.0.1", "Kill", "", "kept");

            assertEquals(List.of("kept"), trail.find("", 0, 10).stream().map(AuditTrail.Entry::why).toList());
        }
    }
}

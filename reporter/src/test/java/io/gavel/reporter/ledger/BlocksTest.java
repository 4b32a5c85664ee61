package io.gavel.reporter.ledger;

import io.gavel.database.Database;
import io.gavel.database.Sql;
import io.gavel.database.SqliteDatabase;
import io.gavel.events.TypedEvents;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.OrderDeletedDecoder;
import io.gavel.schema.OrderDeletedEncoder;
import io.gavel.venue.SchemaVersion;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class BlocksTest
{
    @Test
    void shouldGiveBackTheEventsBeforeAndAfterAnActivation(@TempDir final Path directory) throws SQLException
    {
        final Database database = new SqliteDatabase(directory.resolve("ledger.db"));
        try (Connection connection = database.connect())
        {
            assertTrue(Tables.schema(database).claim(connection));
            final Sql sql = Sql.caching(connection);
            final Blocks blocks = new Blocks(sql);
            final long firstId = blocks.flush();
            final UnsafeBuffer event =
                new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + OrderDeletedEncoder.BLOCK_LENGTH]);
            final MessageHeaderEncoder header = new MessageHeaderEncoder();
            final Random random = new Random(1);
            final List<Long> written = new ArrayList<>();
            for (int seq = 1; seq <= 9_000; seq++)
            {
                written.add(random.nextLong());
                new OrderDeletedEncoder().wrapAndApplyHeader(event, 0, header).eventSeq(seq)
                    .orderId(written.get(seq - 1));
                header.version(seq <= 100 ? SchemaVersion.BATCHES : SchemaVersion.ACTION_LOG);
                blocks.addEvent(1, event, 0, event.capacity());
            }

            final List<Long> read = new ArrayList<>();
            final TypedEvents listener =
                new TypedEvents().on(new OrderDeletedDecoder(), each -> read.add(each.orderId()));
            for (long id = firstId, endId = blocks.flush(); id < endId; id++)
            {
                assertTrue(Blocks.read(sql, id, listener));
            }
            assertEquals(written, read);
            assertEquals(List.of(true, true),
                sql.list(row -> row.getInt(1) < 0, "SELECT length FROM report_blocks ORDER BY id"), "which are packed");
        }
    }
}

package io.gavel.events;

import io.gavel.database.DatabaseException;
import io.gavel.database.PostgresDatabase;
import io.gavel.database.Schema;
import io.gavel.database.Sql;
import io.gavel.database.SqliteDatabase;
import io.gavel.gateway.projection.Projection;
import io.gavel.released.ReleasedTypes;
import io.gavel.venue.Epochs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

@Tag("released")
class ReleasedEventsTest
{
    @Test
    void shouldKeepEveryReleasedSignature() throws Exception
    {
        new ReleasedTypes("event-stream", "io.gavel.events").check(List.of(VenueEvents.class,
            VenueEvents.UnreachableException.class, LostEventsException.class, MemoryEvents.class, Epochs.class,
            Projection.class, Schema.class, Sql.class, SqliteDatabase.class, PostgresDatabase.class,
            DatabaseException.class));
    }
}

package io.gavel.reporter.ledger;

import io.gavel.database.Database;
import io.gavel.database.Schema;
import io.gavel.events.EventSource;
import io.gavel.gateway.projection.Projection;
import io.gavel.gateway.projection.ProjectionWriter;
import io.gavel.gateway.projection.Retention;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/** Follows a venue into the ledger's tables. Of several that share a PostgreSQL database, one writes. */
public final class Ledger extends Projection<LedgerReader>
{
    /** The file's name in the reporter's directory. */
    public static final String FILE_NAME = "ledger.db";

    private final Schema schema;
    private final Surroundings surroundings;

    /** What the writer asks of its process, on its own thread. */
    public interface Surroundings
    {
        /** How long the events themselves stay. Entries stay for good. */
        Retention eventsKept();

        /** The newest day whose files are written. The events of later ones stay in any case. */
        int filedDayId();

        /** Throws where nothing may be written now. The writer tries again each second. */
        void checkRoom();

        /** Learns that the ledger can never go on, and gives what to throw. */
        RuntimeException stop(String cause);
    }

    /** Begins to follow at once. */
    public Ledger(
        final Database database, final EventSource source, final Duration commitInterval,
        final Surroundings surroundings)
    {
        super("ledger", database, Tables.REACHED, commitInterval.toNanos(), source);
        schema = Tables.schema(database);
        this.surroundings = surroundings;
        start();
    }

    /** Makes the tables, or brings them up to date, where the database answers. Refuses an unknown format version. */
    public static void prepare(final Database database)
    {
        Tables.schema(database).inspect();
        Tables.schema(database).tryMigrate();
    }

    @Override
    protected boolean claim(final Connection connection) throws SQLException
    {
        return schema.claim(connection);
    }

    @Override
    protected ProjectionWriter writer(final Connection connection) throws SQLException
    {
        return new LedgerWriter(connection, surroundings);
    }

    @Override
    protected LedgerReader reader(final Connection connection)
    {
        return new LedgerReader(connection);
    }
}

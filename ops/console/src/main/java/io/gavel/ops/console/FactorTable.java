package io.gavel.ops.console;

import io.gavel.database.Migration;
import io.gavel.database.PostgresDatabase;
import io.gavel.database.Schema;
import io.gavel.database.Sql;
import io.gavel.database.SqliteDatabase;
import io.gavel.factor.FactorStore;
import io.gavel.http.ApiException;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Staff's second factors. Each enrolment has its own row, and the venue says which one counts. So an enrolment that the
 * venue refuses can't overwrite the one that it took. For any thread.
 */
final class FactorTable
{
    private static final System.Logger LOGGER = System.getLogger(FactorTable.class.getName());
    private static final String OF_NAME = " FROM factors WHERE owner = ? || ' ' || enrolment";
    private static final String KEEP_ONLY = "DELETE" + OF_NAME + " AND enrolment <> ?";
    private static final String NOTE_TAKEN = "INSERT INTO taken VALUES (?, ?, ?) ON CONFLICT (name) DO UPDATE " +
        "SET enrolment = excluded.enrolment, event_id = excluded.event_id";

    private final Schema schema;

    /** The enrolment that the venue last took for a person, and the id of the event that said so. */
    record Taken(long enrolment, long eventId)
    {
    }

    /** What consoles tell each other of a person. The event's id is 0 where the teller knows nothing of him. */
    record Copy(String name, long eventId, FactorStore.Row row)
    {
    }

    private interface Work<T>
    {
        T on(Connection connection) throws SQLException;
    }

    FactorTable(final Console.Settings settings)
    {
        schema = new Schema(settings.factorDatabase == null ?
            new SqliteDatabase(settings.directory.resolve("factors.db")) :
            new PostgresDatabase(settings.factorDatabase), "second factors", "factors", "factors",
            List.of(Migration.additive(
            "CREATE TABLE factors (owner TEXT PRIMARY KEY, version BIGINT, enrolment BIGINT, state TEXT)"),
            Migration.additive("CREATE TABLE taken (name TEXT PRIMARY KEY, enrolment BIGINT, event_id BIGINT)")));
        schema.inspect();
    }

    /** Refuses where the venue names an enrolment that is not here. */
    FactorStore.Row read(final String name, final long enrolment)
    {
        return enrolment == 0 ? FactorStore.Row.NONE : run(connection -> Sql.list(connection,
            row -> new FactorStore.Row(row.getLong("version"), enrolment, row.getString("state")),
            "SELECT version, state" + OF_NAME + " AND enrolment = ?", List.of(name, enrolment))).stream().findAny()
            .orElseThrow(() -> new ApiException(403, "FACTORS_ELSEWHERE", "this console lacks your second factors: " +
            "use the one where you added them, or have another operator reset them"));
    }

    /** For when the venue can't say. 0 where he has none. */
    long enrolmentInUse(final String name)
    {
        return run(connection -> Sql.list(connection, row -> row.getLong(1),
            "SELECT enrolment" + OF_NAME + " ORDER BY version DESC", List.of(name))).stream().findFirst().orElse(0L);
    }

    boolean replace(final String name, final FactorStore.Row next)
    {
        return run(connection -> Sql.update(connection, FactorStore.upsert("owner"),
            List.of(name + " " + next.enrolment(), next.version(), next.enrolment(), next.state()))) == 1;
    }

    void noteTaken(final String name, final Taken taken)
    {
        run(connection -> Sql.update(connection, NOTE_TAKEN, List.of(name, taken.enrolment, taken.eventId)));
    }

    /** Empty where that enrolment's row is gone, or was written by release 0.4.0. */
    Optional<Taken> taken(final String name)
    {
        return run(connection -> Sql.list(connection, row -> new Taken(row.getLong(1), row.getLong(2)),
            "SELECT taken.enrolment, event_id FROM taken JOIN factors ON owner = name || ' ' || taken.enrolment " +
            "WHERE name = ?", List.of(name))).stream().findAny();
    }

    /** Of all for whom the venue has ever taken an enrolment. */
    List<String> names()
    {
        return run(connection -> Sql.list(connection, row -> row.getString(1), "SELECT name FROM taken", List.of()));
    }

    /** The enrolment that the venue last took for him. */
    Copy copy(final String name)
    {
        return run(connection -> Sql.list(connection, row -> new Copy(name, row.getLong(1),
            new FactorStore.Row(row.getLong(2), row.getLong(3), row.getString(4))),
            "SELECT event_id, COALESCE(version, 0), taken.enrolment, COALESCE(state, '') FROM taken " +
            "LEFT JOIN factors ON owner = name || ' ' || taken.enrolment " +
            "WHERE name = ? AND (owner IS NOT NULL OR taken.enrolment = 0)", List.of(name))).stream().findAny()
            .orElse(new Copy(name, 0, FactorStore.Row.NONE));
    }

    /** Takes what is newer in another console's copy: a later enrolment, or a later version of the same one. */
    void merge(final Copy copy)
    {
        if (copy.eventId == 0)
        {
            return;
        }
        final long enrolment = copy.row.enrolment();
        run(connection ->
        {
            connection.setAutoCommit(false);
            final int later = Sql.update(connection, NOTE_TAKEN + " WHERE taken.event_id < excluded.event_id",
                List.of(copy.name, enrolment, copy.eventId));
            if (later == 1)
            {
                Sql.update(connection, KEEP_ONLY, List.of(copy.name, enrolment));
            }
            Sql.update(connection, "INSERT INTO factors SELECT name || ' ' || enrolment, ?, enrolment, ? FROM taken " +
                "WHERE name = ? AND enrolment = ? AND enrolment <> 0 ON CONFLICT (owner) DO UPDATE " +
                "SET version = excluded.version, state = excluded.state WHERE factors.version < excluded.version",
                List.of(copy.row.version(), copy.row.state(), copy.name, enrolment));
            connection.commit();
            return later;
        });
    }

    void delete(final String name, final long enrolment)
    {
        run(connection -> Sql.update(connection, "DELETE" + OF_NAME + " AND enrolment = ?", List.of(name, enrolment)));
    }

    void keepOnly(final String name, final long enrolment)
    {
        run(connection -> Sql.update(connection, KEEP_ONLY, List.of(name, enrolment)));
    }

    // Logons are rare, so each statement has its own connection.
    private <T> T run(final Work<T> work)
    {
        try (Connection connection = schema.database().connect())
        {
            schema.migrate(connection);
            connection.setAutoCommit(true);
            // A used code must stay used through a power cut, and the loser of a race must see the winner's row.
            Sql.execute(connection, schema.database().isShared() ?
                "SET synchronous_commit = on; SET default_transaction_isolation = 'read committed'" :
                "PRAGMA synchronous = FULL");
            return work.on(connection);
        }
        catch (final SQLException e)
        {
            LOGGER.log(System.Logger.Level.WARNING, "cannot use the second factors in " + schema.database() + ": " + e);
            throw new ApiException(503, "FACTORS_AWAY", "the database of the second factors does not answer");
        }
    }
}

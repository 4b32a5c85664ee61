package io.gavel.ops.lost;

import io.gavel.database.Migration;
import io.gavel.database.Sql;
import io.gavel.database.SqliteDatabase;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** An audit trail's table of the newest {@link Restriction} of each subject. A restore leaves it as it is. */
public final class RestrictionTable
{
    /** In a console's directory. */
    public static final String AUDIT_FILE_NAME = "audit.db";

    public static final Migration STEP = Migration.additive("CREATE TABLE restrictions (id INTEGER PRIMARY KEY, " +
        "venue_id BIGINT, event_id BIGINT, time_ns BIGINT, kind TEXT, target TEXT, imposed INTEGER, " +
        "UNIQUE (kind, target))");

    // Traders can add rows without end, by revoking keys.
    private static final int ROWS_MAX = 1_000_000;

    private RestrictionTable()
    {
    }

    /** Adds to the caller's transaction. */
    public static void add(final Connection connection, final List<Restriction> restrictions) throws SQLException
    {
        for (final Restriction each : restrictions)
        {
            // Shards are read one after the other, so an older one may come later.
            Sql.update(connection, "REPLACE INTO restrictions (venue_id, event_id, time_ns, kind, target, imposed) " +
                "SELECT ?1, ?2, ?3, ?4, ?5, ?6 WHERE NOT EXISTS " +
                "(SELECT 1 FROM restrictions WHERE kind = ?4 AND target = ?5 AND time_ns > ?3)",
                List.of(each.venueId(), each.eventId(), each.timeNs(), each.kind().name(), each.target(),
                each.isImposed() ? 1 : 0));
        }
        if (!restrictions.isEmpty())
        {
            Sql.update(
                connection, "DELETE FROM restrictions WHERE id <= (SELECT MAX(id) FROM restrictions) - ?", ROWS_MAX);
        }
    }

    /** The event id of a participant's last reset of second factors; 0 where none is known. */
    public static long lastFactorReset(final Connection connection, final int participantId) throws SQLException
    {
        return Sql.list(connection, row -> row.getLong(1),
            "SELECT event_id FROM restrictions WHERE kind = ? AND target = ?",
            List.of(Restriction.Kind.FACTOR_RESET.name(), Integer.toString(participantId)))
            .stream().findAny().orElse(0L);
    }

    /** Reads a trail, also while its console runs. One of release 0.4.0 has none. */
    public static List<Restriction> read(final Path auditFile) throws SQLException
    {
        final SqliteDatabase database = new SqliteDatabase(auditFile);
        try (Connection connection = database.connectToInspect())
        {
            return !database.hasTable(connection, "restrictions") ? List.of() :
                Sql.list(connection, RestrictionTable::of, "SELECT * FROM restrictions ORDER BY id", List.of());
        }
    }

    private static Restriction of(final ResultSet row) throws SQLException
    {
        return new Restriction(row.getLong("venue_id"), row.getLong("event_id"), row.getLong("time_ns"),
            Restriction.Kind.valueOf(row.getString("kind")), row.getString("target"), row.getInt("imposed") != 0);
    }
}

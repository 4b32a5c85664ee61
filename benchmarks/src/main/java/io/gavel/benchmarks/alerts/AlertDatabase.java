package io.gavel.benchmarks.alerts;

import io.gavel.benchmarks.load.Wires;
import io.gavel.database.PostgresConnections;
import io.gavel.database.Sql;
import io.gavel.gateway.alerts.Condition;
import io.gavel.gateway.projection.PostgresServer;
import org.postgresql.PGConnection;
import org.postgresql.copy.PGCopyOutputStream;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** The benchmark's own PostgreSQL. Ten million requests would take hours, so the alerts get there by COPY. */
final class AlertDatabase
{
    private static final int COPIED_AT_ONCE = 1 << 16;

    private AlertDatabase()
    {
    }

    /** Gives a server of the tests the settings of a fresh installation, and returns the URL of an empty schema. */
    static String prepare(final PostgresServer server) throws SQLException, IOException
    {
        final String url = server.newSchema();
        try (Connection connection = PostgresConnections.open(url, Map.of(), Map.of()))
        {
            Sql.execute(connection, "ALTER SYSTEM SET fsync = on");
            Sql.execute(connection, "ALTER SYSTEM SET shared_buffers = '128MB'");
        }
        server.kill();
        server.start();
        try (Connection connection = PostgresConnections.open(url, Map.of(), Map.of()))
        {
            final String fsync = Sql.on(connection).list(row -> row.getString(1), "SHOW fsync").get(0);
            Wires.expect("on".equals(fsync), "a PostgreSQL with fsync on", fsync);
        }
        return url;
    }

    /** Fills the tables that a gateway has made. No gateway may run meanwhile. */
    static void fill(final String url, final AlertTape tape, final String webhook) throws SQLException, IOException
    {
        try (Connection connection = PostgresConnections.open(url, Map.of(), Map.of()))
        {
            final Sql sql = Sql.on(connection);
            // Indexes are built much faster afterwards.
            final List<Map.Entry<String, String>> indexes =
                sql.list(row -> Map.entry(row.getString(1), row.getString(2)),
                "SELECT indexname, indexdef FROM pg_indexes WHERE tablename = 'alerts' AND indexname <> 'alerts_pkey'");
            for (final Map.Entry<String, String> index : indexes)
            {
                sql.update("DROP INDEX " + index.getKey());
            }
            copy(connection.unwrap(PGConnection.class), tape, webhook);
            for (final Map.Entry<String, String> index : indexes)
            {
                sql.update(index.getValue());
            }
            sql.update("UPDATE alert_shards SET alert_id = ?, alerts = ?", tape.alerts(), tape.alerts());
            // The server would otherwise do both for the load while the trades are timed.
            sql.update("VACUUM ANALYZE alerts");
            sql.update("CHECKPOINT");
        }
    }

    private static void copy(final PGConnection connection, final AlertTape tape, final String webhook)
        throws SQLException, IOException
    {
        try (Writer rows = new BufferedWriter(new OutputStreamWriter(new PGCopyOutputStream(connection,
            "COPY alerts (id, owner, instrument_id, symbol, kind, minutes, text, level, pause_seconds, " +
            "paused_until_ns, " +
            "expires_ns, webhook, after_ns, after_seq) FROM STDIN (FORMAT csv)", COPIED_AT_ONCE),
            StandardCharsets.US_ASCII)))
        {
            for (long id = 1; id <= tape.alerts(); id++)
            {
                final Condition condition = tape.condition(id);
                rows.write(id + "," + AlertTape.user(tape.owner(id)) + "," + condition.instrumentId() + "," +
                    condition.symbol() + "," +
                    condition.kind() + ",0," + condition.text() + "," + condition.level() + ",0,0," +
                    AlertTape.expiresNs(id) + "," + webhook + ",0,0\n");
            }
        }
    }
}

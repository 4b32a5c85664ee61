package io.gavel.trading.records;

import io.gavel.database.Database;
import io.gavel.database.DatabaseException;
import io.gavel.database.Migration;
import io.gavel.database.Sql;
import io.gavel.gateway.projection.Progress;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * The tables of releases up to 0.2.0, which had a row of the database for each update. They are copied once, and then
 * emptied. They are not dropped, as a gateway of 0.5.0 empties them whenever it reads an activation.
 */
final class RowTables
{
    static final Progress REACHED = new Progress("updates_reached", true);

    private RowTables()
    {
    }

    static List<Migration> steps(final Database database)
    {
        return List.of(firstTables(database), REACHED.epochStep(),
            Migration.additive("CREATE TABLE updates_settled (settled_seq BIGINT NOT NULL)",
            "INSERT INTO updates_settled SELECT COALESCE(MAX(event_seq), 0) FROM " + REACHED.table()),
            Migration.additive("CREATE TABLE updates_kept (is_new INTEGER NOT NULL, complete_ns BIGINT NOT NULL)",
            "INSERT INTO updates_kept SELECT CASE WHEN COUNT(*) = 0 THEN 1 ELSE 0 END, 0 FROM " + REACHED.table()));
    }

    private static Migration firstTables(final Database database)
    {
        final String table = "CREATE TABLE IF NOT EXISTS ";
        final String index = "CREATE INDEX IF NOT EXISTS ";
        final String id = " (id " + database.keyType() + " PRIMARY KEY, ";
        final String byTime = " ON updates (participant_id, time_ns, id";
        return Migration.additive(REACHED.definition(),
            // time_ns never falls as id rises. A client's id is bytes, as PostgreSQL's text cannot hold all of them.
            table + "updates" + id + "participant_id INTEGER NOT NULL, account_id BIGINT NOT NULL, " +
                "time_ns BIGINT NOT NULL, order_id BIGINT NOT NULL, instrument_id INTEGER NOT NULL, " +
                "side INTEGER NOT NULL, match_id BIGINT NOT NULL, parent_id BIGINT NOT NULL, is_open INTEGER, " +
                "cl_ord_id BYTEA, body BYTEA NOT NULL)",
            index + "updates_by_time" + byTime + ", instrument_id)",
            index + "updates_open" + byTime + ") WHERE is_open = 1",
            index + "updates_traded" + byTime + ", instrument_id, match_id) WHERE match_id > 0",
            index + "updates_moved" + byTime + ") WHERE order_id = 0 AND account_id > 0",
            index + "updates_by_order ON updates (order_id, id)",
            index + "updates_by_client ON updates (cl_ord_id, participant_id) WHERE cl_ord_id IS NOT NULL",
            index + "updates_by_parent ON updates (parent_id) WHERE parent_id > 0",
            table + "updates_state" + id + "rewrites BIGINT NOT NULL, forgotten_seq BIGINT NOT NULL, " +
                "fee_account_id BIGINT NOT NULL, next_terms BYTEA)",
            "INSERT INTO updates_state SELECT 1, 0, 0, 0, NULL WHERE NOT EXISTS (SELECT 1 FROM updates_state)",
            table + "accounts" + id + "participant_id INTEGER NOT NULL, is_complete INTEGER NOT NULL)",
            table + "balances (account_id BIGINT, asset_id INTEGER, minor BIGINT NOT NULL, " +
                "PRIMARY KEY (account_id, asset_id))",
            table + "positions (participant_id INTEGER, account_id BIGINT, instrument_id INTEGER, " +
                "lots BIGINT NOT NULL, average_ticks TEXT NOT NULL, " +
                "PRIMARY KEY (participant_id, account_id, instrument_id))");
    }

    static void copy(final Connection connection) throws SQLException
    {
        try
        {
            final Sql sql = Sql.caching(connection);
            sql.update("DELETE FROM record_reached_epoch");
            copy(sql, "event_seq, position, time_ns", REACHED.table(), "record_reached");
            copy(sql, "venue_id, epoch", "updates_reached_epoch", "record_reached_epoch");
            copy(sql, "rewrites, forgotten_seq, fee_account_id, next_terms, settled_seq, is_new, complete_ns, " +
                "0, 'all'",
                "updates_state, updates_settled, updates_kept", "record_state");
            copy(sql, "id, participant_id, is_complete", "accounts", "record_accounts");
            copy(sql, "account_id, asset_id, minor", "balances", "record_balances");
            copy(sql, "participant_id, account_id, instrument_id, lots, average_ticks", "positions",
                "record_positions");
            final RowStore store = new RowStore(sql);
            for (long afterId = 0; ; afterId = store.blocks.lastId())
            {
                final Changes page = new Changes();
                final YoungOrders young = new YoungOrders();
                sql.list(row -> new Row(row.getLong(1), row.getInt(2), row.getLong(3), row.getLong(4), row.getBytes(5)),
                    "SELECT id, participant_id, time_ns, order_id, body FROM updates WHERE id > ? ORDER BY id LIMIT ?",
                    afterId, RowStore.ROWS_MAX).forEach(row -> page.add(row, young));
                if (page.rows.isEmpty())
                {
                    return;
                }
                store.append(page, young.takeAll(), 0);
            }
        }
        catch (final DatabaseException e)
        {
            throw new SQLException(e.getMessage(), e);
        }
    }

    private static void copy(final Sql sql, final String columns, final String from, final String to)
    {
        final int count = columns.split(",").length;
        sql.updateEach("INSERT INTO " + to + " VALUES (?" + ", ?".repeat(count - 1) + ")", sql.list(row ->
        {
            final Object[] values = new Object[count];
            for (int i = 0; i < count; i++)
            {
                values[i] = row.getObject(i + 1);
            }
            return values;
        }, "SELECT " + columns + " FROM " + from), values -> values);
    }

    /** Frees their room. */
    static void clear(final Database database, final Connection connection) throws SQLException
    {
        database.clear(connection, REACHED.table(), "updates", "accounts", "balances", "positions");
    }
}

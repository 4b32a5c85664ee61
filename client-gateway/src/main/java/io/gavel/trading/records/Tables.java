package io.gavel.trading.records;

import io.gavel.gateway.projection.Database;
import io.gavel.gateway.projection.Migration;
import io.gavel.gateway.projection.Progress;
import io.gavel.gateway.projection.Schema;
import io.gavel.gateway.projection.Sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * The layout of the records. All that happens to participants is in one table, {@code updates}, in the order of the
 * events. A row's body tells the whole update, and the other columns only find it. An order has no row of its own: its
 * first update lists it, and its newest one says where it stands.
 *
 * <p>An index that begins with the participant costs a written page for nearly every row, as neighbouring rows belong
 * to different participants. So only one such index has all rows.
 */
final class Tables
{
    static final Progress REACHED = new Progress("updates_reached", true);

    // Kinds of rows. A query has to repeat the condition of a partial index to use it.
    static final String IS_ORDER = "is_open IS NOT NULL";
    static final String IS_OPEN = "is_open = 1";
    static final String IS_TRADE = "match_id > 0";
    static final String IS_MOVEMENT = "order_id = 0 AND account_id > 0";
    static final String IS_KEY_CHANGE = "order_id = 0 AND account_id = 0";

    /** Finds the newest update of an order. */
    static final String NEWEST_BODY = "SELECT body FROM updates WHERE order_id = ? ORDER BY id DESC LIMIT 1";
    static final String NEWEST_OF_TRADE =
        "SELECT body FROM updates WHERE order_id = ? AND +match_id = ? ORDER BY id DESC LIMIT 1";

    private Tables()
    {
    }

    /** The order_id of an order's trades from before a gap. They stay, and no longer tell where the order stands. */
    static long detached(final long orderId)
    {
        return orderId | Long.MIN_VALUE;
    }

    /** The id of an event's row. The second half of a transfer has the next one. */
    static long id(final long eventSeq)
    {
        return 2 * Math.min(eventSeq, Long.MAX_VALUE / 2);
    }

    /** The highest id that a row of an event can have. */
    static long lastId(final long eventSeq)
    {
        return id(eventSeq) + 1;
    }

    static long eventSeq(final long id)
    {
        return id / 2;
    }

    /** The tables. A change to them, or to the bodies of their rows, is a new step at the end. */
    static Schema schema(final Database database)
    {
        return new Schema(database, "records", "updates", REACHED.table(), List.of(firstTables(database),
            REACHED.epochStep(), Migration.additive(
            // The newest event that the rows can't take back.
            "CREATE TABLE updates_settled (settled_seq BIGINT NOT NULL)",
            "INSERT INTO updates_settled SELECT COALESCE(MAX(event_seq), 0) FROM " + REACHED.table()),
            // Whether default limits apply, and the log time from which no row is missing.
            Migration.additive("CREATE TABLE updates_kept (is_new INTEGER NOT NULL, complete_ns BIGINT NOT NULL)",
            "INSERT INTO updates_kept SELECT CASE WHEN COUNT(*) = 0 THEN 1 ELSE 0 END, 0 FROM " + REACHED.table())));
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
            index + "updates_open" + byTime + ") WHERE " + IS_OPEN,
            index + "updates_traded" + byTime + ", instrument_id, match_id) WHERE " + IS_TRADE,
            index + "updates_moved" + byTime + ") WHERE " + IS_MOVEMENT,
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

    /** Notes that rows from before a log time may be missing. */
    static void completeFrom(final Statements sql, final long timeNs)
    {
        sql.update("UPDATE updates_kept SET complete_ns = ? WHERE complete_ns < ?", timeNs, timeNs);
    }

    /** Notes that rows of the events up to one may be missing. */
    static void forgetUpTo(final Statements sql, final long lastSeq)
    {
        sql.update("UPDATE updates_state SET forgotten_seq = ? WHERE forgotten_seq < ?", lastSeq, lastSeq);
    }

    /** Deletes everything, and counts that it did. */
    static void clear(final Database database, final Connection connection) throws SQLException
    {
        database.clear(connection, REACHED.table(), "updates", "accounts", "balances", "positions");
        Sql.update(connection, "UPDATE updates_state SET " +
            "rewrites = rewrites + 1, forgotten_seq = 0, fee_account_id = 0, next_terms = NULL");
        Sql.update(connection, "UPDATE updates_settled SET settled_seq = 0");
        Sql.update(connection, "UPDATE updates_kept SET complete_ns = 0");
    }
}

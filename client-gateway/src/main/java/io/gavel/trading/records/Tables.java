package io.gavel.trading.records;

import io.gavel.database.Database;
import io.gavel.database.Migration;
import io.gavel.database.Schema;
import io.gavel.database.Sql;
import io.gavel.database.SqliteDatabase;
import io.gavel.gateway.projection.Progress;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * The layout of the records. All that happens to participants is in {@link Row}s, which lie in {@link Blocks}. An
 * order's first row lists it, and its newest one says where it stands. Only an open order has a row of the database
 * to itself, and only once it is not among the {@link YoungOrders} any more.
 */
final class Tables
{
    static final Progress REACHED = new Progress("record_reached", true, true);

    /** About what a row of the database takes beside its body, with its indexes. */
    static final int ROW_BYTES = 150;

    private Tables()
    {
    }

    /** The id of an event's row. The second half of a transfer has the next one. */
    static long id(final long eventSeq)
    {
        return 2 * Math.min(eventSeq, Long.MAX_VALUE / 2 - 1);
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
        final List<Migration> steps = new ArrayList<>(RowTables.steps(database));
        steps.add(new Migration(false, connection ->
        {
            blockTables(database, connection);
            REACHED.epochStep().change().apply(connection);
            // The copy is written as this build writes, so it needs the next steps' tables.
            leaveOutYoungOrders(database, connection);
            shardTables(connection);
            RowTables.copy(connection);
        }));
        steps.add(new Migration(false, connection -> leaveOutYoungOrders(database, connection)));
        steps.add(new Migration(false, Tables::shardTables));
        steps.add(new Migration(false, DayStarts::create));
        steps.add(Migration.additive(
            "CREATE TABLE IF NOT EXISTS record_keys (event_seq BIGINT PRIMARY KEY, key_id TEXT NOT NULL)"));
        steps.add(new Migration(false, connection -> storeOpenOrdersByAge(database, connection)));
        steps.add(new Migration(false, connection -> RowTables.clear(database, connection)));
        return new Schema(database, "records", "record_blocks", REACHED.table(), steps);
    }

    private static void shardTables(final Connection connection) throws SQLException
    {
        REACHED.shardsStep().change().apply(connection);
        Sql.execute(connection, Lateness.DEFINITION);
    }

    private static void blockTables(final Database database, final Connection connection) throws SQLException
    {
        final String key = " " + database.keyType() + " PRIMARY KEY, ";
        final String byParticipant = " ON record_blocks (participant_id, last_id";
        Sql.execute(connection, REACHED.definition(),
            "CREATE TABLE record_blocks (id" + key + "last_id BIGINT NOT NULL, participant_id INTEGER NOT NULL, " +
                "kinds INTEGER NOT NULL, last_match_id BIGINT NOT NULL, instruments BIGINT NOT NULL, " +
                "accounts BIGINT NOT NULL, body BYTEA NOT NULL)",
            "CREATE INDEX record_blocks_own" + byParticipant + ", instruments, accounts)",
            "CREATE INDEX record_blocks_traded" + byParticipant + ", instruments, accounts, last_match_id) WHERE " +
                Blocks.HAS_TRADE,
            "CREATE INDEX record_blocks_rare" + byParticipant + ", kinds) WHERE " + Blocks.IS_RARE,
            "CREATE TABLE record_batches (last_id" + key + "last_ns BIGINT NOT NULL)",
            "CREATE INDEX record_batches_by_time ON record_batches (last_ns, last_id)",
            "CREATE TABLE record_index (participant_id INTEGER NOT NULL, part INTEGER NOT NULL, " +
                "last_id BIGINT NOT NULL, level INTEGER NOT NULL, parts INTEGER NOT NULL, entries BYTEA NOT NULL, " +
                "PRIMARY KEY (participant_id, last_id, part))",
            "CREATE INDEX record_index_runs ON record_index (participant_id, last_id, level, parts) WHERE part = 0",
            "CREATE TABLE record_open (order_id" + key + "participant_id INTEGER NOT NULL, first_id BIGINT NOT NULL, " +
                "time_ns BIGINT NOT NULL, account_id BIGINT NOT NULL, instrument_id INTEGER NOT NULL, " +
                "side INTEGER NOT NULL, last_id BIGINT NOT NULL, body BYTEA NOT NULL)",
            "CREATE INDEX record_open_own ON record_open (participant_id, first_id)",
            // settled_seq is the newest event that the rows can't take back. Default limits apply where it is_new.
            // No row is missing from the log time complete_ns on. serves is whose rows there are.
            "CREATE TABLE record_state (rewrites BIGINT NOT NULL, forgotten_seq BIGINT NOT NULL, " +
                "fee_account_id BIGINT NOT NULL, next_terms BYTEA, settled_seq BIGINT NOT NULL, " +
                "is_new INTEGER NOT NULL, complete_ns BIGINT NOT NULL, stored_bytes BIGINT NOT NULL, " +
                "serves TEXT NOT NULL)",
            "CREATE TABLE record_accounts (id" + key + "participant_id INTEGER NOT NULL, is_complete INTEGER NOT NULL)",
            "CREATE TABLE record_balances (account_id BIGINT, asset_id INTEGER, minor BIGINT NOT NULL, " +
                "PRIMARY KEY (account_id, asset_id))",
            "CREATE TABLE record_positions (participant_id INTEGER, account_id BIGINT, instrument_id INTEGER, " +
                "lots BIGINT NOT NULL, average_ticks TEXT NOT NULL, " +
                "PRIMARY KEY (participant_id, account_id, instrument_id))");
    }

    private static void leaveOutYoungOrders(final Database database, final Connection connection) throws SQLException
    {
        if (database.hasTable(connection, "record_open"))
        {
            // The orders from the row first_id on are young. It is 0 where none is.
            Sql.execute(connection, "ALTER TABLE record_open RENAME TO record_aged",
                "CREATE TABLE record_young (first_id BIGINT NOT NULL)", "INSERT INTO record_young VALUES (0)");
        }
    }

    /**
     * SQLite sorts a table's rows by a key of the type INTEGER. Order ids come in no order, so each new row would
     * change another page. With a BIGINT, rows are appended, and only a narrow index is sorted by the id. PostgreSQL
     * does that anyway.
     */
    private static void storeOpenOrdersByAge(final Database database, final Connection connection) throws SQLException
    {
        if (database instanceof SqliteDatabase)
        {
            Sql.execute(connection,
                "CREATE TABLE record_by_age (order_id BIGINT NOT NULL PRIMARY KEY, participant_id INTEGER NOT NULL, " +
                    "first_id BIGINT NOT NULL, time_ns BIGINT NOT NULL, account_id BIGINT NOT NULL, " +
                    "instrument_id INTEGER NOT NULL, side INTEGER NOT NULL, last_id BIGINT NOT NULL, " +
                    "body BYTEA NOT NULL)",
                "INSERT INTO record_by_age SELECT * FROM record_aged",
                "DROP TABLE record_aged",
                "ALTER TABLE record_by_age RENAME TO record_aged",
                "CREATE INDEX record_open_own ON record_aged (participant_id, first_id)");
        }
    }

    /** Notes that rows from before a log time may be missing. */
    static void completeFrom(final Sql sql, final long timeNs)
    {
        sql.update("UPDATE record_state SET complete_ns = ? WHERE complete_ns < ?", timeNs, timeNs);
    }

    /** Notes that rows of the events up to one may be missing. */
    static void forgetUpTo(final Sql sql, final long lastSeq)
    {
        sql.update("UPDATE record_state SET forgotten_seq = ? WHERE forgotten_seq < ?", lastSeq, lastSeq);
    }

    /** Counts what the blocks and their index take. */
    static void addBytes(final Sql sql, final long bytes)
    {
        if (0 != bytes)
        {
            sql.update("UPDATE record_state SET stored_bytes = stored_bytes + ?", bytes);
        }
    }

    /** Deletes a participant's rows and positions. It stays known whose his accounts are. */
    static void deleteParticipant(final Sql sql, final int participantId)
    {
        final String own = " WHERE participant_id = ?";
        addBytes(sql,
            -sql.number("SELECT SUM(" + ROW_BYTES + " + LENGTH(body)) FROM record_blocks" + own, participantId) -
            sql.number("SELECT SUM(" + ROW_BYTES + " + LENGTH(entries)) FROM record_index" + own, participantId));
        for (final String table : List.of("record_blocks", "record_index", "record_aged", "record_positions"))
        {
            sql.update("DELETE FROM " + table + own, participantId);
        }
    }

    /** Deletes everything, and counts that it did. */
    static void clear(final Database database, final Connection connection) throws SQLException
    {
        database.clear(connection, REACHED.table(), "record_blocks", "record_batches", "record_index", "record_aged",
            "record_accounts", "record_balances", "record_positions", REACHED.table() + "_shards", Lateness.TABLE,
            "record_keys");
        Sql.update(connection, "UPDATE record_young SET first_id = 0");
        Sql.update(connection, DayStarts.FORGET);
        Sql.update(connection, "UPDATE record_state SET rewrites = rewrites + 1, forgotten_seq = 0, " +
            "fee_account_id = 0, next_terms = NULL, settled_seq = 0, complete_ns = 0, stored_bytes = 0");
    }
}

package io.gavel.gateway.history;

import io.gavel.database.Migration;
import io.gavel.database.Sql;
import io.gavel.gateway.book.CorporateActions;
import io.gavel.schema.CorporateActionBeganDecoder;
import io.gavel.schema.CorporateActionEndedDecoder;
import io.gavel.schema.CorporateActionType;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** The terms of all corporate actions, by which a member passes them on to its customers. */
final class ActionRows
{
    static final String TABLE = "CREATE TABLE corporate_action (begin_seq BIGINT PRIMARY KEY, " +
        "end_seq BIGINT NOT NULL, action_id BIGINT NOT NULL, type INTEGER NOT NULL, new_shares INTEGER NOT NULL, " +
        "old_shares INTEGER NOT NULL, cash_amount BIGINT NOT NULL, cash_decimals INTEGER NOT NULL, " +
        "cash_asset_id INTEGER NOT NULL, asset TEXT NOT NULL)";

    static final Migration IDS_AND_RENAMES = Migration.additive(
        "ALTER TABLE corporate_action ADD COLUMN time_ns BIGINT NOT NULL DEFAULT 0",
        "ALTER TABLE corporate_action ADD COLUMN asset_id INTEGER NOT NULL DEFAULT 0",
        "ALTER TABLE corporate_action ADD COLUMN new_asset TEXT NOT NULL DEFAULT ''",
        "CREATE INDEX corporate_action_id ON corporate_action (action_id)");

    private ActionRows()
    {
    }

    static void begin(final Connection connection, final CorporateActionBeganDecoder event) throws SQLException
    {
        Sql.update(connection, "INSERT INTO corporate_action (begin_seq, end_seq, action_id, type, new_shares, " +
            "old_shares, cash_amount, cash_decimals, cash_asset_id, time_ns, asset_id, asset, new_asset) " +
            "VALUES (?, 0, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
            List.of(event.eventSeq(), event.actionId(), event.actionType().value(), event.newShares(),
            event.oldShares(), event.cashAmount(), event.cashDecimals(), event.cashAssetId(), event.timeNs(),
            event.assetId(), event.symbol(), event.newSymbol()));
    }

    static void end(final Connection connection, final CorporateActionEndedDecoder event) throws SQLException
    {
        Sql.update(connection, "UPDATE corporate_action SET end_seq = ? WHERE action_id = ? AND end_seq = 0",
            event.eventSeq(), event.actionId());
    }

    static void deleteBehind(final Connection connection, final long eventSeq) throws SQLException
    {
        Sql.update(connection, "DELETE FROM corporate_action WHERE begin_seq > ?", eventSeq);
        Sql.update(connection, "UPDATE corporate_action SET end_seq = 0 WHERE end_seq > ?", eventSeq);
    }

    /**
     * Leaves out an action without an end: the history may have missed that, and later transfers are not its own.
     *
     * @param range null for the newest splits and dividends, newest first.
     */
    static List<CorporateActions.Stored> readEnded(final Connection connection, final CorporateActions.Range range)
        throws SQLException
    {
        final String which = null == range ?
            "type <> " + CorporateActionType.SYMBOL_CHANGE.value() + " ORDER BY begin_seq DESC LIMIT " +
            CorporateActions.PAGE_MAX :
            "action_id > " + range.afterId() + " AND time_ns >= " + range.fromNs() + " ORDER BY action_id LIMIT " +
            range.count();
        return Sql.list(connection, row -> new CorporateActions.Stored(row.getLong("action_id"),
            row.getLong("begin_seq"), row.getLong("end_seq"), row.getLong("time_ns"),
            CorporateActionType.get(row.getShort("type")), row.getInt("asset_id"), row.getString("asset"),
            row.getString("new_asset"), row.getInt("new_shares"), row.getInt("old_shares"),
            BigDecimal.valueOf(row.getLong("cash_amount"), row.getInt("cash_decimals")), row.getInt("cash_asset_id")),
            "SELECT * FROM corporate_action WHERE end_seq > 0 AND " + which);
    }
}

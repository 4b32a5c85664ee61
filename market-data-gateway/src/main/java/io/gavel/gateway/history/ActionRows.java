package io.gavel.gateway.history;

import io.gavel.gateway.book.CorporateActions;
import io.gavel.gateway.projection.Sql;
import io.gavel.schema.CorporateActionBeganDecoder;
import io.gavel.schema.CorporateActionEndedDecoder;
import io.gavel.schema.CorporateActionType;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The terms of the newest splits and dividends, by which a member passes them on to its customers. */
final class ActionRows
{
    static final String TABLE = "CREATE TABLE corporate_action (begin_seq BIGINT PRIMARY KEY, " +
        "end_seq BIGINT NOT NULL, action_id BIGINT NOT NULL, type INTEGER NOT NULL, new_shares INTEGER NOT NULL, " +
        "old_shares INTEGER NOT NULL, cash_amount BIGINT NOT NULL, cash_decimals INTEGER NOT NULL, " +
        "cash_asset_id INTEGER NOT NULL, asset TEXT NOT NULL)";

    private static final String NEWEST = " ORDER BY begin_seq DESC LIMIT " + CorporateActions.KEPT_MAX;

    private ActionRows()
    {
    }

    static void begin(final Connection connection, final CorporateActionBeganDecoder event) throws SQLException
    {
        if (CorporateActionType.SYMBOL_CHANGE == event.actionType())
        {
            return;
        }
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO corporate_action (begin_seq, " +
            "end_seq, action_id, type, new_shares, old_shares, cash_amount, cash_decimals, cash_asset_id, asset) " +
            "VALUES (?, 0, ?, ?, ?, ?, ?, ?, ?, ?)"))
        {
            Sql.bind(insert, event.eventSeq(), event.actionId(), event.actionType().value(), event.newShares(),
                event.oldShares(), event.cashAmount(), event.cashDecimals(), event.cashAssetId())
                .setString(9, event.symbol());
            insert.executeUpdate();
        }
        Sql.update(connection, "DELETE FROM corporate_action WHERE begin_seq NOT IN " +
            "(SELECT begin_seq FROM corporate_action" + NEWEST + ")");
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

    /** Leaves out an action without an end: the history may have missed that, and later transfers are not its own. */
    static List<CorporateActions.Stored> readEnded(final Connection connection) throws SQLException
    {
        final List<CorporateActions.Stored> actions = new ArrayList<>();
        try (PreparedStatement query =
            connection.prepareStatement("SELECT * FROM corporate_action WHERE end_seq > 0" + NEWEST);
            ResultSet row = query.executeQuery())
        {
            while (row.next())
            {
                actions.add(new CorporateActions.Stored(row.getLong("begin_seq"), row.getLong("end_seq"),
                    CorporateActionType.get(row.getShort("type")), row.getString("asset"), row.getInt("new_shares"),
                    row.getInt("old_shares"),
                    BigDecimal.valueOf(row.getLong("cash_amount"), row.getInt("cash_decimals")),
                    row.getInt("cash_asset_id")));
            }
        }
        return actions;
    }
}

package io.gavel.trading.records;

import io.gavel.schema.ExecType;
import io.gavel.trading.records.RecordsReader.Row;

import java.util.List;

/** Takes the rows of lost events out of the records, newest first, and undoes what they did to orders and holdings. */
final class Rewind
{
    private static final int PAGE_ROWS = 1_000;

    private Rewind()
    {
    }

    /** Commits nothing. Gives false, and changes nothing, where one of the events can't be taken back. */
    static boolean to(final long keptSeq, final Statements sql, final Catalog catalog, final Holdings holdings)
    {
        if (0 == sql.number(
            "SELECT COUNT(*) FROM updates_state, updates_settled WHERE settled_seq <= ? AND forgotten_seq <= ?",
            keptSeq, keptSeq))
        {
            return false;
        }
        List<Row> rows;
        while (!(rows = sql.list(Row::of, RecordsReader.ROWS + "id > ? ORDER BY id DESC LIMIT ?",
            Tables.lastId(keptSeq), PAGE_ROWS)).isEmpty())
        {
            rows.stream().filter(row -> !row.isKeyChange()).forEach(row -> undo(row, sql, catalog, holdings));
            sql.update("DELETE FROM updates WHERE id IN (SELECT id FROM updates ORDER BY id DESC LIMIT ?)",
                rows.size());
            holdings.flush();
        }
        sql.update("UPDATE updates_state SET rewrites = rewrites + 1, next_terms = NULL");
        return true;
    }

    private static void undo(final Row row, final Statements sql, final Catalog catalog, final Holdings holdings)
    {
        if (0 == row.orderId())
        {
            final MovementBody moved = MovementBody.of(row.body());
            holdings.onBalance(moved.accountId(), moved.assetId(), moved.balanceMinor() - moved.amountMinor());
            return;
        }
        final ExecutionBody body = ExecutionBody.of(row.body());
        if (0 == body.firstId())
        {
            return;
        }
        final Execution execution = body.execution(catalog);
        if (ExecType.TRADE == execution.report().execType())
        {
            holdings.undo(execution.report());
        }
        // Only a bust or a correction is told of an order that has ended.
        sql.update("UPDATE updates SET is_open = 1 WHERE id = ?", body.firstId());
    }
}

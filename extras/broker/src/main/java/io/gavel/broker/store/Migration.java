package io.gavel.broker.store;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;

/** Gives the assets of a database of release 0.2.0 their ids, and its splits their records. It is one transaction. */
final class Migration
{
    private final Tables tables;

    /** A change of symbol at a venue is two entries in a row: out of the old symbol, and into the new one. */
    private record Rename(long entryId, Instant time, String oldSymbol)
    {
    }

    /** The body is such as "ACME 3:2 60 USD". */
    private record Split(String venue, long execId, Instant time, String body)
    {
    }

    /** Above zero, the venue has yet to make so many splits. Below zero, staff have yet to book them. */
    private record Lag(String venue, long assetId, int splits)
    {
    }

    private Migration(final Tables tables)
    {
        this.tables = tables;
    }

    static void toFormat2(final Dialect dialect, final Tables tables) throws SQLException
    {
        // Every entry and order is written anew, which may take longer than any other statement is allowed to.
        final int timeoutMs = tables.connection().getNetworkTimeout();
        tables.connection().setNetworkTimeout(Runnable::run, 0);
        dialect.run(tables, "format-2.sql");
        final Migration migration = new Migration(tables);
        migration.followRenames();
        migration.recordSplits();
        migration.recordLags();
        tables.update("UPDATE broker SET format = 2, version = version + 1");
        tables.connection().setNetworkTimeout(Runnable::run, timeoutMs);
    }

    // Newest first, so the entry under the new symbol has its last id already.
    private void followRenames()
    {
        final List<Rename> entries = tables.list(Rename.class, """
            SELECT entry_id, booked_at, asset FROM entries WHERE account = 0 AND contra < 0 AND kind = 'RENAME'
            ORDER BY entry_id DESC""");
        for (int i = 1; i < entries.size(); i += 2)
        {
            final Rename rename = entries.get(i);
            final long assetId =
                tables.list(Long.class, "SELECT asset_id FROM entries WHERE entry_id = ?", rename.entryId + 1).get(0);
            tables.update(
                "UPDATE entries SET asset_id = ? WHERE asset = ? AND entry_id <= ?", assetId, rename.oldSymbol,
                rename.entryId);
            // An order that is still open holds the balance under its own symbol.
            tables.update("""
                UPDATE orders SET base_id = ? WHERE placed_at <= ? AND status NOT IN ('OPEN', 'CANCELING')
                AND symbol IN (SELECT symbol FROM instruments WHERE base = ?)""", assetId, rename.time,
                rename.oldSymbol);
            tables.update("INSERT INTO former_symbols VALUES (?, ?, ?)", assetId, rename.oldSymbol, rename.time);
        }
    }

    // A venue that makes one of these later must not split the customers' shares again.
    private void recordSplits()
    {
        for (final Split split : tables.list(Split.class, """
            SELECT name, entries.exec_id, MIN(booked_at), body FROM venues
            JOIN entries ON contra = omnibus AND account = 0
            JOIN requests ON owner = ? AND request_key = name || ' ' || entries.exec_id
            WHERE body NOT LIKE '% 1:1 %' GROUP BY name, entries.exec_id, body ORDER BY MIN(entry_id)""",
            Long.MIN_VALUE))
        {
            final String[] words = split.body.split("[ :]", -1);
            final long assetId = assetId(words[0], split.time);
            final int newShares = Integer.parseInt(words[1]);
            final int oldShares = Integer.parseInt(words[2]);
            final BigDecimal cash = new BigDecimal(words[3]);
            final long actionId = tables.first(Long.class, """
                SELECT action_id FROM actions WHERE asset_id = ? AND new_shares = ? AND old_shares = ?
                AND action_id NOT IN (SELECT action_id FROM action_states WHERE venue = ?) ORDER BY action_id DESC""",
                assetId, newShares, oldShares, split.venue).orElseGet(() ->
                {
                    final long id = tables.list(Long.class, "SELECT MAX(action_id) FROM actions").get(0) + 1;
                    tables.update("INSERT INTO actions VALUES (?, ?, ?, ?, ?, ?, ?)", id, split.time, assetId,
                        newShares, oldShares, cash, cash.signum() == 0 ? 0 : assetId(words[4], split.time));
                    return id;
                });
            tables.update("INSERT INTO action_states VALUES (?, ?, 'MADE', ?, '0')", actionId, split.venue,
                split.execId);
        }
    }

    private void recordLags()
    {
        long beginId = 0;
        for (final Lag lag : tables.list(Lag.class,
            "SELECT venue, asset_id, splits FROM split_lags JOIN assets ON symbol = asset WHERE splits <> 0"))
        {
            final int awaited = tables.update("""
                INSERT INTO action_states SELECT action_id, ?, 'AWAITED', 0, '0' FROM actions WHERE asset_id = ?
                AND action_id NOT IN (SELECT action_id FROM action_states WHERE venue = ?)
                ORDER BY action_id DESC LIMIT ?""", lag.venue, lag.assetId, lag.venue, Math.max(0, lag.splits));
            for (int i = lag.splits; i < 0; i++)
            {
                tables.update("INSERT INTO held_actions VALUES (?, ?, 0, ?, 1)", lag.venue, --beginId, lag.assetId);
            }
            tables.update("INSERT INTO lags VALUES (?, ?, ?, ?)", lag.assetId, lag.venue, awaited,
                Math.max(awaited, -lag.splits));
        }
        tables.update("DROP TABLE split_lags");
    }

    /** The asset that had a symbol at a time. */
    private long assetId(final String symbol, final Instant time)
    {
        return tables.first(Long.class,
            "SELECT asset_id FROM former_symbols WHERE symbol = ? AND until_at >= ? ORDER BY until_at", symbol, time)
            .or(() -> tables.first(Long.class, "SELECT asset_id FROM assets WHERE symbol = ?", symbol))
            .orElseThrow(() -> new IllegalStateException("a split names " + symbol + ", which the ledger lacks"));
    }
}

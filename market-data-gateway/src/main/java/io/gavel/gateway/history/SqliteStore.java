package io.gavel.gateway.history;

import io.gavel.gateway.projection.Migration;
import io.gavel.gateway.projection.Sql;
import io.gavel.gateway.projection.SqliteDatabase;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Iterator;

/** A file that one gateway has for itself. */
final class SqliteStore extends SqliteDatabase implements HistoryStore
{
    private static final int INSTRUMENTS_LOOKED_AT = 32;

    private Iterator<Long> aging = Collections.emptyIterator();

    SqliteStore(final Path file)
    {
        super(file);
    }

    @Override
    public Migration firstTables()
    {
        return Migration.additive(REACHED.definition(), TRADE + "(instrument_id, match_id)) WITHOUT ROWID",
            CANDLE + " WITHOUT ROWID", TRADING_DAY);
    }

    @Override
    public void beginDate(final Connection connection, final long date)
    {
    }

    /** Takes a few instruments in turn, so that no commit takes long. */
    @Override
    public void forget(final Connection connection, final long oldestDate, final long rows) throws SQLException
    {
        long left = rows;
        for (int i = 0; i < INSTRUMENTS_LOOKED_AT && left > 0; i++)
        {
            if (!aging.hasNext())
            {
                aging = Sql.numbers(connection, "SELECT instrument_id FROM trading_day").iterator();
                if (!aging.hasNext())
                {
                    return;
                }
            }
            final long instrumentId = aging.next();
            left -= Sql.update(connection, "DELETE FROM trade WHERE instrument_id = ? AND date < ? AND match_id IN " +
                "(SELECT match_id FROM trade WHERE instrument_id = ? ORDER BY match_id LIMIT ?)",
                instrumentId, oldestDate, instrumentId, left);
            left -= Sql.update(connection, "DELETE FROM candle WHERE instrument_id = ? AND seconds = ? AND date < ? " +
                "AND time IN (SELECT time FROM candle WHERE instrument_id = ? AND seconds = ? ORDER BY time LIMIT ?)",
                instrumentId, HistoryWriter.MINUTE, oldestDate, instrumentId, HistoryWriter.MINUTE, Math.max(0, left));
        }
    }
}

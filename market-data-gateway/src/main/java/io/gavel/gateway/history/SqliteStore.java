package io.gavel.gateway.history;

import io.gavel.database.Migration;
import io.gavel.database.SqliteDatabase;

import java.nio.file.Path;
import java.sql.Connection;

/** A file that one gateway has for itself. */
final class SqliteStore extends SqliteDatabase implements HistoryStore
{
    private static final int TRADE_BYTES = 36;

    private final boolean isOutside;

    SqliteStore(final Path file)
    {
        this(file, false);
    }

    SqliteStore(final Path file, final boolean isOutside)
    {
        super(file);
        this.isOutside = isOutside;
    }

    @Override
    public boolean isOutside()
    {
        return isOutside;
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

    @Override
    public int tradeBytes()
    {
        return TRADE_BYTES;
    }
}

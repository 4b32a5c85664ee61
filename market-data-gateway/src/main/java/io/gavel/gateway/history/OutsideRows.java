package io.gavel.gateway.history;

import io.gavel.gateway.book.OutsideMarkets;
import io.gavel.gateway.book.Succession;
import io.gavel.gateway.projection.DatabaseException;
import io.gavel.gateway.projection.Sql;
import io.gavel.venue.Listing;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * The numbers under which a history has outside instruments. They are the database's own, since each of the gateways
 * that share it numbers those instruments in its own order.
 */
final class OutsideRows
{
    static final String TABLE = "CREATE TABLE listing (instrument_id INTEGER PRIMARY KEY, tick_size BIGINT NOT NULL, " +
        "lot_size BIGINT NOT NULL, symbol TEXT NOT NULL, UNIQUE (symbol, tick_size, lot_size))";

    private OutsideRows()
    {
    }

    /** 0, which has no rows, where it has never traded. */
    static int find(final Connection connection, final Listing listing)
    {
        try (PreparedStatement query = prepare(connection, listing,
            "SELECT instrument_id FROM listing WHERE tick_size = ? AND lot_size = ? AND symbol = ?");
            ResultSet row = query.executeQuery())
        {
            return row.next() ? row.getInt(1) : 0;
        }
        catch (final SQLException e)
        {
            throw new DatabaseException("cannot look " + listing.symbol() + " up", e);
        }
    }

    /** For the writer. */
    static int findOrAdd(final Connection connection, final Listing listing)
    {
        try (PreparedStatement insert = prepare(connection, listing,
            "INSERT INTO listing (instrument_id, tick_size, lot_size, symbol) VALUES " +
            "((SELECT COALESCE(MAX(instrument_id), 0) + 1 FROM listing), ?, ?, ?) ON CONFLICT DO NOTHING"))
        {
            insert.executeUpdate();
        }
        catch (final SQLException e)
        {
            throw new DatabaseException("cannot add " + listing.symbol(), e);
        }
        return find(connection, listing);
    }

    private static PreparedStatement prepare(final Connection connection, final Listing listing, final String sql)
        throws SQLException
    {
        final PreparedStatement statement = connection.prepareStatement(sql);
        Sql.bind(statement, listing.tickSize(), listing.lotSize()).setString(3, listing.symbol());
        return statement;
    }

    /** The same instruments under the database's numbers. Those of our own venue have theirs already. */
    static Succession numbered(final Connection connection, final Succession instruments)
    {
        return !OutsideMarkets.isOutside(instruments.units().symbol()) ? instruments :
            new Succession(instruments.listings().stream().map(each -> new Listing(find(connection, each),
                each.symbol(), each.base(), each.quote(), each.tickSize(), each.lotSize())).distinct().toList(),
                instruments.units());
    }
}

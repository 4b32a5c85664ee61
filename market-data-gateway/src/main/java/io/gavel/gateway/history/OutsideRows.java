package io.gavel.gateway.history;

import io.gavel.database.Sql;
import io.gavel.gateway.book.OutsideMarkets;
import io.gavel.gateway.book.Succession;
import io.gavel.venue.Listing;
import java.sql.Connection;
import java.util.List;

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
        return Sql.call("cannot look " + listing.symbol() + " up", () -> Sql.list(connection, row -> row.getInt(1),
            "SELECT instrument_id FROM listing WHERE tick_size = ? AND lot_size = ? AND symbol = ?", key(listing)))
            .stream().findFirst().orElse(0);
    }

    /** For the writer. */
    static int findOrAdd(final Connection connection, final Listing listing)
    {
        Sql.run("cannot add " + listing.symbol(), () -> Sql.update(connection,
            "INSERT INTO listing (instrument_id, tick_size, lot_size, symbol) VALUES " +
            "((SELECT COALESCE(MAX(instrument_id), 0) + 1 FROM listing), ?, ?, ?) ON CONFLICT DO NOTHING",
            key(listing)));
        return find(connection, listing);
    }

    private static List<?> key(final Listing listing)
    {
        return List.of(listing.tickSize(), listing.lotSize(), listing.symbol());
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

package io.gavel.trading.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.gateway.FrozenStores;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.projection.Database;
import io.gavel.gateway.projection.SqliteDatabase;
import io.gavel.released.FrozenArchive;
import io.gavel.trading.ClientGateway;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("frozen")
class FrozenRecordsTest
{
    private static final int ALICE = 2;
    private static final int BOB = 3;
    private static final Map<Integer, Asset> ASSETS =
        Map.of(1, new Asset(1, "USD", 4), 2, new Asset(2, "AAPL", 0), 3, new Asset(3, "BTC", 8));
    private static final Map<Integer, Listing> LISTINGS = Map.of(
        1, new Listing(1, "AAPL", ASSETS.get(2), ASSETS.get(1), 10_000_000_000L, 1),
        2, new Listing(2, "BTC/USD", ASSETS.get(3), ASSETS.get(1), 100_000_000_000L, 100_000));

    @TempDir
    private Path directory;
    private Path file;

    @BeforeEach
    void unpack() throws IOException
    {
        FrozenArchive.unpack("113992e2/client-gateway.tar.gz", directory);
        file = directory.resolve(Records.FILE_NAME);
    }

    @Test
    void shouldOpenAReleasedFile() throws SQLException
    {
        assertOpensWhole(new SqliteDatabase(file));
    }

    @Test
    void shouldRefuseNewerRecordsBeforeTheGatewayLogsOn() throws IOException, SQLException
    {
        FrozenStores.markNewer(file, "records");
        final ClientGateway.Settings settings = new ClientGateway.Settings();
        settings.directory = directory;
        FrozenStores.assertRefused(directory, "records", file, 1, () -> ClientGateway.launch(settings));
    }

    static void assertOpensWhole(final Database database) throws SQLException
    {
        try (Connection connection = database.connect())
        {
            assertTrue(Tables.schema(database).claim(connection));
            assertEquals(new Checkpoint(107, 6_400, 1798208944063110626L), Tables.REACHED.read(connection));
            final RecordsReader reader = new RecordsReader(connection, new Catalog(LISTINGS::get, ASSETS::get));
            assertOrders(reader);
            final List<Execution> trades = reader.trades(new RecordsQuery(BOB, 2)).rows();
            assertEquals(List.of(4L, 3L, 2L, 1L), trades.stream().map(each -> each.report().matchId()).toList());
            final Execution last = trades.get(0);
            assertValues("0.125, 60000.0, 0.7500, MAKER, 1.75000000, 21002.7000", last.report().lastQty(),
                last.report().lastPx(), last.report().fee(), last.report().liquidity(), last.baseBalance(),
                last.quoteBalance());
            final Movement deposit = reader.movements(new RecordsQuery(ALICE, 1)).rows().get(0);
            assertValues("DEPOSIT, 1000000.0000, USD", deposit.kind(), deposit.amount(), deposit.asset().symbol());
            assertValues("60, 0.250", reader.positions(ALICE, 1).stream().map(Position::quantity).toArray());
        }
    }

    private static void assertOrders(final RecordsReader reader)
    {
        assertEquals(11, reader.orders(new RecordsQuery(BOB, 2).open(true)).rows().size());
        assertEquals(2, reader.orders(new RecordsQuery(BOB, 2).open(false)).rows().size());
        final OrderRecord filled = reader.order(BOB, "log-maker").orElseThrow();
        assertValues("8589934601, FILLED, SELL, GTC, 3000.00, 0.3000", filled.orderId(), filled.last().ordStatus(),
            filled.last().side(), filled.last().timeInForce(), filled.cost(), filled.fee());
        final OrderRecord stop = reader.order(BOB, "log-trailing").orElseThrow();
        assertValues("STOP, 95.00, 500", stop.last().ordType(), stop.last().stopPrice(), stop.terms().trailBps());
        final OrderRecord replaced = reader.order(ALICE, "log-day").orElseThrow();
        assertValues("96.50, REJECT", replaced.last().price(), replaced.terms().postOnly());
        final Terms bracket = reader.order(ALICE, "log-bracket").orElseThrow().terms();
        assertValues("105.00, 92.00", bracket.takeProfitPrice(), bracket.stopLossPrice());
        assertValues("20", reader.order(BOB, "log-iceberg").orElseThrow().terms().displayQty());
        assertValues("2026-12-26T14:28:58Z", reader.order(ALICE, "log-dated").orElseThrow().terms().expireTime());
    }

    private static void assertValues(final String expected, final Object... actual)
    {
        assertEquals("[" + expected + "]", Arrays.toString(actual));
    }
}

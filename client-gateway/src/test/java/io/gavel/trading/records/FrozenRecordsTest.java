package io.gavel.trading.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.client.ExecutionReport;
import io.gavel.database.Database;
import io.gavel.database.Sql;
import io.gavel.database.SqliteDatabase;
import io.gavel.gateway.FrozenStores;
import io.gavel.released.FrozenArchive;
import io.gavel.schema.ExecType;
import io.gavel.trading.ClientGateway;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("frozen")
class FrozenRecordsTest
{
    private static final int ALICE = 2;
    private static final int BOB = 3;
    private static final int CAROL = 4;
    private static final Map<Integer, Asset> ASSETS = Map.of(
        1, new Asset(1, "USD", 4), 2, new Asset(2, "AAPL", 0), 3, new Asset(3, "BTC", 8), 4, new Asset(4, "APEX", 0));
    private static final Map<Integer, Listing> LISTINGS = Map.of(
        1, new Listing(1, "AAPL", ASSETS.get(2), ASSETS.get(1), 10_000_000_000L, 1),
        2, new Listing(2, "BTC/USD", ASSETS.get(3), ASSETS.get(1), 100_000_000_000L, 100_000),
        3, new Listing(3, "APEX", ASSETS.get(4), ASSETS.get(1), 10_000_000_000L, 1));
    private static final Catalog CATALOG = new Catalog(LISTINGS::get, ASSETS::get);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"113992e2", "96832047"})
    void shouldOpenAReleasedFile(final String release) throws IOException, SQLException
    {
        FrozenArchive.unpack(release + "/client-gateway.tar.gz", directory);
        assertOpensWhole(release, new SqliteDatabase(directory.resolve(Records.FILE_NAME)));
    }

    @Test
    void shouldOpenTheFirstRecordsInBlocks() throws IOException, SQLException
    {
        FrozenArchive.unpack("12bf51e5/client-gateway.tar.gz", directory);
        assertOpensWhole("96832047", new SqliteDatabase(directory.resolve(Records.FILE_NAME)));
    }

    @Test
    void shouldOpenTheReleasedFileOfADropCopy() throws IOException, SQLException
    {
        FrozenArchive.unpack("96832047/client-gateway.tar.gz", directory);
        final Database database = new SqliteDatabase(directory.resolve("drop-copy.db"));
        try (Connection connection = database.connect())
        {
            assertTrue(Tables.schema(database).claim(connection));
            assertEquals(FrozenStores.reached("96832047"), Tables.REACHED.read(connection));
            final RecordsReader reader = new RecordsReader(connection, CATALOG);
            assertEquals("NEW busted, TRADE busted, NEW corrected, TRADE corrected, NEW kept, TRADE kept, " +
                "TRADE_CANCEL busted, TRADE_CORRECT corrected, NEW journal-1, NEW journal-2, NEW journal-3",
                reader.rows(CAROL, 0, 100).stream().map(row -> ExecutionBody.of(row.body()).execution(CATALOG).report())
                    .map(report -> report.execType() + " " + report.clOrdId()).collect(Collectors.joining(", ")));
        }
    }

    @Test
    void shouldRefuseNewerRecordsBeforeTheGatewayLogsOn() throws IOException, SQLException
    {
        FrozenArchive.unpack("113992e2/client-gateway.tar.gz", directory);
        final Path file = directory.resolve(Records.FILE_NAME);
        FrozenStores.markNewer(file, "records");
        final ClientGateway.Settings settings = new ClientGateway.Settings();
        settings.directory = directory;
        FrozenStores.assertRefused(directory, "records", file, 1, () -> ClientGateway.launch(settings));
    }

    static void assertOpensWhole(final String release, final Database database) throws SQLException
    {
        try (Connection connection = database.connect())
        {
            assertTrue(Tables.schema(database).claim(connection));
            assertEquals(FrozenStores.reached(release), Tables.REACHED.read(connection));
            assertEquals(List.of(0L), Sql.numbers(connection, "SELECT COUNT(*) FROM updates"), "the copied rows");
            final RecordsReader reader = new RecordsReader(connection, CATALOG);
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
            if ("113992e2".equals(release))
            {
                assertValues("2026-12-26T14:28:58Z", expireTime(reader));
            }
            else
            {
                assertValues("2026-12-29T06:54:12Z", expireTime(reader));
                assertChangedTradesAndCorporateActions(reader);
            }
        }
    }

    private static void assertChangedTradesAndCorporateActions(final RecordsReader reader)
    {
        assertValues("0, 7, 4", Stream.of("busted", "corrected", "kept")
            .map(id -> reader.executions(CAROL, reader.order(CAROL, id).orElseThrow().orderId(), 0, 10))
            .map(all -> all.stream().filter(each -> ExecType.TRADE == each.report().execType()).findAny().orElseThrow())
            .map(trade -> reader.standing(trade.report()).map(ExecutionReport::lastQtyLots).orElse(0L)).toArray());
        assertValues("CASH_DIVIDEND 4.0000 USD, SPLIT 6.5000 USD, SPLIT 5 APEX, null 10000.0000 USD",
            reader.movements(new RecordsQuery(CAROL, 3)).rows().stream()
                .map(each -> each.corporateAction() + " " + each.amount() + " " + each.asset().symbol()).toArray());
        assertValues("16", reader.positions(CAROL, 3).stream().map(Position::quantity).toArray());
    }

    private static Instant expireTime(final RecordsReader reader)
    {
        return reader.order(ALICE, "log-dated").orElseThrow().terms().expireTime();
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
    }

    private static void assertValues(final String expected, final Object... actual)
    {
        assertEquals("[" + expected + "]", Arrays.toString(actual));
    }
}

package io.gavel.trading.records;

import io.gavel.client.WorthLimit;
import io.gavel.database.Database;
import io.gavel.database.SqliteDatabase;
import io.gavel.released.FrozenArchive;
import io.gavel.schema.Scope;
import io.gavel.schema.WorthType;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import io.gavel.venue.OrderParties;
import io.gavel.venue.OrderParties.Party;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Records with orders' parties and a limit's warning. The fixture's README tells what happened. */
@Tag("frozen")
class FrozenPartiesTest
{
    private static final int ANN = 2;
    private static final long ANNS_ACCOUNT = 2;
    private static final Asset USD = new Asset(1, "USD", 8);
    private static final Listing AAPL = new Listing(1, "AAPL", new Asset(2, "AAPL", 0), USD, 10_000_000_000L, 1);
    private static final OrderParties PLACED = OrderParties.NONE.withCapacity(OrderParties.Capacity.AGENCY)
        .withClient(Party.parse("firm:4000000000")).withDecisionMaker(Party.parse("person:17"))
        .withExecutor(Party.parse("algorithm:9")).withAlgorithmic(true).withShortSale(OrderParties.ShortSale.SHORT);

    @Test
    void shouldKeepThePartiesOfEachTimeAndTheWarning(@TempDir final Path directory) throws IOException, SQLException
    {
        FrozenArchive.unpack("e9338dac/client-gateway.tar.gz", directory);
        final Database database = new SqliteDatabase(directory.resolve(Records.FILE_NAME));
        try (Connection connection = database.connect())
        {
            assertTrue(Tables.schema(database).claim(connection));
            final RecordsReader reader = new RecordsReader(connection, new Catalog(id -> AAPL, id -> USD));

            assertEquals(List.of(PLACED), reader.attributedTrades(new RecordsQuery(ANN, ANNS_ACCOUNT)).rows().stream()
                .map(Attributed::parties).toList());
            assertEquals(PLACED.withClient(Party.AGGR), reader.attributedOrder(ANN, "marked").orElseThrow().parties());
            assertEquals(OrderParties.NONE, reader.attributedOrder(ANN, "plain").orElseThrow().parties());

            final LimitWarning warning = PaymentRows.warning(reader.rowsWithPayments(ANN, 0, 100).stream()
                .filter(PaymentRows::isWarning).findFirst().orElseThrow());
            assertEquals(
                new WorthLimit(Scope.PARTICIPANT, ANN, WorthType.MAX_DAY_WORTH, "USD", new BigDecimal("1200.00000000")),
                warning.limit());
            assertEquals(1000, warning.used().intValueExact());
        }
    }
}

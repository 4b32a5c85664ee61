package io.gavel.trading.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.database.Database;
import io.gavel.database.SqliteDatabase;
import io.gavel.released.FrozenArchive;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** This build reads from a release's records what that release read. Each fixture's README has their story. */
@Tag("frozen")
class FrozenBlocksTest
{
    private static final int ALL = RecordsQuery.LIMIT_MAX;
    // The participants house, alice and bob have the accounts 1 to 3.
    private static final List<Integer> OWNERS = List.of(2, 3, 4);
    // The courier takes an id before them.
    private static final List<Integer> OWNERS_WITH_SHARDS = List.of(3, 4, 5);
    private static final Map<Integer, Asset> ASSETS =
        Map.of(1, new Asset(1, "USD", 4), 2, new Asset(2, "BTC", 8), 3, new Asset(3, "APEX", 0));
    private static final Map<Integer, Listing> LISTINGS = Map.of(
        1, new Listing(1, "APEX", ASSETS.get(3), ASSETS.get(1), 10_000_000_000L, 1),
        2, new Listing(2, "BTC/USD", ASSETS.get(2), ASSETS.get(1), 100_000_000_000L, 100_000));
    private static final Catalog CATALOG = new Catalog(LISTINGS::get, ASSETS::get);

    @ParameterizedTest
    @CsvSource({"9e918651, restored", "9e918651, purged", "9e918651, drop-copy", "a00d52fb, restored",
        "a00d52fb, purged", "a00d52fb, drop-copy", "560c011bd, restored", "560c011bd, purged", "560c011bd, drop-copy"})
    void shouldOpenAReleasedFile(final String release, final String name, @TempDir final Path directory)
        throws IOException, SQLException
    {
        assertAnswersAsTheRelease(release, name, new SqliteDatabase(directory.resolve(name + ".db")), directory);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a00d52fb", "560c011bd"})
    void shouldOpenTheRecordsOfTwoShards(final String release, @TempDir final Path directory)
        throws IOException, SQLException
    {
        FrozenArchive.unpack(release + "-shards/client-gateway.tar.gz", directory);
        assertAnswers(directory.resolve("shards.txt"),
            answers(new SqliteDatabase(directory.resolve("shards.db")), OWNERS_WITH_SHARDS));
    }

    static void assertAnswersAsTheRelease(
        final String release, final String name, final Database database, final Path directory)
        throws IOException, SQLException
    {
        FrozenArchive.unpack(release + "/client-gateway.tar.gz", directory);
        assertAnswers(directory.resolve(name + ".txt"), answers(database, OWNERS));
    }

    private static void assertAnswers(final Path file, final List<String> answers) throws IOException
    {
        final List<String> released = Files.readAllLines(file);
        assertEquals(released.size(), answers.size());
        for (int i = 0; i < answers.size(); i++)
        {
            // A later build may add fields.
            List<String> rest = fields(answers.get(i));
            for (final String field : fields(released.get(i)))
            {
                assertTrue(rest.contains(field), "line " + (i + 1) + " lacks " + field + ": " + answers.get(i));
                rest = rest.subList(rest.indexOf(field) + 1, rest.size());
            }
        }
    }

    private static List<String> fields(final String answer)
    {
        return List.of(answer.split("(\\w*\\[|]|, )+"));
    }

    private static List<String> answers(final Database database, final List<Integer> owners) throws SQLException
    {
        try (Connection connection = database.connect())
        {
            assertTrue(Tables.schema(database).claim(connection));
            final RecordsReader reader = new RecordsReader(connection, CATALOG);
            final List<Object> answers =
                new ArrayList<>(List.of(Tables.REACHED.read(connection), reader.extent(), reader.completeFrom()));
            for (final int owner : owners)
            {
                final long accountId = owners.indexOf(owner) + 1;
                reader.rowsWithPayments(owner, 0, ALL).forEach(row -> answers.add(content(reader, row)));
                answers.addAll(reader.positions(owner, accountId));
                answers.addAll(reader.orders(new RecordsQuery(owner, accountId).open(true)).rows());
                for (final OrderRecord order : reader.orders(new RecordsQuery(owner, accountId).limit(ALL)).rows())
                {
                    // These go by the stored index.
                    answers.add(reader.order(owner, order.orderId()));
                    answers.add(reader.order(owner, order.last().clOrdId()).map(OrderRecord::orderId));
                    answers.add(reader.exitOf(owner, order.orderId()).map(OrderRecord::orderId));
                }
            }
            return answers.stream().map(String::valueOf).toList();
        }
    }

    private static Object content(final RecordsReader reader, final Row row)
    {
        if (row.isKeyChange())
        {
            return reader.addedKeyId(row.eventSeq());
        }
        return row.isPayment() ? PaymentRows.update(row, CATALOG) : List.of(row.isDetached(), reader.update(row));
    }
}

package io.gavel.trading.records;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gavel.database.Database;
import io.gavel.database.Migration;
import io.gavel.database.PostgresDatabase;
import io.gavel.gateway.FrozenStores;
import io.gavel.gateway.projection.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.agrona.CloseHelper;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same records in PostgreSQL. */
@Tag("slow")
class PostgresRecordsTest extends RecordsTest
{
    private static PostgresServer server;

    private String url;

    @BeforeAll
    static void startServer() throws IOException
    {
        server = new PostgresServer();
    }

    @AfterAll
    static void endServer()
    {
        CloseHelper.close(server);
    }

    @Override
    Database newDatabase() throws SQLException
    {
        url = server.newSchema();
        return new PostgresDatabase(url);
    }

    @ParameterizedTest
    @ValueSource(strings = {"113992e2", "96832047"})
    @Tag("frozen")
    void shouldOpenAReleasedDatabase(final String release) throws IOException, SQLException
    {
        FrozenRecordsTest.assertOpensWhole(
            release, new PostgresDatabase(FrozenStores.load(release + "/records.sql", server)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"9e918651", "a00d52fb", "560c011bd"})
    @Tag("frozen")
    void shouldOpenAReleasedDatabaseOfBlocks(final String release, @TempDir final Path answers)
        throws IOException, SQLException
    {
        FrozenBlocksTest.assertAnswersAsTheRelease(
            release, "postgres", new PostgresDatabase(FrozenStores.load(release + "/records.sql", server)), answers);
    }

    @Test
    void shouldStopWritingAtABreakingStepOfANewerBuild() throws Exception
    {
        try (Records records = launch(database))
        {
            orders.place(0, 0, 1, "before", 1);
            happen();
            final long reachedSeq = read(records, reader -> reader.extent().reachedSeq());
            FrozenStores.migrateFurther(Tables.schema(database), Migration.breaking("UPDATE updates SET side = -side"));
            orders.place(0, 0, 1, "after", 1);
            happen();
            records.refusal().toCompletableFuture().get(120, TimeUnit.SECONDS);
            assertEquals(reachedSeq, records.eventSeq());
        }
    }

    /** Sessions are cut off while they have orders that are not committed; whoever is first goes on. */
    @Test
    void shouldKnowAnOrderOnEachGatewayOnce() throws SQLException
    {
        cutOffWriters(2);
    }

    @Test
    @Tag("long")
    void shouldKnowAnOrderOnceThroughManyCuts() throws SQLException
    {
        cutOffWriters(5);
    }

    private void cutOffWriters(final int times) throws SQLException
    {
        try (Records one = launch(database); Records other = launch(new PostgresDatabase(url));
            Updates ofOne = new Updates(one, keyChanges::add); Updates ofOther = new Updates(other, keyChanges::add))
        {
            final List<Heard> heard = List.of(listen(ofOne, 0, 0), listen(ofOther, 0, 0));
            for (int i = 0; i < times; i++)
            {
                for (int order = 0; order < 20; order++)
                {
                    orders.place(0, 0, 1, "order-" + i + "-" + order, 1);
                }
                happen();
                server.cutOff();
                Awaitility.await().atMost(120, TimeUnit.SECONDS).until(() ->
                    one.eventSeq() == orders.eventSeq() && other.eventSeq() == orders.eventSeq());
            }
            assertEquals(20 * times, read(one, reader -> reader.orders(new RecordsQuery(0, 0))).rows().size());
            assertEquals(20 * times, read(other, reader -> reader.orders(new RecordsQuery(0, 0))).rows().size());
            orders.place(0, 0, 1, "last", 1);
            happen();
            assertEquals("last", read(one, reader -> reader.order(0, "last")).orElseThrow().last().clOrdId());
            assertEquals("last", read(other, reader -> reader.order(0, "last")).orElseThrow().last().clOrdId());
            heard.forEach(each -> each.expect(LongStream.rangeClosed(1, 20L * times + 1).boxed().toList()));
        }
    }
}

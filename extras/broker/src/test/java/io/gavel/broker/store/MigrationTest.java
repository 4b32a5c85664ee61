package io.gavel.broker.store;

import io.gavel.broker.Balance;
import io.gavel.broker.BookedAction;
import io.gavel.broker.Broker;
import io.gavel.broker.FormerSymbol;
import io.gavel.broker.model.ListingVenue;
import io.gavel.broker.model.RestartingBroker;
import io.gavel.gateway.projection.PostgresServer;
import io.gavel.sandbox.Sandbox;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A broker of release 0.2.0 stopped between two venues' splits, and this release goes on with its database. */
class MigrationTest
{
    private static final Path FROZEN = Path.of("src/test/resources/frozen/format-2/between-splits.db");

    @TempDir
    Path directory;

    @Test
    void shouldGoOnWithSqlite() throws IOException
    {
        goOn(copy());
    }

    @Test
    @Tag("slow")
    void shouldGoOnWithPostgres() throws IOException, SQLException
    {
        try (PostgresServer server = new PostgresServer())
        {
            final String url = server.newSchema();
            load(copy(), url);
            goOn(url);
        }
    }

    private static void goOn(final String database)
    {
        try (ListingVenue home = new ListingVenue("HOME", Sandbox.start(Sandbox.START, 1));
            ListingVenue away = new ListingVenue("AWAY", Sandbox.start(Sandbox.START, 1));
            RestartingBroker firm = new RestartingBroker(database, List.of(home, away)))
        {
            // What the venues did under the old broker, as the file's README says.
            home.list("ACME", null, 1000).list("BOLT", null, 50).withGateway();
            away.list("ACME", null, 1000).withGateway();
            home.rename("BOLT", "VOLT");
            home.dividend("VOLT", "2", "USD");
            home.split("ACME", 2, 1);

            firm.catchUp();
            assertEquals("ACME 4000", firm.holdings(1));
            assertEquals("USD 100, VOLT 50", firm.holdings(2));
            assertEquals(List.of("BOLT"), firm.broker.formerSymbols().stream().map(FormerSymbol::symbol).toList());
            assertEquals(Map.of("HOME", BookedAction.State.MADE, "AWAY", BookedAction.State.AWAITED),
                firm.broker.corporateActions(Long.MAX_VALUE, Broker.PAGE_MAX).get(0).venues());

            away.split("ACME", 2, 1);
            firm.catchUp();
            for (final ListingVenue venue : List.of(home, away))
            {
                venue.dividend("ACME", "1", "USD");
            }
            home.rename("VOLT", "BOLT");

            firm.catchUp();
            firm.awaitHoldings(1, "ACME 4000, USD 4000");
            firm.awaitHoldings(2, "BOLT 50, USD 100");
            assertEquals("USD 2000000000", firm.holdings(Balance.HOUSE));
            assertEquals("", firm.incidents() + firm.holdings(Balance.SUSPENSE));
        }
    }

    private String copy() throws IOException
    {
        Files.write(directory.resolve("broker.db"), Files.readAllBytes(FROZEN));
        return RestartingBroker.sqlite(directory);
    }

    /** Makes the tables of format 1 in PostgreSQL, and fills them with the rows of the file. */
    private static void load(final String file, final String url) throws SQLException
    {
        try (Dialect dialect = new Dialect(url, UnaryOperator.identity());
            Connection from = DriverManager.getConnection(file);
            ResultSet names = from.getMetaData().getTables(null, null, "%", new String[]{ "TABLE" }))
        {
            final Tables to = dialect.connectWriter();
            dialect.run(to, "schema.sql");
            while (names.next())
            {
                copyRows(from, names.getString("TABLE_NAME"), to.connection());
            }
            to.connection().commit();
            Dialect.close(to);
        }
    }

    private static void copyRows(final Connection from, final String table, final Connection to) throws SQLException
    {
        try (Statement select = from.createStatement(); ResultSet rows = select.executeQuery("SELECT * FROM " + table);
            PreparedStatement insert = to.prepareStatement("INSERT INTO " + table + " VALUES (" +
                String.join(", ", Collections.nCopies(rows.getMetaData().getColumnCount(), "?")) + ")"))
        {
            while (rows.next())
            {
                for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++)
                {
                    insert.setObject(i, rows.getObject(i));
                }
                insert.executeUpdate();
            }
        }
    }
}

package io.gavel.trading;

import io.gavel.database.Sql;
import io.gavel.schema.Side;
import io.gavel.trading.records.Records;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

import static io.gavel.trading.DialectClient.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Another program holds the records' file, so that no commit ends. */
class LockedRecordsTest extends TwoTradersOnANode
{
    private static final String BUY = "symbol=AAPLUSD&side=BUY&type=LIMIT&timeInForce=GTC&quantity=3&price=320";

    @TempDir
    private Path directory;

    @Test
    void shouldAnswerNewOrdersWithTheirFills() throws SQLException
    {
        try (ClientGateway gateway = venue.launch(settings -> settings.directory = directory);
            Connection holder = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve(Records.FILE_NAME)))
        {
            final DialectClient own = new DialectClient(gateway.url(), trader);
            otherSide(Side.SELL, 4, "320");
            otherSide(Side.SELL, 1, "320");
            ok(own.binance("POST", "order", BUY));
            ok(own.v1("GET", "/v1/orders", ""));
            Sql.execute(holder, "PRAGMA busy_timeout = 60000", "BEGIN IMMEDIATE");

            final JsonNode binance = ok(own.binance("POST", "order", BUY));
            final JsonNode alpaca = ok(own.alpaca("POST", "orders",
                "{'symbol':'AAPL','side':'buy','type':'limit','time_in_force':'gtc','qty':'1','limit_price':'300'}"));

            assertEquals("PARTIALLY_FILLED", binance.get("status").asString());
            assertEquals(2, binance.get("fills").size());
            assertEquals("300", alpaca.get("limit_price").asString());
        }
    }
}

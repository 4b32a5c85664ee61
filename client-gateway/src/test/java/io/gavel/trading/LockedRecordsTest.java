package io.gavel.trading;

import io.gavel.client.MassCancel;
import io.gavel.client.NewOrder;
import io.gavel.database.Sql;
import io.gavel.schema.Side;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.GivenIds;
import io.gavel.trading.records.Records;
import io.gavel.trading.records.RecordsQuery;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.gavel.trading.DialectClient.assertRefused;
import static io.gavel.trading.DialectClient.ok;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Another program holds the records' file, so that no commit ends. */
class LockedRecordsTest extends TwoTradersOnANode
{
    private static final String BUY = "symbol=AAPLUSD&side=BUY&type=LIMIT&timeInForce=GTC&quantity=3&price=320";
    private static final String ALPACA_BUY =
        "{'symbol':'AAPL','side':'buy','type':'limit','time_in_force':'gtc','qty':'1','limit_price':'300'}";
    private static final String V1_BUY =
        "{'clOrdId':'%s','symbol':'AAPL','side':'BUY','ordType':'LIMIT','orderQty':'1','price':'300'}";
    private static final int BATCH_ROWS = 20_000;
    private static final int ORDERS_AT_ONCE = 500;
    private static final int CLIENTS = 16;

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
            final JsonNode alpaca = ok(own.alpaca("POST", "orders", ALPACA_BUY));

            assertEquals("PARTIALLY_FILLED", binance.get("status").asString());
            assertEquals(2, binance.get("fills").size());
            assertEquals("300", alpaca.get("limit_price").asString());
        }
    }

    @Test
    void shouldTakeALongIdWhileItsStoreIsLockedAndStoreItAfterwards() throws SQLException
    {
        final String id = "an id with spaces, which the venue has no room for";
        final String order = ALPACA_BUY.replace("{", "{'client_order_id':'" + id + "',");
        try (ClientGateway gateway = venue.launch(settings -> settings.directory = directory);
            Connection holder = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve(GivenIds.FILE_NAME)))
        {
            final DialectClient own = new DialectClient(gateway.url(), trader);
            final GivenIds store = gateway.service().lookups().givenIds();
            store.withLeg(0, "opens it").join();
            Sql.execute(holder, "PRAGMA busy_timeout = 60000", "BEGIN IMMEDIATE");

            assertEquals(id, ok(own.alpaca("POST", "orders", order)).get("client_order_id").asString());

            Sql.execute(holder, "ROLLBACK");
            store.withLeg(0, "comes behind the commit").join();
            assertEquals(1, Sql.on(holder).number("SELECT COUNT(*) FROM given_ids WHERE first_id = ?", id));
        }
    }

    @Test
    void shouldAnswerAndStreamWhileTheRecordsAreBatchesBehind() throws Exception
    {
        tradeWhileLocked(BATCH_ROWS + 2_500, 20);
    }

    @Test
    @Tag("long")
    @Timeout(900)
    void shouldTakeMoreThanABatchThroughEachApi() throws Exception
    {
        // A round makes three rows or more through each API.
        tradeWhileLocked(BATCH_ROWS + 2_500, Integer.getInteger("rounds", 7_000));
    }

    private void tradeWhileLocked(final int ordersOfOther, final int rounds) throws Exception
    {
        try (ClientGateway gateway = venue.launch(settings -> settings.directory = directory);
            Connection holder = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve(Records.FILE_NAME));
            TextSocket stream =
                TextSocket.privateStream(gateway.url(), trader.keyId(), trader.secret(), ",`balances`:false");
            TextSocket alpaca = new TextSocket(gateway.url() + "/stream",
                "{`action`:`auth`,`key`:`" + trader.keyId() + "`,`secret`:`" + trader.secret() + "`}"))
        {
            final DialectClient own = new DialectClient(gateway.url(), trader);
            final long beginSeq = stream.next("logon").get("seq").asLong();
            alpaca.next();
            alpaca.send("{`action`:`listen`,`data`:{`streams`:[`trade_updates`]}}");
            alpaca.next();
            ok(own.v1("GET", "/v1/orders", ""));
            Sql.execute(holder, "PRAGMA busy_timeout = 60000", "BEGIN IMMEDIATE");
            final long storedSeq = gateway.service().lookups().recordsEventSeq();

            placeAndCancelAsOther(ordersOfOther);
            tradeInRounds(own, rounds);
            cancelInOtherWays(own);
            ok(own.v1("POST", "/v1/order", V1_BUY.formatted("last")));
            final List<Long> streamed = readUntilLast(stream);
            readUntilLast(alpaca);
            final JsonNode health = ok(own.v1("GET", "/v1/health", ""));
            assertTrue(health.get("eventSeq").asLong() - health.get("recordsEventSeq").asLong() > 2 * BATCH_ROWS);
            assertTrue(gateway.service().lookups().recordsEventSeq() <= Math.max(beginSeq, storedSeq));

            Sql.execute(holder, "ROLLBACK");
            await().atMost(Duration.ofMinutes(2))
                .until(() -> gateway.service().lookups().recordsEventSeq() >= streamed.getLast());
            assertEquals(streamed, stored(gateway, trader.participantId()));
            assertEquals(2 * ordersOfOther, stored(gateway, other.participantId()).size());
        }
    }

    private void placeAndCancelAsOther(final int orders)
    {
        for (int placed = 0; placed < orders; placed += ORDERS_AT_ONCE)
        {
            IntStream.range(0, ORDERS_AT_ONCE).mapToObj(i ->
                other.sdk().placeOrder(NewOrder.limit("AAPL", Side.BUY, 1, "1").account(other.accountId()))).toList()
                .forEach(CompletableFuture::join);
            other.sdk().massCancel(MassCancel.all()).join();
        }
    }

    /** Each round places, replaces and cancels an order through each API. */
    private static void tradeInRounds(final DialectClient own, final int rounds)
    {
        try (ExecutorService clients = Executors.newFixedThreadPool(CLIENTS))
        {
            IntStream.range(0, rounds).mapToObj(round -> CompletableFuture.runAsync(() ->
            {
                final String v1 = "/v1/order/" + ok(own.v1("POST", "/v1/order", V1_BUY.formatted("v1-" + round)))
                    .get("orderId").asString();
                assertEquals("2", ok(own.v1("PATCH", v1, "{'orderQty':'2'}")).get("orderQty").asString());
                assertEquals("CANCELED", ok(own.v1("DELETE", v1, "")).get("ordStatus").asString());

                final JsonNode first = ok(own.binance("POST", "order", BUY + "&newClientOrderId=a" + round));
                ok(own.binance("POST", "order/cancelReplace", BUY + "&cancelReplaceMode=STOP_ON_FAILURE" +
                    "&cancelOrderId=" + first.get("orderId") + "&newClientOrderId=b" + round));
                assertEquals("CANCELED",
                    ok(own.binance("DELETE", "order", "symbol=AAPLUSD&origClientOrderId=b" + round))
                    .get("status").asString());

                final String old = "orders/" + ok(own.alpaca("POST", "orders", ALPACA_BUY)).get("id").asString();
                final JsonNode next = ok(own.alpaca("PATCH", old, "{'limit_price':'301'}"));
                assertEquals("301", next.get("limit_price").asString());
                assertEquals(422, own.alpaca("DELETE", old, "").status());
                ok(own.alpaca("DELETE", "orders/" + next.get("id").asString(), ""));
            }, clients)).toList().forEach(CompletableFuture::join);
        }
    }

    private static void cancelInOtherWays(final DialectClient own)
    {
        ok(own.v1("POST", "/v1/order", V1_BUY.formatted("all")));
        assertEquals(1, ok(own.v1("DELETE", "/v1/orders", "")).get("orders").size());
        ok(own.alpaca("POST", "orders", ALPACA_BUY));
        assertEquals(1, ok(own.alpaca("DELETE", "orders", "")).size());
        ok(own.binance("POST", "order", BUY));
        assertEquals(1, ok(own.binance("DELETE", "openOrders", "symbol=AAPLUSD")).size());
        assertRefused(400, -2011, own.binance("DELETE", "order", "symbol=AAPLUSD&origClientOrderId=none"));

        final String list = "symbol=AAPLUSD&side=SELL&quantity=1&price=400&stopPrice=100&listClientOrderId=";
        ok(own.binance("POST", "order/oco", list + "one&limitClientOrderId=limit&stopClientOrderId=stop"));
        ok(own.binance("DELETE", "order", "symbol=AAPLUSD&origClientOrderId=stop"));
        ok(own.binance("POST", "order/oco", list + "two"));
        ok(own.binance("DELETE", "orderList", "symbol=AAPLUSD&listClientOrderId=two"));
    }

    /** Gives the numbers of the messages up to that of the order "last". */
    private static List<Long> readUntilLast(final TextSocket stream) throws IOException, InterruptedException
    {
        final List<Long> numbers = new ArrayList<>();
        JsonNode message;
        do
        {
            message = stream.next();
            numbers.add(message.path("seq").asLong());
        }
        while (!message.toString().contains("\"last\""));
        return numbers;
    }

    /** The events of a participant's reports. None is of a trade. */
    private static List<Long> stored(final ClientGateway gateway, final int participantId)
    {
        final RecordsQuery query = new RecordsQuery(participantId, 0).oldestFirst().limit(RecordsQuery.LIMIT_MAX);
        return gateway.service().lookups().read(reader -> Stream.iterate(reader.changes(query), Objects::nonNull,
            page -> null == page.next() ? null : reader.changes(query.after(page.next())))
            .flatMap(page -> page.rows().stream()).map(Execution::eventSeq).toList()).join();
    }
}

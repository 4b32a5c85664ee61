package io.gavel.trading.fix;

import io.gavel.client.NewOrder;
import io.gavel.schema.Side;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.DialectClient;
import io.gavel.trading.SigningClient;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.TradedVenue.Trader;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.RecordsQuery;
import io.gavel.trading.service.OrderId;
import io.gavel.trading.service.Trading;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import static io.gavel.trading.DialectClient.ok;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A gateway whose records begin with a snapshot, beside one that has replayed everything. */
@Tag("slow")
@Timeout(120)
class SnapshotStartTest
{
    private static final List<String> OF_EARLIER_TRADES = List.of("avgPx", "cost", "fee");
    // A snapshot doesn't have an order's newest report.
    private static final List<String> OF_THE_LAST_REPORT = List.of("timeNs", "eventSeq");

    @TempDir
    static Path directory;

    private static TradedVenue venue;
    private static Trader trader;
    private static Trader other;
    private static ClientGateway gateway;
    private static DialectClient whole;
    private static DialectClient begun;
    private static SessionDefinition session;

    @BeforeAll
    static void tradeAndTakeASnapshot() throws Exception
    {
        venue = new TradedVenue();
        trader = venue.trader();
        other = venue.trader();
        whole = new DialectClient(venue.url(), trader);
        leaveAFixSessionInDoubt();

        place("closed", "'ordType':'LIMIT','price':'101'");
        place("part", "'ordType':'LIMIT','price':'100'");
        place("triggered", "'ordType':'LIMIT_IF_TOUCHED','stopPrice':'100','price':'80'");
        sell("AAPL", 14, "100");
        place("plain", "'ordType':'LIMIT','price':'90','timeInForce':'GTC'");
        place("iceberg", "'ordType':'LIMIT','price':'91','displayQty':'2','postOnly':'REJECT'");
        place("dated", "'ordType':'LIMIT','price':'92','timeInForce':'GTD','expireTime':'" +
            Instant.now().plusSeconds(3_600) + "'");
        place("bracket", "'ordType':'LIMIT','price':'93','takeProfitPrice':'120','stopLossPrice':'70'");
        place("whose", "'ordType':'LIMIT','price':'89','parties':{'capacity':'AGENCY','client':'firm:17'}");
        place("stop", "'ordType':'STOP','stopPrice':'150'");
        place("trailing", "'ordType':'STOP','stopPrice':'150','trailBps':5000");
        place("pair", "'ordType':'ONE_CANCELS_OTHER','price':'60','stopPrice':'160','stopLimitPrice':'161'");
        TradedVenue.done(venue.operator().takeSnapshot());
        await().atMost(Duration.ofSeconds(60)).until(() -> venue.cluster().statusLong(0, "snapshotCount") > 0);

        gateway = venue.launch(settings ->
        {
            settings.replayMaxBytes = 0;
            settings.fix = new FixAcceptor.Settings();
            settings.fix.directory = directory;
        });
        begun = new DialectClient(gateway.url(), trader);
    }

    /** Its gateway died before it had reported two orders: one is filled since, and the other is open. */
    private static void leaveAFixSessionInDoubt() throws Exception
    {
        session = new SessionDefinition().withVenueTags();
        session.compId = "BROKER";
        session.participantId = trader.participantId();
        new SessionRegistry(directory).put(session);
        final long eventSeq = venue.gateway().service().subscriptions().eventSeq().join();
        final String now = Broker.inSeconds(0);
        try (SessionStore store = new SessionStore(directory, session))
        {
            store.set(SessionStore.Mark.REPORTED_SEQ, eventSeq);
            for (final String fields : List.of("11=fix-filled|44=2000", "11=fix-open|44=1000"))
            {
                store.addRequest(Broker.with(Broker.message("35=D|55=BTC/USD|" + fields),
                    "8=FIX.4.4|34=2|49=BROKER|56=GAVEL|52=" + now).toString());
            }
            store.commit();
        }
        place("fix-filled", "BTC/USD", "'ordType':'LIMIT','price':'2000'");
        place("fix-open", "BTC/USD", "'ordType':'LIMIT','price':'1000'");
        sell("BTC/USD", 10, "2000");
    }

    @AfterAll
    static void close()
    {
        CloseHelper.closeAll(gateway, venue);
    }

    @Test
    void shouldHaveTheOpenOrdersWithTheirTerms()
    {
        final List<JsonNode> expected = openOrders(whole);
        assertTrue(expected.size() >= 8, expected::toString);
        assertEquals(expected, openOrders(begun));

        for (final String id : List.of("plain", "dated", "whose"))
        {
            assertEquals(order(whole, id), order(begun, id));
        }
        final String iceberg = "/v1/order/" + order(begun, "iceberg").path("orderId").asString();
        assertEquals("CANCELED", ok(begun.v1("DELETE", iceberg, "")).path("ordStatus").asString());
    }

    @Test
    void shouldFollowBalancesAndInventNoCost()
    {
        assertEquals("4", ok(begun.alpaca("GET", "orders:by_client_order_id?client_order_id=part", ""))
            .path("filled_qty").asString());
        sell("AAPL", 1, "100");

        for (final int participantId : List.of(trader.participantId(), other.participantId()))
        {
            final Execution expected = newestTrade(venue.gateway(), participantId);
            final Execution actual = newestTrade(gateway, participantId);
            assertEquals(List.of(expected.report(), expected.baseBalance(), expected.quoteBalance()),
                List.of(actual.report(), actual.baseBalance(), actual.quoteBalance()));
        }
        final JsonNode part = order(begun, "part");
        assertEquals("5", part.path("cumQty").asString());
        assertEquals(List.of(), OF_EARLIER_TRADES.stream().filter(part::has).toList());
        assertTrue(ok(begun.binance("GET", "order", "symbol=AAPLUSD&origClientOrderId=part"))
            .path("cummulativeQuoteQty").asDouble() < 0);
        assertTrue(ok(begun.alpaca("GET", "orders:by_client_order_id?client_order_id=part", ""))
            .path("filled_avg_price").isNull());
        assertTrue(ok(begun.alpaca("GET", "positions/AAPL", "")).path("unrealized_pl").isNull());
    }

    @Test
    void shouldAnswerAnOrderThatIsSentAgainOrSayThatItCannot()
    {
        final String plain = body("plain", "AAPL", "'ordType':'LIMIT','price':'90','timeInForce':'GTC'");
        assertEquals(ok(whole.v1("POST", "/v1/order", plain)), ok(begun.v1("POST", "/v1/order", plain)));

        final SigningClient.Answer closed =
            begun.v1("POST", "/v1/order", body("closed", "AAPL", "'ordType':'LIMIT','price':'101'"));
        assertEquals("409 " + Trading.FIRST_ANSWER_NOT_KEPT, closed.status() + " " + closed.text("detail"));
    }

    @Test
    void shouldTellABinanceClientThatTheRepeatedOrderWasPlaced()
    {
        final SigningClient.Answer answer = begun.binance("POST", "order",
            "symbol=AAPLUSD&side=BUY&type=LIMIT&timeInForce=GTC&quantity=10&price=101&newClientOrderId=closed");

        assertEquals(List.of("-2010", "Duplicate order sent.", Trading.FIRST_ANSWER_NOT_KEPT),
            Stream.of("code", "msg", "data").map(answer::text).toList());
    }

    @Test
    void shouldTellAnAlpacaClientThatTheRepeatedOrderWasPlaced()
    {
        final SigningClient.Answer answer = begun.alpaca("POST", "orders", "{'symbol':'AAPL','side':'buy','qty':'10'," +
            "'type':'limit','limit_price':'101','time_in_force':'day','client_order_id':'closed'}");

        assertEquals("client_order_id must be unique: " + Trading.FIRST_ANSWER_NOT_KEPT, answer.text("message"));
    }

    @Test
    void shouldTellAFixSessionWhatIsNotKeptAndReportItsLaterFills() throws Exception
    {
        try (Broker broker = new Broker(FixVersion.FIX44, session.compId)
            .logOn(gateway.fixPort(), "553=" + trader.keyId() + "|554=" + trader.secret()))
        {
            final List<String> first = Stream.of(broker.expect("49=GAVEL"), broker.expect("49=GAVEL"))
                .map(Object::toString).toList();
            assertTrue(first.toString().contains("Reports are not kept"), first::toString);
            assertTrue(first.toString().contains("fix-filled may have been executed"), first::toString);

            sell("BTC/USD", 1, "1000");
            broker.expect("35=8|11=fix-open|150=F|6=1000.0");

            broker.send("35=D|11=closed|44=101").expect("35=8|11=closed|103=6|58=" + Trading.FIRST_ANSWER_NOT_KEPT);
            broker.send("35=D|97=Y|11=closed|44=101|60=" + Broker.inSeconds(0))
                .expect("35=j|58=order closed may have been executed: its reports are not kept");
        }
    }

    @Test
    void shouldReplayEverythingWhereThatIsShortOrAskedFor()
    {
        for (final boolean isAskedFor : List.of(true, false))
        {
            try (ClientGateway replayed = venue.launch(settings ->
            {
                settings.replaysAll = isAskedFor;
                settings.replayMaxBytes = isAskedFor ? 0 : settings.replayMaxBytes;
            }))
            {
                final OrderId closed = OrderId.ofClient("closed");
                assertFalse(replayed.service().lookups().order(trader.participantId(), closed).join().isOpen());
            }
        }
    }

    private static Execution newestTrade(final ClientGateway of, final int participantId)
    {
        return of.service().lookups().read(records -> records.trades(new RecordsQuery(participantId, 0)))
            .join().rows().get(0);
    }

    private static List<JsonNode> openOrders(final DialectClient client)
    {
        final List<JsonNode> orders = DialectClient.rows(ok(client.v1("GET", "/v1/orders", "")).path("orders"));
        for (final JsonNode order : orders)
        {
            final boolean isPart = "part".equals(order.path("clOrdId").asString());
            ((ObjectNode)order).remove(OF_THE_LAST_REPORT).remove(isPart ? OF_EARLIER_TRADES : List.of());
        }
        return orders;
    }

    private static JsonNode order(final DialectClient client, final String clOrdId)
    {
        return DialectClient.rows(ok(client.v1("GET", "/v1/orders", "")).path("orders")).stream()
            .filter(order -> clOrdId.equals(order.path("clOrdId").asString())).findAny().orElseThrow();
    }

    private static void place(final String clOrdId, final String terms)
    {
        place(clOrdId, "AAPL", terms);
    }

    private static void place(final String clOrdId, final String symbol, final String terms)
    {
        ok(whole.v1("POST", "/v1/order", body(clOrdId, symbol, terms)));
    }

    private static String body(final String clOrdId, final String symbol, final String terms)
    {
        return "{'clOrdId':'" + clOrdId + "','symbol':'" + symbol + "','side':'BUY','orderQty':'10'," + terms + "}";
    }

    private static void sell(final String symbol, final long quantity, final String price)
    {
        other.sdk().placeOrder(NewOrder.limit(symbol, Side.SELL, quantity, price).account(other.accountId())).join();
    }
}

package io.gavel.trading.fix;

import io.gavel.trading.ClientGateway;
import io.gavel.trading.DialectClient;
import io.gavel.trading.OnTwoShards;
import io.gavel.trading.SigningClient.Answer;
import io.gavel.trading.TextSocket;
import io.gavel.trading.TwoTradersOnANode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;

import static io.gavel.trading.DialectClient.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** AAPL trades on shard 1, which goes down with orders under way. BTC/USD must go on in every protocol. */
@ExtendWith(OnTwoShards.class)
class ProtocolsWithAShardAwayTest extends TwoTradersOnANode
{
    @TempDir
    Path directory;

    @Test
    void shouldServeTheHealthyShardAndTellTheTruthAboutTheOther() throws Exception
    {
        final String key = "553=" + trader.keyId() + "|554=" + trader.secret();
        try (FixAcceptor acceptor = launchAcceptor();
            ClientGateway other = venue.launch(settings -> {});
            Broker broker = new Broker(FixVersion.FIX44, "AWAY").logOn(acceptor.port(), key))
        {
            final String orderId = broker.send("35=D|11=rests|54=2|44=500").expect("11=rests|150=0").getString(37);
            final DialectClient elsewhere = new DialectClient(other.url(), trader);
            ok(elsewhere.v1("GET", "/v1/order?clOrdId=rests", ""));
            venue.cluster(1).stopAll();
            broker.send("35=F|11=cancel|41=rests|54=2|37=" + orderId,
                "35=D|11=sent|54=2|44=500", "35=D|11=first|55=BTC/USD|44=1");
            sellWithUnknownOutcome();
            broker.expect("35=B", "35=B", "11=first|150=0");
            try (TextSocket stream =
                TextSocket.privateStream(venue.url(), trader.keyId(), trader.secret(), ",`balances`:true"))
            {
                stream.next();
                tradeByFix(broker);
                assertTrue(stream.next().toString().contains("second"));
                tradeByRest();
                refuseByRest();
                retryAt(elsewhere);
                broker.drop();
                broker.logOn(acceptor.port(), key).expect("35=B", "35=B", "35=B");
                broker.send("35=D|11=third|55=BTC/USD|44=1").expect("11=third|150=0");

                venue.cluster(1).startAll();
                broker.expect("11=cancel|41=rests|150=4", "11=sent|150=0", "11=held|150=0");
                String type = "";
                while (!"account".equals(type))
                {
                    type = stream.next().get("type").asString();
                }
            }
            broker.expectNoMore();
            assertEquals(404, client.v1("GET", "/v1/order?clOrdId=refused", "").status());
            assertEquals("REJECTED", client.v1("GET", "/v1/order?clOrdId=unknown", "").text("ordStatus"));
        }
    }

    private void sellWithUnknownOutcome()
    {
        final Instant deadline = Instant.now().plusSeconds(8);
        assertNamesShard(504, client.v1("POST", "/v1/order", "{'clOrdId':'unknown','symbol':'AAPL','side':'SELL'," +
            "'ordType':'LIMIT','orderQty':'1','price':'500','deadline':'" + deadline + "'}"));
        assertTrue(Instant.now().isAfter(deadline), "the order can still be placed behind its answer");
    }

    private void retryAt(final DialectClient elsewhere)
    {
        assertEquals(ok(client.v1("GET", "/v1/orders?status=all", "")),
            ok(elsewhere.v1("GET", "/v1/orders?status=all", "")));
        assertNamesShard(503, elsewhere.v1("GET", "/v1/order?clOrdId=unknown", ""));
        assertEquals("-1007", elsewhere.binance("POST", "order",
            "symbol=AAPLUSD&side=SELL&type=LIMIT&timeInForce=GTC&quantity=1&price=500&newClientOrderId=unknown")
            .text("code"));
        assertNamesShard(500, elsewhere.alpaca("POST", "orders", "{'symbol':'AAPL','side':'sell','type':'limit'," +
            "'time_in_force':'gtc','qty':'1','limit_price':'500','client_order_id':'unknown'}"));
    }

    private static void tradeByFix(final Broker broker) throws InterruptedException
    {
        broker.send("35=G|11=second|41=first|55=BTC/USD|44=2").expect("11=second|150=5");
        broker.send("35=D|11=refused|44=1").expect("11=refused|150=8|" + UserTags.REJECT_REASON + "=SHARD_NOT_READY");
        broker.send("35=F|11=early|41=sent|54=2").expect("35=9|11=early|39=A");
        broker.send("35=H|11=sent|54=2|55=AAPL").expect("35=j|380=4");
        broker.send("35=D|11=resent|44=1|97=Y").expect("35=j|380=4");
        // The engine resends by itself, so its application knows of no earlier try, and would not repeat the order.
        broker.resend("35=D|11=held|54=2|44=500").expect("35=B");
        broker.send("35=q|11=mass|530=1|55=AAPL").expect("35=r|531=0");
        broker.send("35=AF|584=all|585=1|55=BTC/USD").expect("11=second|150=I");
        broker.send("35=F|11=gone|41=second|55=BTC/USD").expect("11=gone|150=4");
        broker.send("35=F|11=again|41=second|55=BTC/USD").expect("35=9|102=0");
        broker.send("35=q|11=buys|530=7|54=1").expect("35=r|531=0");
    }

    private void tradeByRest()
    {
        ok(sell("own", "BTC/USD"));
        ok(client.v1("GET", "/v1/orders", ""));
        ok(client.v1("DELETE", "/v1/order?clOrdId=own", ""));
        ok(client.binance("POST", "order",
            "symbol=BTCUSD&side=SELL&type=LIMIT&timeInForce=GTC&quantity=1&price=500&newClientOrderId=binance"));
        ok(client.binance("GET", "openOrders", "symbol=BTCUSD"));
        ok(client.binance("DELETE", "order", "symbol=BTCUSD&origClientOrderId=binance"));
        assertEquals("-2013", client.binance("GET", "order", "symbol=BTCUSD&origClientOrderId=none").text("code"));
        final String id = ok(client.alpaca("POST", "orders",
            "{'symbol':'BTC/USD','side':'sell','type':'limit','time_in_force':'gtc','qty':'1','limit_price':'500'}"))
            .get("id").asString();
        final String nextId = ok(client.alpaca("PATCH", "orders/" + id, "{'qty':'2'}")).get("id").asString();
        ok(client.alpaca("DELETE", "orders/" + nextId, ""));
        assertEquals("100", ok(client.alpaca("GET", "positions/BTCUSD", "")).get("qty").asString());
        ok(client.v1("DELETE", "/v1/orders?symbol=BTC/USD", ""));
    }

    private void refuseByRest()
    {
        assertNamesShard(503, sell("refused", "AAPL"));
        assertNamesShard(504, sell("unknown", "AAPL"));
        assertNamesShard(504, sell("unknown", "BTC/USD"));
        assertNamesShard(503, client.v1("GET", "/v1/accounts", ""));
        assertNamesShard(503, client.v1("GET", "/v1/order?clOrdId=unknown", ""));
        assertNamesShard(503, client.binance("GET", "order", "symbol=AAPLUSD&origClientOrderId=unknown"));
        assertNamesShard(503, client.binance("DELETE", "order", "symbol=AAPLUSD&origClientOrderId=rests"));
        assertNamesShard(503, client.alpaca("GET", "orders:by_client_order_id?client_order_id=unknown", ""));
    }

    private static void assertNamesShard(final int status, final Answer answer)
    {
        assertEquals(status, answer.status(), answer::toString);
        assertTrue(answer.body().toString().contains("shard 1 "), answer::toString);
    }

    private Answer sell(final String id, final String symbol)
    {
        return client.v1("POST", "/v1/order", "{'clOrdId':'" + id + "','symbol':'" + symbol +
            "','side':'SELL','ordType':'LIMIT','orderQty':'1','price':'500'}");
    }

    private FixAcceptor launchAcceptor() throws IOException
    {
        final SessionDefinition session = new SessionDefinition().withVenueTags();
        session.compId = "AWAY";
        session.participantId = trader.participantId();
        new SessionRegistry(directory).put(session);
        final FixAcceptor.Settings settings = new FixAcceptor.Settings();
        settings.directory = directory;

        return FixAcceptor.launch(settings, venue.gateway().service(), null);
    }
}

package io.gavel.trading.fix;

import io.gavel.client.OpenOrder;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.DialectClient;
import io.gavel.trading.SigningClient.Answer;
import io.gavel.trading.OnTwoShards;
import io.gavel.trading.TwoTradersOnANode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import static io.gavel.trading.DialectClient.ok;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Gateways start while shard 1 is down, and lack its last events. BTC/USD trades on shard 0. */
@ExtendWith(OnTwoShards.class)
class StalledGatewayTest extends TwoTradersOnANode
{
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    @TempDir
    Path directory;

    @Test
    void shouldNameTheShardAndCancelInEveryProtocol() throws Exception
    {
        try (ClientGateway early = launchOnKeptRecords())
        {
            await().atMost(PATIENCE).until(early::isReady);
        }
        lastPrice("100");
        List.of("v1", "binance", "blank", "fix", "behind", "last").forEach(this::sell);
        final String alpacaId = ok(client.alpaca("POST", "orders",
            "{'symbol':'BTC/USD','side':'sell','type':'limit','time_in_force':'gtc','qty':'1','limit_price':'500'}"))
            .get("id").asString();
        ok(client.v1("GET", "/v1/orders", ""));
        venue.cluster(1).stopAll();

        try (ClientGateway old = launchOnKeptRecords();
            ClientGateway blank = venue.launch(settings -> {});
            FixAcceptor acceptor = launchAcceptor(old);
            Broker broker = new Broker(FixVersion.FIX44, "STALLED"))
        {
            final DialectClient stalled = awaitStall(old);
            assertNamesShard(stalled.v1("DELETE", "/v1/order?clOrdId=v1", ""));
            assertNamesShard(stalled.binance("DELETE", "order", "symbol=BTCUSD&origClientOrderId=binance"));
            assertNamesShard(awaitStall(blank).binance("DELETE", "order", "symbol=BTCUSD&origClientOrderId=blank"));
            ok(stalled.alpaca("DELETE", "orders/" + alpacaId, ""));
            assertNamesShard(stalled.alpaca("DELETE", "orders/" + alpacaId, ""));

            broker.logOn(acceptor.port(), "553=" + trader.keyId() + "|554=" + trader.secret()).expect("35=B");
            broker.send("35=F|11=first|41=fix|54=2|55=BTC/USD", "35=q|11=buys|530=7|54=1").expect("35=r|531=0");
            broker.send("35=F|11=second|41=behind|54=2|55=BTC/USD", "35=F|11=late|41=v1|54=2|55=BTC/USD")
                .expect("35=j|380=4");
            assertEquals(List.of("last"), openIds());
            assertNamesShard(stalled.v1("DELETE", "/v1/orders?symbol=BTC/USD", ""));
            assertEquals(List.of(), openIds());
            ok(client.v1("GET", "/v1/health", ""));

            venue.cluster(1).startAll();
            broker.expect("11=first|150=4", "11=second|150=4");
            await().atMost(PATIENCE).until(() -> old.isReady() && blank.isReady());
        }
    }

    private DialectClient awaitStall(final ClientGateway gateway)
    {
        await().atMost(PATIENCE).until(() -> gateway.service().lookups().stall().isPresent());
        final DialectClient stalled = new DialectClient(gateway.url(), trader);
        assertFalse(gateway.isReady());
        assertNamesShard(stalled.v1("GET", "/v1/health", ""));
        assertNamesShard(stalled.v1("GET", "/v1/orders", ""));
        return stalled;
    }

    private static void assertNamesShard(final Answer answer)
    {
        assertTrue(answer.status() >= 500 && answer.body().toString().contains("shard 1 "), answer::toString);
    }

    private List<String> openIds()
    {
        return trader.sdk().shard(0).openOrders(trader.accountId()).join().stream().map(OpenOrder::clOrdId).toList();
    }

    private void sell(final String id)
    {
        ok(client.v1("POST", "/v1/order", "{'clOrdId':'" + id +
            "','symbol':'BTC/USD','side':'SELL','ordType':'LIMIT','orderQty':'1','price':'500'}"));
    }

    private ClientGateway launchOnKeptRecords()
    {
        return venue.launch(settings ->
        {
            settings.logon.connectionId(9);
            settings.directory = venue.directory().resolve("kept");
        });
    }

    private FixAcceptor launchAcceptor(final ClientGateway gateway) throws IOException
    {
        final SessionDefinition session = new SessionDefinition().withVenueTags();
        session.compId = "STALLED";
        session.participantId = trader.participantId();
        new SessionRegistry(directory).put(session);
        final FixAcceptor.Settings settings = new FixAcceptor.Settings();
        settings.directory = directory;
        return FixAcceptor.launch(settings, gateway.service(), null);
    }
}

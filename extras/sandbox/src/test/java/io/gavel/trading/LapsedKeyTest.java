package io.gavel.trading;

import io.gavel.client.NewOrder;
import io.gavel.http.ApiException;
import io.gavel.schema.Side;
import io.gavel.trading.binance.BinanceDialect;
import io.gavel.trading.http.WebServer;
import io.gavel.trading.keys.Key;
import io.gavel.trading.keys.Keys;
import io.gavel.trading.service.TradingService;
import io.gavel.trading.v1.TradingRoutes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;

import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;

@Timeout(120)
class LapsedKeyTest
{
    @Test
    void shouldOnlyCancelAndKill() throws Exception
    {
        try (TradedVenue venue = new TradedVenue(new SandboxCore()))
        {
            final TradedVenue.Trader trader = venue.trader();
            final long orderId = trader.sdk()
                .placeOrder(NewOrder.limit("AAPL", Side.BUY, 1, "1").account(trader.accountId())).join().orderId();
            try (WebServer server = serverWithRevokedKey(venue.gateway().service(), trader.keyId()))
            {
                final SigningClient client = new SigningClient(server.url(), trader.keyId(), trader.secret());

                assertEquals(503, client.send("POST", "/v1/order", "{}").status());
                assertEquals(503, client.send("GET", "/v1/orders", "").status());
                assertEquals(503, client.send("DELETE", "/v1/keys/other", "").status());
                assertEquals(200, client.send("DELETE", "/v1/order/" + orderId, "").status());
                assertEquals(200, client.send("DELETE", "/v1/orders", "").status());
                assertEquals(200, client.send("PUT", "/v1/kill-switch", "{\"engaged\":true}").status());
                assertEquals(503, client.send("PUT", "/v1/kill-switch", "{\"engaged\":false}").status());
            }
        }
    }

    @Test
    void shouldOnlyCancelOnAWebSocket() throws Exception
    {
        try (TradedVenue venue = new TradedVenue(new SandboxCore()))
        {
            final TradedVenue.Trader trader = venue.trader();
            final NewOrder order = NewOrder.limit("AAPL", Side.BUY, 1, "1").account(trader.accountId());
            trader.sdk().placeOrder(order).join();
            try (WebServer server = serverWithRevokedKey(venue.gateway().service(), trader.keyId());
                TextSocket logon =
                    TextSocket.privateStream(server.url(), trader.keyId(), trader.secret(), ",`method`:`order.cancel`");
                TextSocket api = new TextSocket(server.url() + "/ws-api/v3", signed(trader, "openOrders.cancelAll")))
            {
                assertEquals("CANCELED", api.next().at("/result/0/status").asString());
                for (final String withoutId : List.of("order.cancel", "v3/orderList.cancel"))
                {
                    api.send(signed(trader, withoutId));
                    assertEquals(-1102, api.next().at("/error/code").asInt());
                }
                api.send(signed(trader, "order.cancelReplace"));
                assertEquals(1013, api.closed().get());
                assertEquals(1013, logon.closed().get());
            }
        }
    }

    private static String signed(final TradedVenue.Trader trader, final String method)
    {
        final long timeUs = SigningClient.nowUs();
        final String signature = new DialectClient("", trader)
            .sign("apiKey=" + trader.keyId() + "&recvWindow=60000&symbol=AAPLUSD&timestamp=" + timeUs);
        return "{`method`:`%s`,`params`:{`apiKey`:`%s`,`recvWindow`:60000,`symbol`:`AAPLUSD`,"
            .formatted(method, trader.keyId()) + "`timestamp`:" + timeUs + ",`signature`:`" + signature + "`}}";
    }

    /** It still knows the key, and can't confirm it. */
    private static WebServer serverWithRevokedKey(final TradingService service, final String keyId) throws Exception
    {
        final Key key = service.keys().find(keyId);
        service.keys().revoke(key.participantId(), keyId).join();
        final WebServer.Settings settings = new WebServer.Settings();
        settings.keyFetch = (id, ifUnknown) -> failedFuture(new ApiException(503, "NOT_READY", Keys.LAPSED));
        return new WebServer(settings, id -> key, requests ->
            List.of(new BinanceDialect(service, requests, null, null), new TradingRoutes(service, requests, null)));
    }
}

package io.gavel.trading;

import org.junit.jupiter.api.Test;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A gateway whose clock stands still in the past. */
class HeldClockTest extends TwoTradersOnANode
{
    private static final Instant HELD = Instant.parse("2020-01-30T12:00:00Z");

    @Test
    void shouldTellAndCheckTheTimeByItsClock() throws Exception
    {
        try (ClientGateway gateway = venue.launch(settings -> settings.clock = Clock.fixed(HELD, ZoneOffset.UTC)))
        {
            final DialectClient today = new DialectClient(gateway.url(), trader);
            assertEquals(HELD.toEpochMilli(), today.binance("GET", "time", "").body().path("serverTime").asLong());
            assertEquals("2020-01-30T12:00:00Z", today.alpaca("GET", "clock", "").text("timestamp"));
            assertEquals("TIME_OUTSIDE_WINDOW", today.v1("GET", "/v1/orders", "").text("code"));

            // Its deadline is long past by the venue's clock, and is translated.
            final SigningClient then = new SigningClient(gateway.url(), trader.keyId(), trader.secret());
            final long timeUs = HELD.toEpochMilli() * 1_000;
            final String order = """
                {"clOrdId":"a","symbol":"AAPL","side":"BUY","ordType":"LIMIT","orderQty":"1","price":"1"}""";
            final String signature = then.sign("POST", "/v1/order", timeUs, order);
            DialectClient.ok(then.send("POST", "/v1/order", order, timeUs, signature));
        }
    }
}

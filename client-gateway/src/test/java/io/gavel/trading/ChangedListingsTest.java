package io.gavel.trading;

import com.fasterxml.jackson.databind.JsonNode;
import io.gavel.schema.Side;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;

import static io.gavel.trading.DialectClient.assertRefused;
import static io.gavel.trading.DialectClient.ok;
import static io.gavel.trading.DialectClient.rows;
import static io.gavel.trading.TradedVenue.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** What traders see of a symbol that gets another tick and lot, and is then delisted. */
class ChangedListingsTest extends TwoTraders
{
    private static final String AAPL = "symbol=AAPLUSD";

    private SigningClient.Answer buy(final String quantity, final String price)
    {
        return client.binance("POST", "order",
            AAPL + "&side=BUY&type=LIMIT&timeInForce=GTC&quantity=" + quantity + "&price=" + price);
    }

    private JsonNode info(final String query)
    {
        return ok(client.binance("GET", "exchangeInfo", query)).at("/symbols");
    }

    private static List<String> numbers(final JsonNode list, final String field)
    {
        return rows(list).stream()
            .map(row -> new BigDecimal(row.get(field).asText()).stripTrailingZeros().toPlainString()).toList();
    }

    private void assertHistoryIsWhole(final String firstOrderId)
    {
        assertEquals(List.of("10.01", "10.05"), numbers(ok(client.binance("GET", "myTrades", AAPL)), "price"));
        assertEquals("EXPIRED",
            ok(client.binance("GET", "order", AAPL + "&orderId=" + firstOrderId)).get("status").asText());
        assertEquals(List.of("10.05", "10.01"),
            numbers(ok(client.alpaca("GET", "orders?status=closed&symbols=AAPL", "")), "limit_price"));
        assertEquals(List.of("10.05", "10.01"),
            numbers(ok(client.v1("GET", "/v1/orders?status=all&symbol=AAPL", "")).get("orders"), "price"));
    }

    @Test
    void shouldFollowASymbolThroughAChangeAndKeepItsHistoryOnceItIsDelisted()
    {
        done(venue.operator().withdraw(trader.accountId(), "AAPL", balance("AAPL")));
        otherSide(Side.SELL, 30, "10.01");
        final String firstOrderId = ok(buy("35", "10.01")).get("orderId").asText();

        done(venue.operator().instruments().setTickAndLot("AAPL", new BigDecimal("0.05"), BigDecimal.TEN));
        // The answer comes behind the venue's word to each session.
        venue.gateway().service().eventSeq().join();
        trader.sdk().self().join();
        assertEquals(List.of("AAPLUSD", "BTCUSD"), info("").findValuesAsText("symbol").stream().sorted().toList());
        assertEquals("0.05000000", info(AAPL).at("/0/filters/0/tickSize").asText());
        assertRefused(400, -1013, buy("10", "10.01"));
        otherSide(Side.SELL, 10, "10.05");
        assertEquals("FILLED", ok(buy("10", "10.05")).get("status").asText());
        assertHistoryIsWhole(firstOrderId);
        assertEquals(List.of("10.02"), numbers(ok(client.alpaca("GET", "positions", "")), "avg_entry_price")
            .subList(0, 1));

        done(venue.operator().instruments().delist("AAPL"));
        Awaitility.await().atMost(Duration.ofSeconds(60))
            .until(() -> "BREAK".equals(info(AAPL).at("/0/status").asText()));
        assertEquals(List.of("BTCUSD"), info("symbolStatus=TRADING").findValuesAsText("symbol"));
        assertEquals("inactive", ok(client.alpaca("GET", "assets/AAPL", "")).get("status").asText());
        assertRefused(400, -1121, client.binance("GET", "account/commission", AAPL));
        assertHistoryIsWhole(firstOrderId);
        assertRefused(400, -1013, buy("10", "10.05"));
    }
}

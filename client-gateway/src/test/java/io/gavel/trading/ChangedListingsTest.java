package io.gavel.trading;

import io.gavel.client.Collar;
import io.gavel.client.CorporateActionDesk;
import io.gavel.client.CorporateActionDesk.Payment;
import io.gavel.client.LedgerDesk;
import io.gavel.client.NewOrder;
import io.gavel.schema.Side;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.gavel.trading.DialectClient.assertRefused;
import static io.gavel.trading.DialectClient.ok;
import static io.gavel.trading.DialectClient.rows;
import static io.gavel.trading.TradedVenue.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What traders see of changes of tick and lot, of delisting, and of corporate actions. */
@TestMethodOrder(MethodOrderer.MethodName.class)
class ChangedListingsTest extends TwoTradersOnANode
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
            .map(row -> new BigDecimal(row.get(field).asString()).stripTrailingZeros().toPlainString()).toList();
    }

    private void assertHistoryIsWhole(final String firstOrderId)
    {
        assertEquals(List.of("10.01", "10.05"), numbers(ok(client.binance("GET", "myTrades", AAPL)), "price"));
        assertEquals("EXPIRED",
            ok(client.binance("GET", "order", AAPL + "&orderId=" + firstOrderId)).get("status").asString());
        assertEquals(List.of("10.05", "10.01"),
            numbers(ok(client.alpaca("GET", "orders?status=closed&symbols=AAPL", "")), "limit_price"));
        assertEquals(List.of("10.05", "10.01"),
            numbers(ok(client.v1("GET", "/v1/orders?status=all&symbol=AAPL", "")).get("orders"), "price"));
    }

    @Test
    void shouldShowASplitADividendAndAChangeOfSymbol()
    {
        final CorporateActionDesk actions = venue.operator().corporateActions();
        final long payer = other.accountId();
        done(venue.operator().addAsset("FB", 0));
        done(venue.operator().addInstrument("FB", "FB", "USD", new BigDecimal("0.01"), BigDecimal.ONE, Collar.NONE));
        done(venue.operator().deposit(payer, "FB", BigDecimal.TEN));
        other.sdk().placeOrder(NewOrder.limit("FB", Side.SELL, 5, "30").account(payer)).join();
        Awaitility.await().atMost(Duration.ofSeconds(60))
            .until(() -> info("").findValuesAsString("symbol").contains("FBUSD"));
        ok(client.v1("POST", "/v1/order", "{\"clOrdId\":\"fb\"," +
            "\"symbol\":\"FB\",\"side\":\"BUY\",\"ordType\":\"LIMIT\",\"orderQty\":\"5\",\"price\":\"30\"}"));

        done(actions.split("FB", 3, 2, new Payment(payer, null, null), LedgerDesk.NO_KEY));
        done(actions.payDividend("FB", new Payment(payer, new BigDecimal("0.5"), null), LedgerDesk.NO_KEY));
        assertEquals("FB", ok(client.v1("GET", "/v1/transfers", "")).at("/transfers/2/asset").asString());
        done(actions.changeSymbol("FB", "META", LedgerDesk.NO_KEY));
        venue.gateway().service().subscriptions().eventSeq().join();

        assertEquals(List.of("DEPOSIT CASH_DIVIDEND 3.5000 USD", "DEPOSIT SPLIT 10.0000 USD", "DEPOSIT SPLIT 2 META"),
            rows(ok(client.v1("GET", "/v1/transfers?limit=3", "")).get("transfers")).stream()
            .map(row -> Stream.of("kind", "corporateAction", "amount", "asset").map(name -> row.get(name).asString())
            .collect(Collectors.joining(" "))).toList());
        assertEquals(List.of("-3.5", "-10"), numbers(ok(new DialectClient(venue.url(), other)
            .v1("GET", "/v1/transfers?limit=2", "")).get("transfers"), "amount"));
        assertEquals(List.of("DIV", "CIL", "SPLIT"), ok(client.alpaca(
            "GET", "account/activities?activity_types=DIV,CIL,SPLIT", "")).findValuesAsString("activity_type"));
        final JsonNode position = ok(client.alpaca("GET", "positions/META", ""));
        assertEquals("7 20", position.get("qty").asString() + " " + position.get("avg_entry_price").asString());
        assertEquals(List.of("30"), numbers(ok(client.binance("GET", "myTrades", "symbol=METAUSD")), "price"));
        assertRefused(400, -1121, client.binance("GET", "myTrades", "symbol=FBUSD"));
        assertAnotherCompanyTakesTheSymbol();
    }

    private void assertAnotherCompanyTakesTheSymbol()
    {
        assertTrue(ok(client.v1("GET", "/v1/transfers", "")).at("/transfers/2/assetId").isMissingNode());
        final int metaId = ok(client.v1("GET", "/v1/transfers?assetIds=true", "")).at("/transfers/2/assetId").asInt();
        done(venue.operator().addAsset("FB", 0));
        done(venue.operator().addInstrument("FB", "FB", "USD", new BigDecimal("0.01"), BigDecimal.ONE, Collar.NONE));
        done(venue.operator().deposit(trader.accountId(), "FB", BigDecimal.ONE));
        Awaitility.await().atMost(Duration.ofSeconds(60))
            .until(() -> info("").findValuesAsString("symbol").contains("FBUSD"));

        final JsonNode transfers = ok(client.v1("GET", "/v1/transfers?limit=4&assetIds=true", "")).get("transfers");
        assertEquals(List.of("FB", "USD", "USD", "META"), transfers.findValuesAsString("asset"));
        assertEquals(List.of(metaId + 1, metaId),
            List.of(transfers.at("/0/assetId").asInt(), transfers.at("/3/assetId").asInt()));
        assertEquals("META", ok(client.v1("GET", "/v1/order?clOrdId=fb", "")).get("symbol").asString());
        assertEquals(0, ok(client.v1("GET", "/v1/orders?status=all&symbol=FB", "")).get("orders").size());
        assertEquals(1, ok(client.v1("GET", "/v1/orders?status=all&symbol=META", "")).get("orders").size());
        assertEquals(0, ok(client.binance("GET", "myTrades", "symbol=FBUSD")).size());
        assertEquals(1, ok(client.binance("GET", "myTrades", "symbol=METAUSD")).size());
        assertEquals("7", ok(client.alpaca("GET", "positions/META", "")).get("qty").asString());
    }

    @Test
    void shouldFollowASymbolThroughAChangeAndKeepItsHistoryOnceItIsDelisted()
    {
        done(venue.operator().withdraw(trader.accountId(), "AAPL", balance("AAPL")));
        otherSide(Side.SELL, 30, "10.01");
        final String firstOrderId = ok(buy("35", "10.01")).get("orderId").asString();

        done(venue.operator().instruments().setTickAndLot("AAPL", new BigDecimal("0.05"), BigDecimal.TEN));
        // The answer comes behind the venue's word to each session.
        venue.gateway().service().subscriptions().eventSeq().join();
        trader.sdk().self().join();
        assertEquals(List.of("AAPLUSD", "BTCUSD"), info("").findValuesAsString("symbol").stream().sorted().toList());
        assertEquals("0.05000000", info(AAPL).at("/0/filters/0/tickSize").asString());
        assertRefused(400, -1013, buy("10", "10.01"));
        otherSide(Side.SELL, 10, "10.05");
        assertEquals("FILLED", ok(buy("10", "10.05")).get("status").asString());
        assertHistoryIsWhole(firstOrderId);
        assertEquals(List.of("10.02"), numbers(ok(client.alpaca("GET", "positions", "")), "avg_entry_price")
            .subList(0, 1));

        done(venue.operator().instruments().delist("AAPL"));
        Awaitility.await().atMost(Duration.ofSeconds(60))
            .until(() -> "BREAK".equals(info(AAPL).at("/0/status").asString()));
        assertEquals(List.of("BTCUSD"), info("symbolStatus=TRADING").findValuesAsString("symbol"));
        assertEquals("inactive", ok(client.alpaca("GET", "assets/AAPL", "")).get("status").asString());
        assertRefused(400, -1121, client.binance("GET", "account/commission", AAPL));
        assertHistoryIsWhole(firstOrderId);
        assertRefused(400, -1013, buy("10", "10.05"));
    }
}

package io.gavel.trading.v1;

import io.gavel.client.GavelOperator;
import io.gavel.client.MassCancel;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.RouteTable;
import io.gavel.trading.SigningClient;
import io.gavel.trading.SigningClient.Answer;
import io.gavel.trading.TextSocket;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.TradedVenue.Trader;
import io.gavel.trading.service.OrderChange;
import io.gavel.trading.service.OrderRequest;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Traders use {@code /v1} on a running venue. In the JSON of these tests ` stands for a quotation mark. */
@Tag("slow")
@Timeout(180)
class TradingRoutesTest
{
    private static final Duration LONG = Duration.ofSeconds(60);

    private static TradedVenue venue;

    private final Trader trader = venue.trader();
    private final SigningClient alice = client(venue.url(), trader);

    @BeforeAll
    static void launch()
    {
        venue = new TradedVenue();
    }

    @AfterAll
    static void close()
    {
        venue.close();
    }

    @AfterEach
    void emptyTheBooks()
    {
        TradedVenue.done(venue.operator().risk().cancelOrders(GavelOperator.NO_PARTICIPANT, MassCancel.all()));
    }

    private static SigningClient client(final String url, final Trader of)
    {
        return new SigningClient(url, of.keyId(), of.secret());
    }

    private static String order(final String clOrdId, final String terms)
    {
        return "POST /v1/order {`clOrdId`:`" + clOrdId + "`,`symbol`:`AAPL`," + terms + "}";
    }

    private static String buy(final String clOrdId, final int quantity, final String price)
    {
        return order(clOrdId, "`side`:`BUY`,`ordType`:`LIMIT`,`orderQty`:" + quantity + ",`price`:`" + price + "`");
    }

    private static void sell(final int quantity, final String price) throws Exception
    {
        done(client(venue.url(), venue.trader()), buy("a", quantity, price).replace("BUY", "SELL"));
    }

    /** Sends method, target and body, which spaces separate. */
    private static Answer send(final SigningClient client, final String request) throws Exception
    {
        final String[] parts = request.replace('`', '"').split(" ", 3);
        final String body = parts.length > 2 ? parts[2] : "";
        final Answer answer = client.send(parts[0], parts[1], body);
        OpenApi.check(parts[0], parts[1], body, answer);
        return answer;
    }

    private static Answer done(final SigningClient client, final String request) throws Exception
    {
        final Answer answer = send(client, request);
        assertEquals(200, answer.status(), () -> request + answer.body());
        return answer;
    }

    private Answer done(final String request) throws Exception
    {
        return done(alice, request);
    }

    private List<String> all(final String field, final String request) throws Exception
    {
        return done(request).body().findValuesAsString(field);
    }

    private static void refused(final int status, final String code, final Answer answer)
    {
        assertEquals(status + code, answer.status() + answer.text("code"), answer.body()::toString);
    }

    @Test
    @Tag("released")
    void shouldKeepEveryReleasedRouteOfEachDialect() throws Exception
    {
        RouteTable.assertKeepsReleasedRoutes(venue.gateway());
    }

    @Test
    void shouldPlaceChangeAndCancelAnOrder() throws Exception
    {
        final Answer placed = done(buy("a", 10, "1.00"));
        final String path = " /v1/order/" + placed.text("orderId");
        assertEquals("NEW", placed.text("ordStatus"));
        assertEquals(placed, done("GET" + path));
        assertEquals(placed, done("GET /v1/order?clOrdId=a"));

        assertEquals("1.50", done("PATCH" + path + " {`price`:`1.50`}").text("price"));
        final Answer changed = done("PATCH /v1/order?clOrdId=a {`orderQty`:4}");
        assertEquals("4 at 1.50", changed.text("orderQty") + " at " + changed.text("price"));
        assertEquals(changed.body(), done("GET /v1/orders?symbol=AAPL").body().at("/orders/0"));
        assertEquals("6.0120", all("held", "GET /v1/accounts").get(0));

        assertEquals("CANCELED", done("DELETE" + path).text("ordStatus"));
        refused(404, "UNKNOWN_ORDER", send(alice, "DELETE" + path));
        assertEquals(List.of(), all("clOrdId", "GET /v1/orders"));
        assertEquals(List.of("CANCELED"), all("ordStatus", "GET /v1/orders?status=closed"));
    }

    @Test
    void shouldAnswerAnOrderThatIsSentAgainAsTheFirstTimeAlsoOnABlankMachine() throws Exception
    {
        final Answer first = done(buy("a", 10, "2.00"));
        sell(10, "2.00");
        assertEquals(first, done(buy("a", 10, "2.00")));
        refused(409, "DUPLICATE_CL_ORD_ID", send(alice, buy("a", 11, "2.00")));
        refused(409, "DUPLICATE_CL_ORD_ID", send(alice, buy("a", 10, "2.00").replace("}", ",`displayQty`:2}")));

        try (ClientGateway blank = venue.launch(settings -> {}))
        {
            final SigningClient elsewhere = client(blank.url(), trader);
            assertEquals(first, done(elsewhere, buy("a", 10, "2.00")));
            assertEquals("FILLED", done(elsewhere, "GET /v1/order?clOrdId=a").text("ordStatus"));
            for (int i = 0; i < 20; i++)
            {
                assertEquals(done(buy("b" + i, 1, "1.00")), done(elsewhere, "GET /v1/order?clOrdId=b" + i));
            }

            // Whoever has overheard a request for a key gets none by it.
            final long timeUs = SigningClient.nowUs();
            final String body = "{\"rights\":\"TRADE\"}";
            final String signature = alice.sign("POST", "/v1/keys", timeUs, body);
            assertEquals(200, alice.send("POST", "/v1/keys", body, timeUs, signature).status());
            refused(422, "DUPLICATE_NAME", elsewhere.send("POST", "/v1/keys", body, timeUs, signature));
        }
    }

    @Test
    void shouldListExecutionsWithFeesAndBalancesAsTheyWere() throws Exception
    {
        final String orderId = done(buy("a", 10, "2.50")).text("orderId");
        sell(4, "2.50");
        sell(6, "2.50");

        assertEquals(List.of("0.0150", "0.0100"), all("fee", "GET /v1/executions?symbol=AAPL&orderId=" + orderId));
        assertEquals(List.of("999974.9750", "999989.9900"), all("quoteBalance", "GET /v1/executions?startTime=1"));
        assertEquals(List.of("10004"),
            all("baseBalance", "GET /v1/executions?cursor=" + done("GET /v1/executions?limit=1").text("next")));
        assertEquals(List.of(), all("fee", "GET /v1/executions?endTime=2020-01-01T00:00:00Z"));
        assertEquals(List.of(), all("fee", "GET /v1/executions?symbol=BTC%2FUSD"));
    }

    @Test
    void shouldTakeEveryTypeOfOrder() throws Exception
    {
        final String limit = "`side`:`BUY`,`ordType`:`LIMIT`,`orderQty`:10,`price`:1.25,";
        final String stop = "`side`:`SELL`,`orderQty`:10,`stopPrice`:`0.5`,`ordType`:";
        sell(1, "3.00");
        int orders = 0;
        for (final String terms : List.of(
            "`side`:`BUY`,`ordType`:`MARKET`,`amount`:5", "`side`:`SELL`,`ordType`:`MARKET`,`orderQty`:10",
            limit + "`timeInForce`:`GTC`,`displayQty`:2,`postOnly`:`REJECT`,`selfTradePrevention`:`CANCEL_BOTH`",
            limit + "`timeInForce`:`GTD`,`expireTime`:`2100-01-01T00:00:00Z`",
            limit + "`minQty`:5,`timeInForce`:`IOC`", limit + "`timeInForce`:`FOK`",
            limit + "`timeInForce`:`AT_THE_CLOSE`", limit + "`takeProfitPrice`:9,`stopLossPrice`:1",
            stop + "`STOP`", stop + "`STOP_LIMIT`,`price`:0.4", stop + "`STOP`,`trail`:0.2",
            stop + "`STOP`,`trailBps`:500", stop + "`ONE_CANCELS_OTHER`,`price`:950,`stopLimitPrice`:0.4"))
        {
            final Answer placed = done(order("t" + ++orders, terms));
            assertEquals("NEW", placed.text("ordStatus"), terms);
            assertEquals(placed, done(order("t" + orders, terms)), terms);
        }
        assertEquals(List.of(), all("clOrdId", "DELETE /v1/orders?symbol=BTC%2FUSD"));
        assertEquals(Set.copyOf(all("clOrdId", "GET /v1/orders")), Set.copyOf(all("clOrdId", "DELETE /v1/orders")));
        assertEquals(orders, all("clOrdId", "GET /v1/orders?status=closed").size());
    }

    @Test
    void shouldKeepWhoseAnOrderIsInEveryAnswer() throws Exception
    {
        final String bid = "`side`:`BUY`,`ordType`:`LIMIT`,`orderQty`:10,`price`:7";
        final String whose = "{`capacity`:`AGENCY`,`client`:`firm:17`,`executor`:`NORE`,`algorithmic`:true}";
        final Answer placed = done(order("a", bid + ",`parties`:" + whose));
        assertParties(whose, placed, "");
        sell(1, "7");
        final String changed = whose.replace("firm:17", "18");
        assertParties(changed, done("PATCH /v1/order?clOrdId=a {`parties`:{`client`:18}}"), "");
        assertParties(changed, done("PATCH /v1/order?clOrdId=a {`price`:6}"), "");

        assertEquals(placed, done(order("a", bid + ",`parties`:" + whose)));
        refused(409, "DUPLICATE_CL_ORD_ID", send(alice, order("a", bid + ",`parties`:" + changed)));
        refused(409, "DUPLICATE_CL_ORD_ID", send(alice, order("a", bid)));
        assertParties(whose, done("GET /v1/executions"), "/executions/0");
        assertParties(changed, done("GET /v1/orders"), "/orders/0");
        assertParties(changed, done("DELETE /v1/order?clOrdId=a"), "");
        assertParties(changed, done("GET /v1/order?clOrdId=a"), "");
        done(order("b", bid + ",`parties`:" + whose));
        assertParties(whose, done("DELETE /v1/orders"), "/orders/0");

        for (final String wrong : List.of("{`client`:`Ann`}", "{`client`:-1}", "{`client`:4294967296}", "17", "[]",
            "{`executor`:`firm:5`}", "{`capacity`:`A`}", "{`name`:5}", "{`shortSale`:`SHORT`}"))
        {
            refused(400, "INVALID_PARAMETER", send(alice, order("c", bid + ",`parties`:" + wrong)));
        }
        assertParties("", done(order("c", bid + ",`parties`:{}")), "");
        refused(422, "INVALID_SIDE", send(alice, "PATCH /v1/order?clOrdId=c {`parties`:{`shortSale`:`SHORT`}}"));
        done("DELETE /v1/orders");
    }

    private static void assertParties(final String expected, final Answer answer, final String path)
    {
        assertEquals(expected.replace('`', '"'), answer.body().at(path + "/parties").toString());
    }

    @Test
    void shouldSayWhatIsWrongWithARequest() throws Exception
    {
        refused(422, "INSUFFICIENT_BALANCE", send(alice, buy("a", 9_000, "900.00")));
        assertEquals("REJECTED", done("GET /v1/order?clOrdId=a").text("ordStatus"));
        refused(404, "UNKNOWN_SYMBOL", send(alice, buy("b", 1, "1.00").replace("AAPL", "XYZ")));
        refused(404, "UNKNOWN_ORDER", send(alice, "GET /v1/order?clOrdId=b"));
        refused(404, "NOT_FOUND", send(alice, "GET /v1/nothing"));
        refused(405, "METHOD_NOT_ALLOWED", send(alice, "PUT /v1/order"));
        refused(413, "BODY_TOO_LARGE", send(alice, "POST /v1/order " + " ".repeat(10_000)));
        for (final String body : List.of("", "{", "null", "{}{}", "\0\0\0{", "[".repeat(5_000)))
        {
            refused(400, "MALFORMED_JSON", send(alice, "POST /v1/order " + body));
        }
        for (final Map.Entry<String, String> wrong : Map.of(
            buy("c", 1, "1.001"), "steps of 0.01",
            buy("c", 1, "1E999999999"), "price: expected a decimal number",
            order("c", "`prise`:1"), "unknown field prise",
            order("c", "`ordType`:`LIMIT`,`stopPrice`:1"), "stopPrice does not go with ordType LIMIT",
            order("c", "`side`:`HOLD`"), "side: expected BUY, SELL",
            order("c", "`side`:`BUY`"), "ordType is missing",
            buy("c d", 1, "1"), "without spaces",
            "POST /v1/order {}", "clOrdId is missing",
            "DELETE /v1/orders?symbol=", "symbol is empty",
            "DELETE /v1/orders?symbl=AAPL", "unknown parameter symbl").entrySet())
        {
            final Answer answer = send(alice, wrong.getKey());
            refused(400, "INVALID_PARAMETER", answer);
            assertTrue(answer.text("detail").contains(wrong.getValue()), answer.body()::toString);
        }
    }

    @Test
    void shouldRefuseInjectionInEveryField() throws Exception
    {
        final Answer placed = done(buy("';DROP/**/TABLE/**/updates;--", 1, "1.00"));
        final Map<String, Class<?>> bodies = Map.of(buy("a", 1, "1"), OrderRequest.class,
            "PATCH /v1/order/" + placed.text("orderId") + " {}", OrderChange.class,
            "POST /v1/keys {`rights`:`READ`}", TradingRoutes.KeyRequest.class,
            "POST /v1/transfers {`requestKey`:1,`fromAccountId`:1,`toAccountId`:2,`asset`:`USD`,`amount`:1}",
            TradingRoutes.TransferRequest.class);
        final List<String> requests = new ArrayList<>();
        for (final String poison : List.of("' OR 1=1 --", "<img src=x>\r\n\0\u202e", "9".repeat(50)))
        {
            for (final Map.Entry<String, Class<?>> body : bodies.entrySet())
            {
                final String[] parts = body.getKey().replace('`', '"').split("(?=\\{)");
                final ObjectNode good = (ObjectNode)SigningClient.JSON.readTree(parts[1]);
                Arrays.stream(body.getValue().getDeclaredFields())
                    .forEach(field -> requests.add(parts[0] + good.deepCopy().put(field.getName(), poison)));
            }
            final String encoded = URLEncoder.encode(poison, StandardCharsets.UTF_8);
            new TradingRoutes(null, null, null).routes().forEach(route -> route.parameters().forEach(
                name -> requests.add(route.method().name() + " " + route.path().replace("{kind}", "statement") + "?" +
                    name + "=" + encoded)));
            requests.addAll(List.of("DELETE /v1/order/" + encoded, "DELETE /v1/keys/" + encoded));
        }
        for (final String request : requests)
        {
            assertEquals(4, send(alice, request).status() / 100, request);
        }
        assertEquals("[" + placed.body() + "]", done("GET /v1/orders?status=all").body().get("orders").toString());
    }

    @Test
    void shouldKeepTradersApart() throws Exception
    {
        final String orderId = done(buy("a", 5, "3.00")).text("orderId");
        sell(1, "3.00");
        final Trader other = venue.trader();
        final SigningClient eve = client(venue.url(), other);
        final long hers = trader.accountId();

        for (final String order : List.of(" /v1/order/" + orderId, " /v1/order?clOrdId=a"))
        {
            refused(404, "UNKNOWN_ORDER", send(eve, "GET" + order));
            refused(404, "UNKNOWN_ORDER", send(eve, "DELETE" + order));
            refused(404, "UNKNOWN_ORDER", send(eve, "PATCH" + order + " {`price`:1}"));
        }
        for (final String list : List.of("orders?accountId=" + hers, "transfers?accountId=" + hers,
            "executions?accountId=" + hers, "executions?orderId=" + orderId))
        {
            assertNull(done(eve, "GET /v1/" + list).body().findValue("eventSeq"), list);
        }
        for (final String request : List.of(buy("b", 1, "1").replace("}", ",`accountId`:" + hers + "}"),
            "DELETE /v1/orders?accountId=" + hers, "PUT /v1/kill-switch {`engaged`:true,`accountId`:" + hers + "}",
            transfer(hers, other.accountId()), "DELETE /v1/keys/" + trader.keyId()))
        {
            assertEquals(4, send(eve, request).status() / 100, request);
        }
        assertEquals("4", done("GET /v1/order/" + orderId).text("leavesQty"));
    }

    private static String transfer(final long from, final long to)
    {
        return "POST /v1/transfers {`requestKey`:1,`fromAccountId`:" + from + ",`toAccountId`:" + to +
            ",`asset`:`USD`,`amount`:`0.25`}";
    }

    @Test
    void shouldTransferOnce() throws Exception
    {
        final long second = TradedVenue.done(venue.operator().addAccount(trader.participantId()));
        final TextSocket stream = follow(",`balances`:false");
        stream.next("logon");

        assertEquals("999999.7500", done(transfer(trader.accountId(), second)).text("fromBalance"));
        assertEquals("999999.7500", done(transfer(trader.accountId(), second)).text("fromBalance"));

        assertEquals(List.of("0.2500"), all("amount", "GET /v1/transfers?accountId=" + second));
        assertEquals(List.of("-0.2500", "0.2500"), stream.next("transfer").findValuesAsString("amount"));
    }

    @Test
    void shouldStopATraderByHisOwnKillSwitchAndTimer() throws Exception
    {
        done(buy("a", 1, "1.00"));
        done("PUT /v1/kill-switch {`engaged`:true}");
        assertEquals("true", done("GET /v1/kill-switch").text("engaged"));
        assertEquals("KILL_SWITCH", done("GET /v1/order?clOrdId=a").text("cancelReason"));
        refused(422, "PARTICIPANT_KILLED", send(alice, buy("b", 1, "1.00")));

        done("PUT /v1/kill-switch {`engaged`:false}");
        done(buy("b", 1, "1.00"));
        done("PUT /v1/dead-mans-timer {`timeoutMs`:1000}");
        Awaitility.await().atMost(LONG)
            .until(() -> done("GET /v1/order?clOrdId=b").text("cancelReason"), "DEAD_MAN"::equals);

        TradedVenue.done(venue.operator().risk().kill(Scope.PARTICIPANT, trader.participantId()));
        refused(403, "NOT_PERMITTED", send(alice, "PUT /v1/kill-switch {`engaged`:false}"));
    }

    @Test
    void shouldTellWhatBecameOfAnOrderThatTheVenueDidNotAnswerInTime() throws Exception
    {
        try (ClientGateway hasty = venue.launch(settings -> settings.patience = Duration.ofMillis(300)))
        {
            final SigningClient client = client(hasty.url(), trader);
            venue.cluster().stop(0);
            try
            {
                refused(504, "NO_ANSWER_YET", send(client, buy("late", 1, "1.00")));
                refused(504, "NO_ANSWER_YET", send(client, "GET /v1/order?clOrdId=late"));
                final Answer health = send(client, "GET /v1/health");
                refused(504, "NO_ANSWER_YET", health);
                assertTrue(health.toString().contains("the venue does not answer this gateway"), health::toString);
            }
            finally
            {
                venue.cluster().start(0);
            }
            final Answer found = Awaitility.await().atMost(LONG)
                .until(() -> send(client, "GET /v1/order?clOrdId=late"), answer -> answer.status() != 504);
            assertEquals("DEADLINE_PASSED", found.text("rejectReason"), found::toString);
            assertEquals("NEW", done(buy("late", 1, "1.00")).text("ordStatus"));
        }
    }

    @Test
    void shouldTakeSignedRequestsOnceAndWhileTheyAreNew() throws Exception
    {
        final long timeUs = SigningClient.nowUs();
        final String signature = alice.sign("GET", "/v1/keys", timeUs, "");
        refused(401, "WRONG_SIGNATURE", alice.send("GET", "/v1/keys?accountId=1", "", timeUs, signature));
        refused(401, "WRONG_SIGNATURE", alice.send("GET", "/v1/accounts", "", timeUs, signature));
        refused(401, "WRONG_SIGNATURE", alice.send("GET", "/v1/keys", "", timeUs + 1, signature));
        refused(401, "WRONG_SIGNATURE", alice.send("GET", "/v1/keys", "", timeUs, "no hex"));
        assertEquals(200, alice.send("GET", "/v1/keys", "", timeUs, signature).status());
        refused(401, "REPLAYED", alice.send("GET", "/v1/keys", "", timeUs, signature));
        refused(401, "REPLAYED", alice.send("GET", "/v1/keys", "", timeUs, signature.toUpperCase(Locale.ROOT)));
        final long oldUs = timeUs - 6_000_000;
        refused(401, "TIME_OUTSIDE_WINDOW",
            alice.send("GET", "/v1/keys", "", oldUs, alice.sign("GET", "/v1/keys", oldUs, "")));
        refused(401, "UNKNOWN_KEY", send(new SigningClient(venue.url(), "nobody", trader.secret()), "GET /v1/keys"));
    }

    private SigningClient newKey(final String terms) throws Exception
    {
        final Answer key = done("POST /v1/keys {" + terms + "}");
        return new SigningClient(venue.url(), key.text("keyId"), key.text("secret"));
    }

    @Test
    void shouldHoldKeysToTheirRightsAddressesAndExpiry() throws Exception
    {
        final SigningClient brief = newKey("`rights`:`READ`,`expireTime`:`" + Instant.now().plusSeconds(3) + "`");
        final SigningClient viewer = newKey("`rights`:`READ`");
        for (final Route route : new TradingRoutes(null, null, null).routes())
        {
            final String request = route.method().name() + " " + route.path().replaceFirst("\\{\\w+}", "1");
            assertEquals(!request.startsWith("GET") || route.role() != Role.TRADER,
                send(viewer, request).status() == 403, request);
        }
        refused(404, "NO_REPORTS", send(viewer, "GET /v1/reports/statement"));
        refused(403, "ADDRESS_NOT_ALLOWED",
            send(newKey("`rights`:`READ`,`addresses`:[`192.0.2.0/24`]"), "GET /v1/keys"));
        final SigningClient local = newKey("`rights`:`TRADE`,`addresses`:[`::1`,`127.0.0.0/8`]");
        done(local, buy("a", 1, "1.00"));
        refused(403, "NOT_PERMITTED", send(local, "POST /v1/keys {`rights`:`TRADE`,`addresses`:[]}"));
        Awaitility.await().atMost(LONG).until(() -> send(brief, "GET /v1/keys").text("code"), "KEY_EXPIRED"::equals);

        assertEquals(5, all("keyId", "GET /v1/keys").size());
        assertEquals(List.of(), all("secret", "GET /v1/keys"));
        done(local, "DELETE /v1/keys/" + trader.keyId());
        refused(401, "UNKNOWN_KEY", send(alice, "GET /v1/keys"));
    }

    @Test
    void shouldTakeSignaturesOfEd25519() throws Exception
    {
        final KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        final SigningClient client = newKey("`rights`:`READ`,`publicKey`:`-----BEGIN PUBLIC KEY-----\\n" +
            Base64.getEncoder().encodeToString(pair.getPublic().getEncoded()) + "\\n-----END PUBLIC KEY-----\\n`");
        final long timeUs = SigningClient.nowUs();
        final Signature signer = Signature.getInstance("Ed25519");
        signer.initSign(pair.getPrivate());
        signer.update(("GET\n/v1/accounts\n\n" + timeUs + "\n").getBytes(StandardCharsets.UTF_8));
        final String signature = Base64.getEncoder().encodeToString(signer.sign());

        refused(401, "WRONG_SIGNATURE", client.send("GET", "/v1/orders", "", timeUs, signature));
        assertEquals(200, client.send("GET", "/v1/accounts", "", timeUs, signature).status());
    }

    @Test
    void shouldStreamOrdersAndBalancesAndResumeWithoutAGap() throws Exception
    {
        final TextSocket first = follow("");
        first.next("logon");
        assertEquals("0.0000", first.next("account").findValue("held").asString());
        final Answer placed = done(buy("a", 10, "2.00"));
        final JsonNode told = first.next("execution");
        assertEquals(placed.body(), told.get("order"));
        assertEquals("20.0400", first.next("account").findValue("held").asString());
        first.close();

        sell(4, "2.00");
        final TextSocket second = follow(",`balances`:false,`afterSeq`:" + told.get("seq"));
        second.next("logon");
        done("DELETE /v1/order?clOrdId=a");
        assertEquals("4", second.next("execution").at("/execution/lastQty").asString());
        assertEquals("CANCELED", second.next("execution").at("/order/ordStatus").asString());

        assertEquals("INVALID_PARAMETER", follow(",`afterSeq`:99999999").next("error").get("code").asString());
        TradedVenue.done(trader.sdk().revokeApiKey(trader.keyId()));
        assertEquals(1008, second.closed().get(20, TimeUnit.SECONDS));
        assertEquals("UNKNOWN_KEY", follow("").next("error").get("code").asString());
    }

    @Test
    void shouldCancelOnDisconnectAndNotBefore() throws Exception
    {
        done(buy("a", 1, "1.00"));
        final TextSocket stream = follow(",`cancelOnDisconnectMs`:5000");
        stream.next("logon");
        Awaitility.await().during(Duration.ofSeconds(6)).atMost(Duration.ofSeconds(20))
            .until(() -> done("GET /v1/order?clOrdId=a").text("ordStatus"), "NEW"::equals);

        stream.close();

        Awaitility.await().atMost(LONG)
            .until(() -> done("GET /v1/order?clOrdId=a").text("cancelReason"), "DEAD_MAN"::equals);
    }

    /** Alice on the private stream. */
    private TextSocket follow(final String options)
    {
        return TextSocket.privateStream(venue.url(), trader.keyId(), trader.secret(), options);
    }
}

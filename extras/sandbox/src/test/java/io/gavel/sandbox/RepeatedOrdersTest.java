package io.gavel.sandbox;

import io.gavel.client.AdminReport;
import io.gavel.client.DayRoll;
import io.gavel.client.RiskLimit;
import io.gavel.schema.Scope;
import io.gavel.trading.DialectClient;
import io.gavel.trading.SigningClient;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.fix.FixClient;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import quickfix.SessionID;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An order that has traded comes again. Its sender must never be led to think that it has not. */
@Timeout(120)
class RepeatedOrdersTest
{
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String ORDER = "35=D|11=a|55=AAPL|54=1|38=10|40=2|44=321.01";
    private static final Pattern HEADER = Pattern.compile("(35|43|97|122)=.*");
    private static final String STATUS_FILLED = "150=I 39=2 14=10";

    private final Sandbox sandbox = Sandbox.start();
    private Trader ann;
    private BigDecimal sharesBefore;
    private SandboxGateways gateways;
    private DialectClient rest;
    private FixClient fix;

    @BeforeEach
    void logOn() throws IOException, InterruptedException
    {
        sandbox.list(Market.of("AAPL").mid("320"));
        done(sandbox.operator().day().setRoll(new DayRoll(LocalTime.of(14, 10), ZoneOffset.UTC)));
        ann = sandbox.trader("ann");
        sharesBefore = ann.balance("AAPL");
        gateways = SandboxGateways.start(sandbox);
        final Access access = gateways.access("ann");
        rest = new DialectClient(access.url(), new TradedVenue.Trader(0, 0, access.apiKey(), access.secret(), null));
        fix = new FixClient(new Socket(InetAddress.getLoopbackAddress(), gateways.fixPort()),
            new SessionID("FIX.4.4", access.fixCompId(), "GAVEL"), _ -> {});
        fix.logOn(30, "553=" + access.apiKey(), "554=" + access.secret());
        fix.await(PATIENCE, wire -> "A".equals(wire.type())).orElseThrow();
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(fix, gateways, sandbox);
    }

    @ParameterizedTest
    @ValueSource(strings = {"|43=Y|122=THEN|60=THEN", "|97=Y|60=THEN"})
    void shouldTellTheStateOfALateRepeat(final String flags) throws IOException
    {
        fillByFix();

        assertEquals(STATUS_FILLED, ask(ORDER + flags.replace("THEN", ago(Duration.ofMinutes(3)))));
        assertEquals("150=8 39=8 14=0", ask(ORDER.replace("11=a", "11=b") + resent(Duration.ofMinutes(3))));
        await().atMost(PATIENCE).untilAsserted(
            () -> assertEquals(List.of("b AAPL BUY 10 321.01"), RefusedOrdersTest.refusals(sandbox)));
        assertBought(10);
    }

    @ParameterizedTest
    @ValueSource(longs = {60, 3_600})
    void shouldNotTradeARepeatAgainAfterTheDayHasRolled(final long ageSeconds) throws IOException
    {
        sandbox.clock().advance(Duration.ofSeconds(570));
        fillByFix();
        sandbox.clock().advance(Duration.ofSeconds(ageSeconds));

        assertEquals(STATUS_FILLED, ask(ORDER + resent(Duration.ofSeconds(ageSeconds))));
        assertBought(10);
    }

    @Test
    void shouldNotTakeYesterdaysOrderForTodaysWithTheSameId() throws IOException
    {
        fillByFix();
        sandbox.clock().advance(Duration.ofHours(20));

        assertEquals("150=8 39=8 14=0", ask(ORDER + resent(Duration.ofMinutes(3))));
        assertEquals("150=8 39=8 14=0", ask(ORDER + "|60=now|167=OPT"));
        assertEquals("150=0 39=0 14=0", ask(ORDER.replace("321.01", "300") + resent(Duration.ofSeconds(5))));
    }

    @Test
    void shouldTellTheStateOfTodaysOrderToARepeatWithANewTime() throws IOException
    {
        fillByFix();
        sandbox.clock().advance(Duration.ofMinutes(5));

        assertEquals(STATUS_FILLED, ask(ORDER + "|97=Y|60=now"));
    }

    @Test
    void shouldGiveTheOrdersStateWithTheRefusalOfAnUnmarkedRepeat() throws IOException
    {
        allowOneOrder();
        fillByFix();

        assertEquals("150=8 39=2 14=10", ask(ORDER + "|60=now"));
        assertEquals("150=8 39=2 14=10", ask(ORDER + "|60=now|167=OPT"));
    }

    @Test
    void shouldTellTheStateOfAReplaceThatComesAgain() throws IOException
    {
        final String replace = "35=G|11=b|41=a|55=AAPL|54=1|38=20|40=2|44=300";
        assertEquals("150=0 39=0 14=0", ask(ORDER.replace("321.01", "300") + "|60=now"));
        assertEquals("150=5 39=0 14=0", ask(replace + "|60=now"));

        assertEquals("150=I 39=0 14=0", ask(replace + resent(Duration.ofMinutes(3))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1", "binance", "alpaca"})
    void shouldAnswerARetryAboveTheOrderRate(final String api)
    {
        allowOneOrder();
        final String first = orderId(place(api, "a"));

        assertEquals(first, orderId(place(api, "a")));
        assertEquals(429, place(api, "b").status());
        assertBought(10);
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1", "binance", "alpaca"})
    void shouldNotTradeARetryAgainAfterTheDayHasEnded(final String api)
    {
        sandbox.clock().advance(Duration.ofSeconds(570));
        final String first = orderId(place(api, "a"));
        sandbox.clock().advance(Duration.ofSeconds(60));
        assertEquals(first, orderId(place(api, "a")));

        sandbox.clock().advance(Duration.ofHours(1));
        final String second = orderId(place(api, "a"));
        assertNotEquals(first, second);
        done(sandbox.operator().closeDay());
        assertEquals(second, orderId(place(api, "a")));
        assertNotEquals(second, orderId(place(api, "b")));
        assertBought(30);
        assertFalse(rest.v1("GET", "/v1/orders?status=all", "").body().toString().contains("REJECTED"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1", "binance", "alpaca"})
    void shouldAnswerARetryWhoseSymbolHasChanged(final String api)
    {
        final String first = orderId(place(api, "a"));
        done(sandbox.operator().corporateActions().changeSymbol("AAPL", "APPL", 0));
        await().atMost(PATIENCE).until(() -> rest.get("/v1/instruments").body().toString().contains("APPL"));

        assertEquals(first, orderId(place(api, "a")));
        assertEquals(4, place(api, "b").status() / 100);
    }

    @Test
    void shouldPlaceACancelledOrderAgainAtOnceAfterTheDaysEnd()
    {
        final String order = "symbol=AAPLUSD&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=300&" +
            "newClientOrderId=a&newOrderRespType=ACK";
        final Set<String> orderIds = new HashSet<>();
        orderId(place("v1", "before"));
        done(sandbox.operator().closeDay());
        for (int i = 0; i < 30; i++)
        {
            assertTrue(orderIds.add(orderId(rest.binance("POST", "order", order))));
            DialectClient.ok(rest.v1("DELETE", "/v1/order?clOrdId=a", ""));
        }
    }

    @Test
    void shouldNotAnswerARefusedOrderWithACancelledOneOfItsId()
    {
        final String order = "symbol=AAPLUSD&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=300&" +
            "newClientOrderId=a&newOrderRespType=ACK";
        allowOneOrder();
        DialectClient.ok(rest.binance("POST", "order", order));
        DialectClient.ok(rest.binance("DELETE", "order", "symbol=AAPLUSD&origClientOrderId=a"));

        assertEquals(429, rest.binance("POST", "order", order).status());
    }

    @ParameterizedTest
    @ValueSource(strings = {"v1", "binance", "alpaca"})
    void shouldAnswerARetryWhosePriceFitsTheTickNoMore(final String api)
    {
        final String first = orderId(place(api, "a"));
        done(sandbox.operator().instruments().setTickAndLot("AAPL", new BigDecimal("0.05"), null));
        await().atMost(PATIENCE).until(() -> rest.get("/v1/instruments").body().toString().contains("0.05"));

        assertEquals(first, orderId(place(api, "a")));
        assertEquals(4, place(api, "b").status() / 100);
        assertBought(10);
    }

    private SigningClient.Answer place(final String api, final String id)
    {
        return switch (api)
        {
            case "v1" -> rest.v1("POST", "/v1/order",
                "{'symbol':'AAPL','side':'BUY','ordType':'LIMIT','orderQty':'10','price':'321.01'," +
                "'clOrdId':'" + id + "'}");
            case "binance" -> rest.binance("POST", "order",
                "symbol=AAPLUSD&side=BUY&type=LIMIT&timeInForce=GTC&quantity=10&price=321.01&newClientOrderId=" + id);
            default -> rest.alpaca("POST", "orders", "{'symbol':'AAPL','qty':'10','side':'buy','type':'limit'," +
                "'limit_price':'321.01','time_in_force':'day','client_order_id':'" + id + "'}");
        };
    }

    private static String orderId(final SigningClient.Answer answer)
    {
        return DialectClient.ok(answer).get(answer.body().has("id") ? "id" : "orderId").asString();
    }

    // The sandbox's clock stands still, so no second order gets a token.
    private void allowOneOrder()
    {
        done(sandbox.operator().risk().setLimit(RiskLimit.orderRate(Scope.PARTICIPANT, ann.participantId(), 1, 1)));
    }

    private void fillByFix() throws IOException
    {
        fix.send(ORDER + "|60=now");
        fix.await(PATIENCE, wire -> !wire.isSent() && "2".equals(wire.get(39))).orElseThrow();
    }

    private String ask(final String message) throws IOException
    {
        fix.send(Stream.of(message.split("\\|"))
            .sorted(Comparator.comparing(field -> !HEADER.matcher(field).matches())).collect(Collectors.joining("|")));
        final FixClient.Wire answer =
            fix.await(PATIENCE, wire -> !wire.isSent() && !"0".equals(wire.type())).orElseThrow();
        assertEquals("8", answer.type(), answer::text);
        return "150=" + answer.get(150) + " 39=" + answer.get(39) + " 14=" + answer.get(14);
    }

    private static String resent(final Duration age)
    {
        return "|43=Y|122=" + ago(age) + "|60=" + ago(age);
    }

    private static String ago(final Duration age)
    {
        return DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss").withZone(ZoneOffset.UTC)
            .format(Instant.now().minus(age));
    }

    private void assertBought(final long shares)
    {
        assertEquals(shares, ann.balance("AAPL").subtract(sharesBefore).longValueExact());
    }

    private static void done(final CompletableFuture<AdminReport> answer)
    {
        assertFalse(answer.join().isRejected(), () -> answer.join().toString());
    }
}

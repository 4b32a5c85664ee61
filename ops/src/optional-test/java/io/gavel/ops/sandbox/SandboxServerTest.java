package io.gavel.ops.sandbox;

import io.gavel.client.GavelOperator;
import io.gavel.mutation.MutationCheck;
import io.gavel.ops.apply.MarketFile;
import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.DemoAccess;
import io.gavel.ops.venue.FreePorts;
import io.gavel.ops.yaml.YamlFile;
import io.gavel.sandbox.Sandbox;
import io.gavel.trading.SigningClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(120)
class SandboxServerTest
{
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final int FIRST_EPHEMERAL_PORT = 32_768;
    private static final String START = "2026-01-05T15:00:00Z";
    // The crowd trades MSFT alone.
    private static final String MARKET = """
        assets: [{symbol: USD, decimals: 4}]
        instruments: [{symbol: AAPL}, {symbol: MSFT, referencePrice: 510}]
        participants: [{name: gateway, role: GATEWAY}, {name: bob}]
        accounts: [{name: bob}]
        openingBalances: [{account: bob, asset: USD, amount: 50000}]
        fixSessions: [{compId: BROKER, participant: bob, apiKeyOnly: true}]
        """;

    private static SandboxServer server;
    private static DemoAccess bob;
    private static long firstEventSeq;

    @BeforeAll
    static void start() throws IOException, InterruptedException
    {
        server = serve(MARKET);
        bob = server.current().access();
        firstEventSeq = server.current().sandbox().eventSeq();
    }

    private static SandboxServer serve(final String yaml) throws IOException, InterruptedException
    {
        return new SandboxServer(scenario(yaml), 0, 0);
    }

    private static Scenario scenario(final String yaml) throws IOException
    {
        final MarketFile market = MarketFile.of(YamlFile.parse("market.yaml", yaml), Path.of("market.yaml"));
        return new Scenario(market, null, Instant.parse(START), 7, 20, 0, "bob");
    }

    @AfterAll
    static void close()
    {
        server.close();
    }

    @BeforeEach
    void resetWhereChanged() throws IOException
    {
        if (server.current().sandbox().eventSeq() != firstEventSeq)
        {
            steer("reset", "");
        }
    }

    @Test
    void shouldGiveTheSameHashForTheSameCallsAfterAResetWithTheSameAddressAndKey() throws IOException
    {
        final JsonNode begun = steer("clock", "");
        final JsonNode first = trade();
        assertNotEquals(begun.get("businessHash"), first.get("businessHash"));

        assertEquals(begun, steer("reset", "{}"));

        assertEquals(bob, server.current().access());
        assertEquals(0, get("/v2/orders?status=all").size());
        assertEquals(0, get("/api/v3/trades?symbol=AAPLUSD").size());
        assertEquals(first.get("businessHash"), trade().get("businessHash"));
    }

    @Test
    void shouldServeOnPortsThatTheSystemGivesToNobodyElseDuringAReset()
    {
        assertTrue(URI.create(bob.url()).getPort() < FIRST_EPHEMERAL_PORT, bob.url());
        assertTrue(server.current().fixPort() < FIRST_EPHEMERAL_PORT, bob.fixAddress());
    }

    @Test
    void shouldTryOtherPortsWhereAFreeOneWasTakenButNotForEver() throws IOException, InterruptedException
    {
        final int taken = server.current().fixPort();
        final int free = FreePorts.blocks(1);
        final Iterator<Integer> ports = List.of(taken, free, free, taken, free, free + 1).iterator();

        try (SandboxServer second = new SandboxServer(scenario(MARKET), 0, 0, ports::next))
        {
            assertEquals(free + 1, second.current().fixPort());
        }
        final String message = assertThrows(
            UncheckedIOException.class, () -> new SandboxServer(scenario(MARKET), taken, 0)).getMessage();
        assertTrue(message.startsWith("cannot serve on 127.0.0.1:" + taken), message);
    }

    private static JsonNode trade() throws IOException
    {
        steer("book", "{'symbol': 'AAPL', 'mid': '320'}");
        steer("traders", "{'name': 'carol'}");
        json(buy("first", "321"));
        return steer("clock", "{'advance': '10s'}");
    }

    @Test
    void shouldShowABookAndItsTradesOnceTheCallReturns() throws IOException
    {
        steer("book", "{'symbol': 'AAPL', 'mid': '320', 'spread': 0.04, 'depth': 500, 'levels': 2}");

        assertEquals("[[\"320.02\",\"500\"],[\"320.03\",\"500\"]]",
            get("/api/v3/depth?symbol=AAPLUSD").get("asks").toString());

        json(buy("first", "320.02"));
        steer("book", "{'symbol': 'AAPL'}");

        assertEquals(0, get("/api/v3/depth?symbol=AAPLUSD").get("asks").size());
        assertEquals(Instant.parse(START).toEpochMilli(),
            get("/api/v3/klines?symbol=AAPLUSD&interval=1m").at("/0/0").asLong());
    }

    @Test
    void shouldMoveRunAndHoldTheClock() throws IOException
    {
        assertEquals("2026-01-05T15:00:05Z", steer("clock", "{'advance': '5s'}").get("time").asString());
        assertEquals(2, steer("clock", "{'to': '2026-01-05T15:00:06Z', 'speed': 2}").get("speed").asInt());
        await().until(() -> Instant.parse(steer("clock", "").get("time").asString())
            .isAfter(Instant.parse("2026-01-05T15:00:06Z")));

        assertEquals(400, post("clock", "{'to': '2020-01-01T00:00:00Z', 'speed': 0}").statusCode());
        assertEquals(2, steer("clock", "").get("speed").asInt());

        assertEquals(steer("clock", "{'speed': 0}"), steer("clock", ""));
    }

    @Test
    void shouldGiveTheKeysForASignUpADepositAndAWithdrawal() throws IOException, InterruptedException
    {
        final SigningClient bank = client(steer("custodians", "{'name': 'bank', 'assets': ['USD']}"));
        final SigningClient service = client(steer("onboarding", "{'name': 'sign-up'}"));
        final SigningClient trader = client(steer("traders", "{'name': 'bob', 'mayWithdraw': true}"));
        final String destination = "{\"asset\":\"USD\",\"address\":\"iban-1\"";

        assertEquals("CREDITED", bank.send("POST", "/v1/custodian/deposits", """
            {"reference":"wire-1","accountId":1,"asset":"USD","amount":"10000","status":"CREDITED"}""").text("status"));
        assertEquals(403, client(steer("traders", "{'name': 'bob'}"))
            .send("POST", "/v1/destinations", destination + "}").status());
        trader.send("POST", "/v1/destinations", destination + "}");
        final String id = trader.send("POST", "/v1/withdrawals", destination + ",\"clientId\":\"a\",\"amount\":60000}")
            .text("paymentId");

        assertEquals("TAKEN", bank.send("POST", "/v1/custodian/withdrawals/" + id + "/take", "").text("status"));
        assertEquals("UNKNOWN_ACCOUNT", service.send("POST", "/v1/onboarding/identity-checks", """
            {"accountId":1,"status":"VERIFIED","reference":"check-1"}""").text("code"));
        assertEquals(400, post("custodians", "{'name': 'bob'}").statusCode());
        assertEquals(400, post("custodians", "{'name': 'vault', 'assets': ['GOLD']}").statusCode());
    }

    private static SigningClient client(final JsonNode access)
    {
        return new SigningClient(bob.url(), access.get("apiKey").asString(), access.get("secret").asString());
    }

    @Test
    void shouldHaltAndResumeHoweverOftenItIsAsked() throws IOException
    {
        steer("book", "{'symbol': 'AAPL', 'halted': true}");
        steer("book", "{'symbol': 'AAPL', 'halted': true}");
        assertTrue(buy("first", "300").body().contains("HALTED"));

        steer("book", "{'symbol': 'AAPL', 'halted': false}");
        steer("book", "{'symbol': 'AAPL', 'halted': false}");
        json(buy("second", "300"));
    }

    @Test
    void shouldBringOutcomesAboutInTheirOrder() throws IOException
    {
        steer("outcomes", "{'kind': 'TOO_MANY_REQUESTS', 'trader': 'bob'}");
        steer("outcomes", "{'kind': 'REJECTION'}");
        assertEquals(3, steer("outcomes", "{'kind': 'PARTIAL_FILL', 'share': 0.3}").get("waitingOutcomes").asInt());

        assertEquals(429, buy("first", "300").statusCode());
        assertEquals(4, buy("first", "300").statusCode() / 100);
        json(buy("first", "300"));

        assertEquals(3, get("/v2/orders").at("/0/filled_qty").asInt());
    }

    @Test
    void shouldMeetAShareOfTheOrdersUntilThatIsCleared() throws IOException
    {
        steer("outcomes", "{'kind': 'TOO_MANY_REQUESTS', 'probability': 0.5}");
        final List<Integer> statuses = new ArrayList<>();
        for (int i = 0; i < 20; i++)
        {
            statuses.add(buy("some" + i, "1").statusCode());
        }
        assertEquals(List.of(200, 429), statuses.stream().distinct().sorted().toList());

        steer("outcomes", "{'clear': true}");
        for (int i = 0; i < 20; i++)
        {
            json(buy("all" + i, "1"));
        }
    }

    @Test
    void shouldHandOutKeysThatWorkAtOnce() throws IOException
    {
        assertEquals("BROKER", bob.fixCompId());
        assertEquals(bob.secret(), steer("traders", "{'name': 'bob'}").get("secret").asString());

        final JsonNode carol = steer("traders", "{'name': 'carol', 'balances': {'USD': '500'}}");

        assertEquals("CAROL", carol.get("fixCompId").asString());
        assertEquals(500, json(
            send(request("/v2/account", carol.get("apiKey").asString(), carol.get("secret").asString())))
            .get("cash").asDouble());
    }

    @Test
    void shouldSayWhyTheVenueRefusesABook() throws IOException
    {
        steer("book", "{'symbol': 'AAPL', 'mid': '320'}");
        final GavelOperator operator = server.current().sandbox().operator();
        operator.disableParticipant(operator.participants().join().stream()
            .filter(each -> "sandbox-maker".equals(each.name())).findAny().orElseThrow().participantId()).join();

        final HttpResponse<String> refused = post("book", "{'symbol': 'AAPL', 'mid': '321'}");

        assertEquals(400, refused.statusCode());
        assertTrue(refused.body().contains("sandbox-maker"), refused.body());
    }

    @Test
    void shouldRefuseAMarketFileThatTakesANameOfItsOwn()
    {
        assertTrue(assertThrows(IllegalArgumentException.class, () -> serve("participants: [{name: sandbox-maker}]")
            .close()).getMessage().contains("the sandbox's own"));
    }

    @Test
    void shouldLetGoOfTheSandboxOfBeforeAReset() throws IOException
    {
        final WeakReference<Sandbox> before = new WeakReference<>(server.current().sandbox());

        steer("reset", "");

        await().atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(500)).until(() ->
        {
            System.gc();
            return before.get() == null;
        });
    }

    @Test
    void shouldNotBeSteeredByAWebPage() throws IOException
    {
        final HttpResponse<String> refused = send(request("/sandbox/clock").header("Origin", bob.url())
            .POST(body("{'advance': '1s'}")));

        assertEquals(403, refused.statusCode());
        assertEquals(405, send(request("/sandbox/reset")).statusCode());
        assertEquals(START, steer("clock", "").get("time").asString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        clock    | {'advance': '5 minutes'}                          | advance: '5 minutes' is no duration
        clock    | {'advance': '367d'}                               | at most 366d
        clock    | {'advance': '1s', 'to': '2027-01-01T00:00:00Z'}   | not both
        clock    | {'advance': '1s', 'speed': -1}                    | speed: expected 0 to
        clock    | {'to': '2020-01-01T00:00:00Z'}                    | can't go back
        clock    | {'to': 'noon'}                                    | to: expected a time
        clock    | {'forward': '1s'}                                 | unknown field forward
        clock    | [1]                                               | not one JSON object
        clock?advance=1s | {}                                        | expected no query
        book     | {'mid': 1}                                        | symbol is missing
        book     | {'symbol': 'IBM', 'mid': 1}                       | IBM
        book     | {'symbol': 'IBM', 'halted': true}                 | IBM
        book     | {'symbol': 'AAPL', 'depth': 1}                    | mid is missing
        book     | {'symbol': 'AAPL', 'mid': '320.001'}              | steps of 0.01
        book     | {'symbol': 'AAPL', 'mid': 1, 'halted': true}      | symbol alone
        book     | {'symbol': 'AAPL', 'halted': 'perhaps'}           | halted: expected true or false
        outcomes | {}                                                | kind
        outcomes | {'kind': 'FIRE'}                                  | kind: expected REJECTION
        outcomes | {'kind': 'LATE_ANSWER'}                           | needs a delay
        outcomes | {'kind': 'HALT', 'probability': 2}                | probability: expected
        outcomes | {'kind': 'HALT', 'trader': 'nobody'}              | nobody
        outcomes | {'kind': 'HALT', 'clear': true}                   | clear goes alone
        traders  | {}                                                | name is missing
        traders  | {'name': 'two words'}                             | two words
        traders  | {'name': 'gateway'}                               | no trader 'gateway'
        traders  | {'name': 'bob', 'balances': {'USD': 1}}           | bob is there already
        traders  | {'name': 'eve', 'balances': {'EUR': 1}}           | EUR
        traders  | {'name': 'eve', 'balances': {'USD': '1e30'}}      | USD
        traders  | {'name':'eve','balances':{'USD':920000000000000}} | room for
        traders  | {'name': 'sandbox-maker'}                         | the sandbox's own
        traders  | {'name': 'crowd-maker1'}                          | the sandbox's own
        traders  | {'name': 'replay-buyer'}                          | the sandbox's own
        traders  | {'name': 'eve', 'balances': 5}                    | balances: expected an object
        reset    | {'seed': 1}                                       | unknown field seed
        """)
    void shouldRefuseAndChangeNothing(final String route, final String body, final String reason) throws IOException
    {
        final JsonNode before = steer("clock", "");

        final HttpResponse<String> refused = post(route, body);

        assertEquals(4, refused.statusCode() / 100, refused.body());
        assertTrue(refused.body().contains(reason), refused.body());
        assertEquals(before, steer("clock", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        book     | {"symbol":"AAPL","mid":"320","spread":0.04,"depth":500,"levels":2}
        outcomes | {"kind":"REJECTION","trader":"bob","probability":0.5}
        traders  | {"name":"dora","balances":{"USD":"1000.5"}}""")
    void shouldDoOrRefuseAnySpoiledCall(final String route, final String call) throws IOException
    {
        steer(route, call);

        new MutationCheck(40).inAllThreads().text(List.of(call), body ->
        {
            final HttpResponse<String> answer = post(route, body);
            assertTrue(answer.statusCode() < 500, answer::body);
        });

        steer("reset", "");
    }

    private static HttpResponse<String> buy(final String id, final String price)
    {
        return send(request("/v2/orders").POST(body("{'symbol': 'AAPL', 'qty': '10', 'side': 'buy', 'type': 'limit', " +
            "'limit_price': '" + price + "', 'time_in_force': 'gtc', 'client_order_id': '" + id + "'}")));
    }

    private static JsonNode steer(final String route, final String body) throws IOException
    {
        return json(post(route, body));
    }

    private static HttpResponse<String> post(final String route, final String body)
    {
        return send(HttpRequest.newBuilder(URI.create(bob.url() + "/sandbox/" + route)).POST(body(body)));
    }

    private static JsonNode get(final String path) throws IOException
    {
        return json(send(request(path)));
    }

    private static HttpRequest.BodyPublisher body(final String json)
    {
        return HttpRequest.BodyPublishers.ofString(json.replace('\'', '"'));
    }

    private static HttpRequest.Builder request(final String path)
    {
        return request(path, bob.apiKey(), bob.secret());
    }

    private static HttpRequest.Builder request(final String path, final String key, final String secret)
    {
        return HttpRequest.newBuilder(URI.create(bob.url() + path))
            .header("APCA-API-KEY-ID", key).header("APCA-API-SECRET-KEY", secret);
    }

    private static HttpResponse<String> send(final HttpRequest.Builder request)
    {
        return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    }

    private static JsonNode json(final HttpResponse<String> response) throws IOException
    {
        assertEquals(200, response.statusCode(), response.body());
        return Output.JSON.readTree(response.body());
    }
}

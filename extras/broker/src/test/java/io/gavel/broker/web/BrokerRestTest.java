package io.gavel.broker.web;

import io.gavel.broker.Customer;
import io.gavel.broker.store.Database;
import io.gavel.sandbox.Market;
import io.gavel.venue.OrderParties;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.gavel.broker.web.Route.Caller.ANYBODY;
import static io.gavel.broker.web.ServedBroker.OPEN_API;
import static io.gavel.broker.web.ServedBroker.PASSWORD;
import static io.gavel.broker.web.ServedBroker.STAFF_SECRET;
import static io.gavel.broker.web.ServedBroker.buy;
import static io.gavel.broker.web.ServedBroker.credentials;
import static io.gavel.broker.web.ServedBroker.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The tests share one broker, and each has customers of its own. */
@Timeout(60)
@Tag("slow")
class BrokerRestTest
{
    private static final DeviceCookie NEW = new DeviceCookie("", value -> {});
    private static ServedBroker broker;

    @BeforeAll
    static void start(@TempDir final Path directory) throws IOException
    {
        broker = new ServedBroker(directory, settings ->
        {
            settings.requestsPerSecond = 5;
            settings.parties.put("HOME", OrderParties.NONE);
        });
        // So no order of these tests trades without its client's short code.
        broker.sandbox.operator()
            .requireTerms(broker.omnibus.client().participantId(), Set.of(OrderParties.Term.CLIENT)).join();
        broker.customer("careless", "1000");
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.close(broker);
    }

    @Test
    void shouldDescribeEveryRouteWithItsCallerAndParameters()
    {
        final Set<String> described = new TreeSet<>();
        OPEN_API.get("paths").properties().forEach(path -> path.getValue().properties().forEach(method ->
        {
            final JsonNode security = method.getValue().get("security");
            final List<String> query = method.getValue().path("parameters").findValuesAsString("$ref").stream()
                .map(reference -> OPEN_API.at(reference.substring(1)))
                .filter(each -> "query".equals(each.get("in").asString())).map(each -> each.get("name").asString())
                .toList();
            described.add(((security.isEmpty() ? "anybody" : security.get(0).propertyNames().iterator().next()) + " " +
                method.getKey()).toUpperCase(Locale.ROOT) + " " + path.getKey() + " " + query);
        }));

        assertEquals(described, broker.server.routes().stream()
            .map(route -> route.caller().name().replace("UNPROVED_", "") + " " + name(route) + " " +
            List.of(route.parameters()))
            .collect(Collectors.toCollection(TreeSet::new)));
    }

    @Test
    void shouldLetNoCustomerReadOrChangeAnothersDataOnAnyRoute()
    {
        final String owner = broker.customer("owner", "77777");
        broker.fill(owner, 7);
        final long orderId = broker.call(owner, "POST", "/v1/orders", "{'symbol':'AAPL','side':'BUY','type':'LIMIT'," +
            "'quantity':'77','price':'277.77'}", "Idempotency-Key", "shared").ok().get("orderId").asLong();
        final long ownerId = broker.staff("GET", "customers/owner", "").ok().get("customerId").asLong();
        eventually(() -> !broker.server.broker().children(ownerId, orderId).isEmpty());
        final List<JsonNode> before = everythingOf(owner);
        broker.staff("POST", "customers", credentials("other", PASSWORD)).ok();
        // A new route fails this test until it has a line here: the body, and the status that the other one gets.
        final Map<String, Attempt> attempts = Map.ofEntries(
            Map.entry("GET /v1/health", new Attempt("", 200)),
            Map.entry("GET /v1/instruments", new Attempt("", 200)),
            Map.entry("GET /v1/price", new Attempt("", 400)),
            Map.entry("POST /v1/session", new Attempt(credentials("owner", "not the password"), 401)),
            Map.entry("DELETE /v1/session", new Attempt("", 200)),
            Map.entry("PUT /v1/password",
                new Attempt("{'password':'" + PASSWORD + "','newPassword':'another password'}", 200)),
            Map.entry("GET /v1/assets", new Attempt("", 200)),
            Map.entry("POST /v1/factors/status", new Attempt("", 404)),
            Map.entry("POST /v1/factors/challenge", new Attempt("", 404)),
            Map.entry("POST /v1/factors/prove", new Attempt("", 404)),
            Map.entry("POST /v1/factors/offer", new Attempt("", 404)),
            Map.entry("POST /v1/factors/add", new Attempt("", 404)),
            Map.entry("POST /v1/factors/remove", new Attempt("", 404)),
            Map.entry("POST /v1/factors/recovery-codes", new Attempt("", 404)),
            Map.entry("PUT /v1/withdrawal-consent", new Attempt("{'asset':'USD','amount':'0'}", 400)),
            Map.entry("GET /v1/withdrawal-consent", new Attempt("", 200)),
            Map.entry("DELETE /v1/withdrawal-consent", new Attempt("", 200)),
            Map.entry("GET /v1/balances", new Attempt("", 200)),
            Map.entry("POST /v1/orders", new Attempt(buy(77, "277.77"), 422)),
            Map.entry("GET /v1/orders", new Attempt("", 200)),
            Map.entry("GET /v1/orders/{orderId}", new Attempt("", 404)),
            Map.entry("DELETE /v1/orders/{orderId}", new Attempt("", 404)),
            Map.entry("GET /v1/ledger", new Attempt("", 200)),
            Map.entry("GET /v1/notifications", new Attempt("", 200)));

        for (final Route route : broker.server.routes())
        {
            final boolean isStaffs = route.path().startsWith("/v1/staff/");
            final Attempt attempt = isStaffs ? new Attempt("", 401) : attempts.get(name(route));
            final String method = route.method().name();
            final String path = route.path().replace("{orderId}", "" + orderId).replace("{name}", "owner");
            final String other = broker.staff("POST", "customers/other/tokens", "").ok().get("token").asString();

            assertEquals(isStaffs ? 401 : 400,
                broker.call(other, method, path + "?customerId=" + ownerId, attempt.body).status(), name(route));
            final ServedBroker.Answer answer =
                broker.call(other, method, path, attempt.body, "Idempotency-Key", "shared");
            assertEquals(attempt.status, answer.status(), name(route));
            if (route.caller() != ANYBODY)
            {
                assertEquals(0, answer.body().path("items").size(), name(route));
                assertEquals(401, broker.call("", method, path, attempt.body).status(), name(route));
                assertEquals(401, broker.call(isStaffs ? owner : STAFF_SECRET, method, path, attempt.body).status());
            }
        }

        assertEquals(before, everythingOf(owner));
        broker.logOn("owner", PASSWORD).ok();
    }

    private record Attempt(String body, int status)
    {
    }

    private static List<JsonNode> everythingOf(final String token)
    {
        return Stream.of("balances", "orders", "ledger", "notifications")
            .map(list -> broker.get(token, "/v1/" + list).get("items")).toList();
    }

    private static String name(final Route route)
    {
        return route.method() + " " + route.path();
    }

    @Test
    void shouldPlaceAnOrderOnceAndCancelIt()
    {
        final String token = broker.customer("repeater", "1000");
        final Function<String, ServedBroker.Answer> place =
            body -> broker.call(token, "POST", "/v1/orders", body, "Idempotency-Key", "once");

        final long orderId = place.apply(buy(2, "300")).ok().get("orderId").asLong();
        assertEquals(orderId, place.apply(buy(2, "300")).ok().get("orderId").asLong());
        assertEquals(409, place.apply(buy(1, "300")).status());
        assertEquals(400, broker.call(token, "POST", "/v1/orders", buy(1, "300"), "Accept", "*/*").status());
        assertEquals("400", broker.get(token, "/v1/balances").at("/items/0/available").asString());
        assertEquals(422, broker.staff("POST", "customers/repeater/withdrawals", "{'asset':'USD','amount':'401'}")
            .status());

        broker.call(token, "DELETE", "/v1/orders/" + orderId, "").ok();
        broker.awaitStatus(token, orderId, "CANCELED");
        assertEquals(0, broker.get(token, "/v1/orders?open=true").get("items").size());
        assertEquals("0", broker.staff("POST", "customers/repeater/withdrawals", "{'asset':'USD','amount':'1000'}")
            .ok().get("balance").asString());
    }

    @Test
    void shouldGiveHistoryInPagesNewestFirst()
    {
        final String token = broker.customer("reader", "1");
        for (int i = 2; i <= 5; i++)
        {
            broker.staff("POST", "customers/reader/deposits", "{'asset':'USD','amount':'" + i + "'}").ok();
        }

        final List<List<String>> pages = new ArrayList<>();
        for (String before = ""; !before.endsWith("null");)
        {
            final JsonNode page = broker.get(token, "/v1/ledger?limit=2" + before);
            pages.add(page.findValuesAsString("amount"));
            before = "&before=" + page.get("next");
        }

        assertEquals(List.of(List.of("5", "4"), List.of("3", "2"), List.of("1")), pages);
        assertEquals(5, broker.get(token, "/v1/notifications").get("items").size());
    }

    @Test
    void shouldShowPricesToAnybodyAndTheBooksToStaff()
    {
        final JsonNode price = broker.get("", "/v1/price?symbol=BTC/USDT");

        assertEquals(List.of(59_999.0, 60_001.0), List.of(price.get("bid").asDouble(), price.get("ask").asDouble()));
        assertEquals("1000000", broker.staff("GET", "books", "").ok().at("/venues/0/balances/USDT").asString());
        assertEquals(0, broker.staff("GET", "incidents", "").ok().get("items").size());
    }

    @Test
    void shouldShowThePriceOfASymbolWithASpace()
    {
        broker.sandbox.list(Market.of("ACME PRB").mid("25.00").spread("0.02").depth(5));

        ServedBroker.eventually(() -> broker.call("", "GET", "/v1/price?symbol=ACME%20PRB", "").status() == 200);

        assertEquals(25.01, broker.get("", "/v1/price?symbol=ACME%20PRB").get("ask").asDouble());
    }

    @Test
    void shouldShowNoPriceWhileAVenueHasYetToSplit()
    {
        final Database database = broker.server.broker().database();
        database.write(tables -> tables.update("""
            INSERT INTO lags SELECT base_id, venue, 0, 1 FROM instruments WHERE base = 'BTC' LIMIT 1""")).join();
        final ServedBroker.Answer during = broker.call("", "GET", "/v1/price?symbol=BTC/USDT", "");
        database.write(tables -> tables.update("DELETE FROM lags")).join();

        assertEquals(503, during.status());
        assertTrue(during.body().toString().contains("BTC is being split"), during::toString);
        assertEquals(200, broker.call("", "GET", "/v1/price?symbol=BTC/USDT", "").status());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        POST /v1/orders                 | ``                                      | 400 the body is not a JSON object
        POST /v1/orders                 | {'symbol':'A','symbol':'B'}             | 400 the body is not one JSON
        POST /v1/orders                 | {} {}                                   | 400 the body is not one JSON
        POST /v1/orders                 | {'customerId':1}                        | 400 unknown field 'customerId'
        POST /v1/orders                 | {'symbol':7}                            | 400 symbol: expected text
        POST /v1/orders                 | {'symbol':'AAPL','side':'NULL_VAL'}     | 400 side: expected one of
        POST /v1/orders                 | {$,'quantity':1e999999999}              | 400 quantity: expected a decimal
        POST /v1/orders                 | {$,'quantity':'1,000'}                  | 400 quantity: expected a decimal
        POST /v1/orders                 | {$,'quantity':-1,'price':1}             | 400
        POST /v1/orders                 | {$,'quantity':1}                        | 400
        POST /v1/orders                 | {$,'quantity':1,'endAt':'noon'}         | 400 endAt: expected a time
        POST /v1/session                | {'name':'a\\u0000','password':'b'}      | 400 name: expected text
        GET /v1/orders/1x               | ``                                      | 400 orderId: expected a whole
        GET /v1/orders?limit=1001       | ``                                      | 400 limit: expected a whole
        GET /v1/orders?limit=1&limit=2  | ``                                      | 400 unknown, repeated or badly
        GET /v1/orders?open=yes         | ``                                      | 400 open: expected true or false
        GET /v1/price?symbol=NONE       | ``                                      | 404 symbol: expected one that
        GET /v1/nothing                 | ``                                      | 404
        PATCH /v1/orders                | ``                                      | 405
        GET /v1/staff/customers/a%E2%82 | ``                                      | 400 expected HTTP/1.1
        POST /v1/staff/notices          | {'venue':'HOME','eventId':1.5}          | 400 eventId: expected a whole
        POST /v1/staff/customers        | {'name':'short','password':'short'}     | 400 a password has 10 to 256
        POST /v1/staff/customers        | {'name':'careless','password':'xxxxxxxxxx'} | 409
        """)
    void shouldRefuseWhatIsWrongAndSayWhy(final String request, final String body, final String refusal)
    {
        final String token = request.contains("/staff/") ? STAFF_SECRET :
            broker.staff("POST", "customers/careless/tokens", "").ok().get("token").asString();

        final String answer = broker.call(token, request.split(" ")[0], request.split(" ")[1],
            body.replace("$", "'symbol':'AAPL','side':'BUY','type':'LIMIT'")).refusal();

        assertTrue(answer.startsWith(refusal), answer);
    }

    @Test
    void shouldRefuseAQueryThatCannotBeDecoded() throws IOException
    {
        final HttpURLConnection request = (HttpURLConnection)urlWithBadEscape().openConnection();
        request.setRequestProperty("Authorization", "Bearer " + STAFF_SECRET);

        assertEquals(400, request.getResponseCode());
        request.disconnect();
    }

    @Test
    void shouldRefuseALargeBody()
    {
        assertEquals(413, broker.logOn("x".repeat(5_000), PASSWORD).status());
    }

    @Test
    void shouldLimitTheRequestsOfEachCustomer()
    {
        final String busy = broker.customer("busy", "1");
        final String quiet = broker.customer("quiet", "1");

        IntStream.range(0, 10 * broker.settings.requestsPerSecond).forEach(i -> broker.get(busy, "/v1/balances"));

        assertEquals(429, broker.call(busy, "GET", "/v1/balances", "").status());
        broker.get(quiet, "/v1/balances");
    }

    @Test
    void shouldSlowGuessesOfAPasswordWhetherTheNameExistsOrNot()
    {
        broker.customer("guessed", "1");
        for (final String name : List.of("guessed", "nobody"))
        {
            for (int i = 0; i < 5; i++)
            {
                assertEquals("401 the name or the password is wrong", broker.logOn(name, "guess " + i).refusal());
            }
            assertEquals("429 too many wrong passwords for this name: try again in 60 s",
                broker.logOn(name, PASSWORD).refusal());
        }

        broker.sandbox.clock().advance(Duration.ofMinutes(1));
        broker.logOn("guessed", PASSWORD).ok();
        broker.logOn("guessed", PASSWORD).ok();
    }

    @Test
    void shouldLetACustomerInFromAKnownDeviceWhileOthersGuess()
    {
        broker.customer("besieged", "1");
        broker.customer("besieger", "1");
        final String known = broker.logOn("besieged", PASSWORD).cookie();
        final String ofAnother = broker.logOn("besieger", PASSWORD).cookie();
        IntStream.range(0, 5).forEach(i -> assertEquals(401, broker.logOn("besieged", "guess").status()));
        final BiFunction<String, String, ServedBroker.Answer> logOn = (cookie, password) ->
            broker.call("", "POST", "/v1/session", credentials("besieged", password), "Cookie", cookie.split(";")[0]);

        final String token = logOn.apply(known, PASSWORD).ok().get("token").asString();
        for (final String unknown : List.of("a=b", ofAnother, known.replace("device=", "device=x"), "gavel-device=."))
        {
            assertEquals(429, logOn.apply(unknown, PASSWORD).status(), unknown);
        }

        final ServedBroker.Answer changed = broker.call(token, "PUT", "/v1/password",
            "{'password':'" + PASSWORD + "','newPassword':'a better one'}", "Cookie", known.split(";")[0]);
        changed.ok();
        assertEquals(429, logOn.apply(known, "a better one").status());
        logOn.apply(changed.cookie(), "a better one").ok();

        IntStream.range(0, 5).forEach(i -> assertEquals(401, logOn.apply(changed.cookie(), "guess").status()));
        assertEquals(429, logOn.apply(changed.cookie(), "a better one").status());
    }

    @Test
    void shouldSlowGuessesFromTheAddressThatTheProxyNames()
    {
        final BiFunction<Integer, String, Integer> guess = (i, address) -> broker.call("", "POST", "/v1/session",
            credentials("name" + i, "a guess"), "X-Forwarded-For", "made-up-" + i + ", " + address).status();

        IntStream.range(0, 30).forEach(i -> assertEquals(401, guess.apply(i, "192.0.2.1")));

        assertEquals(List.of(429, 401), List.of(guess.apply(30, "192.0.2.1"), guess.apply(31, "192.0.2.2")));
    }

    @Test
    void shouldCountTheGuessesOfAnIpv6NetworkTogether()
    {
        final Function<String, Integer> guess = address -> broker.call("", "POST", "/v1/session",
            credentials(address, "a guess"), "X-Forwarded-For", address).status();

        IntStream.range(0, 30).forEach(i -> assertEquals(401, guess.apply("2001:db8::" + i)));

        assertEquals(List.of(429, 401), List.of(guess.apply("2001:db8::f"), guess.apply("2001:db8:0:1::f")));
    }

    @Test
    void shouldCountNoLogonAsAGuessThatWasNotChecked()
    {
        final Logons refusing = new Logons(broker.server.broker(), broker.settings);
        refusing.close();

        IntStream.range(0, 31).forEach(i ->
            assertThrows(RejectedExecutionException.class, () -> refusing.logOn("careless", PASSWORD, "here", NEW)));
    }

    @Test
    void shouldLetNoChangeOfAPasswordUndoALaterOne()
    {
        broker.customer("robbed", "1");
        final long customerId = broker.server.broker().customer("robbed").orElseThrow().customerId();
        final CompletableFuture<Void> asked = new CompletableFuture<>();
        try (Logons logons = new Logons(broker.server.broker(), broker.settings))
        {
            broker.server.broker().database().write(tables -> asked.join());
            final CompletableFuture<?> byStaff = logons.setPassword(customerId, "the staff's one");
            final CompletableFuture<?> byThief =
                logons.changePassword(customerId, PASSWORD, "the thief's one", "here", NEW);
            asked.complete(null);

            byStaff.join();
            assertThrows(CompletionException.class, byThief::join);
            logons.logOn("robbed", "the staff's one", "here", NEW).join();
        }
    }

    @Test
    void shouldEndATokenAtLogOffAtANewPasswordAndWithTime()
    {
        final Function<String, Integer> use = token -> broker.call(token, "GET", "/v1/balances", "").status();
        final Function<String, String> logOn = password ->
            broker.logOn("leaver", password).ok().get("token").asString();
        final String first = broker.customer("leaver", "1");
        final String second = logOn.apply(PASSWORD);

        broker.call(first, "DELETE", "/v1/session", "").ok();
        assertEquals(List.of(401, 200), List.of(use.apply(first), use.apply(second)));

        final Customer withOldPassword = broker.server.broker().customer("leaver").orElseThrow();
        assertEquals(401, broker.call(second, "PUT", "/v1/password",
            "{'password':'not the one','newPassword':'a new password'}").status());
        broker.staff("PUT", "customers/leaver/password", "{'password':'a new password'}").ok();
        assertEquals(List.of(401, 401), List.of(use.apply(second), broker.logOn("leaver", PASSWORD).status()));
        assertThrows(CompletionException.class, broker.server.token(withOldPassword)::join);

        final String oldest = logOn.apply("a new password");
        broker.sandbox.clock().advance(Duration.ofSeconds(1));
        final List<String> newer =
            Stream.generate(() -> logOn.apply("a new password")).limit(Logons.TOKENS_MAX).toList();
        assertEquals(List.of(401, 200), List.of(use.apply(oldest), use.apply(newer.get(0))));

        broker.sandbox.clock().advance(Logons.TOKEN_LIFE);
        assertEquals(401, use.apply(newer.get(0)));
    }

    // URI would refuse it.
    @SuppressWarnings("deprecation")
    private URL urlWithBadEscape() throws IOException
    {
        return new URL(broker.server.url() + "/v1/staff/incidents?limit=%zz");
    }
}

package io.gavel.broker.web;

import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.gavel.broker.BrokerSettings;
import io.gavel.notifier.NotifierApi;
import io.gavel.reporter.Reporter;
import io.gavel.reporter.serve.OwnReports;
import io.gavel.sandbox.Access;
import io.gavel.sandbox.Market;
import io.gavel.sandbox.Sandbox;
import io.gavel.sandbox.SandboxGateways;
import io.gavel.sandbox.Trader;
import org.agrona.CloseHelper;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A broker on a sandbox venue with gateways and a reporter. Each answer is held against the OpenAPI document. */
final class ServedBroker implements AutoCloseable
{
    static final String STAFF_SECRET = "a-secret-of-the-staff-with-32-or-more";
    static final String PASSWORD = "correct horse";
    static final JsonNode OPEN_API = openApi();

    final Sandbox sandbox = Sandbox.start();
    final Trader omnibus;
    final Reporter reporter;
    final OwnReports reports;
    final ServerSettings settings = new ServerSettings();
    BrokerServer server;

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final AtomicLong keys = new AtomicLong();
    private final SandboxGateways gateways;

    /** The cookie is the header Set-Cookie, or empty. */
    record Answer(int status, JsonNode body, String cookie)
    {
        JsonNode ok()
        {
            assertEquals(200, status, body::toString);
            return body;
        }

        /** Status and detail. */
        String refusal()
        {
            return status + " " + body.path("detail").asString();
        }
    }

    ServedBroker(final Path directory, final Consumer<ServerSettings> change) throws IOException
    {
        sandbox.list(Market.of("AAPL").mid("320.00").spread("0.02").depth(500));
        sandbox.list(Market.of("BTC/USDT").mid("60000.00").spread("2.00").depth(5));
        omnibus = sandbox.trader("broker");
        reporter = Reporter.launch(new Reporter.Context().directory(directory.resolve("reporter"))
            .source(sandbox.events()).commitInterval(Duration.ofMillis(10)).freeBytesMin(0));
        reports = new OwnReports(reporter.reports());
        final SandboxGateways.Settings served = new SandboxGateways.Settings();
        served.reports = reports;
        gateways = SandboxGateways.start(sandbox, served);

        final Access access = gateways.access("broker");
        settings.database = "jdbc:sqlite:" + directory.resolve("broker.db");
        settings.venues.add(new BrokerSettings.Venue("HOME", omnibus::context, omnibus.accountId(),
            new BrokerSettings.Gateway(URI.create(access.url()), access.apiKey(), access.secret())));
        settings.marketData.put("HOME", URI.create(access.url()));
        settings.staffSecret = STAFF_SECRET;
        settings.proxies = Set.of("127.0.0.1");
        settings.passwordIterations = 1;
        settings.reconciliationPatience = Duration.ZERO;
        settings.clock = sandbox.clock().withZone(ZoneOffset.UTC);
        restart(change);
    }

    void restart(final Consumer<ServerSettings> change) throws IOException
    {
        CloseHelper.close(server);
        change.accept(settings);
        server = BrokerServer.start(settings);
        eventually(server.broker()::isReady);
    }

    static void eventually(final Callable<Boolean> condition)
    {
        await().pollInSameThread().pollInterval(Duration.ofMillis(10)).atMost(Duration.ofSeconds(30)).until(condition);
    }

    /** Opens a customer with dollars, and gives a token. */
    String customer(final String name, final String dollars)
    {
        staff("POST", "customers", credentials(name, PASSWORD)).ok();
        staff("POST", "customers/" + name + "/deposits", "{'asset':'USD','amount':'" + dollars + "'}").ok();
        return logOn(name, PASSWORD).ok().get("token").asString();
    }

    Answer logOn(final String name, final String password)
    {
        return call("", "POST", "/v1/session", credentials(name, password));
    }

    static String credentials(final String name, final String password)
    {
        return "{'name':'" + name + "','password':'" + password + "'}";
    }

    static String buy(final int quantity, final String price)
    {
        return "{'symbol':'AAPL','side':'BUY','type':'LIMIT','quantity':" + quantity + ",'price':'" + price + "'}";
    }

    /** Places an order that trades at once, and waits until it is booked. */
    long fill(final String token, final int quantity)
    {
        final long orderId = call(token, "POST", "/v1/orders", buy(quantity, "320.01")).ok().get("orderId").asLong();
        awaitStatus(token, orderId, "FILLED");
        return orderId;
    }

    void awaitStatus(final String token, final long orderId, final String status)
    {
        // The clock stands, so asking by REST again and again would use up the customer's requests.
        eventually(() -> server.broker().database()
            .read(tables -> tables.list(String.class, "SELECT status FROM orders WHERE order_id = ?", orderId))
            .contains(status));
        assertEquals(status, get(token, "/v1/orders/" + orderId).get("status").asString());
    }

    JsonNode get(final String token, final String target)
    {
        return call(token, "GET", target, "").ok();
    }

    Answer staff(final String method, final String path, final String body)
    {
        return call(STAFF_SECRET, method, "/v1/staff/" + path, body);
    }

    /** With a new idempotency key. */
    Answer call(final String token, final String method, final String target, final String body)
    {
        return call(token, method, target, body, "Idempotency-Key", "key-" + keys.incrementAndGet());
    }

    /** The body has single quotes for double ones. */
    Answer call(
        final String token, final String method, final String target, final String body, final String header,
        final String value)
    {
        final String json = body.replace('\'', '"');
        final HttpResponse<String> response = http.sendAsync(HttpRequest.newBuilder(URI.create(server.url() + target))
            .method(method, BodyPublishers.ofString(json)).header("Authorization", "Bearer " + token)
            .header(header, value).build(), BodyHandlers.ofString()).join();
        final Answer answer = new Answer(
            response.statusCode(), json(response.body()), response.headers().firstValue("Set-Cookie").orElse(""));
        // Those routes have a document of their own.
        if (NotifierApi.serves(target))
        {
            return answer;
        }
        if (answer.status != 200)
        {
            assertFits(OPEN_API.at("/components/schemas/Problem"), answer.body);
            return answer;
        }
        final JsonNode operation = OPEN_API.get("paths").get(target.replaceFirst("\\?.*", "")
            .replaceFirst("/orders/.*", "/orders/{orderId}").replaceFirst("/customers/[^/]*", "/customers/{name}"))
            .get(method.toLowerCase(Locale.ROOT));
        assertFits(operation.at("/responses/200/content/application~1json/schema"), answer.body);
        if (!body.isEmpty())
        {
            assertFits(operation.at("/requestBody/content/application~1json/schema"),
                json(json.replaceAll("\"quantity\":([0-9]+)", "\"quantity\":\"$1\"")));
        }
        return answer;
    }

    private static void assertFits(final JsonNode part, final JsonNode value)
    {
        final ObjectNode schema = (ObjectNode)part.deepCopy();
        schema.set("components", OPEN_API.get("components"));
        assertEquals(List.of(), SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
            .getSchema(schema).validate(value), value::toString);
    }

    static JsonNode json(final String text)
    {
        return Json.MAPPER.readTree(text);
    }

    private static JsonNode openApi()
    {
        try (InputStream in = WebServer.class.getResourceAsStream("openapi.json"))
        {
            return Json.MAPPER.readTree(in);
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(server, gateways, reports, reporter, sandbox);
    }
}

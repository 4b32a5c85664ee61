package io.gavel.benchmarks.venue;

import io.gavel.benchmarks.load.Wires;
import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.venue.Shares;
import io.gavel.ops.venue.SignedHttp;
import io.gavel.trading.keys.NewKey;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.CookieManager;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** Sends requests about single customers to the client gateway and the console, and checks the answers. */
final class CustomerRequests
{
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    // A prime above any count, so that the requests reach all customers before they reach one again.
    private static final long STRIDE = 2_654_435_761L;

    private final HttpClient browser =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).cookieHandler(new CookieManager()).build();
    private final UpVenue venue;
    private final Customers customers;
    private final int count;
    private String token = "";
    private int customer;

    CustomerRequests(final UpVenue venue, final Customers customers, final int count)
        throws IOException, InterruptedException
    {
        this.venue = venue;
        this.customers = customers;
        this.count = count;
        token = console("logon", Output.object().put("name", VenueFile.OPERATOR)
            .put("password", venue.operatorPassword())).path("token").asString();
    }

    private int nextCustomer()
    {
        customer = (int)((customer + STRIDE) % count);
        return customer;
    }

    void signUp() throws InterruptedException
    {
        final SignedHttp.Reply reply = rest(customers.serviceKey(), "onboarding/traders", Output.object()
            .put("customerId", UUID.randomUUID().toString()).put("repeatToken", UUID.randomUUID().toString())
            .put("rights", "TRADE"));
        Wires.expect(reply.body().path("key").has("secret"), "a new customer's key", reply);
    }

    void order() throws InterruptedException
    {
        final SignedHttp.Reply reply = rest(customers.key(nextCustomer()), "order", Output.object()
            .put("clOrdId", UUID.randomUUID().toString()).put("symbol", Customers.SYMBOL).put("side", "BUY")
            .put("ordType", "LIMIT").put("orderQty", "1").put("price", Customers.PRICE));
        Wires.expect(reply.isOk(), "an accepted order", reply);
    }

    void statement() throws InterruptedException
    {
        final SignedHttp.Reply reply = rest(customers.key(nextCustomer()), "reports/statement", null);
        final JsonNode rows = reply.body().path("rows");
        Wires.expect(rows.findValuesAsString("asset").containsAll(List.of(Shares.CURRENCY, Customers.SYMBOL)) &&
            rows.findValuesAsString("participant").stream().allMatch(Customers.name(customer)::equals),
            "the customer's own money and shares", reply);
    }

    boolean isServed() throws InterruptedException
    {
        return rest(customers.key(nextCustomer()), "accounts", null).isOk();
    }

    void page() throws IOException, InterruptedException
    {
        final String page = console("views/participants?participant=" + Customers.name(nextCustomer()), null)
            .toString();
        Wires.expect(page.contains(customers.key(customer).key().keyId()), "a page with the customer's key", page);
    }

    /** Whether the console's audit trail has all commands. Asking makes it read on for some seconds. */
    boolean isAudited() throws IOException, InterruptedException
    {
        return !console("views/audit", null).toString().contains("may be missing");
    }

    /** The console itself verifies each result at the venue. */
    void killAndRelease() throws IOException, InterruptedException
    {
        final String name = Customers.name(nextCustomer());
        for (final String action : List.of("kill", "release"))
        {
            final ObjectNode form = Output.object().put("why", "benchmark").put("confirmation", action + " " + name);
            form.putObject("arguments").put("scope", "PARTICIPANT").put("participant", name);
            console("actions/" + action, form);
        }
    }

    // Here and below, a request without a body is a GET.
    private SignedHttp.Reply rest(final NewKey key, final String path, final JsonNode body) throws InterruptedException
    {
        return new SignedHttp(venue.clientGateway().toString().replaceFirst("/$", ""), key)
            .send(null == body ? "GET" : "POST", "/v1/" + path, "", Objects.toString(body, ""));
    }

    private JsonNode console(final String path, final JsonNode body) throws IOException, InterruptedException
    {
        final HttpResponse<String> answer = browser.send(HttpRequest.newBuilder(venue.console().resolve("/api/" + path))
            .timeout(TIMEOUT).headers("Content-Type", "application/json", "X-CSRF-Token", token)
            .method(null == body ? "GET" : "POST", HttpRequest.BodyPublishers.ofString(Objects.toString(body, "")))
            .build(), HttpResponse.BodyHandlers.ofString());
        Wires.expect(200 == answer.statusCode(), "the console to answer " + path, answer.body());
        return Output.JSON.readTree(answer.body());
    }
}

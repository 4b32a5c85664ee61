package io.gavel.benchmarks.broker;

import io.gavel.benchmarks.load.HttpLoad;
import io.gavel.benchmarks.load.LoadLoop;
import io.gavel.benchmarks.load.StepStats;
import io.gavel.benchmarks.load.Wires;
import io.gavel.chaos.retail.RetailApi;
import io.gavel.client.Account;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Progress;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.Shares;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import static io.gavel.benchmarks.load.Wires.expect;

/** The customers of a retail broker. Each order is of a customer drawn at random, and buys one share at once. */
final class BrokerLoad
{
    static final String SYMBOL = "BENCH";
    static final String PRICE = "10.00";
    static final int FEE_MILLIONTHS = 1_000;
    static final BigDecimal DEPOSIT = BigDecimal.valueOf(1_000_000);

    private static final BigDecimal COST =
        new BigDecimal(PRICE).multiply(BigDecimal.ONE.add(BigDecimal.valueOf(FEE_MILLIONTHS, 6)));
    private static final String ORDER = "{\"symbol\":\"" + SYMBOL +
        "\",\"side\":\"BUY\",\"type\":\"LIMIT\",\"quantity\":\"1\",\"price\":\"" + PRICE + "\"}";

    private final SplittableRandom random = new SplittableRandom(1);
    private final Wires wires;
    private final URI server;
    private final RetailApi api;
    private final String staffSecret;
    private final int connections;
    private String[] tokens;
    private int[] bought;
    private long orders;

    BrokerLoad(final Wires wires, final URI server, final String staffSecret, final int connections)
    {
        this.wires = wires;
        this.server = server;
        this.staffSecret = staffSecret;
        this.connections = connections;
        api = new RetailApi(List.of(server));
    }

    static String name(final int customer)
    {
        return "customer" + customer;
    }

    /** Gets tokens for some customers, evenly spread over all. */
    void logOn(final int customers, final int active, final Progress progress)
    {
        tokens = new String[active];
        bought = new int[active];
        callEach("logging customers on", progress, i -> call(
            "POST /v1/staff/customers/" + name(i * (customers / active)) + "/tokens", staffSecret, "",
            answer -> tokens[i] = json(answer).required("token").asString()));
    }

    /** Sends orders for a time. The step lasts until the last fill is in the ledger; latency is that of HTTP. */
    StepStats run(final int seconds, final String step, final Progress progress) throws InterruptedException
    {
        try (HttpLoad load = new HttpLoad(wires, server, this::order))
        {
            final long startNs = System.nanoTime();
            final StepStats stats = new LoadLoop(load, step, progress).closed(connections, Duration.ofSeconds(seconds));
            final long booked = new Patience(Wires.PATIENCE, 20).poll(this::bookedShares, shares -> shares >= orders);
            expect(booked == orders, orders + " shares in the broker's books", booked);
            return stats.since(startNs);
        }
    }

    private long bookedShares() throws InterruptedException
    {
        final JsonNode balances = api.get(staffSecret, "/v1/staff/books").at("/venues/0/balances");
        return new BigDecimal(balances.path(SYMBOL).asString("0")).longValueExact();
    }

    private HttpLoad.Call order()
    {
        final int customer = random.nextInt(tokens.length);
        bought[customer]++;
        orders++;
        return call("POST /v1/orders", tokens[customer], ORDER,
            answer -> expect(answer.contains("\"status\":\"OPEN\""), "an open order", answer));
    }

    /** Each customer who traded, and the account at the venue, must have what the orders make. */
    void check(final Account omnibus, final int customers, final Progress progress)
    {
        checkBalances(Map.of(SYMBOL, omnibus.balance(SYMBOL).balance(),
            Shares.CURRENCY, omnibus.balance(Shares.CURRENCY).available()), customers, orders);
        callEach("checking the balances", progress, i -> call("GET /v1/balances", tokens[i], "", answer ->
        {
            final Map<String, BigDecimal> available = new HashMap<>(Map.of(SYMBOL, BigDecimal.ZERO));
            json(answer).path("items").forEach(balance ->
                available.put(balance.path("asset").asString(), new BigDecimal(balance.path("available").asString())));
            checkBalances(available, 1, bought[i]);
        }));
    }

    private static void checkBalances(final Map<String, BigDecimal> actual, final int deposits, final long shares)
    {
        final BigDecimal cash =
            DEPOSIT.multiply(BigDecimal.valueOf(deposits)).subtract(COST.multiply(BigDecimal.valueOf(shares)));
        expect(actual.get(SYMBOL).longValueExact() == shares && cash.compareTo(actual.get(Shares.CURRENCY)) == 0,
            shares + " shares and " + cash + " " + Shares.CURRENCY, actual);
    }

    private HttpLoad.Call call(final String line, final String token, final String body, final Consumer<String> onBody)
    {
        final String request =
            HttpLoad.request(line, body, "Authorization", "Bearer " + token, "Idempotency-Key", "order-" + orders);
        return new HttpLoad.Call(() -> request, answer ->
        {
            if (answer.startsWith("HTTP/1.1 503"))
            {
                // The broker is behind, and asks for the same request again.
                return false;
            }
            expect(answer.startsWith("HTTP/1.1 200"), "status 200", answer);
            onBody.accept(answer.substring(answer.indexOf("\r\n\r\n")));
            return true;
        });
    }

    /** Makes one call for each customer who trades. */
    private void callEach(final String step, final Progress progress, final IntFunction<HttpLoad.Call> calls)
    {
        try (HttpLoad load =
            new HttpLoad(wires, server, IntStream.range(0, tokens.length).mapToObj(calls).iterator()::next))
        {
            new LoadLoop(load, step, progress).count(connections, tokens.length);
        }
    }

    private static JsonNode json(final String answer)
    {
        try
        {
            return Output.JSON.readTree(answer);
        }
        catch (final JacksonException e)
        {
            throw new CommandFailure("expected JSON, actual " + answer);
        }
    }
}

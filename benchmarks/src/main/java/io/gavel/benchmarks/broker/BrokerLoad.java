package io.gavel.benchmarks.broker;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.gavel.benchmarks.rest.Wires;
import io.gavel.chaos.retail.RetailApi;
import io.gavel.client.Account;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.venue.Patience;
import io.gavel.ops.venue.Shares;
import org.HdrHistogram.Histogram;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
    private static final Duration PATIENCE = Duration.ofSeconds(180);

    private final SplittableRandom random = new SplittableRandom(1);
    private final Wires wires;
    private final URI server;
    private final RetailApi api;
    private final String staffSecret;
    private final int connections;
    private String[] tokens;
    private int[] bought;
    private long orders;
    private int senders;

    /** The seconds last until the last fill is in the ledger. The latency is that of the answer over HTTP. */
    record Round(double seconds, Histogram latencyNs)
    {
        double ordersPerSecond()
        {
            return latencyNs.getTotalCount() / seconds;
        }
    }

    /** A request, and what takes the body of its answer. */
    private record Call(String request, Consumer<String> onAnswer)
    {
    }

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
    void logOn(final int customers, final int active) throws IOException, InterruptedException
    {
        tokens = new String[active];
        bought = new int[active];
        send(IntStream.range(0, active).mapToObj(i -> new Call(
            request("POST /v1/staff/customers/" + name(i * (customers / active)) + "/tokens", staffSecret, ""),
            answer -> tokens[i] = json(answer).required("token").asText())).iterator());
    }

    /** Sends orders for a time, and waits until all are booked as filled. */
    Round run(final int seconds) throws IOException, InterruptedException
    {
        final Histogram latencyNs = new Histogram(3);
        final long startNs = System.nanoTime();
        send(Stream.generate(System::nanoTime).takeWhile(nowNs -> nowNs - startNs < TimeUnit.SECONDS.toNanos(seconds))
            .map(nowNs -> order(nowNs, latencyNs)).iterator());
        final long booked = new Patience(PATIENCE, 20).poll(() -> new BigDecimal(api.get(staffSecret, "/v1/staff/books")
            .at("/venues/0/balances").path(SYMBOL).asText("0")).longValueExact(), shares -> shares >= orders);
        expect(booked == orders, orders + " shares in the broker's books", booked);
        return new Round((System.nanoTime() - startNs) / 1e9, latencyNs);
    }

    private Call order(final long sentNs, final Histogram latencyNs)
    {
        final int customer = random.nextInt(tokens.length);
        bought[customer]++;
        orders++;
        return new Call(request("POST /v1/orders", tokens[customer], ORDER), answer ->
        {
            expect(answer.contains("\"status\":\"OPEN\""), "an open order", answer);
            latencyNs.recordValue(System.nanoTime() - sentNs);
        });
    }

    /** Each customer who traded, and the account at the venue, must have what the orders make. */
    void check(final Account omnibus, final int customers) throws IOException, InterruptedException
    {
        checkBalances(Map.of(SYMBOL, omnibus.balance(SYMBOL).balance(),
            Shares.CURRENCY, omnibus.balance(Shares.CURRENCY).available()), customers, orders);
        send(IntStream.range(0, tokens.length).mapToObj(i -> new Call(request("GET /v1/balances", tokens[i], ""),
            answer ->
            {
                final Map<String, BigDecimal> available = new HashMap<>(Map.of(SYMBOL, BigDecimal.ZERO));
                json(answer).path("items").forEach(balance ->
                    available.put(balance.path("asset").asText(), new BigDecimal(balance.path("available").asText())));
                checkBalances(available, 1, bought[i]);
            })).iterator());
    }

    private static void checkBalances(final Map<String, BigDecimal> actual, final int deposits, final long shares)
    {
        final BigDecimal cash =
            DEPOSIT.multiply(BigDecimal.valueOf(deposits)).subtract(COST.multiply(BigDecimal.valueOf(shares)));
        expect(actual.get(SYMBOL).longValueExact() == shares && cash.compareTo(actual.get(Shares.CURRENCY)) == 0,
            shares + " shares and " + cash + " " + Shares.CURRENCY, actual);
    }

    private String request(final String line, final String token, final String body)
    {
        return line + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " + token + "\r\nIdempotency-Key: order-" +
            orders + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
    }

    /** Each connection sends the next request when it has the answer to its last. */
    private void send(final Iterator<Call> calls) throws IOException, InterruptedException
    {
        senders = connections;
        for (int i = 0; i < connections; i++)
        {
            final Sender sender = new Sender(calls);
            sender.sendNext(wires.open(server, sender));
        }
        wires.await("answers", () -> senders == 0);
    }

    private static JsonNode json(final String answer)
    {
        try
        {
            return Output.JSON.readTree(answer);
        }
        catch (final JsonProcessingException e)
        {
            throw new CommandFailure("expected JSON, actual " + answer);
        }
    }

    private static void expect(final boolean isSo, final String expected, final Object actual)
    {
        if (!isSo)
        {
            throw new CommandFailure("expected " + expected + ", actual " + actual.toString().replace("\r\n", " "));
        }
    }

    private final class Sender implements BiConsumer<Wires.Wire, String>
    {
        private final Iterator<Call> calls;
        private Call call;
        private long sentNs;

        Sender(final Iterator<Call> calls)
        {
            this.calls = calls;
        }

        void sendNext(final Wires.Wire wire)
        {
            if (calls.hasNext())
            {
                call = calls.next();
                sentNs = System.nanoTime();
                wire.send(call.request);
            }
            else
            {
                wire.close();
                senders--;
            }
        }

        @Override
        public void accept(final Wires.Wire wire, final String answer)
        {
            if (answer.startsWith("HTTP/1.1 503") && System.nanoTime() - sentNs < PATIENCE.toNanos())
            {
                // The broker is behind, and asks for the same request again.
                wire.send(call.request);
                return;
            }
            expect(answer.startsWith("HTTP/1.1 200"), "status 200", answer);
            call.onAnswer.accept(answer.substring(answer.indexOf("\r\n\r\n")));
            sendNext(wire);
        }
    }
}

package io.gavel.chaos.load;

import io.gavel.chaos.load.HttpJournal.Claim;
import io.gavel.chaos.load.HttpJournal.Entry;
import io.gavel.ops.venue.SignedHttp.Reply;
import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.SignedHttp;
import tools.jackson.databind.JsonNode;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;

/**
 * Trades through the client gateway, one request after the other, and writes down every answer. It settles an order
 * that got no answer in one of the two ways that the API promises: it sends it again under the same id, or it asks for
 * it by that id and believes what it hears.
 */
public final class HttpTrader extends GatewayTrader
{
    private static final String ORDER = "/v1/order";

    private final SignedHttp http;
    private final ResumingStream stream;
    private final SplittableRandom random;
    private final FaultClock clock;
    private final List<Entry> answers = Collections.synchronizedList(new ArrayList<>());
    private final Deque<Placed> kept = new ArrayDeque<>();
    private long orders;

    private record Placed(String clOrdId, String body, long orderId)
    {
    }

    HttpTrader(final String name, final SignedHttp http, final int participantId, final long seed,
        final FaultClock clock)
    {
        super(name, participantId);
        this.clock = clock;
        random = new SplittableRandom(seed);
        this.http = http;
        stream = new ResumingStream(http);
    }

    @Override
    int answered()
    {
        return answers.size();
    }

    @Override
    void awaitAdmission() throws InterruptedException
    {
        // The gateway learns of a new key a moment after the venue.
        new Patience(PATIENCE, RETRY_MS).await(() -> http.send("GET", "/v1/accounts", "", "").isOk(),
            () -> new IllegalStateException("the gateway does not take the key"));
    }

    @Override
    void act() throws InterruptedException
    {
        if (kept.size() > KEPT_ORDERS)
        {
            final Placed oldest = kept.removeFirst();
            if (random.nextInt(4) == 0)
            {
                // Whatever became of the order and of the gateway since, its id still means it.
                accept(oldest.clOrdId(), insist("POST", ORDER, "", oldest.body()));
            }
            if (random.nextInt(3) == 0)
            {
                cancel(oldest);
            }
        }
        place();
    }

    private void place() throws InterruptedException
    {
        final String clOrdId = name + "-" + ++orders;
        final String symbol = TradingLoad.SYMBOLS.get(random.nextInt(TradingLoad.SYMBOLS.size()));
        final String body = order(clOrdId, symbol, random.nextBoolean() ? "BUY" : "SELL");
        final long sentNs = System.nanoTime();
        Reply reply = http.send("POST", ORDER, "", body);
        if (!reply.isInDoubt())
        {
            clock.onAnswer(name, sentNs, System.nanoTime());
        }
        else if (random.nextBoolean())
        {
            reply = insist("POST", ORDER, "", body);
        }
        else
        {
            reply = insist("GET", ORDER, "clOrdId=" + clOrdId, "");
            if (reply.isUnknownOrder() || "REJECTED".equals(reply.body().path("ordStatus").asString()))
            {
                answers.add(new Entry(Claim.ABSENT, clOrdId, 0));
                return;
            }
        }
        if (isExpected(reply.body().path("code").asString()))
        {
            answers.add(new Entry(Claim.ABSENT, clOrdId, 0));
            return;
        }
        kept.addLast(new Placed(clOrdId, body, accept(clOrdId, reply)));
    }

    private long accept(final String clOrdId, final Reply reply)
    {
        final long orderId = expectOk("order " + clOrdId, reply).path("orderId").asLong();
        answers.add(new Entry(Claim.ACCEPTED, clOrdId, orderId));
        return orderId;
    }

    private void cancel(final Placed order) throws InterruptedException
    {
        final Reply reply = insist("DELETE", ORDER + "/" + order.orderId(), "", "");
        if (!reply.isUnknownOrder())
        {
            expectOk("the cancel of " + order.clOrdId(), reply);
        }
        answers.add(new Entry(reply.isOk() ? Claim.CANCELED : Claim.CLOSED, order.clOrdId(), order.orderId()));
    }

    private Reply insist(final String method, final String path, final String query, final String body)
        throws InterruptedException
    {
        return new Patience(PATIENCE, RETRY_MS).poll(() ->
        {
            tradeBesideOutage();
            return http.send(method, path, query, body);
        }, reply -> !reply.isInDoubt());
    }

    // A sale, as the cash may be out of reach.
    private void tradeBesideOutage() throws InterruptedException
    {
        final String symbol = healthySymbol;
        if (symbol != null)
        {
            final String clOrdId = name + "-" + ++orders;
            final long orderId = accept(clOrdId, http.send("POST", ORDER, "", order(clOrdId, symbol, "SELL")));
            expectOk("a read beside an outage", http.send("GET", ORDER + "/" + orderId, "", ""));
        }
    }

    private String order(final String clOrdId, final String symbol, final String side)
    {
        return Output.object().put("clOrdId", clOrdId).put("symbol", symbol).put("side", side).put("ordType", "LIMIT")
            .put("timeInForce", random.nextInt(8) == 0 ? "IOC" : "GTC")
            .put("price", OrderFlow.price(random).toPlainString())
            .put("orderQty", Integer.toString(1 + random.nextInt(LOTS_MAX))).toString();
    }

    private static JsonNode expectOk(final String what, final Reply reply)
    {
        if (!reply.isOk())
        {
            throw new IllegalStateException(what + " was answered by " + reply.status() + " " + reply.body());
        }
        return reply.body();
    }

    /** At rest: gives the stream time to bring the report of an event, and reads the gateway's records. */
    public HttpJournal journal(final long lastEventSeq) throws InterruptedException
    {
        final boolean isWhole = new Patience(STREAM_PATIENCE, RETRY_MS).await(() -> stream.seq() >= lastEventSeq);
        return new HttpJournal(isWhole ? name : name + " (whose stream is stuck: " + stream.lastEnd() + ")",
            List.copyOf(answers), stream.reports(),
            // An order that came after its deadline is listed as rejected, with an id below 0.
            list("orders", "status=all&limit=1000", HttpJournal.Order::of).stream()
                .filter(order -> order.orderId() > 0).toList(),
            list("executions", "limit=1000", HttpJournal.Report::of));
    }

    /** All pages of a list, oldest row first. */
    private <T> List<T> list(final String what, final String query, final Function<JsonNode, T> reader)
        throws InterruptedException
    {
        final Deque<T> rows = new ArrayDeque<>();
        String cursor = "";
        while (cursor != null)
        {
            final JsonNode page = expectOk("the list of " + what, insist("GET", "/v1/" + what, query + cursor, ""));
            page.path(what).forEach(row -> rows.addFirst(reader.apply(row)));
            cursor = page.hasNonNull("next") ?
                "&cursor=" + URLEncoder.encode(page.get("next").asString(), StandardCharsets.UTF_8) : null;
        }
        return List.copyOf(rows);
    }

    @Override
    public void close()
    {
        super.close();
        stream.close();
    }
}

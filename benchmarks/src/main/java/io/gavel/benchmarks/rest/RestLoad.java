package io.gavel.benchmarks.rest;

import io.gavel.benchmarks.rest.Wires.Wire;
import io.gavel.ops.cli.CommandFailure;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The traders of one server. Each connection sends the next order, of a trader drawn at random, when it has the answer
 * to the last. Nine of ten traders buy a share, and the order rests. The tenth sells one, which trades.
 */
final class RestLoad
{
    static final String SYMBOL = "BENCH";

    private static final int LOGONS_AT_ONCE = 64;
    private static final String OK = "HTTP/1.1 200";

    private final Wires wires;
    private final URI server;
    private final List<Signer> traders;
    private final SplittableRandom random = new SplittableRandom(1);
    // The orders that have not been on their trader's stream yet, by their numbers.
    private final Long2ObjectHashMap<Order> unstreamed = new Long2ObjectHashMap<>();
    private int streams;
    private long orders;
    private long sales;
    private long streamedFills;
    // Of the round that runs.
    private int senders;
    private long untilNs;
    private Histogram latencyNs;
    private Histogram behindNs;

    /**
     * What a round measured.
     *
     * @param seconds  until the last order was answered, on its stream and in the records.
     * @param behindNs from an order's answer to its message on the stream.
     */
    record Round(double seconds, Histogram latencyNs, Histogram behindNs)
    {
        long orders()
        {
            return latencyNs.getTotalCount();
        }
    }

    private final class Order
    {
        private final long number = ++orders;
        private final int trader = random.nextInt(traders.size());
        private final long sentNs = System.nanoTime();
        private boolean isAnswered;
        private long answeredNs;
    }

    RestLoad(final Wires wires, final URI server, final List<Signer> traders)
    {
        this.wires = wires;
        this.server = server;
        this.traders = traders;
    }

    static boolean isSeller(final int trader)
    {
        return 9 == trader % 10;
    }

    /** Logs each trader on to his private stream, as soon as the gateway has learnt of the newest key. */
    void openStreams(final boolean wantsBalances) throws IOException, InterruptedException
    {
        awaitRead("the gateway to know the keys");
        for (int i = 0; i < traders.size(); i++)
        {
            final int trader = i;
            wires.open(server, new PrivateStream(trader, wantsBalances)).upgrade("/v1/private");
            wires.await("logons", () -> trader - streams < LOGONS_AT_ONCE);
        }
        wires.await("logons", () -> streams == traders.size());
    }

    /** Lists the newest trader's orders until that is answered. */
    private void awaitRead(final String what) throws IOException, InterruptedException
    {
        final Supplier<String> probe = () -> traders.get(traders.size() - 1).request("GET", "/v1/orders", "");
        final AtomicBoolean isAnswered = new AtomicBoolean();
        wires.open(server, (wire, answer) ->
        {
            if (answer.startsWith(OK))
            {
                isAnswered.set(true);
                wire.close();
            }
            else
            {
                wire.send(probe.get());
            }
        }).send(probe.get());
        wires.await(what, isAnswered::get);
    }

    /** Sends orders for a time, and waits for all that has to come of them. */
    Round run(final int connections, final int seconds) throws IOException, InterruptedException
    {
        latencyNs = new Histogram(3);
        behindNs = new Histogram(3);
        final long startNs = System.nanoTime();
        untilNs = startNs + TimeUnit.SECONDS.toNanos(seconds);
        for (senders = 0; senders < connections; senders++)
        {
            final Sender sender = new Sender();
            sender.send(wires.open(server, sender));
        }
        wires.await("answers", () -> 0 == senders);
        // All orders are of one share at one price, so the smaller side trades in full.
        wires.await("each order and trade to be on its stream once",
            () -> 0 == streams || unstreamed.isEmpty() && streamedFills == 2 * Math.min(sales, orders - sales));
        if (streams > 0)
        {
            // The records are written behind the streams, and a read waits for them.
            awaitRead("the records to have each order");
        }
        return new Round((System.nanoTime() - startNs) / 1e9, latencyNs, behindNs);
    }

    /** The number behind a text; 0 where there is none. */
    private static long number(final String message, final String before)
    {
        long number = 0;
        final int at = message.indexOf(before);
        for (int i = at + before.length(); at >= 0 && Character.isDigit(message.charAt(i)); i++)
        {
            number = 10 * number + message.charAt(i) - '0';
        }
        return number;
    }

    private static long orderNumber(final String message)
    {
        return number(message, "\"clOrdId\":\"order-");
    }

    private static void expect(final boolean isSo, final String expected, final String message)
    {
        if (!isSo)
        {
            throw new CommandFailure("expected " + expected + ", actual " + message.replace("\r\n", " "));
        }
    }

    private final class Sender implements BiConsumer<Wire, String>
    {
        private Order order;

        private void send(final Wire wire)
        {
            order = new Order();
            sales += isSeller(order.trader) ? 1 : 0;
            if (streams > 0)
            {
                unstreamed.put(order.number, order);
            }
            wire.send(traders.get(order.trader).request("POST", "/v1/order", "{\"clOrdId\":\"order-" + order.number +
                "\",\"symbol\":\"" + SYMBOL + "\",\"side\":\"" + (isSeller(order.trader) ? "SELL" : "BUY") +
                "\",\"ordType\":\"LIMIT\",\"orderQty\":\"1\",\"price\":\"10.00\"}"));
        }

        @Override
        public void accept(final Wire wire, final String answer)
        {
            expect(answer.startsWith(OK) && orderNumber(answer) == order.number, "the order that was sent", answer);
            order.isAnswered = true;
            order.answeredNs = System.nanoTime();
            latencyNs.recordValue(order.answeredNs - order.sentNs);
            if (order.answeredNs - untilNs < 0)
            {
                send(wire);
            }
            else
            {
                wire.close();
                senders--;
            }
        }
    }

    private final class PrivateStream implements BiConsumer<Wire, String>
    {
        private final int trader;
        private final boolean wantsBalances;
        private long lastSeq;

        private PrivateStream(final int trader, final boolean wantsBalances)
        {
            this.trader = trader;
            this.wantsBalances = wantsBalances;
        }

        @Override
        public void accept(final Wire wire, final String message)
        {
            if (message.startsWith("{\"type\":\"execution\""))
            {
                onExecution(message);
            }
            else if (message.startsWith("HTTP/1.1 101"))
            {
                wire.send(traders.get(trader).logon(wantsBalances));
            }
            else if (message.startsWith("{\"type\":\"logon\""))
            {
                streams++;
            }
            else
            {
                expect(message.startsWith("{\"type\":\"account\""), "an update", message);
            }
        }

        private void onExecution(final String message)
        {
            final long seq = number(message, "\"seq\":");
            expect(seq > lastSeq, "a later event than the last", message);
            lastSeq = seq;
            if (message.contains("\"execType\":\"TRADE\""))
            {
                streamedFills++;
                return;
            }
            final Order order = unstreamed.remove(orderNumber(message));
            expect(null != order && trader == order.trader, "a new order of this stream's trader", message);
            behindNs.recordValue(order.isAnswered ? System.nanoTime() - order.answeredNs : 0);
        }
    }
}

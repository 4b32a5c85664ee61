package io.gavel.benchmarks.rest;

import io.gavel.benchmarks.load.HttpLoad;
import io.gavel.benchmarks.load.LoadLoop;
import io.gavel.benchmarks.load.StepStats;
import io.gavel.benchmarks.load.Wires;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.ops.venue.SignedHttp;
import org.HdrHistogram.Histogram;
import org.agrona.collections.Long2ObjectHashMap;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;

import static io.gavel.benchmarks.load.Wires.expect;

/**
 * The traders of one server. Each order is of a trader drawn at random. Nine of ten traders buy a share, and the order
 * rests. The tenth sells one, which trades.
 */
public final class RestLoad
{
    static final String SYMBOL = "BENCH";

    private static final int LOGONS_AT_ONCE = 64;
    private static final String OK = "HTTP/1.1 200";

    private final Wires wires;
    private final URI server;
    private final String symbol;
    private final List<SignedHttp> traders;
    private final SplittableRandom random = new SplittableRandom(1);
    // The orders that have not been on their trader's stream yet, by their numbers.
    private final Long2ObjectHashMap<Order> unstreamed = new Long2ObjectHashMap<>();
    private final Histogram behindNs = new Histogram(3);
    private int streams;
    private long orders;
    private long sales;
    private long streamedFills;

    private final class Order
    {
        private final long number = ++orders;
        private final int trader = random.nextInt(traders.size());
        private boolean isAnswered;
        private long answeredNs;

        private String request()
        {
            return signed(trader, "POST", "/v1/order", "{\"clOrdId\":\"order-" + number + "\",\"symbol\":\"" + symbol +
                "\",\"side\":\"" + (isSeller(trader) ? "SELL" : "BUY") +
                "\",\"ordType\":\"LIMIT\",\"orderQty\":\"1\",\"price\":\"10.00\"}");
        }

        private boolean onAnswer(final String answer)
        {
            expect(answer.startsWith(OK) && orderNumber(answer) == number, "the order that was sent", answer);
            answeredNs = System.nanoTime();
            isAnswered = true;
            return true;
        }
    }

    RestLoad(final Wires wires, final URI server, final List<SignedHttp> traders)
    {
        this(wires, server, traders, SYMBOL);
    }

    /** Nobody else may trade the symbol. */
    public RestLoad(final Wires wires, final URI server, final List<SignedHttp> traders, final String symbol)
    {
        this.symbol = symbol;
        this.wires = wires;
        this.server = server;
        this.traders = traders;
    }

    static boolean isSeller(final int trader)
    {
        return 9 == trader % 10;
    }

    /** From each order's answer to its message on the stream. */
    Histogram behindNs()
    {
        return behindNs;
    }

    /** Logs each trader on to his private stream, as soon as the gateway has learnt of the newest key. */
    public void openStreams(final boolean wantsBalances) throws InterruptedException
    {
        awaitRead();
        for (int i = 0; i < traders.size(); i++)
        {
            final int trader = i;
            wires.open(server, new PrivateStream(trader))
                .upgrade("/v1/private", wire -> wire.send(traders.get(trader).logon(wantsBalances).toString()));
            wires.await("logons", () -> trader - streams < LOGONS_AT_ONCE);
        }
        wires.await("logons", () -> streams == traders.size());
    }

    /** Lists the newest trader's orders until that is answered. */
    private void awaitRead()
    {
        try (HttpLoad load = new HttpLoad(wires, server, () -> new HttpLoad.Call(
            () -> signed(traders.size() - 1, "GET", "/v1/orders", ""), answer -> answer.startsWith(OK))))
        {
            new LoadLoop(load, "a read", ReadingProgress.NONE).count(1, 1);
        }
    }

    /** Sends orders for a time. The step lasts until the last one is answered, on its stream and in the records. */
    StepStats run(final int connections, final int seconds, final String step, final ReadingProgress progress)
        throws InterruptedException
    {
        return run(loop -> loop.closed(connections, Duration.ofSeconds(seconds)), step, progress);
    }

    /** The same at a rate, on as many connections as that takes. */
    public StepStats runAt(final int ordersPerSecond, final int seconds, final String step) throws InterruptedException
    {
        return run(loop -> loop.open(ordersPerSecond, seconds), step, ReadingProgress.NONE);
    }

    /** Of the orders so far. */
    public long openOrders()
    {
        return Math.abs(orders - 2 * sales);
    }

    private StepStats run(final Function<LoadLoop, StepStats> manner, final String step, final ReadingProgress progress)
        throws InterruptedException
    {
        try (HttpLoad load = new HttpLoad(wires, server, this::order))
        {
            final long startNs = System.nanoTime();
            final StepStats stats = manner.apply(new LoadLoop(load, step, progress));
            if (streams > 0)
            {
                // All orders are of one share at one price, so the smaller side trades in full.
                wires.await("each order and trade to be on its stream once",
                    () -> unstreamed.isEmpty() && streamedFills == 2 * Math.min(sales, orders - sales));
                // The records are written behind the streams, and a read waits for them.
                awaitRead();
            }
            return stats.since(startNs);
        }
    }

    private HttpLoad.Call order()
    {
        final Order order = new Order();
        sales += isSeller(order.trader) ? 1 : 0;
        if (streams > 0)
        {
            unstreamed.put(order.number, order);
        }
        return new HttpLoad.Call(order::request, order::onAnswer);
    }

    private String signed(final int trader, final String method, final String path, final String body)
    {
        return HttpLoad.request(method + " " + path, body, traders.get(trader).headers(method, path, "", body));
    }

    private static long orderNumber(final String message)
    {
        return Wires.number(message, "\"clOrdId\":\"order-");
    }

    private final class PrivateStream implements Wires.Listener
    {
        private final int trader;
        private long lastSeq;

        private PrivateStream(final int trader)
        {
            this.trader = trader;
        }

        @Override
        public void onMessage(final CharSequence text)
        {
            final String message = text.toString();
            if (message.startsWith("{\"type\":\"execution\""))
            {
                onExecution(message);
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
            final long seq = Wires.number(message, "\"seq\":");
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

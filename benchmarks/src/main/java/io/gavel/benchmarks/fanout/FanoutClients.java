package io.gavel.benchmarks.fanout;

import io.gavel.benchmarks.MadeEvents;
import io.gavel.benchmarks.load.Load;
import io.gavel.benchmarks.load.Wires;
import org.HdrHistogram.Histogram;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Many clients on one thread, which share the processor with the server: they count the updates without decoding them,
 * and see how old every sixteenth is. Some may read slowly, or not at all.
 */
final class FanoutClients
{
    private static final int SAMPLED = 16;
    private static final Duration SLOW_READ = Duration.ofMillis(500);
    private static final int SLOW_BYTES = 4_096;
    private static final int TYPE_AT = "{\"channel\":\"book.l1\",\"type\":\"".length();

    private final List<Wires.Wire> slow = new ArrayList<>();
    private final Wires wires;
    private final int symbols;
    private final int symbolsEach;
    private Histogram latencyNs;
    private long updates;

    /** What came in some time. */
    record Count(long updates, Histogram latencyNs)
    {
    }

    /** How a client reads. */
    enum Manner
    {
        FAST, SLOW, NEVER
    }

    FanoutClients(final Wires wires, final int symbols, final int symbolsEach)
    {
        this.wires = wires;
        this.symbols = symbols;
        this.symbolsEach = symbolsEach;
    }

    /** Connects clients, of whom each asks for other symbols. */
    void connect(final int port, final int count, final Manner manner)
    {
        final URI server = URI.create("ws://127.0.0.1:" + port);
        for (int i = 0; i < count; i++)
        {
            final String subscription = subscription(i * symbolsEach);
            if (Manner.FAST == manner)
            {
                wires.open(server, this::onMessage).upgrade("/v1/stream", wire -> wire.send(subscription));
                continue;
            }
            // What matters is how the others fare.
            wires.open(server, SLOW_BYTES, message -> {}).upgrade("/v1/stream", wire ->
            {
                wire.send(subscription);
                wire.stopReading();
                if (Manner.SLOW == manner)
                {
                    slow.add(wire);
                }
            });
        }
    }

    /** Reads for a time. Fails where a client that reads as it should is disconnected. */
    Count read(final int seconds) throws InterruptedException
    {
        updates = 0;
        latencyNs = new Histogram(Load.LATENCY_NS_MAX, 3);
        for (long left = Duration.ofSeconds(seconds).dividedBy(SLOW_READ); left > 0; left--)
        {
            wires.serve(SLOW_READ);
            slow.removeIf(wire -> !wire.skip(SLOW_BYTES));
        }
        return new Count(updates, latencyNs);
    }

    private void onMessage(final CharSequence message)
    {
        if (message.length() > TYPE_AT && 'u' == message.charAt(TYPE_AT) && 0 == ++updates % SAMPLED)
        {
            latencyNs.recordValue(Math.max(0, System.nanoTime() - Wires.number(message.toString(), "\"timeNs\":\"")));
        }
    }

    private String subscription(final int first)
    {
        return IntStream.range(first, first + symbolsEach).mapToObj(i -> '"' + MadeEvents.symbol(i % symbols) + '"')
            .collect(Collectors.joining(",", "{\"op\":\"subscribe\",\"channel\":\"book.l1\",\"symbols\":[", "]}"));
    }
}

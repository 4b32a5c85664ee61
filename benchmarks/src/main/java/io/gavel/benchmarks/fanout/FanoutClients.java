package io.gavel.benchmarks.fanout;

import io.gavel.benchmarks.MadeEvents;
import io.gavel.benchmarks.load.Load;
import io.gavel.benchmarks.load.Schedule;
import io.gavel.benchmarks.load.Wires;
import org.HdrHistogram.Histogram;
import org.agrona.collections.Long2LongHashMap;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Many clients on one thread, which share the processor with the server: they count the updates without decoding them,
 * and see how old every sixteenth is. A few time every change too. Some may read slowly, or not at all.
 */
final class FanoutClients
{
    private static final int SAMPLED = 16;
    // A prime, so that these clients are spread over all symbols and event loops.
    private static final int TIMING_EACH_CHANGE = 97;
    private static final Duration SLOW_READ = Duration.ofMillis(500);
    private static final int SLOW_BYTES = 4_096;
    private static final String BID_SIZE = "\"bidSize\":\"";
    private static final int TYPE_AT = "{\"channel\":\"book.l1\",\"type\":\"".length();

    private final List<Wires.Wire> slow = new ArrayList<>();
    private final Wires wires;
    private final int symbols;
    private final int symbolsEach;
    private final Schedule changes;
    private Histogram latencyNs;
    private Histogram changesNs;
    private long updates;

    /**
     * What came in some time.
     *
     * @param latencyNs of updates, from when the server made the newest change in them.
     * @param changesNs of changes, from when they were due. Those that a later one has replaced count too.
     */
    record Count(long updates, Histogram latencyNs, Histogram changesNs)
    {
    }

    /** How a client reads. */
    enum Manner
    {
        FAST, SLOW, NEVER
    }

    /** The schedule is that of the server's changes, or null where it makes none. */
    FanoutClients(final Wires wires, final int symbols, final int symbolsEach, final Schedule changes)
    {
        this.changes = changes;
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
                wires.open(server, null != changes && 0 == i % TIMING_EACH_CHANGE ? new Timer() : this::onMessage)
                    .upgrade("/v1/stream", wire -> wire.send(subscription));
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
        changesNs = new Histogram(Load.LATENCY_NS_MAX, 3);
        for (long left = Duration.ofSeconds(seconds).dividedBy(SLOW_READ); left > 0; left--)
        {
            wires.serve(SLOW_READ);
            slow.removeIf(wire -> !wire.skip(SLOW_BYTES));
        }
        return new Count(updates, latencyNs, changesNs);
    }

    private void onMessage(final CharSequence message)
    {
        if (message.length() > TYPE_AT && 'u' == message.charAt(TYPE_AT) && 0 == ++updates % SAMPLED)
        {
            latencyNs.recordValue(Math.max(0, System.nanoTime() - Wires.number(message.toString(), "\"timeNs\":\"")));
        }
    }

    /**
     * One client's. Each change takes a lot from the bid, so the bid's size tells which changes an update stands for.
     */
    private final class Timer implements Wires.Listener
    {
        private final Long2LongHashMap knownChanges = new Long2LongHashMap(-1);

        @Override
        public void onMessage(final CharSequence message)
        {
            FanoutClients.this.onMessage(message);
            final String text = message.toString();
            if (text.contains(BID_SIZE))
            {
                final long symbol = Wires.number(text, "\"symbol\":\"S");
                final long made = MadeEvents.LOTS - Wires.number(text, BID_SIZE);
                final long nowNs = System.nanoTime();
                for (long round = knownChanges.put(symbol, made); round >= 0 && round < made; round++)
                {
                    changesNs.recordValue(Math.max(0, nowNs - changes.dueNs(round * symbols + symbol)));
                }
            }
        }
    }

    private String subscription(final int first)
    {
        return IntStream.range(first, first + symbolsEach).mapToObj(i -> '"' + MadeEvents.symbol(i % symbols) + '"')
            .collect(Collectors.joining(",", "{\"op\":\"subscribe\",\"channel\":\"book.l1\",\"symbols\":[", "]}"));
    }
}

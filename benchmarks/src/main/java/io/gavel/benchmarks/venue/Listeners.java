package io.gavel.benchmarks.venue;

import io.gavel.benchmarks.load.Wires;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/** Streams of market data. Each follows the book or the trades of one instrument, and misses no update unnoticed. */
final class Listeners implements AutoCloseable
{
    private static final List<String> CHANNELS = List.of("book.l2", "trades");

    private final Wires wires = new Wires();
    private final List<Stream> streams = new ArrayList<>();
    private long updates;
    private long gaps;

    Listeners(final URI server, final List<String> symbols, final int count) throws IOException
    {
        for (int i = 0; i < count; i++)
        {
            final String subscription = "{\"op\":\"subscribe\",\"channel\":\"%s\",\"symbol\":\"%s\"}"
                .formatted(CHANNELS.get(i / symbols.size() % CHANNELS.size()), symbols.get(i % symbols.size()));
            final Stream stream = new Stream();
            streams.add(stream);
            wires.open(server, stream).upgrade("/v1/stream", wire -> wire.send(subscription));
        }
    }

    /** Reads what has come, or waits a moment. */
    void poll()
    {
        wires.poll();
    }

    long updates()
    {
        return updates;
    }

    /** How often a stream was told that it had missed updates, and got a new snapshot. */
    long gaps()
    {
        return gaps;
    }

    void check()
    {
        final long idle = streams.stream().filter(stream -> !stream.wasUpdated).count();
        Wires.expect(0 == idle, "updates on each stream", idle + " streams without any");
    }

    @Override
    public void close() throws IOException
    {
        wires.close();
    }

    private final class Stream implements Wires.Listener
    {
        private static final int HEAD_LENGTH = 160;

        private long seq = -1;
        private boolean wasUpdated;

        @Override
        public void onMessage(final CharSequence text)
        {
            final String head = text.subSequence(0, Math.min(HEAD_LENGTH, text.length())).toString();
            Wires.expect(!head.contains("\"type\":\"error\""), "market data", head);
            if (head.contains("\"type\":\"snapshot\""))
            {
                gaps += seq < 0 ? 0 : 1;
                seq = Wires.number(head, "\"seq\":");
            }
            else if (head.contains("\"type\":\"update\"") || head.contains("\"type\":\"trade\""))
            {
                Wires.expect(++seq == Wires.number(head, "\"seq\":"), "the update " + seq, head);
                wasUpdated = true;
                updates++;
            }
        }
    }
}

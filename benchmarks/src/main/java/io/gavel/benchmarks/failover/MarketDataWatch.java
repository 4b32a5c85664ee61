package io.gavel.benchmarks.failover;

import io.gavel.ops.status.BookStream;
import tools.jackson.databind.JsonNode;
import java.net.URI;

/**
 * A reader of a gateway's WebSocket, who follows book and trades of one symbol and notes how long nothing comes. The
 * gateway tells what changed of a book ten times a second, trades it sends as they happen.
 */
final class MarketDataWatch implements AutoCloseable
{
    private long messages;
    private long lastNs = System.nanoTime();
    private long longestSilenceNs;
    private final BookStream stream;

    MarketDataWatch(final URI gateway, final String symbol)
    {
        stream = new BookStream(gateway, symbol, BookStream.DEPTH_MAX, true, (book, message) -> onMessage(message));
    }

    private synchronized void onMessage(final JsonNode message)
    {
        final String channel = message.path("channel").asString();
        if (BookStream.BOOK.equals(channel) || "trades".equals(channel))
        {
            final long nowNs = System.nanoTime();
            messages++;
            longestSilenceNs = Math.max(longestSilenceNs, nowNs - lastNs);
            lastNs = nowNs;
        }
    }

    /** From now on the longest silence is looked for; one that lasts counts from where it began. */
    synchronized void begin()
    {
        longestSilenceNs = 0;
    }

    /** Since {@link #begin()}, the one that lasts included. */
    synchronized long longestSilenceNs()
    {
        return Math.max(longestSilenceNs, System.nanoTime() - lastNs);
    }

    /** Messages of market data since the beginning: fails where the stream did. */
    synchronized long messages()
    {
        stream.end().getNow(null);
        return messages;
    }

    JsonNode book()
    {
        return stream.document();
    }

    @Override
    public void close()
    {
        stream.close();
    }
}

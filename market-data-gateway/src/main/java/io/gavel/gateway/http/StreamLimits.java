package io.gavel.gateway.http;

import io.gavel.gateway.republish.StreamChannel;
import io.gavel.http.HttpSettings;
import io.gavel.monitoring.Meters;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * What WebSocket clients may take, and how many there are.
 */
final class StreamLimits
{
    /** WebSockets that may be open at once. */
    static final int OPEN_MAX = 16_384;

    /** Longest frame, and message, that a client may send, bytes. */
    static final int MESSAGE_LENGTH_MAX = 8 * 1024;

    /** Bytes that may wait for a client before it is told no more of what is conflated, and again of all below. */
    static final int OUTBOUND_BYTES_HIGH = 64 * 1024;
    static final int OUTBOUND_BYTES_LOW = 16 * 1024;

    /** Bytes that may wait for a client before it is told no more of anything. */
    static final int OUTBOUND_BYTES_MAX = 1024 * 1024;

    /** A client is dropped that has read too little when so many heartbeats in a row are due, one a second. */
    static final int HEARTBEATS_MISSED_MAX = 10;

    /** A client is pinged where nothing came from it for so long. */
    static final long PING_MILLIS = 15_000;

    /** A client is dropped where nothing came from it, not even a pong, for so long. */
    static final long SILENCE_MILLIS = 60_000;

    private final int subscriptions;
    private final int messagesPerSecond;
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicLong dropped = new AtomicLong();
    private final LongAdder frames = new LongAdder();
    private final LongAdder conflated = new LongAdder();
    private final LongAdder skipped = new LongAdder();
    final LongAdder badRequests = new LongAdder();
    final LongAdder badMessages = new LongAdder();

    StreamLimits(final HttpSettings.Limits limits)
    {
        subscriptions = 0 == limits.subscriptions() ? Integer.MAX_VALUE : limits.subscriptions();
        messagesPerSecond = 0 == limits.messagesPerSecond() ? Integer.MAX_VALUE : limits.messagesPerSecond();
    }

    int subscriptions()
    {
        return subscriptions;
    }

    int messagesPerSecond()
    {
        return messagesPerSecond;
    }

    boolean tryOpen()
    {
        if (open.incrementAndGet() > OPEN_MAX)
        {
            open.decrementAndGet();
            return false;
        }
        return true;
    }

    void onClosed()
    {
        open.decrementAndGet();
    }

    void onWritten(final int frameCount)
    {
        frames.add(frameCount);
    }

    /** A client had no room for a frame. */
    void onMissed(final StreamChannel channel)
    {
        (channel.isConflated() ? conflated : skipped).increment();
    }

    void register(final Meters meters)
    {
        meters.gauge("gavel_stream_clients", "Open WebSockets.", this::open);
        meters.counter("gavel_stream_clients_dropped_total", "Clients that read too slowly.", this::dropped);
        meters.counter("gavel_stream_frames_total", "Frames written to clients.", frames::sum);
        meters.counter("gavel_stream_conflated_total", "Frames that a newer state replaces.", conflated::sum);
        meters.counter("gavel_stream_skipped_total", "Frames that a notice of a gap replaces.", skipped::sum);
        meters.badInput("http", badRequests::sum);
        meters.badInput("websocket", badMessages::sum);
    }

    void onDropped()
    {
        dropped.incrementAndGet();
    }

    int open()
    {
        return open.get();
    }

    long dropped()
    {
        return dropped.get();
    }
}

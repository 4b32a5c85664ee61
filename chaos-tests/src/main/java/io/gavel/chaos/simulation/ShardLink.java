package io.gavel.chaos.simulation;

import io.gavel.client.DisconnectCause;
import io.gavel.client.session.ClientSettings;
import io.gavel.client.transport.InProcessVenue;
import io.gavel.client.transport.Transport;
import io.gavel.client.transport.TransportListener;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.ResumeDecoder;
import io.gavel.venue.ScramSha256;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.Consumer;

/** A client's way to one cluster: one session after the other, over a network that loses, doubles and delays. */
final class ShardLink implements Transport, InProcessVenue
{
    private static final int KEY_BYTES = 32;

    final int participantId;

    private final Deque<Consumer<TransportListener>> inbox = new ArrayDeque<>();
    private final ShardScene scene;
    private final SimulatedShard cluster;
    private final Runnable wake;
    private long sessionId;
    private long cutUntilNs;
    private long arrivesNs;
    private long comesNs;
    private boolean isClosed;

    ShardLink(final ShardScene scene, final SimulatedShard cluster, final int participantId, final Runnable wake)
    {
        this.scene = scene;
        this.cluster = cluster;
        this.participantId = participantId;
        this.wake = wake;
        scene.time.after(scene.upToMs(1), this::connect);
    }

    private void connect()
    {
        sessionId = isClosed || scene.time.nowNs() < cutUntilNs ? 0 : cluster.open(participantId, this);
        if (0 != sessionId)
        {
            arrive((listener) -> listener.onSessionOpened(0));
        }
        else if (!isClosed)
        {
            scene.time.after(scene.upToMs(500), this::connect);
        }
    }

    /** Ends the session, and opens no other for a time. */
    void cut(final long durationNs)
    {
        cutUntilNs = scene.time.nowNs() + durationNs;
        cluster.close(sessionId);
    }

    void onClosed(final long closedId)
    {
        if (closedId == sessionId)
        {
            sessionId = 0;
            arrive((listener) -> listener.onSessionLost(DisconnectCause.VENUE_UNREACHABLE, "closed"));
            scene.time.after(scene.upToMs(500), this::connect);
        }
    }

    void onNewLeader()
    {
        arrive((listener) -> listener.onNewLeader(0));
    }

    private void arrive(final Consumer<TransportListener> arrival)
    {
        inbox.add(arrival);
        wake.run();
    }

    private int copies()
    {
        return scene.happens(CoverageEvent.SHARD_MESSAGE_LOST) ? 0 :
            scene.happens(CoverageEvent.SHARD_MESSAGE_TWICE) ? 2 : 1;
    }

    private long lateNs()
    {
        return scene.happens(CoverageEvent.SHARD_MESSAGE_LATE) ? scene.upToMs(0 == scene.dice(4) ? 15_000 : 500) : 0;
    }

    @Override
    public boolean send(final DirectBuffer buffer, final int offset, final int length)
    {
        final long ofSession = sessionId;
        final byte[] message = new byte[length];
        buffer.getBytes(offset, message);
        for (int left = 0 == sessionId ? 0 : copies(); left > 0; left--)
        {
            arrivesNs = Math.max(arrivesNs, scene.time.nowNs() + scene.upToMs(2));
            // Later messages overtake a late one.
            final long lateNs = lateNs();
            scene.time.after(arrivesNs - scene.time.nowNs() + lateNs, () -> deliver(ofSession, message, lateNs > 0));
        }

        return 0 != sessionId;
    }

    // A client that drops a shard and gets it back opens a new link. Aeron keeps a session's messages in order, so no
    // Resume is executed behind its session's close, where it would fence that new link.
    private void deliver(final long ofSession, final byte[] message, final boolean isLate)
    {
        if (!(isLate && isClosed && isResume(message)))
        {
            cluster.onIngress(ofSession, message);
        }
    }

    private static boolean isResume(final byte[] message)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(new UnsafeBuffer(message), 0);

        return ResumeDecoder.SCHEMA_ID == header.schemaId() && ResumeDecoder.TEMPLATE_ID == header.templateId();
    }

    void onEgress(final long ofSession, final byte[] message)
    {
        scene.trace.line(() -> cluster + " tells session " + ofSession + ": " + MessageLine.of(message));
        for (int left = copies(); left > 0; left--)
        {
            // What a session is sent comes in order.
            comesNs = Math.max(comesNs, scene.time.nowNs() + scene.upToMs(2) + lateNs() / 10);
            scene.time.after(comesNs - scene.time.nowNs(), () ->
            {
                if (ofSession == sessionId)
                {
                    arrive((listener) -> listener.onMessage(new UnsafeBuffer(message), 0, message.length));
                }
            });
        }
    }

    @Override
    public int poll(final long nowNs, final TransportListener listener)
    {
        final int work = inbox.size();
        while (!inbox.isEmpty())
        {
            inbox.remove().accept(listener);
        }

        return work;
    }

    /** The session outlives its client for a while, so what is under way still arrives. */
    @Override
    public void close()
    {
        final long lastId = sessionId;
        isClosed = true;
        sessionId = 0;
        scene.time.after(scene.upToMs(10_000), () -> cluster.close(lastId));
    }

    @Override
    public Transport transport(final ClientSettings settings)
    {
        return this;
    }

    @Override
    public long firstIdMs(final String participant)
    {
        return 1;
    }

    // Nobody logs on with it, and a real one takes milliseconds.
    @Override
    public ScramSha256.Verifier verifier(final char[] password)
    {
        final byte[] key = Arrays.copyOf(new String(password).getBytes(StandardCharsets.UTF_8), KEY_BYTES);

        return new ScramSha256.Verifier(ScramSha256.ITERATIONS, new byte[ScramSha256.SALT_LENGTH], key, key);
    }
}

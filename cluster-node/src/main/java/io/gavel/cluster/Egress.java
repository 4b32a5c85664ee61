package io.gavel.cluster;

import io.aeron.Publication;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.ReportBatchEncoder;
import io.gavel.venue.PackedEvents;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Sends to sessions. The reports that a duty cycle makes for one of them share a message. A message is tried a bounded
 * number of times and then dropped: its client gets it back by resuming, and no client may hold up the others.
 */
final class Egress
{
    private static final int OFFERS_MAX = 20;
    // With one more report it still fits a packet of the Ethernet.
    private static final int BATCH_BYTES = 1_000;
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH + ReportBatchEncoder.BLOCK_LENGTH;

    private final Cluster cluster;
    private final NodeStats figures;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Long2ObjectHashMap<Receiver> receivers = new Long2ObjectHashMap<>();
    private final Queue<Receiver> waiting = new ArrayDeque<>();

    private static final class Receiver
    {
        private final PackedEvents reports = new PackedEvents();
        private final long sessionId;
        // It did not take its last message, and gets one try until it takes one again.
        private boolean isSlow;

        Receiver(final long sessionId)
        {
            this.sessionId = sessionId;
            new ReportBatchEncoder().wrapAndApplyHeader(reports.buffer(), 0, new MessageHeaderEncoder());
            reports.begin(HEADER);
        }
    }

    Egress(final Cluster cluster, final NodeStats figures)
    {
        this.cluster = cluster;
        this.figures = figures;
    }

    /** A session's messages keep their order. A follower sends nothing. */
    void send(final long sessionId, final DirectBuffer buffer, final int offset, final int length)
    {
        if (Cluster.Role.LEADER != cluster.role())
        {
            return;
        }
        final Receiver receiver = receivers.computeIfAbsent(sessionId, Receiver::new);
        if (ExecutionReportDecoder.SCHEMA_ID != header.wrap(buffer, offset).schemaId())
        {
            flush(receiver);
            offer(receiver, buffer, offset, length);
            return;
        }
        if (HEADER == receiver.reports.length())
        {
            waiting.add(receiver);
        }
        receiver.reports.add(buffer, offset, length);
        if (receiver.reports.length() >= BATCH_BYTES)
        {
            flush(receiver);
        }
    }

    /** Sends the reports that were gathered. */
    void flush()
    {
        while (!waiting.isEmpty())
        {
            flush(waiting.remove());
        }
    }

    void onSessionClosed(final long sessionId)
    {
        receivers.remove(sessionId);
    }

    private void flush(final Receiver receiver)
    {
        if (receiver.reports.length() > HEADER)
        {
            offer(receiver, receiver.reports.buffer(), 0, receiver.reports.end());
            receiver.reports.begin(HEADER);
        }
    }

    private void offer(final Receiver receiver, final DirectBuffer buffer, final int offset, final int length)
    {
        final ClientSession session = cluster.getClientSession(receiver.sessionId);
        int triesLeft = receiver.isSlow ? 1 : OFFERS_MAX;
        while (null != session)
        {
            final long result = session.offer(buffer, offset, length);
            receiver.isSlow = result <= 0;
            if (!receiver.isSlow)
            {
                return;
            }
            if (--triesLeft <= 0 || Publication.BACK_PRESSURED != result && Publication.ADMIN_ACTION != result)
            {
                figures.egressDropped();
                return;
            }
            cluster.idleStrategy().idle();
        }
    }
}

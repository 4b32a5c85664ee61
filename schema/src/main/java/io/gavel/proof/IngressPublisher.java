package io.gavel.proof;

import io.aeron.cluster.codecs.AdminRequestEncoder;
import io.aeron.cluster.codecs.AdminRequestType;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.gavel.venue.ScramSha256;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.util.concurrent.TimeUnit;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Encodes all frames that an open session sends to the leader. Messages are gathered in an {@link Envelope} until
 * {@link #flush()}. For one thread; it never blocks.
 */
public final class IngressPublisher
{
    // An envelope fits one packet on the loopback address, and the smallest term that Aeron allows.
    private static final int ENVELOPE_BYTES_MAX = 8_000;
    // The cluster closes a session that it has not heard of for ten seconds.
    private static final long KEEP_ALIVE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long KEEP_ALIVE_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long PROOF_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long PROOF_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);

    private final ExpandableArrayBuffer frame = new ExpandableArrayBuffer(2 * ENVELOPE_BYTES_MAX);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final Ingress ingress;
    private final long sessionId;
    private final byte[] clientKey;
    private long leadershipTermId;
    private boolean isProving;
    private Envelope envelope;
    private long counter;
    private int length = Envelope.HEADER_LENGTH;
    private long dueNs;
    private long proofDeadlineNs;

    /** The way to the leader's ingress. */
    @FunctionalInterface
    public interface Ingress
    {
        /** Takes a frame, or gives false. The buffer is readable during the call only. */
        boolean offer(DirectBuffer frame, int offset, int length);
    }

    /** For a session that has just opened. */
    public IngressPublisher(
        final Ingress ingress, final long sessionId, final long leadershipTermId, final SessionKeys keys,
        final long nowNs)
    {
        this.ingress = ingress;
        this.sessionId = sessionId;
        this.leadershipTermId = leadershipTermId;
        clientKey = keys.clientKey();
        envelope = new Envelope(keys.sessionKey());
        dueNs = nowNs + KEEP_ALIVE_INTERVAL_NS;
    }

    /** Takes a message, which leaves with the next flush at the latest. False where it has to be offered again. */
    public boolean offer(final DirectBuffer message, final int offset, final int messageLength)
    {
        final int added = Integer.BYTES + messageLength;
        if (isProving || length + added + Envelope.MAC_LENGTH > ENVELOPE_BYTES_MAX && !flush())
        {
            return false;
        }
        frame.putInt(length, messageLength, LITTLE_ENDIAN);
        frame.putBytes(length + Integer.BYTES, message, offset, messageLength);
        length += added;
        return true;
    }

    /** Sends the messages that wait. False where they go on waiting. */
    public boolean flush()
    {
        return Envelope.HEADER_LENGTH == length || seal(Envelope.MESSAGES);
    }

    /** Sends the keep-alive or the proof that is due. */
    public void poll(final long nowNs)
    {
        if (nowNs - dueNs < 0)
        {
            return;
        }
        if (isProving)
        {
            dueNs = prove() ? nowNs + PROOF_INTERVAL_NS : nowNs;
        }
        else
        {
            dueNs = nowNs + (keepAlive() ? KEEP_ALIVE_INTERVAL_NS : KEEP_ALIVE_RETRY_NS);
        }
    }

    /** The new leader does not have the session's key. Drops what waits, and takes nothing until it has answered. */
    public void onNewLeader(final long newLeadershipTermId, final long nowNs)
    {
        if (newLeadershipTermId != leadershipTermId)
        {
            leadershipTermId = newLeadershipTermId;
            isProving = true;
            length = Envelope.HEADER_LENGTH;
            dueNs = nowNs;
            proofDeadlineNs = nowNs + PROOF_TIMEOUT_NS;
        }
    }

    /**
     * The leader has answered the proof.
     *
     * @param correlationId of its AdminResponse.
     */
    public void onProofAnswered(final long correlationId)
    {
        if (isProving && leadershipTermId == correlationId && null != clientKey)
        {
            isProving = false;
            envelope = new Envelope(
                ScramSha256.sessionKey(clientKey, SessionKeys.authMessage(sessionId, leadershipTermId)));
        }
    }

    /** Whether it waits for a new leader's answer. */
    public boolean isProving()
    {
        return isProving;
    }

    /** Whether a new leader has not taken the proof in time, as after a change of the password. Log on anew then. */
    public boolean isUnproved(final long nowNs)
    {
        return isProving() && nowNs - proofDeadlineNs > 0;
    }

    /** Sends what waits, and closes the session. If that is not taken, the session ends by its timeout. */
    public void close()
    {
        if (!isProving && flush())
        {
            seal(Envelope.CLOSE);
        }
    }

    private boolean keepAlive()
    {
        return flush() && seal(Envelope.MESSAGES);
    }

    private boolean prove()
    {
        if (null == clientKey)
        {
            return true;
        }
        final byte[] proof = ScramSha256.proof(clientKey, SessionKeys.authMessage(sessionId, leadershipTermId));
        final AdminRequestEncoder request = new AdminRequestEncoder().wrapAndApplyHeader(frame, 0, header)
            .leadershipTermId(leadershipTermId).clusterSessionId(sessionId).correlationId(leadershipTermId)
            .requestType(AdminRequestType.NULL_VAL).putPayload(proof, 0, proof.length);
        return ingress.offer(frame, 0, request.limit());
    }

    private boolean seal(final int templateId)
    {
        begin(templateId, Envelope.HEADER_LENGTH - MessageHeaderEncoder.ENCODED_LENGTH);
        frame.putLong(Envelope.COUNTER_OFFSET, ++counter, LITTLE_ENDIAN);
        frame.checkLimit(length + Envelope.MAC_LENGTH);
        final boolean isTaken = ingress.offer(frame, 0, envelope.seal(frame.byteArray(), length));
        length = isTaken ? Envelope.HEADER_LENGTH : length;
        return isTaken;
    }

    private void begin(final int templateId, final int blockLength)
    {
        header.wrap(frame, 0).blockLength(blockLength).templateId(templateId).schemaId(MessageHeaderEncoder.SCHEMA_ID)
            .version(MessageHeaderEncoder.SCHEMA_VERSION);
        frame.putLong(Envelope.TERM_OFFSET, leadershipTermId, LITTLE_ENDIAN);
        frame.putLong(Envelope.SESSION_OFFSET, sessionId, LITTLE_ENDIAN);
    }
}

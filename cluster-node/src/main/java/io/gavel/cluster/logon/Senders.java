package io.gavel.cluster.logon;

import io.aeron.Aeron;
import io.gavel.proof.Envelope;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * How this leader knows the sender of each session. It lives in the consensus module's thread alone, and ends with the
 * term: no key reaches the log, a snapshot or another node.
 */
final class Senders
{
    /** Stands for the image of a caller that did not come by the ingress, which a backup does not. */
    static final long NO_IMAGE = Aeron.NULL_VALUE;

    private static final int SWEEP_MIN = 64;

    private final Long2ObjectHashMap<Sender> bySession = new Long2ObjectHashMap<>();
    private final OpenSessions sessions;
    private int sweepAt = SWEEP_MIN;

    /** A session's sender, which proves each frame by its envelope. */
    static final class Sender
    {
        final int participantId;
        final long leadershipTermId;
        final Envelope envelope;
        final boolean mayOnlyAsk;
        // Of the last envelope that was opened.
        long counter;
        // Where that envelope goes on, as the log had no room for all of it; else 0.
        int resumeAt;

        Sender(final int participantId, final long leadershipTermId, final byte[] key, final boolean mayOnlyAsk)
        {
            this.participantId = participantId;
            this.leadershipTermId = leadershipTermId;
            envelope = new Envelope(key);
            this.mayOnlyAsk = mayOnlyAsk;
        }
    }

    Senders(final OpenSessions sessions)
    {
        this.sessions = sessions;
    }

    /** Null where the session has not shown itself in this term. */
    Sender get(final long sessionId, final long leadershipTermId)
    {
        final Sender sender = bySession.get(sessionId);
        return null != sender && leadershipTermId == sender.leadershipTermId ? sender : null;
    }

    void put(final long sessionId, final Sender sender)
    {
        if (bySession.size() >= sweepAt)
        {
            bySession.keySet().removeIf((id) -> sessions.participantOf(id) < 0);
            sweepAt = SWEEP_MIN + 2 * bySession.size();
        }
        bySession.put(sessionId, sender);
    }
}

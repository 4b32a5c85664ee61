package io.gavel.cluster.logon;

import io.gavel.schema.Role;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * How many sessions are open, in all and of each participant, so that the logon can tell whether there is a place for
 * one more. The service writes what the log says, the consensus module's authenticator asks; neither waits for the
 * other.
 */
public final class OpenSessions
{
    /** Places at most that are kept for those who run the venue. */
    static final int RESERVED_MAX = 8;

    private final int sessionsMax;
    private final int reserved;
    private final int perParticipantMax;
    private final long timeoutMs;
    private final Map<Integer, Integer> openByParticipant = new ConcurrentHashMap<>();
    private final Map<Long, Integer> participantBySession = new ConcurrentHashMap<>();
    // Let in, and not yet open in the log. The authenticator adds, the service takes out.
    private final Map<Long, Admission> admitted = new ConcurrentHashMap<>();
    private final AtomicLong refused = new AtomicLong();
    private volatile int open;

    private record Admission(int participantId, long timeMs)
    {
    }

    /**
     * No sessions.
     *
     * @param sessionsMax in all; a quarter of them, up to {@link #RESERVED_MAX}, are for those who run the venue.
     * @param timeoutMs   after which a session that was let in and did not open is forgotten.
     */
    public OpenSessions(final int sessionsMax, final int perParticipantMax, final long timeoutMs)
    {
        this.sessionsMax = sessionsMax;
        this.reserved = Math.min(RESERVED_MAX, sessionsMax / 4);
        this.perParticipantMax = perParticipantMax;
        this.timeoutMs = timeoutMs;
    }

    /**
     * Takes a place for a session that proved who it is. Called by the authenticator.
     *
     * @param role decides which of the kept places it may have.
     * @return false where there is no place for it.
     */
    boolean admit(final long sessionId, final int participantId, final Role role, final long nowMs)
    {
        if (admitted.containsKey(sessionId))
        {
            return true;
        }
        admitted.values().removeIf((admission) -> nowMs - admission.timeMs > timeoutMs);
        int pending = 0;
        int pendingOfParticipant = 0;
        // What opens meanwhile may be counted twice, never missed: the service counts it before it takes it out.
        for (final Admission admission : admitted.values())
        {
            pending++;
            pendingOfParticipant += admission.participantId == participantId ? 1 : 0;
        }
        final int ofParticipant = openByParticipant.getOrDefault(participantId, 0) + pendingOfParticipant;
        final int placesLeft = sessionsMax - open - pending;
        if (ofParticipant >= perParticipantMax || placesLeft <= placesKeptFrom(role))
        {
            return false;
        }
        admitted.put(sessionId, new Admission(participantId, nowMs));
        return true;
    }

    // Customers can't withdraw without a gateway and a custodian, so those may have half of the kept places.
    private int placesKeptFrom(final Role role)
    {
        return Role.OPERATOR == role || Role.RISK_OFFICER == role ? 0 :
            Role.GATEWAY == role || Role.CUSTODIAN == role ? (reserved + 1) / 2 : reserved;
    }

    /** A logon was refused, as there was no place for it. */
    void onRefused()
    {
        refused.incrementAndGet();
    }

    /** A session is open, by the log or a snapshot. Called by the service. */
    public void onOpened(final long sessionId, final int participantId)
    {
        participantBySession.put(sessionId, participantId);
        openByParticipant.merge(participantId, 1, Integer::sum);
        setOpen(open + 1);
        admitted.remove(sessionId);
    }

    /** A session is gone, by the log. Called by the service. */
    public void onClosed(final long sessionId, final int participantId)
    {
        participantBySession.remove(sessionId);
        openByParticipant.computeIfPresent(participantId, (id, count) -> count > 1 ? count - 1 : null);
        setOpen(open - 1);
    }

    /** Whose session it is; -1 where it is neither open nor let in. */
    int participantOf(final long sessionId)
    {
        // In this order, as the service opens it before it takes the admission out.
        final Admission admission = admitted.get(sessionId);
        return null != admission ? admission.participantId : participantBySession.getOrDefault(sessionId, -1);
    }

    // The service's thread is the only one that writes it.
    private void setOpen(final int count)
    {
        open = count;
    }

    /** How many may be open. */
    public int capacity()
    {
        return sessionsMax;
    }

    /** How many logons were refused though the password was right, as there was no place. */
    public long refused()
    {
        return refused.get();
    }
}

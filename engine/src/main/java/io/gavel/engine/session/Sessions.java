package io.gavel.engine.session;

import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;

/** The sessions that are open. */
public final class Sessions
{
    private static final int PLACES = 256;

    private final Long2ObjectHashMap<Session> byId = new Long2ObjectHashMap<>();
    // The newest session with the same lowest bits, or null. Ids count up, so most are found here without a hash.
    private final Session[] byLowestBits = new Session[PLACES];
    // Ascending by id: the order of a snapshot. A new session has the highest id, as a rule.
    private final List<Session> sorted = new ArrayList<>();

    /** Opens a session, whose id none has. */
    public Session open(final long sessionId, final int participantId)
    {
        final Session session = new Session(sessionId, participantId);
        int at = sorted.size();
        while (at > 0 && sorted.get(at - 1).sessionId() > sessionId)
        {
            at--;
        }
        sorted.add(at, session);
        byId.put(sessionId, session);
        byLowestBits[place(sessionId)] = session;
        return session;
    }

    /** Closes a session, and returns it; null where it was not open. */
    Session close(final long sessionId)
    {
        final Session session = byId.remove(sessionId);
        sorted.remove(session);
        if (session == byLowestBits[place(sessionId)])
        {
            byLowestBits[place(sessionId)] = null;
        }
        return session;
    }

    public Session get(final long sessionId)
    {
        final Session newest = byLowestBits[place(sessionId)];
        return null != newest && sessionId == newest.sessionId() ? newest : byId.get(sessionId);
    }

    private static int place(final long sessionId)
    {
        return (int)sessionId & PLACES - 1;
    }

    public int count()
    {
        return sorted.size();
    }

    /** An open session by its place in the order of ids, from 0. */
    public Session at(final int index)
    {
        return sorted.get(index);
    }
}

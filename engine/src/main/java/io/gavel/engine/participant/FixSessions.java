package io.gavel.engine.participant;

import io.gavel.engine.rule.Limits;
import io.gavel.venue.FixWire;

import java.util.ArrayList;
import java.util.List;

/** The FIX sessions, by ascending key. None is ever forgotten, so that its numbers go on if it is defined again. */
public final class FixSessions
{
    private final List<FixSession> rows = new ArrayList<>();
    private long contentBytes;

    public int count()
    {
        return rows.size();
    }

    public boolean isFull()
    {
        return rows.size() >= Limits.FIX_SESSIONS_MAX;
    }

    /** What the definitions and the room for the journals take. */
    public long contentBytes()
    {
        return contentBytes;
    }

    public FixSession at(final int index)
    {
        return rows.get(index);
    }

    /** The index of the first session whose key is not below this one; {@link #count()} if there is none. */
    public int indexFrom(final long key)
    {
        int low = 0;
        int high = rows.size();
        while (low < high)
        {
            final int middle = low + high >>> 1;
            if (rows.get(middle).key() < key)
            {
                low = middle + 1;
            }
            else
            {
                high = middle;
            }
        }
        return low;
    }

    /** Null where there is none. */
    public FixSession get(final long key)
    {
        final int index = indexFrom(key);
        return index < rows.size() && key == rows.get(index).key() ? rows.get(index) : null;
    }

    /** The session that was defined with this CompID, even if it is removed; else null. */
    public FixSession named(final String compId)
    {
        final FixSession session = get(FixWire.keyOf(compId));
        return null != session && compId.equals(session.compId()) ? session : null;
    }

    /** The session of a key, which is added if there is none. */
    public FixSession obtain(final long key)
    {
        FixSession session = get(key);
        if (null == session)
        {
            session = new FixSession(key);
            rows.add(indexFrom(key), session);
        }
        return session;
    }

    /** Adds or replaces a definition. No other CompID may have the same key. */
    public FixSession define(final String compId, final int participantId, final byte[] definition)
    {
        final FixSession session = obtain(FixWire.keyOf(compId));
        contentBytes -= session.definition().length + session.journal().length;
        session.define(compId, participantId, definition);
        contentBytes += session.definition().length + session.journal().length;
        return session;
    }

    public void remove(final FixSession session)
    {
        define(session.compId(), session.participantId(), FixSession.NO_BYTES);
    }
}

package io.gavel.trading.relay;

import io.gavel.venue.Sleeper;
import org.agrona.concurrent.Agent;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Moves the frames of all open sessions, both ways. It never waits for a client or for the leader. */
final class RelayAgent implements Agent
{
    final Sleeper sleeper = new Sleeper();

    private final List<RelayedSession> sessions = new CopyOnWriteArrayList<>();

    /** Takes a session over. Any thread. */
    void add(final RelayedSession session)
    {
        sessions.add(session);
        sleeper.alert();
    }

    @Override
    public int doWork()
    {
        int work = 0;
        for (final RelayedSession session : sessions)
        {
            work += session.relay();
            if (session.isOver())
            {
                sessions.remove(session);
            }
        }
        return work;
    }

    @Override
    public String roleName()
    {
        return "sdk-relay";
    }
}

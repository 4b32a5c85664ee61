package io.gavel.engine.session;

import io.gavel.engine.participant.Connection;

/** A cluster session of a participant. */
public final class Session
{
    /** Of a session that did not resume a connection. */
    public static final int NO_CONNECTION = -1;

    /** Messages that can't be decoded, after which a session is to be closed. */
    public static final int MALFORMED_MAX = 100;

    /** Resumes that a session may ask for at once. */
    public static final int RESUMES_AT_ONCE = 64;

    /** How long commands that have waited may take to arrive. */
    public static final long BACKLOG_NS = 2_000_000_000L;

    private static final long SECOND_NS = 1_000_000_000L;

    private final long sessionId;
    private final int participantId;
    private Connection connection;
    /** How many of its messages could not be decoded. */
    public int malformed;
    /** When the resumes so far would be done, at one a second: log time. */
    public long resumesDoneNs;
    /** On a shard: until this log time its commands may be ones that have waited while the client was cut off. */
    public long backlogUntilNs;

    /** Of the pass that opened it; 0 for a password. */
    public long passId;

    Session(final long sessionId, final int participantId)
    {
        this.sessionId = sessionId;
        this.participantId = participantId;
    }

    public long sessionId()
    {
        return sessionId;
    }

    public int participantId()
    {
        return participantId;
    }

    public Connection connection()
    {
        return connection;
    }

    /** The connection that the session has resumed, or {@link #NO_CONNECTION}. */
    public int connectionId()
    {
        return null == connection ? NO_CONNECTION : connection.connectionId();
    }

    /** Whether a newer session resumed the connection: true from then on. */
    public boolean isFenced()
    {
        return null != connection && sessionId != connection.ownerSessionId();
    }

    /** Whether the session owns a connection, and that connection's next command has this sequence number. */
    public boolean awaits(final long clientSeq)
    {
        return null != connection && !isFenced() && clientSeq == connection.outcomes().last() + 1;
    }

    /** Before {@link #resume}. A client that returns sends what has waited as soon as it has the answer. */
    public void expectBacklog(final boolean wasHereBefore, final long nowNs)
    {
        backlogUntilNs = wasHereBefore && (null == connection || nowNs < backlogUntilNs) ? nowNs + BACKLOG_NS : 0;
    }

    /** Never while the clock stands still, as a sandbox's may for good. */
    public boolean maySendBacklog(final long nowNs)
    {
        return nowNs < backlogUntilNs && nowNs + BACKLOG_NS != backlogUntilNs;
    }

    /** Takes a connection, whose owner it is, or was. */
    public void resume(final Connection resumed)
    {
        connection = resumed;
    }

    /**
     * Whether it may resume now, which counts then: {@link #RESUMES_AT_ONCE} times, and once a second from then on,
     * since each resume may have to send many reports again.
     */
    boolean mayResume(final long nowNs)
    {
        if (resumesDoneNs - nowNs > (RESUMES_AT_ONCE - 1) * SECOND_NS)
        {
            return false;
        }
        resumesDoneNs = Math.max(resumesDoneNs, nowNs) + SECOND_NS;
        return true;
    }

    /** One more message could not be decoded: true where there were more than {@link #MALFORMED_MAX}. */
    public boolean addMalformed()
    {
        malformed = Math.min(Integer.MAX_VALUE - 1, malformed) + 1;
        return malformed > MALFORMED_MAX;
    }
}

package io.gavel.engine.shard;

import java.util.ArrayList;
import java.util.List;

/**
 * How far each client gateway has read this shard's events. A merge waits for them, so that none lacks a numbered event
 * if the shard dies. This only decides when a question is answered, so it is no part of the state.
 */
final class Readers
{
    static final long WAIT_NS_MAX = 1_000_000_000L;
    // A reader that lacks more events is catching up.
    private static final long LAG_MAX = 32_768;
    private static final int READERS_MAX = 1_024;

    private record Reader(long sessionId, long readSeq)
    {
    }

    private final List<Reader> readers = new ArrayList<>();
    private long awaitedSeq;

    void onRead(final long sessionId, final long readSeq, final long newestSeq)
    {
        remove(sessionId);
        if (newestSeq - readSeq <= LAG_MAX && readers.size() < READERS_MAX)
        {
            readers.add(new Reader(sessionId, readSeq));
        }
    }

    /** A merge waits for an event. The reader that asks for it may have told of later ones already. */
    void onAwaited(final long sessionId, final long readSeq, final long eventSeq, final long newestSeq)
    {
        awaitedSeq = Math.max(awaitedSeq, eventSeq);
        if (readSeq > readSeqOf(sessionId))
        {
            onRead(sessionId, readSeq, newestSeq);
        }
    }

    /** Whether a reader has to speak again: a merge waits for it, or it is not counted. */
    boolean isDue(final long sessionId)
    {
        return readSeqOf(sessionId) < Math.max(1, awaitedSeq);
    }

    /** The event that a merge waits for this reader to have; else 0. */
    long dueSeq(final long sessionId)
    {
        return readSeqOf(sessionId) > 0 && isDue(sessionId) ? awaitedSeq : 0;
    }

    private long readSeqOf(final long sessionId)
    {
        for (int i = 0; i < readers.size(); i++)
        {
            if (readers.get(i).sessionId == sessionId)
            {
                return readers.get(i).readSeq;
            }
        }

        return 0;
    }

    boolean haveRead(final long eventSeq)
    {
        for (int i = 0; i < readers.size(); i++)
        {
            if (readers.get(i).readSeq < eventSeq)
            {
                return false;
            }
        }

        return true;
    }

    /** Nobody waits for those that lack an event, until they read on. */
    void removeBefore(final long eventSeq)
    {
        readers.removeIf((each) -> each.readSeq < eventSeq);
    }

    void remove(final long sessionId)
    {
        readers.removeIf((each) -> each.sessionId == sessionId);
    }
}

package io.gavel.venue;

import java.util.concurrent.ThreadLocalRandom;

/**
 * The streams of a node's media driver on which sessions over shared memory are answered. Each session has its own, so
 * that it neither reads another's reports nor holds them up. The node's own streams have lower ids.
 */
public final class IpcStreams
{
    private static final int FIRST_ID = 1 << 30;

    private IpcStreams()
    {
    }

    /** An id for a new session. It is random, as a new leader goes on using the ids of the old one's sessions. */
    public static int newId()
    {
        return FIRST_ID + ThreadLocalRandom.current().nextInt(FIRST_ID);
    }

    public static boolean isOfSession(final int streamId)
    {
        return streamId >= FIRST_ID;
    }
}

package io.gavel.cluster.storage;

import org.agrona.DirectBuffer;

/**
 * Tells from a node's recorded events which entries of its log it had executed before it was restarted. An event has
 * the time of an entry, to the nanosecond. So the first entry with the time of the last event was executed.
 */
public final class PublishedEntries implements LogConsumer
{
    private long entryTimeNs = Long.MIN_VALUE;

    private PublishedEntries()
    {
    }

    /** Whether the last event, which has this time, proves that an entry from a log position on was executed. */
    public static boolean anyFrom(final NodeFiles files, final long logPosition, final long lastEventTimeNs)
    {
        final NodeStorage storage = NodeStorage.read(files);
        if (null == storage.log() || logPosition <= storage.log().startPosition())
        {
            return false;
        }
        final PublishedEntries entries = new PublishedEntries();
        // The entry before may have the same time, and may be the last one that was executed.
        final long from = LastMessage.before(files, storage.log(), logPosition).position();
        try (RaftLog log = storage.openLog(from, Long.MAX_VALUE, FaultException::raise))
        {
            while (log.next(entries))
            {
                if (entries.entryTimeNs >= lastEventTimeNs)
                {
                    return entries.entryTimeNs == lastEventTimeNs && log.position() > logPosition;
                }
            }
        }
        return false;
    }

    @Override
    public void onSessionOpened(final long position, final long sessionId, final byte[] principal, final long timeNs)
    {
        entryTimeNs = timeNs;
    }

    @Override
    public void onSessionClosed(final long position, final long sessionId, final String reason, final long timeNs)
    {
        entryTimeNs = timeNs;
    }

    @Override
    public void onMessage(final long position, final long sessionId, final long timeNs, final DirectBuffer buffer,
        final int offset, final int length)
    {
        entryTimeNs = timeNs;
    }

    @Override
    public void onTimer(final long position, final long timerId, final long timeNs)
    {
        entryTimeNs = timeNs;
    }

    @Override
    public void onNewLeadershipTerm(
        final long position, final long termId, final int leaderNodeId, final int appVersion, final long timeNs)
    {
        entryTimeNs = timeNs;
    }
}

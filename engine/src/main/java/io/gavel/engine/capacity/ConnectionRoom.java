package io.gavel.engine.capacity;

import io.gavel.engine.Venue;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.Participant;
import io.gavel.venue.Feature;

/** Counts the room of connections, and takes it back from those that nobody uses any more. */
public final class ConnectionRoom
{
    private static final long IDLE_NS = 7 * 86_400_000_000_000L;
    // Below this part of their share, all connections keep their reports.
    private static final int SHARE_DIVISOR = 4;

    private ConnectionRoom()
    {
    }

    static long bytes(final Participant participant)
    {
        long bytes = 0;
        for (final Connection each : participant.connections())
        {
            bytes += null == each ? 0 : each.isNarrow() ? Table.NARROW_CONNECTION_BYTES : Table.CONNECTION_BYTES;
        }
        return bytes;
    }

    /** Narrows the connections without a session, an open order or a recent report. The caller counts again. */
    public static void narrowIdle(final Venue venue)
    {
        final Capacity capacity = venue.capacity();
        if (!venue.behaviour().has(Feature.RECLAIMED_ROOM) || 0 == capacity.bytes() ||
            capacity.connectionBytes() < capacity.shareBytes(Table.CONNECTIONS) / SHARE_DIVISOR)
        {
            return;
        }
        for (final Participant participant : venue.participants().active())
        {
            final boolean awaitsReports = participant.mayHaveEntered() && !participant.isDisabled();
            for (final Connection each : participant.connections())
            {
                if (null != each && !awaitsReports && Connection.NO_SESSION == each.ownerSessionId() &&
                    !each.reports().hasOneSince(venue.timeNs() - IDLE_NS))
                {
                    each.narrow(true);
                }
            }
        }
    }
}

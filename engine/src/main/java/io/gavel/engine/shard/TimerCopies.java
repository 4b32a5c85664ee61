package io.gavel.engine.shard;

import io.gavel.engine.Venue;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.ConnectionTimer;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.session.Connections;
import io.gavel.schema.TakeOverTimersEncoder;
import io.gavel.venue.Feature;

import java.util.ArrayList;
import java.util.List;

/**
 * Gives a shard the connection timers of shard 0, right before its first asset. The filling would be too early, as
 * clients go on changing their timers without the new shard until they know that it is filled.
 */
final class TimerCopies
{
    // So that a copy fits a page.
    private static final int ROWS_MAX = 128;

    private record Row(int participantId, int connectionId, ConnectionTimer timer, boolean isDeadMan)
    {
    }

    private TimerCopies()
    {
    }

    /** The copies that shard 0 must log before it gives an asset to a shard. */
    static List<byte[]> before(final Venue venue, final int targetId)
    {
        final boolean isDue = venue.behaviour().has(Feature.WHOLE_FILLS) && venue.shards().isOther(targetId) &&
            0 == venue.assets().ids().all((id) -> targetId == venue.shards().homeOf(id)).length;
        final List<Row> rows = isDue ? rows(venue) : List.of();
        final List<byte[]> copies = new ArrayList<>();
        for (int from = 0; from < rows.size(); from += ROWS_MAX)
        {
            copies.add(encode(targetId, rows.subList(from, Math.min(rows.size(), from + ROWS_MAX))));
        }

        return copies;
    }

    private static List<Row> rows(final Venue venue)
    {
        final List<Row> rows = new ArrayList<>();
        for (final Participant participant : venue.participants().active())
        {
            final int id = participant.participantId();
            rows.add(new Row(id, Connections.EVERY_CONNECTION, participant.deadMansTimer(), true));
            for (final Connection connection : participant.connections())
            {
                if (null != connection)
                {
                    rows.add(new Row(id, connection.connectionId(), connection.deadMansTimer(), true));
                    rows.add(new Row(id, connection.connectionId(), connection.disconnectTimer(), false));
                }
            }
        }
        rows.removeIf((each) -> 0 == (each.isDeadMan ? each.timer.deadlineNs : each.timer.durationNs));

        return rows;
    }

    private static byte[] encode(final int targetId, final List<Row> rows)
    {
        final TakeOverTimersEncoder command = Commands.begin(new TakeOverTimersEncoder()).shardId(targetId);
        final TakeOverTimersEncoder.TimersEncoder timers = command.timersCount(rows.size());
        rows.forEach((each) -> timers.next().participantId(each.participantId).connectionId(each.connectionId)
            .durationNs(each.timer.durationNs).deadlineNs(each.isDeadMan ? each.timer.deadlineNs : 0));

        return Commands.bytes(command);
    }
}

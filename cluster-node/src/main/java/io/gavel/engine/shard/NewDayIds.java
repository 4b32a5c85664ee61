package io.gavel.engine.shard;

import io.gavel.engine.ClOrdId;
import io.gavel.engine.Venue;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.ReportWindow;
import io.gavel.engine.participant.UsedIds;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.MessageHeaderDecoder;

import java.util.ArrayList;
import java.util.List;

/** The client order ids that were used here after shard 0 closed the day. The copy must not free them for a retry. */
public final class NewDayIds
{
    private static final int IDS_MAX = 65_536;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExecutionReportDecoder report = new ExecutionReportDecoder();
    private final ClOrdId clOrdId = new ClOrdId();
    private final List<Use> uses = new ArrayList<>();
    private final Venue venue;
    private final long closedNs;

    private record Use(UsedIds ids, long key)
    {
    }

    public NewDayIds(final Venue venue, final long closedNs)
    {
        this.venue = venue;
        this.closedNs = closedNs;
    }

    /** Finds them in the reports that connections keep. False if there are too many for that. */
    public boolean find()
    {
        for (int index = 0; index < venue.participants().count(); index++)
        {
            for (final Connection connection : venue.participants().at(index).connections())
            {
                if (null != connection && !findIn(connection.reports()) || uses.size() > IDS_MAX)
                {
                    return false;
                }
            }
        }

        return true;
    }

    public void useAgain()
    {
        for (final Use each : uses)
        {
            if (!each.ids.contains(each.key))
            {
                each.ids.add(each.key, 0);
            }
        }
        if (!uses.isEmpty())
        {
            venue.capacity().recount(venue);
        }
    }

    private boolean findIn(final ReportWindow reports)
    {
        for (long seq = reports.last(); seq >= reports.first(); seq--)
        {
            // All kinds of reports begin with the same fields.
            header.wrap(reports.buffer(), reports.offset(seq));
            report.wrap(
                reports.buffer(), header.offset() + header.encodedLength(), header.blockLength(), header.version());
            if (isOfOldDay())
            {
                return true;
            }
            if (ExecutionReportDecoder.TEMPLATE_ID == header.templateId() &&
                (ExecType.NEW == report.execType() || ExecType.REPLACED == report.execType()))
            {
                final Participant owner = venue.participants().get(report.participantId());
                clOrdId.read(reports.buffer(), report.limit(), owner.hashSalt());
                uses.add(new Use(owner.usedIds(), clOrdId.key(owner.hashSalt())));
            }
        }

        return 1 == reports.first();
    }

    // Clocks differ. But a client of all shards counts the day's orders first, and what precedes that is surely old.
    private boolean isOfOldDay()
    {
        final boolean isCounted = report.eventSeq() <= venue.shards().dayCountedSeq;

        return report.timeNs() <= closedNs - (isCounted ? 0 : Controls.CLOCK_MARGIN_NS);
    }
}

package io.gavel.chaos.check;

import io.gavel.chaos.load.FixJournal;
import io.gavel.chaos.load.MemberJournal;
import io.gavel.chaos.load.MemberJournal.Change;
import io.gavel.chaos.load.MemberJournal.Request;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecutionReportDecoder;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** What has happened to each participant's orders, by the venue's events alone. */
public final class VenueOrders
{
    private final Map<Integer, List<Event>> byParticipant = new HashMap<>();

    /** A change, and why it took quantity out. */
    public record Event(Change change, CancelReason cancelReason)
    {
        public boolean isForDisconnect()
        {
            return CancelReason.DEAD_MAN == cancelReason || CancelReason.DISCONNECTED == cancelReason;
        }
    }

    /** Takes the events in their order. */
    public void onReport(final ExecutionReportDecoder report)
    {
        if (FixJournal.Report.of(report).changesOrder())
        {
            add(report.participantId(), new Event(Change.of(report), report.cancelReason()));
        }
    }

    void add(final int participantId, final Event event)
    {
        byParticipant.computeIfAbsent(participantId, id -> new ArrayList<>()).add(event);
    }

    /** What a session has to hear of: its own orders, or as a drop copy all those of its firm. */
    public List<Event> owedTo(final MemberJournal session)
    {
        final Set<String> sent = session.requests().stream().map(Request::clOrdId).collect(Collectors.toSet());

        return byParticipant.getOrDefault(session.participantId(), List.of()).stream()
            .filter(event -> session.isDropCopy() || sent.contains(event.change.clOrdId())).toList();
    }
}

package io.gavel.engine.session;

import io.gavel.engine.Venue;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.event.ReportEncoder;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.FixSession;
import io.gavel.engine.participant.FixSessions;
import io.gavel.engine.participant.Participant;
import io.gavel.schema.FenceFixSessionDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.SaveFixSessionDecoder;
import io.gavel.schema.TakeFixSessionDecoder;
import io.gavel.venue.FixWire;

import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.RejectReason.NOT_PERMITTED;
import static io.gavel.schema.RejectReason.SESSION_FENCED;

/**
 * Lets one logon at a time act for a FIX session. Each logon at a gateway takes the session, and gets a higher number
 * as its <i>owner</i>. From then on, nothing of an earlier owner is executed or saved.
 */
public final class FixOwners
{
    private final Venue venue;
    private final EventEncoder events;
    private final ReportEncoder reports;
    private final FixSessions sessions;
    private final TakeFixSessionDecoder take = new TakeFixSessionDecoder();
    private final SaveFixSessionDecoder save = new SaveFixSessionDecoder();
    private final FenceFixSessionDecoder fence = new FenceFixSessionDecoder();

    public FixOwners(final Venue venue, final EventEncoder events, final ReportEncoder reports)
    {
        this.venue = venue;
        this.events = events;
        this.reports = reports;
        sessions = venue.participants().fixSessions();
    }

    /** Says why a sender may not act as this owner of a session, or else notes the owner. */
    public RejectReason admit(final Participant sender, final long key, final long owner)
    {
        if (Role.GATEWAY != sender.role())
        {
            return NOT_PERMITTED;
        }
        final FixSession session = sessions.get(key);
        if (null == session)
        {
            return addOwner(key, owner);
        }
        if (owner < session.owner)
        {
            return SESSION_FENCED;
        }
        session.owner = owner;
        return NONE;
    }

    // A cancel may bring the first owner, so a lack of memory does not refuse it.
    private RejectReason addOwner(final long key, final long owner)
    {
        if (sessions.isFull())
        {
            return RejectReason.TOO_MANY;
        }
        sessions.obtain(key).owner = owner;
        // Commands on orders measure the tables only as often as their own rows demand.
        venue.capacity().beginInput(venue);
        return NONE;
    }

    /** Emits CommandReport and FixSessionChanged. Owners follow the log's time, so they also rise over a restore. */
    public void onTake(
        final InboundMessage command, final Participant sender, final Connection connection, final Answer answer)
    {
        final FixSession session = sessions.get(command.decode(take).sessionKey());
        final RejectReason reason = checkOwner(sender, session, take.formerOwner());
        if (NONE != reason)
        {
            answer(command, connection, answer, 0, reason);
            return;
        }
        session.owner = Math.max(venue.timeNs(), session.owner + 1);
        answer(command, connection, answer, session.owner, NONE);
        events.fixSessionChanged(session.participantId(), session);
    }

    /** Emits CommandReport. */
    public void onSave(
        final InboundMessage command, final Participant sender, final Connection connection, final Answer answer)
    {
        final FixSession session = sessions.get(command.decode(save).sessionKey());
        final RejectReason reason = save.journalLength() > FixWire.JOURNAL_BYTES_MAX ?
            RejectReason.MALFORMED_COMMAND : checkOwner(sender, session, save.owner());
        answer(command, connection, answer, 0, reason);
        if (NONE == reason)
        {
            final int journalAt = save.limit() + SaveFixSessionDecoder.journalHeaderLength();
            session.save(save.buffer(), journalAt, save.journalLength());
        }
    }

    /** Emits CommandReport. */
    public void onFence(
        final InboundMessage command, final Participant sender, final Connection connection, final Answer answer)
    {
        command.decode(fence);
        answer(command, connection, answer, 0, admit(sender, fence.sessionKey(), fence.owner()));
    }

    private static RejectReason checkOwner(final Participant sender, final FixSession session, final long owner)
    {
        if (Role.GATEWAY != sender.role())
        {
            return NOT_PERMITTED;
        }
        return null != session && session.isNamed() && owner == session.owner ? NONE : SESSION_FENCED;
    }

    private void answer(
        final InboundMessage command, final Connection connection, final Answer answer, final long resultId,
        final RejectReason reason)
    {
        answer.set(resultId, venue.eventSeq() + 1, reason);
        reports.command(
            connection, connection.participantId(), command.clientSeq(), command.templateId(), resultId, reason);
    }
}

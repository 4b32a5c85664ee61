package io.gavel.engine.session;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.Venue;
import io.gavel.engine.capacity.Admission;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.event.ReportEncoder;
import io.gavel.engine.id.Lineage;
import io.gavel.engine.order.ExpiryQueue;
import io.gavel.engine.order.MassCancel;
import io.gavel.engine.order.MassCancels;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.ConnectionTimer;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.Participants;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.timer.Timers;
import io.gavel.schema.*;
import io.gavel.schema.Role;

import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Which session owns a connection, and what becomes of its orders when none does. A session owns it by Resume: the
 * newest wins, and the older one is fenced off.
 *
 * <p>Cancel on disconnect and the dead man's timer: a connection whose session is gone for longer than its grace, or
 * that did not renew its timer in time, has the orders that it entered cancelled. A new leadership term gives each that
 * runs its full time again, so that neither a failover nor a restart of all nodes cancels the market.
 * A trader has one more dead man's timer, for all his orders, which gateways set for him.
 */
public final class Connections implements ExpiryQueue.Terms
{
    /** Shortest grace of cancel on disconnect: longer than a failover. */
    public static final long GRACE_MIN_NS = 5_000_000_000L;

    /** Shortest dead man's timer. */
    public static final long TIMEOUT_MIN_NS = 1_000_000_000L;

    /** Longest of either. */
    public static final long DURATION_MAX_NS = 3_600_000_000_000L;

    /** Timers that one slice handles. */
    public static final int TIMEOUTS_PER_SLICE = 16;

    /** In place of a connection's id, for a trader's own timer. */
    public static final int EVERY_CONNECTION = -1;

    private static final int FIRST_TRADER_TIMER = 2 * Limits.CUSTOMERS_MAX * Limits.CONNECTIONS_PER_PARTICIPANT_MAX;

    private final Venue venue;
    private final EngineOutput output;
    private final SessionReplies replies;
    private final ReportEncoder reports;
    private final EventEncoder events;
    private final MassCancels massCancels;
    private final ResumeDecoder resume = new ResumeDecoder();
    // Connection handle by two, one more for the dead man's timer; those of traders follow, by their indexes.
    private final ExpiryQueue running = new ExpiryQueue(this);

    public Connections(
        final Venue venue, final EngineOutput output, final SessionReplies replies, final ReportEncoder reports,
        final EventEncoder events, final MassCancels massCancels)
    {
        this.venue = venue;
        this.output = output;
        this.replies = replies;
        this.reports = reports;
        this.events = events;
        this.massCancels = massCancels;
    }

    /**
     * Hands a connection over to a session. Sends the reports that it missed, ResumeAck, and SessionFenced to the
     * older session; or ResumeAck with the reason why not.
     */
    public void onResume(final InboundMessage frame, final long sessionId)
    {
        final long correlationId = frame.firstField();
        if (RejectReason.NONE != frame.reason())
        {
            replies.resumeAck(sessionId, correlationId, -1, -1, null, frame.reason());
            return;
        }
        final int connectionId = frame.decode(resume).connectionId();
        final Session session = venue.sessions().get(sessionId);
        final int participantId = null == session ? -1 : session.participantId();
        final Participant participant = venue.participants().get(participantId);
        final RejectReason reason = checkResume(session, participant, connectionId);
        if (RejectReason.NONE != reason)
        {
            replies.resumeAck(sessionId, correlationId, participantId, connectionId, null, reason);
            return;
        }
        final Connection connection = obtain(participant, connectionId);
        final Lineage lineage = venue.lineage();
        final boolean isSameVenue = resume.venueId() == lineage.venueId();
        if (resume.venueId() > 0 && (!isSameVenue || resume.epoch() != lineage.epoch()))
        {
            // The client's numbers may name other reports here. It goes back first, and gets none until then.
            replies.notResumed(sessionId, correlationId, connection, !isSameVenue ? 0 :
                Math.min(venue.eventSeq(), lineage.events().keptSeq(resume.epoch(), resume.epochAfterSeq())));
            return;
        }
        // Without room it stays narrow, as who has had a connection must be able to come back for his money.
        if (connection.isNarrow() && new Admission(venue).hasRoomForConnection(participant))
        {
            connection.narrow(false);
            venue.capacity().onConnectionWidened();
        }
        final long olderSessionId = connection.ownerSessionId();
        connection.owner().set(sessionId);
        venue.otherClusters().onResume(session, connection, resume, isSameVenue);
        session.resume(connection);
        run(id(connection, false), 0);
        if (Connection.NO_SESSION != olderSessionId && sessionId != olderSessionId)
        {
            replies.fenced(olderSessionId, connectionId);
        }
        final long last = connection.reports().last();
        final long first = connection.reports().first();
        final long received = resume.lastReportSeq();
        for (long seq = received < first ? first : received + 1; seq <= last && seq > 0; seq++)
        {
            output.onSessionMessage(sessionId, connection.reports().buffer(), connection.reports().offset(seq),
                connection.reports().length(seq));
        }
        replies.resumeAck(sessionId, correlationId, participantId, connectionId, connection, reason);
    }

    private RejectReason checkResume(final Session session, final Participant participant, final int connectionId)
    {
        if (null == participant)
        {
            return RejectReason.UNKNOWN_PARTICIPANT;
        }
        if (session.isFenced())
        {
            return RejectReason.SESSION_FENCED;
        }
        final boolean hasAnotherConnection =
            Session.NO_CONNECTION != session.connectionId() && connectionId != session.connectionId();
        if (connectionId < 0 || connectionId >= Limits.CONNECTIONS_PER_PARTICIPANT_MAX || hasAnotherConnection)
        {
            return RejectReason.INVALID_CONNECTION;
        }
        if (!hasRoomFor(participant, connectionId))
        {
            return RejectReason.TOO_MANY;
        }
        if (awaitsCatchUp(session, participant.role()) || !session.mayResume(venue.timeNs()))
        {
            return RejectReason.RATE_EXCEEDED;
        }
        return RejectReason.NONE;
    }

    private boolean hasRoomFor(final Participant participant, final int connectionId)
    {
        return null != participant.connection(connectionId) || new Admission(venue).hasRoomForConnection(participant);
    }

    private Connection obtain(final Participant participant, final int connectionId)
    {
        if (null == participant.connection(connectionId))
        {
            venue.capacity().onConnectionMade();
        }

        return participant.obtainConnection(connectionId);
    }

    // Every SDK then asks again after a second. So its orders wait as in an election, and are not refused.
    private boolean awaitsCatchUp(final Session session, final Role role)
    {
        return (Role.TRADER == role || Role.GATEWAY == role) && venue.otherClusters().delaysResume(session, resume);
    }

    /** A session is gone: its connection has no owner until the next Resume. */
    public void onSessionClosed(final long sessionId)
    {
        final Session session = venue.sessions().close(sessionId);
        if (null != session && venue.participants().staff().isEmergency(session.participantId()))
        {
            venue.participants().staff().emergencyNs = venue.timeNs();
        }
        if (null != session && null != session.connection() && !session.isFenced())
        {
            final Connection connection = session.connection();
            connection.owner().set(Connection.NO_SESSION);
            final long graceNs = connection.disconnectTimer().durationNs;
            run(id(connection, false), graceNs <= 0 ? 0 : venue.timeNs() + graceNs);
        }
    }

    /**
     * Ends sessions: nothing more of them is executed, and the cluster is asked to close them.
     *
     * @param isEnded        by a session's participant.
     * @param answeredId     a session that still waits for its answer. The cluster closes it at its next message.
     * @param isAnsweredKept whether that session goes on.
     */
    public void endSessions(final IntPredicate isEnded, final long answeredId, final boolean isAnsweredKept)
    {
        end((session) -> isEnded.test(session.participantId()), answeredId, isAnsweredKept);
    }

    /** Ends the sessions whose pass has ended, or whose password is no longer enough. */
    public void endUnadmitted(final long answeredId)
    {
        final Participants all = venue.participants();
        end((session) -> !all.staff().admits(all.get(session.participantId()), session.passId), answeredId, false);
    }

    private void end(final Predicate<Session> isEnded, final long answeredId, final boolean isAnsweredKept)
    {
        for (int i = venue.sessions().count() - 1; i >= 0; i--)
        {
            final Session session = venue.sessions().at(i);
            final boolean isAnswered = answeredId == session.sessionId();
            if (isEnded.test(session) && !(isAnswered && isAnsweredKept))
            {
                onSessionClosed(session.sessionId());
                if (!isAnswered)
                {
                    output.onSessionRefused(session.sessionId());
                }
            }
        }
    }

    /** Sets cancel on disconnect. Emits CommandReport and ConnectionTimerSet. */
    public void onSetCancelOnDisconnect(
        final SetCancelOnDisconnectDecoder command, final Connection connection, final Answer answer)
    {
        final long graceNs = command.graceNs();
        if (answer(connection, connection.participantId(), command.clientSeq(),
            SetCancelOnDisconnectDecoder.TEMPLATE_ID, 0, check(graceNs, GRACE_MIN_NS), answer))
        {
            // The session that asks is there: nothing runs.
            connection.disconnectTimer().durationNs = orCleared(graceNs);
            events.connectionTimerSet(connection.participantId(), connection.connectionId(), graceNs, false);
        }
    }

    /** Sets or renews the dead man's timer. Emits CommandReport, and ConnectionTimerSet where it is another one. */
    public void onSetDeadMansTimer(
        final SetDeadMansTimerDecoder command, final int participantId, final Connection connection,
        final Answer answer)
    {
        final long timeoutNs = command.timeoutNs();
        final long deadlineNs = 0 == timeoutNs ? 0 : venue.timeNs() + timeoutNs;
        if (answer(connection, participantId, command.clientSeq(), SetDeadMansTimerDecoder.TEMPLATE_ID, deadlineNs,
            check(timeoutNs, TIMEOUT_MIN_NS), answer))
        {
            final boolean isOfTrader = participantId != connection.participantId();
            final int id = isOfTrader ? traderTimerId(participantId) : id(connection, true);
            final boolean isOther = timeoutNs != Math.max(0, timer(id).durationNs);
            timer(id).durationNs = orCleared(timeoutNs);
            run(id, deadlineNs);
            if (isOther)
            {
                events.connectionTimerSet(
                    participantId, isOfTrader ? EVERY_CONNECTION : connection.connectionId(), timeoutNs, true);
            }
        }
    }

    private long orCleared(final long durationNs)
    {
        return 0 == durationNs ? venue.otherClusters().turnedOffDurationNs() : durationNs;
    }

    /** Takes the timers of shard 0 that no client has set here, and emits ConnectionTimerSet. It is safe to repeat. */
    public RejectReason takeOver(final TakeOverTimersDecoder command)
    {
        final TakeOverTimersDecoder.TimersDecoder rows = command.timers();
        RejectReason reason = RejectReason.NONE;
        while (RejectReason.NONE == reason && rows.hasNext())
        {
            reason = takeOver(rows.next());
        }

        return reason;
    }

    private RejectReason takeOver(final TakeOverTimersDecoder.TimersDecoder row)
    {
        final Participant owner = venue.participants().get(row.participantId());
        final int connectionId = row.connectionId();
        final boolean isOfTrader = EVERY_CONNECTION == connectionId;
        final boolean isDeadMan = 0 != row.deadlineNs();
        final boolean isConnection =
            connectionId >= EVERY_CONNECTION && connectionId < Limits.CONNECTIONS_PER_PARTICIPANT_MAX;
        final boolean isDuration = row.durationNs() >= TIMEOUT_MIN_NS && row.durationNs() <= DURATION_MAX_NS;
        if (null == owner || !isConnection || !isDuration)
        {
            return RejectReason.MALFORMED_COMMAND;
        }
        if (!isOfTrader && !hasRoomFor(owner, connectionId))
        {
            return RejectReason.TOO_MANY;
        }
        final int id = isOfTrader ? traderTimerId(row.participantId()) : id(obtain(owner, connectionId), isDeadMan);
        if (0 == timer(id).durationNs)
        {
            timer(id).durationNs = row.durationNs();
            run(id, row.deadlineNs() > venue.timeNs() ? row.deadlineNs() : 0);
            events.flushIfHalfFull();
            events.connectionTimerSet(row.participantId(), connectionId, row.durationNs(), isDeadMan);
        }

        return RejectReason.NONE;
    }

    private static RejectReason check(final long durationNs, final long leastNs)
    {
        return 0 == durationNs || durationNs >= leastNs && durationNs <= DURATION_MAX_NS ?
            RejectReason.NONE : RejectReason.INVALID_TIMEOUT;
    }

    private boolean answer(
        final Connection connection, final int participantId, final long clientSeq, final int templateId,
        final long resultId, final RejectReason reason, final Answer answer)
    {
        final boolean isDone = RejectReason.NONE == reason;
        answer.set(isDone ? resultId : 0, venue.eventSeq() + 1, reason);
        reports.command(connection, participantId, clientSeq, templateId, answer.resultId, reason);
        return isDone;
    }

    /** Nobody could resume or renew while there was no leader, so each timer that runs has its full time again. */
    public void onNewLeadershipTerm()
    {
        for (final Participant participant : venue.participants().active())
        {
            for (final Connection connection : participant.connections())
            {
                if (null != connection)
                {
                    restart(id(connection, false));
                    restart(id(connection, true));
                }
            }
        }
        venue.participants().active().forEach((participant) -> restart(FIRST_TRADER_TIMER + participant.index()));
    }

    private void restart(final int id)
    {
        if (0 != timer(id).deadlineNs)
        {
            run(id, venue.timeNs() + timer(id).durationNs + venue.otherClusters().timerGraceNs());
        }
    }

    /** Timers are over. Emits ConnectionTimedOut for each, and the reports and OrderDeleted of the orders. */
    public void onTimer()
    {
        for (int left = TIMEOUTS_PER_SLICE; left > 0 && running.firstExpireTimeNs() <= venue.timeNs(); left--)
        {
            final int id = running.first();
            final boolean isOfTrader = id >= FIRST_TRADER_TIMER;
            final boolean isDeadMan = isOfTrader || 0 != (id & 1);
            final int index = isOfTrader ? id - FIRST_TRADER_TIMER : Connection.participantIndex(id / 2);
            final int participantId = venue.participants().ids().id(index);
            // The dead man's timer runs again once it is renewed.
            run(id, 0);
            events.begin(new ConnectionTimedOutEncoder()).participantId(participantId)
                .connectionId(isOfTrader ? EVERY_CONNECTION : Connection.connectionId(id / 2))
                .deadMan((short)(isDeadMan ? 1 : 0));
            final MassCancel orders = new MassCancel()
                .participant(isOfTrader ? participantId : MassCancel.ANY)
                .connection(isOfTrader ? MassCancel.ANY : id / 2)
                .because(ExecType.CANCELED, isDeadMan ? CancelReason.DEAD_MAN : CancelReason.DISCONNECTED);
            massCancels.remember(orders);
            if (venue.participants().get(participantId).mayHaveEntered())
            {
                massCancels.beginOrExtend(orders);
            }
        }
        wantTimer(venue.timeNs() + Timers.SLICE_PAUSE_NS);
    }

    /** Puts a timer that runs among those that do, as a snapshot has it: the dead man's, or cancel on disconnect. */
    public void restore(final Connection connection, final boolean isDeadMan)
    {
        running.add(id(connection, isDeadMan));
    }

    /** Puts the dead man's timer of a trader back as a snapshot has it. */
    public void restore(final SnapshotTraderTimerDecoder from)
    {
        final ConnectionTimer timer = timer(traderTimerId(from.participantId()));
        timer.durationNs = from.deadManNs();
        timer.deadlineNs = from.deadManEndNs();
        if (0 != timer.deadlineNs)
        {
            running.add(traderTimerId(from.participantId()));
        }
    }

    private void run(final int id, final long deadlineNs)
    {
        if (0 != timer(id).deadlineNs)
        {
            running.remove(id);
        }
        timer(id).deadlineNs = deadlineNs;
        if (0 != deadlineNs)
        {
            running.add(id);
            wantTimer(0);
        }
    }

    private void wantTimer(final long earliestNs)
    {
        if (running.size() > 0)
        {
            venue.timers().want(Timers.CONNECTIONS, Math.max(running.firstExpireTimeNs(), earliestNs), output);
        }
    }

    private static int id(final Connection connection, final boolean isDeadMan)
    {
        return connection.handle() * 2 + (isDeadMan ? 1 : 0);
    }

    private int traderTimerId(final int participantId)
    {
        return FIRST_TRADER_TIMER + venue.participants().get(participantId).activate().index();
    }

    private ConnectionTimer timer(final int id)
    {
        if (id >= FIRST_TRADER_TIMER)
        {
            return venue.participants().at(id - FIRST_TRADER_TIMER).deadMansTimer();
        }
        final Connection connection = venue.participants().connection(id / 2);
        return 0 == (id & 1) ? connection.disconnectTimer() : connection.deadMansTimer();
    }

    @Override
    public long expireTimeNs(final int id)
    {
        return timer(id).deadlineNs;
    }

    @Override
    public long entrySeq(final int id)
    {
        return id;
    }

    @Override
    public int heapPosition(final int id)
    {
        return timer(id).position;
    }

    @Override
    public void heapPosition(final int id, final int position)
    {
        timer(id).position = position;
    }
}

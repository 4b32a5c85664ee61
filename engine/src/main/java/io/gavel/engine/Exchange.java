package io.gavel.engine;

import io.gavel.engine.account.Debtors;
import io.gavel.engine.admin.AdminAdapter;
import io.gavel.engine.admin.Permissions;
import io.gavel.engine.admin.ShardAdapter;
import io.gavel.engine.calendar.DayRoll;
import io.gavel.engine.capacity.NodeNotice;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.event.Indicatives;
import io.gavel.engine.event.ReportEncoder;
import io.gavel.engine.event.WorthWarnings;
import io.gavel.engine.id.Lineage;
import io.gavel.engine.id.Restores;
import io.gavel.engine.market.Calendars;
import io.gavel.engine.market.Phases;
import io.gavel.engine.order.Trading;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.engine.query.Queries;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.session.Answer;
import io.gavel.engine.session.CommandBatch;
import io.gavel.engine.session.Connections;
import io.gavel.engine.session.FixOwners;
import io.gavel.engine.session.InboundMessage;
import io.gavel.engine.session.Session;
import io.gavel.engine.session.SessionReplies;
import io.gavel.engine.session.Throttling;
import io.gavel.engine.shard.Absence;
import io.gavel.engine.snapshot.FrozenSnapshot;
import io.gavel.engine.snapshot.PublicHashes;
import io.gavel.engine.snapshot.SnapshotLoader;
import io.gavel.engine.snapshot.SnapshotOutput;
import io.gavel.engine.snapshot.SnapshotWriter;
import io.gavel.engine.timer.Timers;
import io.gavel.schema.*;
import io.gavel.venue.Feature;
import io.gavel.venue.Roles;
import org.agrona.DirectBuffer;

/**
 * The deterministic state machine: everything that the venue knows, changed only by the calls below, which a replicated
 * log makes in the same order on every node. Times are the log's; buffers are readable during the call.
 */
public final class Exchange
{
    private final Venue venue;
    private final InboundMessage frame = new InboundMessage();
    private final CommandBatch batch = new CommandBatch();
    private final Answer answer = new Answer();
    private final EngineOutput output;
    private final EventEncoder events;
    private final ReportEncoder reports;
    private final SessionReplies replies;
    private final Throttling throttling;
    private final Trading trading;
    private final Phases phases;
    private final Calendars calendars;
    private final Connections connections;
    private final FixOwners fixOwners;
    private final AdminAdapter admin;
    private final Queries queries;
    private final ShardAdapter shards;
    private final Debtors debtors;
    private final Absence absence;
    private final WorthWarnings worthWarnings;
    private final SnapshotWriter snapshotWriter;
    private final SnapshotLoader snapshotLoader;

    // By template id.
    private final TradingCommand[] tradingCommands = new TradingCommand[FenceFixSessionDecoder.TEMPLATE_ID + 1];
    private final MassCancelRequestDecoder massCancel = new MassCancelRequestDecoder();
    private final SetCancelOnDisconnectDecoder cancelOnDisconnect = new SetCancelOnDisconnectDecoder();
    private final SetDeadMansTimerDecoder deadMansTimer = new SetDeadMansTimerDecoder();

    /**
     * Each command of a trader, with its handler. This is not a switch, because a call through a table makes the JIT
     * compile each handler by itself. Together in one method they would exceed how much it inlines. It is not a table
     * of lambdas, because a call through a class costs less than one through an interface.
     */
    private enum TradingCommand
    {
        NEW_ORDER(NewOrderSingleDecoder.TEMPLATE_ID)
        {
            @Override
            void execute(final Exchange of, final Participant owner, final Connection connection)
            {
                of.trading.orderEntry.onNewOrderSingle(of.frame, owner, connection, of.answer);
            }
        },
        CANCEL(OrderCancelRequestDecoder.TEMPLATE_ID)
        {
            @Override
            void execute(final Exchange of, final Participant owner, final Connection connection)
            {
                of.trading.cancels.onCancel(of.frame, owner, connection, of.answer);
            }
        },
        REPLACE(OrderCancelReplaceRequestDecoder.TEMPLATE_ID)
        {
            @Override
            void execute(final Exchange of, final Participant owner, final Connection connection)
            {
                of.trading.replaces.onReplace(of.frame, owner, connection, of.answer);
            }
        },
        MASS_CANCEL(MassCancelRequestDecoder.TEMPLATE_ID)
        {
            @Override
            void execute(final Exchange of, final Participant owner, final Connection connection)
            {
                of.trading.cancels.onMassCancel(
                    of.frame.decode(of.massCancel), owner.participantId(), connection, of.answer);
            }
        },
        CANCEL_ON_DISCONNECT(SetCancelOnDisconnectDecoder.TEMPLATE_ID)
        {
            @Override
            void execute(final Exchange of, final Participant owner, final Connection connection)
            {
                of.connections.onSetCancelOnDisconnect(of.frame.decode(of.cancelOnDisconnect), connection, of.answer);
            }
        },
        DEAD_MANS_TIMER(SetDeadMansTimerDecoder.TEMPLATE_ID)
        {
            @Override
            void execute(final Exchange of, final Participant owner, final Connection connection)
            {
                of.connections.onSetDeadMansTimer(
                    of.frame.decode(of.deadMansTimer), owner.participantId(), connection, of.answer);
            }
        },
        RECORD_REFUSAL(RecordRefusalDecoder.TEMPLATE_ID)
        {
            @Override
            void execute(final Exchange of, final Participant owner, final Connection connection)
            {
                of.trading.refusals.onRecord(
                    of.frame.decode(new RecordRefusalDecoder()), owner.participantId(), connection, of.answer);
            }
        },
        TAKE_FIX_SESSION(TakeFixSessionDecoder.TEMPLATE_ID)
        {
            @Override
            void execute(final Exchange of, final Participant owner, final Connection connection)
            {
                of.fixOwners.onTake(of.frame, owner, connection, of.answer);
            }
        },
        SAVE_FIX_SESSION(SaveFixSessionDecoder.TEMPLATE_ID)
        {
            @Override
            void execute(final Exchange of, final Participant owner, final Connection connection)
            {
                of.fixOwners.onSave(of.frame, owner, connection, of.answer);
            }
        },
        FENCE_FIX_SESSION(FenceFixSessionDecoder.TEMPLATE_ID)
        {
            @Override
            void execute(final Exchange of, final Participant owner, final Connection connection)
            {
                of.fixOwners.onFence(of.frame, owner, connection, of.answer);
            }
        };

        final int templateId;

        TradingCommand(final int templateId)
        {
            this.templateId = templateId;
        }

        abstract void execute(Exchange of, Participant owner, Connection connection);
    }

    /**
     * An empty venue.
     *
     * @param behaviourVersionMax newest rules that the build executes, from 1; where the log or a snapshot wants newer
     *                            ones, an {@link UnknownBehaviour} says so.
     */
    public Exchange(final EngineOutput output, final int behaviourVersionMax)
    {
        this.output = output;
        venue = Venue.empty(behaviourVersionMax);
        events = new EventEncoder(venue, output);
        reports = new ReportEncoder(venue, events);
        replies = new SessionReplies(venue.behaviour(), venue.lineage(), output);
        throttling = new Throttling(venue, output, events, replies);
        final Indicatives indicatives = new Indicatives(venue, output);
        trading = new Trading(venue, output, events, reports, indicatives);
        for (final TradingCommand command : TradingCommand.values())
        {
            tradingCommands[command.templateId] = command;
        }
        phases = new Phases(venue, output, events, trading, indicatives);
        calendars = new Calendars(venue, output, events, phases, trading);
        connections = new Connections(venue, output, replies, reports, events, trading.massCancels());
        fixOwners = new FixOwners(venue, events, reports);
        admin = new AdminAdapter(venue, output, events, reports, trading, phases, calendars, connections);
        queries = new Queries(venue, output, replies);
        shards = new ShardAdapter(venue, output, events, replies, admin);
        debtors = venue.accounts().debtors();
        absence = new Absence(venue, output, shards::onNews, shards::onCaughtUp);
        worthWarnings = new WorthWarnings(venue, events, new WorthLimitNearEncoder());
        replies.countShardsBy(venue.shards()::count);
        snapshotWriter = new SnapshotWriter(venue, trading.massCancels(), indicatives);
        snapshotLoader = new SnapshotLoader(venue, output, trading, phases, connections);
    }

    /** A client has logged on with a pass, or {@link StaffLogons#BY_PASSWORD}. May emit EmergencyLogon. */
    public void onSessionOpened(final long sessionId, final int participantId, final long passId, final long nowNs)
    {
        onSessionClosed(sessionId, nowNs);
        final StaffLogons staff = venue.participants().staff();
        if (venue.participants().isLockedOut(participantId) ||
            !staff.admits(venue.participants().get(participantId), passId))
        {
            // The logon was checked just before the participant lost the right to log on.
            output.onSessionRefused(sessionId);
            return;
        }
        venue.sessions().open(sessionId, participantId).passId = passId;
        if (staff.isEmergency(participantId))
        {
            staff.emergencyNs = venue.timeNs();
            events.begin(new EmergencyLogonEncoder()).participantId(participantId);
            events.flush();
        }
    }

    /** A client session is gone. */
    public void onSessionClosed(final long sessionId, final long nowNs)
    {
        absence.beforeEntry(nowNs);
        venue.advanceTime(nowNs);
        connections.onSessionClosed(sessionId);
        shards.onSessionClosed(sessionId);
    }

    /**
     * A message of a session: a command, a {@link CommandBatch} or a query. Anything else is counted and answered with
     * a reject.
     */
    public void onMessage(
        final long sessionId, final DirectBuffer buffer, final int offset, final int length, final long nowNs)
    {
        // This does nothing on a venue of one cluster.
        absence.beforeEntry(nowNs);
        frame.wrap(buffer, offset, length, venue.behaviour().schema());
        if (InboundMessage.Kind.UNKNOWN == frame.kind() && CommandBatch.isBatch(buffer, offset, length) &&
            venue.behaviour().has(Feature.COMMAND_BATCHES))
        {
            batch.wrap(buffer, offset, length);
            while (batch.next())
            {
                events.flushIfHalfFull();
                frame.wrap(buffer, batch.offset(), batch.length(), venue.behaviour().schema());
                onFrame(sessionId, buffer, batch.offset(), batch.length(), nowNs);
            }
        }
        else
        {
            onFrame(sessionId, buffer, offset, length, nowNs);
        }
        events.flush();
    }

    private void onFrame(
        final long sessionId, final DirectBuffer buffer, final int offset, final int length, final long nowNs)
    {
        final long calendarNs = venue.timers().deadlineNs(Timers.CALENDAR);
        if (0 != calendarNs && calendarNs <= nowNs)
        {
            // The log's time decides the trading phase, even if the calendar's timer is late.
            onTimer(venue.timers().id(Timers.CALENDAR), nowNs);
        }
        venue.advanceTime(nowNs, InboundMessage.Kind.ORDER == frame.kind());
        final Session session = venue.sessions().get(sessionId);
        // Each command of a connection is executed once, in the order of its sequence numbers.
        if (frame.isWholeCommand() && null != session && session.awaits(frame.clientSeq()))
        {
            execute(session, buffer);
        }
        else
        {
            onOtherFrame(sessionId, session, buffer, offset, length);
        }
    }

    // The only way by which a session's command reaches its handler. The handler leaves the outcome in the answer.
    private void execute(final Session session, final DirectBuffer buffer)
    {
        final Connection connection = session.connection();
        final Participant sender = venue.participants().get(session.participantId());
        final boolean isAdmin = InboundMessage.Kind.ADMIN == frame.kind();
        Participant owner = sender;
        RejectReason reason = RejectReason.NONE;
        if (frame.hasEnvelope())
        {
            owner = venue.participants().get(frame.onBehalfOf(sender.participantId()));
            reason = checkEnvelope(sender, owner);
        }

        if (RejectReason.NONE != reason)
        {
            refuse(connection, reason);
        }
        else if (isAdmin)
        {
            admin.onCommand(frame, buffer, owner, connection, answer);
            afterAdminCommand();
        }
        else if (Roles.mayTrade(owner.role()))
        {
            tradingCommands[frame.templateId()].execute(this, owner, connection);
        }
        else
        {
            refuse(connection, RejectReason.NOT_PERMITTED);
        }

        connection.outcomes().add(answer.resultId, answer.eventSeq, answer.reason.value());
        output.onCommandResult(isAdmin, frame.templateId(), answer.reason);
        throttling.onAnswered(sender, frame, answer.reason, isAdmin && admin.hasAnsweredRepeat());
        if (venue.dueWork().isDue())
        {
            finishInput();
        }
    }

    // OrderEntry checks a new order's symbols and deadline, as a repeated order has to get DUPLICATE_CL_ORD_ID instead.
    private RejectReason checkEnvelope(final Participant sender, final Participant owner)
    {
        // This comes first: any other reason would tell a former owner's member what became of his request.
        final RejectReason ofOrigin =
            frame.hasOrigin() ? fixOwners.admit(sender, frame.originKey(), frame.originOwner()) : RejectReason.NONE;
        if (RejectReason.NONE != ofOrigin)
        {
            return ofOrigin;
        }
        final boolean isNewOrder = frame.isTradingCommand(NewOrderSingleDecoder.TEMPLATE_ID);
        if (!isNewOrder && frame.namesFormerBearer(venue.assets().symbols(), venue.instruments().symbols()))
        {
            return RejectReason.INSTRUMENT_CHANGED;
        }
        final RejectReason reason = Permissions.checkActingFor(owner, sender);
        if (RejectReason.NONE != reason)
        {
            return reason;
        }
        if (!isNewOrder && frame.isLate(venue.timeNs()))
        {
            return RejectReason.DEADLINE_PASSED;
        }
        // Cancel on disconnect is a setting of the sender's own connection, so nobody sets it for another.
        return owner != sender && frame.isTradingCommand(SetCancelOnDisconnectDecoder.TEMPLATE_ID) ?
            RejectReason.NOT_PERMITTED : RejectReason.NONE;
    }

    private void refuse(final Connection connection, final RejectReason reason)
    {
        answer.set(0, venue.eventSeq() + 1, reason);
        if (InboundMessage.Kind.ADMIN == frame.kind())
        {
            reports.admin(connection, connection.participantId(), frame.firstField(), frame.templateId(), 0, reason,
                null, 0);
            return;
        }
        final ExecType execType = switch (frame.templateId())
        {
            case NewOrderSingleDecoder.TEMPLATE_ID -> ExecType.REJECTED;
            case OrderCancelRequestDecoder.TEMPLATE_ID -> ExecType.CANCEL_REJECTED;
            case OrderCancelReplaceRequestDecoder.TEMPLATE_ID -> ExecType.REPLACE_REJECTED;
            default -> ExecType.NULL_VAL;
        };
        if (ExecType.NULL_VAL == execType)
        {
            reports.command(
                connection, connection.participantId(), frame.firstField(), frame.templateId(), 0, reason);
        }
        else
        {
            reports.rejected(connection, connection.participantId(), frame.firstField(), execType, reason);
            reports.end(connection);
        }
    }

    private void afterAdminCommand()
    {
        // The command may have moved an instrument to a closed group, which cancels the instrument's orders.
        trading.massCancels().start();
        shards.onNews();
        absence.poll();
        // These commands are rare, so their handlers need not say whether they have left work.
        venue.dueWork().mark();
    }

    // Does the work that had to wait until the end of an input. A bracket's exit comes first, because it needs its
    // entry's proceeds before a debt takes them.
    private void finishInput()
    {
        venue.dueWork().clear();
        trading.exits.placeDue();
        if (debtors.hasFreed())
        {
            admin.collectDebts();
        }
        // This does nothing on a venue of one cluster.
        shards.tellPositions();
        if (venue.isWorthWarningDue())
        {
            worthWarnings.emit();
        }
    }

    // Anything but the command that its session awaits: a leader's notice, a Resume, a query, a command out of
    // sequence, or a message that can't be decoded.
    private void onOtherFrame(
        final long sessionId, final Session session, final DirectBuffer buffer, final int offset, final int length)
    {
        if (NodeNotice.isNotice(buffer, offset, length) && venue.behaviour().version() >= Behaviour.FIFTH)
        {
            final NodeNotice notice = NodeNotice.decode(buffer, offset, length);
            notice.applyTo(venue.capacity());
            venue.lineage().onLeader(notice.restoreNumber());
            return;
        }
        final boolean isWhole = RejectReason.NONE == frame.reason();
        if (null == session && venue.behaviour().version() >= Behaviour.SECOND)
        {
            // The engine has ended the session, and the cluster has yet to close it. A client that may log on again
            // sends the message again.
            output.onSessionRefused(sessionId);
            return;
        }
        if (throttling.reads(buffer, offset, length))
        {
            onThrottledCommands(sessionId, session);
            return;
        }
        if (!isWhole)
        {
            venue.addMalformed();
            if (null != session && session.addMalformed())
            {
                output.onSessionRefused(sessionId);
            }
        }
        if (!frame.hasFirstField())
        {
            return;
        }
        if (InboundMessage.Kind.RESUME == frame.kind())
        {
            throttling.onUseless(session, frame);
            connections.onResume(frame, sessionId);
        }
        else if (InboundMessage.Kind.QUERY != frame.kind())
        {
            answerWithoutExecuting(sessionId, session);
        }
        else if (isWhole && ShardAdapter.takes(frame.templateId()))
        {
            final long seqBefore = venue.eventSeq();
            shards.onMessage(frame, session);
            // A message that has moved funds serves an order that another shard accepts.
            if (seqBefore == venue.eventSeq())
            {
                throttling.onUseless(session, frame);
            }
            absence.poll();
            // A copy may have delisted an instrument, or closed its group.
            trading.massCancels().start();
            finishInput();
        }
        else if (isWhole)
        {
            throttling.onUseless(session, frame);
            queries.onQuery(frame, buffer, sessionId);
        }
        else
        {
            replies.queryRejected(sessionId, frame.firstField(), frame.reason());
        }
    }

    // A command that was executed before gets its stored outcome. Any other is rejected, and uses no sequence number.
    private void answerWithoutExecuting(final long sessionId, final Session session)
    {
        final long clientSeq = frame.firstField();
        final Connection connection = null == session ? null : session.connection();
        final long expected = null == connection ? 0 : connection.outcomes().last() + 1;
        final RejectReason reason =
            RejectReason.NONE != frame.reason() ? frame.reason() : checkSequence(session, clientSeq, expected);
        throttling.onUseless(session, frame);
        // A reply must not overtake the reports of the batch's earlier commands.
        events.flush();
        if (RejectReason.NONE == reason)
        {
            replies.commandOutcome(sessionId, clientSeq, connection.outcomes());
        }
        else
        {
            replies.commandRejected(sessionId, clientSeq, expected, reason);
            output.onCommandResult(InboundMessage.Kind.ADMIN == frame.kind(), frame.templateId(), reason);
        }
    }

    private void onThrottledCommands(final long sessionId, final Session session)
    {
        final long expected = null == session.connection() ? 0 : session.connection().outcomes().last() + 1;
        final RejectReason reason = checkSequence(session, throttling.clientSeq(), expected);
        if (RejectReason.NONE == reason)
        {
            throttling.refuse(session);
        }
        else
        {
            replies.commandRejected(sessionId, throttling.clientSeq(), expected, reason);
        }
    }

    private RejectReason checkSequence(final Session session, final long clientSeq, final long expectedSeq)
    {
        if (null == session || null == venue.participants().get(session.participantId()))
        {
            return RejectReason.UNKNOWN_PARTICIPANT;
        }
        if (null == session.connection())
        {
            return RejectReason.NOT_RESUMED;
        }
        if (session.isFenced())
        {
            return RejectReason.SESSION_FENCED;
        }
        if (clientSeq < session.connection().outcomes().first())
        {
            return RejectReason.CLIENT_SEQ_TOO_OLD;
        }
        return clientSeq > expectedSeq ? RejectReason.CLIENT_SEQ_GAP : RejectReason.NONE;
    }

    /** A timer that {@link EngineOutput#onTimerWanted(long, long)} asked for is due. */
    public void onTimer(final long timerId, final long nowNs)
    {
        absence.beforeEntry(nowNs);
        venue.advanceTime(nowNs);
        switch (venue.timers().fired(timerId))
        {
            case Timers.MASS_CANCELS -> trading.massCancels().step();
            case Timers.EXPIRY -> trading.openOrders.onExpiryTimer();
            case Timers.CALENDAR -> calendars.onTimer();
            case Timers.PHASES -> phases.onEndTimer();
            case Timers.CONNECTIONS -> connections.onTimer();
            case Timers.GROUP_STEPS -> calendars.onStepTimer();
            case Timers.INDICATIVES -> phases.onIndicativeTimer();
            case Timers.CORPORATE_ACTION -> admin.onActionTimer();
            case Timers.PASS -> admin.onPassTimer(timerId);
            // The pulse, or one that an earlier timer has overtaken.
            default -> absence.onTimer(timerId);
        }
        finishInput();
        events.flush();
    }

    /**
     * A new leader begins its term: the first entry of the term in the log, on every node and on replay. Its clock may
     * be behind the last leader's, and clients were without a leader until now. Emits EpochBegan if the
     * leader's files have come through a restore that the venue has not seen yet.
     *
     * @param behaviourVersionMax newest rules that the new leader's build can execute, as the log says; 0 where it does
     *                            not say.
     */
    public void onNewLeadershipTerm(final long nowNs, final int behaviourVersionMax, final Restores restores)
    {
        venue.behaviour().leaderVersionMax(behaviourVersionMax);
        final boolean isNew = 0 == venue.timeNs();
        venue.advanceTime(nowNs);
        if (isNew)
        {
            venue.behaviour().beginVenue();
            calendars.roll(venue.behaviour().version() >= Behaviour.FIFTH ? DayRoll.MIDNIGHT_UTC : null);
        }
        final Lineage lineage = venue.lineage();
        lineage.name(venue.timeNs());
        if (0 != lineage.venueId() && restores.count() > lineage.events().restores().size())
        {
            final int previous = lineage.epoch();
            shards.onRestore();
            awaitOperator(restores.count(), restores.closedRestore() == lineage.events().restores().size() + 1);
            lineage.begin(venue.eventSeq(), venue.matchId());
            events.begin(new EpochBeganEncoder()).venueId(lineage.venueId()).epoch(lineage.epoch())
                .previousEpoch(previous);
            events.flush();
        }
        absence.onNewTerm();
        connections.onNewLeadershipTerm();
    }

    private void awaitOperator(final int restores, final boolean isRestoredClosed)
    {
        final boolean isAfterPowerCut = Lineage.RESTORES_MAX == restores && !isRestoredClosed;
        if (venue.behaviour().has(isAfterPowerCut ? Feature.CLOSED_LOSSES : Feature.CLOSED_RESTORES))
        {
            venue.afterRestore().awaitsReview = true;
            venue.afterRestore().closed(isAfterPowerCut || isRestoredClosed || venue.afterRestore().isClosed());
        }
    }

    /** Writes the whole state, from the header to the end record. */
    public void writeSnapshot(final SnapshotOutput output)
    {
        snapshotWriter.write(output, venue.timeNs());
    }

    /** Takes the whole state as it is now, for any thread to write later. */
    public void freezeSnapshot(final FrozenSnapshot frozen)
    {
        snapshotWriter.freeze(frozen, venue.timeNs());
    }

    /** Loads one record of a snapshot into an empty venue; gives true at the end record, if all was right. */
    public boolean onSnapshotRecord(final DirectBuffer buffer, final int offset, final int length)
    {
        return snapshotLoader.onRecord(buffer, offset, length);
    }

    /** The last event's number: 0 before the first event. */
    public long eventSeq()
    {
        return venue.eventSeq();
    }

    /** The hash over the whole state, as a snapshot taken now would carry it. It covers secrets. */
    public long stateHash()
    {
        return snapshotWriter.hash(venue.timeNs());
    }

    /** The hash of what the venue holds for its participants: the same until something is traded, moved or set. */
    public long businessHash()
    {
        return publicHashes().business();
    }

    /** The hashes that are shown to people. */
    public PublicHashes publicHashes()
    {
        final PublicHashes hashes = new PublicHashes();
        writeSnapshot(hashes);
        return hashes;
    }

    /** The state, to read only. */
    public Venue venue()
    {
        return venue;
    }
}

package io.gavel.cluster;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.logbuffer.Header;
import io.gavel.cluster.events.EventPeers;
import io.gavel.cluster.events.EventPublisher;
import io.gavel.cluster.logon.OpenSessions;
import io.gavel.cluster.logon.VenueAuthenticator;
import io.gavel.cluster.metrics.CommandTimes;
import io.gavel.cluster.metrics.SlowCommands;
import io.gavel.cluster.storage.NodeFormat;
import io.gavel.engine.Exchange;
import io.gavel.engine.id.Lineage;
import io.gavel.engine.id.Restores;
import io.gavel.engine.session.CommandBatch;
import io.gavel.venue.Epochs;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AgentTerminationException;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Drives the exchange with what the replicated log says, and carries its effects out: events to the event stream,
 * messages to sessions, timers to the cluster. Whatever goes wrong unplanned ends the node, as a command that was half
 * executed must never be skipped.
 */
final class MatchingService implements NodeService
{
    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Supplier<VenueState> emptyStates;
    private final OpenSessions sessions;
    private final NodeStats figures;
    private final NodeErrors errors;
    private final EventPeers peers;
    private final NodeFormat format;
    private final long logEndAtStart;
    // With room for a leader that was elected while this node warmed up, or whose clock is behind.
    private final long bornNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() - 5_000);
    private final NodeRoom room;
    private final SnapshotTaker snapshots;
    private final PowerCutRecovery powerCuts;
    private final CommandTimes commandTimes;
    private final SlowCommands slowCommands = new SlowCommands();
    private final CatchUp catchUp = new CatchUp();
    // Null once the service has begun.
    private VenueState loaded;
    private Cluster cluster;
    private Exchange exchange;
    private EventPublisher events;
    private ServiceOutput output;
    private long lastCheckNs;
    private long matchIdAtStart;
    // Behind the last entry that is executed in full. The cluster's position moves before an entry is executed.
    private long executedPosition;
    private boolean isLogBegun;
    private boolean isLeader;

    /** A service. */
    MatchingService(final ServiceParts parts)
    {
        loaded = parts.loaded();
        emptyStates = parts.emptyStates();
        sessions = parts.sessions();
        figures = parts.figures();
        errors = parts.errors();
        peers = parts.peers();
        format = parts.format();
        logEndAtStart = parts.logEnd();
        room = parts.room();
        snapshots = parts.snapshots();
        powerCuts = parts.powerCuts();
        commandTimes = figures.commandTimes();
    }

    @Override
    public void onStart(final Cluster cluster, final Image snapshotImage)
    {
        try
        {
            this.cluster = cluster;
            figures.startTimes().end(StartTimes.Phase.PARTS);
            final long eventPosition = load(snapshotImage);
            noteLogTime();
            matchIdAtStart = exchange.venue().matchId();
            figures.startTimes().end(StartTimes.Phase.STATE);
            for (final ClientSession session : cluster.clientSessions())
            {
                sessions.onOpened(session.id(), VenueAuthenticator.participantId(session.encodedPrincipal()));
            }
            catchUp.onStart(cluster);
            // The recording may end before what a reader has. Readers of older releases wait for it only while it is
            // stopped, so it stays so until there is a leader, and the log has made its events again.
            events = EventPublisher.prepare(cluster.aeron(), cluster.context().archiveContext(), cluster.idleStrategy(),
                peers, exchange.eventSeq(), eventPosition);
            powerCuts.onRecordedEvents(events.timeAtStartNs());
            output.start(cluster, events, (seq) -> snapshots.hash(exchange, cluster.logPosition(), seq, figures));
            noteBehaviour();
            figures.eventStream(events.eventSeq(), events.position());
            figures.eventRecordedPosition(events.recordedPosition());
            figures.startTimes().end(StartTimes.Phase.EVENTS);
        }
        catch (final RuntimeException | Error e)
        {
            throw stop(e);
        }
    }

    private long load(final Image snapshotImage)
    {
        final boolean isLoaded = null != snapshotImage && loaded.isOf(cluster.logPosition());
        final VenueState state = isLoaded ? loaded : emptyStates.get();
        loaded = null;
        output = state.output();
        exchange = state.exchange();
        if (null == snapshotImage)
        {
            return 0;
        }
        final long startNs = System.nanoTime();
        final SnapshotStream stream = new SnapshotStream(cluster.idleStrategy());
        final long eventPosition =
            isLoaded ? stream.take(snapshotImage, state) : stream.load(snapshotImage, exchange);
        figures.snapshotTimes().loaded(isLoaded ? state.loadMs() :
            TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
        return eventPosition;
    }

    @Override
    public void onSessionOpen(final ClientSession session, final long timestamp)
    {
        try
        {
            final int participantId = VenueAuthenticator.participantId(session.encodedPrincipal());
            sessions.onOpened(session.id(), participantId);
            exchange.onSessionOpened(
                session.id(), participantId, VenueAuthenticator.passId(session.encodedPrincipal()), timestamp);
            applied();
        }
        catch (final RuntimeException | Error e)
        {
            throw stop(e);
        }
    }

    @Override
    public void onSessionClose(final ClientSession session, final long timestamp, final CloseReason closeReason)
    {
        try
        {
            sessions.onClosed(session.id(), VenueAuthenticator.participantId(session.encodedPrincipal()));
            exchange.onSessionClosed(session.id(), timestamp);
            output.egress().onSessionClosed(session.id());
            applied();
        }
        catch (final RuntimeException | Error e)
        {
            throw stop(e);
        }
    }

    @Override
    public void onSessionMessage(
        final ClientSession session,
        final long timestamp,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Header header)
    {
        try
        {
            if (null != session)
            {
                final int commands = CommandBatch.count(buffer, offset, length);
                figures.hops().onCommands(commands, timestamp, cluster.logPosition(), events);
                commandTimes.begin(timestamp);
                slowCommands.begin(exchange.eventSeq());
                exchange.onMessage(session.id(), buffer, offset, length, timestamp);
                slowCommands.end(session.id(), cluster.logPosition(), exchange.eventSeq());
                commandTimes.end();
                figures.commandsExecuted(commands);
            }
            applied();
        }
        catch (final RuntimeException | Error e)
        {
            throw stop(e);
        }
    }

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp)
    {
        try
        {
            slowCommands.begin(exchange.eventSeq());
            exchange.onTimer(correlationId, timestamp);
            slowCommands.end(Aeron.NULL_VALUE, cluster.logPosition(), exchange.eventSeq());
            applied();
        }
        catch (final RuntimeException | Error e)
        {
            throw stop(e);
        }
    }

    @Override
    public void onNewLeadershipTermEvent(
        final long leadershipTermId,
        final long logPosition,
        final long timestamp,
        final long termBaseLogPosition,
        final int leaderMemberId,
        final int logSessionId,
        final TimeUnit timeUnit,
        final int appVersion)
    {
        try
        {
            // Only the nodes that see the log begin know that no earlier release began it.
            if (0 == termBaseLogPosition && 0 == logEndAtStart && timestamp >= bornNs && 0 == exchange.eventSeq())
            {
                format.markNewVenue();
            }
            if (NodeBuild.beginningEpoch(appVersion) == appVersion)
            {
                checkEpoch(termBaseLogPosition, timestamp);
            }
            else if (events.hasRecordedAheadBefore(timestamp))
            {
                throw NodeBuild.restores(appVersion) > exchange.venue().lineage().events().restores().size() ?
                    powerCuts.goBack(termBaseLogPosition) : lostHistory();
            }
            final int epochBefore = exchange.venue().lineage().epoch();
            exchange.onNewLeadershipTerm(timestamp, NodeBuild.behaviourVersionMax(appVersion),
                new Restores(NodeBuild.restores(appVersion), NodeBuild.closedRestore(appVersion)));
            final Epochs epochs = exchange.venue().lineage().events();
            if (epochBefore != epochs.current() && logPosition > logEndAtStart && timestamp >= bornNs)
            {
                errors.warn("the venue begins epoch " + epochs.current() + ": any events that it had after event " +
                    epochs.afterSeq() + " are void");
            }
            room.look(exchange.venue());
            figures.restore().look(exchange.venue());
            catchUp.onTermBegun(leadershipTermId);
            applied();
        }
        catch (final RuntimeException | Error e)
        {
            throw stop(e);
        }
    }

    private LostHistoryException lostHistory()
    {
        return new LostHistoryException("it has published events after event " + events.eventSeq() +
            " that the venue's log does not make, and no epoch has begun there");
    }

    private void checkEpoch(final long logPosition, final long timestampNs)
    {
        if (events.hasRecordedAheadBefore(timestampNs))
        {
            throw powerCuts.goBack(logPosition);
        }
        if (Lineage.RESTORES_MAX == exchange.venue().lineage().events().restores().size())
        {
            errors.warn("a power cut may have lost events, but the venue has used all " + Lineage.RESTORES_MAX +
                " epochs: their ids may be given out again");
        }
    }

    @Override
    public void afterWork()
    {
        try
        {
            // The start idles too.
            if (isLogBegun)
            {
                figures.hops().onServiceCycle(events);
                output.egress().flush();
            }
        }
        catch (final RuntimeException | Error e)
        {
            throw stop(e);
        }
    }

    private void applied()
    {
        if (!isLogBegun)
        {
            isLogBegun = true;
            figures.startTimes().end(StartTimes.Phase.ELECTION);
        }
        executedPosition = cluster.logPosition();
        figures.serviceLogPosition(executedPosition);
        figures.eventStream(events.eventSeq(), events.position());
        noteBehaviour();
    }

    // Followers do it too, so that the next leader goes on where the last one's clock would be by now.
    private void noteLogTime()
    {
        figures.logClock().onLogTime(exchange.venue().timeNs());
    }

    private void noteBehaviour()
    {
        final int version = exchange.venue().behaviour().version();
        format.mark(version);
        figures.behaviourVersion(version);
    }

    private void checkCatchUp()
    {
        try
        {
            // Extending the recording takes a while. In the leader's log, the service would fall behind by it.
            if (null != events && events.isAtStoppedEnd() && CatchUp.knowsLeader(cluster))
            {
                events.record();
            }
            if (null != events && catchUp.poll(cluster))
            {
                output.onCaughtUp();
            }
        }
        catch (final RuntimeException e)
        {
            throw stop(e);
        }
    }

    @Override
    public void onTakeSnapshot(final ExclusivePublication snapshotPublication)
    {
        try
        {
            // The reports of the commands before do not wait for it.
            afterWork();
            figures.snapshotTimes().begin(snapshotPublication::isClosed);
            // A snapshot never refers to events that a restart could not find.
            events.awaitRecorded();
            figures.eventRecordedPosition(events.recordedPosition());
            snapshots.take(cluster, snapshotPublication, exchange, events.position());
            executedPosition = cluster.logPosition();
        }
        catch (final RuntimeException | Error e)
        {
            throw stop(e);
        }
    }

    @Override
    public void onRoleChange(final Cluster.Role newRole)
    {
        try
        {
            noteLogTime();
            figures.hops().onRoleChange(Cluster.Role.LEADER == newRole);
            commandTimes.onRoleChange(Cluster.Role.LEADER == newRole);
            if (Cluster.Role.LEADER == newRole)
            {
                // A leader in doubt is about to begin an epoch.
                if (powerCuts.isInDoubt() && events.hasRecordedAheadBefore(Long.MAX_VALUE))
                {
                    throw powerCuts.goBack(cluster.logPosition());
                }
                events.checkLeader();
            }
            if (isLeader != (Cluster.Role.LEADER == newRole))
            {
                isLeader = !isLeader;
                errors.tell(isLeader ? "leads" : "leads no more");
            }
        }
        catch (final RuntimeException e)
        {
            throw stop(e);
        }
    }

    @Override
    public int doBackgroundWork(final long nowNs)
    {
        figures.snapshotTimes().onDuty();
        checkCatchUp();
        if (null == events || nowNs - lastCheckNs < CHECK_INTERVAL_NS)
        {
            return 0;
        }
        lastCheckNs = nowNs;
        try
        {
            noteLogTime();
            checkRecording();
            figures.sessions(cluster.clientSessions().size());
            figures.tables().look(exchange.venue());
            if (exchange.venue().shards().isSharded() && exchange.venue().shards().copies.cursor() >= 0)
            {
                output.onFilled();
            }
            if (catchUp.isDone())
            {
                figures.tables().sample(System.nanoTime());
            }
            figures.capacity().look(exchange.venue());
            figures.kills().look(exchange.venue().killSwitches(), System.nanoTime());
            figures.shards().look(exchange.venue());
            figures.funding().look(exchange.venue());
            figures.emergency().look(exchange.venue());
            figures.restore().look(exchange.venue());
            output.checkLockedOut(exchange.venue());
            snapshots.poll(exchange.venue());
            room.poll(exchange.venue(), System.nanoTime());
            figures.budgets().poll(exchange.venue(), room.disk());
            figures.trades(exchange.venue().matchId() - matchIdAtStart);
            slowCommands.poll();
            checkStart();
            return 0;
        }
        catch (final RuntimeException e)
        {
            throw stop(e);
        }
    }

    private void checkRecording()
    {
        events.checkRecording();
        final long recordedPosition = events.recordedPosition();
        figures.eventRecordedPosition(recordedPosition);
        if (recordedPosition == events.position() && catchUp.hasJoinedTerm(cluster))
        {
            figures.servedLogPosition(executedPosition);
        }
    }

    private void checkStart()
    {
        final StartTimes times = figures.startTimes();
        if (!times.isOver(StartTimes.Phase.LOG) && CatchUp.isElected(cluster))
        {
            room.require(exchange.venue().capacity());
            times.endAll(figures.commandCount());
            errors.tell("takes part after " + times.text());
        }
        // A blank node's service may still be far behind its log when the election is over.
        figures.hasCaughtUp(catchUp.hasJoinedTerm(cluster));
    }

    @Override
    public void onTerminate(final Cluster cluster)
    {
        CloseHelper.close(events);
    }

    private RuntimeException stop(final Throwable failure)
    {
        if (failure instanceof AgentTerminationException termination)
        {
            return termination;
        }
        final boolean isOfAnotherLog = null != events && events.isOfAnotherLog();
        final AgentTerminationException termination = new AgentTerminationException(
            "service stopped", isOfAnotherLog ? new LostHistoryException(failure.getMessage()) : failure);
        errors.fail(termination);
        return termination;
    }
}

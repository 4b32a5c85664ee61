package io.gavel.cluster.storage;

import io.gavel.cluster.NodeBuild;
import io.gavel.cluster.events.EventPositions;
import io.gavel.cluster.logon.VenueAuthenticator;
import io.gavel.engine.EngineOutput;
import io.gavel.engine.Exchange;
import io.gavel.engine.id.Restores;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.session.CommandBatch;
import io.gavel.venue.PackedEvents;
import org.agrona.DirectBuffer;
import org.agrona.SemanticVersion;
import org.agrona.collections.LongHashSet;

/**
 * Executes the log again, without a cluster: makes the calls of the engine that a node's service makes, in the same
 * order, and hands its events on. What goes to sessions and timers leads nowhere, as the log has what came of it.
 */
public final class Replay implements LogConsumer, SnapshotConsumer
{
    private static final String SNAPSHOT = "SNAPSHOT";

    private final Exchange exchange;
    private final EventBatchConsumer events;
    private final PackedEvents packed = new PackedEvents();
    // As the cluster keeps them: what a session sends that is not open is not handed to the service.
    private final LongHashSet sessions = new LongHashSet();
    private long eventSeq;
    private long eventPosition;
    private long position;
    private long commands;
    private long snapshotPosition = -1;

    /**
     * An empty venue.
     *
     * @param behaviourVersionMax {@link NodeBuild#newestBehaviour()}, but in tests of newer rules.
     */
    public Replay(final EventBatchConsumer events, final int behaviourVersionMax)
    {
        this.events = events;
        exchange = new Exchange(new Output(), behaviourVersionMax);
    }

    @Override
    public void onSession(final long sessionId, final byte[] principal)
    {
        sessions.add(sessionId);
    }

    @Override
    public void onEventPosition(final long seq, final long streamPosition)
    {
        eventSeq = seq;
        eventPosition = streamPosition;
    }

    @Override
    public void onRecord(final DirectBuffer buffer, final int offset, final int length)
    {
        if (exchange.onSnapshotRecord(buffer, offset, length) && eventSeq != exchange.eventSeq())
        {
            throw new InvariantViolation("snapshot says event " + eventSeq + ", its state is at event " +
                exchange.eventSeq());
        }
    }

    /** Goes on behind the snapshot that was loaded. */
    public void begin(final long logPosition)
    {
        position = logPosition;
    }

    @Override
    public void onSessionOpened(
        final long at, final long sessionId, final byte[] principal, final long timestampNs)
    {
        position = at;
        sessions.add(sessionId);
        exchange.onSessionOpened(
            sessionId, VenueAuthenticator.participantId(principal), VenueAuthenticator.passId(principal), timestampNs);
    }

    @Override
    public void onSessionClosed(final long at, final long sessionId, final String reason, final long timestampNs)
    {
        position = at;
        if (sessions.remove(sessionId))
        {
            exchange.onSessionClosed(sessionId, timestampNs);
        }
    }

    @Override
    public void onMessage(
        final long at,
        final long sessionId,
        final long timestampNs,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        position = at;
        if (sessions.contains(sessionId))
        {
            commands += CommandBatch.count(buffer, offset, length);
            exchange.onMessage(sessionId, buffer, offset, length, timestampNs);
        }
    }

    @Override
    public void onTimer(final long at, final long timerId, final long timestampNs)
    {
        position = at;
        exchange.onTimer(timerId, timestampNs);
    }

    @Override
    public void onNewLeadershipTerm(
        final long at,
        final long leadershipTermId,
        final int leaderNodeId,
        final int appVersion,
        final long timestampNs)
    {
        position = at;
        exchange.onNewLeadershipTerm(timestampNs, SemanticVersion.minor(appVersion),
            new Restores(NodeBuild.restores(appVersion), NodeBuild.closedRestore(appVersion)));
    }

    @Override
    public void onAction(final long at, final String action, final long timestampNs)
    {
        position = at;
        if (SNAPSHOT.equals(action))
        {
            snapshotPosition = at;
        }
    }

    /** The state. */
    public Exchange exchange()
    {
        return exchange;
    }

    /** How far the log is executed: position behind the last entry. */
    public long position()
    {
        return position;
    }

    /** Where the last snapshot was asked for: its log position; -1 where none was. */
    public long snapshotPosition()
    {
        return snapshotPosition;
    }

    /** The last event: 0 before the first. */
    public long eventSeq()
    {
        return eventSeq;
    }

    /** The event stream's position behind the last event. */
    public long eventPosition()
    {
        return eventPosition;
    }

    /** How many messages of sessions were executed. */
    public long commands()
    {
        return commands;
    }

    // Execution reports are events as well, answers to queries change nothing, and the log says when a timer fired and
    // when a session was closed.
    private final class Output implements EngineOutput
    {
        @Override
        public void onEventBatch(
            final long firstEventSeq,
            final long lastEventSeq,
            final DirectBuffer buffer,
            final int offset,
            final int length)
        {
            eventPosition = EventPositions.after(eventPosition, packed.pack(buffer, offset, length));
            eventSeq = lastEventSeq;
            events.onBatch(firstEventSeq, lastEventSeq, eventPosition, packed.buffer(), 0, packed.length());
        }
    }
}

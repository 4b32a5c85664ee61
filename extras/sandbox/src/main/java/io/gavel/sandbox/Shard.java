package io.gavel.sandbox;

import io.gavel.cluster.NodeBuild;
import io.gavel.engine.EngineOutput;
import io.gavel.engine.Exchange;
import io.gavel.engine.Venue;
import io.gavel.engine.participant.OutcomeWindow;
import io.gavel.engine.participant.ParticipantCredential;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.engine.session.Session;
import io.gavel.engine.timer.Timers;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One state machine of the {@link Engine}, whose monitor guards it. Most sandboxes have only one. */
final class Shard implements EngineOutput
{
    final int id;
    final Logons logons = new Logons();
    final EventLog events;
    final Map<Long, Consumer<byte[]>> sessions = new TreeMap<>();
    final List<Long> refused = new ArrayList<>();
    final Exchange exchange = new Exchange(this, NodeBuild.newestBehaviour());
    /** The last event of which followers were told. For any thread. */
    volatile long eventSeq;

    Shard(final int id, final long eventBytesMax)
    {
        this.id = id;
        events = new EventLog(eventBytesMax);
    }

    Venue venue()
    {
        return exchange.venue();
    }

    boolean isOpen(final long sessionId)
    {
        return sessions.containsKey(sessionId);
    }

    /** What came of the commands of a session's connection; null unless the session owns one. */
    OutcomeWindow answers(final long sessionId)
    {
        final Session session = venue().sessions().get(sessionId);
        return session == null || session.connection() == null || session.isFenced() ? null :
            session.connection().outcomes();
    }

    /** When its next timer is due; the end of time where there is none. */
    long nextTimerNs()
    {
        long nextNs = passes().mapToLong(StaffLogons.Pass::expireTimeNs).min().orElse(Long.MAX_VALUE);
        for (int kind = 1; kind < Timers.COUNT; kind++)
        {
            final long deadlineNs = venue().timers().deadlineNs(kind);
            nextNs = deadlineNs == 0 ? nextNs : Math.min(nextNs, deadlineNs);
        }
        return nextNs;
    }

    // Work in slices pauses for a millisecond, which a held clock never gives it. So those timers come early.
    boolean fireTimers(final long nowNs)
    {
        passes().filter((pass) -> pass.expireTimeNs() <= nowNs).toList()
            .forEach((pass) -> exchange.onTimer(pass.timerId(), nowNs));
        final Timers timers = venue().timers();
        boolean isWorkLeft = false;
        for (int kind = 1; kind < Timers.COUNT; kind++)
        {
            final long deadlineNs = timers.deadlineNs(kind);
            final boolean isDue = deadlineNs <= nowNs;
            if (deadlineNs != 0 && (isDue || kind != Timers.CALENDAR && deadlineNs == nowNs + Timers.SLICE_PAUSE_NS))
            {
                final long seqBefore = exchange.eventSeq();
                exchange.onTimer(timers.id(kind), nowNs);
                isWorkLeft |= isDue || isOnlyForSlices(kind) || exchange.eventSeq() != seqBefore;
            }
        }
        return isWorkLeft;
    }

    private Stream<StaffLogons.Pass> passes()
    {
        return venue().participants().staff().passes.stream();
    }

    private static boolean isOnlyForSlices(final int kind)
    {
        return kind == Timers.MASS_CANCELS || kind == Timers.GROUP_STEPS || kind == Timers.CORPORATE_ACTION;
    }

    @Override
    public void onEventBatch(
        final long firstEventSeq, final long lastEventSeq, final DirectBuffer buffer, final int offset,
        final int length)
    {
        events.add(copy(buffer, offset, length));
    }

    @Override
    public void onSessionMessage(final long sessionId, final DirectBuffer buffer, final int offset, final int length)
    {
        final Consumer<byte[]> receiver = sessions.get(sessionId);
        if (receiver != null)
        {
            receiver.accept(copy(buffer, offset, length));
        }
    }

    @Override
    public void onCredential(final ParticipantCredential credential)
    {
        logons.learn(credential, venue().participants());
    }

    @Override
    public void onSessionRefused(final long sessionId)
    {
        refused.add(sessionId);
    }

    private static byte[] copy(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }
}

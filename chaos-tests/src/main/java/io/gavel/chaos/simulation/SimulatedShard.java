package io.gavel.chaos.simulation;

import io.gavel.cluster.NodeBuild;
import io.gavel.engine.EngineOutput;
import io.gavel.engine.Exchange;
import io.gavel.engine.Venue;
import io.gavel.engine.id.Restores;
import io.gavel.engine.snapshot.FrozenSnapshot;
import io.gavel.engine.timer.Timers;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.venue.EventStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.ObjLongConsumer;
import java.util.zip.CRC32C;

import static io.gavel.engine.participant.StaffLogons.BY_PASSWORD;

/**
 * One cluster as its clients see it: a log that an engine executes. That engine restarts from snapshots. A replica
 * executes the same log without ever loading one, and must say and hold the same.
 */
final class SimulatedShard
{
    /** The events of the log that has survived, oldest first. */
    final List<byte[]> events = new ArrayList<>();

    private final ShardScene scene;
    private final String name;
    private final List<Consumer<Exchange>> log = new ArrayList<>();
    private final Map<Long, ShardLink> sessions = new TreeMap<>();
    private final Leader leader = new Leader();
    private final Replica follower = new Replica();
    private int behaviour;
    private Exchange engine;
    private Exchange replica;
    private long lastSessionId;
    private long upAtNs;
    private long thawsAtNs;
    private int restores;

    private static class Hashing implements EngineOutput
    {
        final CRC32C said = new CRC32C();

        @Override
        public void onEventBatch(
            final long firstSeq, final long lastSeq, final DirectBuffer buffer, final int offset, final int length)
        {
            said.update(copy(buffer, offset, length));
        }
    }

    private final class Replica extends Hashing
    {
        @Override
        public void onEventBatch(
            final long firstSeq, final long lastSeq, final DirectBuffer buffer, final int offset, final int length)
        {
            super.onEventBatch(firstSeq, lastSeq, buffer, offset, length);
            EventStream.forEachEvent(new MessageHeaderDecoder(), buffer, offset, length,
                (templateId, event, at, eventLength, eventSeq) -> events.add(copy(event, at, eventLength)));
        }
    }

    private final class Leader extends Hashing
    {
        @Override
        public void onSessionMessage(
            final long sessionId, final DirectBuffer buffer, final int offset, final int length)
        {
            if (sessions.containsKey(sessionId))
            {
                sessions.get(sessionId).onEgress(sessionId, copy(buffer, offset, length));
            }
        }

        @Override
        public void onTimerWanted(final long timerId, final long deadlineNs)
        {
            fireAt(timerId, deadlineNs, restores);
        }

        @Override
        public void onSessionRefused(final long sessionId)
        {
            scene.time.after(0, () -> close(sessionId));
        }
    }

    /** An empty cluster. Its venue id is the time, so no other may begin in this millisecond. */
    SimulatedShard(final ShardScene scene, final String name)
    {
        this(scene, name, NodeBuild.newestBehaviour());
    }

    /** The same with the rules of a behaviour. */
    SimulatedShard(final ShardScene scene, final String name, final int behaviour)
    {
        this.scene = scene;
        this.name = name;
        this.behaviour = behaviour;
        engine = new Exchange(leader, NodeBuild.newestBehaviour());
        replica = new Exchange(follower, NodeBuild.newestBehaviour());
        beginTerm(0);
        scene.clusters.put(venueId(), this);
        scene.pass(2 * VirtualTime.MILLISECOND);
    }

    private static byte[] copy(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);

        return bytes;
    }

    /** The state, to read only. */
    Venue venue()
    {
        return engine.venue();
    }

    long venueId()
    {
        return venue().lineage().venueId();
    }

    int logLength()
    {
        return log.size();
    }

    boolean isUp()
    {
        return scene.time.nowNs() >= upAtNs;
    }

    void append(final ObjLongConsumer<Exchange> input)
    {
        final long nowNs = VirtualTime.EPOCH_NS + scene.time.nowNs();
        log.add((exchange) -> input.accept(exchange, nowNs));
        input.accept(engine, nowNs);
        input.accept(replica, nowNs);
        SimulationFailure.require(leader.said.getValue() == follower.said.getValue(),
            () -> name + " has other events after a restart than its replica, before event " + replica.eventSeq());
    }

    private void beginTerm(final int restoreCount)
    {
        final int ofLeader = behaviour;
        append((exchange, nowNs) -> exchange.onNewLeadershipTerm(nowNs, ofLeader, Restores.leftOpen(restoreCount)));
    }

    /** Gets a leader with which the newest behaviour can be activated. */
    void upgrade()
    {
        behaviour = NodeBuild.newestBehaviour();
        goDown(VirtualTime.MILLISECOND);
    }

    private void fireAt(final long timerId, final long deadlineNs, final int ofRestores)
    {
        scene.time.after(Math.max(upAtNs, deadlineNs - VirtualTime.EPOCH_NS) - scene.time.nowNs(), () ->
        {
            if (ofRestores == restores && isUp())
            {
                append((exchange, nowNs) -> exchange.onTimer(timerId, nowNs));
            }
            else if (ofRestores == restores)
            {
                fireAt(timerId, deadlineNs, ofRestores);
            }
        });
    }

    /** Gives the id of a new session, or 0 where the cluster is down or does not know the participant. */
    long open(final int participantId, final ShardLink link)
    {
        if (!isUp() || null == venue().participants().get(participantId))
        {
            return 0;
        }
        final long sessionId = ++lastSessionId;
        sessions.put(sessionId, link);
        append((exchange, nowNs) -> exchange.onSessionOpened(sessionId, participantId, BY_PASSWORD, nowNs));

        return sessionId;
    }

    void close(final long sessionId)
    {
        final ShardLink link = sessions.remove(sessionId);
        if (null != link)
        {
            append((exchange, nowNs) -> exchange.onSessionClosed(sessionId, nowNs));
            link.onClosed(sessionId);
        }
    }

    void onIngress(final long sessionId, final byte[] sent)
    {
        if (scene.time.nowNs() < thawsAtNs)
        {
            scene.time.after(thawsAtNs - scene.time.nowNs(), () -> onIngress(sessionId, sent));
        }
        else if (isUp() && sessions.containsKey(sessionId))
        {
            final UnsafeBuffer message = new UnsafeBuffer(scene.sabotage.apply(sent.clone()));
            scene.coverage.count(CoverageEvent.SHARD_MESSAGE);
            scene.trace.line(() -> name + " executes, of session " + sessionId + ": " + MessageLine.of(sent));
            append((exchange, nowNs) -> exchange.onMessage(sessionId, message, 0, message.capacity(), nowNs));
        }
    }

    /** Some participants lose their sessions for a time, while it keeps its leader. */
    void cutOff(final IntPredicate isCut, final long durationNs)
    {
        List.copyOf(sessions.values()).stream().filter((each) -> isCut.test(each.participantId))
            .forEach((each) -> each.cut(durationNs));
    }

    /** It stands still for a time, and keeps its leader. What is sent to it waits. */
    void freeze(final long durationNs)
    {
        thawsAtNs = scene.time.nowNs() + durationNs;
        upAtNs = thawsAtNs;
    }

    /** It has no leader for a time. Its sessions go on with the next one. */
    void goDown(final long durationNs)
    {
        if (isUp())
        {
            scene.note(CoverageEvent.SHARD_DOWN, name);
            upAtNs = scene.time.nowNs() + durationNs;
            scene.time.after(durationNs, () ->
            {
                beginTerm(0);
                sessions.values().forEach(ShardLink::onNewLeader);
            });
        }
    }

    /** Goes on with what a snapshot has, which is taken as a node takes it. */
    void restart()
    {
        scene.note(CoverageEvent.SHARD_RESTARTED, name);
        load(engine);
    }

    private void load(final Exchange from)
    {
        final FrozenSnapshot frozen = new FrozenSnapshot(from.venue());
        from.freezeSnapshot(frozen);
        engine = new Exchange(leader, NodeBuild.newestBehaviour());
        frozen.write(engine::onSnapshotRecord);
        compare();
    }

    void compare()
    {
        SimulationFailure.require(engine.stateHash() == replica.stateHash(),
            () -> name + " has another state after a restart than its replica");
    }

    /** A copy of the log so far. */
    List<Consumer<Exchange>> backup()
    {
        return List.copyOf(log);
    }

    /** Goes on with another log, and begins a new epoch. It must be up. */
    void restore(final List<Consumer<Exchange>> kept)
    {
        restores++;
        List.copyOf(sessions.keySet()).forEach((sessionId) -> sessions.remove(sessionId).onClosed(sessionId));
        log.clear();
        log.addAll(kept);
        events.clear();
        replica = new Exchange(follower, NodeBuild.newestBehaviour());
        log.forEach((entry) -> entry.accept(replica));
        load(replica);
        leader.said.reset();
        follower.said.reset();
        for (int kind = 1; kind < Timers.COUNT; kind++)
        {
            if (0 != venue().timers().deadlineNs(kind))
            {
                fireAt(venue().timers().id(kind), venue().timers().deadlineNs(kind), restores);
            }
        }
        beginTerm(venue().lineage().events().restores().size() + 1);
        while (venue().sessions().count() > 0)
        {
            final long sessionId = venue().sessions().at(0).sessionId();
            append((exchange, nowNs) -> exchange.onSessionClosed(sessionId, nowNs));
        }
        scene.trace.line(() -> name + " has epoch " + venue().lineage().epoch() + ", " + events.size() + " events, " +
            venue().shards().copies.cursor() + " changes and " + venue().shards().count() + " shards");
        // An epoch is named by the second in which it begins.
        upAtNs = scene.time.nowNs() + 2 * VirtualTime.SECOND;
    }

    @Override
    public String toString()
    {
        return name;
    }
}

package io.gavel.engine;

import static io.gavel.engine.participant.StaffLogons.BY_PASSWORD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.engine.id.Restores;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.rule.UnknownBehaviour;
import io.gavel.schema.SnapshotHeaderDecoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Older rules for older logs, new ones from their activation on, and none that a build does not have. */
class BehaviourTest
{
    /** A version that no build has yet: it brings no rules. */
    static final int NEXT = Behaviour.FIRST + 1;

    private static final int BEHAVIOUR_AT = 0;

    /** A venue, what it says, and who talks to it. */
    private static final class Driven
    {
        private final CommandEncoder encoder = new CommandEncoder();
        private final AdminEncoder admin = new AdminEncoder(encoder);
        private final RecordedOutput output = new RecordedOutput();
        private final long[] seqs = new long[3];
        private Exchange exchange;
        private long nowNs = 1_000_000_000L;

        private Driven(final int versionMax)
        {
            exchange = new Exchange(output, versionMax);
            open(0);
        }

        private void open(final int participant)
        {
            exchange.onSessionOpened(1 + participant, participant, BY_PASSWORD, nowNs);
            exchange.onMessage(1 + participant, encoder.buffer, 0, encoder.resume(0, 0), nowNs);
        }

        private long seq(final int participant)
        {
            return ++seqs[participant];
        }

        private void send(final int participant, final int length)
        {
            exchange.onMessage(1 + participant, encoder.buffer, 0, length, nowNs);
        }

        private void activate()
        {
            exchange.onNewLeadershipTerm(nowNs, NEXT, Restores.NONE);
            send(0, admin.activateBehaviour(seq(0), NEXT, NEXT));
        }

    }

    @Test
    void shouldStopAnOlderBuildBeforeItAnswersWhatItDoesNotKnow()
    {
        final Driven old = new Driven(Behaviour.FIRST);
        final long before = old.exchange.eventSeq();
        final UnknownBehaviour stop = assertThrows(UnknownBehaviour.class, old::activate);
        assertEquals("the log activates behaviour 2, this build knows up to 1: start this node with a newer build",
            stop.getMessage());
        assertEquals(before, old.exchange.eventSeq());
        assertEquals(Behaviour.FIRST, old.exchange.venue().behaviour().version());
    }

    @Test
    void shouldAnswerAlikeOnEveryBuildWhatIsNotActivated()
    {
        final Driven old = new Driven(Behaviour.FIRST);
        final Driven now = new Driven(NEXT);
        for (final Driven venue : List.of(old, now))
        {
            // The leader's build says nothing, then too little, then the command does.
            venue.send(0, venue.admin.activateBehaviour(venue.seq(0), 2, 2));
            venue.exchange.onNewLeadershipTerm(venue.nowNs, 0, Restores.NONE);
            venue.send(0, venue.admin.activateBehaviour(venue.seq(0), 2, 2));
            venue.exchange.onNewLeadershipTerm(venue.nowNs, 2, Restores.NONE);
            venue.send(0, venue.admin.activateBehaviour(venue.seq(0), 2, 1));
            venue.send(0, venue.admin.activateBehaviour(venue.seq(0), 99, 99));
            venue.send(0, venue.encoder.hashState(venue.seq(0)));
        }
        assertTrue(java.util.Arrays.equals(old.output.events.toByteArray(), now.output.events.toByteArray()));
    }

    @Test
    void shouldRefuseASnapshotOfANewerBehaviourOnceItIsSeenToBeWhole()
    {
        final Driven now = new Driven(NEXT);
        now.activate();
        final List<byte[]> records = RecordedOutput.snapshot(now.exchange);
        assertEquals(SnapshotHeaderDecoder.TEMPLATE_ID, records.get(BEHAVIOUR_AT)[2]);
        assertEquals("the snapshot was taken under behaviour 2, this build knows up to 1: start this node with a " +
            "newer build", assertThrows(UnknownBehaviour.class, () -> load(records, Behaviour.FIRST)).getMessage());

        final List<byte[]> flipped = new ArrayList<>(records);
        flipped.set(BEHAVIOUR_AT, records.get(BEHAVIOUR_AT).clone());
        new UnsafeBuffer(flipped.get(BEHAVIOUR_AT)).putInt(12, 3);
        assertThrows(InvariantViolation.class, () -> load(flipped, NEXT));
        assertEquals(NEXT,
            load(records, NEXT).venue().behaviour().version());
    }

    private static Exchange load(final List<byte[]> records, final int versionMax)
    {
        final Exchange exchange = new Exchange(new RecordedOutput(), versionMax);
        records.forEach((record) -> exchange.onSnapshotRecord(new UnsafeBuffer(record), 0, record.length));
        return exchange;
    }

}

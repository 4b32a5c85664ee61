package io.gavel.cluster.duty;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class IngressGateTest
{
    private double crowding;
    private final IngressGate gate = new IngressGate(() -> crowding);

    @Test
    void shouldLeaveTheSocketAloneFromAnAppendToItsCommit() throws IOException
    {
        try (Selector selector = Selector.open(); DatagramChannel socket = DatagramChannel.open())
        {
            final SelectionKey key = socket.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            gate.guard(() -> key);

            gate.poll(true, 64, 0, 0);
            assertEquals(0, key.interestOps());

            assertTrue(gate.poll(true, 64, 64, 1));
            gate.poll(true, 64, 64, 2);
            assertEquals(SelectionKey.OP_READ, key.interestOps());
        }
    }

    @Test
    void shouldOpenInTimeWithoutACommit()
    {
        gate.poll(true, 64, 0, 0);

        assertFalse(gate.poll(true, 128, 0, IngressGate.CLOSED_MAX_NS - 1));
        assertTrue(gate.poll(true, 192, 0, IngressGate.CLOSED_MAX_NS));
        assertFalse(gate.isClosed());
    }

    @Test
    void shouldRestOnlyForSomeRoundsAfterOneOfSeveralPackets()
    {
        final long roundNs = IngressGate.RESTED_ROUND_NS_MIN * 3 / 4;
        gate.onPacket();
        for (int round = 1; round <= IngressGate.RESTS_IN_A_ROW + 1; round++)
        {
            final long beganNs = round * IngressGate.CLOSED_MAX_NS;
            final boolean rests = round <= IngressGate.RESTS_IN_A_ROW;
            gate.onPacket();
            gate.poll(true, round, round - 1, beganNs);

            assertEquals(!rests, gate.poll(true, round, round, beganNs + roundNs));
            assertFalse(gate.poll(true, round, round, beganNs + 2 * roundNs - 1));
            assertEquals(rests, gate.poll(true, round, round, beganNs + 2 * roundNs));
        }
    }

    @Test
    void shouldRestForLongerThanAVeryQuickRound()
    {
        gate.onPacket();
        gate.onPacket();
        gate.poll(true, 64, 0, 0);

        assertFalse(gate.poll(true, 64, 64, 100));
        assertFalse(gate.poll(true, 64, 64, IngressGate.RESTED_ROUND_NS_MIN - 1));
        assertTrue(gate.poll(true, 64, 64, IngressGate.RESTED_ROUND_NS_MIN));
    }

    @Test
    void shouldCutARestShortAtTheBound()
    {
        gate.onPacket();
        gate.onPacket();
        gate.poll(true, 64, 0, 0);

        assertFalse(gate.poll(true, 64, 64, IngressGate.CLOSED_MAX_NS - 1));
        assertTrue(gate.poll(true, 64, 64, IngressGate.CLOSED_MAX_NS));
    }

    @Test
    void shouldRestLongerTheMoreCrowdedTheMachineIs()
    {
        final long opensNs = IngressGate.CROWDED_ROUND_NS / 2;
        crowding = 0.5;
        gate.onPacket();
        gate.onPacket();
        gate.poll(true, 64, 0, 0);

        assertFalse(gate.poll(true, 64, 64, 100));
        assertEquals(opensNs - 100, gate.opensInNs(100));
        assertFalse(gate.poll(true, 64, 64, opensNs - 1));
        assertTrue(gate.poll(true, 64, 64, opensNs));
        assertEquals(Long.MAX_VALUE, gate.opensInNs(opensNs));
    }

    @Test
    void shouldNotHoldUpASingleClientOnACrowdedMachine()
    {
        crowding = 1;
        gate.onPacket();
        gate.poll(true, 64, 0, 0);

        assertTrue(gate.poll(true, 64, 64, 100));
    }

    @Test
    void shouldStayOpenWhileTheDriverIsBehind()
    {
        gate.poll(false, 64, 0, 0);

        assertFalse(gate.isClosed());
    }
}

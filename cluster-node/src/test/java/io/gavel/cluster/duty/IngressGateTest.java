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
    private final IngressGate gate = new IngressGate();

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
    void shouldRestOnlyAfterARoundOfSeveralPackets()
    {
        gate.onPacket();
        gate.onPacket();
        gate.poll(true, 64, 0, 1_000);
        assertFalse(gate.poll(true, 64, 64, 1_500));
        assertFalse(gate.poll(true, 64, 64, 1_999));
        assertTrue(gate.poll(true, 64, 64, 2_000));

        gate.onPacket();
        gate.poll(true, 128, 64, 3_000);
        assertTrue(gate.poll(true, 128, 128, 3_500));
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
    void shouldStayOpenWhileTheDriverIsBehind()
    {
        gate.poll(false, 64, 0, 0);

        assertFalse(gate.isClosed());
    }
}

package io.gavel.cluster;

import io.gavel.cluster.config.NodeHeap;
import io.gavel.engine.EngineOutput;
import io.gavel.engine.Exchange;
import io.gavel.engine.capacity.Capacity;
import io.gavel.engine.id.Restores;
import io.gavel.venue.Feature;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class NodeRoomTest
{
    private static final long MIB = 1 << 20;

    private final Exchange exchange = new Exchange(EngineOutput.NONE, Feature.LAST_RELEASED);
    private final Capacity capacity = exchange.venue().capacity();
    private final List<String> warnings = new ArrayList<>();
    private long freeBytes = 1_000 * MIB;
    private final NodeRoom room = new NodeRoom(512 * MIB, () -> freeBytes, 100 * MIB, warnings::add);

    private boolean logsNotice()
    {
        room.look(exchange.venue());
        final DirectBuffer notice = room.takeNotice();
        if (null != notice)
        {
            exchange.onMessage(1, notice, 0, notice.capacity(), 1);
        }
        return null != notice;
    }

    @Test
    void shouldSayNothingUnderOlderRules()
    {
        exchange.onNewLeadershipTerm(1, Feature.LAST_RELEASED - 1, Restores.NONE);
        assertFalse(logsNotice());
    }

    @Test
    void shouldTellTheCapacityOnceAndEachChangeOfTheDisk()
    {
        exchange.onNewLeadershipTerm(1, Feature.LAST_RELEASED, Restores.NONE);
        assertTrue(logsNotice());
        assertEquals(237 * MIB, capacity.bytes());
        assertFalse(logsNotice());

        freeBytes = 199 * MIB;
        assertTrue(logsNotice() && capacity.isDiskFull());
        freeBytes = 240 * MIB;
        assertFalse(logsNotice());
        freeBytes = 260 * MIB;
        assertTrue(logsNotice() && !capacity.isDiskFull());
        assertEquals(2, warnings.size());
    }

    @Test
    void shouldNameAHeapThatWouldDo()
    {
        capacity.bytes(265 * MIB);
        assertEquals("its heap of 512 MiB is too small for the venue's capacity of 265 MiB: start it with " +
            "GAVEL_JAVA_OPTS=-Xmx768m", assertThrows(NodeException.class, () -> room.require(capacity)).getMessage());
        for (long bytes = MIB; bytes < 100_000 * MIB; bytes += bytes / 50)
        {
            assertTrue(NodeHeap.firstCapacityBytes(NodeHeap.heapBytesFor(bytes)) >= bytes, "capacity " + bytes);
        }
    }
}

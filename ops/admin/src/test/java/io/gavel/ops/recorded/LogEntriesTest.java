package io.gavel.ops.recorded;

import io.gavel.engine.session.CommandBatch;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.OrderCancelRequestEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LogEntriesTest
{
    @Test
    void shouldGiveEachCommandOfABatchItsLine()
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final CommandBatch.Builder batch = new CommandBatch.Builder(0);
        for (int seq = 1; seq <= 2; seq++)
        {
            assertTrue(batch.add(buffer, 0, new OrderCancelRequestEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).clientSeq(seq).origClOrdId("id" + seq)
                .limit()));
        }
        final LogEntries entries = new LogEntries();

        entries.onMessage(192, 7, 0, batch.buffer(), 0, batch.length());

        final List<String> lines = entries.documents(64).stream().map(LogEntries::line).toList();
        assertEquals(2, lines.size());
        for (int seq = 1; seq <= 2; seq++)
        {
            assertTrue(lines.get(seq - 1).matches(
                "64 \\S+ .* session 7 seq " + seq + " OrderCancelRequest .*origClOrdId=id" + seq), lines::toString);
        }
        assertFalse(entries.isQuestion());
    }
}

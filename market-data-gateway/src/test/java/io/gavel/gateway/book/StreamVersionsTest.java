package io.gavel.gateway.book;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gavel.gateway.EventEncoder;
import io.gavel.schema.AssetAddedDecoder;
import io.gavel.schema.InstrumentAddedDecoder;
import io.gavel.schema.InstrumentAdjustedDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.Side;
import io.gavel.venue.EventStream;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Streams of a later version, and the private part of each. */
class StreamVersionsTest
{
    private static final int AAPL = 7;

    private final EventEncoder events = new EventEncoder();
    private final MarketsRecorder recorder = new MarketsRecorder();

    /** An event as a later version might have it. */
    private static byte[] event(final int templateId, final int version, final int blockLength)
    {
        final byte[] bytes = new byte[MessageHeaderEncoder.ENCODED_LENGTH + blockLength];
        new MessageHeaderEncoder().wrap(new UnsafeBuffer(bytes), 0)
            .blockLength(blockLength).templateId(templateId).schemaId(2).version(version);
        return bytes;
    }

    @Test
    void shouldPassOverPublicEventsOfALaterVersion()
    {
        events.instrument(AAPL, "AAPL", 1);
        for (int templateId = InstrumentAdjustedDecoder.TEMPLATE_ID + 1;
            templateId < EventStream.PRIVATE_TEMPLATE_ID_MIN;
            templateId++)
        {
            events.raw(event(templateId, 2, 24));
        }
        events.added(AAPL, 1, Side.BUY, 100, 1);
        recorder.apply(events);
        assertEquals(1, recorder.markets.market("AAPL").book().orderCount());
        assertEquals(events.eventSeq(), recorder.markets.market("AAPL").eventSeq());
    }

    @Test
    void shouldNeverReadTheBodyOfAPrivateEvent()
    {
        events.instrument(AAPL, "AAPL", 1);
        recorder.apply(events);
        recorder.changes.clear();
        // These buffers end behind the header: whoever reads on fails.
        final UnsafeBuffer header = new UnsafeBuffer(event(0, 2, 0));
        for (int templateId = EventStream.PRIVATE_TEMPLATE_ID_MIN; templateId < 0xFFFF; templateId++)
        {
            new MessageHeaderEncoder().wrap(header, 0).templateId(templateId).blockLength(200);
            recorder.markets.onEvent(templateId, header, 0, 2);
        }
        assertEquals(List.of(), recorder.changes);
        assertEquals(3, recorder.markets.market("AAPL").eventSeq());
        for (int templateId = InstrumentAddedDecoder.TEMPLATE_ID;
            templateId <= AssetAddedDecoder.TEMPLATE_ID;
            templateId++)
        {
            final int id = templateId;
            assertThrows(IndexOutOfBoundsException.class, () -> recorder.markets.onEvent(id, header, 0, 2));
        }
    }
}

package io.gavel.gateway.book;

import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.republish.Republisher;
import io.gavel.mutation.MutationCheck;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.Side;
import io.gavel.venue.EventStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertTrue;

class SpoiledBookEventsTest
{
    /** The feed counts and logs what its listener throws, but can do nothing about a heap that is full. */
    @Test
    void shouldSpendLittleMemoryOnAnyNumbersInEvents()
    {
        final byte[] valid = new EventEncoder().instrument(7, "AAPL", 1).added(7, 1, Side.BUY, 32_014, 25)
            .added(7, 2, Side.SELL, 32_030, 60).executed(7, 2, Side.BUY, 32_030, 5, 55).deleted(7, 1, 25).batch();

        final int refused = new MutationCheck(1_000).refusingWith(RuntimeException.class).bytes(List.of(valid),
            batch -> EventStream.forEachEvent(
            new MessageHeaderDecoder(), new UnsafeBuffer(batch), 0, batch.length, new Republisher()::onEvent));

        assertTrue(refused > 100);
    }
}

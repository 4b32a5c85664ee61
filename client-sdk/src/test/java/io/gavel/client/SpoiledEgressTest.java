package io.gavel.client;

import io.gavel.client.session.SessionState;
import io.gavel.mutation.MutationCheck;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.ReportBatchEncoder;
import io.gavel.venue.EventStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A message from the venue that is not whole is dropped and reported, and the client goes on. */
class SpoiledEgressTest
{
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    private final ScriptedVenue venue = new ScriptedVenue();

    @Test
    void shouldTakeAnyBytesInPlaceOfEachMessage()
    {
        final List<byte[]> samples = new ArrayList<>();
        trade(message -> !samples.add(message), venue);
        final Set<Integer> kinds = samples.stream().map(SpoiledEgressTest::kind).collect(Collectors.toSet());
        samples.add(batchOf(samples.get(2)));

        new MutationCheck(3_000).bytes(samples, spoiled ->
        {
            final ScriptedVenue spoiling = new ScriptedVenue();
            final AtomicBoolean isSent = new AtomicBoolean();
            // A batch, or a message whose header is spoiled, takes the place of the execution report.
            final int replaced = kinds.contains(kind(spoiled)) ? kind(spoiled) : ExecutionReportDecoder.TEMPLATE_ID;
            trade(message -> kind(message) == replaced && !isSent.getAndSet(true) && spoiling.outbox(1).add(spoiled),
                spoiling);
        });
    }

    @Test
    void shouldReadNothingBehindTheEndOfAReport()
    {
        final SimulatedClient client = new SimulatedClient(venue, 7).connected();
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
        final int length = HEADER + ScriptedVenue.report(buffer, 1, 0).encodedLength();

        client.core().session().onMessage(buffer, 0, length - 1);

        assertEquals(List.of(), client.reports());
        assertGoesOnAfterOneError(client);
    }

    @Test
    void shouldRefuseBatchesInsideBatches()
    {
        final SimulatedClient client = new SimulatedClient(venue, 7).connected();
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
        final int length = HEADER + ScriptedVenue.report(buffer, 1, 0).encodedLength();
        final byte[] inner = batchOf(Arrays.copyOf(buffer.byteArray(), length));
        // As an event of the outer batch, the inner one ends where its fixed part does.
        new MessageHeaderEncoder().wrap(new UnsafeBuffer(inner), 0).blockLength(inner.length - HEADER);

        venue.outbox(1).add(batchOf(inner));
        client.run();

        assertGoesOnAfterOneError(client);
    }

    private static void assertGoesOnAfterOneError(final SimulatedClient client)
    {
        assertEquals(1, client.errors().size(), client.errors()::toString);
        assertTrue(client.errors().get(0).getMessage().startsWith("a message from the venue is malformed"));
        assertFalse(client.now(client.client().cancelOrder(1)).isRejected());
    }

    /** Connects, sends a command of each kind and a query, and lets the predicate lose what the venue answers. */
    private static void trade(final Predicate<byte[]> isLost, final ScriptedVenue venue)
    {
        final SimulatedClient client = new SimulatedClient(venue, 7);
        client.transport().loseOut(isLost);
        if (client.connected().core().session().state() == SessionState.LIVE)
        {
            client.client().cancelOrder(1);
            client.client().massCancel(MassCancel.all());
            client.client().operator().addAccount(0);
            client.client().assets();
            client.client().self();
            client.run();
        }
    }

    private static int kind(final byte[] message)
    {
        return message.length < HEADER ? -1 :
            new MessageHeaderDecoder().wrap(new UnsafeBuffer(message), 0).templateId();
    }

    private static byte[] batchOf(final byte[] event)
    {
        final int start = HEADER + ReportBatchEncoder.BLOCK_LENGTH;
        final UnsafeBuffer batch = new UnsafeBuffer(new byte[start + event.length + 1]);
        new ReportBatchEncoder().wrapAndApplyHeader(batch, 0, new MessageHeaderEncoder());
        batch.putBytes(start, event);
        batch.putByte(start + event.length, EventStream.BATCH_END);
        return batch.byteArray();
    }
}

package io.gavel.gateway.feed;

import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.feed.SnapshotRecords.Kept;
import io.gavel.mutation.MutationCheck;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.Side;
import io.gavel.schema.SnapshotEndEncoder;
import io.gavel.schema.SnapshotEpochEncoder;
import io.gavel.schema.SnapshotEventPositionEncoder;
import io.gavel.schema.SnapshotParticipantEncoder;
import io.gavel.schema.SnapshotVenueEncoder;
import io.gavel.venue.PackedEvents;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Arrays;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Batches and snapshot records, as a follower gets them from a node's archive. */
@Execution(ExecutionMode.SAME_THREAD)
class SpoiledEventsTest
{
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    @Test
    void shouldHandOnOnlyEventsThatLieInsideTheirBatch()
    {
        final byte[] plain = new EventEncoder().instrument(7, "AAPL", 1).added(7, 1, Side.BUY, 32_014, 25)
            .added(7, 2, Side.SELL, 32_030, 60).executed(7, 2, Side.BUY, 32_030, 5, 55).batch();
        final PackedEvents events = new PackedEvents();
        final int length = events.pack(new UnsafeBuffer(plain), 0, plain.length);
        final byte[] packed = Arrays.copyOf(events.buffer().byteArray(), length);
        assertEquals(PackedEvents.END, packed[length - 1]);

        final int refused = new MutationCheck(10_000).refusingWith(IllegalStateException.class).bytes(
            List.of(plain, packed),
            batch -> events.forEachEvent(new UnsafeBuffer(batch), 0, batch.length,
            (templateId, buffer, offset, eventLength, eventSeq) -> buffer.boundsCheck(offset, eventLength)));

        assertTrue(refused > 1_000);
    }

    @Test
    void shouldTakeAnyBytesForARecordOfASnapshot()
    {
        final List<byte[]> records = List.of(record(new SnapshotEventPositionEncoder()),
            record(new SnapshotVenueEncoder()), record(new SnapshotEpochEncoder()),
            record(new SnapshotParticipantEncoder()), record(new SnapshotEndEncoder()));

        new MutationCheck(300).bytes(records,
            record -> new SnapshotRecords(Kept.PRIVATE).onFragment(new UnsafeBuffer(record), 0, record.length, null));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldNotCompleteASnapshotWithARecordThatIsCutShort(final int missingBytes)
    {
        final SnapshotRecords snapshot = new SnapshotRecords(Kept.PUBLIC);
        final UnsafeBuffer position = new UnsafeBuffer(record(new SnapshotEventPositionEncoder()));
        final UnsafeBuffer end = new UnsafeBuffer(record(new SnapshotEndEncoder()));

        snapshot.onFragment(position, 0, position.capacity() - missingBytes, null);
        snapshot.onFragment(end, 0, end.capacity(), null);

        assertEquals(0 == missingBytes, snapshot.isComplete());
    }

    @Test
    void shouldKeepNoParticipantAmongReferenceData()
    {
        final SnapshotRecords snapshot = new SnapshotRecords(Kept.REFERENCE_DATA);
        final byte[] epoch = record(new SnapshotEpochEncoder());

        List.of(record(new SnapshotParticipantEncoder()), epoch)
            .forEach(each -> snapshot.onFragment(new UnsafeBuffer(each), 0, each.length, null));

        assertEquals(List.of(new UnsafeBuffer(epoch)), snapshot.records());
    }

    private static byte[] record(final MessageEncoderFlyweight kind)
    {
        final byte[] record = new byte[HEADER + kind.sbeBlockLength()];
        new MessageHeaderEncoder().wrap(new UnsafeBuffer(record), 0).blockLength(kind.sbeBlockLength())
            .templateId(kind.sbeTemplateId()).schemaId(kind.sbeSchemaId()).version(kind.sbeSchemaVersion());
        return record;
    }
}

package io.gavel.engine.snapshot;

import io.gavel.engine.account.RequestKeys;
import io.gavel.schema.*;
import io.gavel.schema.SnapshotRequestKeysEncoder;
import io.gavel.venue.SchemaVersion;
import java.nio.ByteOrder;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.ObjIntConsumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/** Encodes the records of a snapshot, one at a time, in the schema's version that the venue has. */
abstract class RecordWriter
{
    /** Most rows of a record, where its section has no number of its own. */
    static final int ROWS_MAX = 64;
    static final int BODY = MessageHeaderEncoder.ENCODED_LENGTH;

    private static final int RECORD_BYTES_MAX = 32 * 1024;
    private static final int CL_ORD_IDS_PER_RECORD = 1_000;

    final UnsafeBuffer buffer = new UnsafeBuffer(new byte[RECORD_BYTES_MAX]);

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private SchemaVersion schema;
    private SnapshotOutput output;

    final void schema(final SchemaVersion version)
    {
        schema = version;
    }

    final void output(final SnapshotOutput target)
    {
        output = target;
    }

    /** Begins a record in the buffer with its header. */
    final <R extends MessageEncoderFlyweight> R begin(final R record)
    {
        header.wrap(buffer, 0).blockLength(record.sbeBlockLength()).templateId(record.sbeTemplateId())
            .schemaId(record.sbeSchemaId()).version(record.sbeSchemaVersion());
        record.wrap(buffer, BODY);
        return record;
    }

    /** The record in the buffer is whole. */
    final void send(final MessageEncoderFlyweight record)
    {
        final int written = BODY + record.encodedLength();
        output.onRecord(buffer, 0, schema.rewrite(buffer, 0, written));
        // A field that the next record does not set is zero on every node.
        buffer.setMemory(0, written, (byte)0);
    }

    /** Begins a record of rows, and gives the group that takes them. */
    interface Beginning<G>
    {
        G begin();
    }

    /** The rows of a section, in records of so many at most. */
    final class Rows<G>
    {
        private final MessageEncoderFlyweight record;
        private final int max;
        private final Beginning<G> beginning;
        private G group;
        private int count;

        Rows(final MessageEncoderFlyweight record, final int max, final Beginning<G> beginning)
        {
            this.record = record;
            this.max = max;
            this.beginning = beginning;
        }

        /** The group that the next row goes into. */
        G group()
        {
            if (max == count)
            {
                end();
            }
            if (0 == count++)
            {
                group = beginning.begin();
            }
            return group;
        }

        /** There are no more rows for this record. */
        void end()
        {
            if (count > 0)
            {
                // The group was begun for as many as fit: how many there are stands behind the length of a row.
                buffer.putShort(BODY + record.sbeBlockLength() + Short.BYTES, (short)count, ByteOrder.LITTLE_ENDIAN);
                send(record);
                count = 0;
            }
        }
    }

    /** Writes a section of so many rows: the group of the record that has room takes a row by its number, from 0. */
    final <R extends MessageEncoderFlyweight, G> void writeRows(
        final R record, final BiFunction<R, Integer, G> beginning, final int count, final ObjIntConsumer<G> row)
    {
        final Rows<G> rows = new Rows<>(record, ROWS_MAX, () -> beginning.apply(begin(record), ROWS_MAX));
        for (int i = 0; i < count; i++)
        {
            row.accept(rows.group(), i);
        }
        rows.end();
    }

    final void writeClOrdIds(final int participantId, final Consumer<LongConsumer> hashes)
    {
        final SnapshotClOrdIdsEncoder record = new SnapshotClOrdIdsEncoder();
        final Rows<SnapshotClOrdIdsEncoder.IdsEncoder> rows = new Rows<>(record, CL_ORD_IDS_PER_RECORD, () ->
            begin(record).participantId(participantId).idsCount(CL_ORD_IDS_PER_RECORD));
        hashes.accept((hash) -> rows.group().next().hash(hash));
        rows.end();
    }

    final void writeRequestKeys(final int participantId, final RequestKeys keys)
    {
        writeRows(new SnapshotRequestKeysEncoder(),
            (record, count) -> record.participantId(participantId).keysCount(count), keys.count(), (rows, i) ->
            rows.next().key(keys.keyAt(i)).digest(keys.digest(keys.keyAt(i))).resultId(keys.resultId(keys.keyAt(i))));
    }

    static short flag(final boolean isSet)
    {
        return (short)(isSet ? 1 : 0);
    }
}

package io.gavel.chaos.simulation;

import io.gavel.engine.MessageText;
import io.gavel.schema.ApplyCopiesDecoder;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.MergePointDecoder;
import io.gavel.schema.MergeReplyDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MoveAssetDecoder;
import io.gavel.schema.ReceiveFundsDecoder;
import io.gavel.schema.SendFundsDecoder;
import io.gavel.schema.ShardResultDecoder;
import io.gavel.schema.ShardStepDecoder;
import io.gavel.schema.ShardsChangedDecoder;
import io.gavel.venue.EventStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Messages in a few words, for the trace. */
final class MessageLine
{
    private static final String[] ORDER_ENTRY = {
        "?", "NewOrder", "Cancel", "Replace", "Resume", "MassCancel", "CancelOnDisconnect", "DeadMansTimer" };

    // These are shown in full.
    private static final List<Supplier<MessageDecoderFlyweight>> OF_SHARDS = List.of(ShardsChangedDecoder::new,
        ApplyCopiesDecoder::new, ShardStepDecoder::new, SendFundsDecoder::new, ReceiveFundsDecoder::new,
        MergePointDecoder::new, MergeReplyDecoder::new, ShardResultDecoder::new, MoveAssetDecoder::new);

    private MessageLine()
    {
    }

    /** A message of any schema, by its kind and first field, or an event in full. */
    static String of(final byte[] message)
    {
        if (message.length < MessageHeaderDecoder.ENCODED_LENGTH + Long.BYTES)
        {
            return message.length + " bytes";
        }
        final UnsafeBuffer buffer = new UnsafeBuffer(message);
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, 0);
        for (final Supplier<MessageDecoderFlyweight> each : OF_SHARDS)
        {
            final MessageDecoderFlyweight decoder = each.get();
            if (decoder.sbeSchemaId() == header.schemaId() && decoder.sbeTemplateId() == header.templateId())
            {
                decoder.wrap(buffer, header.encodedLength(), header.blockLength(), header.version());

                // A digest covers salts, which the SDK does not draw from the seed.
                return decoder.toString().replaceFirst("\\(sbe.*?\\):", " ").replaceFirst("(commands|text)=[^|]*$", "")
                    .replaceFirst("digest=[^|]*.", "");
            }
        }
        if (ExecutionReportDecoder.SCHEMA_ID == header.schemaId())
        {
            return new MessageText().event(buffer, 0);
        }
        final int id = header.templateId();
        final long first = buffer.getLong(MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
        final boolean isOrderEntry = io.gavel.schema.ResumeDecoder.SCHEMA_ID == header.schemaId();
        return (isOrderEntry && id < ORDER_ENTRY.length ? ORDER_ENTRY[id] :
            (isOrderEntry ? "order-entry " : "admin ") + id) + " " + first;
    }

    /** The events of a batch. */
    static String ofBatch(final byte[] batch)
    {
        final List<String> lines = new ArrayList<>();
        EventStream.forEachEvent(new MessageHeaderDecoder(), new UnsafeBuffer(batch), 0, batch.length,
            (templateId, buffer, offset, length, eventSeq) -> lines.add(new MessageText().event(buffer, offset)));
        return String.join(" | ", lines);
    }
}

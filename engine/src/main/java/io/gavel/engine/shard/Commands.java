package io.gavel.engine.shard;

import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.venue.SchemaVersion;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.nio.ByteOrder;
import java.util.Arrays;

/** Writes commands that one shard makes for the others. */
public final class Commands
{
    private Commands()
    {
    }

    /** Gives an encoder a buffer of zeros, with its header. */
    public static <E extends MessageEncoderFlyweight> E begin(final E command)
    {
        final ExpandableArrayBuffer buffer =
            new ExpandableArrayBuffer(MessageHeaderEncoder.ENCODED_LENGTH + command.sbeBlockLength());
        new MessageHeaderEncoder().wrap(buffer, 0).blockLength(command.sbeBlockLength())
            .templateId(command.sbeTemplateId()).schemaId(command.sbeSchemaId()).version(command.sbeSchemaVersion());
        command.wrap(buffer, MessageHeaderEncoder.ENCODED_LENGTH);

        return command;
    }

    /** A copy has no use for a client's sequence. That field takes its version, negated to tell the two apart. */
    static byte[] withVersion(final byte[] command, final long version)
    {
        final byte[] copy = Arrays.copyOf(command, command.length);
        new UnsafeBuffer(copy).putLong(MessageHeaderEncoder.ENCODED_LENGTH, -version, ByteOrder.LITTLE_ENDIAN);

        return copy;
    }

    /** In the oldest version that holds it, so that every build makes the same bytes. */
    public static byte[] bytes(final MessageEncoderFlyweight command)
    {
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + command.encodedLength();
        // The buffer has grown only to the last field that was given, and a group's last row may have more.
        command.buffer().checkLimit(length);

        return Arrays.copyOf(command.buffer().byteArray(), SchemaVersion.rewriteAsOldest(command.buffer(), 0, length));
    }
}

package io.gavel.venue;

import io.gavel.schema.MessageHeaderDecoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The admin commands that wait for a second person, each as the bytes of a whole message with its header. He confirms
 * one by sending the same bytes, with a client sequence and a reason of his own.
 */
public final class ProposedCommands
{
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;
    // An id's last two digits are its shard.
    private static final int SHARD_DIGITS = 100;

    private ProposedCommands()
    {
    }

    /** The id of the proposal that an event of a shard has answered. */
    public static long id(final long eventSeq, final int shardId)
    {
        return eventSeq * SHARD_DIGITS + shardId;
    }

    public static int shardOf(final long proposalId)
    {
        return (int)(proposalId % SHARD_DIGITS);
    }

    public static boolean areSame(final byte[] one, final byte[] other)
    {
        return one.length == other.length && Arrays.equals(withWhy(one, ""), withWhy(other, ""));
    }

    /** A copy with another reason, and without its client sequence. */
    public static byte[] withWhy(final byte[] command, final String why)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(new UnsafeBuffer(command), 0);
        // Every admin command ends with its reason, but for the fields that later versions have added.
        final int whyEnd =
            BODY + SchemaVersion.firstBlockLength(header.schemaId(), header.templateId(), header.blockLength());
        final byte[] text = Arrays.copyOf(why.getBytes(StandardCharsets.UTF_8), Why.BYTES_MAX);
        final byte[] copy = command.clone();
        System.arraycopy(text, 0, copy, whyEnd - Why.BYTES_MAX, Why.BYTES_MAX);
        Arrays.fill(copy, BODY, BODY + Long.BYTES, (byte)0);

        return copy;
    }
}

package io.gavel.cluster.logon;

import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

import java.lang.reflect.Method;
import java.util.Arrays;

import static io.aeron.cluster.codecs.MessageHeaderDecoder.ENCODED_LENGTH;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * The messages of Aeron that one stream may carry. Aeron's decoders allocate as much as a field claims to have, so a
 * message is checked here before they see it. The layouts are read from those decoders. A check allocates nothing.
 */
final class AeronMessages
{
    private static final String ARCHIVE = "io.aeron.archive.codecs.";
    private static final String CLUSTER = "io.aeron.cluster.codecs.";

    /** What an archive is asked. */
    static final AeronMessages ARCHIVE_REQUESTS = new AeronMessages(ARCHIVE, """
        ArchiveIdRequest AttachSegmentsRequest AuthConnectRequest BoundedReplayRequest ChallengeResponse
        CloseSessionRequest ConnectRequest DeleteDetachedSegmentsRequest DetachSegmentsRequest ExtendRecordingRequest
        ExtendRecordingRequest2 FindLastMatchingRecordingRequest KeepAliveRequest ListRecordingRequest
        ListRecordingSubscriptionsRequest ListRecordingsForUriRequest ListRecordingsRequest MaxRecordedPositionRequest
        MigrateSegmentsRequest PurgeRecordingRequest PurgeSegmentsRequest RecordingPositionRequest ReplayRequest
        ReplayTokenRequest ReplicateRequest ReplicateRequest2 StartPositionRequest StartRecordingRequest
        StartRecordingRequest2 StopAllReplaysRequest StopPositionRequest StopRecordingByIdentityRequest
        StopRecordingRequest StopRecordingSubscriptionRequest StopReplayRequest StopReplicationRequest
        TaggedReplicateRequest TruncateRecordingRequest UpdateChannelRequest""");

    /** What an archive answers. */
    static final AeronMessages ARCHIVE_ANSWERS = new AeronMessages(ARCHIVE,
        "Challenge ControlResponse Ping RecordingDescriptor RecordingSignalEvent RecordingSubscriptionDescriptor");

    /** What nodes and backups send to a consensus port. */
    static final AeronMessages CONSENSUS = new AeronMessages(CLUSTER, """
        AppendPosition BackupQuery CanvassPosition CatchupPosition ChallengeResponse CommitPosition NewLeadershipTerm
        RequestVote StopCatchup TerminationAck TerminationPosition Vote""");

    /** What a node answers a backup. */
    static final AeronMessages BACKUP_ANSWERS = new AeronMessages(CLUSTER, "BackupResponse Challenge SessionEvent");

    /** Bytes of a message at most. The longest true one, a table of consumers, has less than half of it. */
    static final int LENGTH_MAX = 16 * 1024;

    // The header is four numbers of 16 bits.
    private static final int TEMPLATE_OFFSET = 2;
    private static final int SCHEMA_OFFSET = 4;
    private static final int VERSION_OFFSET = 6;
    private static final int GROUP_HEADER_LENGTH = 4;

    private final Int2ObjectHashMap<Layout> layouts = new Int2ObjectHashMap<>();

    /**
     * A block of fixed fields, perhaps one group of fixed rows, and then the variable fields.
     *
     * @param fieldVersions for each variable field, the schema version that brought it.
     */
    private record Layout(int schemaId, int blockLength, boolean hasGroup, int[] fieldVersions)
    {
    }

    private AeronMessages(final String codecs, final String names)
    {
        try
        {
            for (final String name : names.split("\\s+"))
            {
                final Class<?> decoder = Class.forName(codecs + name + "Decoder");
                layouts.put(constant(decoder, "TEMPLATE_ID"), new Layout(constant(decoder, "SCHEMA_ID"),
                    constant(decoder, "BLOCK_LENGTH"), decoder.getClasses().length > 0, fieldVersions(decoder)));
            }
        }
        catch (final ReflectiveOperationException e)
        {
            throw new IllegalStateException("expected the codecs of Aeron 1.51.0, found others", e);
        }
    }

    private static int constant(final Class<?> decoder, final String name) throws ReflectiveOperationException
    {
        return decoder.getField(name).getInt(null);
    }

    private static int[] fieldVersions(final Class<?> decoder) throws ReflectiveOperationException
    {
        final Method[] methods = decoder.getDeclaredMethods();
        final int[] versions = new int[methods.length];
        int count = 0;
        for (final Method method : methods)
        {
            if (method.getName().endsWith("HeaderLength"))
            {
                versions[count++] =
                    (Integer)decoder.getMethod(method.getName().replace("HeaderLength", "SinceVersion")).invoke(null);
            }
        }
        return Arrays.copyOf(versions, count);
    }

    /** Whether these bytes are one of the messages, and hold all that its lengths and counts claim. */
    boolean isWhole(final DirectBuffer buffer, final int offset, final int length)
    {
        return fits(buffer, offset, length, length);
    }

    /** The same for the first fragment of a message. Only its last field may go on in other fragments. */
    boolean isBeginning(final DirectBuffer buffer, final int offset, final int length)
    {
        return fits(buffer, offset, length, LENGTH_MAX);
    }

    private boolean fits(final DirectBuffer buffer, final int offset, final int length, final int wholeLength)
    {
        final Layout layout = length < ENCODED_LENGTH ? null : layouts.get(uint16(buffer, offset + TEMPLATE_OFFSET));
        if (null == layout || layout.schemaId != uint16(buffer, offset + SCHEMA_OFFSET) ||
            layout.blockLength > uint16(buffer, offset))
        {
            return false;
        }
        long end = ENCODED_LENGTH + uint16(buffer, offset);
        if (layout.hasGroup)
        {
            final int group = offset + (int)end;
            // Rows without bytes would fit in any number.
            if (end + GROUP_HEADER_LENGTH > length || 0 == uint16(buffer, group))
            {
                return false;
            }
            end += GROUP_HEADER_LENGTH + (long)uint16(buffer, group) * uint16(buffer, group + Short.BYTES);
        }
        for (final int since : layout.fieldVersions)
        {
            if (since <= uint16(buffer, offset + VERSION_OFFSET))
            {
                if (end + Integer.BYTES > length)
                {
                    return false;
                }
                end += Integer.BYTES + Integer.toUnsignedLong(buffer.getInt(offset + (int)end, LITTLE_ENDIAN));
            }
        }
        return end <= wholeLength;
    }

    private static int uint16(final DirectBuffer buffer, final int index)
    {
        return Short.toUnsignedInt(buffer.getShort(index, LITTLE_ENDIAN));
    }
}

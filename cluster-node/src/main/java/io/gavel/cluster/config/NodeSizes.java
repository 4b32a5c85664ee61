package io.gavel.cluster.config;

import io.gavel.cluster.logon.ArchiveGuard;
import io.gavel.venue.EventStream;

import static io.aeron.logbuffer.LogBufferDescriptor.PARTITION_COUNT;
import static io.gavel.cluster.config.BoundedEndpoint.SDK_TERM_LENGTH;

/**
 * How much a node holds, and how hard it writes.
 *
 * @param logTermLength     bytes of a term of the log; one of snapshots is no longer.
 * @param ingressTermLength bytes of a term of a client's ingress.
 * @param egressTermLength  bytes of a term of what a session is sent.
 * @param segmentLength     bytes of one file of a recording.
 * @param sparseFiles       where the driver's files are sparse until used.
 */
public record NodeSizes(
    int sessionsMax,
    int sessionsPerParticipantMax,
    int logTermLength,
    int ingressTermLength,
    int egressTermLength,
    int segmentLength,
    Durability durability,
    boolean sparseFiles)
{
    private static final int TERM_MIN = 64 * 1024;
    private static final int TERM_MAX = 1 << 30;
    // The log, that of the term before, and its replays for a node that catches up and for a backup.
    private static final long LOGS = 4;
    private static final long EVENT_STREAMS = 2;
    // Operators and gateways get in however little room there is.
    private static final int SESSIONS_MIN = 32;

    /** What a session takes of the leader's buffers once it has been busy. */
    public long sessionBytes()
    {
        return (long)PARTITION_COUNT * (egressTermLength + (long)Math.max(SDK_TERM_LENGTH, ingressTermLength));
    }

    /**
     * The sessions that a node admits: {@link #sessionsMax}, or as many as fit beside the feeds and its own streams.
     *
     * @param totalBytes of the file system that has the driver's buffers.
     */
    public int sessionsFitting(final long totalBytes, final int feedsMax)
    {
        final long ownBytes = PARTITION_COUNT * (LOGS * logTermLength + EVENT_STREAMS * EventStream.TERM_LENGTH);
        final long freeBytes = totalBytes - ownBytes - ArchiveGuard.feedsBytes(totalBytes, feedsMax);
        return (int)Math.min(sessionsMax, Math.max(SESSIONS_MIN, freeBytes / sessionBytes()));
    }

    static NodeSizes conclude(final NodeContext context)
    {
        final NodeSizes sizes = new NodeSizes(
            context.text(NodeSetting.SESSIONS_MAX).integer(1, 65_536),
            context.text(NodeSetting.SESSIONS_PER_PARTICIPANT_MAX).integer(1, 65_536),
            context.text(NodeSetting.LOG_TERM_LENGTH).powerOfTwo(TERM_MIN, TERM_MAX),
            context.text(NodeSetting.INGRESS_TERM_LENGTH).powerOfTwo(TERM_MIN, TERM_MAX),
            context.text(NodeSetting.EGRESS_TERM_LENGTH).powerOfTwo(TERM_MIN, TERM_MAX),
            context.text(NodeSetting.SEGMENT_LENGTH).powerOfTwo(TERM_MIN, TERM_MAX),
            context.text(NodeSetting.DURABILITY).oneOf(Durability.class),
            context.text(NodeSetting.SPARSE_FILES).bool());
        if (sizes.segmentLength < Math.max(EventStream.TERM_LENGTH, sizes.logTermLength))
        {
            throw new ConfigurationException(context.both(NodeSetting.SEGMENT_LENGTH, NodeSetting.LOG_TERM_LENGTH) +
                ": a segment must hold a whole term of the log, and of the event stream (" +
                (EventStream.TERM_LENGTH >> 20) + "m)");
        }
        return sizes;
    }
}

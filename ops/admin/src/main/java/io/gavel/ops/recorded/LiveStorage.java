package io.gavel.ops.recorded;

import io.gavel.cluster.backup.NodeArchives;
import io.gavel.cluster.storage.LogAdapter;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.SnapshotEventPositionDecoder;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;
import org.agrona.BitUtil;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

import static io.aeron.logbuffer.FrameDescriptor.FRAME_ALIGNMENT;

/** Reads log and snapshots of a running node from any machine, through its archive. It needs no quorum. */
public final class LiveStorage
{
    private static final long SEARCHED_BYTES_MIN = 4L << 20;

    private LiveStorage()
    {
    }

    /**
     * What was found at the end of a log.
     *
     * @param searched how many entries were looked at.
     * @param lines    as {@code ./gavel log} prints them, newest first.
     */
    public record Tail(long searched, List<String> lines)
    {
    }

    /**
     * Searches the last 4 MiB of the committed log, or somewhat more. Credentials are left out before the search.
     *
     * @param search words that a line must all have, in any case. Without any, all but queries and Resume is found.
     */
    public static Tail tail(final Members members, final ArchiveCredentials credentials, final NodeStatus node,
        final String search, final int limit)
    {
        final List<String> words = List.of(search.toLowerCase(Locale.ROOT).strip().split("\\s+"));
        final LogEntries entries = new LogEntries();
        final LogAdapter adapter = new LogAdapter(termId -> true);
        final Deque<String> lines = new ArrayDeque<>();
        final AtomicLong searched = new AtomicLong();
        try (NodeArchives archives = new NodeArchives(members, credentials))
        {
            archives.replay(member(members, node), node.document().path("logRecordingId").asLong(),
                node.commitPosition() - SEARCHED_BYTES_MIN, node.commitPosition(), (buffer, offset, length, header) ->
                {
                    final long position = header.position() - BitUtil.align(header.frameLength(), FRAME_ALIGNMENT);
                    final String wrong = adapter.onEntry(buffer, offset, length, header.position(), false, entries);
                    final List<String> read = wrong != null ? List.of(position + " is not " + wrong) :
                        entries.documents(position).stream().map(LogEntries::line).toList();
                    searched.addAndGet(read.size());
                    read.stream().filter(line -> search.isBlank() ? wrong != null || !entries.isQuestion() :
                        words.stream().allMatch(line.toLowerCase(Locale.ROOT)::contains)).forEach(lines::addFirst);
                    while (lines.size() > limit)
                    {
                        lines.removeLast();
                    }
                });
        }
        return new Tail(searched.get(), List.copyOf(lines));
    }

    /**
     * How many rows each section of a snapshot has, as {@code ./gavel describe} counts them.
     *
     * @param recordingId of the snapshot, as the node's status lists it.
     */
    public static Map<String, Long> describe(
        final Members members, final ArchiveCredentials credentials, final NodeStatus node, final long recordingId)
    {
        final Map<String, Long> counts = new LinkedHashMap<>();
        final SnapshotRows rows = new SnapshotRows((section, row, hash) -> counts.merge(section, 1L, Long::sum));
        final MessageHeaderDecoder record = new MessageHeaderDecoder();
        try (NodeArchives archives = new NodeArchives(members, credentials))
        {
            archives.replay(member(members, node), recordingId, 0, Long.MAX_VALUE, (buffer, offset, length, header) ->
            {
                record.wrap(buffer, offset);
                if (SnapshotEventPositionDecoder.SCHEMA_ID == record.schemaId() &&
                    SnapshotEventPositionDecoder.TEMPLATE_ID != record.templateId())
                {
                    rows.onRecord(buffer, offset, length);
                }
            });
        }
        return counts;
    }

    private static Members.Node member(final Members members, final NodeStatus node)
    {
        return members.nodes().get(node.document().path("nodeId").asInt());
    }
}

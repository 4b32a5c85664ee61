package io.gavel.cluster.retention;

import io.gavel.cluster.config.RetentionLimits;
import io.gavel.cluster.storage.Recording;

import java.util.List;
import java.util.function.Predicate;

/**
 * What a directory keeps by its limits alone, whoever may be behind. A snapshot stays together with the log and the
 * events that follow it, so the first limit that one of the three reaches drops it.
 *
 * @param snapshotsFrom log position of the oldest snapshot that stays.
 * @param logFrom       where a file of the log begins, or the recording.
 * @param eventsFrom    the same for the events.
 */
record RetentionPlan(long snapshotsFrom, long logFrom, long eventsFrom)
{
    /** So many of the newest snapshots stay, whatever the limits say. */
    static final int SNAPSHOTS_MIN = 2;

    private static final long CUT_BYTES_MAX = 32 << 20;

    /** A snapshot that the directory could start from. */
    record Snapshot(long logPosition, long eventPosition, long timeMs, long bytes)
    {
    }

    /** A recording, and the position that it has reached. */
    record Extent(Recording recording, long end)
    {
        long start()
        {
            return recording.startPosition();
        }

        /** The start of the file that holds a position. */
        long fileOf(final long position)
        {
            return position <= start() ? start() : Math.max(start(), recording.segmentBase(position));
        }
    }

    /**
     * Works it out.
     *
     * @param snapshots  oldest first.
     * @param eventsAged position before which the events are older than their limit.
     */
    static RetentionPlan of(final RetentionLimits limits, final List<Snapshot> snapshots, final Extent log,
        final Extent events, final long eventsAged, final long nowMs)
    {
        if (snapshots.size() < SNAPSHOTS_MIN)
        {
            return new RetentionPlan(0, log.start(), events.start());
        }
        int oldest = snapshots.size() - SNAPSHOTS_MIN;
        // A node that starts reads the message that ends at its snapshot's position.
        final long needed = Math.min(snapshots.get(oldest).eventPosition() - 1, events.end() - ColdReplay.HOT_BYTES);
        final long eventsFrom =
            events.fileOf(Math.min(needed, Math.max(eventsAged, events.end() - limits.events().bytes())));

        final Predicate<Snapshot> isWithinLimits = (snapshot) ->
            log.end() - snapshot.logPosition() <= limits.log().bytes() &&
            nowMs - snapshot.timeMs() <= limits.log().ageMs() &&
            (0 == eventsFrom || snapshot.eventPosition() > eventsFrom);
        long bytes = snapshots.subList(oldest, snapshots.size()).stream().mapToLong(Snapshot::bytes).sum();
        while (oldest > 0 && isWithinLimits.test(snapshots.get(oldest - 1)) &&
            bytes + snapshots.get(oldest - 1).bytes() <= limits.snapshotBytes())
        {
            bytes += snapshots.get(--oldest).bytes();
        }
        // A log from position 0 needs no snapshot.
        final boolean isWholeLog = 0 == log.start() &&
            isWithinLimits.test(new Snapshot(0, 0, log.recording().startTimestampMs(), 0));
        final long from = snapshots.get(oldest).logPosition();
        return new RetentionPlan(from, isWholeLog ? 0 : log.fileOf(from), eventsFrom);
    }

    /**
     * How far one round cuts a recording that is to begin at a position: by 32 MiB at most, or by one larger file.
     * The archive deletes the files on the thread that writes the log.
     */
    static long nextCut(final Recording recording, final long from)
    {
        return Math.min(from, recording.startPosition() + Math.max(CUT_BYTES_MAX, recording.segmentFileLength()));
    }

    /** Where something may begin that the limits want from one position, and somebody who is behind from another. */
    static long held(final long wanted, final long needed, final long holdBytes)
    {
        return Math.min(wanted, Math.max(needed, wanted - holdBytes));
    }
}

package io.gavel.cluster.backup;

import java.nio.file.Path;
import java.util.List;

/**
 * How far a backup is.
 *
 * @param state             of the copying of log and snapshots: BACKUP_QUERY, SNAPSHOT_RETRIEVE, BACKING_UP and others.
 * @param followedNode      whose log is copied, -1 where none is.
 * @param logPosition       up to which the log is copied, bytes; 0 before any of it is.
 * @param eventPosition     up to which the events are copied, bytes; 0 before any of them is.
 * @param eventsNode        whose events are copied now, -1 where none are.
 * @param snapshotPositions log positions of the snapshots that are held, ascending.
 * @param lastFailure       what went wrong last, or an empty text.
 * @param setAside          directories of the copies of histories that the venue has given up, oldest first.
 */
public record BackupStatus(
    String state,
    int followedNode,
    long logPosition,
    long eventPosition,
    int eventsNode,
    List<Long> snapshotPositions,
    String lastFailure,
    List<Path> setAside)
{
    /** Copies the lists. */
    public BackupStatus
    {
        snapshotPositions = List.copyOf(snapshotPositions);
        setAside = List.copyOf(setAside);
    }

    /** Of a backup that has set no copy aside. */
    public BackupStatus(final String state, final int followedNode, final long logPosition, final long eventPosition,
        final int eventsNode, final List<Long> snapshotPositions, final String lastFailure)
    {
        this(state, followedNode, logPosition, eventPosition, eventsNode, snapshotPositions, lastFailure, List.of());
    }
}

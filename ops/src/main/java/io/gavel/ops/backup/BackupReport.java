package io.gavel.ops.backup;

import io.gavel.cluster.backup.BackupStatus;
import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.watch.VenueStatus;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * How far a backup is, beside the venue that it follows.
 *
 * @param commitPosition up to which the venue's log is committed, -1 where no node answers.
 * @param eventPosition  up to which the venue's events are recorded, -1 where no node answers.
 * @param logMoved       when the copy of the log last grew, or lacked nothing.
 * @param eventsMoved    the same of the events.
 */
record BackupReport(BackupStatus backup, long commitPosition, long eventPosition, Instant time, Instant logMoved,
    Instant eventsMoved, boolean isPathStalled)
{
    /** The file in a backup's directory that tells how far it is: {@code ./gavel purge} reads it. */
    static final String FILE = "backup.json";

    private static final long STALLED_SECONDS = 15;
    private static final String FAILED = "FAILED";
    private static final String UNKNOWN = "unknown";

    /** Of a backup that has just started. */
    static BackupReport first(final BackupStatus backup, final Instant now)
    {
        return new BackupReport(backup, -1, -1, now, now, now, false);
    }

    /** The report that follows this one. */
    BackupReport next(final BackupStatus copied, final boolean stallsOnPath, final VenueStatus venue, final Instant now)
    {
        final long committed = venue.highest(NodeStatus::commitPosition);
        final long recorded = venue.highest(node -> node.document().path("eventRecordedPosition").asLong(-1));
        return new BackupReport(copied, committed, recorded, now,
            copied.logPosition() != backup.logPosition() || copied.logPosition() >= committed ? now : logMoved,
            copied.eventPosition() != backup.eventPosition() || copied.eventPosition() >= recorded ? now : eventsMoved,
            stallsOnPath);
    }

    /** The last report of a copy that can't go on. It keeps the positions that were reached. */
    BackupReport failed(final String reason, final Instant now)
    {
        return new BackupReport(new BackupStatus(FAILED, -1, backup.logPosition(), backup.eventPosition(), -1,
            backup.snapshotPositions(), reason, backup.setAside()), -1, -1, now, now, now, false);
    }

    boolean isFailed()
    {
        return FAILED.equals(backup.state());
    }

    /** For how long the log or the events have been behind without moving, in seconds. */
    long stalledSeconds()
    {
        return Duration.between(logMoved.isBefore(eventsMoved) ? logMoved : eventsMoved, time).toSeconds();
    }

    /** Fetching a snapshot moves neither log nor events for long, so there only the path can tell. */
    boolean isStalled()
    {
        return (isPathStalled || "BACKING_UP".equals(backup.state())) && stalledSeconds() >= STALLED_SECONDS;
    }

    /** A clause for an operator, if it has failed, or has lacked something for 15 s without copying. */
    Optional<String> problem()
    {
        if (isFailed())
        {
            return Optional.of("a copy has failed, and its log says why");
        }
        final boolean lacksNode = backup.followedNode() < 0 && stalledSeconds() >= STALLED_SECONDS;

        return Optional.of("it has copied nothing for " + stalledSeconds() + " s")
            .filter(_ -> isStalled() || lacksNode);
    }

    /** How many bytes of the log are not copied yet: -1 where no node tells how far the venue is. */
    long lagBytes()
    {
        return commitPosition < 0 ? -1 : Math.max(0, commitPosition - backup.logPosition());
    }

    /** How many bytes of the events are not copied yet: -1 where no node tells how far the venue is. */
    long eventLagBytes()
    {
        return eventPosition < 0 ? -1 : Math.max(0, eventPosition - backup.eventPosition());
    }

    /** Whether all of some nodes have deleted the log or the events that a backup needs next. */
    static boolean isOverrun(final BackupStatus backup, final List<NodeStatus> nodes)
    {
        return isBefore(backup.logPosition(), "logStart", nodes) ||
            isBefore(backup.eventPosition(), "coldStart", nodes);
    }

    private static boolean isBefore(final long position, final String start, final List<NodeStatus> nodes)
    {
        return position > 0 && nodes.stream().allMatch(node -> position < node.retention().path(start).asLong());
    }

    ObjectNode document()
    {
        final ObjectNode document = Output.object()
            .put("time", time.toString())
            .put("state", isStalled() ? "STALLED" : backup.state())
            .put("stalledSeconds", stalledSeconds())
            .put("followedNode", backup.followedNode())
            .put("logPosition", backup.logPosition())
            .put("commitPosition", commitPosition)
            .put("lagBytes", lagBytes())
            .put("eventsNode", backup.eventsNode())
            .put("eventPosition", backup.eventPosition())
            .put("venueEventPosition", eventPosition)
            .put("eventLagBytes", eventLagBytes())
            .put("lastFailure", backup.lastFailure());
        final ArrayNode snapshots = document.putArray("snapshotPositions");
        backup.snapshotPositions().forEach(snapshots::add);
        final ArrayNode setAside = document.putArray("setAside");
        backup.setAside().forEach(copy -> setAside.add(copy.toString()));
        return document;
    }

    String line()
    {
        if (isFailed())
        {
            return FAILED + ": " + backup.lastFailure();
        }
        final int held = backup.snapshotPositions().size();
        return (isStalled() ? "STALLED for " + stalledSeconds() + " s, see ./gavel doctor; " : "") +
            (backup.followedNode() < 0 ? "looking for a node" : "following node " + backup.followedNode()) +
            ": log " + backup.logPosition() + ", behind by " + bytes(lagBytes()) +
            "; events " + backup.eventPosition() + ", behind by " + bytes(eventLagBytes()) +
            "; snapshots " + held + (held == 0 ? "" : ", newest at " + backup.snapshotPositions().get(held - 1)) +
            (backup.setAside().isEmpty() ? "" : "; copies set aside " + backup.setAside().size()) +
            (backup.followedNode() < 0 && !backup.lastFailure().isEmpty() ? " (" + backup.lastFailure() + ")" : "");
    }

    private static String bytes(final long count)
    {
        return count < 0 ? UNKNOWN : count + " bytes";
    }

    /** Writes the file in one step, with further fields. */
    void write(final Path dir, final ObjectNode more) throws IOException
    {
        final Path written = dir.resolve(FILE + ".tmp");
        Files.write(written, Output.JSON.writeValueAsBytes(document().setAll(more)));
        Files.move(written, dir.resolve(FILE), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}

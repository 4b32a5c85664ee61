package io.gavel.ops.backup;

import io.gavel.cluster.backup.BackupStatus;
import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.venue.Members;
import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class BackupReportTest
{
    private static final VenueStatus VENUE = new VenueStatus(Members.parse("a:9000"), List.of(Optional.of(
        new NodeStatus(Output.object().put("commitPosition", 1_000).put("eventRecordedPosition", 1_000)))),
        Optional.empty(), false);

    private BackupReport report = BackupReport.first(copied(0, 0), Instant.EPOCH);

    @Test
    void shouldCallABackupStalledWhoseLogGrowsButWhoseEventsDoNot()
    {
        assertEquals("BACKING_UP", stateAt(14, 100, 0));
        assertEquals("STALLED", stateAt(15, 200, 0));
        assertTrue(report.line().startsWith("STALLED for 15 s"), report.line());
        assertEquals("BACKING_UP", stateAt(16, 1_000, 1_000));
        assertEquals("BACKING_UP", stateAt(600, 1_000, 1_000));
    }

    @Test
    void shouldCallTheFetchingOfASnapshotStalledOnlyWhereItsPathIs()
    {
        final BackupStatus fetching = new BackupStatus("SNAPSHOT_RETRIEVE", 0, 0, 0, 0, List.of(), "");

        assertFalse(report.next(fetching, false, VENUE, Instant.ofEpochSecond(60)).isStalled());
        assertTrue(report.next(fetching, true, VENUE, Instant.ofEpochSecond(60)).isStalled());
    }

    private String stateAt(final int seconds, final long log, final long events)
    {
        report = report.next(copied(log, events), false, VENUE, Instant.ofEpochSecond(seconds));
        return report.document().path("state").asString();
    }

    private static BackupStatus copied(final long log, final long events)
    {
        return new BackupStatus("BACKING_UP", 0, log, events, 0, List.of(), "");
    }
}

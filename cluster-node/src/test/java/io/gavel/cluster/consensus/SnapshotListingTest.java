package io.gavel.cluster.consensus;

import static java.nio.ByteBuffer.allocateDirect;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.Counter;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotListingTest
{
    private final ConsensusModule.Context module = new ConsensusModule.Context();
    private final CompletableFuture<Boolean> isWhole = new CompletableFuture<>();
    private RecordingLog log;

    @BeforeEach
    void takeASnapshotThatIsStillWritten(@TempDir final Path dir)
    {
        final CountersManager counters =
            new CountersManager(new UnsafeBuffer(allocateDirect(4_096)), new UnsafeBuffer(allocateDirect(1_024)));
        log = new RecordingLog(dir.toFile(), true);
        log.appendTerm(0, 0, 0, 1);
        module.recordingLog(log).snapshotCounter(new Counter(counters, counters.allocate("snapshots")));
        SnapshotListing.of(module).defer(10, isWhole);
        take(10, 640);
    }

    @AfterEach
    void close()
    {
        log.close();
    }

    private void take(final long serviceRecordingId, final long logPosition)
    {
        SnapshotListing.hold(log, serviceRecordingId, 0, 0, logPosition, 2, 0, module);
        SnapshotListing.hold(log, serviceRecordingId + 1, 0, 0, logPosition, 2, -1, module);
    }

    private List<Long> recordings()
    {
        log.reload();
        return log.entries().stream().map((entry) -> entry.recordingId).toList();
    }

    @Test
    void shouldListNothingBeforeTheOldestIsWhole()
    {
        take(12, 1_280);
        SnapshotListing.list(module);
        assertEquals(List.of(0L), recordings());
        assertEquals(0, module.snapshotCounter().get());

        isWhole.complete(true);
        SnapshotListing.list(module);
        assertEquals(List.of(0L, 10L, 11L, 12L, 13L), recordings());
        assertEquals(2, module.snapshotCounter().get());
    }

    @Test
    void shouldNeverListOneThatFailed()
    {
        isWhole.complete(false);
        take(12, 1_280);

        SnapshotListing.list(module);
        assertEquals(List.of(0L, 12L, 13L), recordings());
        assertEquals(1, module.snapshotCounter().get());
    }

    @Test
    void shouldListOneThatOutlastsAnElectionUnderItsOwnTerm()
    {
        log.appendTerm(0, 1, 960, 3);
        isWhole.complete(true);

        SnapshotListing.list(module);
        assertEquals(960, log.getTermEntry(1).termBaseLogPosition);
        assertEquals(10, log.getLatestSnapshot(0).recordingId);
        assertEquals(List.of(0L, 10L, 11L, 0L), recordings());
    }
}

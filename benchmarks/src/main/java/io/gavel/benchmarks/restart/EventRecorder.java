package io.gavel.benchmarks.restart;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.ArchivingMediaDriver;
import io.aeron.archive.checksum.Checksums;
import io.aeron.archive.client.AeronArchive;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.gavel.cluster.events.EventPublisher;
import io.gavel.venue.Members;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SleepingIdleStrategy;

/** What a gateway sees of a node: an archive that records the events, here without an engine that makes them. */
final class EventRecorder implements AutoCloseable
{
    private static final long IDLE_NS = TimeUnit.MICROSECONDS.toNanos(50);

    private final EventTape tape;
    private final ArchivingMediaDriver driver;
    private final Aeron aeron;
    private final EventPublisher events;

    EventRecorder(final Path directory, final Members.Node node, final EventTape tape)
    {
        this.tape = tape;
        final String aeronDirectory = CommonContext.generateRandomDirName();
        driver = ArchivingMediaDriver.launch(
            new MediaDriver.Context()
                .aeronDirectoryName(aeronDirectory)
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .termBufferSparseFile(true)
                .threadingMode(ThreadingMode.SHARED),
            new Archive.Context()
                .aeronDirectoryName(aeronDirectory)
                .archiveDir(directory.toFile())
                .controlChannel("aeron:udp?endpoint=" + node.archiveEndpoint())
                .replicationChannel("aeron:udp?endpoint=" + node.host() + ":0")
                .recordChecksum(Checksums.crc32c())
                .replayChecksum(Checksums.crc32c())
                .recordingEventsEnabled(false)
                .threadingMode(ArchiveThreadingMode.SHARED));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(aeronDirectory));
        final AeronArchive.Context archive = new AeronArchive.Context()
            .aeron(aeron)
            .ownsAeronClient(false)
            .controlRequestChannel("aeron:ipc?term-length=64k")
            .controlResponseChannel("aeron:ipc?term-length=64k");
        // A stream from its beginning needs no peers.
        events = EventPublisher.open(aeron, archive, new SleepingIdleStrategy(IDLE_NS), null, 0, 0);
    }

    /** Publishes the next batch of the tape. */
    synchronized void publish()
    {
        final int length = tape.next();
        events.publish(events.eventSeq() + 1, tape.eventSeq(), tape.buffer(), 0, length);
    }

    /** Of the last event that was published. */
    synchronized long eventSeq()
    {
        return tape.eventSeq();
    }

    /** Waits until all is recorded; returns how much it is: bytes. */
    long awaitRecorded()
    {
        events.awaitRecorded();
        return events.position();
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(events, aeron, driver);
    }
}

package io.gavel.cluster.duty;

import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.ArchivingMediaDriver;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.gavel.cluster.TestCluster;
import io.gavel.venue.EventStream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A real archive that syncs each write. The thrift's clock is held. */
@Timeout(120)
class ArchiveThriftTest
{
    private static final String IPC = "aeron:ipc?term-length=64k";
    private static final int OTHER_STREAM_ID = 77;

    private final AtomicLong nowMs = new AtomicLong();
    private final AtomicLong cycles = new AtomicLong();
    private ArchivingMediaDriver node;
    private AeronArchive archive;
    private ArchiveThrift thrift;

    @TempDir
    private Path dir;

    @BeforeEach
    void launch()
    {
        final String aeronDir = dir.resolve("aeron").toString();
        final Archive.Context context = new Archive.Context().archiveDir(dir.resolve("archive").toFile())
            .controlChannelEnabled(false).replicationChannel("aeron:udp?endpoint=127.0.0.1:0")
            .archiveClientContext(new AeronArchive.Context().controlResponseChannel(IPC))
            .threadingMode(ArchiveThreadingMode.SHARED).fileSyncLevel(1).catalogFileSyncLevel(1)
            .segmentFileLength(1 << 20).threadFactory(Thread::new).idleStrategySupplier(Polling::new);
        thrift = new ArchiveThrift(context, nowMs::get);
        node = ArchivingMediaDriver.launch(new MediaDriver.Context().aeronDirectoryName(aeronDir)
            .threadingMode(ThreadingMode.SHARED).sharedIdleStrategy(new SleepingMillisIdleStrategy()), context);
        archive = AeronArchive.connect(new AeronArchive.Context().aeronDirectoryName(aeronDir)
            .controlRequestChannel(IPC).controlResponseChannel(IPC));
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(archive, node);
    }

    @Test
    void shouldSyncEveryRecordingButThatOfTheEnginesEvents() throws IOException
    {
        final String port =
            "aeron:udp?term-length=64k|endpoint=" + TestCluster.freeMembers(1).nodes().get(0).logEndpoint();
        final Publication events = record(IPC, EventStream.STREAM_ID);
        final Publication log = record(IPC, OTHER_STREAM_ID);
        final Publication fromPeer = record(port, EventStream.STREAM_ID);
        passInterval();

        assertEquals(List.of(recordingId(log) + "-0.rec", recordingId(fromPeer) + "-0.rec"),
            syncedFiles(() -> List.of(events, log, fromPeer).forEach(this::write)));
    }

    @Test
    void shouldSyncEventsOnceWhenManyHaveGathered() throws IOException
    {
        final Publication events = record(IPC, EventStream.STREAM_ID);
        passInterval();

        assertEquals(List.of(recordingId(events) + "-0.rec"), syncedFiles(() ->
        {
            while (events.position() < ArchiveThrift.UNSYNCED_BYTES * 3 / 2)
            {
                write(events, events.maxMessageLength());
            }
        }));
    }

    @Test
    void shouldSendAnUnhurriedReaderAllEventsAndTheEndWithItsNextBatch()
    {
        final Publication events = record(IPC, EventStream.STREAM_ID);
        final Subscription hurried = archive.replay(recordingId(events), 0, Long.MAX_VALUE, "aeron:ipc", 1);
        final Subscription unhurried = archive.replay(
            recordingId(events), 0, Long.MAX_VALUE, "aeron:ipc?alias=" + EventStream.UNHURRIED_ALIAS, 2);
        until(() -> hurried.isConnected() && unhurried.isConnected());
        // A replay is connected before the archive has its session, which is what the thrift holds.
        until(() -> 2 == node.archive().context().replaySessionCounter().get());
        passInterval();

        for (int i = 0; i < 3; i++)
        {
            write(events);
            until(() -> 1 == read(hurried));
        }

        final long recordingId = recordingId(events);
        archive.stopRecording(IPC, EventStream.STREAM_ID);
        until(() -> archive.getStopPosition(recordingId) > 0);
        assertEquals(0, read(unhurried));

        passInterval();
        assertEquals(3, read(unhurried));
        until(() -> 0 == node.archive().context().replaySessionCounter().get());
    }

    private List<String> syncedFiles(final Runnable writes) throws IOException
    {
        try (Recording syncs = new Recording())
        {
            syncs.enable("jdk.FileForce").withoutThreshold();
            syncs.start();
            writes.run();
            syncs.dump(dir.resolve("syncs.jfr"));
        }

        return RecordingFile.readAllEvents(dir.resolve("syncs.jfr")).stream()
            .filter((sync) -> "jdk.FileForce".equals(sync.getEventType().getName()))
            .map((sync) -> Path.of(String.valueOf(sync.getString("path"))))
            .filter((file) -> file.startsWith(dir.resolve("archive")))
            .map((file) -> file.getFileName().toString()).sorted().toList();
    }

    private static int read(final Subscription replay)
    {
        return replay.poll((buffer, offset, length, header) -> assertEquals(Long.BYTES, length), 10);
    }

    private Publication record(final String channel, final int streamId)
    {
        archive.startRecording(channel, streamId, SourceLocation.REMOTE);
        final Publication stream = archive.context().aeron().addExclusivePublication(channel, streamId);
        until(() -> CountersReader.NULL_COUNTER_ID != counterId(stream));
        return stream;
    }

    private void write(final Publication stream)
    {
        write(stream, Long.BYTES);
    }

    private void write(final Publication stream, final int length)
    {
        until(() -> stream.offer(new UnsafeBuffer(new byte[length])) > 0);
        until(() -> counters().getCounterValue(counterId(stream)) == stream.position());
    }

    private long recordingId(final Publication stream)
    {
        return RecordingPos.getRecordingId(counters(), counterId(stream));
    }

    private int counterId(final Publication stream)
    {
        return RecordingPos.findCounterIdBySession(counters(), stream.sessionId(), archive.archiveId());
    }

    private CountersReader counters()
    {
        return archive.context().aeron().countersReader();
    }

    private void passInterval()
    {
        nowMs.addAndGet(ArchiveThrift.BATCH_INTERVAL_MS);
        final long cyclesBefore = cycles.get();
        until(() -> cycles.get() > cyclesBefore + 4);
    }

    private static void until(final Callable<Boolean> condition)
    {
        await().pollInSameThread().pollInterval(Duration.ofMillis(1)).atMost(Duration.ofSeconds(30)).until(condition);
    }

    private final class Polling implements IdleStrategy
    {
        private final IdleStrategy pause = new SleepingMillisIdleStrategy();

        @Override
        public void idle(final int workCount)
        {
            thrift.poll();
            cycles.incrementAndGet();
            pause.idle(workCount);
        }

        @Override
        public void idle()
        {
            pause.idle();
        }

        @Override
        public void reset()
        {
            pause.reset();
        }
    }
}

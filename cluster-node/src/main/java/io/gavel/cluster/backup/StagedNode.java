package io.gavel.cluster.backup;

import io.aeron.Aeron;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchivingMediaDriver;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.RecordingSignal;
import io.gavel.cluster.CrashRecovery;
import io.gavel.cluster.config.DataDirectory;
import io.gavel.process.Startup;
import io.gavel.venue.DriverDirectory;
import java.io.File;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/** The files of a node in the making, locked, and an archive of their own that is reached by nobody else. */
public final class StagedNode implements AutoCloseable
{
    private static final String LOOPBACK = "aeron:udp?endpoint=127.0.0.1:0";
    private static final long PARK_FIRST_NS = 10_000;
    private static final long PARK_MAX_NS = 200_000;
    private static final long DELETE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final DataDirectory directory;
    private DriverDirectory driverDirectory;
    private ArchivingMediaDriver driver;
    private AeronArchive archive;
    private boolean isDeleted;

    /**
     * Takes the directory, and starts an archive on it, which works out where recordings end whose process was killed.
     */
    StagedNode(final Path dir)
    {
        this(dir, Archive.Configuration.segmentFileLength());
    }

    /** Takes a directory whose new recordings get files of so many bytes. */
    public StagedNode(final Path dir, final int segmentLength)
    {
        directory = DataDirectory.lock(dir.toFile());
        Startup.orClose(this, (node) -> node.launch(segmentLength));
    }

    private void launch(final int segmentLength)
    {
        driverDirectory = DriverDirectory.create();
        final String aeronDir = driverDirectory.path();
        final CrashRecovery recovery = new CrashRecovery(
            directory, new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        recovery.removeTraces();
        driver = recovery.launch(() -> ArchivingMediaDriver.launch(
            Backup.driver(aeronDir, idle()),
            Backup.archive(aeronDir, directory)
                .segmentFileLength(segmentLength)
                .archiveClientContext(new AeronArchive.Context().controlResponseChannel(LOOPBACK))
                .replicationChannel(LOOPBACK)
                .idleStrategySupplier(StagedNode::idle)));
        archive = AeronArchive.connect(Backup.localArchive()
            .aeron(Aeron.connect(new Aeron.Context().aeronDirectoryName(aeronDir)))
            .ownsAeronClient(true)
            .recordingSignalConsumer((controlSessionId, correlationId, id, subscriptionId, position, signal) ->
                isDeleted |= RecordingSignal.DELETE == signal));
    }

    /**
     * Cuts a recording, and waits until its files are gone.
     *
     * @param position where a message ends.
     */
    void truncate(final long recordingId, final long position)
    {
        isDeleted = false;
        archive.truncateRecording(recordingId, position);
        final long deadlineNs = System.nanoTime() + DELETE_TIMEOUT_NS;
        final IdleStrategy idle = idle();
        while (!isDeleted)
        {
            if (System.nanoTime() - deadlineNs > 0)
            {
                throw new BackupException("recording " + recordingId + " was not cut at position " + position +
                    " in time: look after the disk, and try again");
            }
            idle.idle(archive.pollForRecordingSignals());
        }
    }

    static IdleStrategy idle()
    {
        return new BackoffIdleStrategy(1, 1, PARK_FIRST_NS, PARK_MAX_NS);
    }

    public AeronArchive archive()
    {
        return archive;
    }

    public File cluster()
    {
        return directory.cluster();
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(archive, driver, driverDirectory, directory);
    }
}

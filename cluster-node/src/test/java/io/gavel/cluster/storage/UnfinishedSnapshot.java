package io.gavel.cluster.storage;

import io.aeron.archive.client.AeronArchive;
import io.aeron.logbuffer.FrameDescriptor;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.agrona.BitUtil;

/** Leaves the only snapshot of a stopped node as a kill does that comes while the archive writes it. */
public final class UnfinishedSnapshot
{
    private static final int PAGE = 4096;

    private UnfinishedSnapshot()
    {
    }

    /** Ends it with the frame that holds a position: whole, or torn where its last page begins. */
    public static void endAt(final Path dataDir, final long position, final boolean isTorn) throws IOException
    {
        final NodeFiles files = NodeFiles.ofLocked(dataDir);
        final NodeStorage storage = NodeStorage.read(files);
        final RecordingLogFile.Entry entry = storage.newestSnapshot().service();
        final Recording recording = storage.catalog().find(entry.recordingId());
        final NodeStorage.Place last = storage.places(recording, 0).stream()
            .filter((frame) -> frame.offset() + frame.length() > position).findFirst().orElseThrow();
        final long end = last.offset() + BitUtil.align(last.length(), FrameDescriptor.FRAME_ALIGNMENT);

        try (RandomAccessFile segment = new RandomAccessFile(last.file().toFile(), "rw"))
        {
            segment.setLength(isTorn ? (end - 1) & -PAGE : end);
            segment.setLength(recording.segmentFileLength());
        }
        storage.catalog().setStopPosition(recording, AeronArchive.NULL_POSITION);
        Files.write(files.recordingLog(), Arrays.copyOf(Files.readAllBytes(files.recordingLog()), entry.offset()));
    }
}

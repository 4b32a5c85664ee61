package io.gavel.cluster.storage;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.function.Consumer;
import org.agrona.collections.MutableBoolean;

/**
 * Ends the recordings that a killed process left open, before an archive is launched on them.
 *
 * <p>Aeron's archive would do it, but reads a file by the mebibyte. If the last frame crosses the end of such a part,
 * it looks for that frame outside its buffer, and never starts. It can also take a torn frame for a whole one.
 */
public final class OpenRecordings
{
    private OpenRecordings()
    {
    }

    /** Stops each behind its last whole frame, and tells of each whose torn frame it cuts off. It can be repeated. */
    public static void stop(final NodeFiles files, final Consumer<Recording> onTorn) throws IOException
    {
        if (!MappedFile.exists(files.catalog()))
        {
            return;
        }
        final ArchiveCatalog catalog = ArchiveCatalog.read(files);
        for (final Recording recording : catalog.recordings())
        {
            if (!recording.isStopped())
            {
                stop(files, catalog, recording, onTorn);
            }
        }
    }

    private static void stop(final NodeFiles files, final ArchiveCatalog catalog, final Recording recording,
        final Consumer<Recording> onTorn) throws IOException
    {
        // Damage is not a kill's work, and is never cut off here. If it hides the end, the archive has to find that.
        final MutableBoolean endsInDamage = new MutableBoolean();
        final FrameReader frames = new FrameReader(files.archive(), recording,
            NodeStorage.lastFileOf(files, recording), Long.MAX_VALUE, (fault) -> endsInDamage.set(true));
        try (frames)
        {
            while (frames.next())
            {
                endsInDamage.set(false);
            }
        }
        final long end = frames.position();
        if (frames.isTorn())
        {
            onTorn.accept(recording);
            eraseFrom(files, recording, end);
        }
        if (frames.isTorn() || !endsInDamage.get())
        {
            catalog.setStopPosition(recording, end);
        }
    }

    /** Fills the segment that has a position with zeros from there on. */
    static void eraseFrom(final NodeFiles files, final Recording recording, final long position) throws IOException
    {
        try (RandomAccessFile segment = new RandomAccessFile(
            files.archive().resolve(recording.segmentFile(position)).toFile(), "rw"))
        {
            segment.setLength(position - recording.segmentBase(position));
            segment.setLength(recording.segmentFileLength());
            segment.getFD().sync();
        }
    }
}

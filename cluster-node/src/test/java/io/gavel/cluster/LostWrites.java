package io.gavel.cluster;

import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeStorage;
import io.gavel.cluster.storage.Recording;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;

/** Leaves the directory of a stopped node as a power cut could have left it. */
public final class LostWrites
{
    private static final int PAGE = 4096;

    private LostWrites()
    {
    }

    /** Drops the log from a position to the end of its page, and about half of the unsynced pages besides. */
    public static void drop(final Path dataDir, final long logPosition, final long seed) throws IOException
    {
        final SplittableRandom random = new SplittableRandom(seed);
        final NodeStorage storage = NodeStorage.read(NodeFiles.ofLocked(dataDir));
        final long syncedEvents =
            null == storage.newestSnapshot() ? 0 : storage.snapshots().eventPosition(storage.newestSnapshot());
        dropPages(storage, storage.log(), logPosition, random);
        dropPages(storage, storage.catalog().events(), syncedEvents, random);
        boot(dataDir, false);
    }

    /** The same for a backup that was writing its log and its events from two positions on. */
    public static void tearBackup(final Path dir, final long logPosition, final long eventPosition) throws IOException
    {
        final SplittableRandom random = new SplittableRandom(1);
        final NodeStorage storage = NodeStorage.read(NodeFiles.ofLocked(dir));
        dropPages(storage, storage.log(), logPosition, random);
        dropPages(storage, storage.catalog().events(), eventPosition, random);
        boot(dir, true);
    }

    private static void dropPages(final NodeStorage storage, final Recording recording, final long from,
        final SplittableRandom random) throws IOException
    {
        final long end = storage.endOf(recording, (fault) -> System.out.println(fault.sentence()));
        for (long at = from; at < end; at += PAGE - at % PAGE)
        {
            if (at == from || random.nextBoolean())
            {
                final Path segment = storage.files().archive().resolve(recording.segmentFile(at));
                try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw"))
                {
                    file.seek(at - recording.segmentBase(at));
                    file.write(new byte[(int)(PAGE - at % PAGE)]);
                }
            }
        }
    }

    /** Leaves the mark of a node that ran during an earlier boot. */
    public static void boot(final Path dataDir, final boolean syncedEachWrite) throws IOException
    {
        Files.writeString(dataDir.resolve("boot"),
            "boot=an-earlier-one\nsyncsEachWrite=" + syncedEachWrite + "\ninDoubt=false\nlostFromLogPosition=-1\n");
    }
}

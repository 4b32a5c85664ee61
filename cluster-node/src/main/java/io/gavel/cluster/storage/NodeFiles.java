package io.gavel.cluster.storage;

import io.aeron.cluster.codecs.mark.ClusterComponentType;
import io.aeron.cluster.codecs.mark.MarkFileHeaderDecoder;
import io.aeron.cluster.codecs.mark.MessageHeaderDecoder;
import io.aeron.cluster.service.ClusterMarkFile;
import io.gavel.cluster.NodeBuild;
import io.gavel.format.UnknownFormatException;
import org.agrona.CloseHelper;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The directory of one node that does not run: its archive's and its cluster's folders. No node can start on it until
 * it is closed.
 */
public final class NodeFiles implements AutoCloseable
{
    private static final String ARCHIVE = "archive";
    private static final String CLUSTER = "cluster";
    private static final String CATALOG = "archive.catalog";
    private static final String RECORDING_LOG = "recording.log";

    private final Path dir;
    private final NodeLock lock;

    private NodeFiles(final Path dir, final NodeLock lock)
    {
        this.dir = dir;
        this.lock = lock;
    }

    /**
     * Opens a node's directory to read it.
     *
     * @param dir of a node, or a copy of one.
     * @return the files, until they are closed.
     * @throws NodeInUseException     where a node has it.
     * @throws StorageException       where it is no node's directory; the message says what is missing.
     * @throws UnknownFormatException where this build does not read its format.
     */
    public static NodeFiles open(final Path dir)
    {
        return open(dir, NodeBuild.newestBehaviour());
    }

    static NodeFiles open(final Path dir, final int behaviourVersionMax)
    {
        checkDirectory(dir);
        new NodeFormat(dir, behaviourVersionMax).check();
        return new NodeFiles(dir, NodeLock.shared(dir)).check();
    }

    /**
     * Names the files of a directory whose lock the caller holds, be there something in it or not.
     *
     * @return the files; closing them closes nothing.
     */
    public static NodeFiles ofLocked(final Path dir)
    {
        return new NodeFiles(dir, null);
    }

    private static void checkDirectory(final Path dir)
    {
        if (!Files.isDirectory(dir))
        {
            throw new StorageException(dir + (Files.exists(dir) ? " is not a directory" : " does not exist") +
                ": give the data directory of a node (gavel.data.dir in its configuration)");
        }
    }

    private NodeFiles check()
    {
        final Path missing = Files.isRegularFile(catalog()) ?
            Files.isRegularFile(recordingLog()) ? null : recordingLog() : catalog();
        if (null != missing)
        {
            close();
            throw new StorageException(dir + " is no node's directory, it has no " + dir.relativize(missing) +
                ": give the data directory of a node (gavel.data.dir in its configuration)");
        }
        return this;
    }

    /** The node's directory. */
    public Path dir()
    {
        return dir;
    }

    /** The archive's folder: the catalog and the segment files. */
    public Path archive()
    {
        return dir.resolve(ARCHIVE);
    }

    /** The cluster's folder: the recording log and the mark files. */
    public Path cluster()
    {
        return dir.resolve(CLUSTER);
    }

    /** Both folders. Each may be a disk of its own. */
    List<Path> folders()
    {
        return List.of(archive(), cluster());
    }

    /** Where to measure the room of a data directory: only its archive grows, which may be a disk of its own. */
    public static File diskOf(final File dataDir)
    {
        final File archive = new File(dataDir, ARCHIVE);
        return archive.isDirectory() ? archive : dataDir;
    }

    /** The archive's catalog. */
    public Path catalog()
    {
        return archive().resolve(CATALOG);
    }

    /** The cluster's list of terms and snapshots. */
    public Path recordingLog()
    {
        return cluster().resolve(RECORDING_LOG);
    }

    /**
     * Whether a backup made them, which has only what is committed, and not every leadership term in its recording log.
     *
     * @return false for a node, and for what was restored.
     */
    public boolean isBackup()
    {
        final Path mark = cluster().resolve(ClusterMarkFile.FILENAME);
        if (!MappedFile.exists(mark) || mark.toFile().length() < MessageHeaderDecoder.ENCODED_LENGTH +
            MarkFileHeaderDecoder.BLOCK_LENGTH)
        {
            return false;
        }
        try (MappedFile file = MappedFile.open(mark))
        {
            final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(file.buffer(), 0);
            return MarkFileHeaderDecoder.TEMPLATE_ID == header.templateId() && ClusterComponentType.BACKUP ==
                new MarkFileHeaderDecoder().wrapAndApplyHeader(file.buffer(), 0, header).componentType();
        }
    }

    /** Lets nodes start again; may be called more than once. */
    @Override
    public void close()
    {
        CloseHelper.close(lock);
    }
}

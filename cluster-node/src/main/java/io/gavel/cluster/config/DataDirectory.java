package io.gavel.cluster.config;

import io.gavel.cluster.NodeBuild;
import io.gavel.cluster.NodeException;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeInUseException;
import io.gavel.cluster.storage.NodeLock;
import io.gavel.cluster.storage.StorageException;
import io.gavel.engine.id.Lineage;
import io.gavel.format.Directories;
import io.gavel.format.UncheckedIo;
import io.gavel.format.VersionFile;
import io.gavel.settings.Settings;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The directory of one node: the archive's and the cluster's folders, and a lock that the operating system gives back
 * when the process dies, however it dies. Who holds the lock knows that no other node lives on the directory, and so
 * that mark files that look live are left over.
 */
public final class DataDirectory implements AutoCloseable
{
    private final File dir;
    private final NodeLock lock;

    private DataDirectory(final File dir, final NodeLock lock)
    {
        this.dir = dir;
        this.lock = lock;
    }

    /**
     * Makes the directory, and checks that a node can live in it.
     *
     * @param spaceMin free bytes that must be there.
     */
    static void check(final File dir, final long spaceMin)
    {
        final String key = NodeSetting.DATA_DIR.key() + "=" + dir;
        checkWritable(NodeSetting.DATA_DIR, dir);
        final long space = NodeFiles.diskOf(dir).getUsableSpace();
        if (space < spaceMin)
        {
            throw new ConfigurationException(key + " is on a disk with " + (space >> 20) + " MiB free, " +
                NodeSetting.DATA_SPACE_MIN.key() + " asks for " + (spaceMin >> 20) +
                " MiB: free some, or give another directory");
        }
    }

    /** Makes the directory that a setting names, and checks that it can be written. */
    static void checkWritable(final NodeSetting setting, final File dir)
    {
        final String key = setting.key() + "=" + dir;
        if (dir.exists() && !dir.isDirectory())
        {
            throw new ConfigurationException(key + " is not a directory: give one, or a path that does not exist yet");
        }
        if (Settings.endsInComment(dir.toPath()))
        {
            throw new ConfigurationException(key + " ends in a comment: put that on a line of its own");
        }
        try
        {
            Directories.create(dir.toPath());
            final Path probe = Files.createTempFile(dir.toPath(), "write", ".probe");
            Files.delete(probe);
        }
        catch (final IOException e)
        {
            throw new ConfigurationException(key + " cannot be written (" + e.getClass().getSimpleName() + ": " +
                e.getMessage() + "): give a directory that this user may write to, on a disk with free space", e);
        }
    }

    /**
     * Takes the directory for this node.
     *
     * @return the directory, until it is closed.
     * @throws NodeException where another node lives there.
     */
    public static DataDirectory lock(final File dir)
    {
        try
        {
            return new DataDirectory(dir, NodeLock.exclusive(dir.toPath()));
        }
        catch (final NodeInUseException e)
        {
            throw new NodeException(NodeSetting.DATA_DIR.key() + "=" + dir + " is in use by another node, or by a " +
                "tool that reads it" + (e.pid() > 0 ? " (process " + e.pid() + ")" : "") +
                ": stop it, or give another directory", e);
        }
        catch (final StorageException e)
        {
            throw new NodeException(NodeSetting.DATA_DIR.key() + ": " + e.getMessage(), e);
        }
    }

    /**
     * Makes the folders that Aeron writes to, or closes them to other users: they have all trades and verifiers. The
     * directory itself stays as it is, as it may be a mount point that another user owns.
     */
    public DataDirectory makePrivate()
    {
        try
        {
            Directories.createPrivate(archive().toPath());
            Directories.createPrivate(cluster().toPath());
            return this;
        }
        catch (final IOException e)
        {
            throw new NodeException("the folders in " + dir + " cannot be closed to other users (" + e.getMessage() +
                "): make this user their owner", e);
        }
    }

    /** Where the archive keeps its recordings: a folder that may not exist yet. */
    public File archive()
    {
        return new File(dir, "archive");
    }

    /** Where the recording log is: a folder that may not exist yet. */
    public File cluster()
    {
        return new File(dir, "cluster");
    }

    /** The file in which a restore counts the restores that a directory's files have come through. */
    public static VersionFile restoresFile(final Path dir)
    {
        return new VersionFile("count of restores", dir.resolve("restores"), Lineage.RESTORES_MAX);
    }

    /** That count; 0 where no restore made this directory. As a leader, the node writes it into the log. */
    public int restores()
    {
        return UncheckedIo.call(() -> restoresFile(dir.toPath()).check());
    }

    /** The file that has the same count if the last of those restores leaves the venue closed. */
    public static VersionFile closedRestoreFile(final Path dir)
    {
        return new VersionFile("closed restore", dir.resolve("restore-closed"), NodeBuild.CLOSED_RESTORE_MAX);
    }

    /** That count; 0 where there is none. */
    public int closedRestore()
    {
        return UncheckedIo.call(() -> closedRestoreFile(dir.toPath()).check());
    }

    /** The file with the number of the restore that made a directory. It counts restores whose epochs are lost too. */
    public static VersionFile restoreNumberFile(final Path dir)
    {
        return new VersionFile("number of the restore", dir.resolve("restore-number"), Lineage.RESTORES_MAX);
    }

    /** That number; 0 where there is none. */
    public int restoreNumber()
    {
        return UncheckedIo.call(() -> restoreNumberFile(dir.toPath()).check());
    }

    @Override
    public void close()
    {
        lock.close();
    }
}

package io.gavel.cluster;

import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.gavel.cluster.config.DataDirectory;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.OpenRecordings;
import io.gavel.format.UncheckedIo;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.util.function.Supplier;

/**
 * What a node does before it starts on a directory whose last process was killed. Needs the directory's lock, which
 * proves that the process is dead.
 */
public final class CrashRecovery
{
    private static final int NODE_STATE_LENGTH_MIN = 4 * 1024;

    private final DataDirectory directory;
    private final PrintStream out;

    /** Recovers one directory. */
    public CrashRecovery(final DataDirectory directory, final PrintStream out)
    {
        this.directory = directory;
        this.out = out;
    }

    /**
     * Removes what a dead process left that holds no state, and that Aeron makes anew: the mark files, which look live
     * for ten seconds after a kill, and the archive's catalog where nothing was recorded. Aeron makes each under its
     * own name and fills it afterwards, and refuses for ever what a kill or a power cut left unfilled.
     *
     * <p>{@code node-state.dat} keeps the node from voting twice in one leadership term, and is removed only where it
     * can't be read: then the node had not voted yet, or a power cut took a vote in a ballot that is over by now. In
     * the terms of the recording log a node never votes.
     *
     * @throws NodeException where a file cannot be removed.
     */
    public void removeTraces()
    {
        MarkFiles.of(directory).forEach(CrashRecovery::remove);
        if (!hasRecorded())
        {
            remove(new File(directory.archive(), "archive.catalog"));
        }
        final File nodeState = new File(directory.cluster(), NodeStateFile.FILENAME);
        if (nodeState.isFile() && !isWhole(nodeState))
        {
            out.println(nodeState + " was never written to its end: making it anew");
            remove(nodeState);
        }
    }

    private boolean hasRecorded()
    {
        final String[] segments = directory.archive().list((dir, name) -> name.endsWith(".rec"));
        return null != segments && segments.length > 0 ||
            new File(directory.cluster(), RecordingLog.RECORDING_LOG_FILE_NAME).length() > 0;
    }

    private boolean isWhole(final File nodeState)
    {
        // Aeron reads behind the end of one that is shorter.
        if (nodeState.length() < NODE_STATE_LENGTH_MIN)
        {
            return false;
        }
        try (NodeStateFile file = new NodeStateFile(directory.cluster(), false, 0))
        {
            return null != file.candidateTerm();
        }
        catch (final IOException | RuntimeException e)
        {
            return false;
        }
    }

    private static void remove(final File file)
    {
        UncheckedIo.run(() -> Files.deleteIfExists(file.toPath()),
            e -> new NodeException(file + " cannot be removed, which a dead process left (" + e.getMessage() +
                "): remove it, and start the node again", e));
    }

    /**
     * Launches what needs the archive, after it has ended the recordings that are open. It cuts a torn last fragment
     * off, which was never whole and so never acknowledged.
     */
    public <T> T launch(final Supplier<T> launch)
    {
        try
        {
            OpenRecordings.stop(NodeFiles.ofLocked(directory.archive().toPath().getParent()), (torn) -> out.println(
                "recording " + torn.recordingId() + " ends in a torn fragment of a killed process: cutting it"));
        }
        catch (final IOException e)
        {
            throw new NodeException("the recordings in " + directory.archive() + " cannot be ended, which a dead " +
                "process left open: " + e.getMessage(), e);
        }
        return launch.get();
    }
}

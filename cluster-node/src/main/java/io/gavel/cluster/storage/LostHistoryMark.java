package io.gavel.cluster.storage;

import io.gavel.format.SyncedFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The file {@code lost-history}, which says why a node found the venue's history to differ from its own. No node starts
 * on such a directory, because it would cut its log to the leader's. A rebuilt or restored directory has no such file.
 */
public final class LostHistoryMark
{
    private static final String FILE_NAME = "lost-history";

    private LostHistoryMark()
    {
    }

    /** Returns when the disk has it. */
    public static void write(final Path dataDir, final String finding) throws IOException
    {
        SyncedFiles.replace(dataDir.resolve(FILE_NAME), (finding + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** The finding, if the directory has the mark. */
    public static Optional<String> read(final Path dataDir) throws IOException
    {
        final Path file = dataDir.resolve(FILE_NAME);
        return Files.exists(file) ? Optional.of(Files.readString(file).strip()) : Optional.empty();
    }
}

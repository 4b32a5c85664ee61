package io.gavel.cluster.logon;

import io.gavel.engine.Venue;
import io.gavel.format.SyncedFiles;
import io.gavel.format.UncheckedIo;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The participants to whom a restore would give back access that they had lost. The restore lists their ids in a file
 * of each node. The node refuses their logons from its start, until an operator has repeated the lost restrictions.
 */
public final class LockedOut
{
    /** Of a node that no restore has made. */
    public static final LockedOut NOBODY = new LockedOut(null, 0, Set.of());

    private static final String FILE_NAME = "restore-locked-out";

    private final Path file;
    private final int restores;
    private volatile Set<Integer> ids;

    private LockedOut(final Path file, final int restores, final Set<Integer> ids)
    {
        this.file = file;
        this.restores = restores;
        this.ids = ids;
    }

    /** Lists them in a directory that a restore makes. */
    public static void write(final Path dir, final Set<Integer> ids) throws IOException
    {
        if (!ids.isEmpty())
        {
            final String lines = ids.stream().sorted().map((id) -> id + "\n").collect(Collectors.joining());
            SyncedFiles.replace(dir.resolve(FILE_NAME), lines.getBytes(StandardCharsets.US_ASCII));
        }
    }

    /**
     * Reads a node's list.
     *
     * @param restores that the node's files have come through.
     * @throws IllegalArgumentException where a line is no id.
     */
    public static LockedOut read(final Path dir, final int restores)
    {
        final Path file = dir.resolve(FILE_NAME);
        if (!Files.exists(file))
        {
            return NOBODY;
        }
        final List<String> lines = UncheckedIo.call(() -> Files.readAllLines(file));
        if (!lines.stream().allMatch((line) -> line.matches("\\d{1,10}")))
        {
            throw new IllegalArgumentException(file + " is damaged: expected a participant's id on each line");
        }
        return new LockedOut(file, restores, lines.stream().map(Integer::valueOf).collect(Collectors.toSet()));
    }

    boolean has(final int participantId)
    {
        return ids.contains(participantId);
    }

    /** On the service's thread: lets them in for good, once the restore's epoch has begun and its review has ended. */
    public void look(final Venue venue)
    {
        if (!ids.isEmpty() && venue.lineage().events().restores().size() >= restores &&
            !venue.afterRestore().awaitsReview)
        {
            ids = Set.of();
            UncheckedIo.run(() -> Files.deleteIfExists(file));
        }
    }
}

package io.gavel.cluster.backup;

import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.WorkFolders;
import io.gavel.format.Directories;
import io.gavel.format.SyncedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.stream.Stream;

/**
 * The copies of histories that the venue has given up, in the folder {@code set-aside} of a backup's directory. Each is
 * the only record of its lost trades, so none is ever deleted. Each has the form of a backup's directory.
 */
final class SetAsideCopies
{
    /** With so many, a backup ends instead of setting another one aside. */
    static final int COPIES_MAX = 8;
    static final String FOLDER = "set-aside";

    private static final String UNFINISHED = ".moving";
    private static final List<String> MARKS = List.of("format", "new-venue", "origin-open", "clock");
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

    private final NodeFiles files;
    private final Path folder;
    private final Path unfinished;

    SetAsideCopies(final Path dir)
    {
        files = NodeFiles.ofLocked(dir);
        folder = dir.resolve(FOLDER);
        unfinished = folder.resolve(UNFINISHED);
    }

    /** Oldest first. */
    List<Path> list()
    {
        final String[] names = folder.toFile().list((parent, name) -> !UNFINISHED.equals(name));
        return null == names ? List.of() :
            Stream.of(names).sorted().map(folder::resolve).filter((copy) -> !Directories.isLostAndFound(copy)).toList();
    }

    /**
     * Moves the directory's copy aside, which must be stopped and synced.
     *
     * @throws BackupException if there are {@link #COPIES_MAX} already.
     */
    Path add() throws IOException
    {
        if (list().size() >= COPIES_MAX)
        {
            throw new BackupException("the venue has gone back, and " + folder + " has " + COPIES_MAX +
                " copies of lost histories already: move some of them elsewhere");
        }
        Files.createDirectories(unfinished);
        SyncedFiles.sync(folder);
        SyncedFiles.sync(files.dir());
        return finish();
    }

    /** Completes a move that a kill or a power cut has interrupted, if there is one. */
    void finishInterrupted() throws IOException
    {
        if (Files.exists(unfinished))
        {
            finish();
        }
    }

    private Path finish() throws IOException
    {
        final String time = TIME.format(Instant.now());
        for (final Path part :
            Stream.concat(Stream.of(files.archive(), files.cluster()), MARKS.stream().map(files.dir()::resolve))
            .filter(Files::exists).toList())
        {
            final Path place = unfinished.resolve(part.getFileName());
            if (Directories.isOwnDisk(part) && !Directories.isOwnDisk(folder))
            {
                WorkFolders.link(place, WorkFolders.in(part, "set-aside-" + time));
            }
            WorkFolders.move(part, place);
        }
        SyncedFiles.sync(unfinished);
        SyncedFiles.sync(files.dir());
        final Path copy = Files.move(unfinished, folder.resolve(time), StandardCopyOption.ATOMIC_MOVE);
        SyncedFiles.sync(folder);
        return copy;
    }
}

package io.gavel.format;

import java.nio.file.Path;
import java.util.Optional;

/** Tells a disk that is too full to work with. */
public final class Disks
{
    // A database needs some room for its log before it can commit anything.
    private static final long FREE_BYTES_MIN = 8 << 20;

    private Disks()
    {
    }

    /** Also true of a directory that is not there. */
    public static boolean isFull(final Path directory)
    {
        return directory.toFile().getUsableSpace() < FREE_BYTES_MIN;
    }

    /** A clause for an operator, if a directory's disk is full. */
    public static Optional<String> problem(final Path directory)
    {
        final String fault = directory.toFile().exists() ? "the disk of %s is full" : "%s is not there";

        return Optional.of(fault.formatted(directory)).filter(_ -> isFull(directory));
    }
}

package io.gavel.ops.apply;

import io.gavel.ops.remote.VenueFile;
import picocli.CommandLine.Option;

import java.nio.file.Files;
import java.nio.file.Path;

/** Where the client gateway has its FIX sessions. A mixin. */
final class FixDirectory
{
    @Option(names = "--fix-dir", paramLabel = "DIR",
        description = "The client gateway's directory of FIX sessions (default: that of the venue's file).")
    private Path given;

    /** Null where it is not known. A copy of a venue's folder that has never run has none: no gateway would read it. */
    Path of(final VenueFile venue)
    {
        final Path known = venue.fixDirectory();
        return given != null ? given : known != null && Files.isDirectory(known) ? known : null;
    }
}

package io.gavel.ops.apply;

import io.gavel.client.GavelClient;
import io.gavel.ops.cli.VenueCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Prints a venue's reference data. */
@Command(name = "export", description = "Print the venue's reference data as a file for apply.")
public final class ExportCommand extends VenueCommand
{
    @Option(names = "--fix-dir", paramLabel = "DIR",
        description = "The client gateway's directory of FIX sessions (default: that of the venue's file).")
    private Path fixDirectory;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        if (fixDirectory != null && !Files.isDirectory(fixDirectory))
        {
            throw output.wrongArgument("--fix-dir " + fixDirectory + " is no directory");
        }
        final Path sessions = fixDirectory == null ? venue.venue(output).fixDirectory() : fixDirectory;
        try (GavelClient client = venue.connectOperator(output))
        {
            final Export export = new Export(client, sessions);
            output.print(export.document(), export.yaml());
        }
        if (sessions == null || !Files.isDirectory(sessions))
        {
            output.progress("FIX sessions are left out: name the client gateway's directory by --fix-dir");
        }
        return 0;
    }
}

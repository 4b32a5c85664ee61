package io.gavel.ops.apply;

import io.gavel.client.GavelClient;
import io.gavel.ops.cli.VenueCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Prints a venue's reference data. */
@Command(name = "export",
    description = "Print the venue's instruments, accounts, fees and so on as a file for ./gavel apply.")
public final class ExportCommand extends VenueCommand
{
    @Mixin
    private FixDirectory fixDirectory;

    @Option(names = "--no-customers", description = "Leave out the traders who have signed up, and their accounts.")
    private boolean omitsCustomers;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        final Path sessions = fixDirectory.of(venue.venue(output));
        output.refuseIf(sessions != null && !Files.isDirectory(sessions), "--fix-dir " + sessions + " is no directory");
        try (GavelClient client = venue.connectOperator(output))
        {
            final Export export = new Export(client, sessions, !omitsCustomers);
            if (output.json())
            {
                export.printJson(output.out());
            }
            else
            {
                export.printYaml(output.out()::print);
            }
            output.out().println();
            output.out().flush();
        }
        if (sessions == null)
        {
            output.progress("FIX sessions are left out: name the client gateway's directory by --fix-dir");
        }
        return 0;
    }
}

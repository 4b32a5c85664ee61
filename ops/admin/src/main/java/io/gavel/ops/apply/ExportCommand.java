package io.gavel.ops.apply;

import io.gavel.client.GavelClient;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.venue.Feature;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;

/** Prints a venue's reference data. */
@Command(name = "export",
    description = "Print the venue's instruments, accounts, fees and so on as a file for ./gavel apply.")
public final class ExportCommand extends VenueCommand
{
    @Option(names = "--no-customers", description = "Leave out the traders who have signed up, and their accounts.")
    private boolean omitsCustomers;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        try (GavelClient client = venue.connectOperator(output))
        {
            final Export export = new Export(client, !omitsCustomers);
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
            if (!FixSessions.areSeenBy(client))
            {
                output.progress("FIX sessions are left out: only an operator sees them, once the venue has behaviour " +
                    Feature.FIX_SESSIONS.behaviour());
            }
        }
        return 0;
    }
}

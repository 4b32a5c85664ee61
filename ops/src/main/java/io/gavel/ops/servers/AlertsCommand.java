package io.gavel.ops.servers;

import io.gavel.database.DatabaseException;
import io.gavel.gateway.Gateway;
import io.gavel.gateway.GatewayContext;
import io.gavel.gateway.alerts.AlertMigration;
import io.gavel.notifier.NotifierSettings;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.GavelCommand;
import io.gavel.ops.cli.Output;
import io.gavel.settings.GatewayConfigurationException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** What an operator does with the stored price alerts. */
@Command(name = "alerts", description = "Move a gateway's price alerts into PostgreSQL.", subcommands =
    AlertsCommand.MigrateCommand.class)
public final class AlertsCommand extends CommandGroup
{
    @Command(name = "migrate", description =
        "Copy the alerts, triggers and contacts of a stopped gateway into PostgreSQL.",
        footer = {"",
            "Either everything is copied or nothing is. The gateway's files stay on disk, but it no longer uses",
            "them."})
    static final class MigrateCommand extends GavelCommand
        {
        @Option(names = "--data", required = true, paramLabel = "DIR", description = "The gateway's data directory.")
        private Path directory;

        @Option(names = "--to", required = true, paramLabel = "URL", description =
            "The database, as JDBC names it, without a password.")
        private String url;

        @Option(names = "--notifier", paramLabel = "FILE", description =
            "The notifier's file of settings (default: the notifier that the gateway last ran with).")
        private Path notifier;

        @Override
        public Integer call()
        {
            if (!url.startsWith("jdbc:postgresql:") || url.toLowerCase(Locale.ROOT).contains("password="))
            {
                throw new CommandFailure("--to: expected jdbc:postgresql://host/database?user=name. " +
                    "Put the password into ~/.pgpass, or into the file that the environment's PGPASSFILE names");
            }
            if (!Files.isDirectory(directory))
            {
                throw new CommandFailure("--data " + directory + " is no directory");
            }
            try
            {
                final AlertMigration.Result result =
                    Gateway.migrateAlerts(directory, null == notifier ? null : NotifierSettings.read(notifier), url);
                output.print(Output.object().put("alerts", result.alerts()).put("triggers", result.triggers())
                    .put("people", result.people()),
                    "migrated alerts: " + result.alerts() + ", triggers: " + result.triggers() +
                    ", people's contacts: " + result.people() +
                    System.lineSeparator() + "Now set " + GatewayContext.ALERTS_URL +
                    " at each gateway, and database in the notifier's file if you have one.");
                return 0;
            }
            catch (final IOException | GatewayConfigurationException | DatabaseException e)
            {
                throw new CommandFailure("the alerts were not migrated: " + e.getMessage(), e);
            }
        }
    }
}

package io.gavel.ops.console;

import io.gavel.format.Directories;
import io.gavel.notifier.NotifierSettings;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.ServerCommand;
import io.gavel.ops.cli.ServerOptions;
import io.gavel.ops.cli.StoreSizeConverter;
import io.gavel.ops.ledger.ShardReportsOption;
import io.gavel.ops.report.ReportsPlace;
import io.gavel.reporter.Reports;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** Runs a console in the foreground, until it is asked to end. */
@Command(name = "console", description = "Serve the web application for operators and risk officers.")
public final class ConsoleCommand extends ServerCommand
{
    @Mixin
    private ServerOptions server;

    @Mixin
    private ClusterOptions cluster;

    @Option(names = "--data", paramLabel = "DIR",
        description = "Directory of the audit trail (default: one for this venue in ~/.local/state/gavel).")
    private Path data;

    @Option(names = "--audit-days", paramLabel = "N", description = "Days that the audit trail keeps an entry; 0 for " +
        "ever. Without this and --audit-size, a new trail keeps seven years and 1g, and an older one all.")
    private Integer auditDays;

    @Option(names = "--audit-size", paramLabel = "SIZE", converter = StoreSizeConverter.class,
        description = "What the audit trail may take, such as 5g, or unlimited.")
    private Long auditBytes;

    @Option(names = "--reports", paramLabel = "DIR|JDBC-URL", converter = ReportsPlace.class,
        description = "The reporter's directory or database (default: the one that the venue's file names).")
    private Reports reports;

    @Mixin
    private ShardReportsOption shardReports;

    @Option(names = "--notifier", paramLabel = "FILE",
        description = "The notifier's settings. The console then shows its queues, and sends dead letters again.")
    private Path notifier;

    @Option(names = "--sealing-key", paramLabel = "KEY", description = "What the secrets of new API keys are " +
        "encrypted with, as a gateway's /v1/sealing-key gives it (default: ask the client gateway).")
    private String sealingKey;

    @Option(names = "--session-idle", defaultValue = "30m", paramLabel = "DURATION",
        description = "A session that nobody uses ends after this time (default: ${DEFAULT-VALUE}).")
    private Duration sessionIdle;

    @Option(names = "--sso", paramLabel = "FILE",
        description = "The settings of single sign-on by OpenID Connect. It needs --own-password-file.")
    private Path singleSignOn;

    @Option(names = "--own-name", defaultValue = "console", paramLabel = "NAME",
        description = "The participant as which the console itself logs on, to vouch for the people who have signed " +
        "in (default: ${DEFAULT-VALUE}).")
    private String ownName;

    @Option(names = "--own-password-file", paramLabel = "FILE",
        description = "The password of that logon. Single sign-on and second factors need it.")
    private Path ownPasswordFile;

    @Mixin
    private FactorOptions factors;

    @Override
    public Integer call() throws InterruptedException
    {
        try
        {
            final Console console = new Console(settings());
            serve("console", console, console::close, () ->
            {
                output.print(Output.object().put("url", console.url()), "console listening on " + console.url());
                Thread.sleep(lifeMs());
            });
            return 0;
        }
        catch (final IOException e)
        {
            throw new CommandFailure(Errors.describe(e), e);
        }
    }

    private Console.Settings settings() throws IOException
    {
        final Console.Settings settings = new Console.Settings();
        settings.venue = venue.venue(output);
        settings.follower = venue.followerCredentials(output);
        settings.directory = data != null ? data : Path.of(System.getProperty("user.home"), ".local", "state", "gavel",
            "console-" + settings.venue.members().split(",")[0].replaceAll("[^\\w.]", "-"));
        settings.connectionId = venue.connectionId(output, settings.connectionId);
        settings.reports = reports != null || settings.venue.reports() == null ?
            shardReports.join(reports, Reports::withShards, Map.of(), output) :
            shardReports.join(
            Reports.at(settings.venue.reports()), Reports::withShards, settings.venue.shardReports(), output);
        settings.notifier = notifier == null ? null : NotifierSettings.read(notifier);
        if (singleSignOn != null && ownPasswordFile == null)
        {
            throw new CommandFailure("--sso needs --own-password-file", Errors.WRONG_ARGUMENT, null);
        }
        settings.singleSignOn = singleSignOn;
        settings.ownName = ownName;
        settings.ownPassword = ownPasswordFile == null ? null : Secrets.fromFile(ownPasswordFile);
        factors.applyTo(settings);
        output.refuseIf(sealingKey != null && !sealingKey.matches("\\p{XDigit}{64}"),
            "--sealing-key: expected 64 hex digits");
        settings.sealingKey = sealingKey;
        settings.sessionIdle = sessionIdle;
        settings.retention = StoreSizeConverter.retention("--audit-days", auditDays, auditBytes, output);
        cluster.applyTo(settings, output);
        server.applyTo(settings, Directories.createForData(settings.directory), output);
        // Passwords must not be sent without TLS by mistake.
        settings.isPlainToo = false;
        return settings;
    }
}

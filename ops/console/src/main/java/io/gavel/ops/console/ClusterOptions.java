package io.gavel.ops.console;

import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.CommandSupervisor;
import picocli.CommandLine.Option;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;

/** How a console reaches what lies outside the venue: the nodes' supervisor, the backup and the drills' reports. */
final class ClusterOptions
{
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(2);

    @Option(names = "--start-command", paramLabel = "COMMAND",
        description = "Starts the node with the id {node} on {host}, as 'ssh {host} sudo systemctl start gavel-node'.")
    private String startCommand;

    @Option(names = "--restart-command", paramLabel = "COMMAND",
        description = "Ends a node gracefully and starts it again, as 'kubectl delete pod gavel-{node}'.")
    private String restartCommand;

    @Option(names = "--shard-start-command", paramLabel = "COMMAND",
        description = "As --start-command, for a node of a further shard, whose id is {shard}.")
    private String shardStartCommand;

    @Option(names = "--shard-restart-command", paramLabel = "COMMAND",
        description = "As --restart-command, for a node of a further shard, whose id is {shard}.")
    private String shardRestartCommand;

    @Option(names = "--backup", paramLabel = "DIR|URL",
        description = "The backup's directory, or http://HOST:PORT of its --metrics-port.")
    private String backup;

    @Option(names = "--drills", paramLabel = "DIR",
        description = "The directory with the reports of drills (default: that of ./gavel drill).")
    private Path drills;

    void applyTo(final Console.Settings settings, final Output output)
    {
        output.refuseIf((startCommand == null) != (restartCommand == null),
            "give both --start-command and --restart-command, or neither");
        if (startCommand != null)
        {
            settings.supervisor = new CommandSupervisor(startCommand, restartCommand, COMMAND_TIMEOUT);
        }
        output.refuseIf((shardStartCommand == null) != (shardRestartCommand == null),
            "give both --shard-start-command and --shard-restart-command, or neither");
        if (shardStartCommand != null)
        {
            settings.shardSupervisors = id -> new CommandSupervisor(shardStartCommand.replace("{shard}", "" + id),
                shardRestartCommand.replace("{shard}", "" + id), COMMAND_TIMEOUT);
        }
        if (backup != null)
        {
            settings.backup = backup.matches("https?://.+") ? URI.create(backup) : Path.of(backup).toUri();
        }
        settings.drillReports = drills == null ? settings.drillReports : drills;
    }
}

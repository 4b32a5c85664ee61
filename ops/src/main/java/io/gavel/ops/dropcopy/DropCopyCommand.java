package io.gavel.ops.dropcopy;

import io.gavel.ops.cli.CommandGroup;
import picocli.CommandLine.Command;

/** Every execution of a participant, live and from any earlier event. */
@Command(
    name = "drop-copy",
    synopsisSubcommandLabel = "COMMAND",
    description = "Serve or read drop copies, which list a participant's past and live executions.",
    subcommands = {
        DropCopyServeCommand.class,
        DropCopyReadCommand.class,
    })
public final class DropCopyCommand extends CommandGroup
{
}

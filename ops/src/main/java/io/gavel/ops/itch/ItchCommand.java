package io.gavel.ops.itch;

import io.gavel.ops.cli.CommandGroup;
import picocli.CommandLine.Command;

/** Holds the commands of the ITCH feed. */
@Command(name = "itch", description = "Read the market data that a gateway sends by UDP.",
    subcommands = ListenCommand.class)
public final class ItchCommand extends CommandGroup
{
}

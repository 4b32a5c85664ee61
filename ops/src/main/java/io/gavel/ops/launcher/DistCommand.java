package io.gavel.ops.launcher;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.GavelCommand;
import picocli.CommandLine.Command;

/** Stands for the launcher's {@code dist} in the list of commands. */
@Command(name = "dist",
    description = "Package Gavel in target/dist: as an archive, a Debian package and the SDK for Maven.")
public final class DistCommand extends GavelCommand
{
    @Override
    public Integer call()
    {
        throw new CommandFailure("the launcher makes a distribution: ./gavel dist, at the root of the project");
    }
}

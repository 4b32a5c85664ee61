package io.gavel.ops.launcher;

import java.util.Map;
import java.util.TreeMap;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.CommandProvider;
import io.gavel.ops.cli.GavelCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/**
 * Stands for a command of a module that is not on the class path, in the list of commands; the launcher puts the module
 * there where the command is called.
 */
@Command
public final class ModuleCommand extends GavelCommand
{
    private static final Map<String, String> DESCRIPTIONS = new TreeMap<>(Map.of(
        "drill", "Kill, pause and cut off parts of a venue under load, and prove that nothing was lost.",
        "bench", "Measure the exchange, with its answers checked."));

    @Unmatched
    private String[] arguments;

    /** Adds the commands of other modules, and stands in for those that are not on the class path. */
    public static void addTo(final CommandLine commandLine)
    {
        for (final CommandProvider provider : CommandProvider.all())
        {
            provider.commands().forEach(commandLine::addSubcommand);
        }
        DESCRIPTIONS.forEach((name, description) ->
        {
            if (!commandLine.getSubcommands().containsKey(name))
            {
                final CommandLine standIn = new CommandLine(new ModuleCommand());
                standIn.getCommandSpec().usageMessage().description(description);
                commandLine.addSubcommand(name, standIn);
            }
        });
    }

    @Override
    public Integer call()
    {
        throw new CommandFailure("the launcher runs this command: ./gavel " + output.spec().name() +
            ", at the root of the project");
    }
}

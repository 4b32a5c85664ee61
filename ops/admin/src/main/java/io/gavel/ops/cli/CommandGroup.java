package io.gavel.ops.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A command that only holds others, and refuses a call that names none of them. */
@Command(synopsisSubcommandLabel = "COMMAND")
public abstract class CommandGroup implements Runnable
{
    @Spec
    private CommandSpec spec;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help and end.")
    private boolean help;

    @Override
    public final void run()
    {
        throw new ParameterException(spec.commandLine(),
            "name one of " + shownNames(spec).collect(Collectors.joining(", ")));
    }

    /** The commands below one, without those that only keep an earlier name working. */
    static Stream<String> shownNames(final CommandSpec group)
    {
        return group.subcommands().keySet().stream()
            .filter(name -> !group.subcommands().get(name).getCommandSpec().usageMessage().hidden());
    }
}

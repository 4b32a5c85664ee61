package io.gavel.benchmarks;

import io.gavel.chaos.drill.catalog.DrillCatalog;
import io.gavel.ops.Gavel;
import io.gavel.released.ReleasedList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.Set;

/** Guards the whole command line. Only this module has every command on its class path. */
@Tag("released")
class ReleasedCommandsTest
{
    private static final Set<String> VENUE_OPTIONS =
        Set.of("--venue", "--context", "--members", "--gateway", "--participant", "--password-file", "--connection");

    private final ReleasedList list = new ReleasedList("commands");

    @Test
    void shouldKeepEveryReleasedCommandFlagAndArgument() throws IOException
    {
        final PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        addCommand("gavel", Gavel.commandLine(nowhere, nowhere).getCommandSpec());
        DrillCatalog.all().forEach(drill -> list.add("gavel drill " + drill.name()));
        list.check();
    }

    private void addCommand(final String command, final CommandSpec spec)
    {
        list.add(command);
        if (spec.optionsMap().keySet().containsAll(VENUE_OPTIONS))
        {
            list.add(command + " [venue options]");
        }
        for (final OptionSpec option : spec.options())
        {
            for (final String flag : option.names())
            {
                if (!isSharedWithOtherCommands(spec, flag))
                {
                    addArgument(command, flag, option, option.arity().max() == 0 ? "switch" : "value");
                }
            }
        }
        for (final PositionalParamSpec positional : spec.positionalParameters())
        {
            addArgument(command, "#" + positional.index().min(), positional, positional.paramLabel());
        }
        spec.subcommands().forEach((name, below) -> addCommand(command + " " + name, below.getCommandSpec()));
    }

    private static boolean isSharedWithOtherCommands(final CommandSpec spec, final String flag)
    {
        final OptionSpec option = spec.findOption(flag);
        return option.usageHelp() && spec.parent() != null ||
            VENUE_OPTIONS.contains(flag) && !option.required() && spec.optionsMap().keySet().containsAll(VENUE_OPTIONS);
    }

    private void addArgument(final String command, final String name, final ArgSpec argument, final String detail)
    {
        final String entry = command + " " + name;
        list.add(entry, detail);
        if (argument.required())
        {
            list.addRequirement(command, name);
        }
        if (argument.isMultiValue())
        {
            list.add(entry + " repeats");
        }
        argument.typeInfo().getEnumConstantNames().stream().filter(choice -> !"NULL_VAL".equals(choice))
            .forEach(choice -> list.add(entry + " " + choice));
    }
}

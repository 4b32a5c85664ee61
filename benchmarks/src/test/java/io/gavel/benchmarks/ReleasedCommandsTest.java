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

/** Guards the whole command line. Only this module has every command on its class path. */
@Tag("released")
class ReleasedCommandsTest
{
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
        for (final OptionSpec option : spec.options())
        {
            for (final String flag : option.names())
            {
                addArgument(command, flag, option, option.arity().max() == 0 ? "switch" : "value");
            }
        }
        for (final PositionalParamSpec positional : spec.positionalParameters())
        {
            addArgument(command, "#" + positional.index().min(), positional, positional.paramLabel());
        }
        spec.subcommands().forEach((name, below) -> addCommand(command + " " + name, below.getCommandSpec()));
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

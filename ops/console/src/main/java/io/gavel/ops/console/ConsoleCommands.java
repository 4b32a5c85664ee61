package io.gavel.ops.console;

import io.gavel.ops.cli.CommandProvider;

import java.util.List;

/** Adds {@code console} and {@code staff check-provider} to the command line. */
public final class ConsoleCommands implements CommandProvider
{
    @Override
    public List<Class<?>> commands()
    {
        return List.of(ConsoleCommand.class);
    }

    @Override
    public List<Class<?>> staffCommands()
    {
        return List.of(ProviderCheckCommand.class);
    }
}

package io.gavel.ops.cli;

import java.util.List;
import java.util.ServiceLoader;

/**
 * Adds an optional module's commands to the command line. The module names its provider in
 * {@code META-INF/services}. Each command is a class with picocli's {@code @Command}.
 */
public interface CommandProvider
{
    /** Finds the providers on the class path. That opens every jar, so the core's own commands go without it. */
    static List<CommandProvider> all()
    {
        return ServiceLoader.load(CommandProvider.class).stream().map(ServiceLoader.Provider::get).toList();
    }

    /** The commands below {@code gavel}. */
    List<Class<?>> commands();

    /** The commands below {@code gavel staff}. */
    default List<Class<?>> staffCommands()
    {
        return List.of();
    }
}

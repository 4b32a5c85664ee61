package io.gavel.benchmarks.catalog;

import io.gavel.ops.cli.CommandProvider;
import java.util.List;

/** Adds {@code bench} to the command line. */
public final class BenchCommands implements CommandProvider
{
    @Override
    public List<Class<?>> commands()
    {
        return List.of(BenchCommand.class);
    }
}

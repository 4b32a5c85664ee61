package io.gavel.ops;

import io.gavel.ops.cli.Caller;
import io.gavel.ops.cli.Commands;

import java.io.PrintWriter;

/** Offers {@link Gavel} to the modules below it, which find it by {@link Commands#load()}. */
public final class GavelCommands implements Commands
{
    @Override
    public Class<?> mainClass()
    {
        return Gavel.class;
    }

    @Override
    public void executeAndExit(final String... args)
    {
        Gavel.main(args);
    }

    @Override
    public int execute(final Caller caller, final PrintWriter out, final PrintWriter err, final String... args)
    {
        return Gavel.execute(caller, out, err, args);
    }
}

package io.gavel.ops;

import io.gavel.client.GavelClient;
import io.gavel.ops.cli.Caller;
import io.gavel.ops.cli.Commands;
import picocli.CommandLine.ParameterException;

import java.io.PrintWriter;
import java.io.Writer;
import java.util.Optional;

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
    public Optional<String> mistakeIn(final String... args)
    {
        final PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        try
        {
            Gavel.commandLineFor(args, nowhere, nowhere, GavelClient::connect, Caller.PROGRAM).parseArgs(args);
            return Optional.empty();
        }
        catch (final ParameterException e)
        {
            return Optional.of(e.getMessage());
        }
    }

    @Override
    public int execute(final Caller caller, final PrintWriter out, final PrintWriter err, final String... args)
    {
        return Gavel.execute(caller, out, err, args);
    }
}

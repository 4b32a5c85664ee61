package io.gavel.ops.cli;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import picocli.CommandLine.Mixin;

import java.io.IOException;

/** A command of an operator for which the reason may be left out, as people gave it before there were reasons. */
public abstract class SetupCommand extends VenueCommand
{
    @Mixin
    protected Reason.Optional reason;

    @Override
    public final Integer call() throws IOException, InterruptedException
    {
        check();
        try (GavelClient client = connect())
        {
            run(client, reason.of(client.operator()));
            ShardCalls.tellLagging(client, output);
            return 0;
        }
    }

    /** Checks the arguments before anything is sent. */
    protected void check() throws IOException
    {
    }

    protected GavelClient connect() throws IOException
    {
        return venue.connectOperator(output);
    }

    /** Does it, and prints what came of it. */
    protected abstract void run(GavelClient client, GavelOperator operator) throws InterruptedException;
}

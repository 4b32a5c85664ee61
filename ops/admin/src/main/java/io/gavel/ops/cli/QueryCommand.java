package io.gavel.ops.cli;

import io.gavel.client.GavelClient;

import java.io.IOException;

/** A command that logs on as an operator and needs no reason. */
public abstract class QueryCommand extends VenueCommand
{
    @Override
    public final Integer call() throws IOException, InterruptedException
    {
        try (GavelClient client = venue.connectOperator(output))
        {
            run(client);
            return 0;
        }
    }

    /** Asks, and prints the answer. */
    protected abstract void run(GavelClient client) throws InterruptedException;
}

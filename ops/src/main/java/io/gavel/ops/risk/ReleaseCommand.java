package io.gavel.ops.risk;

import io.gavel.client.GavelClient;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.RiskChanges;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.ShardCalls;
import picocli.CommandLine.Command;

import java.io.IOException;
import java.util.List;

/** Releases the kill switch. */
@Command(name = "release",
    description = "Undo ./gavel kill, so that an account, a participant or the market can trade again.")
public final class ReleaseCommand extends SwitchCommand
{
    @Override
    protected Change change()
    {
        return RiskChanges.release(party());
    }

    // A shard that has missed the command stays stopped until it gets the copy.
    @Override
    protected void logOnAndRun() throws IOException, InterruptedException
    {
        try (GavelClient client = venue.connectOperator(output))
        {
            run(client, operator(client));
            final List<Integer> lagging = ShardCalls.tellLagging(client, output);
            if (!lagging.isEmpty())
            {
                throw new CommandFailure("the switch may still be engaged on " + ShardCalls.named(lagging) +
                    ": give the command again when all shards and a courier run");
            }
        }
    }
}

package io.gavel.ops.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.OperatorCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.ShardCalls;
import picocli.CommandLine.Command;

import java.util.List;

/** Ends what {@link ClosedOption} has begun. */
@Command(name = "open", description = "Open a venue that a restore or a promotion has left closed.",
    footer = {"", "Repeat the lost restrictions first: see ./gavel lost. Halts and kill switches stay as they are."})
public final class OpenCommand extends OperatorCommand
{
    @Override
    protected void run(final GavelClient client, final GavelOperator operator) throws InterruptedException
    {
        final List<Integer> opened = EachShard.send(client, shard -> operator(shard).openVenue());
        if (opened.isEmpty())
        {
            throw new CommandFailure("ALREADY_SO: no restore has left the venue closed; if it refuses orders, see " +
                "./gavel status");
        }

        final ObjectNode document = Output.object().put("open", true);
        opened.forEach(document.putArray("shards")::add);
        done(document, client.isSharded() ? "opened " + ShardCalls.named(opened) : "the venue is open");
    }
}

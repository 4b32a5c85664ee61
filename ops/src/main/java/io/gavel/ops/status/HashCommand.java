package io.gavel.ops.status;

import io.gavel.client.GavelClient;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.ShardOption;
import io.gavel.ops.cli.VenueCommand;
import io.gavel.ops.watch.StateHash;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.time.Duration;

/** Shows that the nodes hold the same state. */
@Command(name = "hash", description = "Check that all nodes have the same state, by comparing checksums of it.")
public final class HashCommand extends VenueCommand
{
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Mixin
    private ShardOption cluster;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        try (GavelClient client = venue.connectOperator(output))
        {
            final StateHash result = StateHash.ask(client, venue.members(output), TIMEOUT);
            final ObjectNode document = Output.object().put("equal", result.areEqual()).put("stateHash", result.hash());
            final ArrayNode nodes = document.putArray("nodes");
            for (int i = 0; i < result.status().nodes().size(); i++)
            {
                final ObjectNode row = nodes.addObject().put("nodeId", i)
                    .put("reachable", result.status().nodes().get(i).isPresent());
                result.status().nodes().get(i).ifPresent(node -> row.put("stateHash", node.stateHash())
                    .put("businessHash", node.businessHash())
                    .put("stateHashLogPosition", node.stateHashLogPosition())
                    .put("stateHashEventSeq", node.stateHashEventSeq()));
            }
            output.print(document, result.text());
            if (!result.areEqual())
            {
                output.progress("gavel hash: " + result.conclusion());
                return Errors.FAILED;
            }
            return 0;
        }
    }
}

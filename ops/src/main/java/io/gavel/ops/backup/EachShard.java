package io.gavel.ops.backup;

import io.gavel.client.AdminReport;
import io.gavel.client.GavelClient;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.RejectReason;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Each shard is restored by itself, and so knows by itself what its restore has left to do. */
final class EachShard
{
    private EachShard()
    {
    }

    /** A client of each shard, or the client of a venue without shards. Fails unless all answer. */
    static List<GavelClient> clients(final GavelClient client)
    {
        if (!client.isSharded())
        {
            return List.of(client);
        }
        ShardCalls.requireAll(client);
        return IntStream.range(0, client.shards().placement().map().count()).mapToObj(client::shard).toList();
    }

    /** Sends a command about a restore to each shard that knows such commands. Gives those that it has changed. */
    static List<Integer> send(final GavelClient client,
        final Function<GavelClient, CompletableFuture<AdminReport>> command) throws InterruptedException
    {
        final List<GavelClient> shards = clients(client);
        final List<Integer> changed = new ArrayList<>();
        for (int id = 0; id < shards.size(); id++)
        {
            final CompletableFuture<AdminReport> answer = command.apply(shards.get(id));
            if (VenueOptions.await(answer).rejectReason() != RejectReason.ALREADY_SO)
            {
                AdminReports.accepted(answer);
                changed.add(id);
            }
        }
        return changed;
    }
}

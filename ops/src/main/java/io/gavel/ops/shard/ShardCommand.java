package io.gavel.ops.shard;

import io.gavel.client.GavelClient;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.CommandGroup;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Spelling;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.trading.SettleCommand;
import io.gavel.venue.Asset;
import picocli.CommandLine.Command;

import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;

/** The commands for a venue of several clusters. */
@Command(name = "shard", description = "Divide a venue's instruments among several clusters of nodes, called shards.",
    subcommands = {ShardAddCommand.class, ShardListCommand.class, ShardMoveCommand.class, ReconcileCommand.class,
        SettleCommand.class, FundCommand.class, LeaseCommand.class, LiftCommand.class})
public final class ShardCommand extends CommandGroup
    {
    /** Refuses an argument that names no shard of the venue. */
    static void check(final GavelClient client, final int shardId, final String argument, final Output output)
    {
        if (!client.isSharded())
        {
            throw new CommandFailure("this venue has no shards: ./gavel shard add gives it one, or ./gavel init " +
                "--shards for a venue of init");
        }
        output.checkRange(argument, shardId, 0, client.shards().placement().map().count() - 1);
    }

    static Map<Integer, Asset> assets(final GavelClient client) throws InterruptedException
    {
        return VenueOptions.await(client.assets()).stream().collect(Collectors.toMap(Asset::assetId, (each) -> each));
    }

    static Asset asset(final GavelClient client, final String symbol) throws InterruptedException
    {
        final Collection<Asset> assets = assets(client).values();
        return assets.stream().filter((each) -> each.symbol().equals(symbol)).findAny().orElseThrow(
            () -> new IllegalArgumentException(Spelling.noAsset(symbol, assets.stream().map(Asset::symbol))));
    }

    /** Writes a shard into the venue's file, so that kill, halt and status find it while shard 0 is down. */
    static void note(final VenueOptions venue, final Output output, final int shardId, final String members)
    {
        venue.source().ifPresent((file) ->
        {
            try
            {
                VenueFile.addShard(file, shardId, members);
            }
            catch (final IOException e)
            {
                output.progress("add the line gavel.members." + shardId + "=" + members + " to " + file +
                    ", which can't be written: " + Errors.describe(e));
            }
        });
    }
}

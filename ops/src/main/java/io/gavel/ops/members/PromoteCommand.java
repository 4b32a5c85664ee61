package io.gavel.ops.members;

import io.gavel.cluster.config.NodeContext;
import io.gavel.ops.backup.ClosedOption;
import io.gavel.ops.backup.Witnesses;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.venue.Members;
import io.gavel.venue.ShardMap;
import io.gavel.venue.ShardPage;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Has the standby region take over from a region that is lost. */
@Command(name = "promote",
    description = "Have the standby region, the venue's copy at another site, take over. Orders and trades that it " +
        "has not yet copied are lost.",
    footer = {"",
        "The command first stops, permanently, those nodes of the old region that it can reach. The other old nodes",
        "stop as soon as they reach the new region, and can't start before they have reached it. If ./gavel up runs",
        "the new region, it then starts that region's gateways."})
public final class PromoteCommand extends MachinesCommand
{
    @Option(names = "--yes", description = "Don't ask. Required where there is no terminal.")
    private boolean isConfirmed;

    @Option(names = "--even-if-trading", description = "Go on although the old region has a leader.")
    private boolean ignoresLeader;

    @Option(names = "--gateway", split = ",", paramLabel = "URL",
        description = "Gateways to ask what they have seen (default: those of the folders in --venue).")
    private List<URI> gateways = List.of();

    @Mixin
    private ClosedOption closed;

    @Override
    int run() throws IOException, InterruptedException
    {
        Witnesses.check(gateways, output);
        final boolean closes = closed.closes(output);
        final Promotion first = new Promotion(configured, nodes);
        first.check(ignoresLeader);
        final Map<Integer, Promotion> shards = furtherShards();
        if (closes)
        {
            first.checkClosable();
        }
        confirm(first, shards.keySet());

        final List<URI> running = gateways.isEmpty() && hosts != null ? hosts.clientGateways() : gateways;
        if (hosts != null)
        {
            first.witnesses.trust(hosts.certificates());
            shards.values().forEach(shard -> shard.witnesses.trust(hosts.certificates()));
        }
        // Shard 0 comes last, so that the same command goes on after an interruption.
        for (final Promotion shard : shards.values())
        {
            shard.run(running, closes);
        }
        first.run(running, closes);
        if (hosts != null)
        {
            for (final Map.Entry<Integer, Promotion> shard : shards.entrySet())
            {
                hosts.setPromoted(shard.getKey(), shard.getValue().standby);
            }
            // The old region learns of the promotion through the tunnels.
            hosts.setMembers(first.standby, Members.NONE, false);
        }
        print(first, shards, closes);
        return 0;
    }

    private Map<Integer, Promotion> furtherShards() throws IOException, InterruptedException
    {
        final Map<Integer, Promotion> shards = new TreeMap<>();
        for (final Map.Entry<Integer, Path> file :
            (hosts == null ? Map.<Integer, Path>of() : hosts.standbyFilesOfShards()).entrySet())
        {
            final NodeContext node = NodeContext.load(file.getValue()).concludeSettings();
            try
            {
                final Promotion shard = new Promotion(node, nodesOf(node));
                if (!shard.isOver())
                {
                    shard.check(ignoresLeader);
                }
                shards.put(file.getKey(), shard);
            }
            catch (final CommandFailure e)
            {
                throw new CommandFailure("shard " + file.getKey() + ", whose nodes --config " + file.getValue() +
                    " names: " + e.getMessage(), e);
            }
        }
        return shards;
    }

    private void confirm(final Promotion first, final Set<Integer> shardIds)
    {
        output.refuseIf(!isConfirmed && !output.caller().isPerson(),
            "a promotion can't be taken back: confirm it by --yes");
        if (!isConfirmed && !"promote".equals(output.caller().ask(first.old.members() + " will never trade again, " +
            "and " +
            "what " + first.standby + " has not copied is lost. " +
            (shardIds.isEmpty() ? "" : "The same holds for " + ShardCalls.named(shardIds) + ". ") +
            "Type promote to go on: ")))
        {
            throw new CommandFailure("cancelled, nothing was changed");
        }
    }

    private void print(final Promotion first, final Map<Integer, Promotion> shards, final boolean isClosed)
    {
        final Optional<ShardMap> map = ShardPage.ask(first.standby).filter(ShardMap::isSharded);
        final int ownId = map.map(ShardMap::ownId).orElse(0);
        first.witnesses.aboutShard(ownId);
        shards.forEach((id, shard) -> shard.witnesses.aboutShard(id));
        final ObjectNode document = first.document().put("closed", isClosed);
        final String venueState = isClosed ? "The venue runs" : "The venue trades";
        final StringBuilder text = new StringBuilder(
            first.text(map.isEmpty() && shards.isEmpty() ? venueState : "Shard " + ownId + " runs"));
        final StringBuilder moved = new StringBuilder(ownId == 0 ? "" : " --moved " + ownId + "=" + first.standby);
        shards.forEach((id, shard) ->
        {
            document.withArrayProperty("shards").add(shard.document().put("shardId", id));
            text.append('\n').append(shard.text("Shard " + id + " runs"));
            moved.append(" --moved ").append(id).append('=').append(shard.standby);
        });
        final List<Integer> left = IntStream.range(0, map.map(ShardMap::count).orElse(0))
            .filter(id -> id != ownId && !shards.containsKey(id)).boxed().toList();
        if (!left.isEmpty())
        {
            text.append("\nThis has not promoted ").append(ShardCalls.named(left))
                .append(". Promote or restore each that is lost, and add it to the next command.");
        }
        if (map.isPresent() || !shards.isEmpty())
        {
            text.append("\nOrders are refused until you run ./gavel shard reconcile").append(moved);
        }
        output.print(document, text + "\nRepeat the halts and the changes of access that were lost: see ./gavel " +
            "lost. Point the venue's name to the new hosts." +
            (isClosed ? "\nNobody trades or withdraws until you run ./gavel open." : ""));
    }
}

package io.gavel.ops.shard;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gavel.client.GavelClient;
import io.gavel.client.ShardDesk;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.QueryCommand;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.ops.cli.Table;
import io.gavel.venue.Asset;
import io.gavel.venue.ShardMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.util.List;
import java.util.Map;

/** Lets restored shards trade again, and prints what accounts owe. */
@Command(name = "reconcile", description = "Make restored shards agree with the others, and list the debts.",
    footer = {"", "It repeats the transfers that a restore has lost. What an account can't pay becomes a debt."})
final class ReconcileCommand extends QueryCommand
    {
    @Mixin
    private Timeout timeout;

    @Override
    protected void run(final GavelClient client) throws InterruptedException
    {
        ShardCalls.requireAll(client);
        final List<Integer> restored = ShardCalls.finish(client.shards().reconcile(), timeout.duration);
        final ObjectNode document = Output.object();
        restored.forEach(document.putArray("reconciled")::add);
        final ArrayNode rows = document.putArray("debts");
        final Table table = new Table(">SHARD", ">ACCOUNT", "ASSET", ">DEBT");
        final Map<Integer, Asset> assets = ShardCommand.assets(client);
        for (final ShardMap.Shard shard : client.shards().placement().map().shards())
        {
            for (final ShardDesk.Debt debt : shard.isJoining() ? List.<ShardDesk.Debt>of() :
                ShardCalls.finish(client.shards().debts(shard.shardId()), timeout.duration))
            {
                final Asset asset = assets.get(debt.assetId());
                final String amount = asset.toDecimal(debt.amountMinor()).toPlainString();
                rows.addObject().put("shardId", debt.shardId()).put("accountId", debt.accountId())
                    .put("asset", asset.symbol()).put("amount", amount);
                table.row(debt.shardId(), debt.accountId(), asset.symbol(), amount);
            }
        }
        output.print(document,
            (restored.isEmpty() ? "no shard waits to be reconciled" : "reconciled " + ShardCalls.named(restored)) +
            (rows.isEmpty() ? "\nno debts" : "\n" + table + "\ncollect a debt by ./gavel shard settle ACCOUNT ASSET"));
    }
}

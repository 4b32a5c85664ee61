package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.load.Clients;
import io.gavel.chaos.load.RestoredClients;
import io.gavel.chaos.upgrade.Build;
import io.gavel.client.GavelClient;
import io.gavel.client.ShardDesk;
import io.gavel.cluster.backup.Restore;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.schema.RejectReason;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Restores each shard in turn from a backup that lacks trades, transfers both ways and a change of reference data. The
 * other shard has traded on meanwhile, and loses nothing.
 */
final class ShardRestore
{
    private static final int COMMANDS_PER_SECOND_OF_EACH = 50;
    private static final int OTHER_CONNECTION_ID = 1;
    private static final int ANSWERS = 100;

    private final DrillStage stage;
    private final ShardSteps steps;

    private ShardRestore(final DrillStage stage)
    {
        this.stage = stage;
        steps = new ShardSteps(stage);
    }

    static Drill drill()
    {
        return new Drill("shard-restore",
            "Restores each shard from a backup that lacks trades and transfers. Once the shards are reconciled, no " +
            "money has been created or lost.",
            60, stage -> new ShardRestore(stage).run())
            .venuePerRound(ShardSteps::venue)
            .clients(new Clients(0, 0, COMMANDS_PER_SECOND_OF_EACH, Build.own()));
    }

    private void run() throws Exception
    {
        steps.reconnectBrokers();
        steps.spread();
        try (RestoredClients first = new RestoredClients(stage.venue(), stage.load(), "R0", 0);
            RestoredClients second = new RestoredClients(stage.venue(), stage.load(), "R1", 1))
            {
            final List<RestoredClients> clients = List.of(first, second);
            trade(clients);
            restore(1, clients);
            restore(0, clients);
        }
        steps.conclude();
    }

    private void trade(final List<RestoredClients> clients) throws Exception
    {
        for (final RestoredClients each : clients)
        {
            each.trade(stage.random().nextInt(3, 8));
            each.faults().forEach(fault -> stage.check(false, fault));
        }
    }

    private void restore(final int shardId, final List<RestoredClients> clients) throws Exception
    {
        final LocalVenue shard = stage.venue().shard(shardId);
        final RestoredClients losers = clients.get(shardId);
        final List<Integer> voidedBefore = losers.voided();
        // The other brokers rest: they have no restore listener, and go on only as they lose nothing.
        stage.check(stage.load().rest(ShardSteps.PATIENCE), "the brokers did not come to rest");
        losers.moveCash(shardId, 1 - shardId);
        final Path backup = RestoreWithGateways.backUp(
            shard, NodeStatus.of(shard.members().nodes().get(shard.awaitLeader(ShardSteps.PATIENCE))).orElseThrow(),
            shard.directory().resolve("backup"));

        // The buyers' cash comes to this shard. The seller's proceeds leave it, and become his debt.
        trade(clients);
        losers.moveCash(shardId, 1 - shardId);
        final String asset = addAsset("LOST" + shardId);

        replaceNodes(shardId, backup);
        stage.load().trade();
        stage.awaitNewAnswer();
        stage.load().awaitAnswersOfEach(ANSWERS);
        reconcile(shardId);
        stage.check(VenueOptions.await(stage.load().operator().shard(shardId).assets()).stream()
            .anyMatch(each -> each.symbol().equals(asset)),
            "shard " + shardId + " has not got back the asset " + asset);

        losers.awaitRestores(1);
        trade(clients);
        RestoreWithGateways.checkVoided(stage, losers, voidedBefore);
        steps.awaitFundsBothWays();
        stage.checkVenue("shard " + shardId + " is reconciled");
        stage.check(stage.rejections(shardId, RejectReason.SHARD_NOT_READY) > 0,
            "shard " + shardId + " refused no order before it was reconciled");
        stage.check(stage.loans(shardId) > 0, "reconciling shard " + shardId + " has made no debt");
        final List<ShardDesk.Debt> left = VenueOptions.await(steps.desk().debts(shardId));
        stage.check(left.isEmpty(), "expected all debts to be paid without staff, actual " + left);
    }

    // On a connection that ends before the restore takes its answer back.
    private String addAsset(final String symbol) throws InterruptedException
    {
        try (GavelClient operator = GavelClient.connect(new GavelClient.Context().members(stage.venue().clientMembers())
            .participant(VenueFile.OPERATOR).password(stage.venue().operatorPassword())
            .connectionId(OTHER_CONNECTION_ID).connectTimeout(ShardSteps.PATIENCE).allShards()))
        {
            VenueOptions.done(operator.operator().because("drill").addAsset(symbol, 0));
            VenueOptions.await(operator.shards().settled());
        }
        return symbol;
    }

    private void replaceNodes(final int shardId, final Path backup) throws Exception
    {
        final LocalVenue shard = stage.venue().shard(shardId);
        stage.fault("kill -9 of all nodes of shard " + shardId + ", and a restore of its backup");
        final List<Path> directories = new ArrayList<>();
        for (int nodeId = 0; nodeId < stage.nodes(); nodeId++)
        {
            shard.killNode(nodeId);
            directories.add(shard.nodeData(nodeId));
            Files.move(shard.nodeData(nodeId), shard.directory().resolve("lost-node" + nodeId));
        }
        Restore.run(backup, directories, Long.MAX_VALUE, Long.MAX_VALUE, ReadingProgress.NONE);
        for (int nodeId = 0; nodeId < stage.nodes(); nodeId++)
        {
            shard.restartNode(nodeId);
        }
        steps.awaitNodes(shard);
    }

    private void reconcile(final int shardId) throws IOException
    {
        final JsonNode result = steps.command("shard", "reconcile");
        stage.check(result.path("reconciled").toString().equals("[" + shardId + "]"),
            "expected shard " + shardId + " to be reconciled, actual " + result);
        stage.result("shard " + shardId + " was reconciled with the debts " + result.path("debts"));
    }
}

package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.drill.DrillVenue;
import io.gavel.chaos.load.Clients;
import io.gavel.chaos.load.GatewayTrader;
import io.gavel.chaos.load.TradingLoad;
import io.gavel.chaos.upgrade.Build;
import io.gavel.client.AdminReport;
import io.gavel.client.GavelClient;
import io.gavel.client.ShardStatus;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.venue.LocalCourier;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.schema.Role;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Kills each shard's leader, the couriers and the gateways, each during a transfer, a change of reference data and a
 * move. The couriers are stopped until that work is under way. The kill comes before they go on, or a moment after.
 * Before that, it takes a whole shard down.
 */
final class ShardKill
{
    private static final int COMMANDS_PER_SECOND_OF_EACH = 25;
    private static final int ANSWERS = 5;
    private static final int ANSWERS_BESIDE_OUTAGE = 40;

    private final DrillStage stage;
    private final LocalVenue venue;
    private final ShardSteps steps;
    private int participants;

    private enum Work
    {
        TRANSFER("a transfer", 20), CHANGE("a change of reference data", 3), MOVE("a move", 200);

        private final String text;
        // About how long couriers need for it.
        private final int ms;

        Work(final String text, final int ms)
        {
            this.text = text;
            this.ms = ms;
        }
    }

    private interface Action
    {
        void run() throws IOException, InterruptedException;
    }

    /** The restart returns at once, and the last action when the victim is ready again. */
    private record Victim(String name, Action kill, Action restart, Action awaitReady)
    {
    }

    private ShardKill(final DrillStage stage)
    {
        this.stage = stage;
        venue = stage.venue();
        steps = new ShardSteps(stage);
    }

    static Drill drill()
    {
        return new Drill("shard-kill",
            "Kills a whole shard, each leader, couriers and gateways, while funds, settings and assets move between " +
            "shards.",
            30, stage -> new ShardKill(stage).run())
            .venuePerRound(() -> ShardSteps.venue().couriers(2))
            .clients(new Clients(2, 2, COMMANDS_PER_SECOND_OF_EACH, Build.own()));
    }

    private void run() throws Exception
    {
        steps.reconnectBrokers();
        steps.spread();
        takeShardDown();
        for (final Work work : Work.values())
        {
            strike(leader(0), work);
            strike(leader(1), work);
            strike(couriers(), work);
            strike(gateways(), work);
            steps.checkVenueAndRefusals("after the kills during " + work.text);
        }
        steps.conclude();
    }

    private void takeShardDown() throws Exception
    {
        final LocalVenue shard = venue.shard(1);
        final int leaderId = shard.awaitLeader(ShardSteps.PATIENCE);
        final int nodes = shard.members().nodes().size();
        stage.fault("kill -9 of all nodes of shard 1, its leader last");
        for (int i = 1; i <= nodes; i++)
        {
            shard.killNode((leaderId + i) % nodes);
        }
        // It fails once the shard counts as away.
        final CompletableFuture<?> read = stage.load().operator().account(stage.load().processAccountId());
        steps.await("the refusal of a read that needs shard 1", read::isCompletedExceptionally);
        for (final GatewayTrader trader : stage.load().gatewayTraders())
        {
            trader.awaitAnswersBesideOutage(TradingLoad.SYMBOLS.get(0), ANSWERS_BESIDE_OUTAGE);
        }
        stage.result("each REST and FIX client got " + ANSWERS_BESIDE_OUTAGE + " answers while shard 1 was down");
        for (int nodeId = 0; nodeId < nodes; nodeId++)
        {
            shard.restartNode(nodeId);
        }
        steps.awaitNodes(shard);
        stage.faultEnds("shard 1 is back");
        stage.awaitNewAnswer();
        steps.awaitFundsBothWays();
        steps.checkVenueAndRefusals("after shard 1 was down");
    }

    private Victim leader(final int shardId) throws InterruptedException
    {
        final LocalVenue shard = venue.shard(shardId);
        final int nodeId = shard.awaitLeader(ShardSteps.PATIENCE);
        return new Victim("the leader of shard " + shardId + ", node " + nodeId,
            () -> shard.killNode(nodeId), () -> shard.restartNode(nodeId), () -> steps.awaitNodes(shard));
    }

    private Victim couriers()
    {
        return new Victim("all couriers", () -> venue.couriers().forEach(LocalCourier::kill), () ->
        {
            for (final LocalCourier courier : venue.couriers())
            {
                courier.restart();
            }
        }, steps::awaitFundsBothWays);
    }

    private Victim gateways()
    {
        return new Victim("all gateways", () ->
        {
            venue.clientGateway().kill();
            for (final LocalVenue shard : venue.shards())
            {
                shard.killGateway();
            }
        }, () ->
        {
            venue.clientGateway().restart();
            for (final LocalVenue shard : venue.shards())
            {
                shard.restartGateway();
            }
        }, () ->
        {
            venue.clientGateway().awaitReady(GatewayTrader.PATIENCE);
            stage.faultEnds("the client gateway is ready");
            for (final LocalVenue shard : venue.shards())
            {
                shard.awaitGateway(GatewayTrader.PATIENCE);
            }
        });
    }

    private void strike(final Victim victim, final Work work) throws Exception
    {
        final String fault = "kill -9 of " + victim.name + ", during " + work.text;
        final boolean waitsForCouriers = stage.random().nextBoolean();
        final CompletableFuture<AdminReport> answer;
        signalCouriers("STOP");
        try
        {
            answer = begin(work);
            if (waitsForCouriers)
            {
                signalCouriers("CONT");
                TimeUnit.MILLISECONDS.sleep(stage.random().nextInt(work.ms));
            }
            stage.fault(fault);
            victim.kill.run();
        }
        finally
        {
            signalCouriers("CONT");
        }
        victim.restart.run();
        victim.awaitReady.run();
        // First, as it names a trader who has had to give up.
        stage.load().awaitAnswersOfEach(ANSWERS);
        stage.awaitNewAnswer();
        if (answer != null)
        {
            VenueOptions.done(answer);
        }
        final CompletableFuture<Void> settled = steps.desk().settled();
        steps.await("the end of " + work.text, settled::isDone);
        VenueOptions.await(settled);
        steps.awaitFundsBothWays();
    }

    /** Returns when the work waits for a courier. Gives the answer to its command; null for a transfer. */
    private CompletableFuture<AdminReport> begin(final Work work) throws InterruptedException
    {
        final GavelClient operator = stage.load().operator();
        final int home = steps.desk().placement().shardOf(operator.instrument(TradingLoad.MOVED));
        final CompletableFuture<AdminReport> answer = switch (work)
        {
            case TRANSFER -> null;
            case CHANGE -> operator.operator().because("drill")
                .addParticipant("newcomer" + ++participants, "newcomer-secret".toCharArray(), Role.TRADER);
            case MOVE -> steps.desk().move(TradingLoad.MOVED, 1 - home);
        };
        steps.await(work.text + " to begin", () ->
        {
            final ShardStatus first = steps.status(0);
            final ShardStatus second = steps.status(1);
            return switch (work)
            {
                case TRANSFER -> first.inTransitTo(second) + second.inTransitTo(first) > 0;
                case CHANGE -> first.copyCursor() > second.copyCursor();
                case MOVE -> first.move() != null;
            };
        });
        return answer;
    }

    private void signalCouriers(final String signal) throws IOException, InterruptedException
    {
        for (final LocalCourier courier : venue.couriers())
        {
            if (courier.isAlive())
            {
                DrillVenue.signal(signal, courier.pid());
            }
        }
    }
}

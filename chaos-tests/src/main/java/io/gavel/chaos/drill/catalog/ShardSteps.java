package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.load.TradingLoad;
import io.gavel.client.ShardDesk;
import io.gavel.client.ShardStatus;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.VenueContext;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.schema.RejectReason;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** What the drills of a venue with two shards have in common. */
record ShardSteps(DrillStage stage)
{
    static final Duration PATIENCE = Duration.ofSeconds(90);

    private static final long POLL_MS = 10;
    private static final int ANSWERS = 100;

    /** Two shards of three nodes, and a client gateway. */
    static VenueContext venue()
    {
        return new VenueContext().shards(2).withClientGateway("--requests=0").withFix();
    }

    ShardDesk desk()
    {
        return stage.load().operator().operator().because("drill").shards();
    }

    ShardStatus status(final int shardId) throws InterruptedException
    {
        return VenueOptions.await(desk().status(shardId));
    }

    /** Has the brokers of this process use all shards. */
    void reconnectBrokers() throws InterruptedException
    {
        stage.check(stage.load().rest(PATIENCE), "the brokers did not come to rest");
        stage.load().useAllShards();
        stage.load().trade();
    }

    /** Moves a share to shard 1 under load, and checks that orders on both shards then get the funds that they need. */
    void spread() throws Exception
    {
        command("shard", "move", TradingLoad.MOVED, "1", "--now", "--why", "drill");
        awaitFundsBothWays();
        stage.load().awaitAnswersOfEach(ANSWERS);
        checkVenueAndRefusals("one share on each shard");
    }

    /** Every account has ample cash, so no order may be refused for its balance, whatever is down. */
    void checkVenueAndRefusals(final String when) throws Exception
    {
        stage.checkVenue(when);
        for (int id = 0; id < 2; id++)
        {
            final long refused = stage.rejections(id, RejectReason.INSUFFICIENT_BALANCE);
            stage.check(refused == 0,
                "shard " + id + " refused " + refused + " orders for cash that the other one had");
        }
    }

    /** Gives a command of {@code ./gavel} to the venue. */
    JsonNode command(final String... words) throws IOException
    {
        return OperatorCommand.run(stage, Stream.concat(
            Stream.of(words), Stream.of("--venue", stage.venue().venueFile().toString())).toArray(String[]::new));
    }

    /** Waits until each shard has been credited funds that the other one sends from now on. */
    void awaitFundsBothWays() throws InterruptedException
    {
        final long toOne = status(0).sentSeqs().get(1);
        final long toZero = status(1).sentSeqs().get(0);
        await("funds to move both ways",
            () -> status(1).receivedSeqs().get(0) > toOne && status(0).receivedSeqs().get(1) > toZero);
    }

    /** Waits until all nodes of a shard have the events that its leader has now. */
    void awaitNodes(final LocalVenue shard) throws InterruptedException
    {
        final long[] target = {-1};
        await("the nodes at " + shard.members() + " to catch up", () ->
        {
            final List<NodeStatus> nodes = VenueStatus.ask(shard.members(), null).answers();
            if (target[0] < 0)
            {
                nodes.stream().filter(NodeStatus::isLeader).forEach(leader -> target[0] = leader.eventSeq());
            }
            return target[0] >= 0 && nodes.size() == shard.members().nodes().size() && nodes.stream().allMatch(node ->
                node.eventSeq() >= target[0] && "CLOSED".equals(node.document().path("electionState").asString()));
        });
    }

    void await(final String what, final Patience.Condition condition) throws InterruptedException
    {
        new Patience(PATIENCE, POLL_MS).await(condition, () -> new IllegalStateException(
            "waited " + PATIENCE.toSeconds() + " s in vain for " + what + "; " + stage.venue().obituaries()));
    }

    /** Compares a blank client gateway with the running one, and says how much funding there was. */
    void conclude() throws Exception
    {
        stage.checkBlankGateway();
        for (int id = 0; id < 2; id++)
        {
            stage.check(stage.rejections(id, RejectReason.NEEDS_FUNDS) > 0,
                "no order on shard " + id + " needed funds");
            stage.result("shard " + id + " asked for funds " + stage.rejections(id, RejectReason.NEEDS_FUNDS) +
                " times");
        }
    }
}

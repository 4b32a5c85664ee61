package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.GavelClient;
import io.gavel.client.ShardDesk;
import io.gavel.client.query.Query;
import io.gavel.cluster.NodeBuild;
import io.gavel.engine.Exchange;
import org.junit.jupiter.api.BeforeEach;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A simulated venue of two shards for a test to play with. AAA trades on shard 0, and BBB on shard 1. */
abstract class TwoShards
{
    /** Every message that a shard has executed. */
    final List<byte[]> messages = new ArrayList<>();
    final ShardScene scene = new ShardScene(1, Trace.off(), (message) ->
    {
        messages.add(message);

        return onTheWay(message);
    });
    final SimulatedShard first = newCluster();
    final ShardLoad load = new ShardLoad(scene, first, 1);
    final ShardFaults faults = new ShardFaults(scene, load);
    final SimulatedShard second = newCluster();

    @BeforeEach
    void setUp()
    {
        faults.startCourier(0);
        load.addParticipants();
        load.done(add(second));
        settle();
        load.done(shards().move("BBB", 1));
        List.of("USD", "AAA", "BBB").forEach(load::list);
        load.connectTraders();
    }

    /** What a shard gets in place of a message. */
    byte[] onTheWay(final byte[] message)
    {
        return message;
    }

    int behaviour()
    {
        return NodeBuild.newestBehaviour();
    }

    final SimulatedShard newCluster()
    {
        scene.shards.add(new SimulatedShard(scene, "cluster " + scene.shards.size(), behaviour()));

        return scene.shards.get(scene.shards.size() - 1);
    }

    ShardDesk shards()
    {
        return load.admin().shards();
    }

    /** The owner of accounts 1 and 2. */
    GavelClient trader()
    {
        return load.clients.get(1).api();
    }

    CompletableFuture<AdminReport> add(final SimulatedShard cluster)
    {
        return shards().add(cluster.venueId(), "127.0.0.1:" + (20_000 + 100 * scene.shards.indexOf(cluster)), 2);
    }

    void settle()
    {
        await(shards().settled());
    }

    <T> T await(final CompletableFuture<T> answer)
    {
        return scene.await(answer, "an answer");
    }

    <T> T ask(final int shardId, final Query<?, ?, T> query)
    {
        return await(load.operator.driven.links().ask(shardId, query));
    }

    /** Loses the end of a shard's log, and waits until its clients are back. */
    void restore(final SimulatedShard shard, final List<Consumer<Exchange>> backup)
    {
        shard.restore(backup);
        scene.pass(3 * VirtualTime.SECOND);
    }

    void restartTrader()
    {
        load.clients.get(1).die();
        load.connect(1, false);
        load.clients.set(1, load.clients.remove(load.clients.size() - 1));
        await(trader().listings());
        await(trader().shards().connected());
    }
}

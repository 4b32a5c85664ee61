package io.gavel.chaos.simulation;

import io.gavel.client.NewOrder;
import io.gavel.cluster.NodeBuild;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

import static io.gavel.chaos.simulation.VirtualTime.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A venue whose first further shard is taken back is one cluster again, and needs no courier. */
class CancelledShardTest
{
    private final ShardScene scene = new ShardScene(1, Trace.off(), (message) -> message);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldTradeAfterAnOutage(final boolean isBehindAtCancel)
    {
        final SimulatedShard first = newCluster();
        final ShardLoad load = new ShardLoad(scene, first, 1);
        load.addParticipants();
        List.of("USD", "AAA").forEach(load::list);
        load.connectTraders();
        load.done(load.admin().shards().add(newCluster().venueId(), "127.0.0.1:20100", 2));
        scene.pass(SECOND);
        first.freeze(isBehindAtCancel ? 4 * SECOND : 0);
        load.done(load.admin().shards().cancelAdd());
        first.freeze(4 * SECOND);

        final NewOrder order = NewOrder.limit("AAA", Side.SELL, 1, "9").account(1);
        assertEquals(RejectReason.NONE, scene.await(load.trader(1).placeOrder(order), "the order").rejectReason());
        first.restart();
    }

    private SimulatedShard newCluster()
    {
        scene.shards.add(new SimulatedShard(scene, "cluster " + scene.shards.size(), NodeBuild.newestBehaviour()));

        return scene.shards.get(scene.shards.size() - 1);
    }
}

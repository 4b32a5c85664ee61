package io.gavel.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.cluster.config.NodeSetting;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A leader loses both followers around a snapshot. For all that it knows, they have elected another. */
@Tag("slow")
@Timeout(120)
class LeaderInSnapshotTest
{
    private static final Duration BOUND = Duration.ofSeconds(30);

    private final TestCluster cluster = TestCluster.stopped(3);
    private final CompletableFuture<Void> heldServiceGoesOn = new CompletableFuture<>();
    private volatile int heldNode = -1;
    private int leader;
    private int follower;
    private int third;

    @BeforeEach
    void launch()
    {
        for (int node = 0; node < 3; node++)
        {
            start(node);
        }
        leader = cluster.awaitLeader();
        follower = (leader + 1) % 3;
        third = (leader + 2) % 3;
        await().atMost(BOUND).until(() -> "false".equals(cluster.statusText(follower, "logInDoubt")) &&
            "false".equals(cluster.statusText(third, "logInDoubt")) && commitPosition(leader) > 0);
    }

    @AfterEach
    void close()
    {
        heldServiceGoesOn.complete(null);
        cluster.close();
    }

    @Test
    void shouldLeaveItsOfficeAndCommitNothingWithABlankNode()
    {
        final long committed = commitPosition(leader);
        cluster.stop(follower);
        cluster.stop(third);
        assertTrue(cluster.node(leader).requestSnapshot());

        IoUtil.delete(cluster.dataDir(follower).toFile(), false);
        start(follower);

        await().atMost(BOUND).until(() -> !cluster.node(leader).isLeader());
        assertEquals(committed, commitPosition(leader));
        assertNotEquals("FOLLOWER", cluster.statusText(follower, "role"));
        start(third);
        assertTrades();
    }

    @Test
    void shouldLeaveItsOfficeInACommittedSnapshotAndFinishThatAfterwards()
    {
        heldNode = leader;
        assertTrue(cluster.node(leader).requestSnapshot());
        await().atMost(BOUND).until(() -> cluster.statusLong(follower, "snapshotLogPosition") > 0);
        final long position = cluster.statusLong(follower, "snapshotLogPosition");
        cluster.stop(follower);
        cluster.stop(third);

        await().atMost(BOUND).until(() -> !cluster.node(leader).isLeader());
        heldServiceGoesOn.complete(null);

        await().atMost(BOUND).until(() -> cluster.statusLong(leader, "snapshotLogPosition") == position);
        start(follower);
        assertTrades();
    }

    // The leader must still be in office when both followers have stopped.
    private void start(final int node)
    {
        cluster.start(cluster.context(node).set(NodeSetting.LEADER_HEARTBEAT_TIMEOUT, "2s")
            .set(NodeSetting.STARTUP_CANVASS_TIMEOUT, "4s").conclude(), () ->
            {
                if (node == heldNode)
                {
                    heldServiceGoesOn.join();
                }
            });
    }

    private long commitPosition(final int node)
    {
        return cluster.statusLong(node, "commitPosition");
    }

    private void assertTrades()
    {
        cluster.awaitLeader();
        try (VenueClient operator = new VenueClient(cluster.members(), "operator", TestCluster.OPERATOR_PASSWORD))
        {
            assertTrue(operator.addInstrument("AAPL") >= 0);
        }
    }
}

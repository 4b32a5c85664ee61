package io.gavel.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.security.AuthenticationException;
import io.gavel.schema.RejectReason;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Three nodes agree on a leader, and let in who knows the password. */
@Tag("slow")
@Timeout(120)
class TestClusterTest
{
    @Test
    void shouldElectLogOnAndElectAgainWhenTheLeaderStops()
    {
        try (TestCluster cluster = TestCluster.launch())
        {
            final int leader = cluster.leader();
            try (ClusterClient client = ClusterClient.connect(
                cluster.members(), "operator", TestCluster.OPERATOR_PASSWORD, (a, b, c, d, e, f) -> {}))
            {
                assertTrue(client.cluster().clusterSessionId() > 0);
                Awaitility.await().untilAsserted(() ->
                {
                    for (int i = 0; i < 3; i++)
                    {
                        assertEquals(1, cluster.statusLong(i, "sessions"), "node " + i);
                    }
                });
            }
            assertThrows(AuthenticationException.class, () -> ClusterClient.connect(
                cluster.members(), "operator", "wrong", (a, b, c, d, e, f) -> {}));
            assertThrows(AuthenticationException.class, () -> ClusterClient.connect(
                cluster.members(), "nobody", "wrong", (a, b, c, d, e, f) -> {}));
            cluster.stop(leader);
            cluster.awaitLeader();
            cluster.start(leader);
            Awaitility.await().untilAsserted(
                () -> assertEquals("FOLLOWER", cluster.statusText(leader, "role")));
            for (int i = 0; i < 3; i++)
            {
                assertEquals(0, cluster.statusLong(i, "errors"), "node " + i);
            }
        }
    }

    @Test
    void shouldTakeASnapshotForAnOperatorWhoLoggedOnBeforeTheFailover()
    {
        try (TestCluster cluster = TestCluster.launch();
            VenueClient operator = new VenueClient(cluster.members(), "operator", TestCluster.OPERATOR_PASSWORD))
        {
            final int gone = cluster.leader();
            cluster.stop(gone);
            Awaitility.await().until(() ->
            {
                operator.keepAlive();
                return gone != operator.cluster().leaderMemberId();
            });
            assertEquals(RejectReason.NONE, operator.takeSnapshot());
            for (int i = 0; i < 3; i++)
            {
                final int node = i;
                if (node != gone)
                {
                    Awaitility.await().until(
                        () -> 1 == cluster.statusLong(node, "snapshotCount"));
                }
            }
        }
    }
}

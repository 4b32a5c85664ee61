package io.gavel.ops.backup;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.cluster.StoppedVenue;
import io.gavel.cluster.TestCluster;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.ops.Run;
import io.gavel.ops.venue.Shares;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A rebuild never makes a venue give an id out twice. */
@Tag("slow")
class RebuildNodeTest
{
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private long account;
    private int connections;

    @Test
    void shouldLeaveAVenueOfOneNodeToRestore() throws Exception
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            final Path copy = openAndCopy(cluster);
            final long orderId = place(cluster);
            cluster.stopAll();

            final Run fromCopy = rebuild(cluster, 0, "--from " + copy);
            final Run fromPeers = rebuild(cluster, 0, "");
            cluster.startAll();

            assertNotEquals(orderId, place(cluster), "an order id was given out twice");
            for (final Run refused : new Run[]{ fromCopy, fromPeers })
            {
                assertEquals(1, refused.status(), refused::toString);
                assertTrue(refused.err().contains("./gavel restore --from"), refused::toString);
            }
        }
    }

    @Test
    void shouldBeginAnEpochAndCloseWhenAMajorityIsRebuiltFromAnOldCopy() throws Exception
    {
        try (TestCluster cluster = TestCluster.launch(3))
        {
            final Path copy = openAndCopy(cluster);
            final long orderId = place(cluster);
            cluster.stopAll();

            for (int nodeId = 0; nodeId < 2; nodeId++)
            {
                final Run rebuilt = rebuild(cluster, nodeId, "--from " + copy);
                assertEquals(0, rebuilt.status(), rebuilt::toString);
                cluster.start(cluster.context(nodeId).set(NodeSetting.POWER_CUT_WAIT, "1s").conclude());
            }

            try (GavelClient client = connect(cluster, "operator"))
            {
                assertEquals(RejectReason.NOT_RECONCILED, client.operator().openVenue().join().rejectReason());
                assertFalse(client.operator().endRestoreReview().join().isRejected());
                assertFalse(client.operator().openVenue().join().isRejected());
            }
            assertNotEquals(orderId, place(cluster), "an order id was given out twice");
        }
    }

    /** Lets a trader in, and copies the leader's directory before the first order. */
    private Path openAndCopy(final TestCluster cluster) throws Exception
    {
        try (GavelClient client = connect(cluster, "operator"))
        {
            final GavelOperator operator = client.operator();
            Shares.list(operator, "AAPL", new BigDecimal("0.01"));
            final long id = operator.addParticipant("alice", cluster.operatorPassword(), Role.TRADER).join().resultId();
            account = operator.addAccount((int)id).join().resultId();
            operator.deposit(account, Shares.CURRENCY, BigDecimal.valueOf(1_000)).join();
        }
        final int leader = cluster.awaitLeader();
        cluster.stopAll();
        final Path copy = cluster.dir().resolve("copy");
        StoppedVenue.copy(cluster.dataDir(leader), copy);
        cluster.startAll();
        return copy;
    }

    private long place(final TestCluster cluster)
    {
        try (GavelClient alice = connect(cluster, "alice"))
        {
            final var report = alice.placeOrder(NewOrder.limit("AAPL", Side.BUY, 1, "10.00").account(account)).join();
            assertFalse(report.isRejected(), report::toString);
            return report.orderId();
        }
    }

    private GavelClient connect(final TestCluster cluster, final String name)
    {
        return GavelClient.connect(new GavelClient.Context().members(cluster.membersText()).participant(name)
            .password(cluster.operatorPassword()).connectionId(connections++).connectTimeout(PATIENCE));
    }

    private static Run rebuild(final TestCluster cluster, final int nodeId, final String options) throws IOException
    {
        final Path config = Files.writeString(cluster.dir().resolve("node.properties"), String.join("\n",
            "gavel.node.id=" + nodeId, "gavel.members=" + cluster.membersText(),
            "gavel.data.dir=" + cluster.dataDir(nodeId)));
        return Run.of(Run.words("rebuild-node --config " + config + " " + options));
    }
}

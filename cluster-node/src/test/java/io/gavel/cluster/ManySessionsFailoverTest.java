package io.gavel.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.proof.PasswordLogon;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A new leader connects to each open session, which takes longer than the heartbeat timeout if there are many. */
@Tag("slow")
@Tag("long")
class ManySessionsFailoverTest
{
    private static final int SESSIONS = 300;

    @Test
    void shouldElectALeaderThatStaysWithHundredsOfOpenSessions()
    {
        try (TestCluster cluster = TestCluster.stopped(3);
            MediaDriver driver = MediaDriver.launchEmbedded(new MediaDriver.Context()
                .threadingMode(ThreadingMode.SHARED).termBufferSparseFile(true).dirDeleteOnShutdown(true));
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())))
        {
            for (int nodeId = 0; nodeId < 3; nodeId++)
            {
                cluster.start(cluster.context(nodeId).set(NodeSetting.SESSION_TIMEOUT, "600s")
                    .set(NodeSetting.SESSIONS_PER_PARTICIPANT_MAX, "1000").conclude());
            }
            final int leader = cluster.awaitLeader();
            for (int i = 0; i < SESSIONS; i++)
            {
                // The session ends with the cluster.
                AeronCluster.connect(new AeronCluster.Context().aeron(aeron).isIngressExclusive(false)
                    .ingressChannel("aeron:udp?term-length=64k").ingressEndpoints(cluster.members().ingressEndpoints())
                    .egressChannel("aeron:udp?endpoint=127.0.0.1:0|term-length=64k")
                    .credentialsSupplier(new PasswordLogon("operator", cluster.operatorPassword())));
            }
            await().until(() -> cluster.statusLong(leader, "sessions") == SESSIONS);

            cluster.stop(cluster.awaitLeader());

            await().during(Duration.ofSeconds(2)).atMost(Duration.ofSeconds(40)).until(() -> cluster.leader() >= 0);
            try (VenueClient operator = new VenueClient(cluster.members(), "operator", TestCluster.OPERATOR_PASSWORD))
            {
                assertTrue(operator.addInstrument("AAPL") > 0);
            }
        }
    }
}

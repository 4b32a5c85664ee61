package io.gavel.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.gavel.gateway.feed.EventFeed;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.republish.Republisher;
import io.gavel.schema.RejectReason;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A gateway's feed and the archive of a node. */
@Tag("slow")
class GatewayOfNodeTest
{
    @Test
    @Timeout(240)
    void shouldBeginWithTheSnapshotOfANode()
    {
        try (TestCluster cluster = TestCluster.launch(1);
            VenueClient operator = new VenueClient(cluster.members(), "operator", TestCluster.OPERATOR_PASSWORD))
        {
            operator.addInstrument("ACME");
            assertEquals(RejectReason.NONE, operator.takeSnapshot());
            Awaitility.await().atMost(Duration.ofSeconds(60)).until(
                () -> 1 == cluster.statusLong(0, "snapshotCount"));
            operator.addParticipant("ann", "secret");
            follow(cluster);
        }
    }

    private static void follow(final TestCluster cluster)
    {
        final Republisher gateway = new Republisher();
        try (MediaDriver driver = MediaDriver.launchEmbedded(
            new MediaDriver.Context().threadingMode(ThreadingMode.SHARED));
            Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName())))
        {
            final EventFeed feed = new EventFeed(new EventFeed.Context().credentials(TestCluster.FOLLOWER)
                .aeron(aeron).members(cluster.members()).listener(gateway).beginWithSnapshot(0));
            feed.onStart();
            Awaitility.await().atMost(Duration.ofSeconds(60)).pollInSameThread().until(() ->
            {
                feed.doWork();
                return FeedState.LIVE == feed.counters().state();
            });
            feed.onClose();
            assertEquals(cluster.statusLong(0, "eventSeq"), feed.counters().eventSeq());
        }
        // Only an event says since when an instrument has been in its phase.
        assertEquals(0, gateway.market("ACME").state().sinceNs());
    }
}

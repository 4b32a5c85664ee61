package io.gavel.gateway.feed;

import io.gavel.cluster.TestCluster;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.venue.DriverDirectory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Feeds at nodes that serve only one each. */
@Tag("slow")
class FeedBoundTest implements EventListener
{
    private final List<EventFeed> feeds = new ArrayList<>();

    @Test
    void shouldFollowAnotherNodeWhereOneIsFull()
    {
        try (TestCluster cluster = TestCluster.stopped(3);
            FeedDriver driver = new FeedDriver(DriverDirectory.create(), "test"))
        {
            for (int nodeId = 0; nodeId < 3; nodeId++)
            {
                cluster.start(cluster.context(nodeId).set(NodeSetting.FEEDS_MAX, "1").conclude());
            }
            cluster.awaitLeader();
            try
            {
                for (int i = 0; i < 3; i++)
                {
                    SourceSelector.NEXT_FIRST_NODE.set(0);
                    feeds.add(new EventFeed(new EventFeed.Context().aeron(driver.aeron()).members(cluster.members())
                        .credentials(TestCluster.FOLLOWER).listener(this).nodesMax(1)));
                    feeds.get(i).onStart();
                }

                Awaitility.await().atMost(Duration.ofSeconds(30)).pollInSameThread().untilAsserted(() ->
                {
                    feeds.forEach(EventFeed::doWork);
                    assertEquals(List.of(0, 1, 2), feeds.stream().map(it -> it.counters().node()).sorted().toList());
                });
            }
            finally
            {
                feeds.forEach(EventFeed::onClose);
            }
        }
    }

    @Override
    public void onEvent(
        final int templateId, final DirectBuffer buffer, final int offset, final int length, final long eventSeq)
    {
    }
}

package io.gavel.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.OrderExecutedDecoder;
import io.gavel.schema.Side;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Figure 8 of the Raft paper on three nodes. Two winners stop before their follower has joined their log. To keep that
 * moment open, the test occupies the port at which the follower would receive the log.
 */
@Tag("slow")
@Timeout(240)
class OldTermTest
{
    private static final Duration BOUND = Duration.ofSeconds(60);

    private final TestCluster cluster = TestCluster.stopped(3);
    private final List<DatagramSocket> occupied = new ArrayList<>();
    private int share;
    private long buying;

    private record Trade(long matchId, long lots, long leavesLots)
    {
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(occupied);
        cluster.close();
    }

    @Test
    void shouldPublishNoTradeOfAnOlderTermsEntryThatIsCutOff() throws IOException
    {
        IntStream.range(0, 3).forEach(this::start);
        final int a = cluster.awaitLeader();
        final List<Integer> others = List.of((a + 1) % 3, (a + 2) % 3);
        logAnOrderAlone(a, others);

        for (final int other : others)
        {
            start(other);
            occupied.add(new DatagramSocket(URI.create("//" + logEndpoint(other)).getPort(),
                InetAddress.getLoopbackAddress()));
        }
        final int c = await().atMost(BOUND).until(this::winner, (id) -> id >= 0);
        final int b = 3 - a - c;
        cluster.stop(c);

        start(a);
        await().atMost(BOUND).until(() -> winner() >= 0 || cluster.leader() >= 0);
        await().atMost(BOUND).until(() -> cluster.statusLong(a, "eventSeq") == cluster.statusLong(b, "eventSeq"));
        final List<Trade> published = trades(a);
        cluster.stop(a);

        CloseHelper.closeAll(occupied);
        start(c);
        await().atMost(BOUND).until(() -> cluster.leader() >= 0 || cluster.node(b).isTerminated());
        assertNull(cluster.node(b).failure());
        start(a);
        try (VenueClient operator = operator(); VenueClient buyer = buyer())
        {
            buyer.sendOrder(buying, share, Side.BUY, 100, 7);
            buyer.awaitAnswers(0);
            cluster.statusClient().awaitStateHashes(operator.hashState());
        }

        // B has stored C's term, so A's order of 100 is cut off before anybody executes it.
        assertEquals(List.of(), published);
        for (final int nodeId : List.of(a, b, c))
        {
            assertEquals(List.of(new Trade(1, 7, 100)), trades(nodeId), "node " + nodeId);
        }
    }

    private void logAnOrderAlone(final int leader, final List<Integer> followers)
    {
        try (VenueClient operator = operator();
            Aeron aeron = Aeron.connect(
                new Aeron.Context().aeronDirectoryName(cluster.node(leader).context().aeronDir())))
        {
            share = (int)operator.addInstrument("AAPL");
            final long selling = operator.addAccount((int)operator.addParticipant("seller", "seller-secret"));
            buying = operator.addAccount((int)operator.addParticipant("buyer", "buyer-secret"));
            operator.adjustHolding(selling, share, 107);
            operator.adjustCash(buying, 1L << 40);
            try (VenueClient seller = new VenueClient(cluster.members(), "seller", "seller-secret");
                VenueClient buyer = buyer())
            {
                seller.sendOrder(selling, share, Side.SELL, 100, 107);
                seller.awaitAnswers(0);
                cluster.statusClient().awaitStateHashes(operator.hashState());
                cluster.stop(followers.get(0));
                // The leader writes to its log only while somebody receives it.
                await().until(aeron.addSubscription("aeron:udp?endpoint=" + logEndpoint(followers.get(0)),
                    ConsensusModule.Configuration.logStreamId())::isConnected);
                final long committed = cluster.statusLong(leader, "commitPosition");
                cluster.stop(followers.get(1));
                buyer.sendOrder(buying, share, Side.BUY, 100, 100);
                await().until(() -> cluster.statusLong(leader, "logPosition") > committed);
            }
        }
        cluster.stop(leader);
    }

    private void start(final int nodeId)
    {
        cluster.start(cluster.context(nodeId).set(NodeSetting.DURABILITY, "sync")
            .set(NodeSetting.LEADER_HEARTBEAT_TIMEOUT, "2s").set(NodeSetting.STARTUP_CANVASS_TIMEOUT, "4s").conclude());
    }

    private VenueClient operator()
    {
        return new VenueClient(cluster.members(), "operator", TestCluster.OPERATOR_PASSWORD);
    }

    private VenueClient buyer()
    {
        return new VenueClient(cluster.members(), "buyer", "buyer-secret");
    }

    private String logEndpoint(final int nodeId)
    {
        return cluster.members().nodes().get(nodeId).logEndpoint();
    }

    private int winner()
    {
        return IntStream.range(0, 3).filter((id) -> "LEADER_READY".equals(cluster.statusText(id, "electionState")))
            .findFirst().orElse(-1);
    }

    private List<Trade> trades(final int nodeId)
    {
        await().until(() ->
            cluster.statusLong(nodeId, "eventRecordedPosition") >= cluster.statusLong(nodeId, "eventPosition"));
        final List<Trade> trades = new ArrayList<>();
        final String archive = cluster.members().nodes().get(nodeId).archiveEndpoint();
        RecordedEvents.read(archive, (template, buffer, at, length, seq) ->
        {
            if (OrderExecutedDecoder.TEMPLATE_ID == template)
            {
                final OrderExecutedDecoder trade =
                    new OrderExecutedDecoder().wrapAndApplyHeader(buffer, at, new MessageHeaderDecoder());
                trades.add(new Trade(trade.matchId(), trade.lastQtyLots(), trade.leavesQtyLots()));
            }
        });
        return trades;
    }
}

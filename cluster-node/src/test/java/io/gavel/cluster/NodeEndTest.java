package io.gavel.cluster;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.service.Cluster;
import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.Seat;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeStorage;
import io.gavel.cluster.storage.Recording;
import io.gavel.venue.ConsumerCalls;
import io.gavel.venue.Members;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeout;

/**
 * A pause of the process times out the Aeron clients of a node's parts, in any order. Here the driver times out one of
 * them, which needs no pause. A part that touches unmapped memory crashes the JVM of these tests.
 */
@Tag("slow")
@Timeout(120)
class NodeEndTest
{
    // A node's process is halted after so long.
    private static final Duration CLOSE_MAX = Duration.ofSeconds(10);
    private static final int REPLAY_STREAM_ID = 301;

    private final TestCluster cluster = TestCluster.stopped(1);
    private final NodeContext context = cluster.context(0).conclude();

    @AfterEach
    void stop()
    {
        cluster.close();
    }

    @Test
    void shouldCloseWhenTheServiceEndsAfterItsClient()
    {
        final AtomicBoolean isHeld = new AtomicBoolean();
        final AtomicBoolean hasStopped = new AtomicBoolean();
        cluster.start(context, () ->
        {
            if (isHeld.get())
            {
                hasStopped.set(true);
                await().pollInSameThread().atMost(Duration.ofMinutes(1)).until(() -> !isHeld.get());
            }
        });
        cluster.awaitLeader();
        try (Aeron aeron = connect())
        {
            isHeld.set(true);
            awaitThat(hasStopped::get);
            timeOut(aeron, "matching");
            isHeld.set(false);
        }

        assertTimeout(CLOSE_MAX, () -> cluster.stop(0));
    }

    @Test
    void shouldEndAWaitOfTheServiceAsSoonAsTheNodeCloses()
    {
        final AtomicBoolean isWaiting = new AtomicBoolean();
        final AtomicReference<String> reason = new AtomicReference<>();
        final InvocationHandler waitAtStart = (proxy, method, arguments) ->
        {
            while ("onStart".equals(method.getName()))
            {
                try
                {
                    isWaiting.set(true);
                    ((Cluster)arguments[0]).idleStrategy().idle();
                }
                catch (final AgentTerminationException e)
                {
                    reason.set(e.getMessage());
                    throw e;
                }
            }
            return int.class == method.getReturnType() ? 0 : null;
        };
        final NodeService service = (NodeService)Proxy.newProxyInstance(
            NodeService.class.getClassLoader(), new Class<?>[]{ NodeService.class }, waitAtStart);
        final Seat seat = Seat.of(context);
        try (GavelNode node =
            GavelNode.launch(context, TestCluster.BUILD, (parts) -> service, () -> seat, 0, System.err))
        {
            awaitThat(() -> isWaiting.get() || node.isTerminated());
        }

        assertEquals("the node closes", reason.get());
    }

    @ParameterizedTest
    @ValueSource(strings = {"archive", "consensus-module"})
    void shouldCloseWhileAReaderIsServed(final String part)
    {
        cluster.start(context);
        cluster.awaitLeader();
        awaitThat(() -> null != events());
        final Members.Node node = context.node();
        try (Aeron aeron = connect())
        {
            final AeronArchive archive = AeronArchive.connect(
                ConsumerCalls.context(aeron, node, node.host(), TestCluster.FOLLOWER, TimeUnit.MINUTES.toNanos(1)));
            final Subscription replay = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", REPLAY_STREAM_ID);
            awaitThat(() -> null != replay.tryResolveChannelEndpointPort());
            // Nobody reads the second stream. Its replay stays open until the archive closes.
            for (final int streamId : new int[]{REPLAY_STREAM_ID, REPLAY_STREAM_ID + 1})
            {
                archive.startReplay(events().recordingId(), 0, AeronArchive.REPLAY_ALL_AND_FOLLOW,
                    replay.tryResolveChannelEndpointPort(), streamId);
            }
            awaitThat(replay::isConnected);
            timeOut(aeron, part);
        }

        assertTimeout(CLOSE_MAX, () -> cluster.stop(0));
    }

    private Recording events()
    {
        return NodeStorage.read(NodeFiles.ofLocked(cluster.dataDir(0))).catalog().events();
    }

    private Aeron connect()
    {
        return Aeron.connect(new Aeron.Context().aeronDirectoryName(context.aeronDir()));
    }

    // Sets the client's heartbeat back until the node ends.
    private void timeOut(final Aeron aeron, final String clientName)
    {
        final CountersReader counters = aeron.countersReader();
        final List<AtomicCounter> heartbeats = new ArrayList<>();
        awaitThat(() ->
        {
            counters.forEach((id, typeId, key, label) ->
            {
                if (AeronCounters.DRIVER_HEARTBEAT_TYPE_ID == typeId && label.contains("name=" + clientName))
                {
                    heartbeats.add(new AtomicCounter(counters.valuesBuffer(), id));
                }
            });
            return !heartbeats.isEmpty();
        });
        assertFalse(cluster.node(0).isTerminated());
        awaitThat(() ->
        {
            heartbeats.get(0).set(1);
            return cluster.node(0).isTerminated();
        });
    }

    private static void awaitThat(final Callable<Boolean> condition)
    {
        await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(10)).until(condition);
    }
}

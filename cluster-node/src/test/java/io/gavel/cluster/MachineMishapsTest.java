package io.gavel.cluster;

import io.gavel.venue.Members;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Nodes whose machine loses its DNS, or its shared memory. */
@Tag("slow")
class MachineMishapsTest
{
    @TempDir
    private Path dir;

    @Test
    void shouldElectALeaderAndTakeCommandsWhileNoNameResolves() throws IOException
    {
        final Path hosts = Files.writeString(dir.resolve("hosts"), "127.0.0.1 node0.test node1.test node2.test\n");
        try (ProcessCluster cluster = new ProcessCluster(dir, 3))
        {
            // This JVM does not know the names, so its client is sent to addresses.
            final String named = cluster.members().nodes().stream()
                .map((node) -> "node" + node.nodeId() + ".test:" + node.basePort() + "/127.0.0.1")
                .collect(Collectors.joining(","));
            cluster.settings((nodeId) -> "gavel.leader.heartbeat.timeout=1s\ngavel.election.timeout=1s");
            cluster.members(named).flags("-Djdk.net.hosts.file=" + hosts, "-Dsun.net.inetaddr.ttl=0").startAll();
            await().untilAsserted(() ->
                assertTrue(Stream.of(0, 1, 2).allMatch((nodeId) -> isReady(cluster, nodeId)), cluster::outputs));

            Files.writeString(hosts, "");
            cluster.kill(cluster.status().awaitLeader());

            cluster.status().awaitLeader();
            addInstrument(cluster.members(), "AFTER");
            await().until(() -> cluster.outputs().contains("its last address, 127.0.0.1, is used"));
        }
    }

    @Test
    void shouldEndToBeRestartedAndNeverSayReadyWithoutItsSharedMemory() throws IOException
    {
        final Path buffers = dir.resolve("buffers");
        try (ProcessCluster cluster = new ProcessCluster(dir, 1))
        {
            cluster.settings((nodeId) -> "gavel.aeron.dir=" + buffers).startAll();
            await().until(() -> isReady(cluster, 0));

            Files.move(buffers, dir.resolve("gone"));

            assertFalse(isReady(cluster, 0));
            assertEquals(NodeMain.STATUS_FAILED, cluster.awaitExit(0));
            assertTrue(cluster.outputs().contains("shared memory in " + buffers + " was deleted"), cluster::outputs);
        }
    }

    private static boolean isReady(final ProcessCluster cluster, final int nodeId)
    {
        return cluster.status().get(nodeId, "/health/ready").contains("UP");
    }

    private static void addInstrument(final Members members, final String symbol)
    {
        try (VenueClient operator = new VenueClient(members, "operator", TestCluster.OPERATOR_PASSWORD))
        {
            operator.addInstrument(symbol);
        }
    }
}

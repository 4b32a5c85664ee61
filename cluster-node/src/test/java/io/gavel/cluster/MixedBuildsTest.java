package io.gavel.cluster;

import io.gavel.engine.rule.Behaviour;
import io.gavel.format.UnknownFormatException;
import io.gavel.schema.RejectReason;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Properties;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Nodes of two builds side by side, the activation of what only one knows, and builds that never go together. */
@Tag("slow")
class MixedBuildsTest
{
    private static final Duration BOUND = Duration.ofSeconds(60);
    private static final NodeBuild NOW = new NodeBuild("00000009", NodeBuild.read().major(), Behaviour.FIRST);
    private static final int NEW_BEHAVIOUR = NOW.behaviourVersionMax() + 1;
    private static final NodeBuild NEXT = new NodeBuild("0000000a", NOW.major(), NEW_BEHAVIOUR);
    private static final NodeBuild OTHER_MAJOR =
        new NodeBuild("0000000b", NOW.major() + 1, NodeBuild.newestBehaviour());

    @Test
    void shouldUpgradeNodeByNodeAndStopAnOlderBuildAfterTheActivation() throws IOException
    {
        try (TestCluster cluster = TestCluster.launch(NOW))
        {
            long instruments = listed(cluster);
            final int leader = cluster.leader();
            for (int i = 1; i <= 3; i++)
            {
                // Follower, follower, leader; each time both builds execute one log.
                final int node = (leader + i) % 3;
                activation(cluster, RejectReason.BEHAVIOUR_NOT_KNOWN);
                cluster.stop(node);
                cluster.awaitLeader();
                cluster.start(node, NEXT, System.err);
                awaitCaughtUp(cluster);
                assertEquals(++instruments, listed(cluster));
                awaitEqualHashes(cluster);
            }
            for (int i = 0; i < 3; i++)
            {
                assertEquals(1, cluster.statusLong(i, "behaviourVersion"));
                assertEquals(2, cluster.statusLong(i, "behaviourVersionMax"));
                assertEquals(NEXT.id(), cluster.statusText(i, "build"));
                assertEquals("page-cache", cluster.statusText(i, "durability"));
                assertEquals("rwx------", PosixFilePermissions.toString(
                    Files.getPosixFilePermissions(Path.of(cluster.node(i).context().aeronDir()))));
            }

            final int old = (cluster.leader() + 1) % 3;
            cluster.stop(old);
            activation(cluster, RejectReason.NONE);
            assertEquals(++instruments, listed(cluster));
            final ByteArrayOutputStream told = new ByteArrayOutputStream();
            cluster.start(old, NOW, new PrintStream(told, true, StandardCharsets.UTF_8));
            Awaitility.await("the older build stops").atMost(BOUND).until(() -> cluster.node(old).isTerminated());
            assertTrue(told.toString(StandardCharsets.UTF_8).contains(
                "the log activates behaviour 2, this build knows up to 1: start this node with a newer build"),
                told.toString(StandardCharsets.UTF_8));
            assertEquals(++instruments, listed(cluster));
            cluster.stop(old);
            cluster.start(old, NEXT, System.err);
            awaitCaughtUp(cluster);
            awaitEqualHashes(cluster);
            assertEquals(2, cluster.statusLong(old, "behaviourVersion"));

            cluster.stop(old);
            assertTrue(assertThrows(UnknownFormatException.class, () -> cluster.start(old, NOW, System.err))
                .getMessage().contains("found format version '3', and this build knows version 1"));
        }
    }

    @Test
    void shouldRefuseTheLogOfAnotherMajor()
    {
        try (TestCluster cluster = TestCluster.launch(1))
        {
            listed(cluster);
            cluster.stop(0);
            final ByteArrayOutputStream told = new ByteArrayOutputStream();
            cluster.start(0, OTHER_MAJOR, new PrintStream(told, true, StandardCharsets.UTF_8));
            Awaitility.await("the other major is refused").atMost(BOUND).until(() -> cluster.node(0).isTerminated());
            assertTrue(told.toString(StandardCharsets.UTF_8).contains("incompatible version"),
                told.toString(StandardCharsets.UTF_8));
        }
    }

    @Test
    void shouldRefuseADescriptionThatNamesNoBehaviour()
    {
        final Properties properties = new Properties();
        properties.setProperty("gavel.build.major", "0");
        properties.setProperty("gavel.build.behaviour.version.max", "0");
        assertEquals("build.properties of this build says gavel.build.behaviour.version.max=0, expected 1 to 255: " +
            "build it anew", assertThrows(NodeException.class, () -> NodeBuild.of(properties, "")).getMessage());
    }

    private static VenueClient operator(final TestCluster cluster)
    {
        return new VenueClient(cluster.members(), "operator", TestCluster.OPERATOR_PASSWORD);
    }

    private static long listed(final TestCluster cluster)
    {
        try (VenueClient operator = operator(cluster))
        {
            return operator.addInstrument("S" + System.nanoTime() % 1_000_000_000_000L);
        }
    }

    private static void activation(final TestCluster cluster, final RejectReason expected)
    {
        try (VenueClient operator = operator(cluster))
        {
            // It says of the others that they know it: the leader's build is in the log.
            assertEquals(expected, operator.activateBehaviour(NEW_BEHAVIOUR, NEW_BEHAVIOUR));
        }
    }

    private static void awaitCaughtUp(final TestCluster cluster)
    {
        Awaitility.await("three nodes at one event").atMost(BOUND).until(() -> cluster.leader() >= 0 &&
            cluster.statusLong(0, "eventSeq") > 0 &&
            cluster.statusLong(0, "eventSeq") == cluster.statusLong(1, "eventSeq") &&
            cluster.statusLong(0, "eventSeq") == cluster.statusLong(2, "eventSeq"));
    }

    private static void awaitEqualHashes(final TestCluster cluster)
    {
        try (VenueClient operator = operator(cluster))
        {
            operator.hashState();
        }
        awaitCaughtUp(cluster);
        Awaitility.await("equal hashes at one position").atMost(BOUND).until(() ->
            !cluster.statusText(0, "stateHash").isEmpty() &&
            cluster.statusText(0, "stateHash").equals(cluster.statusText(1, "stateHash")) &&
            cluster.statusText(0, "stateHash").equals(cluster.statusText(2, "stateHash")) &&
            cluster.statusLong(0, "stateHashLogPosition") == cluster.statusLong(1, "stateHashLogPosition") &&
            cluster.statusLong(0, "stateHashLogPosition") == cluster.statusLong(2, "stateHashLogPosition"));
    }
}

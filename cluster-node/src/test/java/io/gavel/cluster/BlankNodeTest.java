package io.gavel.cluster;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.archive.client.ReplicationParams;
import io.aeron.exceptions.TimeoutException;
import io.gavel.cluster.storage.NodeFormat;
import io.gavel.engine.rule.Behaviour;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;
import io.gavel.venue.ScramSha256;
import org.agrona.IoUtil;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** A node that does not know its venue's state yet serves other nodes and followers with the key, and nobody else. */
@Tag("slow")
class BlankNodeTest
{
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Test
    void shouldServeOnlyKeysUntilItHasCaughtUp()
    {
        try (TestCluster cluster = TestCluster.stopped(3); Stranger stranger = new Stranger())
        {
            final Members.Node node = cluster.members().nodes().get(0);
            final ArchiveCredentials operator =
                ArchiveCredentials.ofParticipant("operator", cluster.operatorPassword());
            cluster.start(0);

            final ScramSha256.Verifier verifier = ScramSha256.Verifier.parse(cluster.operatorVerifier());
            stranger.callArchive(node, ArchiveCredentials.ofNode(verifier), TIMEOUT).close();
            stranger.callArchive(node, TestCluster.FOLLOWER, TIMEOUT).close();
            expectClosed(stranger, node);
            // The log may say that this password is an old one.
            assertThrows(TimeoutException.class, () -> stranger.callArchive(node, operator, Duration.ofSeconds(1)));

            cluster.start(1);
            cluster.awaitLeader();

            stranger.callArchive(node, operator, TIMEOUT).close();
            expectClosed(stranger, node);
        }
    }

    @Test
    void shouldOpenOnceItHasJoinedAVenueThatIsNotStrictAndThenStartOpen()
    {
        try (TestCluster cluster = TestCluster.launchKnowing(Behaviour.FIRST); Stranger stranger = new Stranger())
        {
            final int blank = (cluster.awaitLeader() + 1) % 3;
            final Members.Node node = cluster.members().nodes().get(blank);
            cluster.stop(blank);
            IoUtil.delete(cluster.dataDir(blank).toFile(), false);

            cluster.start(blank);
            Awaitility.await().atMost(TIMEOUT).until(() -> cluster.status(blank).contains("\"strict\":false"));
            cluster.stopAll();
            // As if it had been stopped with the first part of a log, whose rest may make the venue strict.
            final NodeFormat format = new NodeFormat(cluster.dataDir(blank), Behaviour.FIRST);
            assertFalse(format.isCatchingUp());
            format.markCatchingUp();
            cluster.start(blank);
            expectClosed(stranger, node);
            cluster.stop(blank);
            format.markCaughtUp();
            cluster.start(blank);

            try (AeronArchive archive = stranger.callArchive(node, ArchiveCredentials.NONE, TIMEOUT))
            {
                // The node would prove its key, which comes from the operator's password, to any address.
                expectError(ArchiveException.UNAUTHORISED_ACTION, () ->
                    archive.replicate(0, 10, "aeron:udp?endpoint=" + node.archiveEndpoint(), new ReplicationParams()));
            }
        }
    }

    private static void expectClosed(final Stranger stranger, final Members.Node node)
    {
        expectError(ArchiveException.AUTHENTICATION_REJECTED,
            () -> stranger.callArchive(node, ArchiveCredentials.NONE, TIMEOUT).close());
    }

    private static void expectError(final int errorCode, final Runnable call)
    {
        assertEquals(errorCode, assertThrows(ArchiveException.class, call::run).errorCode());
    }
}

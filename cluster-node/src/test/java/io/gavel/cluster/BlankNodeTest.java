package io.gavel.cluster;

import io.aeron.archive.client.ArchiveException;
import io.aeron.exceptions.TimeoutException;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;
import io.gavel.venue.ScramSha256;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;

import static org.junit.jupiter.api.Assertions.assertEquals;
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

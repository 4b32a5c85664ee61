package io.gavel.cluster;

import io.aeron.Publication;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.SessionCloseRequestEncoder;
import io.aeron.cluster.codecs.SessionKeepAliveEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.security.AuthenticationException;
import io.gavel.proof.IngressPublisher;
import io.gavel.proof.PasswordLogon;
import io.gavel.proof.SessionKeys;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ResumeEncoder;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.SchemaVersion;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

import static io.gavel.cluster.TestCluster.OPERATOR_PASSWORD;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** A frame acts only for the client that logged on, and only once. Each test has a venue of its own on the loopback. */
@Tag("slow")
@Timeout(120)
class SessionProofsTest
{
    private static final long HOUR_NS = 3_600_000_000_000L;

    private final Stranger stranger = new Stranger();
    private TestCluster venue;

    @AfterEach
    void close()
    {
        stranger.close();
        venue.close();
    }

    @Test
    void shouldTakeNothingFromASocketThatNeverLoggedOnAlsoAfterAnElection()
    {
        venue = TestCluster.launch();
        try (VenueClient operator = operator())
        {
            assertForgeriesChangeNothing(operator);

            final int gone = venue.leader();
            venue.stop(gone);
            await().until(() ->
            {
                operator.keepAlive();
                return gone != operator.cluster().leaderMemberId();
            });

            assertForgeriesChangeNothing(operator);
        }
    }

    @Test
    void shouldTakeNothingFromATraderWhoNamesAnotherSession()
    {
        venue = TestCluster.launch(1);
        try (VenueClient operator = operator())
        {
            operator.addParticipant("mallory", "secret");
            final PasswordLogon logon = new PasswordLogon("mallory", "secret".toCharArray());
            final AeronCluster own = stranger.logOn(venue.members(), logon, "");

            assertRefused(operator, own.ingressPublication(), plainFrames(operator.cluster()));
            assertRefused(operator, own.ingressPublication(), forgeries(operator.cluster(), logon.keys()));
        }
    }

    @Test
    void shouldTakeAnEnvelopeOnceAndKeepItsKeyOutOfTheFiles() throws IOException
    {
        venue = TestCluster.launch(1);
        try (VenueClient operator = operator())
        {
            final PasswordLogon logon = new PasswordLogon("operator", OPERATOR_PASSWORD.toCharArray());
            final AeronCluster own = stranger.logOn(venue.members(), logon, "");
            final List<DirectBuffer> frames = forgeries(own, logon.keys()).subList(0, 1);
            final long commands = status("commands");
            send(own.ingressPublication(), frames);
            await().untilAsserted(() -> assertEquals(commands + 1, status("commands")));

            assertRefused(operator, own.ingressPublication(), frames);

            assertEquals(RejectReason.NONE, operator.takeSnapshot());
            await().until(() -> 1 == status("snapshotCount"));
            assertNoFileHas(logon.keys().sessionKey(), logon.keys().clientKey());
        }
    }

    @Test
    void shouldLetARelayedSessionOnlyAsk()
    {
        venue = TestCluster.launch(1);
        try (VenueClient operator = operator())
        {
            final SessionKeys keys = new SessionKeys(new byte[32], null);
            final AeronCluster relayed = stranger.logOn(venue.members(), Stranger.oldLogon("operator",
                OPERATOR_PASSWORD, SessionKeys.RELAY_MARK + Base64.getEncoder().encodeToString(new byte[32])), "");

            assertRefused(operator, relayed.ingressPublication(), forgeries(relayed, keys).subList(0, 1));
        }
    }

    @Test
    void shouldRefuseCallersWithoutProofAlthoughTheLogAllowsThem()
    {
        venue = TestCluster.launch(1);
        try (VenueClient operator = operator())
        {
            // As the command line of release 0.5.0 does.
            assertEquals(RejectReason.NONE, operator.setStrict(false));

            assertForgeriesChangeNothing(operator);
            assertThrows(AuthenticationException.class,
                () -> stranger.logOn(venue.members(), Stranger.oldLogon("operator", OPERATOR_PASSWORD, ""), ""));
            assertEquals(ArchiveException.AUTHENTICATION_REJECTED, assertThrows(ArchiveException.class, () -> stranger
                .callArchive(venue.members().nodes().getFirst(), ArchiveCredentials.NONE, Duration.ofSeconds(30)))
                .errorCode());
        }
    }

    @Test
    void shouldMakeNoBufferOfTheSizeThatARefusedLogonAsksFor() throws IOException
    {
        venue = TestCluster.launch(1);

        assertThrows(AuthenticationException.class, () -> stranger.logOn(
            venue.members(), new PasswordLogon("nobody", "wrong".toCharArray()), "|term-length=64m|sparse=false"));

        try (Stream<Path> buffers = Files.list(Path.of(venue.context(0).conclude().aeronDir(), "publications")))
        {
            // The log and the events have terms of 16 MiB.
            assertEquals(List.of(), buffers.filter((file) -> file.toFile().length() > 3 * (17 << 20)).toList());
        }
    }

    private void assertForgeriesChangeNothing(final VenueClient victim)
    {
        victim.hashState();
        assertRefused(victim, ingress(), plainFrames(victim.cluster()));
    }

    private void assertRefused(final VenueClient operator, final Publication ingress, final List<DirectBuffer> frames)
    {
        final long refused = status("framesRefused");
        final long commands = status("commands");

        send(ingress, frames);

        await().until(() -> status("framesRefused") >= refused + frames.size());
        operator.hashState();
        await().untilAsserted(() -> assertEquals(commands + 1, status("commands")));
        assertFalse(operator.cluster().isClosed());
    }

    /** A Resume that would take a connection over, a keep-alive and a close, in the name of a session. */
    private static List<DirectBuffer> forgeries(final AeronCluster session, final SessionKeys keys)
    {
        final List<DirectBuffer> frames = new ArrayList<>();
        final IngressPublisher publisher = new IngressPublisher((frame, offset, length) ->
        {
            final byte[] bytes = new byte[length];
            frame.getBytes(offset, bytes);
            return frames.add(new UnsafeBuffer(bytes));
        }, session.clusterSessionId(), session.leadershipTermId(), keys, 0);
        final UnsafeBuffer resume = new UnsafeBuffer(new byte[64]);
        publisher.offer(resume, 0, SchemaVersion.FIRST.rewrite(resume, 0,
            new ResumeEncoder().wrapAndApplyHeader(resume, 0, new MessageHeaderEncoder()).connectionId(9).limit()));
        publisher.poll(HOUR_NS);
        publisher.close();
        assertEquals(3, frames.size());
        return frames;
    }

    /** A message, a keep-alive and a close as Aeron's own client sends them, without a proof. */
    private static List<DirectBuffer> plainFrames(final AeronCluster session)
    {
        final long termId = session.leadershipTermId();
        final long id = session.clusterSessionId();
        final UnsafeBuffer message = new UnsafeBuffer(new byte[96]);
        final UnsafeBuffer keepAlive = new UnsafeBuffer(new byte[24]);
        final UnsafeBuffer close = new UnsafeBuffer(new byte[24]);
        final var header = new io.aeron.cluster.codecs.MessageHeaderEncoder();
        new SessionMessageHeaderEncoder().wrapAndApplyHeader(message, 0, header)
            .leadershipTermId(termId).clusterSessionId(id);
        new ResumeEncoder().wrapAndApplyHeader(message, AeronCluster.SESSION_HEADER_LENGTH, new MessageHeaderEncoder())
            .connectionId(9);
        new SessionKeepAliveEncoder().wrapAndApplyHeader(keepAlive, 0, header)
            .leadershipTermId(termId).clusterSessionId(id);
        new SessionCloseRequestEncoder().wrapAndApplyHeader(close, 0, header)
            .leadershipTermId(termId).clusterSessionId(id);
        return List.of(message, keepAlive, close);
    }

    private static void send(final Publication ingress, final List<DirectBuffer> frames)
    {
        frames.forEach((frame) -> await().until(() -> ingress.offer(frame) > 0));
    }

    private void assertNoFileHas(final byte[]... keys) throws IOException
    {
        try (Stream<Path> files = Files.walk(venue.dataDir(0)))
        {
            for (final Path file : files.filter((each) -> each.toString().endsWith(".rec")).toList())
            {
                final String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
                for (final byte[] key : keys)
                {
                    assertFalse(bytes.contains(new String(key, StandardCharsets.ISO_8859_1)), file.toString());
                }
            }
        }
    }

    private Publication ingress()
    {
        return stranger.publication(venue.members().nodes().get(venue.awaitLeader()), "64k");
    }

    private long status(final String name)
    {
        return venue.statusLong(venue.awaitLeader(), name);
    }

    private VenueClient operator()
    {
        final VenueClient operator = new VenueClient(venue.members(), "operator", OPERATOR_PASSWORD);
        // A node answers a Resume before it counts it, and a command only afterwards.
        operator.hashState();
        return operator;
    }
}

package io.gavel.cluster.logon;

import io.aeron.security.SessionProxy;
import io.gavel.engine.participant.ParticipantCredential;
import io.gavel.engine.participant.Participants;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.mutation.MutationCheck;
import io.gavel.schema.LogonKind;
import io.gavel.schema.Role;
import io.gavel.venue.ScramSha256;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Lets in who knows the password, and tells nobody which names there are. */
class VenueAuthenticatorTest
{
    private final ScramSha256.Verifier operator = verifier("operator-secret", 1);
    private final CredentialDirectory directory = new CredentialDirectory(operator);
    private final FailedLogons failed = new FailedLogons();
    private final OpenSessions sessions = new OpenSessions(40, 4, 10_000);
    private final VenueAuthenticator authenticator =
        new VenueAuthenticator(directory, failed, sessions, new CallerNotes(() -> 0), 10_000);
    private long nextSessionId = 1;
    private long nowMs = 1_700_000_000_000L;

    /** What the cluster would do with a session. */
    private static final class Attempt implements SessionProxy
    {
        private final long sessionId;
        private byte[] challenge;
        private byte[] principal;
        private boolean rejected;
        private boolean busy;
        private long waitedMs;

        private Attempt(final long sessionId)
        {
            this.sessionId = sessionId;
        }

        @Override
        public long sessionId()
        {
            return sessionId;
        }

        @Override
        public boolean challenge(final byte[] encodedChallenge)
        {
            challenge = encodedChallenge;
            return !busy;
        }

        @Override
        public boolean authenticate(final byte[] encodedPrincipal)
        {
            if (!busy)
            {
                principal = encodedPrincipal;
            }
            return !busy;
        }

        @Override
        public void reject()
        {
            rejected = true;
        }
    }

    private static ScramSha256.Verifier verifier(final String password, final int salt)
    {
        final byte[] bytes = new byte[ScramSha256.SALT_LENGTH];
        bytes[0] = (byte)salt;
        return ScramSha256.verifier(password.toCharArray(), bytes, ScramSha256.ITERATIONS);
    }

    private Attempt answer(final String name, final String password)
    {
        final Attempt attempt = new Attempt(nextSessionId++);
        final String clientFirst = ScramSha256.clientFirst(name, "client-nonce");
        authenticator.onConnectRequest(attempt.sessionId, clientFirst.getBytes(StandardCharsets.UTF_8), nowMs);
        authenticator.onConnectedSession(attempt, nowMs);
        final String clientFinal = ScramSha256.clientFinal(password.toCharArray(), clientFirst, text(attempt));
        authenticator.onChallengedSession(attempt, nowMs);
        authenticator.onChallengeResponse(attempt.sessionId, clientFinal.getBytes(StandardCharsets.UTF_8), nowMs);
        return attempt;
    }

    private Attempt logOn(final String name, final String password)
    {
        final Attempt attempt = answer(name, password);
        while (!attempt.rejected && null == attempt.principal)
        {
            authenticator.onChallengedSession(attempt, nowMs + attempt.waitedMs);
            attempt.waitedMs++;
            assertTrue(attempt.waitedMs < 10_000, "no answer");
        }
        attempt.waitedMs--;
        nowMs += attempt.waitedMs;
        return attempt;
    }

    private void add(final int participantId, final String name, final String password, final boolean isReserved)
    {
        final ScramSha256.Verifier verifier = verifier(password, participantId);
        directory.put(new ParticipantCredential(participantId, name, verifier.iterations(), verifier.salt(),
            verifier.storedKey(), verifier.serverKey()), isReserved ? Role.OPERATOR : Role.TRADER);
    }

    private static String text(final Attempt attempt)
    {
        return new String(attempt.challenge, StandardCharsets.UTF_8);
    }

    @Test
    void shouldLetInWhoKnowsThePassword()
    {
        assertNull(logOn("alice", "wonder").principal);
        add(0x01020304, "alice", "wonder", false);
        assertArrayEquals(new byte[]{4, 3, 2, 1}, logOn("alice", "wonder").principal);
        assertArrayEquals(new byte[]{0, 0, 0, 0}, logOn("operator", "operator-secret").principal);
        assertEquals(1, failed.count());
    }

    @Test
    void shouldGiveTheConsoleOneOfThePlacesOfStaff()
    {
        final Participants all = new Participants();
        final ParticipantCredential console = new ParticipantCredential(
            1, "console", operator.iterations(), operator.salt(), operator.storedKey(), operator.serverKey());
        all.add(console, Role.MARKET_DATA_READER, -1);
        directory.learn(console, all);
        IntStream.range(100, 138).forEach((id) -> sessions.onOpened(id, id));
        assertTrue(logOn("console", "operator-secret").rejected);

        all.staff().rule(1, new StaffLogons.Rule(LogonKind.CONSOLE, 0, ""));
        directory.learn(console, all);

        assertArrayEquals(new byte[]{1, 0, 0, 0}, logOn("console", "operator-secret").principal);
    }

    @Test
    void shouldRefuseAWrongPassword()
    {
        final Attempt attempt = logOn("operator", "wrong");
        assertTrue(attempt.rejected);
        assertNull(attempt.principal);
        assertEquals(1, failed.count());
    }

    @Test
    void shouldGiveOutNoSaltThatARightGuessOfThePasswordWouldGiveToo()
    {
        final CredentialDirectory guessed = new CredentialDirectory(verifier("operator-secret", 1));

        assertNotEquals(saltOfNobody(directory), saltOfNobody(guessed));
    }

    @Test
    void shouldLetNobodyInByAMutatedLogon()
    {
        new MutationCheck(1_000).text(List.of("n=operator,r=a1", "n=ann,r=a1,p=AAAA"), this::logOnBy);
    }

    void logOnBy(final String text)
    {
        final Attempt attempt = new Attempt(nextSessionId++);
        authenticator.onConnectRequest(attempt.sessionId, text.getBytes(StandardCharsets.UTF_8), nowMs);
        authenticator.onConnectedSession(attempt, nowMs);
        final String start = attempt.rejected ? "" : "c=biws," + text(attempt).split(",")[0] + ",p=";
        authenticator.onChallengeResponse(attempt.sessionId, (start + text).getBytes(StandardCharsets.UTF_8), nowMs);
        authenticator.onChallengedSession(attempt, nowMs + FailedLogons.DELAY_MAX_MS);
        assertTrue(attempt.rejected);
    }

    private String saltOfNobody(final CredentialDirectory ofNode)
    {
        final VenueAuthenticator node =
            new VenueAuthenticator(ofNode, failed, sessions, new CallerNotes(() -> 0), 10_000);
        final Attempt attempt = new Attempt(1);
        node.onConnectRequest(1, "n=nobody,r=a".getBytes(StandardCharsets.UTF_8), nowMs);
        node.onConnectedSession(attempt, nowMs);
        return ScramSha256.attribute(text(attempt), 's');
    }

    @Test
    void shouldChallengeANameThatNobodyHasAsItDoesAKnownOne()
    {
        final Attempt first = logOn("nobody", "guess");
        final Attempt second = logOn("nobody", "guess");
        final Attempt other = logOn("nobody-else", "guess");
        assertTrue(first.rejected);
        assertEquals(ScramSha256.attribute(text(first), 's'), ScramSha256.attribute(text(second), 's'));
        assertNotEquals(ScramSha256.attribute(text(first), 's'), ScramSha256.attribute(text(other), 's'));
        assertNotEquals(ScramSha256.attribute(text(first), 'r'), ScramSha256.attribute(text(second), 'r'));
        assertEquals(Integer.toString(ScramSha256.ITERATIONS), ScramSha256.attribute(text(first), 'i'));
        assertEquals(3, failed.count());
    }

    @Test
    void shouldAnswerAgainWhenTheChallengeOrTheAdmissionCouldNotBeSent()
    {
        final Attempt attempt = new Attempt(77);
        final String clientFirst = ScramSha256.clientFirst("operator", "nonce");
        authenticator.onConnectRequest(77, clientFirst.getBytes(StandardCharsets.UTF_8), 0);
        attempt.busy = true;
        authenticator.onConnectedSession(attempt, 0);
        final String challenge = text(attempt);
        attempt.busy = false;
        authenticator.onConnectedSession(attempt, 1);
        assertEquals(challenge, text(attempt));
        authenticator.onChallengeResponse(77, ScramSha256.clientFinal(
            "operator-secret".toCharArray(), clientFirst, challenge).getBytes(StandardCharsets.UTF_8), 2);
        attempt.busy = true;
        authenticator.onChallengedSession(attempt, 3);
        assertNull(attempt.principal);
        attempt.busy = false;
        authenticator.onChallengedSession(attempt, 4);
        assertArrayEquals(new byte[]{0, 0, 0, 0}, attempt.principal);
    }

    @Test
    void shouldRefuseWhatIsNoLogon()
    {
        final byte[][] malformed =
        {
            null, {}, {(byte)0xFF, (byte)0xFE}, "hello".getBytes(StandardCharsets.UTF_8),
            "n=operator".getBytes(StandardCharsets.UTF_8), "n=operator,r=".getBytes(StandardCharsets.UTF_8),
            new byte[100_000]
        };
        for (final byte[] bytes : malformed)
        {
            final Attempt attempt = new Attempt(nextSessionId++);
            authenticator.onConnectRequest(attempt.sessionId, bytes, 0);
            authenticator.onConnectedSession(attempt, 0);
            assertTrue(attempt.rejected);
        }
        assertEquals(malformed.length, failed.count());
    }

    @Test
    void shouldRefuseAnAnswerToAForgottenChallenge()
    {
        final Attempt attempt = new Attempt(5);
        authenticator.onConnectRequest(5, "n=operator,r=x".getBytes(StandardCharsets.UTF_8), 0);
        authenticator.onConnectedSession(attempt, 0);
        authenticator.onConnectRequest(6, "n=operator,r=y".getBytes(StandardCharsets.UTF_8), 10_001);
        authenticator.onChallengeResponse(5, "c=biws".getBytes(StandardCharsets.UTF_8), 10_002);
        authenticator.onChallengedSession(attempt, 10_003);
        assertTrue(attempt.rejected);
    }

    @Test
    void shouldNotLetAParticipantTakeTheOperatorsName()
    {
        add(9, "operator", "other", false);
        assertTrue(logOn("operator", "other").rejected);
        assertArrayEquals(new byte[]{0, 0, 0, 0}, logOn("operator", "operator-secret").principal);
    }

    private List<Long> waitsOf(final String name, final int failures)
    {
        return IntStream.range(0, failures).mapToObj((i) -> logOn(name, "wrong").waitedMs).toList();
    }

    @Test
    void shouldDoubleTheDelayOfANameWithEachFailureUpToTwoSeconds()
    {
        add(7, "alice", "wonder", false);
        final List<Long> delays = List.of(0L, 100L, 200L, 400L, 800L, 1600L, 2000L, 2000L);
        assertEquals(delays, waitsOf("alice", 8));
        assertEquals(delays, waitsOf("nobody", 8));
        assertEquals(0, logOn("operator", "operator-secret").waitedMs);

        // The right password waits as a wrong one would, and is let in.
        final Attempt attempt = logOn("alice", "wonder");
        assertEquals(2_000, attempt.waitedMs);
        assertArrayEquals(new byte[]{7, 0, 0, 0}, attempt.principal);
        assertEquals(0, logOn("alice", "wonder").waitedMs);
    }

    @Test
    void shouldSlowDownGuessesThatComeSideBySide()
    {
        final List<Attempt> attempts = new ArrayList<>();
        for (int i = 0; i < 100; i++)
        {
            attempts.add(answer("operator", "guess"));
        }
        attempts.add(answer("operator", "operator-secret"));
        final List<Integer> answered = new ArrayList<>();
        for (final long afterMs : new long[]{0, 100, 1_600, 1_999, 2_000})
        {
            for (final Attempt attempt : attempts)
            {
                if (!attempt.rejected && null == attempt.principal)
                {
                    authenticator.onChallengedSession(attempt, nowMs + afterMs);
                }
            }
            answered.add((int)attempts.stream()
                .filter((attempt) -> attempt.rejected || null != attempt.principal).count());
        }
        assertEquals(List.of(1, 2, 6, 6, 101), answered);
        assertArrayEquals(new byte[]{0, 0, 0, 0}, attempts.get(100).principal);
        assertEquals(100, failed.count());
    }

    @Test
    void shouldForgetFailuresAfterFiveMinutes()
    {
        waitsOf("operator", 5);
        // The fifth was counted before its answer waited for 800 ms.
        nowMs += FailedLogons.FORGOTTEN_AFTER_MS - 800;
        assertEquals(1_600, logOn("operator", "wrong").waitedMs);
        nowMs += FailedLogons.FORGOTTEN_AFTER_MS - 1_600 + 1;
        assertEquals(List.of(0L, 100L), waitsOf("operator", 2));
    }

    @Test
    void shouldCountFailuresByTheNamesOfParticipantsAlone()
    {
        add(7, "alice", "wonder", false);
        waitsOf("alice", 2);
        waitsOf("operator", 3);
        for (int i = 0; i < 50; i++)
        {
            logOn("random-" + i, "wrong");
        }
        assertEquals(List.of(new FailedLogons.Count("operator", 3), new FailedLogons.Count("alice", 2)),
            failed.most(10));
        assertEquals(List.of(new FailedLogons.Count("operator", 3)), failed.most(1));
        assertEquals(55, failed.count());
    }

    @Test
    void shouldRefuseAParticipantsSessionsBeyondItsShare()
    {
        add(7, "alice", "wonder", false);
        add(8, "bob", "builder", false);
        final List<Attempt> attempts = new ArrayList<>();
        for (int i = 0; i < 4; i++)
        {
            attempts.add(logOn("alice", "wonder"));
            assertArrayEquals(new byte[]{7, 0, 0, 0}, attempts.get(i).principal);
        }
        final Attempt fifth = logOn("alice", "wonder");
        assertTrue(fifth.rejected);
        assertEquals(VenueAuthenticator.PLACE_WAIT_MS, fifth.waitedMs);
        assertArrayEquals(new byte[]{8, 0, 0, 0}, logOn("bob", "builder").principal);
        attempts.forEach((attempt) -> sessions.onOpened(attempt.sessionId, 7));
        assertTrue(logOn("alice", "wonder").rejected);
        assertEquals(2, sessions.refused());
        assertEquals(0, failed.count());

        final Attempt patient = answer("alice", "wonder");
        authenticator.onChallengedSession(patient, nowMs + 1_000);
        sessions.onClosed(0, 7);
        authenticator.onChallengedSession(patient, nowMs + 1_001);
        assertArrayEquals(new byte[]{7, 0, 0, 0}, patient.principal);
        sessions.onOpened(patient.sessionId, 7);

        sessions.onClosed(0, 7);
        assertArrayEquals(new byte[]{7, 0, 0, 0}, logOn("alice", "wonder").principal);
        assertTrue(logOn("alice", "wonder").rejected);

        // It never opened: after a while its place is free again.
        nowMs += 10_001;
        assertArrayEquals(new byte[]{7, 0, 0, 0}, logOn("alice", "wonder").principal);
    }

    @Test
    void shouldKeepTheLastPlacesForThoseWhoRunTheVenue()
    {
        for (int participantId = 1; participantId <= 10; participantId++)
        {
            add(participantId, "trader-" + participantId, "secret", false);
        }
        add(20, "risk", "secret", true);
        int sessionId = 1_000;
        for (int place = 0; place < 32; place++)
        {
            sessions.onOpened(sessionId++, 1 + place / 4);
        }
        assertTrue(logOn("trader-10", "secret").rejected);
        for (int i = 0; i < 4; i++)
        {
            assertArrayEquals(new byte[]{20, 0, 0, 0}, logOn("risk", "secret").principal);
            assertArrayEquals(new byte[]{0, 0, 0, 0}, logOn("operator", "operator-secret").principal);
        }
        assertTrue(logOn("operator", "operator-secret").rejected);
        sessions.onClosed(0, 1);
        assertArrayEquals(new byte[]{0, 0, 0, 0}, knockAfterOneIsForgotten());
    }

    @Test
    void shouldGiveGatewaysAndCustodiansHalfOfTheLastPlaces()
    {
        final OpenSessions places = new OpenSessions(32, 32, 1_000);
        for (int id = 0; id < 28; id++)
        {
            assertTrue(places.admit(id, id, id < 24 ? Role.TRADER : id < 26 ? Role.GATEWAY : Role.CUSTODIAN, 0));
        }
        assertFalse(places.admit(28, 28, Role.GATEWAY, 0));
        assertTrue(places.admit(29, 29, Role.RISK_OFFICER, 0));
    }

    private byte[] knockAfterOneIsForgotten()
    {
        nowMs += 10_001;
        return logOn("operator", "operator-secret").principal;
    }

    @Test
    void shouldPushOutTheOldestLogonThatDoesNotAnswerItsChallenge()
    {
        final List<Attempt> silent = new ArrayList<>();
        for (int i = 0; i < VenueAuthenticator.LOGONS_MAX; i++)
        {
            final Attempt attempt = new Attempt(nextSessionId++);
            authenticator.onConnectRequest(attempt.sessionId, "n=operator,r=x".getBytes(StandardCharsets.UTF_8), nowMs);
            authenticator.onConnectedSession(attempt, nowMs);
            silent.add(attempt);
        }
        assertArrayEquals(new byte[]{0, 0, 0, 0}, logOn("operator", "operator-secret").principal);
        silent.forEach((attempt) -> authenticator.onChallengedSession(attempt, nowMs));
        assertTrue(silent.get(0).rejected);
        assertEquals(1, silent.stream().filter((attempt) -> attempt.rejected).count());
    }
}

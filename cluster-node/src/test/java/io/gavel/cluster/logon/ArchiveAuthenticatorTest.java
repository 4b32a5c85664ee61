package io.gavel.cluster.logon;

import io.aeron.security.SessionProxy;
import io.gavel.mutation.MutationCheck;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.ScramSha256;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

class ArchiveAuthenticatorTest
{
    private static final char[] PASSWORD = "secret".toCharArray();
    private static final String KEY = "5a".repeat(32);
    private static final ScramSha256.Verifier VERIFIER =
        ScramSha256.verifier(PASSWORD, new byte[ScramSha256.SALT_LENGTH], ScramSha256.ITERATIONS);

    private final CredentialDirectory directory = new CredentialDirectory(VERIFIER);

    @Test
    void shouldChallengeNoParticipantBeforeTheNodeHasCaughtUp()
    {
        final ArchiveCredentials operator = ArchiveCredentials.ofParticipant("operator", PASSWORD);
        assertEquals(List.of(), answers(directory, operator));

        directory.complete();

        assertEquals("accepted", answers(directory, operator).get(1));
        assertEquals("refused", answers(directory, ArchiveCredentials.ofParticipant("web", PASSWORD)).get(1));
    }

    @Test
    void shouldTakeTheDerivedFollowerKeyUntilItIsRotated()
    {
        final String derived = ArchiveCredentials.followerKey(VERIFIER);

        assertEquals(List.of(derived), accepted(node("", ""), derived, KEY));
        assertEquals(List.of(derived, KEY), accepted(node(KEY, derived), derived, KEY));
        assertEquals(List.of(KEY), accepted(node(KEY, ""), derived, KEY));
    }

    @Test
    void shouldTakeTheVerifierForTheNodesKeyUntilThatIsChanged()
    {
        final String first = HexFormat.of().formatHex(VERIFIER.serverKey());

        assertEquals(List.of("accepted", "refused"), verdictsOnVerifierAndKey("", ""));
        assertEquals(List.of("accepted", "accepted"), verdictsOnVerifierAndKey("", KEY));
        assertEquals(List.of("accepted", "accepted"), verdictsOnVerifierAndKey(KEY, first));
        assertEquals(List.of("refused", "accepted"), verdictsOnVerifierAndKey(KEY, ""));
    }

    private static List<String> verdictsOnVerifierAndKey(final String key, final String other)
    {
        final CredentialDirectory node =
            new CredentialDirectory(VERIFIER, new NodeKeys(VERIFIER, key, other), new FollowerKeys(VERIFIER, "", ""));
        return Stream.of(ArchiveCredentials.ofNode(VERIFIER), new NodeKeys(VERIFIER, KEY, "").credentials())
            .map((caller) -> answers(node, caller).get(1)).toList();
    }

    @Test
    void shouldGiveNobodyTheSameSaltOnAllNodesOnlyByARandomKey()
    {
        final String derived = ArchiveCredentials.followerKey(VERIFIER);

        assertEquals(saltOfNobody(node(KEY, "")), saltOfNobody(node(KEY, derived)));
        assertEquals(saltOfNobody(directory), saltOfNobody(directory));
        assertNotEquals(saltOfNobody(node("", "")), saltOfNobody(node("", "")));
        assertNotEquals(saltOfNobody(node(derived, "")), saltOfNobody(node(derived, "")));
    }

    @Test
    void shouldLetNobodyInByAMutatedLogon()
    {
        directory.complete();

        new MutationCheck(1_000).text(List.of("n=operator,r=a1", "key=follower", "c=biws,r=a1,p=AAAA"), this::logOn);
    }

    void logOn(final String text)
    {
        final byte[] bytes = text.getBytes(UTF_8);
        assertFalse(answers(directory, bytes, (challenge) -> bytes).contains("accepted"));
    }

    private static CredentialDirectory node(final String key, final String previous)
    {
        return new CredentialDirectory(
            VERIFIER, new NodeKeys(VERIFIER, "", ""), new FollowerKeys(VERIFIER, key, previous));
    }

    private static List<String> accepted(final CredentialDirectory node, final String... keys)
    {
        return Stream.of(keys).filter((key) -> answers(node, ArchiveCredentials.ofFollower(key)).contains("accepted"))
            .toList();
    }

    private static String saltOfNobody(final CredentialDirectory node)
    {
        node.complete();
        return ScramSha256.attribute(answers(node, ArchiveCredentials.ofParticipant("nobody", PASSWORD)).get(0), 's');
    }

    private static List<String> answers(final CredentialDirectory node, final ArchiveCredentials caller)
    {
        return answers(node, caller.encodedCredentials(), caller::onChallenge);
    }

    /** The challenge, if there is one, and the verdict. */
    private static List<String> answers(
        final CredentialDirectory node, final byte[] first, final UnaryOperator<byte[]> response)
    {
        final ArchiveAuthenticator authenticator = new ArchiveAuthenticator(node, new CallerNotes(() -> 0));
        final Session session = new Session(1, new ArrayList<>());
        authenticator.onConnectRequest(1, first, 0);
        authenticator.onRemoteSession(session, authenticator.caller(1));
        final String challenge = authenticator.caller(1).challenge;
        if (null != challenge)
        {
            authenticator.onChallengeResponse(1, response.apply(challenge.getBytes(UTF_8)), 0);
            authenticator.onChallengedSession(session, 4_000);
        }
        return session.answers;
    }

    private record Session(long sessionId, List<String> answers) implements SessionProxy
    {
        @Override
        public boolean challenge(final byte[] challenge)
        {
            return answers.add(new String(challenge, UTF_8));
        }

        @Override
        public boolean authenticate(final byte[] principal)
        {
            return answers.add("accepted");
        }

        @Override
        public void reject()
        {
            answers.add("refused");
        }
    }
}

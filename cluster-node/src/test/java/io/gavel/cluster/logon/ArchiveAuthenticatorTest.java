package io.gavel.cluster.logon;

import io.aeron.security.SessionProxy;
import io.gavel.venue.ScramSha256;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

class ArchiveAuthenticatorTest
{
    private static final char[] PASSWORD = "secret".toCharArray();
    private static final ScramSha256.Verifier VERIFIER =
        ScramSha256.verifier(PASSWORD, new byte[ScramSha256.SALT_LENGTH], ScramSha256.ITERATIONS);

    private final CredentialDirectory directory = new CredentialDirectory(VERIFIER);
    private final ArchiveAuthenticator authenticator =
        new ArchiveAuthenticator(VERIFIER, directory, new Strictness(true, () -> 0));

    @Test
    void shouldRefuseNoParticipantBeforeTheNodeHasReplayedItsLog()
    {
        assertEquals(List.of(), answers(1, "web"));
        assertEquals(List.of("accepted"), answers(2, "operator"));

        directory.complete();

        assertEquals(List.of("refused"), answers(3, "web"));
    }

    private List<String> answers(final long id, final String name)
    {
        final String first = ScramSha256.clientFirst(name, "a");
        final String challenge = ScramSha256.serverFirst("a", "b", VERIFIER.salt(), VERIFIER.iterations());
        authenticator.onConnectRequest(id, first.getBytes(UTF_8), 0);
        authenticator.caller(id).challenge = challenge;
        authenticator.caller(id).credential = directory.find(name);
        authenticator.onChallengeResponse(id, ScramSha256.clientFinal(PASSWORD, first, challenge).getBytes(UTF_8), 0);
        final Session session = new Session(id, new ArrayList<>());
        authenticator.onChallengedSession(session, 4_000);
        return session.answers;
    }

    private record Session(long sessionId, List<String> answers) implements SessionProxy
    {
        @Override
        public boolean challenge(final byte[] challenge)
        {
            return answers.add("challenged");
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

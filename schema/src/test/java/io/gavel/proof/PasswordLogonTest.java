package io.gavel.proof;

import io.gavel.venue.ScramSha256;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

class PasswordLogonTest
{
    private static final byte[] SALT = new byte[ScramSha256.SALT_LENGTH];
    private static final int ITERATIONS = 4_096;

    private final PasswordLogon logon = new PasswordLogon("alice", "old".toCharArray());

    @ParameterizedTest
    @ValueSource(booleans = { true, false })
    void shouldTryBothPasswordsUntilTheChangeIsAnswered(final boolean isChanged)
    {
        final CompletableFuture<Boolean> answer = new CompletableFuture<>();
        logon.changePassword("new".toCharArray(), answer);
        assertEquals(List.of("old", "new"), List.of(proved(), proved()));

        answer.complete(isChanged);
        final String inForce = isChanged ? "new" : "old";
        assertEquals(List.of(inForce, inForce), List.of(proved(), proved()));
    }

    private String proved()
    {
        final String clientFirst = new String(logon.encodedCredentials(), UTF_8);
        final String serverFirst =
            ScramSha256.serverFirst(ScramSha256.attribute(clientFirst, 'r'), "leader", SALT, ITERATIONS);
        final String clientFinal = new String(logon.onChallenge(serverFirst.getBytes(UTF_8)), UTF_8);
        return List.of("old", "new").stream().filter((password) -> null != ScramSha256.provedKey(
            ScramSha256.verifier(password.toCharArray(), SALT, ITERATIONS).storedKey(),
            clientFirst, serverFirst, clientFinal)).findAny().orElse("neither");
    }
}

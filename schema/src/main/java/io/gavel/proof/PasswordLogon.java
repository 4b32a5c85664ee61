package io.gavel.proof;

import io.aeron.security.CredentialsSupplier;
import io.gavel.venue.ScramSha256;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;

/** Proves to the venue that this client knows the participant's password, without sending it (SCRAM-SHA-256). */
public final class PasswordLogon implements CredentialsSupplier
{
    private static final int NONCE_LENGTH = 18;

    private final SecureRandom random = new SecureRandom();
    private final String participant;
    private volatile char[] password;
    private String clientFirst;
    private SessionKeys keys;

    /** Keeps the array of the password, and wipes it in {@link #wipe()}. */
    public PasswordLogon(final String participant, final char[] password)
    {
        this.participant = participant;
        this.password = password;
    }

    @Override
    public byte[] encodedCredentials()
    {
        final byte[] nonce = new byte[NONCE_LENGTH];
        random.nextBytes(nonce);
        clientFirst =
            ScramSha256.clientFirst(participant, Base64.getEncoder().encodeToString(nonce)) + SessionKeys.CLIENT_MARK;
        return clientFirst.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public byte[] onChallenge(final byte[] encodedChallenge)
    {
        final String serverFirst = new String(encodedChallenge, StandardCharsets.UTF_8);
        final byte[] clientKey = ScramSha256.clientKey(password, clientFirst, serverFirst);
        final boolean isOpened = ScramSha256.attribute(serverFirst, 'r').endsWith(SessionKeys.LEADER_MARK);
        keys = new SessionKeys(
            isOpened ? ScramSha256.sessionKey(clientKey, ScramSha256.authMessage(clientFirst, serverFirst)) : null,
            clientKey);
        return ScramSha256.clientFinal(clientKey, clientFirst, serverFirst).getBytes(StandardCharsets.UTF_8);
    }

    /** Of the challenge that was answered last. */
    public SessionKeys keys()
    {
        return keys;
    }

    /** Later logons use this password. Any thread. */
    public void password(final char[] newPassword)
    {
        password = newPassword;
    }

    /** Forgets the password. */
    public void wipe()
    {
        Arrays.fill(password, '\0');
        keys = null;
    }
}

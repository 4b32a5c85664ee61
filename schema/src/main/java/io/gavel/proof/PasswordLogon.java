package io.gavel.proof;

import io.aeron.security.CredentialsSupplier;
import io.gavel.venue.ScramSha256;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Proves to the venue that this client knows the participant's password, without sending it (SCRAM-SHA-256). */
public final class PasswordLogon implements CredentialsSupplier
{
    private static final int NONCE_LENGTH = 18;

    private final SecureRandom random = new SecureRandom();
    private final String participant;
    // The one in force comes first. Behind it are those of changes that are not answered yet.
    private final List<char[]> passwords = new ArrayList<>();
    private int challenges;
    private String clientFirst;
    private SessionKeys keys;

    /** Keeps the array of the password, and wipes it in {@link #wipe()}. */
    public PasswordLogon(final String participant, final char[] password)
    {
        this.participant = participant;
        passwords.add(password);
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
    public synchronized byte[] onChallenge(final byte[] encodedChallenge)
    {
        final char[] password = passwords.get(Math.floorMod(challenges++, passwords.size()));
        final String serverFirst = new String(encodedChallenge, StandardCharsets.UTF_8);
        final byte[] clientKey = ScramSha256.clientKey(password, clientFirst, serverFirst);
        keys = new SessionKeys(
            ScramSha256.sessionKey(clientKey, ScramSha256.authMessage(clientFirst, serverFirst)), clientKey);
        return ScramSha256.clientFinal(clientKey, clientFirst, serverFirst).getBytes(StandardCharsets.UTF_8);
    }

    /** Of the challenge that was answered last. */
    public SessionKeys keys()
    {
        return keys;
    }

    /**
     * Takes a new password over once the venue has. Until that is known, logons try both in turns: the session may be
     * lost between the change and its answer. Any thread.
     */
    public synchronized void changePassword(final char[] next, final CompletionStage<Boolean> isChanged)
    {
        passwords.add(next);
        isChanged.whenComplete((isSo, failure) ->
        {
            synchronized (this)
            {
                // After a failure the client has ended, or the caller has given up: either password may hold.
                if (failure == null)
                {
                    passwords.remove(next);
                    Arrays.fill(isSo ? passwords.set(0, next) : next, '\0');
                }
            }
        });
    }

    /** Forgets the password. */
    public synchronized void wipe()
    {
        passwords.forEach((password) -> Arrays.fill(password, '\0'));
        keys = null;
    }
}

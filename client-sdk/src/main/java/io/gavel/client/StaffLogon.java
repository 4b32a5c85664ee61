package io.gavel.client;

import io.gavel.schema.LogonKind;
import io.gavel.schema.Role;
import io.gavel.venue.ScramSha256;

import java.security.MessageDigest;
import java.util.Arrays;

/**
 * How an operator, a risk officer or a console logs on.
 *
 * @param needsPass  whether his password opens no session.
 * @param factorId   by which a console knows his second factors; 0 where he has none.
 * @param passes     how many he has now.
 * @param iterations of his verifier; 0 while the first operator has the password of the nodes' configuration.
 * @param salt       of his verifier. Only a console gets it.
 * @param keyStart   the first half of his stored key, for {@link #hasPassword}.
 * @param isUnclaimed whether he is of the PROVIDER, and nobody has signed on as him.
 */
public record StaffLogon(int participantId, String name, Role role, LogonKind kind, boolean isDisabled,
    boolean needsPass, long factorId, int passes, int iterations, byte[] salt, byte[] keyStart, boolean isUnclaimed)
{
    /** Checks the password of a PERSON whom a console has found. The caller must slow guessing down. */
    public boolean hasPassword(final char[] password)
    {
        return MessageDigest.isEqual(keyStart, Arrays.copyOf(storedKey(password), keyStart.length)) && !isDisabled;
    }

    byte[] storedKey(final char[] password)
    {
        return ScramSha256.verifier(password, salt, Math.max(iterations, ScramSha256.ITERATIONS)).storedKey();
    }
}

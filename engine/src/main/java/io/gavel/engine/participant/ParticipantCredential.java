package io.gavel.engine.participant;

import java.util.Arrays;

/**
 * What the door needs to check a password without knowing it (RFC 5802).
 *
 * @param iterations of PBKDF2.
 * @param salt       16 bytes.
 * @param storedKey  32 bytes.
 * @param serverKey  32 bytes.
 */
public record ParticipantCredential(
    int participantId, String name, int iterations, byte[] salt, byte[] storedKey, byte[] serverKey)
{
    /** False for a customer who has only API keys: no password has a stored key of zeros. */
    public boolean hasPassword()
    {
        return 0 == iterations || !Arrays.equals(storedKey, new byte[storedKey.length]);
    }
}

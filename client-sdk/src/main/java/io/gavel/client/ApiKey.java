package io.gavel.client;

import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;

import java.util.regex.Pattern;

/**
 * A key by which gateways know a trader's programs. The venue keeps it; gateways see to what it may do.
 *
 * @param keyId         1 to 32 of a-z, A-Z, 0-9, '.', '_' and '-'; no other key of the venue has it.
 * @param participantId whose key it is.
 * @param kind          how its user signs.
 * @param rights        {@code READ}, or {@code TRADE}, which includes reading.
 * @param expireTimeNs  log time, nanoseconds since 1970; 0 for never.
 * @param addresses     from where it may be used, separated by commas, up to 128 characters; empty for anywhere.
 * @param credential    up to {@link #CREDENTIAL_LENGTH} bytes: the public key, or the secret as a gateway sealed it,
 *                      never in plain. The venue gives it back with zeros up to that length.
 * @param mayWithdraw   whether it may register destinations and ask for withdrawals.
 */
public record ApiKey(
    String keyId,
    int participantId,
    KeyKind kind,
    KeyRights rights,
    long expireTimeNs,
    String addresses,
    byte[] credential,
    boolean mayWithdraw)
{
    /** Bytes that the venue keeps of a credential. */
    public static final int CREDENTIAL_LENGTH = 64;

    private static final Pattern ID = Pattern.compile("[\\w.-]{1,32}");

    /** A key that may not withdraw. */
    public ApiKey(final String keyId, final int participantId, final KeyKind kind, final KeyRights rights,
        final long expireTimeNs, final String addresses, final byte[] credential)
    {
        this(keyId, participantId, kind, rights, expireTimeNs, addresses, credential, false);
    }

    /** Whether a key could have a text as its id. */
    public static boolean isId(final String text)
    {
        return ID.matcher(text).matches();
    }
}

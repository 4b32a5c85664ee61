package io.gavel.trading.keys;

import io.gavel.client.ApiKey;
import io.gavel.format.Sha256;
import io.gavel.schema.KeyKind;

import java.util.HexFormat;

/**
 * The name and the first API key of a trader who signs up. Both follow from the request alone, so that the venue knows
 * a repeat whichever gateway sends it. An {@link IllegalArgumentException} says what is wrong with a request.
 */
public final class FirstKey
{
    /** The owner in the terms of a first key. The venue gives him his id only when it adds the key. */
    public static final int NO_OWNER = -1;

    private static final int NAME_DIGITS = 30;
    private static final int KEY_ID_DIGITS = 32;

    private final String traderName;
    private final ApiKey key;

    /**
     * @param customerId  the sign-up service's own. The venue gets only its hash.
     * @param repeatToken null for Ed25519. A repeat shows the secret, so the key's id depends on this token: whoever
     *                    lacks it can't fetch a customer's secret later.
     * @param terms       of the key, whose id is not used.
     */
    public FirstKey(final String customerId, final String repeatToken, final NewKey terms, final String sealingKey)
    {
        final ApiKey of = terms.key();
        final boolean hasSecret = of.kind() == KeyKind.HMAC_SHA256;
        if (!customerId.matches("[!-~&&[^@]]{1,128}"))
        {
            throw new IllegalArgumentException("customerId: expected 1 to 128 printable ASCII characters, without " +
                "spaces or an @. Give an id that says nothing of the person");
        }
        if (hasSecret != (repeatToken != null))
        {
            throw new IllegalArgumentException(
                "expected either a repeatToken, for a key with a secret, or a publicKey");
        }
        if (hasSecret && !repeatToken.matches("[!-~]{32,128}"))
        {
            throw new IllegalArgumentException("repeatToken: expected 32 to 128 random printable ASCII characters, " +
                "as openssl rand -hex 32 makes them");
        }
        traderName = "c-" + HexFormat.of().formatHex(sha256(customerId)).substring(0, NAME_DIGITS);
        final String keyId = HexFormat.of().formatHex(MasterKey.hmac(hasSecret ? MasterKey.bytes(repeatToken) :
            of.credential(), MasterKey.bytes("first key of " + traderName))).substring(0, KEY_ID_DIGITS);
        key = new ApiKey(keyId, NO_OWNER, of.kind(), of.rights(), of.expireTimeNs(), of.addresses(),
            hasSecret ? MasterKey.seal(sealingKey, keyId, NO_OWNER).credential() : of.credential(), of.mayWithdraw());
    }

    private static byte[] sha256(final String text)
    {
        return Sha256.newDigest().digest(MasterKey.bytes(text));
    }

    public String traderName()
    {
        return traderName;
    }

    public ApiKey key()
    {
        return key;
    }
}

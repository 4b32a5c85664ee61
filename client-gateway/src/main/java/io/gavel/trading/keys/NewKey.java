package io.gavel.trading.keys;

import io.gavel.client.ApiKey;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/**
 * An API key with a random id, still to be added to the venue. An {@link IllegalArgumentException} says what is wrong
 * with the terms of one.
 *
 * @param secret to be shown to its owner, once; null for Ed25519.
 */
public record NewKey(ApiKey key, String secret)
{
    private static final int ADDRESSES_LENGTH_MAX = 128;

    /**
     * A key whose owner signs by HMAC-SHA256.
     *
     * @param sealingKey of the gateways' {@link MasterKey}.
     * @param expireTime null for never.
     * @param addresses  {@link Networks} that may use it; none for all.
     */
    public static NewKey hmac(final String sealingKey, final int participantId, final KeyRights rights,
        final Instant expireTime, final List<String> addresses)
    {
        return hmac(newId(), sealingKey, participantId, rights, expireTime, addresses, Clock.systemUTC());
    }

    /** The same with an id and a clock of the caller's. */
    public static NewKey hmac(final String keyId, final String sealingKey, final int participantId,
        final KeyRights rights, final Instant expireTime, final List<String> addresses, final Clock clock)
    {
        final MasterKey.Sealed sealed = MasterKey.seal(sealingKey, keyId, participantId);
        return new NewKey(new ApiKey(keyId, participantId, KeyKind.HMAC_SHA256, rights, timeNs(expireTime, clock),
            joined(addresses), sealed.credential()), sealed.secret());
    }

    /** A key to trade with that is the same for the same name. So anybody can work out its secret: for sandboxes. */
    public static NewKey guessable(final String name, final String sealingKey, final int participantId)
    {
        final String keyId = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString().replace("-", "");
        final MasterKey.Sealed sealed = MasterKey.seal(sealingKey, keyId, participantId, new Random(name.hashCode()));
        return new NewKey(new ApiKey(keyId, participantId, KeyKind.HMAC_SHA256, KeyRights.TRADE, 0, "",
            sealed.credential()), sealed.secret());
    }

    /** As {@link #hmac}, for an owner who keeps the private key that goes with a public one. */
    public static NewKey ed25519(final String publicKeyPem, final int participantId, final KeyRights rights,
        final Instant expireTime, final List<String> addresses)
    {
        return ed25519(publicKeyPem, participantId, rights, expireTime, addresses, Clock.systemUTC());
    }

    /** The same with a clock of the caller's. */
    public static NewKey ed25519(final String publicKeyPem, final int participantId, final KeyRights rights,
        final Instant expireTime, final List<String> addresses, final Clock clock)
    {
        final byte[] encoded;
        try
        {
            encoded = Base64.getDecoder().decode(publicKeyPem.replaceAll("-----(BEGIN|END) PUBLIC KEY-----|\\s", ""));
            Key.verifier(encoded);
        }
        catch (final IllegalArgumentException | GeneralSecurityException e)
        {
            throw new IllegalArgumentException(
                "expected a public key of Ed25519 in PEM, as openssl pkey -pubout writes it", e);
        }
        return new NewKey(new ApiKey(newId(), participantId, KeyKind.ED25519, rights, timeNs(expireTime, clock),
            joined(addresses), encoded), null);
    }

    /** The same key, which may also register destinations and withdraw. Only a trader's can. */
    public NewKey withdrawing()
    {
        return new NewKey(new ApiKey(key.keyId(), key.participantId(), key.kind(), key.rights(), key.expireTimeNs(),
            key.addresses(), key.credential(), true), secret);
    }

    private static String newId()
    {
        return UUID.randomUUID().toString().replace("-", "");
    }

    private static long timeNs(final Instant expireTime, final Clock clock)
    {
        if (expireTime != null &&
            (expireTime.isBefore(clock.instant()) || expireTime.isAfter(Instant.ofEpochSecond(0, Long.MAX_VALUE))))
        {
            throw new IllegalArgumentException("expireTime " + expireTime + ": expected one between now and 2262");
        }
        return expireTime == null ? 0 : ChronoUnit.NANOS.between(Instant.EPOCH, expireTime);
    }

    private static String joined(final List<String> addresses)
    {
        new Networks(addresses);
        final String text = String.join(",", addresses);
        if (text.length() > ADDRESSES_LENGTH_MAX)
        {
            throw new IllegalArgumentException("the addresses have " + text.length() + " characters, expected at " +
                "most " + ADDRESSES_LENGTH_MAX + ": name networks in place of single ones");
        }
        return text;
    }

    @Override
    public String toString()
    {
        return "key " + key.keyId();
    }
}

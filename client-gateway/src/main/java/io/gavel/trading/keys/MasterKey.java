package io.gavel.trading.keys;

import io.gavel.client.ApiKey;
import io.gavel.crypto.Crypto;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.crypto.KeyAgreement;

/**
 * Opens the secrets of HMAC keys. Only gateways have it; its public half, the sealing key, is enough to make a secret.
 *
 * <p>This is key encapsulation by X25519 (RFC 7748). Whoever makes a key takes a key pair for this one time. The
 * secret is derived from what that pair agrees on with the sealing key. The venue keeps the pair's public half and a
 * check sum: no log, snapshot or backup gives the secret away.
 *
 * <p>A rotation has to keep the secret, so there it is encrypted, and stands in place of the check sum. The one-time
 * pair is then derived from the secret, and who opens it derives the pair again to check it (the Fujisaki-Okamoto
 * transform). The kind {@code HMAC_SHA256} names these two formats; any other way of sealing needs a new kind.
 *
 * <p>A secret is bound to its key's id and its owner. That of a {@link FirstKey} is bound to the id alone, as its owner
 * has no id yet. Builds that know no onboarding take it for one of another master key.
 */
public final class MasterKey
{
    private static final int LENGTH = 32;
    private static final byte[] BASE_POINT = Arrays.copyOf(new byte[]{ 9 }, LENGTH);

    private final byte[] privateKey;
    private final String sealingKey;
    // Opens what this one does not; may be null.
    private final MasterKey previous;

    /** A secret, and what the venue keeps of it. */
    record Sealed(String secret, byte[] credential)
    {
    }

    /** A secret, and the public half of the master key that opened it. */
    record Opened(String secret, String sealingKey)
    {
    }

    /** Derives it from random text of 32 characters or more. */
    public MasterKey(final String secret)
    {
        if (secret.length() < LENGTH)
        {
            throw new IllegalArgumentException("the master key has " + secret.length() + " characters, expected " +
                LENGTH + " or more: make one by openssl rand -hex 32");
        }
        privateKey = hmac(bytes(secret), bytes("gavel master key"));
        sealingKey = HexFormat.of().formatHex(agree(privateKey, BASE_POINT));
        previous = null;
    }

    private MasterKey(final MasterKey current, final MasterKey previous)
    {
        privateKey = current.privateKey;
        sealingKey = current.sealingKey;
        this.previous = previous;
    }

    /**
     * The key in the first line of a file, without a byte order mark and white space around it. Release 113992e2 took
     * those for a part of the key, so what it sealed opens too.
     */
    public static MasterKey ofLine(final String line)
    {
        final MasterKey asWritten = new MasterKey(line);
        final String clean = line.replaceFirst("^\uFEFF", "").strip();
        return clean.equals(line) || clean.length() < LENGTH ? asWritten : new MasterKey(clean).after(asWritten);
    }

    /** This key, which also opens what an older one does. */
    public MasterKey after(final MasterKey older)
    {
        return new MasterKey(this, previous == null ? older : previous.after(older));
    }

    /** The public half, in 64 hex digits. */
    public String sealingKey()
    {
        return sealingKey;
    }

    /**
     * Secrets by which the gateways of a venue know each other: that of this key, then those of older ones. They open
     * no key's secret.
     */
    public List<String> gatewayTokens()
    {
        return Stream.iterate(this, Objects::nonNull, key -> key.previous)
            .map(key -> HexFormat.of().formatHex(hmac(key.privateKey, bytes("gavel gateway token")))).toList();
    }

    static Sealed seal(final String sealingKey, final String keyId, final int participantId)
    {
        return seal(sealingKey, keyId, participantId, new SecureRandom());
    }

    static Sealed seal(final String sealingKey, final String keyId, final int participantId, final Random random)
    {
        if (!sealingKey.matches("\\p{XDigit}{64}"))
        {
            throw new IllegalArgumentException("the sealing key is not 64 hex digits: GET /v1/sealing-key tells it");
        }
        final byte[] once = new byte[LENGTH];
        random.nextBytes(once);
        return derive(agree(once, HexFormat.of().parseHex(sealingKey)), agree(once, BASE_POINT), keyId, participantId);
    }

    /**
     * Makes first keys to trade with from their ids, for a benchmark that needs millions. Each has its own secret, but
     * all share one one-time pair, which is the slow part of sealing.
     */
    public Function<String, NewKey> firstKeys()
    {
        final byte[] once = new byte[LENGTH];
        new SecureRandom().nextBytes(once);
        final byte[] publicKey = agree(once, BASE_POINT);
        final byte[] shared = agree(privateKey, publicKey);
        return keyId ->
        {
            final Sealed sealed = derive(shared, publicKey, keyId, FirstKey.NO_OWNER);
            return new NewKey(new ApiKey(keyId, FirstKey.NO_OWNER, KeyKind.HMAC_SHA256, KeyRights.TRADE, 0, "",
                sealed.credential), sealed.secret);
        };
    }

    /**
     * The secret of a key.
     *
     * @throws IllegalArgumentException where it was sealed for another master key, key id or participant, or in an
     *     unknown format.
     */
    Opened open(final ApiKey key)
    {
        if (key.kind() != KeyKind.HMAC_SHA256)
        {
            throw new IllegalArgumentException("its kind names an unknown format of sealed secrets, and this build " +
                "knows version 1 (HMAC_SHA256). Run the build that made the key, or a newer one");
        }
        final byte[] publicKey = Arrays.copyOf(key.credential(), LENGTH);
        final byte[] shared = agree(privateKey, publicKey);
        for (final int owner : List.of(key.participantId(), FirstKey.NO_OWNER))
        {
            final Sealed sealed = derive(shared, publicKey, key.keyId(), owner);
            if (MessageDigest.isEqual(sealed.credential, key.credential()))
            {
                return new Opened(sealed.secret, sealingKey);
            }
        }
        final byte[] secret = masked(Arrays.copyOfRange(key.credential(), LENGTH, 2 * LENGTH), shared, publicKey);
        if (MessageDigest.isEqual(agree(once(secret, key), BASE_POINT), publicKey))
        {
            return new Opened(HexFormat.of().formatHex(secret), sealingKey);
        }
        if (previous == null)
        {
            throw new IllegalArgumentException("its secret was not sealed for this gateway's master key");
        }
        return previous.open(key);
    }

    /**
     * The credential that holds a key's secret for this master key alone: the one that it has, where that does.
     *
     * @throws IllegalArgumentException where neither this master key nor an older one opens it.
     */
    public byte[] reseal(final ApiKey key)
    {
        final Opened opened = open(key);
        if (sealingKey.equals(opened.sealingKey))
        {
            return key.credential();
        }
        final byte[] secret = HexFormat.of().parseHex(opened.secret);
        final byte[] once = once(secret, key);
        final byte[] publicKey = agree(once, BASE_POINT);
        return ByteBuffer.allocate(2 * LENGTH).put(publicKey)
            .put(masked(secret, agree(once, HexFormat.of().parseHex(sealingKey)), publicKey)).array();
    }

    private byte[] once(final byte[] secret, final ApiKey key)
    {
        return hmac(secret, bytes("pair of " + key.keyId() + " of " + key.participantId() + " for " + sealingKey));
    }

    private static byte[] masked(final byte[] text, final byte[] shared, final byte[] publicKey)
    {
        final byte[] masked = hmac(hmac(publicKey, shared), bytes("mask\1"));
        for (int i = 0; i < LENGTH; i++)
        {
            masked[i] ^= text[i];
        }
        return masked;
    }

    private static Sealed derive(final byte[] shared, final byte[] publicKey, final String keyId, final int owner)
    {
        // HKDF (RFC 5869), one block for each of the two.
        final byte[] extracted = hmac(publicKey, shared);
        final String of = " of " + keyId + " of " + owner + "\1";
        return new Sealed(HexFormat.of().formatHex(hmac(extracted, bytes("secret" + of))),
            ByteBuffer.allocate(2 * LENGTH).put(publicKey).put(hmac(extracted, bytes("check" + of))).array());
    }

    private static byte[] agree(final byte[] scalar, final byte[] point)
    {
        final byte[] bigEndian = new byte[LENGTH];
        for (int i = 0; i < LENGTH; i++)
        {
            bigEndian[i] = point[LENGTH - 1 - i];
        }
        try
        {
            final KeyFactory keys = KeyFactory.getInstance("X25519");
            final KeyAgreement agreement = KeyAgreement.getInstance("X25519");
            agreement.init(keys.generatePrivate(new XECPrivateKeySpec(NamedParameterSpec.X25519, scalar)));
            agreement.doPhase(keys.generatePublic(
                new XECPublicKeySpec(NamedParameterSpec.X25519, new BigInteger(1, bigEndian))), true);
            return agreement.generateSecret();
        }
        catch (final GeneralSecurityException e)
        {
            throw new IllegalArgumentException("not a key of X25519: " + e.getMessage(), e);
        }
    }

    static byte[] hmac(final byte[] key, final byte[] text)
    {
        return Crypto.hmac(key).doFinal(text);
    }

    static byte[] bytes(final String text)
    {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}

package io.gavel.broker.web;

import io.gavel.format.Sha256;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.Base64;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Makes and hashes tokens and passwords. */
final class Secrets
{
    /** What OWASP recommends for PBKDF2 with SHA-256. */
    static final int ITERATIONS = 600_000;

    private static final String SCHEME = "pbkdf2-sha256";
    private static final int BITS = 256;
    private static final SecureRandom RANDOM = new SecureRandom();

    private Secrets()
    {
    }

    static String random()
    {
        final byte[] bytes = new byte[BITS / Byte.SIZE];
        RANDOM.nextBytes(bytes);
        return text(bytes);
    }

    static String text(final byte[] bytes)
    {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    static byte[] sha256(final String text)
    {
        return Sha256.newDigest().digest(text.getBytes(UTF_8));
    }

    /** Takes as long wherever the two differ. */
    static boolean areEqual(final String one, final String other)
    {
        return MessageDigest.isEqual(sha256(one), sha256(other));
    }

    /** Slow on purpose. The result names its iterations and its salt, so older hashes stay valid. */
    static String hashPassword(final String password, final int iterations, final String salt)
    {
        final char[] composed = Normalizer.normalize(password, Normalizer.Form.NFC).toCharArray();
        try
        {
            final byte[] hash = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                .generateSecret(new PBEKeySpec(composed, salt.getBytes(UTF_8), iterations, BITS)).getEncoded();
            return String.join(":", SCHEME, Integer.toString(iterations), salt, text(hash));
        }
        catch (final GeneralSecurityException e)
        {
            throw new IllegalStateException(e);
        }
    }

    /** No password fits what is not a hash of this scheme. */
    static boolean fits(final String password, final String hash)
    {
        final String[] parts = hash.split(":");
        return parts.length == 4 && SCHEME.equals(parts[0]) &&
            areEqual(hash, hashPassword(password, Integer.parseInt(parts[1]), parts[2]));
    }
}

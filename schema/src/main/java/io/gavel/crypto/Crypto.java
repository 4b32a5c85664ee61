package io.gavel.crypto;

import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;

/** The hashes that every JDK has, without the checked exception of a missing algorithm. */
public final class Crypto
{
    private interface Use<T>
    {
        T of(String algorithm) throws GeneralSecurityException;
    }

    private Crypto()
    {
    }

    public static MessageDigest sha256()
    {
        return with("SHA-256", MessageDigest::getInstance);
    }

    /** A new HMAC-SHA256 with this key. For one thread at a time. */
    public static Mac hmac(final byte[] key)
    {
        return with("HmacSHA256", algorithm ->
        {
            final Mac mac = Mac.getInstance(algorithm);
            mac.init(new SecretKeySpec(key, algorithm));
            return mac;
        });
    }

    /** Derives 32 bytes from a password, by PBKDF2 with HMAC-SHA256. */
    public static byte[] pbkdf2(final char[] password, final byte[] salt, final int iterations)
    {
        return with("PBKDF2WithHmacSHA256", algorithm -> SecretKeyFactory.getInstance(algorithm)
            .generateSecret(new PBEKeySpec(password, salt, iterations, 256)).getEncoded());
    }

    private static <T> T with(final String algorithm, final Use<T> use)
    {
        try
        {
            return use.of(algorithm);
        }
        catch (final GeneralSecurityException e)
        {
            throw new IllegalStateException("this JDK has no " + algorithm, e);
        }
    }
}

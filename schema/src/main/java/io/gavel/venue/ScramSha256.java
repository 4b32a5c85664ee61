package io.gavel.venue;

import io.gavel.crypto.Crypto;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.stream.Stream;

/**
 * Salted challenge and response, as RFC 5802 and RFC 7677 define it (SCRAM-SHA-256, no channel binding): the password
 * never crosses the wire, and what the venue keeps of it cannot be used to log on.
 */
public final class ScramSha256
{
    /** Iterations of PBKDF2 that a new verifier gets; RFC 7677 asks for at least this many. */
    public static final int ITERATIONS = 4096;

    /** Bytes of a salt. */
    public static final int SALT_LENGTH = 16;

    private ScramSha256()
    {
    }

    /**
     * What the venue keeps of a password.
     *
     * @param iterations of PBKDF2.
     * @param salt       {@link #SALT_LENGTH} bytes.
     * @param storedKey  32 bytes.
     * @param serverKey  32 bytes.
     */
    public record Verifier(int iterations, byte[] salt, byte[] storedKey, byte[] serverKey)
    {
        /**
         * Reads the one-line form.
         *
         * @param text {@code SCRAM-SHA-256$iterations:salt$storedKey:serverKey}, parts in base 64.
         * @throws IllegalArgumentException where the text is not of that form.
         */
        public static Verifier parse(final String text)
        {
            final String[] parts = text.trim().split("[$:]");
            if (parts.length != 5 || !"SCRAM-SHA-256".equals(parts[0]))
            {
                throw new IllegalArgumentException(
                    "expected a verifier of the form SCRAM-SHA-256$iterations:salt$storedKey:serverKey");
            }
            try
            {
                final Base64.Decoder base64 = Base64.getDecoder();
                final Verifier verifier = new Verifier(Integer.parseInt(parts[1]),
                    base64.decode(parts[2]), base64.decode(parts[3]), base64.decode(parts[4]));
                if (verifier.iterations < ITERATIONS || verifier.salt.length != SALT_LENGTH ||
                    verifier.storedKey.length != 32 || verifier.serverKey.length != 32)
                {
                    throw new IllegalArgumentException("verifier: expected at least " + ITERATIONS +
                        " iterations, a salt of " + SALT_LENGTH + " bytes and keys of 32 bytes");
                }
                return verifier;
            }
            catch (final NumberFormatException e)
            {
                throw new IllegalArgumentException("verifier: the iterations are not a number", e);
            }
        }

        /**
         * The one-line form, as PostgreSQL writes it too.
         *
         * @return text that {@link #parse(String)} reads.
         */
        public String format()
        {
            final Base64.Encoder base64 = Base64.getEncoder();
            return "SCRAM-SHA-256$" + iterations + ":" + base64.encodeToString(salt) + "$" +
                base64.encodeToString(storedKey) + ":" + base64.encodeToString(serverKey);
        }
    }

    /**
     * Makes a verifier.
     *
     * @param salt       {@link #SALT_LENGTH} random bytes.
     * @param iterations of PBKDF2.
     */
    public static Verifier verifier(final char[] password, final byte[] salt, final int iterations)
    {
        final byte[] salted = Crypto.pbkdf2(password, salt, iterations);
        return new Verifier(iterations, salt.clone(),
            sha256(hmac(salted, "Client Key")), hmac(salted, "Server Key"));
    }

    /**
     * The client's first message.
     *
     * @param nonce printable, without commas.
     * @return {@code n=name,r=nonce}.
     */
    public static String clientFirst(final String name, final String nonce)
    {
        return "n=" + name + ",r=" + nonce;
    }

    /**
     * The server's challenge.
     *
     * @param clientNonce of the client's first message.
     * @param serverNonce printable, without commas.
     * @return {@code r=nonces,s=salt,i=iterations}.
     */
    public static String serverFirst(
        final String clientNonce, final String serverNonce, final byte[] salt, final int iterations)
    {
        return "r=" + clientNonce + serverNonce + ",s=" + Base64.getEncoder().encodeToString(salt) + ",i=" + iterations;
    }

    /**
     * The client's answer to a challenge.
     *
     * @return {@code c=biws,r=nonces,p=proof}.
     * @throws IllegalArgumentException where the challenge is malformed, or not an answer to the first message.
     */
    public static String clientFinal(final char[] password, final String clientFirst, final String serverFirst)
    {
        return clientFinal(clientKey(password, clientFirst, serverFirst), clientFirst, serverFirst);
    }

    /** The client's answer to a challenge, from its {@link #clientKey}. */
    public static String clientFinal(final byte[] clientKey, final String clientFirst, final String serverFirst)
    {
        return withoutProof(serverFirst) + ",p=" +
            Base64.getEncoder().encodeToString(proof(clientKey, authMessage(clientFirst, serverFirst)));
    }

    /**
     * The ClientKey of RFC 5802. A verifier has only its hash.
     *
     * @throws IllegalArgumentException where the challenge is malformed, or not an answer to the first message.
     */
    public static byte[] clientKey(final char[] password, final String clientFirst, final String serverFirst)
    {
        final String nonce = attribute(serverFirst, 'r');
        final String clientNonce = attribute(clientFirst, 'r');
        if (!nonce.startsWith(clientNonce) || nonce.length() == clientNonce.length())
        {
            throw new IllegalArgumentException("the challenge does not carry this client's nonce");
        }
        final int iterations = Integer.parseInt(attribute(serverFirst, 'i'));
        if (iterations < ITERATIONS || iterations > 10_000_000)
        {
            throw new IllegalArgumentException("the challenge asks for " + iterations + " iterations");
        }
        final byte[] salted = Crypto.pbkdf2(
            password, Base64.getDecoder().decode(attribute(serverFirst, 's')), iterations);
        return hmac(salted, "Client Key");
    }

    /** The AuthMessage of RFC 5802: all that a proof covers. */
    public static String authMessage(final String clientFirst, final String serverFirst)
    {
        return clientFirst + "," + serverFirst + "," + withoutProof(serverFirst);
    }

    private static String withoutProof(final String serverFirst)
    {
        return "c=biws,r=" + attribute(serverFirst, 'r');
    }

    /** The ClientProof of RFC 5802. */
    public static byte[] proof(final byte[] clientKey, final String authMessage)
    {
        return xor(clientKey, hmac(sha256(clientKey), authMessage));
    }

    /** The ClientKey that a proof holds; null where the proof is wrong. */
    public static byte[] provedKey(final byte[] storedKey, final String authMessage, final byte[] proof)
    {
        final byte[] clientKey = xor(proof, hmac(storedKey, authMessage));
        return proof.length == storedKey.length && MessageDigest.isEqual(storedKey, sha256(clientKey)) ?
            clientKey : null;
    }

    /** A key that both sides have after a proof. Neither a verifier nor the messages give it. */
    public static byte[] sessionKey(final byte[] clientKey, final String authMessage)
    {
        return hmac(clientKey, "Session Key," + authMessage);
    }

    /**
     * Checks the client's answer.
     *
     * @return true where the client knows the password.
     */
    public static boolean verify(
        final byte[] storedKey, final String clientFirst, final String serverFirst, final String clientFinal)
    {
        return null != provedKey(storedKey, clientFirst, serverFirst, clientFinal);
    }

    /** The ClientKey that the client's answer holds; null where the answer is wrong or malformed. */
    public static byte[] provedKey(
        final byte[] storedKey, final String clientFirst, final String serverFirst, final String clientFinal)
    {
        try
        {
            return !clientFinal.startsWith(withoutProof(serverFirst) + ",p=") ? null : provedKey(storedKey,
                authMessage(clientFirst, serverFirst), Base64.getDecoder().decode(attribute(clientFinal, 'p')));
        }
        catch (final IllegalArgumentException e)
        {
            return null;
        }
    }

    /**
     * One attribute of a message.
     *
     * @param message of {@code x=value} parts with commas between them.
     * @throws IllegalArgumentException where it is not there.
     */
    public static String attribute(final String message, final char name)
    {
        return Stream.of(message.split(",")).filter(part -> part.startsWith(name + "=")).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("no attribute " + name + " in the logon message"))
            .substring(2);
    }

    /** HMAC-SHA-256 of a text in UTF-8. */
    public static byte[] hmac(final byte[] key, final String text)
    {
        return Crypto.hmac(key).doFinal(text.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] sha256(final byte[] bytes)
    {
        return Crypto.sha256().digest(bytes);
    }

    private static byte[] xor(final byte[] a, final byte[] b)
    {
        final byte[] result = a.clone();
        for (int i = 0; i < result.length; i++)
        {
            result[i] ^= b[i % b.length];
        }
        return result;
    }
}

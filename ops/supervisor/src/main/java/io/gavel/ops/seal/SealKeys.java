package io.gavel.ops.seal;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Secrets;
import io.gavel.tls.CertifiedKey;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;

/** The two halves of an RSA key, each in a PEM file. */
public final class SealKeys
{
    private static final String RSA = "RSA";
    private static final int BITS = 3_072;
    private static final int FILE_BYTES_MAX = 16 * 1024;

    private SealKeys()
    {
    }

    /** Writes the private half of a new key, for its owner alone, and gives the public half's text. */
    public static String create(final Path privateFile) throws IOException
    {
        try
        {
            final KeyPairGenerator generator = KeyPairGenerator.getInstance(RSA);
            generator.initialize(BITS);
            final KeyPair pair = generator.generateKeyPair();
            Secrets.write(privateFile, CertifiedKey.pem("PRIVATE KEY", pair.getPrivate().getEncoded()));
            return CertifiedKey.pem("PUBLIC KEY", pair.getPublic().getEncoded());
        }
        catch (final NoSuchAlgorithmException e)
        {
            throw new IllegalStateException("every JDK has RSA", e);
        }
    }

    public static PublicKey readPublic(final Path file) throws IOException
    {
        try
        {
            return KeyFactory.getInstance(RSA).generatePublic(new X509EncodedKeySpec(bytesOf(file)));
        }
        catch (final GeneralSecurityException | IllegalArgumentException e)
        {
            throw new CommandFailure(file + ": expected the public key that ./gavel init --backup has written", e);
        }
    }

    public static PrivateKey readPrivate(final Path file) throws IOException
    {
        try
        {
            return KeyFactory.getInstance(RSA).generatePrivate(new PKCS8EncodedKeySpec(bytesOf(file)));
        }
        catch (final GeneralSecurityException | IllegalArgumentException e)
        {
            throw new CommandFailure(file + ": expected the private key that ./gavel init --backup has written", e);
        }
    }

    private static byte[] bytesOf(final Path file) throws IOException
    {
        try (InputStream in = Files.newInputStream(file))
        {
            final String text = new String(in.readNBytes(FILE_BYTES_MAX), StandardCharsets.US_ASCII);
            return Base64.getMimeDecoder().decode(text.replaceAll("-----[A-Z ]+-----", ""));
        }
    }
}

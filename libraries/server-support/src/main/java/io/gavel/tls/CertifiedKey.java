package io.gavel.tls;

import io.gavel.format.SyncedFiles;
import io.gavel.text.TextFile;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A private key and its certificate, and the files that keep them.
 *
 * @param chain the certificate first, and then those that vouch for it.
 */
public record CertifiedKey(PrivateKey key, List<X509Certificate> chain)
{
    // It guards nothing: who can read the file is who may.
    static final String STORE_PASSWORD = "gateway";
    static final String STORE_ALIAS = "gateway";

    private static final byte DER_INTEGER = 0x02;
    private static final byte DER_OCTETS = 0x04;
    private static final byte DER_SEQUENCE = 0x30;

    /** Reads PEM files. Fails where one is cut off, or the key is not the certificate's. */
    public static CertifiedKey read(final Path chainFile, final Path keyFile) throws IOException
    {
        final List<X509Certificate> chain = certificates(chainFile);
        final String algorithm = chain.get(0).getPublicKey().getAlgorithm();
        try
        {
            final PrivateKey key = KeyFactory.getInstance(algorithm)
                .generatePrivate(new PKCS8EncodedKeySpec(pkcs8(keyFile, chain.get(0))));
            final Signature signature = Signature.getInstance(switch (algorithm)
            {
                case "EC" -> "SHA256withECDSA";
                case "RSA", "DSA" -> "SHA256with" + algorithm;
                default -> algorithm;
            });
            signature.initSign(key);
            signature.update((byte)0);
            final byte[] proof = signature.sign();
            signature.initVerify(chain.get(0).getPublicKey());
            signature.update((byte)0);
            if (!signature.verify(proof))
            {
                throw new IOException(keyFile + " is not the key of " + chainFile);
            }
            return new CertifiedKey(key, chain);
        }
        catch (final GeneralSecurityException e)
        {
            throw new IOException(keyFile + " is not the " + algorithm + " key of " + chainFile, e);
        }
    }

    /**
     * The JDK reads only PKCS #8. That is a key of PKCS #1 or SEC 1 behind the name of its algorithm, which the
     * certificate has too. Bouncy Castle could convert it, but a gateway runs without that library.
     */
    private static byte[] pkcs8(final Path keyFile, final X509Certificate certificate) throws IOException
    {
        final String text = TextFile.read(keyFile);
        if (text.contains("BEGIN ENCRYPTED") || text.contains("4,ENCRYPTED"))
        {
            throw new IOException(keyFile + " has a password, which openssl pkey removes");
        }
        final byte[] key = blocks(keyFile, "PRIVATE KEY").get(0);
        // All three begin with a version of three bytes. Only in PKCS #8 does a sequence follow.
        if (key.length < 2 || key.length <= contentAt(key) + 3 || DER_SEQUENCE == key[contentAt(key) + 3])
        {
            return key;
        }
        final byte[] publicKey = certificate.getPublicKey().getEncoded();
        final int at = contentAt(publicKey);
        final byte[] algorithm = Arrays.copyOfRange(publicKey, at, at + 2 + Byte.toUnsignedInt(publicKey[at + 1]));
        return der(DER_SEQUENCE, der(DER_INTEGER, new byte[1]), algorithm, der(DER_OCTETS, key));
    }

    /** Behind the tag and the length. From 128 on, a length begins with the number of its bytes. */
    private static int contentAt(final byte[] der)
    {
        return 2 + (der[1] < 0 ? der[1] & 0x7F : 0);
    }

    private static byte[] der(final byte tag, final byte[]... parts)
    {
        final int length = Stream.of(parts).mapToInt(part -> part.length).sum();
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length >= 0x80)
        {
            out.writeBytes(length > 0xFF ? new byte[]{ (byte)0x82, (byte)(length >> 8) } : new byte[]{ (byte)0x81 });
        }
        out.write(length);
        Stream.of(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }

    /** Reads the file that {@link Certificates#selfSigned} makes. */
    public static CertifiedKey readStore(final Path file) throws IOException
    {
        final byte[] bytes = Files.readAllBytes(file);
        try
        {
            final KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(new ByteArrayInputStream(bytes), STORE_PASSWORD.toCharArray());
            if (!(store.getKey(STORE_ALIAS, STORE_PASSWORD.toCharArray()) instanceof final PrivateKey key))
            {
                throw new GeneralSecurityException("no key is named " + STORE_ALIAS);
            }
            return new CertifiedKey(
                key, Stream.of(store.getCertificateChain(STORE_ALIAS)).map(X509Certificate.class::cast).toList());
        }
        catch (final IOException | GeneralSecurityException e)
        {
            throw new IOException(file + " is damaged, or was not written by Gavel", e);
        }
    }

    /** Reads all certificates of a PEM file, of which there must be one. */
    public static List<X509Certificate> certificates(final Path file) throws IOException
    {
        final List<X509Certificate> all = new ArrayList<>();
        try
        {
            for (final byte[] block : blocks(file, "CERTIFICATE"))
            {
                all.add(certificate(block));
            }
        }
        catch (final CertificateException e)
        {
            throw new IOException(file + " has a damaged certificate", e);
        }
        return List.copyOf(all);
    }

    static X509Certificate certificate(final byte[] der) throws CertificateException
    {
        return (X509Certificate)CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(der));
    }

    private static List<byte[]> blocks(final Path file, final String label) throws IOException
    {
        final Matcher block =
            Pattern.compile("-BEGIN [^-\\n]*" + label + "-+([\\w+/=\\s\\h]*+)(-+END )?").matcher(TextFile.read(file));
        final List<byte[]> blocks = new ArrayList<>();
        while (block.find())
        {
            if (block.group(2) == null)
            {
                throw new IOException(file + " ends in the middle of a " + label);
            }
            try
            {
                blocks.add(Base64.getMimeDecoder().decode(block.group(1)));
            }
            catch (final IllegalArgumentException e)
            {
                throw new IOException(file + " has a damaged " + label, e);
            }
        }
        if (blocks.isEmpty())
        {
            throw new IOException(file + " has no " + label);
        }
        return blocks;
    }

    /** Certificates as a PEM file has them. */
    public static String pem(final List<X509Certificate> certificates)
    {
        final StringBuilder text = new StringBuilder();
        try
        {
            for (final X509Certificate certificate : certificates)
            {
                text.append(pem("CERTIFICATE", certificate.getEncoded()));
            }
        }
        catch (final CertificateException e)
        {
            throw new IllegalStateException("a certificate that was decoded cannot be encoded", e);
        }
        return text.toString();
    }

    /** One block of a PEM file. */
    public static String pem(final String label, final byte[] der)
    {
        return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder(64, new byte[]{ '\n' }).encodeToString(der) +
            "\n-----END " + label + "-----\n";
    }

    public X509Certificate certificate()
    {
        return chain.get(0);
    }

    /** Replaces a PEM file of certificates in one step. */
    public static void write(final Path file, final List<X509Certificate> certificates) throws IOException
    {
        SyncedFiles.replace(file, pem(certificates).getBytes(StandardCharsets.US_ASCII));
    }

    /** Replaces the key's file in one step. Only its owner can read it. */
    public void writeKey(final Path file) throws IOException
    {
        SyncedFiles.replaceSecret(file, pem("PRIVATE KEY", key.getEncoded()).getBytes(StandardCharsets.US_ASCII));
    }

    /** Replaces the file that {@link #readStore} reads, in the same way. */
    public void writeStore(final Path file) throws IOException
    {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try
        {
            store().store(bytes, STORE_PASSWORD.toCharArray());
        }
        catch (final GeneralSecurityException e)
        {
            throw new IOException("cannot write " + file + ": " + e.getMessage(), e);
        }
        SyncedFiles.replaceSecret(file, bytes.toByteArray());
    }

    KeyStore store() throws IOException, GeneralSecurityException
    {
        final KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(STORE_ALIAS, key, STORE_PASSWORD.toCharArray(), chain.toArray(X509Certificate[]::new));
        return store;
    }

    /** Leaves the key out. */
    @Override
    public String toString()
    {
        return certificate().getSubjectX500Principal().toString();
    }
}

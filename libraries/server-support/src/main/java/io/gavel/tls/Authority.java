package io.gavel.tls;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/**
 * A venue's own certificate authority. Clients trust its certificate, so a server's can be renewed without them.
 * No certificate that it issues ends later than its own.
 */
public final class Authority
{
    public static final String CERTIFICATE_FILE_NAME = "authority.pem";
    public static final String KEY_FILE_NAME = "authority.key";

    /** A server's certificate, followed by the authority's. */
    public static final String SERVER_CERTIFICATE_FILE_NAME = "tls.pem";
    public static final String SERVER_KEY_FILE_NAME = "tls.key";

    /** Of a server's certificate. Apple's systems refuse one that is valid for more than 825 days in all. */
    public static final int SERVER_DAYS = 824;
    public static final int AUTHORITY_DAYS = 20 * 365;

    private static final String NAME_PREFIX = "CN=Venue authority ";
    private static final SecureRandom RANDOM = new SecureRandom();

    private final CertifiedKey own;

    private Authority(final CertifiedKey own)
    {
        this.own = own;
    }

    /** Makes an authority, and its directory. Fails where the directory has one. */
    public static Authority create(final Path dir) throws IOException
    {
        return create(dir, Duration.ofDays(AUTHORITY_DAYS));
    }

    /** The same, for an authority that ends after the given time. */
    public static Authority create(final Path dir, final Duration validity) throws IOException
    {
        if (Files.exists(dir.resolve(CERTIFICATE_FILE_NAME)))
        {
            throw new FileAlreadyExistsException(dir.toString(), null, "it has an authority already");
        }
        final KeyPair keys = newKeys();
        // A member of two venues trusts two authorities, which TLS tells apart by name.
        final X500Principal name =
            new X500Principal(NAME_PREFIX + Long.toHexString(RANDOM.nextLong()) + ",O=Gavel");
        final CertifiedKey own = new CertifiedKey(keys.getPrivate(),
            List.of(CertificateSigner.sign(name, keys, name, keys.getPublic(), null, Instant.now().plus(validity))));
        own.writeKey(Files.createDirectories(dir).resolve(KEY_FILE_NAME));
        CertifiedKey.write(dir.resolve(CERTIFICATE_FILE_NAME), own.chain());
        return new Authority(own);
    }

    /** Reads what {@link #create} wrote. */
    public static Authority open(final Path dir) throws IOException
    {
        return new Authority(CertifiedKey.read(dir.resolve(CERTIFICATE_FILE_NAME), dir.resolve(KEY_FILE_NAME)));
    }

    /** Whether a certificate names any venue's authority as its issuer. It checks no signature. */
    public static boolean isIssuerOf(final X509Certificate certificate)
    {
        return certificate.getIssuerX500Principal().getName().startsWith(NAME_PREFIX);
    }

    /** Lets it end later, and writes its certificate. What it has issued stays valid. */
    public Authority extend(final Path dir, final Duration validity) throws IOException
    {
        final CertifiedKey extended = extend(own, validity);
        CertifiedKey.write(dir.resolve(CERTIFICATE_FILE_NAME), extended.chain());
        return new Authority(extended);
    }

    public X509Certificate certificate()
    {
        return own.certificate();
    }

    /** What clients trust. */
    public String certificatePem()
    {
        return CertifiedKey.pem(own.chain());
    }

    /**
     * Writes a new key and its certificate into a server's directory, which is made where it is not there.
     *
     * @param namesAndAddresses by which clients reach the server. {@code localhost} and 127.0.0.1 are added.
     * @throws IllegalArgumentException where one is neither a host name nor an IP address. Nothing is written then.
     */
    public void issue(final Path secretsDir, final List<String> namesAndAddresses) throws IOException
    {
        final List<String> names =
            Stream.concat(namesAndAddresses.stream(), Stream.of("localhost", "127.0.0.1")).distinct().toList();
        final byte[] alternatives = CertificateSigner.names(names);
        // Clients go by the alternative names. A common name has at most 64 characters.
        final String common = names.get(0).substring(0, Math.min(64, names.get(0).length()));
        final CertifiedKey issued = certify(new X500Principal("CN=" + common + ",O=Gavel"), newKeys(), alternatives,
            Duration.ofDays(SERVER_DAYS));
        issued.writeKey(Files.createDirectories(secretsDir).resolve(SERVER_KEY_FILE_NAME));
        CertifiedKey.write(secretsDir.resolve(SERVER_CERTIFICATE_FILE_NAME), issued.chain());
    }

    /** Issues a server's certificate again, for the same names. Writes nothing. */
    public CertifiedKey renew(final CertifiedKey old, final Duration validity, final boolean hasNewKey)
        throws IOException
    {
        return certify(old.certificate().getSubjectX500Principal(), hasNewKey ? newKeys() : keys(old),
            CertificateSigner.names(old.certificate()), validity);
    }

    /** Signs a self-signed certificate again, be it a server's or an authority's. Name and key stay. */
    public static CertifiedKey extend(final CertifiedKey old, final Duration validity) throws IOException
    {
        final X509Certificate certificate = old.certificate();
        final X500Principal name = certificate.getSubjectX500Principal();
        final byte[] names = certificate.getBasicConstraints() < 0 ? CertificateSigner.names(certificate) : null;
        return new CertifiedKey(old.key(), List.of(CertificateSigner.sign(
            name, keys(old), name, certificate.getPublicKey(), names, Instant.now().plus(validity))));
    }

    private CertifiedKey certify(final X500Principal subject, final KeyPair keys, final byte[] names,
        final Duration validity) throws IOException
    {
        final Instant ownEnd = certificate().getNotAfter().toInstant();
        if (ownEnd.isBefore(Instant.now()))
        {
            throw new IOException("the authority ended at " + ownEnd + ": extend it by gavel certificate authority");
        }
        final X509Certificate issued = CertificateSigner.sign(certificate().getSubjectX500Principal(), keys(own),
            subject, keys.getPublic(), names, Collections.min(List.of(Instant.now().plus(validity), ownEnd)));
        return new CertifiedKey(keys.getPrivate(), List.of(issued, certificate()));
    }

    private static KeyPair keys(final CertifiedKey certified)
    {
        return new KeyPair(certified.certificate().getPublicKey(), certified.key());
    }

    private static KeyPair newKeys()
    {
        try
        {
            final KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        }
        catch (final GeneralSecurityException e)
        {
            throw new IllegalStateException("this JDK makes no keys on the curve P-256", e);
        }
    }
}

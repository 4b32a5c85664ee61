package io.gavel.tls;

import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/**
 * Signs certificates. It is the only class that uses Bouncy Castle, whose jars are signed. If the ahead-of-time cache
 * had such a class, every JVM that uses the cache would check those jars as it starts. So no other class may name this
 * one in a field or a signature, where reading the command line's options would load it.
 */
final class CertificateSigner
{
    // A certificate begins this much earlier, for machines whose clocks are behind.
    private static final Duration BACKDATING = Duration.ofHours(12);
    private static final int SERIAL_BITS = 127;
    private static final SecureRandom RANDOM = new SecureRandom();

    private CertificateSigner()
    {
    }

    /** Without names, the certificate is an authority's. */
    static X509Certificate sign(final X500Principal issuer, final KeyPair signer, final X500Principal subject,
        final PublicKey key, final byte[] names, final Instant end) throws IOException
    {
        try
        {
            final JcaX509ExtensionUtils ids = new JcaX509ExtensionUtils();
            final X509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                X500Name.getInstance(issuer.getEncoded()), new BigInteger(SERIAL_BITS, RANDOM),
                Date.from(Instant.now().minus(BACKDATING)), Date.from(end),
                X500Name.getInstance(subject.getEncoded()), key)
                .addExtension(Extension.subjectKeyIdentifier, false, ids.createSubjectKeyIdentifier(key))
                .addExtension(
                    Extension.authorityKeyIdentifier, false, ids.createAuthorityKeyIdentifier(signer.getPublic()));
            if (names == null)
            {
                builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            }
            else
            {
                builder.addExtension(Extension.subjectAlternativeName, false, names).addExtension(
                    Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
            }
            return CertifiedKey.certificate(
                builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(signer.getPrivate())).getEncoded());
        }
        catch (final GeneralSecurityException | OperatorCreationException e)
        {
            throw new IOException("cannot sign a certificate for " + subject + ": " + e.getMessage(), e);
        }
    }

    /** Host names and IP addresses, encoded for {@link #sign}. */
    static byte[] names(final List<String> namesAndAddresses) throws IOException
    {
        return new GeneralNames(namesAndAddresses.stream().map(CertificateSigner::name).toArray(GeneralName[]::new))
            .getEncoded();
    }

    private static GeneralName name(final String name)
    {
        final String address = name.replaceAll("^\\[(.*)]$", "$1");
        if (IPAddress.isValid(address))
        {
            return new GeneralName(GeneralName.iPAddress, address);
        }
        if (!name.matches("(\\*\\.)?\\w[\\w.-]{0,252}"))
        {
            throw new IllegalArgumentException("'" + name + "': expected a host name or an IP address");
        }
        return new GeneralName(GeneralName.dNSName, name);
    }

    /** Those of a certificate, in the same form. */
    static byte[] names(final X509Certificate certificate) throws IOException
    {
        final byte[] names = certificate.getExtensionValue(Extension.subjectAlternativeName.getId());
        if (names == null)
        {
            throw new IOException("the certificate of " + certificate.getSubjectX500Principal() + " names no host");
        }
        return JcaX509ExtensionUtils.parseExtensionValue(names).getEncoded();
    }
}

package io.gavel.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

import static java.nio.charset.StandardCharsets.UTF_8;

/** A PEM file with the certificates that a client trusts. */
public final class TrustFile
{
    private TrustFile()
    {
    }

    /** A client's side of TLS, which trusts the file's certificates and no others. */
    public static SSLContext read(final Path file) throws IOException
    {
        // The JDK takes no spaces around a line.
        final byte[] text = TextFile.read(file).replaceAll("(?m)^\\h++|(?<!\\h)\\h++$", "").getBytes(UTF_8);
        try
        {
            final KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (final Certificate certificate :
                CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(text)))
            {
                store.setCertificateEntry("trusted-" + store.size(), certificate);
            }
            if (0 == store.size())
            {
                throw new TextException(file.toString(), 0, "it is empty");
            }
            final TrustManagerFactory trust =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            final SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        }
        catch (final GeneralSecurityException e)
        {
            throw new TextException(file.toString(), 0, e.getMessage());
        }
    }
}

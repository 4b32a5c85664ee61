package io.gavel.tls;

import io.gavel.settings.GatewayConfigurationException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ServedCertificateTest
{
    @TempDir
    Path dir;

    private Authority authority;
    private Path pem;
    private Path key;
    private CertifiedKey first;

    @BeforeEach
    void issue() throws IOException
    {
        authority = Authority.create(dir);
        authority.issue(dir, List.of());
        pem = dir.resolve("tls.pem");
        key = dir.resolve("tls.key");
        first = CertifiedKey.read(pem, key);
    }

    @Test
    void shouldFollowALinkThatIsSwappedAsKubernetesDoes() throws Exception
    {
        final Path data = Files.createSymbolicLink(dir.resolve("..data"), dir);
        final SSLContext served = serve(data);
        assertEquals(first.certificate(), seen(served));

        final Path next = dir.resolve("next");
        authority.issue(next, List.of());
        Files.move(Files.createSymbolicLink(dir.resolve("..data_tmp"), next), data, StandardCopyOption.ATOMIC_MOVE);

        await().atMost(Duration.ofSeconds(60))
            .until(() -> seen(served), CertifiedKey.certificates(next.resolve("tls.pem")).get(0)::equals);
    }

    @Test
    void shouldKeepTheLastCertificateUntilTheFilesCanBeUsed() throws Exception
    {
        final ServedCertificate served = serve(dir);
        final CertifiedKey next = authority.renew(first, Duration.ofDays(100), true);
        final String whole = CertifiedKey.pem(authority.renew(first, Duration.ofDays(100), false).chain());

        for (final String wrong : List.of("", "words", whole.substring(0, 200), whole.substring(0, whole.length() - 99),
            CertifiedKey.pem(next.chain()),
            CertifiedKey.pem(authority.renew(first, Duration.ofHours(-1), false).chain())))
        {
            Files.writeString(pem, wrong);
            served.check();
            assertEquals(first.certificate(), seen(served), wrong);
            assertEquals(Optional.of("the new certificate files cannot be used"), ServedCertificate.warning(served));
        }

        CertifiedKey.write(pem, next.chain());
        next.writeKey(key);
        served.check();
        assertEquals(next.certificate(), seen(served));
        assertEquals(Optional.empty(), ServedCertificate.warning(served));
    }

    @Test
    void shouldWarnOfItsEndAndOfItsAuthoritys() throws Exception
    {
        CertifiedKey.write(pem, authority.renew(first, Duration.ofDays(29), false).chain());
        assertWarning("the certificate ends at ");
        CertifiedKey.write(pem, authority.renew(first, Duration.ofHours(-1), false).chain());
        assertWarning("the certificate ended at ");
        Authority.create(dir.resolve("short"), Duration.ofDays(179)).issue(dir, List.of());
        assertWarning("the certificate's authority ends at ");
    }

    @Test
    void shouldNotStartWithAnotherCertificatesKey() throws IOException
    {
        authority.renew(first, Duration.ofDays(1), true).writeKey(key);

        final String message = assertThrows(GatewayConfigurationException.class, () -> serve(dir)).getMessage();
        assertTrue(message.contains(key + " is not the key of " + pem), message);
    }

    private void assertWarning(final String beginning)
    {
        final String warning = ServedCertificate.warning(serve(dir)).orElse("none");
        assertTrue(warning.startsWith(beginning), warning);
    }

    private static ServedCertificate serve(final Path from)
    {
        return (ServedCertificate)Certificates.forJdk(
            Certificates.ofFiles(from.resolve("tls.pem"), from.resolve("tls.key")));
    }

    private Certificate seen(final SSLContext served) throws Exception
    {
        final KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("venue", authority.certificate());
        final TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        final SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        final InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket server = served.getServerSocketFactory().createServerSocket(0, 1, loopback);
            Socket client = tls.getSocketFactory().createSocket(loopback, server.getLocalPort());
            Socket accepted = server.accept())
        {
            final FutureTask<?> handshake = new FutureTask<>(((SSLSocket)accepted)::getSession);
            new Thread(handshake).start();
            final Certificate certificate = ((SSLSocket)client).getSession().getPeerCertificates()[0];
            handshake.get();
            return certificate;
        }
    }
}

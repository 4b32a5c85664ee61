package io.gavel.ops.venue;

import io.gavel.client.transport.Gateways;
import io.gavel.ops.Run;
import io.gavel.tls.Authority;
import io.gavel.tls.Certificates;
import io.gavel.tls.CertifiedKey;
import io.gavel.trading.http.WebServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CertificateCommandTest
{
    @TempDir
    Path dir;

    @Test
    void shouldRenewEachHostForItsNamesWithoutItsKey() throws IOException
    {
        hosts(Authority.create(dir.resolve("authority")));
        final X509Certificate old = read("a").certificate();
        Files.delete(dir.resolve("b/secrets/tls.key"));

        final Run run = run(0, "renew", dir, "--days=10", "--json");

        assertEquals(2, run.json().path("files").size());
        assertEquals(old.getPublicKey(), read("a").certificate().getPublicKey());
        assertHas(run(0, "show", dir).out().replaceAll(" +", " "), " 9 b,localhost,127.0.0.1");

        run(0, "renew", dir, "--new-keys");
        assertNotEquals(old.getPublicKey(), read("a").certificate().getPublicKey());
    }

    @Test
    void shouldChangeNothingWhereItRefuses() throws IOException
    {
        hosts(Authority.create(dir.resolve("authority")));
        final List<X509Certificate> old = read("a").chain();

        assertHas(run(2, "renew", dir.resolve("a")).err(), "renew in the folder that has authority/");
        assertHas(run(2, "authority", dir.resolve("a")).err(), "has an authority elsewhere");
        assertHas(run(2, "authority", dir, "--days=5").err(), "lasts longer already");
        assertHas(run(2, "renew", dir, "--days=0").err(), "--days");
        assertHas(run(2, "show", dir.resolve("none")).err(), "is not a folder");
        Files.writeString(dir.resolve("b/secrets/tls.pem"), "");
        assertHas(run(1, "renew", dir).err(), "tls.pem has no CERTIFICATE");

        assertEquals(old, read("a").chain());
    }

    @Test
    void shouldExtendAnAuthorityThatEndsAndReplaceOneThatIsLost() throws Exception
    {
        final Authority old = Authority.create(dir.resolve("authority"), Duration.ofDays(20));
        hosts(old);
        assertHas(run(0, "renew", dir).err(), "warning: the authority ends at ");

        run(0, "authority", dir);
        assertEquals("", run(0, "renew", dir).err());

        read("a").certificate().verify(old.certificate().getPublicKey());
        assertTrue(read("a").certificate().getNotAfter().after(old.certificate().getNotAfter()));
        assertEquals(read("a").chain().subList(1, 2), CertifiedKey.certificates(dir.resolve("b/certificates.pem")));

        Files.move(dir.resolve("authority"), dir.resolve("gone"));
        run(0, "authority", dir, "--lost");
        run(0, "renew", dir);
        read("a").certificate().verify(Authority.open(dir.resolve("authority")).certificate().getPublicKey());
    }

    @Test
    @Tag("slow")
    void shouldRenewASelfSignedCertificateAndMoveToAnAuthorityWhileItIsServed() throws Exception
    {
        final Path secrets = Files.createDirectory(dir.resolve("secrets"));
        final WebServer.Settings settings = new WebServer.Settings();
        settings.tls = Certificates.forJdk(Certificates.selfSigned(secrets, "127.0.0.1"));
        final Path trust = Files.copy(secrets.resolve("self-signed.pem"), dir.resolve("certificates.pem"));
        try (WebServer server = new WebServer(settings, id -> null, requests -> List.of()))
        {
            assertHas(run(2, "renew", dir).err(), "would lock out");
            assertHas(run(0, "renew", dir, "--self-signed").err(), "clients need the new");
            final X509Certificate selfSigned = CertifiedKey.certificates(trust).get(0);
            awaitServed(server, trust, selfSigned);

            run(0, "authority", dir);
            awaitServed(server, trust, selfSigned);
            run(0, "renew", dir);
            final X509Certificate issued = CertifiedKey.readStore(secrets.resolve("self-signed.p12")).certificate();
            awaitServed(server, trust, issued);

            // A client that has only the authority's old certificate goes on after it is extended.
            final Path before = Files.copy(dir.resolve("authority/authority.pem"), dir.resolve("before.pem"));
            run(0, "authority", dir, "--days=9000");
            awaitServed(server, dir.resolve("authority/authority.pem"), issued);
            run(0, "renew", dir);
            awaitServed(server, before, CertifiedKey.readStore(secrets.resolve("self-signed.p12")).certificate());
        }
    }

    private static void awaitServed(final WebServer server, final Path trust, final Certificate expected)
    {
        final int port = URI.create(server.url()).getPort();
        await().atMost(Duration.ofSeconds(60)).ignoreExceptionsInstanceOf(IOException.class).until(() ->
        {
            // A new client each time, as a session that is resumed shows the certificate with which it began.
            try (Socket socket = Gateways.trusting(trust).getSocketFactory().createSocket("127.0.0.1", port))
            {
                return ((SSLSocket)socket).getSession().getPeerCertificates()[0];
            }
        }, expected::equals);
    }

    private void hosts(final Authority authority) throws IOException
    {
        for (final String host : List.of("a", "b"))
        {
            authority.issue(dir.resolve(host).resolve("secrets"), List.of(host));
            Files.createFile(dir.resolve(host).resolve("processes.yaml"));
            Files.writeString(dir.resolve(host).resolve("certificates.pem"), authority.certificatePem());
        }
    }

    private CertifiedKey read(final String host) throws IOException
    {
        return CertifiedKey.read(dir.resolve(host + "/secrets/tls.pem"), dir.resolve(host + "/secrets/tls.key"));
    }

    private static Run run(final int status, final Object... words)
    {
        final Run run = Run.of(
            Stream.concat(Stream.of("certificate"), Stream.of(words).map(Object::toString)).toArray(String[]::new));
        assertEquals(status, run.status(), run.err());
        return run;
    }

    private static void assertHas(final String text, final String part)
    {
        assertTrue(text.contains(part), text);
    }
}

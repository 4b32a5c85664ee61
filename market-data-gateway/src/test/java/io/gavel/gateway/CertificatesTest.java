package io.gavel.gateway;

import io.gavel.gateway.feed.FeedCounters;
import io.gavel.gateway.http.HttpServer;
import io.gavel.gateway.republish.Republisher;
import io.gavel.settings.GatewayConfigurationException;
import io.gavel.tls.Certificates;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A gateway with a certificate: its own, or the operator's. */
@Timeout(300)
@Tag("slow")
class CertificatesTest
{
    private static final char[] PASSWORD = "gateway".toCharArray();

    @TempDir
    Path directory;

    private GatewayContext selfSigned;
    private KeyStore store;
    private HttpClient client;

    @BeforeEach
    void makeOne() throws IOException, GeneralSecurityException
    {
        selfSigned = context().set(GatewayContext.TLS_SELF_SIGNED, "true").conclude();
        store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(directory.resolve(Certificates.SELF_SIGNED_FILE_NAME)))
        {
            store.load(in, PASSWORD);
        }
        final KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("gateway", store.getCertificate("gateway"));
        final TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        final SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(tls).build();
    }

    private GatewayContext context()
    {
        return new GatewayContext().set(GatewayContext.MEMBERS, "127.0.0.1:9000")
            .set(GatewayContext.DATA_DIR, directory.toString());
    }

    private static HttpServer serve(final GatewayContext context) throws IOException
    {
        return new HttpServer(context.http(), new Republisher(), new FeedCounters());
    }

    private int status(final String scheme, final HttpServer server) throws IOException, InterruptedException
    {
        return client.send(HttpRequest.newBuilder(URI.create(scheme + "://127.0.0.1:" + server.port() + "/")).build(),
            HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    @Test
    void shouldServeWithItsOwnCertificateAndWithoutOneOnOnePort() throws Exception
    {
        try (HttpServer server = serve(selfSigned))
        {
            assertEquals(200, status("https", server));
            assertEquals(200, status("http", server));
            client.newWebSocketBuilder().buildAsync(URI.create("wss://127.0.0.1:" + server.port() + "/v1/stream"),
                new WebSocket.Listener()
                {
                }).join().abort();
        }
        final String serverAuth = "1.3.6.1.5.5.7.3.1";
        assertEquals(List.of(serverAuth), ((X509Certificate)store.getCertificate("gateway")).getExtendedKeyUsage());
        final byte[] made = Files.readAllBytes(directory.resolve(Certificates.SELF_SIGNED_FILE_NAME));
        context().set(GatewayContext.TLS_SELF_SIGNED, "true").conclude();
        assertEquals(Base64.getEncoder().encodeToString(made), Base64.getEncoder().encodeToString(
            Files.readAllBytes(directory.resolve(Certificates.SELF_SIGNED_FILE_NAME))));
    }

    @Test
    void shouldServeWithTheOperatorsCertificateOnly() throws Exception
    {
        final Path certificate = pem("CERTIFICATE", store.getCertificate("gateway").getEncoded());
        final Path key = pem("PRIVATE KEY", store.getKey("gateway", PASSWORD).getEncoded());
        try (HttpServer server = serve(context().set(GatewayContext.TLS_CERTIFICATE, certificate.toString())
            .set(GatewayContext.TLS_KEY, key.toString()).conclude()))
        {
            assertEquals(200, status("https", server));
            assertThrows(IOException.class, () -> status("http", server));
        }
        final GatewayContext swapped = context().set(GatewayContext.TLS_CERTIFICATE, key.toString())
            .set(GatewayContext.TLS_KEY, certificate.toString());
        final String message = assertThrows(GatewayConfigurationException.class, swapped::conclude).getMessage();
        assertTrue(message.contains("expected PEM files"), message);
    }

    private Path pem(final String what, final byte[] der) throws IOException
    {
        // As Notepad saves what was pasted from a mail.
        return Files.writeString(directory.resolve(what + ".pem"), "\uFEFF  -----BEGIN " + what + "----- \r\n\r\n" +
            Base64.getMimeEncoder(64, new byte[]{'\r', '\n'}).encodeToString(der) + "\r\n-----END " + what + "-----");
    }
}

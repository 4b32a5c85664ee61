package io.gavel.broker.web;

import io.gavel.broker.BrokerSettings;
import io.gavel.sandbox.Sandbox;
import io.gavel.sandbox.Trader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;

import static io.gavel.broker.web.ServedBroker.OPEN_API;
import static io.gavel.broker.web.ServedBroker.STAFF_SECRET;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(60)
class SettingsFileTest
{
    private static final String SETTINGS = """
        port=0
        staff.secret.file=secret
        venues=HOME
        HOME.members=127.0.0.1:1
        HOME.participant=broker
        HOME.password.file=secret
        HOME.account=7
        HOME.market.data=http://127.0.0.1:1/
        """;

    @TempDir
    private Path directory;

    @BeforeEach
    void writeSecrets() throws IOException
    {
        Files.writeString(directory.resolve("secret"), STAFF_SECRET + "\r\n");
        Files.writeString(directory.resolve("short"), "short\n");
        Files.writeString(directory.resolve("same"), "database=./broker.db");
    }

    private ServerSettings read(final String text) throws IOException
    {
        return SettingsFile.read(Files.writeString(directory.resolve("broker.properties"), text));
    }

    @Test
    void shouldReadAFileOfWindowsAndServeLoopbackByDefault() throws IOException
    {
        final ServerSettings settings = read("\uFEFF" + SETTINGS.replace("\n", " \r\n"));

        assertEquals("127.0.0.1", settings.host);
        assertEquals("jdbc:sqlite:" + directory.resolve("broker.db"), settings.database);
        assertEquals(STAFF_SECRET, settings.staffSecret);
        assertEquals(7, settings.venues.get(0).accountId());
        assertEquals(Map.of("HOME", URI.create("http://127.0.0.1:1")), settings.marketData);
    }

    @Test
    void shouldSendPartiesOnlyWithAShortCode() throws IOException
    {
        assertEquals(Map.of(), read(SETTINGS).parties);
        assertEquals("{HOME=capacity=AGENCY decision_maker=NONE executor=algorithm:7 algorithmic=true}",
            read(SETTINGS + "HOME.short.code=7").parties.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        prot=1                          | prot: unknown key
        EAST.account=1                  | EAST.account: unknown key
        port=65536                      | port: expected a whole number from 0 to 65535
        venues="HOME"                   | venues: write the value without quotes
        HOME.members=host               | HOME.members: expected HOST:PORT
        HOME.account=                   | HOME.account: a value is missing
        HOME.short.code=1000            | HOME.short.code: expected a whole number from 4 to 999
        HOME.api.key=key                | HOME.gateway: a value is missing
        HOME.market.data=localhost:8080 | HOME.market.data: expected http
        HOME.market.data=http://a:65536 | HOME.market.data: expected http
        host=0.0.0.0                    | host: 0.0.0.0 would let passwords cross the network
        proxies=[::g]                   | proxies: expected addresses
        connections.per.address=0       | connections.per.address: expected a whole number from 1
        HOME.password.file=none         | HOME.password.file: can't read
        staff.secret.file=short         | staff.secret.file: expected a file with 32
        factor.required=yes             | factor.required: expected true or false
        factor.required=true            | factor.key.file: a value is missing
        factor.key.file=short           | factor.key.file: expected a key of 32
        notifier=none                   | notifier: can't read
        notifier=short                  | notifier:
        notifier=same                   | notifier: its database is the broker's
        tls.password.file=secret        | tls.keystore: a value is missing
        """)
    void shouldNameTheKeyThatIsWrong(final String line, final String message)
    {
        final String refusal = assertThrows(IllegalArgumentException.class, () -> read(SETTINGS + line)).getMessage();

        assertTrue(refusal.contains("broker.properties: " + message), refusal);
    }

    @Test
    void shouldTakeOnlyAnOriginAtWhichPasskeysWork() throws IOException
    {
        final String factors = SETTINGS + "factor.key.file=secret\r\nfactor.required=TRUE \r\nfactor.origin=";

        assertTrue(read(factors + "https://Broker.example.com/ ").isFactorRequired);
        for (final String origin : List.of("https://127.0.0.1", "http://broker.example.com"))
        {
            assertTrue(assertThrows(IllegalArgumentException.class, () -> read(factors + origin)).getMessage()
                .contains("factor.origin: passkeys need https://NAME"));
        }
    }

    @Test
    void shouldTouchNothingWhereThePortIsTaken() throws IOException
    {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1")))
        {
            final ServerSettings settings = read(SETTINGS + "port=" + taken.getLocalPort());

            assertThrows(IOException.class, () -> BrokerServer.start(settings));
            assertFalse(Files.exists(directory.resolve("broker.db")));
        }
    }

    @Test
    @Tag("slow")
    void shouldServeOverTlsWithAKeyStore() throws Exception
    {
        final Path keyStore = directory.resolve("broker.p12");
        assertEquals(0, new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
            "-J-XX:TieredStopAtLevel=1", "-genkeypair", "-keyalg", "EC", "-dname", "CN=broker", "-ext",
            "san=ip:127.0.0.1", "-keystore", keyStore.toString(), "-storepass", STAFF_SECRET).start().waitFor());
        final TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(KeyStore.getInstance(keyStore.toFile(), STAFF_SECRET.toCharArray()));
        final SSLContext client = SSLContext.getInstance("TLS");
        client.init(null, trust.getTrustManagers(), null);
        final String tls = SETTINGS + "tls.keystore=broker.p12\ntls.password.file=";
        assertThrows(IllegalArgumentException.class, () -> read(tls + "short"));
        final ServerSettings settings = read(tls + "secret");

        try (Sandbox sandbox = Sandbox.start())
        {
            final Trader omnibus = sandbox.trader("broker");
            settings.venues = List.of(new BrokerSettings.Venue("HOME", omnibus::context, omnibus.accountId(), null));
            settings.marketData = Map.of();
            try (BrokerServer server = BrokerServer.start(settings))
            {
                assertTrue(server.url().startsWith("https://"));
                assertEquals(OPEN_API, ServedBroker.json(HttpClient.newBuilder().sslContext(client).build().send(
                    HttpRequest.newBuilder(URI.create(server.url() + "/v1/openapi.json")).build(),
                    BodyHandlers.ofString()).body()));
            }
        }
    }
}

package io.gavel.ops.deploy;

import io.gavel.gateway.GatewayContext;
import io.gavel.gateway.projection.PostgresServer;
import io.gavel.ops.JvmVenue;
import io.gavel.ops.venue.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A pod that fails its probe leaves all its Services, so a database that all pods share must not decide it. */
@Tag("slow")
class ProbesTest
{
    private static final String PASSWORD_FILE = "org.postgresql.pgpassfile";
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    private final HttpClient client = HttpClient.newHttpClient();
    private final int port = FreePorts.blocks(1);
    private final int trading = port + 3;
    private final int marketData = port + 4;

    @AfterEach
    void forgetThePassword()
    {
        System.clearProperty(PASSWORD_FILE);
    }

    @Test
    void shouldKeepBothGatewaysInServiceWhileTheirDatabaseIsAway(@TempDir final Path dir) throws Exception
    {
        try (PostgresServer database = new PostgresServer(); JvmVenue venue = new JvmVenue(1))
        {
            System.setProperty(PASSWORD_FILE, database.passwordFile().toString());
            final String url = database.urlWithoutPassword();
            final Path notifier = Files.writeString(dir.resolve("notifier.properties"), "database=" + url);
            database.kill();
            venue.startGateway(Map.of(GatewayContext.METRICS_PORT, Integer.toString(marketData),
                GatewayContext.NOTIFIER, notifier.toString(),
                "gavel.gateway.history.url", url, "gavel.gateway.alerts.url", url));
            venue.launchClientGateway(port, port + 1, port + 2, trading, "--records=" + url, "--notifier=" + notifier);
            assertInServiceAndAlerting();

            database.start();
            awaitOk(port, "/v1/health");
            database.kill();
            assertInServiceAndAlerting();

            database.start();
            awaitOk(port, "/v1/health");
        }
    }

    private void assertInServiceAndAlerting() throws IOException, InterruptedException
    {
        for (final int gateway : List.of(marketData, trading))
        {
            awaitOk(gateway, "/health/live");
            awaitOk(gateway, "/health/ready");
        }
        awaitOk(port, "/v1/status");
        assertTrue(get(trading, "/metrics").body().lines().anyMatch(line -> line.matches("gavel_ready\\{.* 0.0")));
    }

    private void awaitOk(final int server, final String path)
    {
        await().atMost(PATIENCE).ignoreExceptionsInstanceOf(IOException.class)
            .untilAsserted(() -> assertEquals(200, get(server, path).statusCode(), path));
    }

    private HttpResponse<String> get(final int server, final String path) throws IOException, InterruptedException
    {
        return client.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server + path)).build(),
            HttpResponse.BodyHandlers.ofString());
    }
}

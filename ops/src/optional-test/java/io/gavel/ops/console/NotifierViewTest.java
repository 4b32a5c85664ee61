package io.gavel.ops.console;

import com.sun.net.httpserver.HttpServer;
import io.gavel.notifier.Notice;
import io.gavel.notifier.Notifier;
import io.gavel.notifier.NotifierApi;
import io.gavel.notifier.NotifierSettings;
import io.gavel.notifier.Topic;
import org.junit.jupiter.api.Timeout;
import io.gavel.ops.venue.FreePorts;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import static io.gavel.ops.console.Visitor.json;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The console beside a notifier that sends to a webhook of the test. */
@Tag("slow")
@Timeout(90)
class NotifierViewTest
{
    private static final String VIEW = "/api/views/notifier";
    private static final String MARKUP = "<img src=x onerror=alert(1)> has traded";

    @TempDir
    private static Path directory;
    private static ConsoleVenue rig;

    private final List<String> arrived = new CopyOnWriteArrayList<>();
    private volatile boolean isReceiverBroken = true;

    @BeforeAll
    static void start() throws IOException
    {
        rig = ConsoleVenue.onASandbox();
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.close(rig);
    }

    @Test
    void shouldSendDeadLettersAgainForAnOperatorWhoGivesAReason() throws IOException
    {
        final Console.Settings settings = rig.settings(1);
        settings.notifier = NotifierSettings.of(Map.of("database", directory.resolve("notifier.db").toString(),
            "webhooks.allowed", "127.0.0.1/32", "retry.ms", "0"));
        final HttpServer receiver = receiver();
        try (Notifier sender = Notifier.open(settings.notifier).start(); Console console = new Console(settings))
        {
            post(sender, receiver, MARKUP, "second", "third");
            final Visitor olga = new Visitor(console).logOn("olga");
            final Visitor rita = new Visitor(console).logOn("rita");
            awaitWebhooks(rita, "0|3");
            assertEquals(
                Stream.of(MARKUP, "second", "third").map(text -> "ann|Webhook|" + text + "|16|answered 500").toList(),
                rita.rows("notifier", "Dead letters", 1, 2, 3, 4, 5).stream().sorted().toList());
            final JsonNode button = json(olga.get(VIEW)).at("/panels/1/rows/0/6/0");
            final String id = button.at("/arguments/id").asString();
            final String action = button.path("action").asString();
            isReceiverBroken = false;

            assertEquals(403, rita.act(action, Map.of("id", id), "mended", "").statusCode());
            assertEquals(400, olga.act(action, Map.of("id", id), "", "").statusCode());
            olga.carryOut(action, Map.of("id", id), "mended");
            awaitWebhooks(olga, "0|2");
            assertEquals(List.of(id), arrived);
            assertEquals(404, olga.act(action, Map.of("id", id), "mended", "").statusCode());
            assertEquals(List.of("olga|Send a dead letter again|Refused", "olga|Send a dead letter again|Done",
                "rita|Send a dead letter again|Refused"), olga.audited("mended"));

            assertSendsAllAgain(olga, rita);
        }
        finally
        {
            receiver.stop(0);
        }
    }

    private void assertSendsAllAgain(final Visitor olga, final Visitor rita)
    {
        final Map<String, String> webhooks = Map.of("channel", "WEBHOOK");
        assertEquals(403, rita.act("send-all-again", webhooks, "rest", "WEBHOOK").statusCode());
        assertEquals(400, olga.act("send-all-again", webhooks, "rest", "").statusCode());
        assertEquals(400, olga.act("send-all-again", Map.of("channel", "FAX"), "rest", "FAX").statusCode());
        assertEquals(404, olga.act("send-all-again", Map.of("channel", "EMAIL"), "rest", "EMAIL").statusCode());
        assertEquals(1, arrived.size());

        assertEquals("Dead letters of WEBHOOK that are back in its queue: 2.",
            json(olga.act("send-all-again", webhooks, "rest", "WEBHOOK")).path("result").asString());
        awaitWebhooks(olga, "0|0");
        assertEquals(List.of(3, 3), List.of(arrived.size(), Set.copyOf(arrived).size()));
    }

    @Test
    void shouldOfferNoViewWithoutANotifier()
    {
        final Visitor olga = new Visitor(rig.console).logOn("olga");

        assertFalse(json(olga.get("/api/session")).toString().matches(".*(Notifier|send-again).*"));
        assertEquals(404, olga.get(VIEW).statusCode());
    }

    @Test
    void shouldSayThatTheDatabaseIsAwayAndHoldNoOtherViewUp() throws IOException
    {
        final int port = FreePorts.blocks(1);
        final Console.Settings settings = rig.settings(2);
        settings.notifier = NotifierSettings.of(
            Map.of("database", "jdbc:postgresql://127.0.0.1:" + port + "/gavel?user=gavel&sslmode=disable"));
        try (Console console = new Console(settings))
        {
            final Visitor olga = new Visitor(console).logOn("olga");
            assertTrue(banner(olga).matches(
                "The notifier's database can't be read. cannot use the notifier .* refused.*"), () -> banner(olga));
            assertEquals(502, olga.act("send-all-again", Map.of("channel", "EMAIL"), "away", "EMAIL").statusCode());
            assertEquals(List.of("olga|Send all dead letters again|Failed"), olga.audited("away"));

            // It takes connections, and never answers. Were each of these to wait, the test would time out.
            try (ServerSocket silent = new ServerSocket(port, 1, InetAddress.getLoopbackAddress()))
            {
                for (int i = 0; i < 40; i++)
                {
                    assertEquals("The notifier's database can't be read. the notifier's database has not answered " +
                        "for 3 seconds", banner(olga), silent::toString);
                }
                olga.carryOut("halt", Map.of("symbol", "AAPL"), "all the same");
            }
        }
    }

    private static String banner(final Visitor visitor)
    {
        final JsonNode banner = json(visitor.get(VIEW)).at("/banners/0");
        return banner.path("sentence").asString() + " " + banner.at("/lines/0/0/text").asString();
    }

    private static void awaitWebhooks(final Visitor visitor, final String waitingAndDead)
    {
        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> assertEquals(
            List.of("Email|0|0", "Push|0|0", "Webhook|" + waitingAndDead),
            visitor.rows("notifier", "Queues", 0, 1, 3)));
    }

    private HttpServer receiver() throws IOException
    {
        final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange ->
        {
            final boolean isTaken =
                !isReceiverBroken && arrived.add(exchange.getRequestHeaders().getFirst("webhook-id"));
            exchange.sendResponseHeaders(isTaken ? 204 : 500, -1);
            exchange.close();
        });
        server.start();
        return server;
    }

    private static void post(final Notifier sender, final HttpServer receiver, final String... texts)
    {
        Map.of("/choices", "{\"FILL\":[\"WEBHOOK\"]}", "/webhook",
            "{\"url\":\"http://127.0.0.1:" + receiver.getAddress().getPort() + "/\"}")
            .forEach((path, body) -> sender.api()
            .answer("ann", "PUT", NotifierApi.ROOT + path, null, body.getBytes(StandardCharsets.UTF_8)).join());
        sender.outbox().begin("test", 0);
        assertTrue(sender.outbox().post("test", 0, 1,
            Stream.of(texts).map(text -> new Notice("ann", Topic.FILL, "test", text, Instant.now(), text, "{}"))
            .toList()));
    }
}

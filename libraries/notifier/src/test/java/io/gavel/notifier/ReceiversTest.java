package io.gavel.notifier;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import static io.gavel.notifier.NotifierRig.await;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Webhooks, push services and proxies on loopback, which answer as their standards allow. */
@Timeout(60)
class ReceiversTest
{
    private static final String FAILED = "error <> ''";

    @TempDir
    private Path directory;

    private final List<Headers> calls = new CopyOnWriteArrayList<>();
    private volatile int status = 201;
    private volatile String retryAfter = "";
    private HttpServer server;
    private NotifierRig rig;

    @BeforeEach
    void start() throws IOException
    {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange ->
        {
            exchange.getRequestBody().readAllBytes();
            calls.add(exchange.getRequestHeaders());
            exchange.getResponseHeaders().add("Retry-After", retryAfter);
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop()
    {
        CloseHelper.close(rig);
        server.stop(0);
    }

    private String url()
    {
        return "http://localhost:" + server.getAddress().getPort() + "/";
    }

    private void open(final Channel channel, final String... settings)
    {
        rig = new NotifierRig(directory.resolve("notifier.db"), Stream.concat(Stream.of("mailbox", "EMAIL",
            "push.contact", "mailto:a@example.com", "webhooks.allowed", "127.0.0.1/32", "digest.seconds", "0",
            "retry.ms", "0"), Stream.of(settings)).toArray(String[]::new)).overHttp();
        rig.call("ann", "PUT", "/choices", "{'FILL':['" + channel + "']}");
        rig.subscribe("ann", url());
        saveWebhook(url() + "hook");
    }

    private void saveWebhook(final String url)
    {
        rig.call("ann", "PUT", "/webhook", "{'url':'" + url + "'}");
    }

    private void tell(final int count)
    {
        rig.tell("ann", Topic.FILL, Collections.nCopies(count, "Fill").toArray(String[]::new));
    }

    private List<String> distinct(final String header)
    {
        return calls.stream().map(call -> call.getFirst(header)).distinct().toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"WEBHOOK", "PUSH"})
    void shouldSayWhoCalls(final Channel channel)
    {
        open(channel);
        tell(1);
        rig.awaitEmpty(channel);

        assertEquals(List.of("Gavel-Notifier"), distinct("User-Agent"));
    }

    @Test
    void shouldPushUrgentlyWithOneTokenForHours()
    {
        open(Channel.PUSH);
        for (final int tokens : new int[]{1, 1, 2})
        {
            tell(3);
            rig.awaitEmpty(Channel.PUSH);
            assertEquals(tokens, distinct("Authorization").size());
            rig.advance(Duration.ofHours(4));
        }
        assertEquals(List.of("high"), distinct("Urgency"));
    }

    @ParameterizedTest
    @CsvSource({"WEBHOOK,429,3600,60", "WEBHOOK,503,date,60", "PUSH,429,3600,60", "PUSH,503,date,60",
        "WEBHOOK,429,99999999999999999999999,360"})
    void shouldHoldAllCallsForRetryAfterAlsoAcrossARestart(
        final Channel channel, final int refusal, final String header, final int minutes)
    {
        open(channel);
        status = refusal;
        retryAfter = header.replace(
            "date", DateTimeFormatter.RFC_1123_DATE_TIME.format(ZonedDateTime.now(ZoneOffset.UTC).plusHours(1)));
        tell(1);
        rig.awaitMessages(1, FAILED);
        rig.overHttp().advance(Duration.ofMinutes(minutes - 5));
        tell(2);
        rig.awaitMessages(3, FAILED);
        assertEquals(1, calls.size());
        rig.awaitMessages(2, "attempts = 0");

        status = 201;
        rig.advance(Duration.ofMinutes(5));
        rig.awaitEmpty(channel);
        assertEquals(4, calls.size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"soon", "-5", "0", "Sun, 06 Nov 1994 08:49:37 GMT"})
    void shouldKeepItsOwnScheduleWhereRetryAfterAsksForNothing(final String header)
    {
        open(Channel.WEBHOOK, "retry.ms", "3600000");
        status = 503;
        retryAfter = header;
        tell(1);

        rig.awaitMessages(1, "error = 'answered 503'");
    }

    @Test
    void shouldNotKeepANewWebhookOrAMailWaitingForAPause()
    {
        open(Channel.WEBHOOK);
        rig.confirmAddress("ann");
        rig.call("ann", "PUT", "/choices", "{'FILL':['WEBHOOK','PUSH']}");
        status = 429;
        retryAfter = "3600";
        tell(1);
        await(() -> 1 == rig.subjects("ann").size());
        rig.awaitMessages(1, FAILED);

        status = 200;
        saveWebhook(url() + "other");
        rig.awaitEmpty(Channel.WEBHOOK);
        assertEquals(3, calls.size());
    }

    @Test
    void shouldNotCallAWebhookThatIsGoneUntilItIsSavedAgain()
    {
        open(Channel.WEBHOOK);
        status = 410;
        for (int i = 0; i < 2; i++)
        {
            tell(1);
            rig.awaitEmpty(Channel.WEBHOOK);
            rig.advance(Duration.ofDays(30));
        }
        assertEquals(1, calls.size());
        assertEquals("answered 410, so calls are off: save the webhook again",
            rig.call("ann", "GET", "", "").at("/webhook/lastError").asString());

        status = 200;
        saveWebhook(url() + "hook");
        assertEquals(2, rig.notifier.deadLetters().sendAgain(Channel.WEBHOOK));
        rig.awaitEmpty(Channel.WEBHOOK);
        assertEquals(3, calls.size());
    }

    @Test
    void shouldSpreadRepeatsAndGiveAnOverloadedServerOneCallAtATime()
    {
        rig = new NotifierRig(directory.resolve("notifier.db"), "retry.ms", "3600000");
        rig.hook("ann");
        rig.receiver = post ->
            rig.posts.size() <= Lane.OF_PERSON_MAX ? CompletableFuture.completedFuture(429) : new CompletableFuture<>();
        tell(2 * Lane.OF_PERSON_MAX);
        rig.awaitMessages(Lane.OF_PERSON_MAX, FAILED);

        assertTrue(rig.notifier.outbox().store().run(sql -> sql.number(
            "SELECT MAX(due_ms) - MIN(due_ms) FROM notifier_messages WHERE " + FAILED)) > 60_000);
        rig.awaitMessages(Lane.OF_PERSON_MAX - 1, "attempts = 0");
    }

    /** Reads the head of a request, and answers it. */
    static List<String> answer(final Socket socket, final String statusLine) throws IOException
    {
        socket.setSoTimeout(30_000);
        final List<String> head = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII)).lines()
            .takeWhile(line -> !line.isEmpty()).toList();
        socket.getOutputStream().write(("HTTP/1.1 " + statusLine + "\r\n\r\n").getBytes(US_ASCII));
        return head;
    }

    @ParameterizedTest
    @ValueSource(strings = {"WEBHOOK", "PUSH"})
    void shouldGiveAProxyTheCheckedAddressAndNotTheName(final Channel channel) throws IOException
    {
        try (ServerSocket proxy = new ServerSocket(0, 8, server.getAddress().getAddress()))
        {
            proxy.setSoTimeout(30_000);
            open(channel, "proxy.url", "http://127.0.0.1:" + proxy.getLocalPort(), "proxy.user", "a", "retry.ms",
                "3600000", "proxy.password.file", Files.writeString(directory.resolve("password"), "b").toString());
            tell(1);
            try (Socket socket = proxy.accept())
            {
                answer(socket, "407 Who");
                rig.awaitMessages(1, "error LIKE '%proxy answered 407'");
            }
            rig.advance(Duration.ofHours(1));
            try (Socket socket = proxy.accept())
            {
                final int port = server.getAddress().getPort();
                assertEquals(Set.of("CONNECT 127.0.0.1:" + port + " HTTP/1.1", "Host: 127.0.0.1:" + port,
                    "User-Agent: Gavel-Notifier", "Proxy-Authorization: Basic YTpi"),
                    Set.copyOf(answer(socket, "200 Open")));
                final String inner = answer(socket, "204 Done").toString();
                assertTrue(inner.contains("Host: localhost:" + port) && !inner.contains("Proxy-"), inner);
                rig.awaitEmpty(channel);
            }
        }
        assertEquals(List.of(), calls);
    }

    @Test
    void shouldNotAskAProxyForAPrivateAddress()
    {
        open(Channel.WEBHOOK, "proxy.url", url(), "webhooks.allowed", "", "retry.ms", "3600000");
        tell(1);

        rig.awaitMessages(1, "error LIKE '%own network'");
    }
}

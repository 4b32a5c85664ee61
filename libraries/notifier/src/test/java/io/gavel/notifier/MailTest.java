package io.gavel.notifier;

import com.sun.net.httpserver.HttpServer;
import io.gavel.cluster.TestCluster;
import io.gavel.process.Threads;
import io.gavel.suite.Prerequisites;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import static io.gavel.notifier.NotifierRig.await;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Debian's aiosmtpd is the mail server, and Python's own parser reads each mail. */
@Timeout(120)
@Tag("slow")
class MailTest
{
    @TempDir
    private Path directory;

    private final List<JsonNode> lines = new CopyOnWriteArrayList<>();
    private int port;
    private Process server;
    private NotifierRig rig;

    @BeforeEach
    void start() throws Exception
    {
        Prerequisites.requireProgram("aiosmtpd", "python3-aiosmtpd");
        Prerequisites.requireProgram("openssl", "openssl");
        assertEquals(0, new ProcessBuilder(
            "openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
            "-subj", "/CN=mail", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", "key.pem", "-out", "ca.pem")
            .directory(directory.toFile()).start().waitFor());
        port = TestCluster.freeMembers(1).nodes().get(0).basePort();
        startServer();
        rig = open("secret", "127.0.0.1");
    }

    private NotifierRig open(final String password, final String host) throws IOException
    {
        return new NotifierRig(directory.resolve("notifier.db"), "name", "B\u00f6rse", "public.url",
            "https://api.example.com/", "mail.host", host,
            "mail.port", Integer.toString(port), "mail.user", "gavel", "mail.password.file",
            Files.writeString(directory.resolve("password"), password + "\r\n").toString(), "mail.ca.file",
            directory.resolve("ca.pem").toString(),
            "mail.from", "B\u00f6rse <notices@example.com>", "push.contact", "mailto:operations@example.com",
            "digest.seconds", "0");
    }

    private void startServer() throws IOException
    {
        server = new ProcessBuilder(
            "/usr/bin/python3", Path.of("src/test/resources/mail_server.py").toAbsolutePath().toString(),
            Integer.toString(port), "ca.pem", "key.pem").directory(directory.toFile())
            .redirectError(directory.resolve("log").toFile()).start();
        final BufferedReader output = server.inputReader();
        assertEquals("{}", output.readLine(), Files.readString(directory.resolve("log")));
        Threads.daemons("mails").newThread(() -> output.lines().map(NotifierRig::parse).forEach(lines::add)).start();
    }

    private void stopServer() throws Exception
    {
        server.getOutputStream().close();
        server.waitFor();
    }

    @AfterEach
    void stop() throws Exception
    {
        CloseHelper.close(rig);
        if (null != server)
        {
            stopServer();
        }
    }

    private void release() throws IOException
    {
        server.getOutputStream().write('\n');
        server.getOutputStream().flush();
    }

    private List<JsonNode> mails(final String person, final int count)
    {
        final Supplier<List<JsonNode>> mails =
            () -> lines.stream().filter(line -> line.path("to").path(0).asString().startsWith(person + "@")).toList();
        await(() -> mails.get().size() >= count);
        return mails.get();
    }

    private void ask(final String person)
    {
        rig.call(person, "PUT", "/email", "{'address':'" + person + "@example.com'}");
    }

    private void confirm(final String person)
    {
        ask(person);
        assertEquals(200, rig.follow("POST", NotifierApi.CONFIRM, mails(person, 1).get(0).get("text").asString()));
    }

    @Test
    void shouldMailOnlyAConfirmedAddressUntilOneClickEndsThat()
    {
        rig.call("ann", "PUT", "/choices", "{'FILL':['EMAIL']}");
        ask("ann");
        final String link = mails("ann", 1).get(0).get("text").asString();
        assertEquals(200, rig.follow("GET", NotifierApi.CONFIRM, link));
        rig.tell("ann", Topic.FILL, "Before the confirmation");
        rig.follow("POST", NotifierApi.CONFIRM, link);
        rig.tell("ann", Topic.FILL, "Bought 5 \u682a\r\nBcc: eve@example.com\r\n\r\n.\r\n<b>");
        mails("ann", 2);
        rig.tell("ann", Topic.FILL, "=?UTF-8?B?ZXZl?= stays as it is");

        final JsonNode mail = mails("ann", 3).get(1);
        final JsonNode headers = mail.get("headers");
        assertEquals("B\u00f6rse: Bought 5 \u682a Bcc: eve@example.com . <b>", headers.get("Subject").asString());
        assertEquals(
            "B\u00f6rse: =?UTF-8?B?ZXZl?= stays as it is", mails("ann", 3).get(2).at("/headers/Subject").asString());
        assertEquals("B\u00f6rse <notices@example.com>", headers.get("From").asString());
        assertEquals("[\"ann@example.com\"] []", mail.get("to") + " " + mail.get("defects"));
        assertTrue(headers.get("Content-Type").asString().startsWith("text/plain") && !headers.has("Bcc"),
            headers::toString);
        assertEquals("List-Unsubscribe=One-Click", headers.get("List-Unsubscribe-Post").asString());
        assertTrue(headers.get("List-Unsubscribe").asString()
            .startsWith("<https://api.example.com/v1/notifier/unsubscribe?"), headers::toString);

        assertEquals(200, rig.follow("POST", NotifierApi.UNSUBSCRIBE, headers.get("List-Unsubscribe").asString()));
        rig.tell("ann", Topic.FILL, "After the click");
        rig.awaitEmpty(Channel.EMAIL);
        assertEquals(3, mails("ann", 3).size());
        assertEquals(404, rig.follow("POST", NotifierApi.CONFIRM, link));
    }

    @Test
    void shouldLoseNothingAndDelayNoPushWhileTheServerIsSlowOrRefuses() throws Exception
    {
        List.of("busy", "gone").forEach(this::ask);
        await(() -> 1 == rig.count(Channel.EMAIL).dead());
        assertEquals("550 5.1.1 no such user", rig.notifier.deadLetters().list(9).get(0).error());
        await(() ->
        {
            rig.advance(Duration.ofSeconds(5));
            return 0 == rig.count(Channel.EMAIL).waiting();
        });
        assertEquals(1, mails("busy", 1).size());

        final List<String> slow = List.of("slow1", "slow2", "slow3", "slow4", "slow5");
        slow.forEach(this::ask);
        await(() -> 4 == lines.stream().filter(line -> line.has("waits")).count());
        rig.subscribe("ann", "https://push.example.com/ann");
        rig.call("ann", "PUT", "/choices", "{'FILL':['PUSH']}");
        rig.tell("ann", Topic.FILL, "While all connections wait");
        await(() -> 1 == rig.posts.size());

        release();
        slow.forEach(person -> mails(person, 1));
        assertEquals(1, rig.notifier.deadLetters().sendAgain(Channel.EMAIL));
        rig.awaitEmpty(Channel.EMAIL);
        assertEquals(1, mails("gone", 1).size());
    }

    @Test
    void shouldLoseNothingAndDelayNoWebhookWhileTheServerIsDownForAnHour() throws Exception
    {
        confirm("ann");
        rig.hook("ann");
        rig.call("ann", "PUT", "/choices", "{'FILL':['EMAIL','WEBHOOK']}");
        stopServer();
        for (int minute = 1; minute <= 60; minute++)
        {
            final int posts = minute;
            rig.tell("ann", Topic.FILL, "Minute " + minute);
            await(() -> posts == rig.posts.size());
            rig.awaitEmpty(Channel.WEBHOOK);
            rig.advance(Duration.ofMinutes(1));
        }
        assertEquals(List.of(60L, 0L), List.of(rig.count(Channel.EMAIL).waiting(), rig.count(Channel.EMAIL).dead()));
        await(() -> rig.notifier.warning().startsWith("messages by EMAIL have been waiting for 3"));

        startServer();
        await(() ->
        {
            rig.advance(Duration.ofSeconds(1));
            return 0 == rig.count(Channel.EMAIL).waiting();
        });
        assertEquals(IntStream.rangeClosed(1, 60).mapToObj(minute -> "B\u00f6rse: Minute " + minute).sorted().toList(),
            mails("ann", 61).stream().skip(1).map(mail -> mail.at("/headers/Subject").asString()).sorted().toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"client_credentials", "refresh_token&refresh_token=a%2Bb"})
    void shouldLogOnByOauthOnceTheProviderGivesAGoodToken(final String grant) throws IOException
    {
        final List<String> forms = new CopyOnWriteArrayList<>();
        final List<String> answers = List.of("{'error':'invalid_client'}",
            "{'access_token':'revoked','expires_in':3599}", "{'access_token':'good','expires_in':3599}");
        final HttpServer provider = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        provider.createContext("/token", exchange ->
        {
            forms.add(new String(exchange.getRequestBody().readAllBytes(), US_ASCII));
            exchange.sendResponseHeaders(1 == forms.size() ? 401 : 200, 0);
            exchange.getResponseBody().write(answers.get(forms.size() - 1).replace('\'', '"').getBytes(US_ASCII));
            exchange.close();
        });
        provider.start();
        try
        {
            rig.close();
            final String secret = Files.writeString(directory.resolve("password"), "a+b").toString();
            rig = new NotifierRig(directory.resolve("notifier.db"), "public.url", "https://example.com",
                "mail.host", "127.0.0.1", "mail.port", Integer.toString(port), "mail.from", "a@example.com",
                "mail.ca.file", directory.resolve("ca.pem").toString(), "mail.ehlo", "gateway.example.com",
                "mail.user", "gavel", "mail.password.file", secret, "mail.oauth.client", "id", "retry.ms", "0",
                "mail.oauth.url", "http://127.0.0.1:" + provider.getAddress().getPort() + "/token",
                "mail.oauth.scope", "send", "mail.oauth.refresh.file", grant.startsWith("refresh") ? secret : "");
            ask("ann");

            assertEquals("gateway.example.com", mails("ann", 1).get(0).get("ehlo").asString());
            assertEquals(
                Collections.nCopies(3, "grant_type=" + grant + "&client_id=id&client_secret=a%2Bb&scope=send"), forms);
        }
        finally
        {
            provider.stop(0);
        }
    }

    @Test
    void shouldNotLetOneRecipientHoldUpAllMail()
    {
        ask("closing");
        await(() -> 1 == rig.notifier.outbox().store()
            .run(sql -> sql.number("SELECT COUNT(*) FROM notifier_messages WHERE error LIKE '421%'")));
        ask("ann");

        assertEquals(1, mails("ann", 1).size());
    }

    @Test
    void shouldHoldMailBackFromAWrongPasswordAndAWrongName() throws Exception
    {
        for (final String wrong : List.of("guess 127.0.0.1", "secret localhost"))
        {
            rig.close();
            rig = open(wrong.split(" ")[0], wrong.split(" ")[1]);
            rig.notifier.outbox().store().run(sql -> sql.update("UPDATE notifier_messages SET error = ''"));
            if (0 == rig.count(Channel.EMAIL).waiting())
            {
                ask("ann");
            }
            await(() -> rig.notifier.outbox().store().run(sql -> sql.exists(
                "SELECT 1 FROM notifier_messages WHERE attempts = 0 AND error LIKE ?", wrong.split(" ")[1] + ":%")));
            assertEquals(List.of(), lines);
        }
        rig.close();
        rig = open("secret", "127.0.0.1");
        assertEquals(1, mails("ann", 1).size());
    }
}

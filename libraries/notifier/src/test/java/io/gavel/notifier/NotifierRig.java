package io.gavel.notifier;

import io.gavel.http.ApiException;
import org.awaitility.Awaitility;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A notifier whose clock a test can move on, and whose posts it answers. */
final class NotifierRig implements AutoCloseable
{
    /** The browser's keys in the example of RFC 8291. */
    static final String P256DH =
        "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4";
    static final String AUTH = "BTBZMqHH6r4Tts7J_aSIgg";

    // As a mail program may post it (RFC 8058).
    private static final String ONE_CLICK =
        "--b\r\nContent-Disposition: form-data; name=\"List-Unsubscribe\"\r\n\r\nOne-Click\r\n--b--\r\n";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final AtomicLong CAUSES = new AtomicLong();

    final List<Posted> posts = new CopyOnWriteArrayList<>();
    volatile Function<Posted, CompletableFuture<Integer>> receiver = post -> completedFuture(201);
    Notifier notifier;

    private final Map<String, String> settings = new HashMap<>();
    private final AtomicLong aheadMs = new AtomicLong();
    private final Clock clock = new Clock()
    {
        @Override
        public Instant instant()
        {
            return Instant.now().plusMillis(aheadMs.get());
        }

        @Override
        public ZoneId getZone()
        {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(final ZoneId zone)
        {
            throw new UnsupportedOperationException();
        }
    };

    record Posted(String url, Map<String, String> headers, byte[] body)
    {
        String text()
        {
            return new String(body, StandardCharsets.UTF_8);
        }
    }

    NotifierRig(final Object database, final String... keysAndValues)
    {
        settings.put("database", database.toString());
        for (int i = 0; i < keysAndValues.length; i += 2)
        {
            settings.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        start();
    }

    void start()
    {
        notifier = Notifier.open(NotifierSettings.of(settings), clock).start((url, headers, body) ->
        {
            final Posted post = new Posted(url, headers, body);
            posts.add(post);
            return receiver.apply(post);
        });
    }

    /** Starts again, and sends real requests from then on. */
    NotifierRig overHttp()
    {
        close();
        notifier = Notifier.open(NotifierSettings.of(settings), clock).start();
        return this;
    }

    /** Waits until so many messages fit a condition in SQL, and are not under way. */
    void awaitMessages(final int count, final String condition)
    {
        await(() -> count == notifier.outbox().store().run(sql -> sql.number("SELECT COUNT(*) FROM " +
            "notifier_messages WHERE state <> " + Message.SENDING + " AND " + condition)));
    }

    void advance(final Duration time)
    {
        aheadMs.addAndGet(time.toMillis());
        notifier.outbox().wake();
    }

    static JsonNode parse(final String text)
    {
        try
        {
            return JSON.readTree(text);
        }
        catch (final JacksonException e)
        {
            throw new IllegalStateException(text, e);
        }
    }

    static void await(final Callable<Boolean> condition)
    {
        Awaitility.await().pollInterval(10, TimeUnit.MILLISECONDS).atMost(1, TimeUnit.MINUTES).until(condition);
    }

    /** Apostrophes in the body stand for quotation marks. */
    JsonNode call(final String person, final String method, final String path, final String body)
    {
        return parse(notifier.api().answer(person, method, NotifierApi.ROOT + path, null,
            body.replace('\'', '"').getBytes(StandardCharsets.UTF_8)).join().body());
    }

    ApiException refusal(final String person, final String method, final String path, final String body)
    {
        return assertInstanceOf(ApiException.class,
            assertThrows(CompletionException.class, () -> call(person, method, path, body)).getCause());
    }

    /** Opens the first link in a text that has a path, and returns the status. */
    int follow(final String method, final String path, final String text)
    {
        final String query = text.substring(text.indexOf(path + "?") + path.length() + 1).split("[\\s>]")[0];
        return notifier.api().answer(null, method, path, query, ONE_CLICK.getBytes(StandardCharsets.UTF_8)).join()
            .status();
    }

    List<JsonNode> mailbox(final String person)
    {
        return StreamSupport.stream(call(person, "GET", "/mailbox", "").get("messages").spliterator(), false).toList();
    }

    /** The subjects in the mailbox, without those of confirmations. */
    List<String> subjects(final String person)
    {
        return mailbox(person).stream().filter(mail -> !Message.CONFIRMATION.equals(mail.get("type").asString()))
            .map(mail -> mail.get("subject").asString()).toList();
    }

    /** Through the mailbox. */
    void confirmAddress(final String person)
    {
        call(person, "PUT", "/email", "{'address':'" + person + "@example.com'}");
        await(() -> 1 == mailbox(person).size());
        assertEquals(200, follow("POST", NotifierApi.CONFIRM, mailbox(person).get(0).get("text").asString()));
    }

    void subscribe(final String person, final String endpoint)
    {
        call(person, "POST", "/push", "{'endpoint':'" + endpoint + "','expirationTime':null,'keys':{'p256dh':'" +
            P256DH + "','auth':'" + AUTH + "'}}");
    }

    void hook(final String person)
    {
        call(person, "PUT", "/webhook", "{'url':'https://example.com/" + person + "'}");
        call(person, "PUT", "/choices", "{'FILL':['WEBHOOK']}");
    }

    static Notice notice(final String person, final Topic topic, final String text)
    {
        return new Notice(person, topic, "order.filled", "cause" + CAUSES.incrementAndGet(),
            Instant.parse("2026-01-02T03:04:05Z"), text,
            JSON.createObjectNode().put("text", text).toString());
    }

    void tell(final String person, final Topic topic, final String... texts)
    {
        final long at = notifier.outbox().begin("test", 0);
        assertTrue(notifier.outbox()
            .post("test", at, at + 1, Stream.of(texts).map(text -> notice(person, topic, text)).toList()));
    }

    DeadLetters.Count count(final Channel channel)
    {
        return notifier.deadLetters().counts().get(channel.ordinal());
    }

    void awaitEmpty(final Channel channel)
    {
        await(() -> 0 == count(channel).waiting());
    }

    @Override
    public void close()
    {
        notifier.close();
    }
}

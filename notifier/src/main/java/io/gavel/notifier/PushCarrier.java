package io.gavel.notifier;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.interaso.webpush.WebPush;
import io.gavel.process.Threads;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** Sends a message to each of a person's browsers, encrypted for that browser, through its push service. */
final class PushCarrier implements Carrier
{
    private static final int KEPT_SECONDS = 86_400;
    // With four bytes for each character, the whole stays below the 4,096 bytes that every push service takes.
    private static final int TEXT_LENGTH_MAX = 600;

    private final Post http;
    private final Keys keys;
    private final NotifierSettings settings;
    // Encrypting takes a millisecond, which the other channels must not wait for.
    private final ExecutorService encrypting = Executors.newSingleThreadExecutor(Threads.daemons("notifier-push"));

    private record Answer(String browserId, int status, String error)
    {
        boolean isGone()
        {
            return 404 == status || 410 == status;
        }

        boolean isPassing()
        {
            return 0 == status || 408 == status || 429 == status || status >= 500;
        }
    }

    PushCarrier(final Post http, final Keys keys, final NotifierSettings settings)
    {
        this.http = http;
        this.keys = keys;
        this.settings = settings;
    }

    /** What the service worker gets. */
    static String payload(final Message message, final String name)
    {
        final boolean isDigest = Message.DIGEST.equals(message.type());
        return JsonNodeFactory.instance.objectNode().put("id", message.id()).put("type", message.type())
            .put("title", isDigest ? name + ": " + message.title() : name)
            .put("text", Texts.line(message.fullText(), TEXT_LENGTH_MAX))
            .put("time", Instant.ofEpochMilli(message.timeMs()).toString()).toString();
    }

    @Override
    public CompletableFuture<Result> send(final Message message, final Contacts contacts)
    {
        final List<CompletableFuture<Answer>> answers =
            contacts.browsers.stream().filter(browser -> !message.target().contains(browser.id()))
            .map(browser -> completedFuture(browser).thenComposeAsync(same -> post(message, browser), encrypting)
                .handle((status, failure) -> null == failure ?
                new Answer(browser.id(), status, "the push service answered " + status) :
                    new Answer(browser.id(), 0, Carrier.reason(failure))))
            .toList();
        return CompletableFuture.allOf(answers.toArray(new CompletableFuture<?>[0]))
            .thenApply(all -> result(message, answers.stream().map(CompletableFuture::join).toList()));
    }

    private CompletableFuture<Integer> post(final Message message, final Contacts.Browser browser)
    {
        final WebPush push = new WebPush(settings.pushContact(), keys.push());
        return http.post(browser.endpoint(), push.getHeaders(browser.endpoint(), KEPT_SECONDS, null, null),
            encrypt(push, payload(message, settings.name()), browser));
    }

    static byte[] encrypt(final WebPush push, final String payload, final Contacts.Browser browser)
    {
        final Base64.Decoder base64 = Base64.getUrlDecoder();
        return push.getBody(
            payload.getBytes(StandardCharsets.UTF_8), base64.decode(browser.p256dh()), base64.decode(browser.auth()));
    }

    private static Result result(final Message message, final List<Answer> answers)
    {
        final String reached = message.target() + answers.stream().filter(answer -> 2 == answer.status() / 100)
            .map(answer -> answer.browserId() + " ").collect(Collectors.joining());
        final Verdict verdict = answers.stream().anyMatch(Answer::isPassing) ? Verdict.RETRY : reached.isEmpty() ?
            Verdict.REFUSED : Verdict.DONE;
        final String error =
            answers.stream().filter(answer -> 2 != answer.status() / 100).map(Answer::error).findFirst()
            .orElse("no browser is subscribed");
        return new Result(
            verdict, error, reached, answers.stream().filter(Answer::isGone).map(Answer::browserId).toList());
    }

    @Override
    public int underWayMax()
    {
        return 256;
    }

    @Override
    public void close()
    {
        encrypting.shutdownNow();
    }
}

package io.gavel.notifier;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** Posts to a person's own server, signed as Standard Webhooks describes. */
record WebhookCarrier(Post http, Keys keys, Clock clock) implements Carrier
{
    private static final Set<Integer> OVERLOADED = Set.of(429, 502, 504);
    // Not for ever, as a later alert may name the same URL.
    private static final long ALERTS_GONE_MS = TimeUnit.DAYS.toMillis(1);

    @Override
    public CompletableFuture<Result> send(final Message message, final Contacts contacts)
    {
        final String url = message.target().isEmpty() ? contacts.webhook : message.target();
        if (url.isEmpty())
        {
            return completedFuture(Result.DONE);
        }

        final long nowMs = clock.millis();
        final Pause pause = contacts.pauseOf(url, nowMs).orElse(null);
        if (null != pause)
        {
            final Verdict verdict = Pause.GONE == pause.status() ? Verdict.REFUSED : Verdict.PAUSED;
            return completedFuture(new Result(verdict, pause.error(), null, List.of(), List.of(), pause.untilMs()));
        }

        final String signed = message.id() + "." + nowMs / 1_000 + "." + message.body();
        final Map<String, String> headers =
            new HashMap<>(Map.of("content-type", "application/json", "webhook-id", message.id(),
            "webhook-timestamp", Long.toString(nowMs / 1_000), "webhook-signature",
            signature(message, contacts.secretGeneration, signed) +
            (nowMs < contacts.oldSecretUntilMs ? " " + signature(message, contacts.secretGeneration - 1, signed) :
            "")));
        if (message.triggerId() > 0)
        {
            headers.put(Poster.TRIGGER_ID_HEADER, Long.toString(message.triggerId()));
        }
        return http.call(url, headers, message.body().getBytes(StandardCharsets.UTF_8))
            .thenApply(reply -> 2 == reply.status() / 100 ? Result.DONE : failure(reply, url, contacts));
    }

    private Result failure(final Post.Reply reply, final String url, final Contacts contacts)
    {
        final long nowMs = clock.millis();
        if (Pause.GONE == reply.status())
        {
            final Pause gone =
                new Pause(url, Pause.GONE, 0, url.equals(contacts.webhook) ? Long.MAX_VALUE : nowMs + ALERTS_GONE_MS);
            return new Result(Verdict.REFUSED, gone.error(), null, List.of(), List.of(gone), 0);
        }
        final Verdict verdict = OVERLOADED.contains(reply.status()) ? Verdict.OVERLOADED : Verdict.RETRY;
        return Pause.askedBy(reply, url, nowMs)
            .map(pause -> new Result(verdict, pause.error(), null, List.of(), List.of(pause), pause.untilMs()))
            .orElse(new Result(verdict, "answered " + reply.status()));
    }

    private String signature(final Message message, final int generation, final String signed)
    {
        return "v1," + Base64.getEncoder()
            .encodeToString(Keys.hmac(keys.webhookSecret(message.person(), generation), signed));
    }

    @Override
    public int underWayMax()
    {
        return 1_024;
    }
}

package io.gavel.notifier;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** Posts to a person's own server, signed as Standard Webhooks describes. */
record WebhookCarrier(Post http, Keys keys, Clock clock) implements Carrier
{
    @Override
    public CompletableFuture<Result> send(final Message message, final Contacts contacts)
    {
        final String url = message.target().isEmpty() ? contacts.webhook : message.target();
        if (url.isEmpty())
        {
            return completedFuture(Result.DONE);
        }

        final long nowMs = clock.millis();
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
        return http.post(url, headers, message.body().getBytes(StandardCharsets.UTF_8))
            .thenApply(status -> 2 == status / 100 ? Result.DONE : new Result(Verdict.RETRY, "answered " + status));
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

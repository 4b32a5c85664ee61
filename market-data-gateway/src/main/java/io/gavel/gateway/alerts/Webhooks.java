package io.gavel.gateway.alerts;

import io.gavel.http.ApiException;
import io.gavel.notifier.Poster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Posts triggers to users' own servers, by a {@link Poster}: never to the venue's own network, unless that is allowed.
 */
public final class Webhooks implements Webhook
{
    /** Characters of the longest address. */
    public static final int URL_LENGTH_MAX = Poster.URL_LENGTH_MAX;

    /** Names the trigger that a request tells of. */
    public static final String TRIGGER_ID_HEADER = Poster.TRIGGER_ID_HEADER;

    private final Poster poster;

    /**
     * Posts from now on.
     *
     * @param allowedNetworks those of its own that the operator allows, as in {@code 10.1.0.0/16,fd00::/8}; or empty.
     * @throws IllegalArgumentException where one of them is none.
     */
    public Webhooks(final String allowedNetworks)
    {
        poster = new Poster(allowedNetworks);
    }

    /**
     * Checks an address as far as that can be done without asking for names.
     *
     * @throws ApiException where nothing can be posted to it.
     */
    public static void check(final String url)
    {
        Poster.check("webhook", url, URL_LENGTH_MAX);
    }

    /** A way for the notifier to call any webhook of alerts. Only this class's own can carry the signature. */
    static io.gavel.notifier.Post asPost(final Webhook webhook)
    {
        return webhook instanceof Webhooks own ? own.poster : (url, headers, body) -> webhook.post(url,
            Long.parseLong(headers.getOrDefault(TRIGGER_ID_HEADER, "0")), new String(body, StandardCharsets.UTF_8))
            .thenApply(done -> 200).toCompletableFuture();
    }

    @Override
    public CompletableFuture<Void> post(final String url, final long triggerId, final String json)
    {
        return poster.post(url, Map.of("content-type", "application/json", TRIGGER_ID_HEADER, Long.toString(triggerId)),
            json.getBytes(StandardCharsets.UTF_8)).thenAccept(status ->
            {
                if (2 != status / 100)
                {
                    throw new CompletionException(new IOException("answered " + status));
                }
            });
    }

    @Override
    public void close()
    {
        poster.close();
    }
}

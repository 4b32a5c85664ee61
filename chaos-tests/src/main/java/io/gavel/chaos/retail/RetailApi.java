package io.gavel.chaos.retail;

import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.Patience;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Calls a broker's instances in turn, and repeats a request under its key until one answers it. For any thread. */
public final class RetailApi
{
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long RETRY_MS = 50;

    private final HttpClient http =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).executor(Runnable::run).build();
    private final AtomicLong turns = new AtomicLong();
    private final AtomicLong retries = new AtomicLong();
    private final List<URI> instances;

    /** Calls these instances. */
    public RetailApi(final List<URI> instances)
    {
        this.instances = instances;
    }

    /** How often a request was sent again. */
    public long retries()
    {
        return retries.get();
    }

    /** Reads a document. */
    public JsonNode get(final String token, final String path) throws InterruptedException
    {
        return send(token, "GET", path, "none", "");
    }

    /** All items of a list, whose path has no parameter yet. */
    List<JsonNode> list(final String token, final String path) throws InterruptedException
    {
        final List<JsonNode> items = new ArrayList<>();
        for (String query = ""; query != null;)
        {
            final JsonNode page = get(token, path + query);
            page.path("items").forEach(items::add);
            query = page.hasNonNull("next") ? "?before=" + page.path("next").asString() : null;
        }
        return items;
    }

    /**
     * Gives the answer's document, which is a problem's where the funds are lacking.
     *
     * @throws IllegalStateException at any other refusal, or after two minutes without an answer.
     */
    public JsonNode send(
        final String token, final String method, final String path, final String key, final String body)
        throws InterruptedException
    {
        final HttpRequest.Builder request = HttpRequest.newBuilder().timeout(TIMEOUT)
            .header("Authorization", "Bearer " + token).header("Idempotency-Key", key)
            .method(method, HttpRequest.BodyPublishers.ofString(body));
        final Patience patience = new Patience(PATIENCE, RETRY_MS);
        while (true)
        {
            final URI uri = instances.get((int)(turns.getAndIncrement() % instances.size())).resolve(path);
            String failure;
            try
            {
                final HttpResponse<String> answer =
                    http.send(request.uri(uri).build(), HttpResponse.BodyHandlers.ofString());
                if (answer.statusCode() == 200 || answer.statusCode() == 422)
                {
                    return Output.JSON.readTree(answer.body());
                }
                failure = answer.body();
                if (answer.statusCode() != 503 && answer.statusCode() != 429)
                {
                    throw new IllegalStateException(method + " " + uri + " " + body + " was refused: " + failure);
                }
            }
            catch (final IOException | JacksonException e)
            {
                failure = e.toString();
            }
            if (patience.isOver())
            {
                throw new IllegalStateException(method + " " + uri + " has no answer: " + failure);
            }
            retries.incrementAndGet();
            patience.pause();
        }
    }
}

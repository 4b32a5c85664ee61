package io.gavel.chaos.alerts;

import io.gavel.gateway.GatewayContext;
import io.gavel.gateway.projection.PostgresServer;
import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.HttpAnswer;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.venue.FreePorts;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.VenueChild;
import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A market data gateway with alerts in PostgreSQL, as a process that keeps its port and its files over restarts. */
public final class AlertGateway implements AutoCloseable
{
    private static final Duration START_PATIENCE = Duration.ofMinutes(3);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(20);
    private static final long POLL_MS = 20;
    private static final int PAGE = 1_000;
    private static final Pattern PARTS = Pattern.compile("(?m)^gavel_alerts_parts\\S* (\\d+)");
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final URI uri = URI.create("http://127.0.0.1:" + FreePorts.blocks(1));
    private final URI metrics = URI.create("http://127.0.0.1:" + (uri.getPort() + 1) + "/metrics");
    private final String name;
    private final Subprocess process;

    /** Starts it, and returns at once. Its files and its log are in the venue's directory. */
    public AlertGateway(final String name, final LocalVenue venue, final PostgresServer database, final Path users)
        throws IOException
    {
        this.name = name;
        final Path data = venue.directory().resolve(name.replace(' ', '-'));
        final Properties settings = new Properties();
        settings.putAll(Map.of(
            GatewayContext.MEMBERS, venue.members().toString(),
            GatewayContext.FOLLOWER_KEY, venue.followerKey(),
            GatewayContext.HTTP_HOST, uri.getHost(),
            GatewayContext.HTTP_PORT, Integer.toString(uri.getPort()),
            GatewayContext.DATA_DIR, data.toString(),
            GatewayContext.USERS, users.toString(),
            GatewayContext.ALERTS_URL, database.urlWithoutPassword(),
            GatewayContext.WEBHOOK_NETWORKS, WebhookReceiver.NETWORK,
            GatewayContext.REQUESTS_PER_SECOND, "0",
            GatewayContext.USER_REQUESTS_PER_SECOND, "0"));
        settings.putAll(Map.of(
            GatewayContext.METRICS_PORT, Integer.toString(metrics.getPort()), GatewayContext.ALERTS_MAX, "10000"));
        final Path file = Path.of(data + ".properties");
        VenueFile.store(settings, file, name);
        process = new Jvm(VenueChild.class, "-Xmx256m", Jvm.SHORT_LIVED).cached().process(VenueChild.GATEWAY, file)
            .environment(Map.of("PGPASSFILE", database.passwordFile().toString())).log(Path.of(data + ".log")).start();
    }

    /** Its process, to kill, to pause and to start again. */
    public Subprocess process()
    {
        return process;
    }

    /** Waits until it follows the venue and has an event. */
    public void awaitEvent(final long eventSeq) throws InterruptedException
    {
        new Patience(START_PATIENCE, POLL_MS).await(() ->
        {
            if (!process.isAlive())
            {
                throw new IllegalStateException(name + " " + process.fate());
            }
            return NodeStatus.json(uri.resolve("/v1/status")).filter(status ->
                "LIVE".equals(status.path("state").asString()) && status.path("eventSeq").asLong() >= eventSeq)
                .isPresent();
        }, () -> new IllegalStateException(name + " is not live at event " + eventSeq));
    }

    /** How many parts of the instruments it matches; 0 where it does not say. */
    public int parts() throws InterruptedException
    {
        try
        {
            final Matcher gauge = PARTS.matcher(HttpAnswer.get(metrics, REQUEST_TIMEOUT).body());
            return gauge.find() ? Integer.parseInt(gauge.group(1)) : 0;
        }
        catch (final IOException e)
        {
            return 0;
        }
    }

    /** A user's triggers behind an id, oldest first. */
    Optional<List<JsonNode>> triggers(final String user, final long afterId) throws InterruptedException
    {
        return list(user, "/v1/alerts/triggers", "trigger", afterId);
    }

    /** A user's alerts behind an id, oldest first. */
    Optional<List<JsonNode>> alerts(final String user, final long afterId) throws InterruptedException
    {
        return list(user, "/v1/alerts", "alert", afterId);
    }

    private Optional<List<JsonNode>> list(final String user, final String path, final String noun, final long afterId)
        throws InterruptedException
    {
        final List<JsonNode> all = new ArrayList<>();
        while (true)
        {
            final long after = all.isEmpty() ? afterId : all.get(all.size() - 1).path(noun + "Id").asLong();
            final Optional<JsonNode> page = call(user, "GET", path + "?limit=" + PAGE + "&after=" + after, "")
                .map(answer -> answer.path(noun + "s"));
            page.ifPresent(items -> items.forEach(all::add));
            if (page.isEmpty() || page.get().size() < PAGE)
            {
                return page.map(last -> all);
            }
        }
    }

    /**
     * Sends one request of a user, whose token is the user's name.
     *
     * @return nothing after a 503 or a broken connection, when it is unknown whether the request took effect.
     * @throws IllegalStateException at any other refusal but the 404 of a DELETE.
     */
    Optional<JsonNode> call(final String user, final String method, final String path, final String body)
        throws InterruptedException
    {
        try
        {
            final HttpResponse<String> answer =
                HTTP.send(HttpRequest.newBuilder(uri.resolve(path)).timeout(REQUEST_TIMEOUT)
                .header("Authorization", "Bearer " + user).method(method, HttpRequest.BodyPublishers.ofString(body))
                .build(),
                HttpResponse.BodyHandlers.ofString());
            final int status = answer.statusCode();
            if (status >= 300 && status != 503 && !(status == 404 && "DELETE".equals(method)))
            {
                throw new IllegalStateException(
                    name + " refused " + method + " " + path + " " + body + ": " + answer.body());
            }
            return status == 503 ? Optional.empty() : Optional.of(Output.JSON.readTree(answer.body()));
        }
        catch (final IOException | JacksonException e)
        {
            return Optional.empty();
        }
    }

    CompletableFuture<WebSocket> stream(final WebSocket.Listener listener, final Duration timeout)
    {
        return HTTP.newWebSocketBuilder().connectTimeout(timeout)
            .buildAsync(URI.create("ws://" + uri.getAuthority() + "/v1/stream?alerts=true"), listener);
    }

    @Override
    public void close()
    {
        process.kill();
    }

    @Override
    public String toString()
    {
        return name;
    }
}

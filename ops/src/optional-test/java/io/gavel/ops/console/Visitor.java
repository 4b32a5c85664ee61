package io.gavel.ops.console;

import io.gavel.trading.http.TradingJson;
import tools.jackson.databind.JsonNode;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A script at the console's port, with the headers that its page would send. */
final class Visitor
{
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Map<String, String> headers = new HashMap<>(Map.of("Content-Type", "application/json"));
    private final Console console;

    Visitor(final Console console)
    {
        this.console = console;
    }

    Visitor logOn(final String name)
    {
        return logOn(name, ConsoleVenue.PASSWORD);
    }

    Visitor logOn(final String name, final String password)
    {
        final HttpResponse<String> answer = tryLogOn(name, password);
        return with("X-CSRF-Token", json(answer).path("token").asString())
            .with("Cookie", answer.headers().firstValue("Set-Cookie").orElseThrow().split(";")[0]);
    }

    HttpResponse<String> tryLogOn(final String name, final String password)
    {
        return post("/api/logon", Map.of("name", name, "password", password));
    }

    /** A copy that sends another header. */
    Visitor with(final String header, final String value)
    {
        final Visitor copy = new Visitor(console);
        copy.headers.putAll(headers);
        copy.headers.put(header, value);
        return copy;
    }

    String header(final String name)
    {
        return headers.get(name);
    }

    HttpResponse<String> act(
        final String action, final Map<String, String> arguments, final String why, final String confirmation)
    {
        return post("/api/actions/" + action, Map.of("arguments", arguments, "why", why, "confirmation", confirmation));
    }

    /** Plans an action, confirms it, and expects it to be done. */
    JsonNode carryOut(final String action, final Map<String, String> arguments, final String why)
    {
        final JsonNode plan = json(post("/api/plans/" + action, Map.of("arguments", arguments)));
        return json(act(action, arguments, why, plan.path("confirmation").asString()));
    }

    /** Who, action and outcome of the audit trail's rows that have a text, newest first. */
    List<String> audited(final String text)
    {
        final List<String> rows = new ArrayList<>();
        json(get("/api/views/audit?text=" + text)).at("/panels/0/rows").forEach(row -> rows.add(
            row.at("/1/0/text").asString() + "|" + row.at("/3/0/text").asString() + "|" +
            row.at("/6/0/text").asString()));
        return rows;
    }

    /** Some columns of a panel, a line for each row. */
    List<String> rows(final String view, final String panelTitle, final int... columns)
    {
        final List<String> rows = new ArrayList<>();
        for (final JsonNode panel : json(get("/api/views/" + view)).path("panels"))
        {
            if (panel.path("title").asString().equals(panelTitle))
            {
                panel.path("rows").forEach(row -> rows.add(IntStream.of(columns)
                    .mapToObj(column -> row.path(column).at("/0/text").asString()).collect(Collectors.joining("|"))));
            }
        }
        return rows;
    }

    HttpResponse<String> get(final String path)
    {
        return send(path, HttpRequest.newBuilder());
    }

    /** A string is sent as it is. */
    HttpResponse<String> post(final String path, final Object body)
    {
        return send(path, HttpRequest.newBuilder()
            .POST(HttpRequest.BodyPublishers.ofString(body instanceof String text ? text : TradingJson.text(body))));
    }

    private HttpResponse<String> send(final String path, final HttpRequest.Builder request)
    {
        headers.forEach(request::header);
        return assertDoesNotThrow(() -> HTTP.send(request.uri(URI.create(console.url() + path))
            .timeout(Duration.ofSeconds(90)).build(), HttpResponse.BodyHandlers.ofString()));
    }

    static JsonNode json(final HttpResponse<String> answer)
    {
        assertEquals(200, answer.statusCode(), answer.uri() + ": " + answer.body());
        return TradingJson.read(answer.body().getBytes(StandardCharsets.UTF_8), JsonNode.class);
    }
}

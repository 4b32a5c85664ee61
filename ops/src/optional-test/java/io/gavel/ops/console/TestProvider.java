package io.gavel.ops.console;

import io.gavel.trading.NodeClients;
import io.gavel.trading.http.TradingJson;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

/** Runs npm's oidc-provider on loopback, with the groups "operations" and "risk". */
final class TestProvider implements AutoCloseable
{
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Map<String, Object> people = new HashMap<>();
    private final Process process;
    private final String issuer;
    private final String consoleUrl;

    TestProvider(final String consoleUrl) throws IOException
    {
        this.consoleUrl = consoleUrl;
        process = NodeClients.start("oidc-provider.mjs", Map.of());
        issuer = process.inputReader().lines().peek(System.out::println).filter(line -> line.startsWith("issuer "))
            .findFirst().orElseThrow().split(" ")[1];
        steer(Map.of("consoleUrl", consoleUrl + "/", "isRotating", true));
    }

    /** Writes the file for a console. Further lines replace the usual ones of their keys. */
    Path file(final Path directory, final String... lines) throws IOException
    {
        Files.writeString(directory.resolve("sso.secret"), "of the client\n");
        final Map<String, String> byKey = new HashMap<>();
        Stream.concat(Stream.of("issuer=" + issuer, "client.id=gavel",
            "client.secret.file=sso.secret", "console.url=" + consoleUrl, "groups.operator=operations",
            "groups.risk.officer=cn=audit,dc=example; risk", "consent=true"), Stream.of(lines))
            .forEach(line -> byKey.put(line.split("=")[0], line));
        return Files.write(directory.resolve("sso.properties"), byKey.values());
    }

    void put(final String subject, final String name, final String... groups)
    {
        put(subject, Map.of("preferred_username", name, "groups", groups));
    }

    void put(final String subject, final Map<String, ?> claims)
    {
        people.put(subject, claims);
        steer(Map.of("people", people));
    }

    void remove(final String subject)
    {
        people.remove(subject);
        steer(Map.of("people", people));
    }

    void behave()
    {
        steer(Map.of("claims", Map.of(), "metadata", Map.of(), "fault", "", "habits", List.of(), "refusal", ""));
    }

    void takeOn(final String... habits)
    {
        steer(Map.of("habits", habits));
    }

    /** How many of somebody's refresh tokens it has taken back since its start. */
    long revoked(final String subject)
    {
        return send(HttpRequest.newBuilder(URI.create(issuer + "/revoked"))).body().lines().filter(subject::equals)
            .count();
    }

    void steer(final Map<String, ?> change)
    {
        assertEquals("", send(HttpRequest.newBuilder(URI.create(issuer + "/steer"))
            .POST(BodyPublishers.ofString(TradingJson.text(change)))).body());
    }

    /** Signs in as a new browser would, and gives the query with which it is sent back to the console. */
    String signIn(final String url, final String subject)
    {
        final Map<String, String> cookies = new HashMap<>();
        URI next = URI.create(url);
        while (next.toString().startsWith(issuer))
        {
            final HttpRequest.Builder request =
                HttpRequest.newBuilder(next).header("Cookie", String.join("; ", cookies.values()));
            final HttpResponse<String> answer = send(next.getPath().startsWith("/interaction/") ?
                request.POST(BodyPublishers.ofString("account=" + subject)) : request);
            answer.headers().allValues("Set-Cookie").forEach(it -> cookies.put(it.split("=")[0], it.split(";")[0]));
            next = next.resolve(answer.headers().firstValue("Location").orElseGet(() -> fail(answer.body())));
        }
        return next.getRawQuery();
    }

    private static HttpResponse<String> send(final HttpRequest.Builder request)
    {
        return assertDoesNotThrow(
            () -> HTTP.send(request.timeout(Duration.ofSeconds(60)).build(), HttpResponse.BodyHandlers.ofString()));
    }

    @Override
    public void close()
    {
        process.destroyForcibly();
    }
}
